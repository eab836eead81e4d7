// The statements that prove the documents of a prepaid run: from the node while it has those days,
// and afterwards from the register (docs/operators/invoices.md).
import {
  buildStatement,
  fetchCountersigned,
  type Caller,
} from '../../../bills/src/statement/build.js';
import { listPacked, pack } from '../invoices/proofTables.js';
import { fetchHistory } from '../register/history.js';
import { type Anchor, attachAnchor, detachAnchor, fetchAnchor, renewAnchor } from './anchor.js';
import type { Statement } from '../../../bills/src/statement/form.js';
import type { DocumentRun } from '../invoices/runTable.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type HomeMembership, readMemberships } from './membership.js';
import type { Office } from '../register/office.js';
import type { Register } from '../register/database.js';
import { collectBooks, type Books } from './collect.js';
import { explain } from '../../../messages/src/explanation.js';
import { findChainMs } from '../memberData/prepaid.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { ignoreMissing } from '../explorer/parties.js';
import { listUnrecordedRuns, recordEarlierRuns } from './energySums.js';
import { readMeterBook } from '../members/meterBook.js';
import { storeEarlierSpending } from './agreement.js';
import { compareWithStatement } from '../../../bills/src/document/compare.js';
import { findMember } from '../register/members.js';
import { listDocuments } from '../invoices/documents.js';
import { isPruned, ignorePruned } from '../../../core/src/errors.js';

type Reader = Pick<Office, 'register' | 'client' | 'onProgress'>;

const formatSpan = ({ firstDay, lastDay, zone }: DocumentRun): Statement['span'] => ({
  from: formatDay(firstDay),
  to: formatDay(lastDay),
  zone,
});

function listAccounts(register: Register, run: number): Map<number, string> {
  const sql = 'SELECT member, account FROM document_accounts WHERE run = ?';
  const rows = register.all<{ member: number; account: string }>(sql, run);
  return new Map(rows.map(({ member, account }) => [member, account]));
}

const fetchStatement = (client: Caller, run: DocumentRun, account: string) =>
  ignoreMissing(buildStatement(client, { account, span: formatSpan(run), withNeighbours: false }));

/** What a run has billed each home for, from the chain. Throws HISTORY_PRUNED. */
export async function fetchBilledHomes(
  { register, client, onProgress }: Reader,
  run: DocumentRun,
): Promise<HomeMembership[]> {
  const books = await collectBooks(client, {
    parameters: await client.call('chain_parameters', {}),
    span: formatSpan(run),
    book: readMeterBook({ dir: register.dir }),
    allowsNone: true,
    onProgress: (done, total) => onProgress?.('reading the books', done, total),
  });
  return readMemberships(client, books, (done, total) => onProgress?.('reading days', done, total));
}

export const listBilledHomes = (register: Register, run: number): HomeMembership[] =>
  listPacked(register, 'billed_homes WHERE run = ?', run);

export const listPrepaidRuns = (register: Register): DocumentRun[] =>
  register.all('SELECT * FROM document_runs WHERE run NOT IN (SELECT run FROM runs) ORDER BY run');

const isStored = (register: Register, run: number): boolean =>
  register.get('SELECT 1 FROM run_anchors WHERE run = ?', run) !== undefined;

/** An erasure has deleted the link to the account, so the one statement that fits is taken. */
async function matchErased(
  { register, client }: Reader,
  run: DocumentRun,
  accounts: readonly string[],
): Promise<Map<number, Statement>> {
  const all: Statement[] = [];
  for (const account of accounts) {
    const statement = await fetchStatement(client, run, account);
    if (statement !== undefined) all.push(statement);
  }
  const fitting = new Map<number, Statement[]>();
  for (const { member, document } of listDocuments(register, {
    run: run.run,
    includesHeld: true,
  })) {
    if (document.source === 'fees' || document.cancels || findMember(register, member)) continue;
    const fits = (one: Statement): boolean =>
      compareWithStatement(document, one).faults.length === 0;
    fitting.set(member, (fitting.get(member) ?? all).filter(fits));
  }
  return new Map(
    [...fitting].flatMap(([id, [only, other]]) => (only && !other ? [[id, only]] : [])),
  );
}

