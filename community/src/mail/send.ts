// Mails issued documents, each at most once unless the operator asks again. An attempt is on disk
// before its mail leaves, so after a crash it shows as uncertain (docs/operators/invoices.md).
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { formatLink, issueLink } from '../access/links.js';
import type { Office } from '../register/office.js';
import { listDocuments, type StoredDocument } from '../invoices/documents.js';
import { listDocumentRows, type MailState } from '../invoices/overview.js';
import { openPrinter, type Printer, selectReleasedRun } from '../billing/printable.js';
import type { Printable } from '../../../bills/src/document/model.js';
import { type PdfFile, renderFile, selectDocument, selectOwnPdfs } from '../billing/write.js';
import { findLastEntry } from '../invoices/letterTables.js';
import { type MemberPlan, openPlans } from '../letters/plans.js';
import { recordLettersTold, recordTold } from '../letters/told.js';
import { groupByMember } from '../register/byMember.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { composeLetter, composeTest } from './letter.js';
import { readMailSettings } from '../register/mailSettings.js';
import { type Delivery, type Mailer, openMailer } from './smtp.js';

type MailOffice = Pick<Office, 'register' | 'client' | 'publicUrl' | 'onProgress'>;

/** It counts mails; a member gets one with all their documents of the run. */
export interface SendReport extends Readonly<Record<Delivery['state'], number>> {
  /** Not tried, because the server stopped working. Sending again continues with them. */
  readonly left: number;
  /** The server's last complaint; empty if there was none. */
  readonly error: string;
}

export const NOTHING_SENT: SendReport = { mailed: 0, failed: 0, uncertain: 0, left: 0, error: '' };

function isLoopback(url: string): boolean {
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
  readonly mailer: Mailer;
  readonly printer: Printer;
  readonly chainId: string;
  /** Whether a document is still to be mailed. */
  isDue(stored: StoredDocument): boolean;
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

/** Undefined if another sending, or an edit, came first. */
async function mailMember(sending: Sending, documents: readonly StoredDocument[]) {
  const { register, publicUrl } = sending.office;
  const [pages, pdfs] = [[] as Printable[], [] as PdfFile[]];
  for (const stored of selectOwnPdfs(register, documents))
    pages.push(await sending.printer.load(stored));
  // A mail program opens the first attachment, so that has the account.
  for (const page of [...pages].sort((a, b) => rankPage(a) - rankPage(b)))
    pdfs.push(await renderFile(page));
  const claim = register.transact(() => {
    const member = findMember(register, documents[0]?.member ?? 0);
    if (!member?.mail || !documents.every(sending.isDue)) return undefined;
    recordMail(register, documents, { state: 'uncertain', reason: '' });
    return { member, link: isLoopback(publicUrl) ? undefined : issueLink(register, member.id) };
  });
  if (claim === undefined) return undefined;
  const { member, link } = claim;
  const { told, ...letter } = composeLetter(register, {
    member,
    pages,
    plan: sending.readPlan(member.id),
    link: link && formatLink(publicUrl, link, sending.chainId),
  });
  const to = { name: member.name, address: member.mail };
  const delivery = await sending.mailer.send({ to, pdfs, ...letter });
  register.transact(() => {
    recordMail(register, documents, delivery);
    if (delivery.state === 'mailed') recordTold(register, member.id, told);
  });
  return delivery;
}

/** `send` resolves with undefined if its mail is no longer due. Throws NOT_READY. */
export async function sendEach<Item>(
  { register, onProgress }: Pick<Office, 'register' | 'onProgress'>,
  items: readonly Item[],
  send: (mailer: Mailer, item: Item) => Promise<Delivery | undefined>,
): Promise<SendReport> {
  const mailer = await openMailer(readMailSettings(register), readCommunity(register));
  const report = { ...NOTHING_SENT, left: items.length };
  try {
    for (const item of items) {
      const delivery = await send(mailer, item);
      report.left--;
      onProgress?.('sending mails', items.length - report.left, items.length);
      if (delivery === undefined) continue;
      report[delivery.state]++;
      report.error = delivery.message || report.error;
      if (!delivery.canContinue) break;
    }
    return report;
  } finally {
    mailer.close();
  }
}

async function mailDocuments(
  office: MailOffice,
  documents: readonly StoredDocument[],
  { run, isDue }: Pick<Sending, 'isDue'> & { readonly run: number },
): Promise<SendReport> {
  readMailSettings(office.register);
  const byMember = groupByMember(documents);
  if (byMember.size === 0) return NOTHING_SENT;
  const printer = await openPrinter(office, run);
  const { chainId } = await office.client.call('chain_parameters', {});
  const readPlan = watchPlans(office.register);
  return sendEach(office, [...byMember.values()], (mailer, own) =>
    mailMember({ office, mailer, printer, chainId, isDue, readPlan }, own),
  );
}

/**
 * Mails what has not left yet, and with `includesUncertain` also what may have. Throws NOT_FOUND,
 * and NOT_READY without a backup or a working server.
 */
export function sendRun(
  office: MailOffice,
  options: { readonly run: number; readonly includesUncertain?: boolean | undefined },
): Promise<SendReport> {
  const { register } = office;
  const { run } = selectReleasedRun(register, options.run);
  const rows = listDocumentRows(register, { run });
  const doubtful = rows.filter(({ mail }) => mail === 'uncertain' && options.includesUncertain);
  const isDue = ({ member, document }: StoredDocument): boolean => {
    const row = listDocumentRows(register, { run, member }).find(
      ({ number }) => number === document.number,
    );
    const due: MailState[] = ['waiting', 'failed'];
    if (doubtful.some(({ number }) => number === document.number)) due.push('uncertain');
    return row !== undefined && row.sentMs === undefined && due.includes(row.mail);
  };
  return mailDocuments(office, listDocuments(register, { run }).filter(isDue), { run, isDue });
}

/** Mails one document, whatever happened before. Throws NOT_FOUND, NOT_READY. */
export function resendDocument(office: MailOffice, number: string): Promise<SendReport> {
  const stored = selectDocument(office.register, number);
  if (!findMember(office.register, stored.member)?.mail)
    throw new ExplainedError('NOT_FOUND', explain('errors.mail.noAddress', { number }));
  return mailDocuments(office, [stored], { run: stored.document.run, isDue: () => true });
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
