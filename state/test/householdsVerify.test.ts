// Households verify deliveries (verification 1 to 7), on a chain in this process.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex, WattHour } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { ZERO_HASH } from '../../core/src/hash.js';
import type { Tx } from '../../core/src/tx.js';
import { judgeDelivery, sealVerdict, type Verdict } from '../../core/src/verification.js';
import { validatorsOf } from '../src/draw.js';
import { ACCOUNTS, CLOSED, CREDITS } from '../src/schema.js';
import { VERIFIER_DUTIES, VERIFIERS } from '../src/verification/dutyTables.js';
import { VERIFYING } from '../src/verification/tables.js';
import { countVerdicts } from '../src/verification/votes.js';
import { assertRestores } from './audit.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';
import { readingOf, revealOf, sealOf } from './trade.js';

const HOMES = ['sun', 'shade', 'eve'];
const [DRAW_MS, DEADLINE_MS] = [300_000n, 600_000n];
const GRANT = 10_000n;

/** In every period sun sells 1 kWh to shade, and eve, who runs the validator, looks on. */
class Street {
  readonly chain: TestChain;
  period = 0n as PeriodIndex;
  readonly #isCall: boolean;
  readonly #registers = { sun: 0n, shade: 0n };

  constructor(mechanism: 'call' | 'metered', { isPaid = false, volunteers = ['eve'] } = {}) {
    this.#isCall = mechanism === 'call';
    const market = {
      id: 'spot',
      mechanism,
      modules: { points: isPaid },
      params: {
        feedIn: '0.08',
        retail: '0.30',
        ...(isPaid && { grants: { verification: '0.01' } }),
      },
    };
    const keys = { publicKey: toHex(person('v1').key), creditOf: toHex(person('eve').key) };
    const validators = [{ name: 'v1', organisation: 'o1', ...keys }];
    const change = { markets: [market], validators, pools: { reward: '100', grants: '1' } };
    this.chain = new TestChain(testGenesis(HOMES, change), QUICK);
    this.send(...volunteers.map((name) => this.volunteer(name)));
  }

  get at(): { readonly market: string; readonly period: PeriodIndex } {
    return { market: 'spot', period: this.period };
  }

  get endMs(): bigint {
    return (this.period + 1n) * PERIOD;
  }

  get eve() {
    return this.chain.id(person('eve'));
  }

  get duty() {
    return this.chain.world().get(VERIFIER_DUTIES, { ...this.at, account: this.eve });
  }

  get votes() {
    return [...countVerdicts(this.chain.world(), this.at)];
  }

  send(...txs: readonly Tx[]): void {
    this.block(this.chain.at.parent.timeMs + 1n, txs);
  }

  block(timeMs: bigint, txs: readonly Tx[] = []): void {
    assert.deepEqual(this.chain.block(timeMs, txs).refused, []);
  }

  volunteer(name: string, isWilling = true): Tx {
    return this.chain.tx(person(name), 'volunteer', { market: '', isWilling });
  }

  read(name: 'sun' | 'shade', end: bigint, moreWh = 0n): Tx {
    this.#registers[name] += moreWh;
    const wh = this.#registers[name];
    const [imp, exp] = name === 'sun' ? [0n, wh] : [wh, 0n];
    return readingOf(this.chain, name, { end, imp, exp });
  }

