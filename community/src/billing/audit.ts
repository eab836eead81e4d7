// Audits the books of either kind of community, and signs the result on the chain
// (docs/operators/audit.md, settlement 13.2).
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { supports } from '../../../core/src/rules.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { type Actor, accountAt, submitTx } from '../../../operator/src/signing/submit.js';
import { SEAL_COUNT } from '../../../state/src/seals/tables.js';
import { listAccountBalances } from '../bank/agreement.js';
import { chooseKind } from '../kinds/choose.js';
import type { Reader } from '../kinds/kind.js';
import { PREPAID } from '../kinds/prepaid.js';
import { checkLedger } from '../ledger/check.js';
import type { Register } from '../register/database.js';
import { findSettings } from '../register/settings.js';
import { type AuditReport, auditBooks } from '../sharing/audit.js';
import { fetchTariffs, openBooks, readLeaf } from '../sharing/books.js';
import { listRuns } from '../sharing/frozen.js';
import { auditDocuments, auditSeals } from './auditDocuments.js';

export interface CommunityAudit extends Omit<AuditReport, 'checked'> {
  readonly checked: AuditReport['checked'] & { readonly documents: number };
  /** What a signature vouches for: the runs of a `sharing` market and the seals, up to a number. */
  readonly covers: { readonly market: string; readonly runs: number; readonly seals: number };
}

const NO_RUNS = { runs: 0, days: 0, commitments: 0, invoices: 0, files: 0 };

function auditBankAccounts(register: Register, audit: Omit<AuditReport, 'checked'>): void {
  for (const { iban, date, unexplainedCents, gaps } of listAccountBalances(register)) {
    if (unexplainedCents !== 0n)
      audit.faults.push(
        `the ledger of ${iban} differs by ${printFixed(unexplainedCents, 2)} from the bank ` +
          `statement of ${date}`,
      );
    for (const { after, before } of gaps)
      audit.unchecked.push(`${iban}: bank statements between ${after} and ${before} are missing`);
  }
}

/** Throws NOT_READY for a register without books, and CONFLICT for a node of another chain. */
export async function auditCommunity(office: Reader): Promise<CommunityAudit> {
  const { register, client, onProgress } = office;
  const version = Number((await client.call('chain_parameters', {})).version);
  const hasSeals = supports(version, 'sealDocuments');
  const seals = hasSeals ? ((await readLeaf(office, SEAL_COUNT, ''))?.seals ?? 0) : 0;
  const isPrepaid =
    (await chooseKind(office)) === PREPAID ||
    (!findSettings(register) && register.get('SELECT 1 FROM documents') !== undefined);
  const books = isPrepaid ? undefined : await openBooks(register, client);
  const { checked, faults, unchecked } = books
    ? await auditBooks(books, onProgress)
    : { checked: NO_RUNS, faults: [], unchecked: [] };
  const audit = { ...office, faults, unchecked, tariffs: books ? await fetchTariffs(books) : [] };
  const documents = await auditDocuments(audit);
  if (hasSeals) await auditSeals(audit, seals);
  audit.faults.push(...checkLedger(register).map(formatEnglish));
  auditBankAccounts(register, audit);
  const runs = listRuns(register).filter(({ isClosed }) => isClosed).length;
  const covers = { market: books?.market ?? '', runs, seals };
  return { checked: { ...checked, documents }, faults, unchecked, covers };
}

/** Refuses before the long audit what the chain would refuse after it. */
export async function checkAuditor({ client, account, parameters }: Actor): Promise<void> {
  if (!supports(Number(parameters.version), 'signAudit'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      'signing an audit needs rules version 7: upgrade the chain',
    );
  const roles = (await accountAt(client, account))?.roles;
  if (roles !== undefined && !roles.some((role) => role === 'centre' || role === 'meter')) return;
  throw new ProtocolError(
    'NOT_ALLOWED',
    "an audit is signed by a second person: give --key the key of a neighbour's node or of an " +
      "admitted household, not the centre's",
  );
}

/** Also signs a result with faults. Returns the transaction's id once it is final. */
export async function signAudit(auditor: Actor, audit: CommunityAudit): Promise<string> {
  const { covers, faults, unchecked } = audit;
  if (covers.runs + covers.seals === 0)
    throw new ProtocolError('NOT_FOUND', 'there is no closed run or sealed document to sign for');
  const body = { ...covers, faults: faults.length, unchecked: unchecked.length };
  return (await submitTx(auditor, { kind: 'signAudit', body }, { wait: true })).id;
}
