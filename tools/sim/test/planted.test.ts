// Bugs that are planted in the code need the code to be there. (Whether each is found is a command:
// npm run sim -- mutations.)
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { CODE_BUGS } from '../src/planted/code.js';
import { MUTATIONS, withBug } from '../src/planted/plant.js';
import { SHEET_BUGS } from '../src/planted/sheetBugs.js';

test('each planted bug has its place in the code, and the checks that look for it exist', () => {
  for (const mutation of MUTATIONS) assert.ok(withBug(mutation).length > 0);
  for (const bug of [...CODE_BUGS, ...SHEET_BUGS]) {
    for (const check of bug.checks)
      if (!check.startsWith('simulator '))
        assert.ok(existsSync(new URL(`../../../${check}.test.js`, import.meta.url)), check);
  }
});
