// The day on which an entry counts in reports (docs/operators/reports.md). An entry never changes,
// and its own day is often only the day on which the operator assigned or undid something.

/** Whether a document counts on the last day that it bills, or on its date. */
export type Basis = 'booking' | 'delivery';

/** SQL for the id of the bank entry behind the ledger entry `of`. It is 0 for a mark by hand. */
export const selectBankEntry = (of: string): string => `CASE
  WHEN ${of}.source GLOB 'bank *' THEN CAST(substr(${of}.source, 6) AS INTEGER)
  WHEN ${of}.source GLOB 'assign *' THEN CAST(substr(${of}.source, 8) AS INTEGER)
  WHEN ${of}.source GLOB 'order *' THEN
    (SELECT settledBy FROM bank_orders WHERE endToEndId = substr(${of}.source, 7))
  WHEN ${of}.source GLOB 'return *' THEN
    (SELECT returnedBy FROM bank_orders WHERE endToEndId = substr(${of}.source, 8)) END`;

/** A part has the day of its booking. A part of a batch can be split again by hand. */
const selectBankDay = (of: string): string => `(
  SELECT coalesce(sum.recordDay, sum.day, whole.recordDay, whole.day, own.recordDay, own.day)
  FROM bank_entries AS own LEFT JOIN bank_entries AS whole ON whole.id = own.parent
    LEFT JOIN bank_entries AS sum ON sum.id = whole.parent
  WHERE own.id = ${selectBankEntry(of)})`;

/** For an order that no statement shows: the day for which its file asked. */
const selectFileDay = (of: string): string => `(
  SELECT min(file.day, ${of}.day) FROM bank_orders
    CROSS JOIN bank_batches AS file ON file.id = batch
  WHERE ${of}.source GLOB 'order *' AND endToEndId = substr(${of}.source, 7))`;

/**
 * The entries of the source `transit` correct the bank's opening balance, and the entry of
 * retention holds the balances of the evening before its day.
 */
const selectOwnDay = (of: string, by: Basis): string => `CASE
  WHEN ${of}.lastDay IS NOT NULL THEN
    ${by === 'delivery' ? `${of}.lastDay` : `iif(${of}.kind = 'opening', ${of}.lastDay, ${of}.day)`}
  WHEN ${of}.kind = 'carryForward' THEN ${of}.day - 1
  WHEN ${of}.source = 'transit' THEN
    min(${of}.day, coalesce((SELECT min(firstDay) - 1 FROM bank_statements), ${of}.day))
  ELSE coalesce(${selectBankDay(of)}, ${selectFileDay(of)}, ${of}.day) END`;

/** A reversal counts with the entry that it undoes, unless retention has removed that entry. */
const selectThroughReversal = (of: string, select: (of: string) => string): string => `coalesce(
  iif(${of}.reverses IS NULL, NULL,
    (SELECT ${select('undone')} FROM ledger_entries AS undone WHERE undone.id = ${of}.reverses)),
  ${select(of)})`;

/**
 * A set-off or a reduced write-off follows from the earlier entries on its items, and counts with
 * the latest of them. The credit that reduced a write-off is an item of the set-off after it.
 */
const selectCauseDay = (of: string, by: Basis): string => `min(${of}.day, coalesce((
  SELECT max(${selectThroughReversal('cause', (one) => selectOwnDay(one, by))})
  FROM ledger_entries AS effect
    CROSS JOIN ledger_lines AS moved ON moved.entry = effect.id
    CROSS JOIN ledger_lines AS earlier ON earlier.item = moved.item AND +earlier.entry < ${of}.id
    CROSS JOIN ledger_entries AS cause ON cause.id = earlier.entry
  WHERE effect.id BETWEEN ${of}.id AND ${of}.id + (${of}.kind = 'writeOff')
    AND (effect.id = ${of}.id OR effect.kind = 'offset')
    AND +effect.source = 'auto' AND cause.source != 'auto'), ${of}.day))`;

/**
 * SQL for the day on which a row of `ledger_entries` counts. A set-off that is reversed because its
 * payment was returned has held until that return.
 */
export const selectCountedDay = (by: Basis): string => `CASE
  WHEN ledger_entries.source != 'auto' THEN
    ${selectThroughReversal('ledger_entries', (one) => selectOwnDay(one, by))}
  WHEN ledger_entries.kind = 'offset' THEN ${selectCauseDay('ledger_entries', by)}
  ELSE ${selectThroughReversal('ledger_entries', (one) => selectCauseDay(one, by))} END`;

/**
 * SQL for a row of `ledger_lines` that counts by the end of `lastDay`, which is SQL too. A set-off
 * changes no account's balance, so only sums by item need `hasOffsets`.
 */
export const selectCountedBy = (by: Basis, lastDay: string, hasOffsets = false): string =>
  `entry NOT IN (SELECT id FROM ledger_entries WHERE CASE
     WHEN kind = 'offset' AND (${Number(!hasOffsets)} OR day <= ${lastDay}) THEN 0
     ELSE ${selectCountedDay(by)} > ${lastDay} END)`;
