import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Entry, stepsOf } from '../src/views/trade/steps.js';

const PHASES = [
  { name: 'declare', start: '0', end: '100' },
  { name: 'reveal', start: '100', end: '200' },
  // In `reputation`, bids for the next round can be sealed from the start.
  { name: 'declare', start: '0', end: '400' },
];

const line = (place: string, time: string, fields: Entry['fields'], kind = 'entry'): Entry => ({
  ...{ place, time, kind, fields },
  ...{ height: place.split(':')[0] as string, cause: '00' },
});
const namesOf = (...newestFirst: readonly Entry[]): readonly string[] =>
  stepsOf(newestFirst, PHASES).map(({ name }) => name);

const sealed = line('1:1:0', '10', { type: 'bond', locked: '5' });

test('a deposit that comes back tells of a bid taken back, or of one that was opened', () => {
  const back = { type: 'bond-return', locked: '-5' };
  assert.deepEqual(namesOf(line('2:1:0', '99', back), sealed), ['sealed', 'withdrawn']);
  assert.deepEqual(namesOf(line('3:1:0', '100', back), sealed), ['sealed', 'opened']);
  assert.deepEqual(namesOf(line('3:1:0', '100', { type: 'lock' }), sealed), ['sealed', 'opened']);
  assert.deepEqual(namesOf(line('4:0:0', '200', back), sealed), ['sealed', 'returned']);
});

test('lines of one receipt are one step, told by the line that says most', () => {
  const lock = line('4:0:1', '200', { type: 'unlock', locked: '-1' });
  const trade = line('4:0:0', '200', { side: 'sell' }, 'trade');
  assert.deepEqual(namesOf(lock, trade, sealed), ['sealed', 'traded']);
});
