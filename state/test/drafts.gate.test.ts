// The world of a block finds rows by number. It must behave as a world that goes by text does, down
// to its count of operations, which decides whether a step is parked.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { AccountId } from '../../core/src/ids.js';
import { amountsBy } from '../../core/src/totals.js';
import { assertProperty } from '../../test/property.js';
import { ARREARS, BALANCES, POSITIONS, TRADES } from '../src/schema.js';
import { copyRoot } from '../src/sheets/change.js';
import { giveNumber } from '../src/sheets/layout.js';
import type { AnyTable } from '../src/table.js';
import { NOTED } from '../src/totals/tables.js';
import { World } from '../src/world.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';

const GENESIS = testGenesis(['ann', 'bob'], { layout: 'sheets' });
const createChain = (): TestChain => new TestChain(GENESIS, QUICK);
const sample = createChain();
const ANN = sample.id(person('ann'));
const BOB = sample.id(person('bob'));
/** It has no number until an operation gives it one, and may have leaves by then. */
const NEWCOMER = new Uint8Array(20).fill(7) as AccountId;

const operations = fc.record({
  name: fc.oneof(
    { weight: 8, arbitrary: fc.constantFrom('get', 'set', 'set', 'delete', 'entriesUpTo') },
    fc.constantFrom('entries', 'drop', 'number', 'collect'),
  ),
  table: fc.nat(4),
  market: fc.constantFrom('spot', 'spot', 'peak'),
  period: fc.constantFrom(1n, 1n, 2n, 2n, 256n, -1n),
  account: fc.constantFrom(ANN, BOB, NEWCOMER),
  index: fc.constantFrom(0n, 130n, 2n ** 20n, -1n),
  amount: fc.bigInt(0n, 2n),
});
type Operation = typeof operations extends fc.Arbitrary<infer T> ? T : never;

function chooseEntry(operation: Operation): readonly [AnyTable, unknown, unknown] {
  const { market, period, account, index, amount } = operation;
  const amounts = { declaredWh: amount, tradedWh: 0n, amount, lock: 0n };
  const position = { side: 'buy', order: new Uint8Array(32), outcome: '', ...amounts };
  const trade = { seller: ANN, buyer: BOB, energyWh: amount, price: 1n, biddingRound: 1 };
  const entries = [
    [BALANCES, account, { available: amount, locked: 0n, arrears: 0n }],
    [POSITIONS, { market, period, account }, position],
    [TRADES, { market, period, index }, { green: false, ...trade }],
    [NOTED, { market, account, period }, amountsBy(() => amount)],
    // It stays empty.
    [ARREARS, { debtor: account, number: index }, undefined],
  ];
  return entries[operation.name === 'entriesUpTo' ? 3 : operation.table] as never;
}

const listTexts = (values: readonly unknown[]): string[] =>
  values
    .map((one) => JSON.stringify(one, (_, part) => (typeof part === 'bigint' ? `${part}` : part)))
    .sort();

function perform(world: World, operation: Operation): unknown {
  const [table, key, value] = chooseEntry(operation);
  const group = table === (POSITIONS as unknown) ? table.group?.(key) : undefined;
  switch (operation.name) {
    case 'set':
      return value === undefined ? world.get(table, key) : world.set(table, key, value);
    case 'delete':
      return world.delete(table, key);
    case 'entriesUpTo':
      return world.entriesUpTo(table, key);
    case 'entries':
      return world.entries(table, group);
    case 'drop':
      return group && world.countDroppable(table, group) > 0 && world.dropSheet(table, group);
    case 'number':
      return giveNumber(world, NEWCOMER, 'prosumer');
    case 'collect':
      return world.collectAttempt().leafWrites();
    default:
      return world.get(table, key);
  }
}

const attempts = fc.record({
  isKept: fc.boolean(),
  steps: fc.array(operations, { size: 'medium', maxLength: 12 }),
});
type Attempt = typeof attempts extends fc.Arbitrary<infer T> ? T : never;

/** Everything that a rule, an invariant or a root can see of some blocks. */
function observe(blocks: readonly (readonly Attempt[])[], isOfBlock: boolean): unknown[] {
  const { base } = createChain().at;
  const seen: unknown[] = [];
  for (const block of blocks) {
    const world = new World(base, { isOfBlock });
    world.monitor = { onRead: (count) => seen.push(count), onWrite: ({ name }) => seen.push(name) };
    for (const { isKept, steps } of block)
      world.attempt(() => {
        for (const step of steps)
          try {
            seen.push(perform(world, step));
          } catch (error) {
            seen.push((error as Error).message);
          }
        return isKept;
      });
    seen.push(listTexts(world.changed(BALANCES)), listTexts(world.changed(POSITIONS)));
    seen.push(listTexts(world.leafWrites()), world.placeRows().changes.map(copyRoot));
    world.takeOver();
  }
  return seen;
}

test('rows by number and rows by text give the same values, refusals, counts and roots', () => {
  const blocks = fc.array(fc.array(attempts, { maxLength: 6 }), { minLength: 3, maxLength: 5 });
  const property = fc.property(blocks, (all) => {
    assert.deepEqual(observe(all, true), observe(all, false));
  });
  return assertProperty(property, { numRuns: 100 });
});

test('an id that is changed in place does not find the row that it had before', () => {
  const world = new World(createChain().at.base, { isOfBlock: true });
  const id = ANN.slice() as AccountId;
  const balance = { available: 1n, locked: 2n, arrears: 3n };
  world.set(BALANCES, id, balance as never);
  id.set(BOB);
  assert.deepEqual(world.get(BALANCES, id), sample.balance(BOB));
  assert.deepEqual(world.get(BALANCES, ANN), balance);
});

test('reading an empty table with a key out of range throws, as in every release', () => {
  const world = new World(createChain().at.base, { isOfBlock: true });
  assert.throws(() => world.get(ARREARS, { debtor: ANN, number: -1n }), /out of range/);
});
