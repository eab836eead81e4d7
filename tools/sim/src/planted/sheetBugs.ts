// Bugs in the layout `sheets`, each of which would let two nodes differ (decision 0049).
import type { CodeBug } from './code.js';

const FORKS = 'node/test/sheetForks.gate';
const STORED = 'node/test/sheets.gate';

type SheetBug = Pick<CodeBug, 'name' | 'breaks' | 'file' | 'edits'> & { readonly check?: string };

const BUGS: readonly SheetBug[] = [
  {
    name: 'tried-block-writes-rows',
    breaks: 'consensus 8.2: a block that is not decided leaves no trace',
    file: 'state/src/sheets/change.js',
    edits: [
      [
        'return changes;',
        `for (const { sheet, rows } of changes)
          rows.numbers.forEach((row, i) => {
            const [from, to] = [findStart(rows.ends, i), rows.ends[i]];
            sheet.findPage(row >> 7)?.write(row % 128, createView(rows.bytes), from, to);
          });
        return changes;`,
      ],
    ],
  },
  {
    name: 'parked-step-keeps-rows',
    breaks: 'consensus 5b.3: a parked step is undone as a whole',
    file: 'state/src/world.js',
    edits: [
      [
        'this.undo(journal);',
        'this.undo(journal.filter(({ table: { kind } }) => kind < 16 || kind > 19));',
      ],
    ],
  },
  {
    name: 'undo-has-new-rows',
    breaks: 'light-clients 2.3: a recent height is proved with its own rows',
    file: 'state/src/sheets/change.js',
    edits: [['rows: before,', 'rows,']],
  },
  {
    name: 'undo-newest-first',
    breaks: 'light-clients 2.3: a row of a recent height is the one before its next change',
    file: 'state/src/sheets/version.js',
    edits: [['undone.push(change)', 'undone.unshift(change)']],
  },
  {
    name: 'changed-page-evicted',
    breaks: 'consensus 8.2: a page leaves memory only when the store has it',
    file: 'state/src/sheets/residency.js',
    edits: [
      [
        'noteWritten(sheet, page) {',
        'noteWritten(sheet, page) { this.noteLoaded(sheet, page); } unused(sheet, page) {',
      ],
    ],
  },
  {
    name: 'log-cut-early',
    breaks: 'consensus 8.2: a log record stays until all its pages are stored',
    file: 'node/src/store/sheets.js',
    edits: [['tick < neededFrom', 'tick <= neededFrom']],
  },
  {
    name: 'snapshot-of-later-rows',
    breaks: 'consensus 8.2b: a snapshot has the rows of its own block',
    file: 'node/src/store/sheets.js',
    edits: [['pinned.keep(key);', ';']],
  },
  {
    name: 'expired-sheet-deleted-early',
    breaks: 'light-clients 2.3: an expired sheet stays provable for the recent heights',
    file: 'node/src/store/sheets.js',
    edits: [['one.height + BigInt(PROOF_HEIGHTS) < height', 'one.height < height']],
    check: STORED,
  },
  {
    name: 'page-not-checked',
    breaks: "consensus 8.2: a page that is read back is checked against its sheet's root",
    file: 'state/src/sheets/sheet.js',
    edits: [['page.hashes[HASH_WORDS + i] !== roots[number * HASH_WORDS + i]', 'false']],
    check: STORED,
  },
];

export const SHEET_BUGS: readonly CodeBug[] = BUGS.map(({ check = FORKS, ...bug }) => ({
  ...bug,
  room: 'sheets',
  checks: [check],
}));
