// What the register keeps of a prepaid run, so that its documents outlive the chain's blocks.
import { deflateSync, inflateSync } from 'node:zlib';
import type { Statement } from '../../../bills/src/statement/form.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import type { Register } from '../register/database.js';
import type { RegisterExtension } from '../register/extension.js';
import { explain } from '../../../messages/src/explanation.js';
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';

// A statement is part of its invoice, and stays when the member is erased. `billed_homes` has what
// a reissue needs, and goes with the member. Each `data` is compressed JSON.
const FIRST_SCHEMA = `
CREATE TABLE run_anchors (run INTEGER PRIMARY KEY, data BLOB) STRICT;
CREATE TABLE document_statements (
  run INTEGER NOT NULL, member INTEGER NOT NULL, data BLOB NOT NULL, PRIMARY KEY (member, run)
) STRICT;
CREATE TABLE billed_homes (
  run INTEGER NOT NULL, member INTEGER NOT NULL, data BLOB NOT NULL, PRIMARY KEY (member, run),
  FOREIGN KEY (member, run) REFERENCES document_accounts (member, run) ON DELETE CASCADE
) STRICT;
`;

const MAX_UNPACKED_BYTES = 64 * 2 ** 20;

export const pack = (value: unknown): Uint8Array => deflateSync(writeTaggedJson(value));

/** `from` is SQL: a table and a condition. Throws FILE_FORMAT. */
export function listPacked<Value>(
  register: Register,
  from: string,
  ...values: (number | string)[]
): Value[] {
  return register
    .all<{ data: Uint8Array }>(`SELECT data FROM ${from}`, ...values)
    .map(({ data }) => {
      try {
        const text = inflateSync(data, { maxOutputLength: MAX_UNPACKED_BYTES }).toString();
        return readTaggedJson(text) as Value;
      } catch {
        throw new ExplainedError('FILE_FORMAT', explain('errors.retention.damagedProof'));
      }
    });
}

export const PROOF_TABLES: RegisterExtension = {
  name: 'statements',
  migrations: [FIRST_SCHEMA],
  exportMember: (register, { id }) =>
    listPacked<Statement>(register, 'document_statements WHERE member = ? ORDER BY run', id).map(
      ({ proof: _, ...figures }) => figures,
    ),
  eraseMember: (register, { id }) =>
    register.get('SELECT 1 FROM document_statements WHERE member = ?', id)
      ? ["the proofs of these documents, with the household's account and its billed energy"]
      : [],
  applyRetention(register) {
    register.run(
      `DELETE FROM document_statements
       WHERE (run, member) NOT IN (SELECT run, member FROM documents)`,
    );
    register.run(
      `UPDATE run_anchors SET data = NULL
       WHERE data IS NOT NULL AND run NOT IN (SELECT run FROM document_statements)`,
    );
  },
};
