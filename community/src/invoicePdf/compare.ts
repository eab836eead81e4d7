// Compares the e-invoice of a PDF in template 1 with its proof, and its text with the e-invoice.
// Later templates are drawn again (redraw.ts).
import { divHalfAway, magnitude, PPM, sumOf } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import type { VatStatus } from '../../../market/src/sharing/invoice.js';
import type { InvoiceData } from '../../../bills/src/sharing/bill.js';
import type { Told } from '../../../bills/src/statement/form.js';
import { digitsOf, rounded, written } from '../../../bills/src/statement/numbers.js';
import { PDF_LABELS } from '../../../bills/src/templates/v1/pdfLabels.js';
import { findIbans } from '../../../formats/src/bank/iban.js';
import { listSettledFigures } from '../../../bills/src/document/compare.js';
import { type BillPart, splitBill } from '../../../bills/src/document/fromBill.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { CLAIM_NAMES, type ClaimName, type Claims, readClaims, readTotals } from './claims.js';
import { createEInvoice } from './v2/eInvoice.js';
import { computeSign, formatMoney } from './v2/presentation.js';
import { PDF_WORDS } from './v2/words.js';

export interface Findings {
  readonly faults: readonly string[];
  /** What the PDF says on the operator's word alone. */
  readonly unproved: readonly string[];
  /** The account into which the member pays, if the proof gives it. */
  readonly account?: string | undefined;
}

const MAX_QUOTED = 120;
export const quote = (texts: readonly string[]): string =>
  texts.length === 0 ? 'nothing' : `"${texts.join(', ').slice(0, MAX_QUOTED)}"`;

const describeDifference = (name: ClaimName, claims: Claims, proved: readonly string[]): string =>
  `${name}: the e-invoice has ${quote(claims[name])}, but the proof gives ${quote(proved)}`;

/** A member who moved in or out is billed for fewer days than the proof covers. */
function comparePeriod(claims: Claims, span: { from: string; to: string }): string[] {
  const [from, to] = [span.from.replaceAll('-', ''), span.to.replaceAll('-', '')];
  const isOutside = claims.period.some((day) => day < from || day > to);
  return isOutside ? [describeDifference('period', claims, [from, to])] : [];
}

/** What the bill does not hold is left empty, and is not compared. */
function createProvedDocument(invoice: InvoiceData, part: BillPart): BillingDocument {
  const { issuer, member, date, from, to, currency } = invoice;
  const unknown = { country: '', mail: '' };
  return {
    ...part,
    date,
    from,
    to,
    currency,
    run: Number(invoice.run),
    dueDate: date,
    lines: part.lines.map((line) => ({ ...line, text: '', detail: '' })),
    community: { ...issuer, ...unknown, creditorId: '' },
    member: { ...member, ...unknown, iban: '', vat: member.vat as VatStatus },
    prepaidCents: 0n,
    dueCents: part.grossCents,
    arrearsCents: 0n,
    payment: { means: 'none', reference: '', mandate: '', mandateDate: '' },
    language: 'en',
    corrects: [],
    remarks: [],
  };
}

const NOT_IN_A_BILL: readonly ClaimName[] = ['period', 'items', 'account'];

function compareWithPart(claims: Claims, invoice: InvoiceData, part: BillPart): string[] {
  const proved = readClaims(createEInvoice(createProvedDocument(invoice, part), PDF_WORDS.en));
  return CLAIM_NAMES.filter((name) => !NOT_IN_A_BILL.includes(name))
    .filter((name) => JSON.stringify(claims[name]) !== JSON.stringify(proved[name]))
    .map((name) => describeDifference(name, claims, proved[name]));
}

export function compareWithBill(claims: Claims, invoice: InvoiceData): Findings {
  const parts = splitBill(invoice);
  const part = parts.find(({ number }) => number === claims.number[0]);
  if (part === undefined) {
    const numbers = parts.map(({ number }) => number);
    return { faults: [describeDifference('number', claims, numbers)], unproved: [] };
  }
  const faults = compareWithPart(claims, invoice, part);
  const { iban } = invoice.issuer;
  const isAccountProved = part.grossCents > 0n && iban !== '';
  if (isAccountProved && claims.account.some((account) => account !== iban))
    faults.push(describeDifference('account', claims, [iban]));
  const isCorrection = invoice.kind === 'correction';
  if (!isCorrection) faults.push(...comparePeriod(claims, invoice));
  const unproved = [
    `the ${isAccountProved ? '' : 'bank account, '}due date, payment reference and mandate`,
    `the ${isCorrection ? 'corrected days and invoices, ' : ''}arrears, saving, chart and wording`,
  ];
  return { faults, unproved, account: isAccountProved ? iban : undefined };
}

/** A settled amount is a line's net amount, or includes its VAT within a cent of rounding. */
function listUnsettledLines(claims: Claims, lineCents: readonly bigint[], settled: bigint[]) {
  const rates = claims['VAT rates']
    .filter((text) => /^\d{1,3}(\.\d{1,4})?$/.test(text))
    .map((percent) => digitsOf(rounded(percent, 4)));
  const includesVat = (gross: bigint, net: bigint): boolean =>
    rates.some((ppm) => ppm > 0n && magnitude(divHalfAway(gross * PPM, PPM + ppm) - net) <= 1n);
  return lineCents.flatMap((net, i) => {
    const place = settled.findIndex((cents) => cents === net || includesVat(cents, net));
    if (place >= 0) settled.splice(place, 1);
    return place >= 0 ? [] : [`the line "${claims.items[i]}" of ${claims['line amounts'][i]}`];
  });
}

