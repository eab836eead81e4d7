// Which choices the story of paper 002 attributes to a lower rank.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listNarrowed } from '../src/demo/papers/reputationStory.js';

test('a lower rank counts in a later bidding round too, but not where prices limit more', () => {
  // Period, quotes on the other side, those whose prices meet the home's, and its range.
  const boards = [
    [0, 3, 3, 3],
    [2, 2, 2, 2],
    [3, 3, 0, 1],
    [3, 2, 2, 1],
    [3, 1, 1, 1],
    [4, 3, 1, 1],
  ];
  const choices = boards.map(([period = 0, others = 0, possible = 0, range = 0]) => ({
    home: 'D2',
    period: BigInt(period),
    others,
    possible,
    range,
  }));
  assert.deepEqual(listNarrowed(choices), [{ ...choices[3], before: 2 }]);
});
