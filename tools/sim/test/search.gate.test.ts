// The exhaustive search finds what is planted in its model, and the shipping machine does not
// follow it there. (All cases of two rounds are a command: npm run sim -- search.)
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createPrng } from '../../../lab/src/discreteEvents/prng.js';
import { SECOND_SEED } from '../../../test/seed.js';
import { replay } from '../src/search/replay.js';
import { BUGS, type Scenario } from '../src/search/rules.js';
import { search } from '../src/search/search.js';
import { walk } from '../src/search/walk.js';

const limits = { votes: 6, bytes: 1e9, isOver: () => false };
/** The faulty one proposes second. */
const scenario: Scenario = { proposers: [0, 3, 1, 2], committee: [0, 1], rounds: 2, restarts: 0 };

const BREAKS: Readonly<Record<(typeof BUGS)[number], string>> = {
  lock: 'agreement',
  proof: 'agreement',
  execution: 'validity',
  signState: 'signed twice',
  lockRecord: 'agreement',
};

for (const bug of BUGS)
  test(`consensus 3.5, 6.1: the model breaks without '${bug}', the machine does not`, () => {
    const { broken } = search({ ...scenario, restarts: 1, bug }, limits);
    assert.equal(broken?.promise, BREAKS[bug]);
    const difference = replay({ ...scenario, bug }, broken.trace);
    assert.ok(difference !== undefined, 'the shipping machine has the rule');
  });

test('consensus 3.2 to 3.6: two rounds keep every promise, in the machine as in the model', () => {
  const found = search(scenario, limits);
  assert.equal(found.broken, undefined);
  assert.deepEqual([found.left, found.states > 40_000], [0, true]);
  for (let state = found.states - 1; state > 0; state -= 499)
    assert.equal(replay(scenario, found.traceTo(state)), undefined, `state ${state}`);
  for (const seed of [...Array.from({ length: 20 }, (_, i) => i + 1), SECOND_SEED])
    assert.equal(walk({ ...scenario, restarts: 1 }, createPrng(seed), 300), undefined);
});
