// A few seeds of the generated thefts. main.ts runs more.
// The gate runs: /thefts|older node/
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SECOND_SEED } from '../../../test/seed.js';
import { NO_ALLOWANCE } from '../../src/audit/allowance.js';
import { type Rule, RULES } from '../../src/audit/verify.js';
import { type Journal, Tally } from './household.js';
import { type Honest, rob, robSeed, runHonestly } from './robbery.js';
import type { Theft } from './thefts.js';

test(`light-clients 5.3: the thefts of seed ${SECOND_SEED} are reported`, async () => {
  const [tally, tried] = [new Tally(), new Tally()];
  const families = ['entry', 'entry', 'field', 'command', 'forgery'] as const;
  for (const seed of [SECOND_SEED, SECOND_SEED + 1])
    assert.deepEqual(await robSeed(seed, tally, { tried, families }), []);
  assert.ok(tally.size > 0);
});

/** The home once missed each of these thefts. */
const MISSED_ONCE = [
  [300013, 'source'],
  [300084, 'unbindMeter'],
  [300164, 'order'],
  [520060, 'correct'],
] as const;

test('light-clients 5.3: thefts that a home once missed are reported', async () => {
  for (const [seed, name] of MISSED_ONCE) {
    const honest = await runHonestly(seed, true, 9);
    const outcomes = [];
    for (const theft of honest?.thefts.filter((one) => one.name === name).slice(0, 3) ?? [])
      outcomes.push((await rob(honest as Honest, theft)).outcome);
    assert.ok(outcomes.includes('notice') && !outcomes.includes('MISSED'), `${seed}: ${outcomes}`);
  }
});

const poseAsOlderNode = ({ locks, signed, ...journal }: Journal) => journal as Journal;

test('light-clients 5.3: posing as an older node only delays an alarm', async () => {
  const honest = (await runHonestly(5, true, 10)) ?? assert.fail();
  const theft = honest.thefts.find(({ name, index }) => name === 'lock' && index === 6);
  // Less than the household's usual orders lock.
  Object.assign(honest.victim, { isWhole: false });
  Object.assign(honest.victim.random, { magnitude: () => 500n * honest.victim.cent });
  Object.assign(honest.victim.random, { chance: () => true });
  const robWith = (coverUp: (journal: Journal) => Journal) =>
    rob(honest, { ...(theft ?? assert.fail()), coverUp });
  const open = await robWith((journal) => journal);
  assert.equal(open.outcome, 'alarm');
  let poses = 2;
  const { outcome, home } = await robWith((one) => (poses-- > 0 ? poseAsOlderNode(one) : one));
  assert.deepEqual([outcome, home?.refusals], ['alarm', 2]);
  assert.deepEqual(home?.alarms[0]?.subject, open.home?.alarms[0]?.subject);
});

/** Each rule needs a victim with money, at a place where nothing else catches the debit. */
const MAX_SEEDS = 30;
const MAX_PLACES = 4;

test('light-clients 5.3: without its rule, a debit is not reported at once', async (t) => {
  Object.assign(NO_ALLOWANCE, { anything: 1n << 100n });
  t.after(() => Reflect.deleteProperty(NO_ALLOWANCE, 'anything'));
  const isCaught = async (honest: Honest, theft: Theft): Promise<boolean> => {
    const { home } = await rob(honest, theft, theft.index);
    if (theft.name !== 'redeem') return (home?.alarms.length ?? 0) > 0;
    return home?.notices.some(({ kind }) => kind === 'payout') === true;
  };
  const isNeeded = async (honest: Honest, rule: Rule, theft: Theft): Promise<boolean> => {
    if (!(await isCaught(honest, theft))) return false;
    const old = { ...rule };
    Object.assign(rule, { by: 'recomputed', limit: 'anything' });
    try {
      return !(await isCaught(honest, theft));
    } finally {
      Object.assign(rule, old);
    }
  };
  const open = new Map(Object.entries(RULES));
  for (let seed = 1; seed <= MAX_SEEDS && open.size > 0; seed++) {
    const honest = await runHonestly(seed, true);
    if (honest === undefined) continue;
    for (const [type, rule] of open) {
      const places = honest.thefts.filter(
        ({ family, name }) => family === 'entry' && name === type,
      );
      for (const theft of honest.victim.random.shuffle(places).slice(0, MAX_PLACES))
        if (open.has(type) && (await isNeeded(honest, rule, theft))) open.delete(type);
    }
  }
  assert.deepEqual([...open.keys()], [], 'no theft needs these rules');
});
