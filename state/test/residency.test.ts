// How often pages of past periods are read from the store.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyText, u32be } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import { Page, PAGE_ROWS } from '../src/sheets/page.js';
import type { Sheet } from '../src/sheets/sheet.js';
import { Sheets } from '../src/sheets/sheets.js';
import { NUMBERS } from '../src/sheets/tables.js';

/** Pages that leave memory while four sheets with a row for each home are read. */
function countUnloaded(homes: number, pages = 4 * Math.ceil(homes / PAGE_ROWS)): number {
  const sheets = new Sheets();
  for (let number = 0; number < homes; number++) {
    const id = keyText(sha256(u32be(number)).subarray(0, 20));
    sheets.noteLeaf(NUMBERS.kind, id, { owner: 'home', number });
  }
  let unloaded = 0;
  const sheet = { key: '\x12', unload: () => unloaded++ } as unknown as Sheet;
  for (let number = 0; number < pages; number++) {
    const page = new Page(number);
    page.write(PAGE_ROWS - 1, new Uint8Array(80));
    sheets.residency.noteLoaded(sheet, page);
  }
  return unloaded;
}

test('the sheets that a settlement reads in no order stay in memory in a large community', () => {
  assert.equal(countUnloaded(40_000), 0);
});

test('the cache of pages is bounded', () => {
  assert.ok(countUnloaded(20, 1000) > 0);
});
