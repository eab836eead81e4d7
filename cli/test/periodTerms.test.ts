// Commands that judge a price or a contract use the market terms of the periods concerned.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { ChainMs, PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import type { MarketTerms } from '../../core/src/marketTerms.js';
import { saveMarketTerms } from '../../home/src/folder/marketTerms.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { writeSettings } from '../../home/src/folder/settings.js';
import { firstFreeMs } from '../../state/src/changes/markets.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { pairsGenesis } from '../../state/test/bilateral.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as contract from '../src/commands/contract.js';
import * as home from '../src/commands/home.js';
import { Desk } from './desk.js';
import { runCommand } from './run.js';

function createPairsGenesis(wheeling: string): object {
  const params = { feedIn: '0.5', retail: '0.75', wheeling: { c1: wheeling } };
  return pairsGenesis({
    homes: ['ann', 'bob'],
    validators: 1,
    meters: 'spot',
    params: { beside: ['spot'] },
    more: [{ id: 'spot', mechanism: 'uniform', params, modules: { wheelingOn: true } }],
  });
}

test('contract propose counts the wheeling of the settling market in that period', async (t) => {
  const genesis = createPairsGenesis('0.01');
  const desk = await Desk.open(t, { genesis, modules: [contract], keys: ['ann', 'bob'] });
  const { view } = desk.node;
  const config = present(readGenesis(createPairsGenesis('0.05')).markets[1], 'the market spot');
  const period = firstFreeMs(view.chain.markets, config, view.tip().timeMs) / config.periodMs + 1n;
  const body = { market: 'spot', period: period as PeriodIndex, config };
  view.block(view.tip().timeMs + 1000n, [view.test.tx(person('v0'), 'terms', body)]);
  // The balance of 2000 covers 3000 kWh at 0.64 + 0.01, but not at 0.64 + 0.05.
  const propose = (first: bigint): string[] => [
    ...['contract', 'propose', '--market', 'pairs', '--side', 'buy', '--period', `${first}`],
    ...['--energy', '1000', '--count', '3', '--price', '0.64', '--with', desk.node.idOf('bob')],
    ...['--out', desk.node.file(`${first}.json`)],
  ];
  await desk.does('ann', ...propose(period - 3n));
  assert.equal(await desk.refused('ann', ...propose(period)), 'INSUFFICIENT_FUNDS');
});

test('contract propose refuses a period that the node has forgotten as too late', async (t) => {
  const genesis = pairsGenesis({ homes: ['ann', 'bob'] });
  const desk = await Desk.open(t, { genesis, modules: [contract], keys: ['ann', 'bob'] });
  t.mock.method(desk.node.view.forgotten, 'newest', () => 1n);
  const code = await desk.refused(
    'ann',
    ...['contract', 'propose', '--market', 'pairs', '--side', 'buy', '--period', '1'],
    ...['--energy', '80', '--price', '0.64', '--with', desk.node.idOf('bob')],
    ...['--out', desk.node.file('deal.json')],
  );
  assert.equal(code, 'WRONG_PHASE');
});

function createGenesis(more: object): object {
  const params = { feedIn: '0.08', retail: '0.30', ...more };
  return testGenesis(['ann'], { markets: [{ id: 'spot', mechanism: 'metered', params }] });
}

function createHome(t: TestContext, genesis: object) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-remarks-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const node = { name: 'v1', publicKey: toHex(person('v1').key), address: '/ip4/127.0.0.1/tcp/1' };
  writeSettings(dir, { format: 1, name: 'Oak', chainId: 'cd'.repeat(32), nodes: [node] });
  writeFileSync(homePaths(dir).genesis, JSON.stringify(genesis));
  mkdirSync(homePaths(dir).state);
  const remarkOn = async (...limit: string[]): Promise<string> =>
    (await runCommand([home], ['home', 'terms', ...limit, '--dir', dir])).said;
  return { dir, remarkOn };
}

test('home terms remarks on a limit only if the remark holds in every tariff band', async (t) => {
  const tariffs = [
    { from: '00:00', retail: '0.24', feedIn: '0.06' },
    { from: '06:00', retail: '0.40', feedIn: '0.08' },
  ];
  const { remarkOn } = createHome(t, createGenesis({ tariffs }));
  assert.equal(await remarkOn('--buy-up-to', '0.35', '--sell-from', '0.07'), '');
  assert.equal(
    await remarkOn('--buy-up-to', '0.41', '--sell-from', '0.05'),
    'A minimum selling price of 0.05 has no effect, because the grid pays at least 0.06.\n' +
      'A maximum buying price of 0.41 has no effect, because the grid charges at most 0.4.\n',
  );
});

test('home terms remarks by the present and coming terms, not by replaced ones', async (t) => {
  const { dir, remarkOn } = createHome(t, createGenesis({}));
  const createTerms = (fromMs: bigint, retail: string): MarketTerms => ({
    fromMs: fromMs as ChainMs,
    closed: false,
    market: present(readGenesis(createGenesis({ retail })).markets[0], 'a market'),
  });
  const replaced = [createTerms(0n, '0.30'), createTerms(1n, '0.20')];
  saveMarketTerms(dir, replaced);
  assert.match(
    await remarkOn('--buy-up-to', '0.25'),
    /has no effect, because the grid charges 0\.2\.\n$/,
  );
  saveMarketTerms(dir, [...replaced, createTerms(2n ** 52n, '0.40')]);
  assert.equal(await remarkOn('--buy-up-to', '0.35'), '');
});
