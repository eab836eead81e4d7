// `busbar verify` for an invoice as a PDF (docs/households/sharing-bill.md).
import { formatFingerprint } from '../../../bills/src/document/fingerprint.js';
import { computePayableCents } from '../../../bills/src/document/model.js';
import type { Trust } from '../../../bills/src/document/verify.js';
import { formatNotice } from '../../../bills/src/sharing/notices.js';
import { verifyPdf } from '../../../community/src/invoicePdf/redraw.js';
import { magnitude } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { MAX_STATEMENT_BYTES } from '../../../operator/src/files/statementFile.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import {
  type BillOptions,
  compareFile,
  countDiffering,
  dropCompared,
  printComparison,
} from './billFile.js';
import {
  decideOutcome,
  describeIssued,
  findStanding,
  NOT_KNOWN,
  printSome,
  printStanding,
  refuseUnlessValid,
} from './verdict.js';
import type { PdfReport } from './undrawnPdf.js';

function summariseProof({ bill, statement }: PdfReport): string[] {
  if (statement !== undefined) {
    const { account, span, sum, community } = statement.proved;
    return [
      `account ${account}, ${span.from} to ${span.to}`,
      `${sum.boughtKwh} kWh bought, ${sum.soldKwh} kWh sold`,
      `the balance changed by ${sum.total} ${community.currency}`,
    ];
  }
  if (bill === undefined) return [];
  const { invoice } = bill.books.bill;
  const kwh = (microKwh: string): string => printFixed(BigInt(microKwh), 6);
  const energy = `${kwh(invoice.boughtMicroKwh)} kWh bought, ${kwh(invoice.soldMicroKwh)} kWh sold`;
  return [
    `${invoice.issuer.name} to ${invoice.member.name}, ${invoice.from} to ${invoice.to}`,
    ...(invoice.kind === 'correction' ? [] : [energy]),
    `charges and credits together: ${describeIssued(BigInt(invoice.totalCents), invoice.currency)}`,
  ];
}

function listUnproved(report: PdfReport, trust: Trust | undefined): string[] {
  const { limits, undrawn, bill, statement } = report;
  const all = [...limits.map(formatEnglish), ...(undrawn?.unproved ?? [])];
  if (trust !== undefined && 'genesis' in trust) return all;
  if (bill !== undefined) all.push('which prices are retroactive');
  if (statement !== undefined)
    all.push('the currency, the decimal places of money and the clock of the chain');
  return all;
}

function printDocument(report: PdfReport, trust: Trust | undefined): void {
  const { number, grossCents, dueCents, currency, community, member } = report.document;
  const open = `${printFixed(magnitude(dueCents), 2)} ${currency}`;
  const rest = dueCents === grossCents ? '' : `, of which ${open} was not yet settled`;
  printLine(`document   ${number}, ${describeIssued(grossCents, currency)}${rest}`);
  if (report.cancelledBy !== undefined) {
    const { number: by, date } = report.cancelledBy;
    printLine(`cancelled  by ${by} of ${date}: do not pay it`.replace(/\p{C}/gu, ' '));
  }
  if (community !== undefined && member !== undefined) {
    const payee = [community.holder || community.name, community.iban].filter(Boolean).join(', ');
    printLine(`parties    from ${payee} to ${member.name}`.replace(/\p{C}/gu, ' '));
  }
  const { cancels, replaces = [] } = report.document;
  if (cancels !== undefined) printLine(`cancels    ${cancels.number}, whose proof follows`);
  if (replaces.length > 0) printLine(`replaces   ${replaces.map((old) => old.number).join(', ')}`);
  printSome('proof', summariseProof(report));
  if (trust === undefined) return;
  const { header, signers } = report.anchor.way;
  const by = `${signers} ${signers === 1 ? 'validator' : 'validators'}`;
  printLine(`chain      block ${header.height}, signed by ${by}`);
  if ('genesis' in trust)
    printLine(`community  fingerprint ${formatFingerprint(trust.community.chainId)}`);
}