async function storeRun(office: Reader, run: DocumentRun): Promise<void> {
  const { register, client, onProgress } = office;
  const [accounts, heights] = [listAccounts(register, run.run), new Set<string>()];
  const homes = await fetchBilledHomes(office, run);
  const statements = new Map<number, Uint8Array>();
  for (const [member, account] of accounts) {
    onProgress?.('reading days', statements.size, accounts.size);
    const statement = await fetchStatement(client, run, account);
    if (statement !== undefined) statements.set(member, pack(detachAnchor(statement, heights)));
  }
  const known = new Set(accounts.values());
  const others = homes.map(({ home }) => home.account).filter((account) => !known.has(account));
  for (const [member, statement] of await matchErased(office, run, others))
    statements.set(member, pack(detachAnchor(statement, heights)));
  const anchor = await fetchAnchor(client, heights);
  if (anchor === undefined)
    throw new ExplainedError('NOT_READY', explain('errors.retention.noHeaders', { run: run.run }));
  register.transact(() => {
    // Another process may have stored the run, or erased a member, meanwhile.
    if (isStored(register, run.run)) return;
    register.run('INSERT INTO run_anchors VALUES (?, ?)', run.run, pack(anchor));
    for (const [member, data] of statements)
      register.run('INSERT INTO document_statements VALUES (?, ?, ?)', run.run, member, data);
    for (const [member, account] of listAccounts(register, run.run)) {
      const own = homes.find(({ home }) => home.account === account);
      const data = own && pack({ ...own, days: [] });
      if (data) register.run('INSERT INTO billed_homes VALUES (?, ?, ?)', run.run, member, data);
    }
  });
}

/** On a chain with retention, stores what closed runs need of it, unless that is gone already. */
export async function storeProofs(office: Reader): Promise<void> {
  const { register, client } = office;
  const due = listPrepaidRuns(register).filter(({ run }) => !isStored(register, run));
  if (due.length === 0) return;
  const { nodeDays, startMs } = await fetchHistory(client);
  if (nodeDays === 0) return;
  const parameters = await client.call('chain_parameters', {});
  await storeEarlierSpending(office, parameters).catch(ignorePruned);
  if (listUnrecordedRuns(register).length > 0) await recordEarlierRuns(office).catch(ignorePruned);
  for (const run of due)
    await storeRun(office, run).catch((error: unknown) => {
      const isGone = findChainMs(parameters, run.zone, run.firstDay) < startMs;
      if (!isPruned(error) || !isGone) throw error;
    });
}

/** How many erased households were billed for the books' days, and are missing from them. */
export function countForgotten(register: Register, { span, members }: Books): number {
  const statements = listPacked<Statement>(
    register,
    `document_statements WHERE (run, member) IN (SELECT run, member FROM documents
       WHERE member NOT IN (SELECT id FROM members) AND data ->> '$.to' >= ?
         AND data ->> '$.from' <= ?)`,
    span.from,
    span.to,
  );
  const missing = new Set(statements.map(({ account }) => account));
  for (const { account } of members) missing.delete(account);
  return missing.size;
}

export interface LoadedStatement {
  readonly statement: Statement;
  /** `renewed`: from the register, under the node's newest header. `stored`: under an old one. */
  readonly source: 'node' | 'renewed' | 'stored';
}

/** The function returns undefined where neither the node nor the register has the statement. */
export function openStatements(
  { register, client }: Reader,
  run: DocumentRun,
): (member: number) => Promise<LoadedStatement | undefined> {
  const accounts = listAccounts(register, run.run);
  let renewed: Anchor | undefined;
  return async (member) => {
    const account = accounts.get(member);
    const live = account && (await fetchStatement(client, run, account).catch(ignorePruned));
    if (live) return { statement: live, source: 'node' };
    const own = 'document_statements WHERE member = ? AND run = ?';
    const [bare] = listPacked<Statement>(register, own, member, run.run);
    const [anchor] = bare ? listPacked<Anchor>(register, 'run_anchors WHERE run = ?', run.run) : [];
    if (bare === undefined || anchor === undefined) return undefined;
    // A seal is proved under a recent header, and one trusted header has to serve both proofs.
    renewed ??= await renewAnchor(client, anchor);
    const statement = attachAnchor(bare, renewed ?? anchor);
    const { proof } = statement;
    if (renewed === undefined || proof.hops.length === 0) return { statement, source: 'stored' };
    const signed = await ignoreMissing(fetchCountersigned(client, bare.account, proof.hops));
    return { statement: { ...statement, proof: { ...proof, ...signed } }, source: 'renewed' };
  };
}
