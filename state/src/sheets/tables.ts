// The leaves of the state tree that belong to the layout `sheets` (light-clients 2.3).
import { bool, optional, record, u32 } from '../../../core/src/codec/codec.js';
import { account, hash } from '../../../core/src/fields.js';
import { NUMBER_KIND, numberField, SHEET_KIND, sheetField } from '../../../core/src/sheets.js';
import { keyIs, single, table } from '../table.js';

export const LAYOUT = single(
  { kind: 180, broughtBy: 6, visibility: 'operator' },
  'layout',
  record('layout', {
    /** The next number of each kind. */
    home: u32,
    meter: u32,
    /** Accounts from before the switch are still being numbered. */
    isMoving: bool,
    /** The last of those that is done. */
    movedTo: optional(account),
  }),
  'Present if the layout is `sheets`. The next row numbers, and the progress of a switch.',
);

export const NUMBERS = table({
  kind: NUMBER_KIND,
  broughtBy: 6,
  visibility: 'meter',
  key: keyIs(account),
  value: numberField,
  about: 'key: account id. The row of a household or meter in every sheet.',
});

export const SHEETS = table({
  kind: SHEET_KIND,
  broughtBy: 6,
  visibility: 'operator',
  key: { keyBytes: (key: Uint8Array) => key, readKey: (bytes) => bytes },
  value: sheetField,
  about:
    "key: a table's kind, then its key without the account or index. The root of the rows " +
    'that share this key.',
});

export const SHEET_SEED = single(
  { kind: 183, broughtBy: 6, visibility: 'operator' },
  'seed of sheets',
  record('seed of sheets', { secret: hash, nextSerial: u32 }),
  'The secret from which rows and events are salted, and the serial of the next sheet.',
);

export const SHEET_TABLES = [LAYOUT, NUMBERS, SHEETS, SHEET_SEED] as const;