const SELF_CONSISTENT =
  'self-consistent only: anybody could have made this file. To verify it, get the genesis file ' +
  'from a validator other than the operator and give it with --genesis FILE';

function printValid({ undrawn, limits, document }: PdfReport, trust: Trust | undefined): void {
  if (undrawn !== undefined) {
    const total = `${printFixed(magnitude(document.grossCents), 2)} ${document.currency}`;
    const account = undrawn.account && ` and the account ${undrawn.account}`;
    printLine(
      `page       a PDF can hide or cover text: see that it shows the total ${total}${account}`,
    );
  }
  if (trust === undefined) printLine(SELF_CONSISTENT);
  else if (undrawn) printLine('valid      the proof holds, and the e-invoice agrees with it');
  else printLine(limits.length === 0 ? 'valid' : 'valid      except for what is not proved');
}

async function checkFile(file: string, trust: Trust | undefined): Promise<PdfReport> {
  const bytes = readBytes(file, MAX_STATEMENT_BYTES);
  const checked = await verifyPdf(bytes, trust);
  if (typeof checked === 'string')
    return (await import('./undrawnPdf.js')).checkUndrawnPdf(file, bytes, trust);
  const { document } = checked;
  return { ...checked, document: { ...document, dueCents: computePayableCents(document) } };
}

/**
 * Without `trust` the file is compared only with itself. Throws BAD_PROOF, CHECK_FAILED,
 * PARTLY_VERIFIED, FILE_FORMAT, TOO_LARGE, and what `verifyBill` throws.
 */
export async function reportPdf(
  file: string,
  trust: Trust | undefined,
  options: BillOptions,
): Promise<void> {
  const report = await checkFile(file, trust);
  const { bill, statement, anchor, undrawn } = report;
  if (options.against !== undefined && bill === undefined)
    throw new ProtocolError('USAGE', '--against works only for sharing bills; this PDF is none');
  const against =
    bill && options.against !== undefined ? compareFile(bill, options.against, options) : undefined;
  const standing = await findStanding(report, trust, options);
  const unchecked = dropCompared(report.unchecked, against);
  const outcome = {
    what: 'invoice',
    faults: [...report.faults, ...standing.faults],
    unchecked: trust === undefined ? [] : unchecked,
    differing: countDiffering(against),
  } as const;
  const faults = [...outcome.faults.map(formatEnglish), ...(undrawn?.faults ?? [])];
  const verdict = faults.length > 0 ? 'invalid' : decideOutcome(outcome);
  const unproved = [...unchecked.map(formatEnglish), ...listUnproved(report, trust)];
  const notes = bill?.notices.map((notice) => formatNotice(notice)) ?? [];
  if (options.json === true) {
    const { number, currency, grossCents, dueCents } = report.document;
    const { header, signers } = anchor.way;
    printJson({
      valid: verdict === 'valid' && trust !== undefined,
      verdict: verdict === 'valid' && trust === undefined ? 'self-consistent' : verdict,
      selfConsistent: faults.length === 0,
      document: { number, currency, grossCents: String(grossCents), dueCents: String(dueCents) },
      cancelledBy: report.cancelledBy,
      faults,
      unproved,
      notes,
      against,
      invoice: bill?.books.bill.invoice,
      statement: statement?.proved,
      proved: trust && { height: String(header.height), signed: String(signers) },
      audits: standing.audits,
      node: standing.node,
    });
  } else {
    printDocument(report, trust);
    printStanding(standing);
    if (report.cancelledBy === undefined) printLine(`not known  ${NOT_KNOWN}`);
    printSome('note', [...new Set(notes)]);
    printSome('not proved', unproved);
    if (against !== undefined) printComparison(against);
    printSome('wrong', faults);
    if (verdict === 'valid') printValid(report, trust);
  }
  refuseUnlessValid({ ...outcome, faults }, options);
}
