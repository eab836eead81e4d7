// What has moved a member's account since their last letter, apart from their new documents.
import type { Movement } from '../../../bills/src/document/letter.js';
import { type AccountLine, listCountedLines } from '../ledger/statement.js';
import type { Register } from '../register/database.js';

/** More movements are added up by kind, so that the account stays on the first page. */
const MAX_MOVEMENTS = 8;

/** A document of release 0.9.0 has no letter, and stands in for one. */
const LAST_LETTER = `SELECT max(coalesce(lastEntry,
    (SELECT max(id) FROM ledger_entries WHERE source = 'document ' || number))) AS entry
  FROM documents LEFT JOIN document_letters ON document = number
  WHERE member = ? AND number NOT IN (SELECT value FROM json_each(?))`;

function selectKind({ kind, cents, isReversal }: AccountLine): Movement['kind'] {
  if (kind === 'writeOff' || kind === 'opening') return kind;
  if (isReversal) return 'other';
  if (kind === 'return') return 'returned';
  if (kind === 'order') return cents < 0n ? 'debit' : 'payout';
  if (kind === 'bank' || kind === 'cash') return cents < 0n ? 'payment' : 'payout';
  return 'other';
}

/** Adds up the rows that have the same key, under the last of them. */
function addUp<Row extends { readonly cents: bigint }>(
  rows: readonly Row[],
  findKey: (row: Row) => unknown,
): Row[] {
  const sums = new Map<unknown, Row>();
  for (const row of rows)
    sums.set(findKey(row), { ...row, cents: row.cents + (sums.get(findKey(row))?.cents ?? 0n) });
  return [...sums.values()].filter(({ cents }) => cents !== 0n);
}

/** `numbers` are the member's new documents. Oldest first, each on the bank's day. */
export function listMovements(
  register: Register,
  member: number,
  numbers: readonly string[],
): Movement[] {
  const last = register.get<{ entry?: number }>(LAST_LETTER, member, JSON.stringify(numbers));
  const isOfDocument = ({ item, kind }: AccountLine): boolean =>
    numbers.includes(item) && kind !== 'writeOff';
  const lines = listCountedLines(register, member, last?.entry).filter(
    (line) => line.kind !== 'carryForward' && !isOfDocument(line),
  );
  const movements = addUp(lines, ({ entry }) => entry).map((line) => ({
    kind: selectKind(line),
    date: line.date,
    cents: line.cents,
  }));
  return addUp(movements, ({ kind, date }) =>
    movements.length > MAX_MOVEMENTS ? kind : kind + date,
  );
}
