// The letter of each document, and the payment plan that each member was last told
// (docs/operators/invoices.md).
import type { Letter } from '../../../bills/src/document/letter.js';
import type { PlanPart } from '../../../bills/src/document/plan.js';
import { encodeSorted } from '../../../bills/src/document/seal.js';
import { readTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import type { Register } from '../register/database.js';
import type { RegisterExtension } from '../register/extension.js';
import type { Member } from '../register/members.js';

// Each document has a copy of its letter, because retention deletes documents one by one.
// `lastEntry` is the newest ledger entry at the time. `means` and `dueDay` hold for a debt on a
// document that asks for nothing itself. No file before `firstFile` executes a part of a plan.
const FIRST_SCHEMA = `
CREATE TABLE document_letters (
  document TEXT PRIMARY KEY REFERENCES documents (number) ON DELETE CASCADE,
  shownIn TEXT NOT NULL, means TEXT NOT NULL, dueDay INTEGER NOT NULL, lastEntry INTEGER NOT NULL,
  firstFile INTEGER NOT NULL DEFAULT 0, data TEXT
) STRICT;
CREATE TABLE told_plans (
  member INTEGER PRIMARY KEY REFERENCES members ON DELETE CASCADE, lastEntry INTEGER NOT NULL,
  firstFile INTEGER NOT NULL, data TEXT NOT NULL
) STRICT;
`;

// The notice of an approved run's debits counts from the day on which its last mail is expected to
// leave, so that all its letters announce one date.
const MAIL_DAY = 'ALTER TABLE document_letters ADD mailDay INTEGER NOT NULL DEFAULT 0';

function exportMember(register: Register, { id }: Member): unknown {
  const sql = `SELECT letter.data FROM documents JOIN document_letters AS letter
    ON document = number WHERE member = ? GROUP BY letter.data ORDER BY min(id)`;
  const issued = register.all<{ data: string }>(sql, id).map(({ data }) => readTaggedJson(data));
  return JSON.parse(encodeSorted({ issued, lastTold: findToldParts(register, id) }));
}

export const LETTER_TABLES: RegisterExtension = {
  name: 'letters',
  migrations: [FIRST_SCHEMA, MAIL_DAY],
  exportMember,
};

/** Undefined for the documents of release 0.9.0 and earlier. */
export function findLetter(register: Register, number: string): Letter | undefined {
  const sql = 'SELECT data FROM document_letters WHERE document = ?';
  const data = register.get<{ data?: string }>(sql, number)?.data;
  return data === undefined ? undefined : (readTaggedJson(data) as Letter);
}

/** Undefined until the member has been given a letter or a notice. */
export function findToldParts(register: Register, member: number): readonly PlanPart[] | undefined {
  const row = register.get<{ data: string }>(
    'SELECT data FROM told_plans WHERE member = ?',
    member,
  );
  return row && (readTaggedJson(row.data) as Pick<Letter, 'parts'>).parts;
}

/** The members who have a letter in that run. */
export function listAddressees(register: Register, run: number): Set<number> {
  const sql = 'SELECT member FROM documents JOIN document_letters ON document = number';
  const rows = register.all<{ member: number }>(`${sql} WHERE run = ?`, run);
  return new Set(rows.map(({ member }) => member));
}

/** What the first letter of each member in that run announces as their debit or payout. */
export function readAnnounced(
  register: Register,
  run: number,
  kind: PlanPart['kind'],
): Map<number, bigint> {
  const sql = `SELECT member, letter.data, min(id) FROM documents
    JOIN document_letters AS letter ON document = number WHERE run = ? GROUP BY member`;
  return new Map(
    register.all<{ member: number; data: string }>(sql, run).map(({ member, data }) => {
      const { parts } = readTaggedJson(data) as Letter;
      return [member, parts.find((part) => part.kind === kind)?.cents ?? 0n];
    }),
  );
}

export const findLastEntry = (register: Register): number =>
  register.get<{ id?: number }>('SELECT max(id) AS id FROM ledger_entries')?.id ?? 0;
