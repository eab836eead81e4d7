// The rows of the map: side branches first, the longest way in its lane, and no depth too great.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rowsOf } from '../src/views/map/rows.js';

const linesOf = (text: string) => text.split(' ').map(([from = '', to = '']) => ({ from, to }));

test('the longest way stays in its lane, and lines that are not shown are passed through', () => {
  const lines = linesOf('bc ab ae cd cf');
  const told = (shown: string) =>
    rowsOf(lines, ({ to }) => shown.includes(to)).map(
      ({ node, lane, isSide, goesOn, skipped }) =>
        `${node}${lane}${isSide ? '>' : ''}${goesOn ? '|' : ''}${'.'.repeat(skipped)}`,
    );
  assert.deepEqual(told('bcdef'), ['a0|', 'e1>', 'b0|', 'c0|', 'f1>', 'd0']);
  assert.deepEqual(told('cd'), ['a0|', 'c0|.', 'd0']);
});

test('one way of 7,000 lines takes one lane', () => {
  const lines = Array.from({ length: 7000 }, (_, i) => ({ from: `n${i}`, to: `n${i + 1}` }));
  const rows = rowsOf(lines, () => true);
  assert.deepEqual([rows.length, rows.every(({ lane }) => lane === 0)], [7001, true]);
});
