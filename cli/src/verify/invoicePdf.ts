// `busbar verify` for an invoice as a PDF (docs/households/sharing-bill.md).
import { formatFingerprint } from '../../../bills/src/document/fingerprint.js';
import { computePayableCents } from '../../../bills/src/document/model.js';
import { describeUnproved, type Trust } from '../../../bills/src/document/verify.js';
import { dropCompared } from '../../../bills/src/sharing/compare.js';
import { formatNotice } from '../../../bills/src/sharing/notices.js';
import { isRaise } from '../../../bills/src/sharing/raises.js';
import { verifyPdf } from '../../../community/src/invoicePdf/redraw.js';
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { MAX_STATEMENT_BYTES } from '../../../operator/src/files/statementFile.js';
import { printJson, printLine, ReportedFailure } from '../../../platform/src/print.js';
import { type BillOptions, compareFile, countDiffering, printComparison } from './billFile.js';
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

/** `isOpen` is false once the member's own download has confirmed all that was unproved. */
function formatSums({ sums }: PdfReport, isOpen: boolean): object {
  if (sums.length === 0) return {};
  return {
    unprovedCents: String(isOpen ? sumOf(sums.map((one) => one.unprovedCents)) : 0n),
    raisedCents: String(sumOf(sums.map((one) => one.raisedCents))),
  };
}

async function checkFile(file: string, trust: Trust | undefined): Promise<PdfReport> {
  const bytes = readBytes(file, MAX_STATEMENT_BYTES);
  const checked = await verifyPdf(bytes, trust);
  if (typeof checked === 'string')
    return (await import('./undrawnPdf.js')).checkUndrawnPdf(file, bytes, trust);
  const { document } = checked;
  return { ...checked, document: { ...document, dueCents: computePayableCents(document) } };
}

/** Throws USAGE for an earlier invoice that is not valid, or is of another community. */
async function compareAccounts(
  { document, anchor }: PdfReport,
  file: string,
  trust: Trust | undefined,
): Promise<string[]> {
  const earlier = await checkFile(file, trust && 'genesis' in trust ? trust : undefined);
  const isSameChain = equalBytes(earlier.anchor.way.header.chainId, anchor.way.header.chainId);
  if (!isSameChain || earlier.faults.length > 0 || earlier.undrawn?.faults[0] !== undefined)
    throw new ProtocolError('USAGE', `--previous: ${file} is no valid invoice of this community`);
  const previous = earlier.document.community?.iban ?? earlier.undrawn?.account;
  const iban = document.community?.iban;
  if (!previous || !iban || previous === iban) return [];
  const { number } = earlier.document;
  return [formatEnglish(explain('errors.verify.changedAccount', { number, previous, iban }))];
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
  const unchecked = dropCompared(report.unchecked, against?.series);
  const outcome = {
    what: 'invoice',
    faults: [...report.faults, ...standing.faults],
    unchecked: trust === undefined ? [] : unchecked,
    differing: countDiffering(against),
  } as const;
  const faults = [...outcome.faults.map(formatEnglish), ...(undrawn?.faults ?? [])];
  const verdict = faults.length > 0 ? 'invalid' : decideOutcome(outcome);
  const unproved = [...unchecked.map(formatEnglish), ...listUnproved(report, trust)];
  const notes = [...report.notes.map(formatEnglish), ...(bill?.notices.map(formatNotice) ?? [])];
  const { previous } = options;
  const warnings = previous === undefined ? [] : await compareAccounts(report, previous, trust);
  const raised = unchecked.filter(isRaise).map(formatEnglish);
  const sum = verdict === 'partly-verified' ? describeUnproved(report.sums) : undefined;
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
      ...formatSums(report, unchecked.length > 0),
      notes,
      warnings,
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
    printSome('warning', warnings);
    printSome('raised', raised);
    printSome(
      'not proved',
      unproved.filter((line) => !raised.includes(line)),
    );
    if (sum !== undefined) printLine(`amounts    ${formatEnglish(sum)}`);
    if (against !== undefined) printComparison(against);
    printSome('wrong', faults);
    if (verdict === 'valid') printValid(report, trust);
  }
  refuseUnlessValid({ ...outcome, faults }, options);
  if (trust !== undefined) return;
  const Failure = options.json === true ? ReportedFailure : ProtocolError;
  throw new Failure('PARTLY_VERIFIED', 'no chain vouches for this invoice: give --genesis FILE');
}
