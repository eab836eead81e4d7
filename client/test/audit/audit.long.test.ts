// A few seeds of the randomised test of the households' audit. main.ts runs more.
// The gate runs: /the histories of seed/
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SECOND_SEED } from '../../../test/seed.js';
import { MemoryKeep } from '../../src/agent/keep.js';
import { OwnNotes } from '../../src/audit/ownNotes.js';
import { Tally } from './household.js';
import { auditSeed } from './replay.js';

/** Each of these once raised a false alarm. */
const SEEDS = [
  62, 63, 78, 90, 107, 162, 218, 3011, 3046, 4015, 5043, 5127, 10090, 10153, 10286, 40261, 40274,
  42068,
];

/** So did these, in histories of 60 blocks. */
const SHORT_SEEDS = [
  [400007, 'a listing before the books'],
  [530024, 'the income of a resale stays locked'],
  [530130, 'the income of a tie stays locked'],
  [540001, 'a move to another market before an upgrade'],
  [540318, 'an outage of 53 days'],
  [540352, 'a taken offer far above the retail price'],
  [540429, 'a quote for a tie before the books'],
] as const;

/** The pinned seeds show their cases only under these rules, and without these parameters. */
const PINNED = { highestVersion: 8, omitted: ['bondByBid', 'minPenaltyPpm'] } as const;

test(`light-clients 5.3: the histories of seed ${SECOND_SEED} raise no alarm`, async () => {
  const tally = new Tally();
  for (const countersigns of [false, true])
    assert.deepEqual(await auditSeed(SECOND_SEED, tally, { countersigns }), []);
  assert.ok(tally.has('balances reconciled'));
});

test('light-clients 5.3: honest histories raise no alarm', async () => {
  const tally = new Tally();
  for (const seed of SEEDS)
    assert.deepEqual(await auditSeed(seed, tally, PINNED), [], `seed ${seed}`);
  for (const seed of [60001, 60017, 80016, 81046, 83156]) {
    const falseAlarms = await auditSeed(seed, tally, { countersigns: true, ...PINNED });
    assert.deepEqual(falseAlarms, [], `seed ${seed} with countersignatures`);
  }
  assert.deepEqual(await auditSeed(560040, tally, {}), [], 'a price rounded down to the tick');
  for (const [seed, name] of SHORT_SEEDS)
    assert.deepEqual(await auditSeed(seed, tally, { length: 60 }), [], name);
  for (const name of [
    'tallies checked whole',
    'records priced again',
    'balances reconciled',
    'shown: correctedReading',
  ])
    assert.ok(tally.has(name), name);
});

test('light-clients 5.2: the note of a sealed bid limits no trade without its reveal', () => {
  const notes = new OwnNotes(new Uint8Array(20) as never, new MemoryKeep(), () => []);
  const bid = { period: 1n, side: 'buy', energyWh: 5n, price: 7n };
  notes.noteTx({ id: 'seal', kind: 'sealBid', body: { period: 1n } as never, untilMs: 0n });
  assert.equal(notes.findOrders(1n, 900_000n, 0n), undefined);
  notes.noteTx({ id: 'reveal', kind: 'revealBid', body: bid as never, untilMs: 0n });
  assert.deepEqual(notes.findOrders(1n, 900_000n, 0n)?.ids, ['seal', 'reveal']);
});
