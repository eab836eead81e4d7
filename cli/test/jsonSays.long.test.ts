// interfaces "CLI": what a command prints for people and what it prints with --json are about the
// same things. Every command is run both ways by a line that a person could type (everyCommand.ts).
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Command } from 'commander';
import type { Money, PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { fromHex } from '../../core/src/bytes.js';
import { asHash } from '../../core/src/hash.js';
import { accountIdOf, printAccount, type PublicKey } from '../../core/src/ids.js';
import { decodeTx } from '../../core/src/tx.js';
import { CONTRACTS } from '../../state/src/markets/reputation/tables.js';
import { person } from '../../state/test/harness.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import { HOME_TOKEN } from './testNode.js';
import { genesis, ID, KEY, type Leaf, leaves, lineOf, node } from './everyCommand.js';

/** Takes everything: what the chain says to it is not asked here. */
node.view.submitTx = (bytes) => {
  const tx = present(decodeTx(node.view.chain.chainId, bytes), 'a command encodes what it sends');
  return Promise.resolve({ id: tx.id, status: 'accepted' });
};

/** A contract between ann, who types, and bob. */
function signContract(): void {
  const world = node.view.test.world();
  const none = { market: '', period: 0n as PeriodIndex };
  const [buyer, seller] = ['ann', 'bob'].map((name) => node.view.test.id(person(name)));
  world.set(
    CONTRACTS,
    { ...none, id: asHash(present(fromHex(ID), 'hex')) },
    {
      ...{ market: 'spot', period: 1n as PeriodIndex, number: 1n, biddingRound: 1 },
      ...{ state: 'PROPOSED', buyer: present(buyer, 'ann'), seller: present(seller, 'bob') },
      ...{ buyNode: '', sellNode: '', energyWh: 1000n as WattHour, curtailedWh: 0n as WattHour },
      ...{ deliveredWh: 0n as WattHour, bid: 100n as Price, priceSum: 200n, wheeling: 0n as Price },
      ...{ congestion: 0n as Price, lock: 0n as Money, sellerLock: 0n as Money },
      ...{ signedBuyer: false, signedSeller: false, signedGrid: false, disputed: false },
      ...{ buyerIsGood: undefined, sellerIsGood: undefined, subsidy: 0n as Money },
    },
  );
  world.takeOver();
}
signContract();

/** What else a command wants, or in place of a file that is of no use to it. */
const MORE: Readonly<Record<string, readonly string[]>> = {
  'order submit': ['--price', '0.15'],
  'grid data': ['--c1', '0.01'],
  'market propose': ['--param', 'feedIn=0.09'],
  rpc: ['node_status'],
  'sim opendss install': ['--python', node.file('no-python')],
  // This node takes transactions and makes no blocks.
  'points topups': ['--dry-run'],
};
const FILES: Readonly<Record<string, string>> = {
  conformance: join('test', 'vectors', 'call', 'call.json'),
  'members import': node.file('members.csv'),
  'market settle': join('examples', 'call', 'table3.json'),
};
writeFileSync(node.file('members.csv'), 'name\nMember 1\n');

/** They run until stopped, take a day of a market, or wait for a block that never comes here. */
const LONG: ReadonlySet<string> = new Set([
  'demo',
  'dev',
  'watch',
  'home start',
  'home service',
  'grid run',
  'aggregator run',
  'tie relay',
  'send',
]);
/** They print a log instead of a result, so they have no --json. Here they refuse to start. */
const LOGS: ReadonlySet<string> = new Set(['meter gateway', 'meter simulate']);
/** They want what this chain does not have; one that is taken after all has to leave this list. */
const REFUSED: ReadonlySet<string> = new Set([
  ...[
    'certificate show',
    'contract propose',
    'contract submit',
    'contract vote',
    'right offer',
    'flex',
    'auction',
  ],
  ...[
    'backup',
    'doctor',
    'token',
    'restore',
    'snapshot export',
    'snapshot fetch',
    'snapshot import',
  ],
  'aggregator grant',
  'market withdraw',
  ...['tie propose', 'tie square', 'tie close'],
  ...['order adjust', 'order cancel', 'order reduce', 'order reveal'],
  ...['genesis new', 'keys assert-unused', 'invite', 'limits', 'verify'],
  ...['home alerts test', 'home join', 'home page', 'home payout', 'home phone', 'home recover'],
  ...['books export', 'books grid', 'meter compare', 'meter feeder'],
  ...['home connect evcc', 'home plan', 'home signal', 'home status'],
  ...['import', 'members erase', 'audit', 'console'],
  ...['init', 'tariff', 'index', 'supplier', 'status', 'preview', 'close', 'bills'].map(
    (name) => `sharing ${name}`,
  ),
  ...['sharing adopt', 'sharing abandon', 'books reissue'],
  ...['meter gateway', 'meter simulate', 'meter try'],
  ...['data bills', 'statement', 'upgrade propose', 'upgrade prepare', 'upgrade install'],
  'upgrade settings',
  'sim opendss install',
  'tx',
  'approve',
  'withdraw',
  ...['parked retry', 'parked unwind', 'parked export', 'parked replay'],
  'sim market',
  ...['account replace-key', 'account balances'],
  ...['clock confirm', 'clock repair', 'recover', 'recovery-code'],
  'validator promote',
  ...['validator replace', 'validator take-over', 'validator hand-over'],
]);

/** As printed: a hash may begin alike, and is longer. */
const ACCOUNT = /\bbb1[a-z0-9]{30,45}\b/g;

async function outputOf(leaf: Leaf, ...more: readonly string[]): ReturnType<typeof outputOnce> {
  const ran = await outputOnce(leaf, more);
  // On a busy machine the node may take its time.
  return ran.code === 'RPC_LIMIT' ? outputOf(leaf, ...more) : ran;
}

async function outputOnce(leaf: Leaf, more: readonly string[]) {
  writeFileSync(genesis, JSON.stringify(repGenesis(['ann', 'bob'])));
  for (const made of ['none.json', 'new'])
    rmSync(node.file(made), { recursive: true, force: true });
  const words = leaf.path.join(' ');
  const given = more.filter((word) => word !== '--json' || !LOGS.has(words));
  const line = [...lineOf(leaf, '', ''), ...(MORE[words] ?? []), ...given];
  node.tokensSeen.length = 0;
  const { code, message, out } = await node.run(
    line.map((word) => (word === genesis ? (FILES[words] ?? word) : word)),
  );
  return { line, code, message, out, tokens: [...node.tokensSeen] };
}

type Output = Awaited<ReturnType<typeof outputOnce>>;

/** Both forms fail alike, or the JSON is one document with every account that the text names. */
function assertSameContent(text: Output, { line, code, message, out }: Output): void {
  assert.equal(code, text.code, `${message} / ${text.message}`);
  assert.notEqual(code, 'usage', message);
  if (code !== undefined) return;
  assert.equal(out.trimEnd().split('\n').length, 1, 'one document');
  assert.doesNotThrow(() => JSON.parse(out));
  const named = line.filter((word) => word.startsWith('bb1'));
  for (const account of new Set([...(text.out.match(ACCOUNT) ?? []), ...named]))
    assert.ok(out.includes(account), `${account} is not in ${out}`);
}

const goesOn = ({ path }: Leaf): boolean => LONG.has(path[0] ?? '') || LONG.has(path.join(' '));
for (const leaf of leaves.filter((one) => !goesOn(one))) {
  const words = leaf.path.join(' ');
  test(`busbar ${words}: --json says what the text says, about the same`, async () => {
    const text = await outputOf(leaf);
    const json = await outputOf(leaf, '--json');
    assert.equal(json.code !== undefined, REFUSED.has(words), json.message);
    assertSameContent(text, json);
    if (json.code !== undefined) return;
    const document = JSON.parse(json.out) as Record<string, unknown>;
    if (document.status !== 'accepted') return;
    // After the first line each one is a field with its value.
    const lines = text.out.trimEnd().split('\n').slice(1);
    const said = lines.map((one) => [one.split(' ')[0] ?? '', one.split(' ').slice(1).join(' ')]);
    for (const [name = '', value] of said) assert.equal(document[name], value, name);
    assert.equal(document.sender, printAccount(node.view.test.id(person('ann'))));
  });
}

test('admit: the account is the one admitted, or that of the meter', async () => {
  const at = ['--key', node.file('centre.json'), '--public-key', KEY, '--dir', node.dir];
  const own = printAccount(accountIdOf(node.view.chain.chainId, person('new').key as PublicKey));
  const ann = node.idOf('ann');
  const meter = ['--role', 'meter', '--participant', ann, '--number', '000000000077'];
  for (const line of [at, [...at, ...meter]]) {
    const { out } = await node.run(['admit', ...line, '--json']);
    assert.equal((JSON.parse(out) as { account: string }).account, own);
    assert.match((await node.run(['admit', ...line])).out, new RegExp(`^account ${own}$`, 'm'));
  }
});

const takesToken = (command: Command | null): boolean =>
  command !== null &&
  (command.options.some(({ long }) => long === '--token') || takesToken(command.parent));

for (const leaf of leaves.filter((one) => !goesOn(one) && takesToken(one.command)))
  test(`busbar ${leaf.path.join(' ')}: by the token of another home`, async () => {
    // What it may not see is missing in answers: no command falls over that.
    const text = await outputOf(leaf, '--token', HOME_TOKEN);
    const json = await outputOf(leaf, '--token', HOME_TOKEN, '--json');
    assertSameContent(text, json);
    const others = [...text.tokens, ...json.tokens].filter((token) => token !== HOME_TOKEN);
    assert.deepEqual(others, [], 'the given token replaces the one in the folder');
  });

for (const leaf of leaves.filter((one) => !goesOn(one) && !takesToken(one.command)))
  test(`busbar ${leaf.path.join(' ')}: takes no token, and needs none`, async (t) => {
    const typed = await outputOf(leaf, '--token', HOME_TOKEN);
    assert.deepEqual([typed.code, typed.message], ['usage', "error: unknown option '--token'"]);
    process.env.BUSBAR_TOKEN = HOME_TOKEN;
    t.after(() => delete process.env.BUSBAR_TOKEN);
    const { code, message, tokens } = await outputOf(leaf, '--json');
    assert.equal(code !== undefined, REFUSED.has(leaf.path.join(' ')), message);
    assert.deepEqual(tokens, [], 'a command that calls the node must have --token');
  });