  /** Trades and delivers the period after the next, up to the draw of its verifiers. */
  deliver(exportWh: bigint, { isRead = true } = {}): void {
    const { chain } = this;
    const period = (chain.at.parent.timeMs / PERIOD + 2n) as PeriodIndex;
    this.period = period;
    const bid = { wh: 1000n, price: 200n, period };
    const bids = [
      { who: person('sun'), side: 'sell' as const, ...bid },
      { who: person('shade'), side: 'buy' as const, ...bid },
    ].filter(() => this.#isCall);
    const [opensMs, startMs] = [(period - 1n) * PERIOD, period * PERIOD];
    this.block(opensMs + 1n, bids.map(sealOf.bind(null, chain)));
    this.block(opensMs + 180_000n);
    this.block(opensMs + 181_000n, bids.map(revealOf.bind(null, chain)));
    for (const afterMs of [240_000n, DRAW_MS, DEADLINE_MS]) this.block(opensMs + afterMs);
    this.block(startMs + 1n, [this.read('sun', startMs), this.read('shade', startMs)]);
    for (const afterMs of [DRAW_MS, DEADLINE_MS]) this.block(startMs + afterMs);
    const exported = isRead ? [this.read('sun', this.endMs, exportWh)] : [];
    this.block(this.endMs + 1n, [this.read('shade', this.endMs, 1500n), ...exported]);
    assert.equal(this.duty, undefined, 'nobody knows the verifiers before the draw');
    this.block(this.endMs + DRAW_MS);
  }

  vote(verdict?: Verdict, sender = 'eve'): Tx {
    const { salt, checks } = this.duty ?? assert.fail('eve is not drawn');
    const voter = { chainId: this.chain.at.chain.chainId, account: this.eve, salt, ...this.at };
    const seals = checks.map((one) => sealVerdict(voter, one, verdict ?? judgeDelivery(one)));
    return this.chain.tx(person(sender), 'attest', { seals, ...this.at });
  }

  settle(): void {
    this.block(this.endMs + DEADLINE_MS);
    assert.ok(this.chain.world().get(CLOSED, this.at), 'settlement waits for nobody');
  }

  /** Right, wrong, right in a row. */
  get record(): readonly number[] {
    const world = this.chain.world();
    const { correct, wrong } = world.get(ACCOUNTS, this.eve) ?? assert.fail('eve');
    return [correct, wrong, world.get(CREDITS, this.eve)?.n ?? 0];
  }
}

for (const mechanism of ['call', 'metered'] as const)
  test(`verification 6: in ${mechanism}, record and reward go to the household`, () => {
    const street = new Street(mechanism, { isPaid: true });
    const { chain } = street;
    street.deliver(1000n);
    street.send(street.vote());
    assert.deepEqual([street.duty?.outcome, street.votes], ['open', []], 'sealed so far');
    assertRestores(chain);
    const before = chain.balance(street.eve).available;
    street.settle();
    assert.deepEqual([street.duty?.outcome, street.duty?.earned], ['right', GRANT]);
    assert.equal(chain.world().get(VERIFIERS, street.eve)?.earned, GRANT);
    assert.equal(chain.balance(street.eve).available, before + GRANT);
    assert.deepEqual(street.record, [1, 0, 1]);
    assert.deepEqual(street.votes, [[0n, { fulfilled: 1, short: 0 }]]);
    const [validator] = validatorsOf(chain.world(), chain.at.chain, chain.at.parent.timeMs);
    assert.equal(validator?.correct, 1, 'it counts for her validator');
    assert.deepEqual(chain.world().entries(VERIFYING), []);
  });

test('verification 4: a verifier learns nothing above the contract, and is no party', () => {
  const street = new Street('call');
  street.deliver(1400n);
  const check = { index: 0n, contractWh: 1000n, deliveredWh: 1000n, toleranceWh: 50n };
  assert.deepEqual(street.duty?.checks, [{ ...check, vote: undefined }]);
  const parties = new Street('call', { volunteers: ['sun', 'shade'] });
  parties.deliver(1000n);
  assert.deepEqual(parties.chain.world().entries(VERIFIER_DUTIES), []);
  parties.settle();
});

test('verification 5: only the drawn household votes, once and before the deadline', () => {
  const street = new Street('call');
  const { chain } = street;
  street.deliver(400n);
  const timeMs = street.endMs + DRAW_MS + 1000n;
  const empty = chain.tx(person('eve'), 'attest', { seals: [], ...street.at });
  assertRefused(chain, { tx: empty, timeMs, code: 'NOT_ALLOWED' });
  assertRefused(chain, { tx: street.volunteer('v1'), timeMs, code: 'NOT_ALLOWED' });
  assertRefused(chain, { tx: street.vote(undefined, 'sun'), timeMs, code: 'NOT_FOUND' });
  const late = street.endMs + DEADLINE_MS;
  assertRefused(chain, { tx: street.vote(), timeMs: late, code: 'WRONG_PHASE' });
  street.send(street.vote('fulfilled'));
  assertRefused(chain, { tx: street.vote(), timeMs, code: 'ALREADY_VOTED' });
  street.settle();
  assert.deepEqual([street.duty?.outcome, street.record], ['wrong', [0, 1, 0]]);
  street.deliver(1000n);
  street.send(chain.tx(person('eve'), 'attest', { seals: [ZERO_HASH], ...street.at }));
  street.settle();
  assert.deepEqual([street.duty?.outcome, street.votes], ['wrong', []]);
});

test('verification 5: the right verdict is wrong without the delivered energy', () => {
  const street = new Street('metered');
  street.deliver(700n);
  const { chain, at, eve: account } = street;
  const { salt, checks } = street.duty ?? assert.fail('eve is not drawn');
  const voter = { chainId: chain.at.chain.chainId, account, salt, ...at };
  const seals = checks.map((one) => sealVerdict(voter, { ...one, deliveredWh: 1n }, 'fulfilled'));
  street.send(chain.tx(person('eve'), 'attest', { seals, ...at }));
  street.settle();
  assert.equal(street.duty?.outcome, 'wrong');
});

test('verification 6: a correction or a late reading makes no honest verifier wrong', () => {
  const street = new Street('call');
  const { chain } = street;
  const correct = (exportWh: bigint): Tx =>
    chain.tx(person('centre'), 'correct', {
      market: 'spot',
      meter: chain.id(person('sun meter')),
      reason: 'misread',
      endMs: street.endMs as ChainMs,
      importWh: 0n as WattHour,
      exportWh: exportWh as WattHour,
    });
  street.deliver(400n);
  street.send(street.vote(), correct(1000n));
  street.settle();
  assert.deepEqual([street.duty?.outcome, street.votes], ['right', []]);
  street.send(correct(400n));
  street.send();
  assert.deepEqual(street.votes, [[0n, { fulfilled: 0, short: 1 }]]);

  street.deliver(0n, { isRead: false });
  street.send(street.read('sun', street.endMs, 1000n));
  street.settle();
  assert.deepEqual([street.duty, street.record], [undefined, [1, 0, 1]]);
});

test('verification 6: a household that never answers stops being drawn, until it is back', () => {
  const street = new Street('metered');
  const runPeriod = (): string | undefined => {
    street.deliver(1000n);
    street.settle();
    return street.duty?.outcome;
  };
  assert.deepEqual([1, 2, 3, 4].map(runPeriod), ['missed', 'missed', 'missed', undefined]);
  assert.deepEqual(street.record, [0, 3, 0]);
  street.send(street.volunteer('eve'));
  assert.equal(runPeriod(), 'missed');
  street.send(street.volunteer('eve', false));
  assert.equal(runPeriod(), undefined);
});

test('verification 6: silence is excused where the chain stood still', () => {
  const street = new Street('metered');
  street.deliver(1000n);
  street.block(street.endMs + 2n * DEADLINE_MS);
  assert.deepEqual([street.duty?.outcome, street.record], ['excused', [0, 0, 0]]);
});
