// Random lives of a meter among markets whose periods share few boundaries. In the end the bills
// add up to what the meters counted, and no two of them overlap in time (settlement 1.5).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { assertProperty } from '../../test/property.js';
import { METERS, REGISTERS } from '../src/schema.js';
import { countedOf, factsOf } from '../src/meters/registers.js';
import { person } from './harness.js';
import { createMarket, type Draft, MovingStreet, toMs } from './movingStreet.js';

const MINUTES = { spot: 5, seven: 7, quarter: 15, later: 4 } as const;
type MarketId = keyof typeof MINUTES;
const uniform = { mechanism: 'uniform', offsets: { clear: 60_000 } };

const actionArb = fc.record({
  kind: fc.constantFrom(
    ...(['read', 'read', 'read', 'neighbour', 'neighbour', 'enrol', 'enrol', 'enrol'] as const),
    ...(['neighbour moves', 'correct', 'correct', 'replace', 'unbind', 'bind', 'bind'] as const),
  ),
  market: fc.constantFrom<MarketId>('spot', 'seven', 'quarter', 'later'),
  waitMinutes: fc.integer({ min: 1, max: 9 }),
  periodsAgo: fc.nat(2),
  wh: fc.constantFrom(0n, 0n, 7n, 100n, 211n),
  isOutage: fc.constantFrom(false, false, false, true),
});
type Action = typeof actionArb extends fc.Arbitrary<infer T> ? T : never;

class Life {
  readonly street = new MovingStreet([
    createMarket('spot', 5),
    createMarket('seven', 7, uniform),
    createMarket('quarter', 15),
  ]);
  readonly meterId = this.street.chain.id(person('ann meter'));
  /** The first and the last register of each binding, by their times. */
  readonly bindings: { startMs: bigint; endMs?: bigint }[] = [{ startMs: 0n }];
  minute = 1;

  readMeter() {
    const meter = this.street.chain.world().get(METERS, this.meterId);
    assert.ok(meter);
    return meter;
  }

  readRegister(atMs: bigint): bigint | undefined {
    const key = { meter: this.meterId, endMs: toMs(Number(atMs) / 60_000) };
    return this.street.chain.world().get(REGISTERS, key)?.importWh;
  }

  draft({ kind, market, periodsAgo, wh }: Action): Draft {
    const { street, minute } = this;
    const end = Math.max(0, Math.floor(minute / MINUTES[market]) - periodsAgo) * MINUTES[market];
    const shows = this.readMeter().importWh + wh;
    if (kind === 'read') return street.read(end, shows);
    if (kind === 'neighbour') return street.read(end, BigInt(end), { home: 'bob' });
    if (kind === 'enrol') return street.enrol(market);
    if (kind === 'neighbour moves') return street.enrol(market, 'bob');
    if (kind === 'replace') return street.replace(Math.max(0, minute - periodsAgo * 4), shows);
    if (kind === 'unbind') return street.unbind(shows);
    if (kind === 'bind') return street.bind(market, wh * 50n);
    return street.correct(market, end, (this.readRegister(toMs(end)) ?? 0n) + 1n + wh / 50n);
  }

  /** Whether the chain took the transaction. */
  act(action: Action): boolean {
    this.minute += action.waitMinutes;
    if (!action.isOutage) this.street.runUntil(this.minute);
    if (this.street.offer(this.minute, this.draft(action)).length > 0) return false;
    const { endMs } = this.readMeter();
    // A meter that is still bound, as after an exchange, keeps its binding.
    const isUnbound = this.bindings.at(-1)?.endMs !== undefined;
    if (action.kind === 'bind' && isUnbound) this.bindings.push({ startMs: endMs });
    if (action.kind === 'unbind') Object.assign(this.bindings.at(-1) ?? {}, { endMs });
    return true;
  }
}

test('at random: the bills of all markets add up to what the meters counted', async () => {
  const taken = new Set<string>();
  const play = (actions: readonly Action[]): void => {
    const life = new Life();
    const { street } = life;
    street.send(1, street.open(createMarket('later', 4), 8n));
    for (const action of actions) if (life.act(action)) taken.add(action.kind);
    // Moving out gives the last reading. It has to wait for a move that is under way.
    const last = {
      market: 'spot',
      waitMinutes: 9,
      periodsAgo: 0,
      wh: 7n,
      isOutage: false,
    } as const;
    while (life.bindings.at(-1)?.endMs === undefined) life.act({ kind: 'unbind', ...last });
    street.runUntil(life.minute + 20);
    const bills = street.listBills();
    bills.forEach((bill, i) => {
      assert.ok(bill.startMs >= (bills[i - 1]?.endMs ?? 0n), street.printBills().join(', '));
    });
    for (const { startMs, endMs = 0n } of life.bindings) {
      const counted = (life.readRegister(endMs) ?? 0n) - (life.readRegister(startMs) ?? 0n);
      const own = bills.filter((bill) => bill.startMs >= startMs && bill.endMs <= endMs);
      const billed = own.reduce((sum, { importWh }) => sum + importWh, 0n);
      assert.equal(billed, counted, street.printBills().join(', '));
    }
    const isBound = (startMs: bigint): boolean =>
      life.bindings.some((one) => one.startMs <= startMs && startMs < (one.endMs ?? 0n));
    assert.ok(bills.every(({ startMs }) => isBound(startMs)));
    const facts = factsOf(street.chain.world(), life.meterId);
    const meter = life.readMeter();
    assert.equal(life.readRegister(meter.endMs), countedOf(facts, meter).importWh);
  };
  const actions = fc.array(actionArb, { maxLength: 60, size: 'max' });
  await assertProperty(fc.property(actions, play), { numRuns: 12 });
  assert.equal(taken.size, 8, `accepted: ${[...taken].join(', ')}`);
});
