// Mails issued documents, each at most once unless the operator asks again. An attempt is on disk
// before its mail leaves, so after a crash it shows as uncertain (docs/operators/invoices.md).
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { formatLink, issueLink } from '../access/links.js';
import type { Office } from '../register/office.js';
import { listDocuments, type StoredDocument } from '../invoices/documents.js';
import { type DocumentRow, listDocumentRows } from '../invoices/overview.js';
import { openPrinter, type Printer, selectReleasedRun } from '../billing/printable.js';
import type { Printable } from '../../../bills/src/document/model.js';
import { type PdfFile, renderFile, selectDocument, selectOwnPdfs } from '../billing/write.js';
import { findLastEntry } from '../invoices/letterTables.js';
import type { NewMail } from '../invoices/mailQueue.js';
import { type MemberPlan, openPlans } from '../letters/plans.js';
import { recordLettersTold, recordTold } from '../letters/told.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { composeLetter, composeTest } from './letter.js';
import { readMailSettings } from '../register/mailSettings.js';
import { type Attempt, type PrepareMail, queueAndSend, type SendReport } from './queue.js';
import { type Delivery, type Mail, openMailer } from './smtp.js';

type MailOffice = Pick<Office, 'register' | 'client' | 'publicUrl' | 'onProgress'>;

export function isLoopback(url: string): boolean {
  return /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(new URL(url).hostname);
}

function recordMail(
  register: Register,
  documents: readonly StoredDocument[],
  { state, reason }: Pick<Delivery, 'state' | 'reason'>,
): void {
  register.transact(() => {
    for (const { number } of documents.map(({ document }) => document)) {
      register.run('INSERT OR REPLACE INTO document_mails VALUES (?, ?, ?)', number, state, reason);
      if (state === 'mailed') recordSent(register, number);
    }
  });
}

function recordSent(register: Register, number: string): void {
  const sql = 'UPDATE documents SET sentMs = ? WHERE number = ? AND sentMs IS NULL';
  register.run(sql, register.now(), number);
}

interface Sending {
  readonly office: MailOffice;
  readonly printer: Printer;
  readonly chainId: string;
  readPlan(member: number): MemberPlan;
}

/** Reading the plans takes all open items, so it is repeated only after a new entry or file. */
function watchPlans(register: Register): Sending['readPlan'] {
  let known: { readonly version: string; readonly read: Sending['readPlan'] } | undefined;
  return (member) => {
    const files = register.get('SELECT max(id), sum(isCancelled) FROM bank_batches');
    const version = JSON.stringify([findLastEntry(register), files]);
    if (known?.version !== version)
      known = { version, read: openPlans(register, { isLetter: true }) };
    return known.read(member);
  };
}

const rankPage = ({ letter, document }: Printable): number =>
  letter?.documents.findIndex(({ number }) => number === document.number) ?? 0;

const isUnsent = ({ sentMs, mail }: DocumentRow, includesUncertain: boolean): boolean =>
  sentMs === undefined &&
  (mail === 'waiting' || mail === 'failed' || (mail === 'uncertain' && includesUncertain));

/** The documents that a queued mail would carry now. */
function listDue(register: Register, { kind, member, item, isForced }: NewMail): StoredDocument[] {
  if (kind === 'document')
    return listDocuments(register, { member }).filter(({ document }) => document.number === item);
  const filter = { run: Number(item), member };
  const rows = listDocumentRows(register, filter).filter((row) => isUnsent(row, isForced === 1));
  const numbers = new Set(rows.map(({ number }) => number));
  return listDocuments(register, filter).filter(({ document }) => numbers.has(document.number));
}

const joinNumbers = (documents: readonly StoredDocument[]): string =>
  JSON.stringify(documents.map(({ document }) => document.number));

/** Returns a function that restores the documents' mail states. */
function rememberStates(register: Register, documents: readonly StoredDocument[]): () => void {
  const from = 'FROM document_mails WHERE document IN (SELECT value FROM json_each(?))';
  const numbers = joinNumbers(documents);
  const rows = register.all<Record<string, string>>(`SELECT * ${from}`, numbers);
  return () => {
    register.run(`DELETE ${from}`, numbers);
    for (const { document, state, reason } of rows)
      register.run('INSERT INTO document_mails VALUES (?, ?, ?)', document, state, reason);
  };
}

