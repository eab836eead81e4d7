// Validators verify what was delivered (market-bilateral V4, V5): the right, the wrong and the
// silent, and what it does to their record and their credit.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { type Hash, ZERO_HASH } from '../../core/src/hash.js';
import { contractIdOf } from '../../core/src/listing.js';
import type { Side, Tx } from '../../core/src/tx.js';
import { ACCOUNTS, CREDITS } from '../src/schema.js';
import { unanswered } from '../src/verification/deliveries.js';
import { DISPUTES, VERIFYING } from '../src/verification/tables.js';
import { assertRestores } from './audit.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';
import { readingOf } from './trade.js';

const VALIDATORS = ['v1', 'v2', 'v3', 'v4'];
const MARKET = { id: 'spot', mechanism: 'uniform', params: { feedIn: '0.08', retail: '0.30' } };

/** sun sells to shade for period 1 and delivers; the period is settled. */
function settled(format: object = { format: 5 }): TestChain {
  const validators = VALIDATORS.map((name) => ({
    ...{ name, organisation: name },
    publicKey: toHex(person(name).key),
  }));
  const genesis = testGenesis(['sun', 'shade'], { validators, markets: [MARKET], ...format });
  const chain = new TestChain(genesis, QUICK);
  const order = (who: string, side: Side): Tx =>
    chain.tx(person(who), 'order', {
      ...{ market: 'spot', period: 1n as PeriodIndex, side, type: '' },
      ...{ energyWh: 1000n as WattHour, price: 200n as Price },
      ...{ reserve: undefined, right: undefined },
    });
  const read = (end: bigint): readonly Tx[] => [
    readingOf(chain, 'sun', { end: end * PERIOD, imp: 0n, exp: 1000n * (end - 1n) }),
    readingOf(chain, 'shade', { end: end * PERIOD, imp: 1000n * (end - 1n), exp: 0n }),
  ];
  chain.block(1000n, [order('sun', 'sell'), order('shade', 'buy')]);
  chain.block(600_000n);
  for (const end of [1n, 2n]) {
    chain.block(end * PERIOD + 1000n, read(end));
    chain.block(end * PERIOD + 300_000n);
    chain.block(end * PERIOD + 600_000n);
  }
  return chain;
}

const recordOf = (chain: TestChain, who: string) => {
  const account = chain.world().get(ACCOUNTS, chain.id(person(who)));
  const n = chain.world().get(CREDITS, chain.id(person(who)))?.n ?? 0;
  return [account?.correct, account?.wrong, n];
};

test('who verifies rightly gains, who errs or is silent loses', () => {
  const chain = settled();
  const at = { market: 'spot', period: 1n as PeriodIndex };
  assert.deepEqual(chain.world().get(VERIFYING, at)?.committee, [], 'nobody knows it yet');
  const now = chain.at.parent.timeMs;
  chain.block(now + 1000n);
  assert.equal(chain.world().get(VERIFYING, at)?.committee.length, 4);

  const asked = VALIDATORS.map((who) => {
    const [one] = unanswered(chain.world(), { id: chain.id(person(who)), timeMs: now + 2000n });
    assert.ok(one);
    return one.result;
  });
  const say = (who: string, result: Hash = ZERO_HASH): Tx =>
    chain.tx(person(who), 'verify', { ...at, result });
  const wrong = say('v2');
  const copy = say('v3', asked[0]);
  chain.block(now + 3000n, [say('v1', asked[0]), wrong, copy]);
  const again = { tx: wrong, timeMs: now + 4000n, code: 'DUPLICATE_TX' } as const;
  assertRefused(chain, again);
  assertRefused(chain, { tx: say('v2', asked[1]), timeMs: now + 4000n, code: 'ALREADY_VOTED' });
  assertRefused(chain, { tx: say('sun'), timeMs: now + 4000n, code: 'NOT_ALLOWED' });
  assertRestores(chain);

  chain.block(now + 4n * PERIOD + 1000n);
  const records = VALIDATORS.map((who) => recordOf(chain, who));
  assert.deepEqual(records, [
    [1, 0, 1],
    [0, 1, 0],
    [0, 1, 0],
    [0, 1, 0],
  ]);
  assert.equal(chain.world().entries(VERIFYING).length, 0);
});

test('validators finish a verification that is under way at the upgrade to version 6', () => {
  const chain = settled();
  const now = chain.at.parent.timeMs;
  chain.block(now + 1000n);
  chain.upgrade();
  const [asked] = unanswered(chain.world(), { id: chain.id(person('v1')), timeMs: now + 2000n });
  const { market, period, result } = asked ?? assert.fail('v1 is not asked');
  chain.block(now + 2000n, [chain.tx(person('v1'), 'verify', { market, period, result })]);
  chain.block(now + 4n * PERIOD + 1000n);
  assert.deepEqual(recordOf(chain, 'v1'), [1, 0, 1]);
  assert.deepEqual(chain.world().entries(VERIFYING), []);
});

test('who could not answer while the chain stood still is not judged', () => {
  const chain = settled();
  chain.block(chain.at.parent.timeMs + 6n * PERIOD);
  assert.equal(chain.world().entries(VERIFYING).length, 0);
  assert.deepEqual(recordOf(chain, 'v1'), [0, 0, 0]);
});

test('chains of earlier rules ask nobody', () => {
  const chain = settled({ format: 4 });
  assert.equal(chain.world().entries(VERIFYING).length, 0);
});

test('a party disputes what was delivered; the regulator or a correction answers', () => {
  const regulator = { publicKey: toHex(person('regulator').key) };
  // From version 6 a decision is final; cli/test/regulator.gate.test.ts tests those rules.
  const chain = settled({ regulator, format: 5 });
  const at = { market: 'spot', period: 1n as PeriodIndex };
  const id = contractIdOf(chain.at.chain.chainId, { ...at, index: 0n });
  const dispute = (who: string): Tx => chain.tx(person(who), 'dispute', { ...at, contracts: [id] });
  const resolve = (who: string, stands = true): Tx =>
    chain.tx(person(who), 'resolve', { ...at, contract: id, settled: stands });
  const open = (): number => chain.world().entries(DISPUTES).length;
  const now = chain.at.parent.timeMs;
  assertRefused(chain, { tx: dispute('v1'), timeMs: now + 1000n, code: 'NOT_ALLOWED' });
  assertRefused(chain, { tx: resolve('regulator'), timeMs: now + 1000n, code: 'NOT_FOUND' });
  chain.block(now + 1000n, [dispute('sun')]);
  assert.equal(open(), 1);
  assertRefused(chain, { tx: dispute('shade'), timeMs: now + 2000n, code: 'ALREADY_DISPUTED' });
  assertRefused(chain, { tx: resolve('shade'), timeMs: now + 2000n, code: 'NOT_ALLOWED' });
  const refund = resolve('regulator', false);
  assertRefused(chain, { tx: refund, timeMs: now + 2000n, code: 'NOT_SUPPORTED' });
  chain.block(now + 2000n, [resolve('regulator')]);
  assert.equal(open(), 0);

  chain.block(now + 3000n, [dispute('sun')]);
  const correction = chain.tx(person('centre'), 'correct', {
    ...{ market: 'spot', meter: chain.id(person('sun meter')), reason: 'misread' },
    ...{ endMs: (2n * PERIOD) as ChainMs, importWh: 0n as WattHour, exportWh: 600n as WattHour },
  });
  chain.block(now + 4000n, [correction]);
  chain.block(now + 5000n);
  assert.equal(open(), 0, 'settled again');
  assertRestores(chain);
});
