// `netting` on the command line: new markets have it off, and the books name it where it is on.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { hopsOf, readStatement } from '../../bills/src/statement/form.js';
import { embeddedIn } from '../../bills/src/statement/markup.js';
import { toHex } from '../../core/src/bytes.js';
import { headerHash } from '../../core/src/header.js';
import { printAccount } from '../../core/src/ids.js';
import { marketOf } from '../../state/src/chain.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import * as books from '../src/commands/books.js';
import * as genesis from '../src/commands/genesis.js';
import * as market from '../src/commands/market.js';
import * as statement from '../src/commands/statement.js';
import * as verify from '../src/commands/verify.js';
import { DAY } from './community.js';
import { TestNode } from './testNode.js';

const METERED = ['--mechanism', 'metered', '--feed-in', '0.1', '--retail', '0.3'];

async function start(t: TestContext, params: object, format = 6): Promise<TestNode> {
  const markets = [
    { id: 'spot', mechanism: 'metered', params: { feedIn: '0.1', retail: '0.3', ...params } },
  ];
  const node = await TestNode.start({
    genesis: testGenesis(['ann', 'ben'], { format, markets }),
    modules: [books, genesis, market, statement, verify],
    keys: ['v1'],
  });
  t.after(() => node.stop());
  node.view.block(1000n);
  return node;
}

/** In period 0, `ann` draws 4 kWh and feeds in 4 kWh, and `ben` draws `neighbourWh`. */
function settle({ view }: TestNode, neighbourWh = 0n): void {
  view.block(PERIOD + 1n, [
    readingOf(view.test, 'ann', { end: PERIOD, imp: 4000n, exp: 4000n }),
    readingOf(view.test, 'ben', { end: PERIOD, imp: neighbourWh, exp: 0n }),
  ]);
  for (const afterMs of [300_000n, 600_000n]) view.block(PERIOD + afterMs);
}

const compareWithGrid = (node: TestNode, ...bill: string[]) =>
  node.run(['books', 'grid', ...DAY, '--dir', node.dir, '--tolerance', '0', ...bill]);

const BOTH_DIRECTIONS = [
  '--import',
  '4',
  '--export',
  '4',
  '--charged',
  '1.20',
  '--credited',
  '0.40',
];

test('books grid names netting, also for days before it was turned off', async (t) => {
  const node = await start(t, {});
  settle(node);
  const assertNamed = async (): Promise<void> => {
    const { code, message } = await compareWithGrid(node, ...BOTH_DIRECTIONS);
    assert.equal(code, 'CHECK_FAILED');
    assert.match(message, /netting is the likely cause.*market propose spot --param netting=off/);
  };
  await assertNamed();
  const from = ['--from', '1970-01-01T03:00Z', '--key', node.file('v1.json')];
  const { changes } = await node.json(
    'market',
    'propose',
    'spot',
    '--param',
    'netting=off',
    ...from,
  );
  assert.match(String(changes), /^netting /);
  node.view.block(13n * PERIOD);
  await assertNamed();
});

test('without netting the books agree with a bill of both directions', async (t) => {
  const alone = await start(t, { netting: false });
  settle(alone);
  assert.equal((await compareWithGrid(alone, ...BOTH_DIRECTIONS)).code, undefined);
  assert.doesNotMatch((await compareWithGrid(alone, '--charged', '9')).message, /netting/);
  const sharing = await start(t, { netting: false });
  settle(sharing, 4000n);
  const bill = ['--import', '4', '--export', '0', '--charged', '1.20', '--credited', '0'];
  assert.equal((await compareWithGrid(sharing, ...bill)).code, undefined);
  const { homes } = await sharing.json('books', 'export', ...DAY);
  const [ann] = homes as readonly Readonly<Record<string, string>>[];
  assert.deepEqual([ann?.soldKwh, ann?.boughtKwh].map(Number), [4, 2]);
});

test('a proposed market has netting off where the rules have the parameter', async (t) => {
  for (const [format, params, netting] of [
    [6, [], false],
    [6, ['--param', 'netting=on'], true],
    [5, [], true],
  ] as const) {
    const node = await start(t, {}, format);
    const key = ['--key', node.file('v1.json')];
    await node.json('market', 'propose', 'street', ...METERED, ...params, ...key);
    assert.equal(marketOf(node.view.chain, 'street')?.params.netting, netting);
  }
});

test('genesis new and add-market write netting as off', async (t) => {
  const node = await start(t, {});
  const file = node.file('new.json');
  const keys = ['centre', 'grid'].flatMap((name) => [`--${name}`, toHex(person(name).key)]);
  for (const line of [
    ['new', file, '--name', 'street', '--currency', 'EUR', ...keys],
    ['add-market', file, '--id', 'second'],
  ]) {
    const { code, message } = await node.run(['genesis', ...line, ...METERED]);
    assert.equal(code, undefined, message);
  }
  const { markets } = JSON.parse(readFileSync(file, 'utf8')) as {
    markets: { params: { netting?: boolean } }[];
  };
  assert.deepEqual(
    markets.map(({ params }) => params.netting),
    [false, false],
  );
});

test("without netting a statement and the books mention a home's share with itself", async (t) => {
  const node = await start(t, { netting: false });
  settle(node, 4000n);
  node.view.block(2n * PERIOD);
  const runText = async (...args: string[]): Promise<string> => {
    const { code, message, out } = await node.run([...args, '--dir', node.dir]);
    assert.equal(code, undefined, message);
    return out;
  };
  const file = node.file('statement.html');
  const write = (name: string) =>
    runText(
      'statement',
      printAccount(node.view.test.id(person(name))),
      ...DAY,
      '--language',
      'en',
      '--out',
      file,
    );
  assert.match(await write('ben'), /2.0 kWh from neighbours/);
  assert.doesNotMatch(readFileSync(file, 'utf8'), /own feed-in/);
  assert.match(await write('ann'), /2.0 kWh from the community/);
  assert.match(readFileSync(file, 'utf8'), /part of your own feed-in.*Others and your own/s);
  const made = readStatement(JSON.parse(embeddedIn(readFileSync(file, 'utf8')) ?? ''));
  const [header = ''] = hopsOf(made.proof.hops).map((hop) => toHex(headerHash(hop.header)));
  await runText('verify', file, '--header', header);
  const renamed = node.file('renamed.json');
  writeFileSync(renamed, JSON.stringify({ ...made, name: 'Other' }));
  const verified = await runText('verify', renamed, '--header', header);
  assert.match(verified, /named Other; the name is not proved/);
  assert.match(await runText('books', 'export', ...DAY), /can include a home's own feed-in/);
});

test('netting on version 5 names the upgrade; a dry run of close checks for homes', async (t) => {
  const node = await start(t, {}, 5);
  const at = ['--key', node.file('v1.json'), '--dir', node.dir];
  const early = await node.run(['market', 'propose', 'spot', '--param', 'netting=off', ...at]);
  assert.match(early.message, /requires rules version 6, .* busbar upgrade propose/);
  for (const more of [[], ['--dry-run']])
    assert.equal(
      (await node.run(['market', 'close', 'spot', ...more, ...at])).code,
      'MARKET_NOT_EMPTY',
    );
});