async function prepareLetter(
  sending: Sending,
  mail: NewMail,
  documents: readonly StoredDocument[],
): Promise<Attempt> {
  const { register, publicUrl } = sending.office;
  const [pages, pdfs] = [[] as Printable[], [] as PdfFile[]];
  for (const stored of selectOwnPdfs(register, documents))
    pages.push(await sending.printer.load(stored));
  // A mail program opens the first attachment, so that has the account.
  for (const page of [...pages].sort((a, b) => rankPage(a) - rankPage(b)))
    pdfs.push(await renderFile(page));
  let [undo, tell] = [(): void => undefined, (): void => undefined];
  function begin(): Mail | undefined {
    const member = findMember(register, mail.member);
    // Another sending, or an edit, may have come first.
    if (!member?.mail || joinNumbers(listDue(register, mail)) !== joinNumbers(documents))
      return undefined;
    undo = rememberStates(register, documents);
    recordMail(register, documents, { state: 'uncertain', reason: '' });
    const link = isLoopback(publicUrl) ? undefined : issueLink(register, member.id);
    const { told, ...letter } = composeLetter(register, {
      member,
      pages,
      plan: sending.readPlan(member.id),
      link: link && formatLink(publicUrl, link, sending.chainId),
    });
    tell = () => recordTold(register, member.id, told);
    return { to: { name: member.name, address: member.mail }, pdfs, ...letter };
  }
  function end(delivery: Delivery): void {
    if (delivery.state === 'deferred') undo();
    else recordMail(register, documents, delivery);
    if (delivery.state === 'mailed') tell();
  }
  return { begin, end };
}

/** Prepares queued letters and single documents. */
export function openLetters(office: MailOffice): PrepareMail {
  const [sendings, readPlan] = [new Map<number, Sending>(), watchPlans(office.register)];
  return async (mail) => {
    const documents = listDue(office.register, mail);
    const run = documents[0]?.document.run;
    if (run === undefined) return undefined;
    const sending = sendings.get(run) ?? {
      office,
      printer: await openPrinter(office, run),
      chainId: (await office.client.call('chain_parameters', {})).chainId,
      readPlan,
    };
    sendings.set(run, sending);
    return prepareLetter(sending, mail, documents);
  };
}

interface RunOptions {
  readonly run: number;
  readonly includesUncertain?: boolean | undefined;
}

/** One for each member who has a mail address and unsent documents of the run. */
export function listLetterMails(register: Register, options: RunOptions): NewMail[] {
  const { run, includesUncertain = false } = options;
  const members = listDocumentRows(register, { run }).flatMap((row) =>
    isUnsent(row, includesUncertain) ? row.member : [],
  );
  const [item, isForced] = [String(run), Number(includesUncertain)];
  return [...new Set(members)].map((member) => ({ kind: 'letter', member, item, isForced }));
}

/**
 * Mails what has not left yet, and with `includesUncertain` also what may have. Throws NOT_FOUND,
 * and NOT_READY without a backup or a working server.
 */
export function sendRun(office: MailOffice, options: RunOptions): Promise<SendReport> {
  const { register } = office;
  const { run } = selectReleasedRun(register, options.run);
  readMailSettings(register);
  return queueAndSend(office, listLetterMails(register, { ...options, run }), openLetters(office));
}

/** Mails one document, whatever happened before. Throws NOT_FOUND, NOT_READY. */
export function resendDocument(office: MailOffice, number: string): Promise<SendReport> {
  const { member } = selectDocument(office.register, number);
  if (!findMember(office.register, member)?.mail)
    throw new ExplainedError('NOT_FOUND', explain('errors.mail.noAddress', { number }));
  const mail = { kind: 'document', member, item: number, isForced: 1 } as const;
  return queueAndSend(office, [mail], openLetters(office));
}

/** Records that documents were handed over, or that an uncertain mail did arrive. */
export function markSent(register: Register, numbers: readonly string[]): void {
  register.transact(() => {
    recordLettersTold(register, numbers);
    for (const number of numbers) {
      selectDocument(register, number);
      register.run("DELETE FROM document_mails WHERE document = ? AND state != 'mailed'", number);
      recordSent(register, number);
    }
  });
}

/** Goes to the sender's own address, which it returns. Throws NOT_READY. */
export async function sendTestMail(register: Register): Promise<string> {
  const [settings, community] = [readMailSettings(register), readCommunity(register)];
  const address = settings.from;
  const mailer = await openMailer(settings, community);
  const letter = composeTest(community.language, community.name);
  const { state, message } = await mailer.send({ to: { name: '', address }, pdfs: [], ...letter });
  mailer.close();
  if (state === 'mailed') return address;
  throw new ExplainedError('NOT_READY', explain('errors.mail.testRefused', { message }));
}
