import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { Tx } from '../../core/src/tx.js';
import { readGenesis } from '../src/genesis/genesis.js';
import { contractsOf } from '../src/markets/reputation/contracts.js';
import type { FeederLine } from '../src/markets/reputation/tables.js';
import { chainIn } from '../src/versions/versions.js';
import { assertRestores } from './audit.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';
import { repGenesis, revealRep, sealRep, timesOf } from './reputationTrade.js';

const HOMES = ['sun', 'flat', 'shop'];
const OLD = { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } };
const THIN = { id: 'thin', from: 'root', to: 'town', capacityW: 1500n };
const config = { ...present(readGenesis(repGenesis([])).markets[0], 'a market'), id: 'street' };

const createChain = (more: object = {}): TestChain =>
  new TestChain(testGenesis(HOMES, { markets: [OLD], ...more }), QUICK);
const proposeFeeder = (chain: TestChain, lines: readonly FeederLine[]): Tx =>
  chain.tx(person('v1'), 'feeder', { market: '', lines });
const proposeMarket = (chain: TestChain): Tx =>
  chain.tx(person('v1'), 'terms', { market: config.id, period: 2n as PeriodIndex, config });

test('consensus 8.5k: a reputation market opens on a feeder that the validators approved', () => {
  const chain = createChain();
  assertRefused(chain, { tx: proposeMarket(chain), timeMs: 1000n, code: 'NOT_FOUND' });
  chain.block(1000n, [proposeFeeder(chain, [{ ...THIN, capacityW: 9000n }])]);
  chain.block(2000n, [proposeFeeder(chain, [THIN]), proposeMarket(chain)]);
  assertRefused(chain, { tx: proposeFeeder(chain, [THIN]), timeMs: 3000n, code: 'NOT_SUPPORTED' });
  const enrol = (name: string): Tx =>
    chain.tx(person(name), 'enrol', { market: config.id, node: name === 'sun' ? 'root' : 'town' });
  assert.deepEqual(chain.block(3000n, HOMES.map(enrol)).refused, []);
  const bids = [
    { who: person('sun'), side: 'sell', wh: 2000n, price: 100n, period: 2n },
    { who: person('flat'), side: 'buy', wh: 1000n, price: 250n, period: 2n },
    { who: person('shop'), side: 'buy', wh: 1000n, price: 200n, period: 2n },
  ] as const;
  const times = timesOf(2n, 1);
  chain.block(times.start - 1000n);
  chain.block(
    times.start,
    bids.map((bid) => sealRep(chain, { ...bid, market: config.id })),
  );
  chain.block(
    times.closeOrders,
    bids.map((bid) => revealRep(chain, { ...bid, market: config.id })),
  );
  for (const timeMs of [times.mark, times.board, times.clear]) chain.block(timeMs);
  const key = { market: config.id, period: 2n as PeriodIndex };
  const buyers = contractsOf(chain.world(), key).map(({ contract }) => contract.buyer);
  assert.deepEqual(buyers, [chain.id(person('flat'))], 'the branch carries only one of the two');
  const restarted = chainIn(chain.world(), createChain().at.chain);
  assert.deepEqual(restarted?.grids, chain.at.chain.grids);
  assertRestores(chain);
});

test('consensus 8.5k: a feeder is a tree, and version 5 opens no reputation market', () => {
  const chain = createChain();
  const ring = [THIN, { ...THIN, id: 'back', from: 'town', to: 'root' }];
  for (const lines of [[], ring, [{ ...THIN, id: '' }], [{ ...THIN, capacityW: 1n << 60n }]])
    assertRefused(chain, { tx: proposeFeeder(chain, lines), timeMs: 1000n, code: 'PARAM_RANGE' });
  const old = createChain({ format: 5 });
  assertRefused(old, { tx: proposeMarket(old), timeMs: 1000n, code: 'NOT_SUPPORTED' });
});
