// Seals issued documents on the chain (settlement 13.1).
import { randomBytes } from 'node:crypto';
import { hashDocument } from '../../../bills/src/document/seal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { HASH_BYTES, type Hash } from '../../../core/src/hash.js';
import { MAX_SEALED_DOCUMENTS } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { readTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { SEALS } from '../../../state/src/seals/tables.js';
import { findLetter } from '../invoices/letterTables.js';
import { saveSeal } from '../invoices/sealTables.js';
import { findLogo, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { Office } from '../register/office.js';
import { publishAll, readLeaf } from '../sharing/books.js';
import { publishFees } from '../sharing/publishFees.js';

/** A frozen run can still be abandoned, and its documents with it. */
const UNSEALED = `FROM documents LEFT JOIN document_runs USING (run)
  WHERE stage IS NOT 'frozen' AND number NOT IN (SELECT document FROM document_seals)`;

/** Counting is much faster than looking up the seal of each document. */
const ALL_SEALED =
  'SELECT 1 WHERE (SELECT count(*) FROM documents) = (SELECT count(*) FROM document_seals)';

const hasUnsealedDocuments = (register: Register): boolean =>
  register.get(ALL_SEALED) === undefined &&
  register.get(`SELECT 1 ${UNSEALED} LIMIT 1`) !== undefined;

export const isSealDue = (register: Register): boolean =>
  hasUnsealedDocuments(register) ||
  register.get('SELECT 1 FROM seals WHERE NOT isPublished') !== undefined;

/** Seals the oldest unsealed documents that have the same footer. */
function createSeal(register: Register, logo: Uint8Array | undefined): void {
  type Row = { number: string; day: number; data: string; footer: string };
  const sql = `SELECT number, documents.day, data, COALESCE(footer, ?) AS footer ${UNSEALED}
    ORDER BY documents.id LIMIT ${MAX_SEALED_DOCUMENTS}`;
  const all = register.all<Row>(sql, readCommunity(register).footer);
  const footer = all[0]?.footer;
  if (footer === undefined) return;
  const rows = all.filter((row) => row.footer === footer);
  const documents = rows.map(({ number, data }) => {
    const salt = randomBytes(HASH_BYTES);
    const [document, letter] = [readTaggedJson(data), findLetter(register, number)];
    const item = hashDocument(salt, { document, letter, footer, logo });
    return { number, salt, item };
  });
  const firstDay = Math.min(...rows.map(({ day }) => day));
  saveSeal(register, { footer, logo, firstDay, documents });
}

type Sealer = Pick<Office, 'register' | 'client' | 'openCentre'>;

async function publishSeals(office: Sealer): Promise<void> {
  const { register } = office;
  type Row = { root: Hash; count: number };
  const select = `SELECT root, length(items) / ${HASH_BYTES} AS count FROM seals`;
  const isOnChain = async ({ root }: Row): Promise<boolean> =>
    (await readLeaf(office, SEALS, { root })) !== undefined;
  // A chain that was restored from an older backup has lost its newest seals.
  const newest = register.get<Row>(`${select} WHERE isPublished ORDER BY id DESC LIMIT 1`);
  const hasLost = newest !== undefined && !(await isOnChain(newest));
  const due = register.all<Row>(
    `${select} WHERE ? OR NOT isPublished ORDER BY id`,
    Number(hasLost),
  );
  if (due.length === 0) return;
  const items = due.map((row) => ({
    tx: { kind: 'sealDocuments', body: { market: '', root: row.root, count: row.count } } as const,
    what: explain('errors.verify.seal'),
    isPublished: () => isOnChain(row),
  }));
  await publishAll(await office.openCentre(), items);
  register.transact(() => {
    for (const { root } of due)
      register.run('UPDATE seals SET isPublished = 1 WHERE root = ?', root);
  });
}

/**
 * Does nothing below rules version 7. The documents are issued whatever fails here, so it returns
 * why they are not sealed yet; the next call tries again.
 */
export async function sealDocuments(office: Sealer): Promise<Explanation | undefined> {
  const { register, client } = office;
  try {
    const { version } = await client.call('chain_parameters', {});
    if (!supports(Number(version), 'sealDocuments')) return undefined;
    // A document's proof must find its fees wherever it finds its seal.
    await publishFees(office);
    if (hasUnsealedDocuments(register)) {
      const given = findLogo(register);
      const logo = given && (await import('../invoicePdf/logo.js')).prepareLogo(given);
      while (hasUnsealedDocuments(register)) register.transact(() => createSeal(register, logo));
    }
    await publishSeals(office);
    return undefined;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return explain('errors.verify.sealFailed', { why: explainError(error) });
  }
}
