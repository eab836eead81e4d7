// What homes of a demo have written down is there again after a kill, also in the middle of a line.
import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { Notes } from '../src/demo/notes.js';

test('notes of each home outlive a kill', (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-notes-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const path = join(dir, 'homes.notes');
  const [first, other] = ['H01', 'H02'].map((home) => new Notes(path).of(home));
  first?.put('promise/1', 'sell 5');
  first?.put('promise/2', 'buy 7');
  first?.drop(['promise/1']);
  other?.put('promise/1', 'buy 9');
  appendFileSync(path, '["H01","promise/3","se');
  new Notes(path).of('H01').put('promise/4', 'sell 1');
  const again = new Notes(path);
  assert.deepEqual(
    [...again.of('H01').entries()],
    [
      ['promise/2', 'buy 7'],
      ['promise/4', 'sell 1'],
    ],
  );
  assert.deepEqual([...again.of('H02').entries()], [['promise/1', 'buy 9']]);
});
