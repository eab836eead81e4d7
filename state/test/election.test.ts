// The bookkeeping right (consensus 3.9): who is elected, who loses the right, and the vote on it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MISSED_TURNS } from '../../core/src/limits.js';
import type { Tx } from '../../core/src/tx.js';
import { MISSED, OFFENCES } from '../src/centres/tables.js';
import { centresOf } from '../src/centres/turns.js';
import { validatorsOf } from '../src/draw.js';
import { createActivityCheck } from '../src/election/activity.js';
import { listCandidatures } from '../src/election/bookkeeper.js';
import { ELECTION, TERM_COUNTS } from '../src/election/tables.js';
import { PRICES, STANDINGS } from '../src/markets/reputation/tables.js';
import { assertRestores } from './audit.js';
import { CleanRun } from './clean.js';
import { createElectionGenesis, ELECTION_OPTIONS, runFirstTerm, TERM_MS } from './elections.js';
import { person, QUICK, TestChain } from './harness.js';

function createRun(consensus?: object): CleanRun {
  const chain = new TestChain(createElectionGenesis(consensus), QUICK);
  return new CleanRun(ELECTION_OPTIONS, { test: chain, block: (ms, txs) => chain.block(ms, txs) });
}

function listResult({ chain, nowMs }: CleanRun, world = chain.world()): readonly string[] {
  const validators = validatorsOf(world, chain.at.chain, nowMs);
  return listCandidatures(world, validators).map((one) => `${one.validator.name} ${one.candidacy}`);
}

function proposeBy(run: CleanRun, name: string, blocks: number, ...txs: readonly Tx[]): void {
  run.chain.proposer = person(name).key;
  for (let i = 0; i < blocks; i++) run.now(...(i === 0 ? txs : []));
}

const propose = (run: CleanRun, hours: number, minKwh = 1): Tx =>
  run.chain.tx(person('v1'), 'election', { market: '', hours, minKwh });

function vote(run: CleanRun, hours: number): void {
  const proposal = propose(run, hours);
  const body = { market: '', change: proposal.id, yes: true };
  run.now(proposal, ...['v2', 'v3'].map((name) => run.chain.tx(person(name), 'approve', body)));
}

const FIRST_RESULT = ['v2 ranked', 'v4 ranked', 'v1 ranked', 'v3 tooLittleEnergy'];

test('consensus 3.9a: the least uncovered import wins, not the least import or none', () => {
  const run = createRun();
  runFirstTerm(run);
  assert.deepEqual(listResult(run), FIRST_RESULT);
  assertRestores(run.chain);
  run.block(5n * TERM_MS + 1n);
  run.now();
  assert.ok(
    listResult(run).every((one) => one.endsWith('tooLittleEnergy')),
    'each term is new',
  );
  assert.equal(run.chain.world().get(ELECTION, '')?.endMs, 6n * TERM_MS);
});

test("consensus 3.9d: a silent winner is out until it reclaims; the centre's turn is kept", () => {
  const run = createRun();
  runFirstTerm(run);
  proposeBy(run, 'v2', 2 * MISSED_TURNS);
  assert.deepEqual(centresOf(run.chain.world()).away, []);
  assert.equal(run.chain.world().get(MISSED, ''), undefined);
  const reclaim = (name: string): Tx => run.chain.tx(person(name), 'reclaim', { market: '' });
  run.refuses('NOT_ALLOWED', reclaim('v2'));
  proposeBy(run, 'centre', MISSED_TURNS);
  assert.deepEqual(listResult(run).slice(0, 2), ['v2 away', 'v4 ranked']);
  proposeBy(run, 'v4', 1, reclaim('v2'));
  assert.deepEqual(listResult(run), FIRST_RESULT);
});

test('consensus 3.9c: a suspended household and a proven offence end the right at once', () => {
  const run = createRun();
  runFirstTerm(run);
  const body = { market: '', account: run.id('shade'), reason: 'test' };
  proposeBy(run, 'v2', 1, run.chain.tx(person('centre'), 'suspend', body));
  const world = run.chain.world();
  world.set(OFFENCES, run.id('v4'), { count: 1, newest: 1n, settled: 0n });
  assert.deepEqual(listResult(run, world).slice(0, 3), [
    ...['v2 ineligible', 'v4 signedTwice', 'v1 ranked'],
  ]);
});

test('consensus 3.9e: off when absent; a vote begins and ends the elections', () => {
  const run = createRun({});
  run.now();
  assert.equal(run.chain.world().get(ELECTION, ''), undefined);
  run.refuses('PARAM_RANGE', propose(run, 9000));
  run.refuses('PARAM_RANGE', propose(run, 1, 0));
  vote(run, 1);
  runFirstTerm(run);
  assert.deepEqual(listResult(run), FIRST_RESULT);
  vote(run, 0);
  assert.deepEqual(listResult(run), []);
  assert.deepEqual(run.chain.world().entries(TERM_COUNTS), []);
});

test('market-reputation 1.13: a negative attitude, or penalties in the last grade, bar', () => {
  const run = createRun();
  const world = run.chain.world();
  const entry = { period: 1n, activity: 2 };
  const standings = {
    sun: { reputation: 900_000n, penalties: 5n, window: [entry] },
    shade: { reputation: 800_000n, penalties: 0n, window: [{ ...entry, activity: 0 }] },
    roof: { reputation: 100_000n, penalties: 5n, window: [entry] },
  };
  const listActive = (): readonly string[] => {
    const isActive = createActivityCheck(world, run.chain.at.chain, 0n);
    return run.homes.filter((name) => isActive(run.id(name)));
  };
  assert.deepEqual(listActive(), run.homes, 'nobody is judged yet');
  world.set(PRICES, 'spot', { entered: [1n] } as never);
  for (const [name, standing] of Object.entries(standings))
    world.set(STANDINGS, { market: 'spot', account: run.id(name) }, standing as never);
  assert.deepEqual(listActive(), ['sun']);
});