export function compareWithStatement(claims: Claims, proved: Told): Findings {
  const totals = readTotals(claims);
  const settled = listSettledFigures(proved, totals.side).map(({ cents }) => cents);
  const expected = {
    currency: [proved.community.currency],
    'prepaid amount': [printFixed(sumOf(settled) * computeSign(totals), 2)],
  };
  const faults = (Object.keys(expected) as (keyof typeof expected)[])
    .filter((name) => claims[name].join() !== expected[name].join())
    .map((name) => describeDifference(name, claims, expected[name]));
  faults.push(...comparePeriod(claims, proved.span));
  const addsUp =
    sumOf(totals.lineCents) === totals.netCents &&
    totals.netCents + totals.vatCents === totals.grossCents &&
    totals.grossCents - totals.prepaidCents === totals.dueCents;
  if (!addsUp) faults.push('the amounts of the e-invoice do not add up');
  const unproved = [
    'the number, parties, quantities, VAT, bank account and any remaining amount',
    'that the account is yours',
    ...listUnsettledLines(claims, totals.lineCents, settled),
  ];
  return { faults, unproved };
}

const LANGUAGES = ['en', 'de', 'zh'] as const;

const squeeze = (spaced: string): string => spaced.normalize('NFKC').replace(/\s/g, '');

const DUE_LABELS = Object.values(PDF_LABELS).flatMap(({ youPay, youReceive, nothingDue }) =>
  [youPay, youReceive, nothingDue].map(squeeze),
);
/** The page's headline is the first match. The operator's own sentences come later. */
const HEADLINE = new RegExp(`(?:${DUE_LABELS.join('|')})(\\d[\\d.,]*[.,]\\d\\d)`);

/** The page may have cut any other name, or may lack its characters. */
const PLAIN_NAME = /^[ -~À-ÿ]{1,40}$/;

/** Each is something that template 1 always prints, so a true page has none of these faults. */
function listPageFaults(claims: Claims, printed: string, others: readonly string[]): string[] {
  const { side, dueCents } = readTotals(claims);
  const headline = HEADLINE.exec(printed)?.[1]?.replace(/\D/g, '');
  const isOtherAmount = headline !== undefined && BigInt(headline) !== magnitude(dueCents);
  const payees = others.filter((iban) => new RegExp(`${iban}\\D{1,24}RF\\d\\d`).test(printed));
  const names = claims[side === 'charges' ? 'buyer' : 'seller'].filter(
    (name) => PLAIN_NAME.test(name) && !printed.includes(squeeze(name)),
  );
  const energies = claims.quantities
    .filter((text, i) => claims.units[i] === 'KWH' && /^-?\d{1,18}(\.\d{1,6})?$/.test(text))
    .map((text) => text.replace('-', ''))
    .filter((kwh) => !LANGUAGES.some((language) => printed.includes(written(kwh, 3, language))));
  return [
    ...(isOtherAmount ? ['the page shows another amount due than the e-invoice'] : []),
    ...payees.map((iban) => `the page asks for payment to ${iban}, which is not the payee's`),
    ...names.map((name) => `the page does not show ${quote([name])}`),
    ...energies.map((kwh) => `the page does not show the energy of ${kwh} kWh`),
  ];
}

/** It finds a page that was exchanged or edited, but not all text that is hidden or covered. */
export function compareWithText(claims: Claims, text: string, account?: string): Findings {
  const totals = readTotals(claims);
  const { number, currency, grossCents, dueCents } = totals;
  const printed = squeeze(text);
  const hasAmounts = LANGUAGES.some((language) => {
    const { total, youPay, youReceive, nothingDue } = PDF_LABELS[language];
    const due = dueCents === 0n ? nothingDue : dueCents > 0n ? youPay : youReceive;
    const isPrinted = (label: string, cents: bigint): boolean =>
      printed.includes(squeeze(label + formatMoney({ language, currency }, magnitude(cents))));
    return isPrinted(total, grossCents) && isPrinted(due, dueCents);
  });
  const accounts = account === undefined ? claims.account : [account];
  const missing = [number, ...(dueCents > 0n ? accounts : [])].filter(
    (wanted) => !printed.includes(squeeze(wanted)),
  );
  // The foot of a page may show the right account while its text asks for payment to another.
  const others = dueCents > 0n ? findIbans(text).filter((iban) => !accounts.includes(iban)) : [];
  const faults = [
    ...(hasAmounts ? [] : ['the page does not show the total and amount due of the e-invoice']),
    ...missing.map((wanted) => `the page does not show ${quote([wanted])}`),
    ...listPageFaults(claims, printed, accounts.length > 0 ? others : []),
  ];
  const unproved = [
    'the payment code, and that the page shows the parties, lines and dates of the e-invoice',
    ...others.map((iban) => `the account ${iban}, which the page shows`),
  ];
  return { faults, unproved };
}
