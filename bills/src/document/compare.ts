// Compares the figures and parties of a document with its proof, and its sums with each other.
import { divHalfAway, largest, magnitude, PPM, sumOf } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { computeGridEnergy } from '../../../core/src/excess.js';
import type { SharingTariff } from '../../../core/src/sharingTariff.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { InvoiceData } from '../sharing/bill.js';
import type { Told } from '../statement/form.js';
import { digitsOf } from '../statement/numbers.js';
import { readEnergy } from '../statement/parts.js';
import { type BillPart, MICRO, splitBill } from './fromBill.js';
import { type BillingDocument, computePayableCents, type DocumentLine } from './model.js';
import { SETTLED, type Settled } from './settled.js';
import { addFeeLines, listFeeLines, removeFeeLines } from './feeLines.js';
import { encodeSorted } from './seal.js';

type Field = 'number' | 'date' | 'period' | 'currency' | 'payee' | 'account' | 'addressee';
type Amount = 'quantities' | 'prices' | 'lines' | 'vat' | 'total' | 'prepaid';
type Facts = Partial<Record<Field | Amount, string>>;

const MAX_QUOTED = 160;
const quote = (text = ''): string => text.replace(/\p{C}+/gu, ', ').slice(0, MAX_QUOTED);
const join = (texts: readonly string[]): string => texts.filter(Boolean).join(', ');
const formatCents = (cents: bigint): string => printFixed(cents, 2);

const listDifferences = (said: Facts, proved: Facts): Explanation[] =>
  (Object.keys(proved) as (keyof Facts)[])
    .filter((field) => said[field] !== proved[field])
    .map((field) =>
      explain('errors.verify.differs', {
        field,
        says: quote(said[field]),
        proved: quote(proved[field]),
      }),
    );

/** A cancellation has the amounts of its original with the opposite sign. */
const findSign = ({ cancels }: BillingDocument): bigint => (cancels === undefined ? 1n : -1n);

function describeAmounts(part: Omit<BillPart, 'lines'> | BillingDocument, sign: bigint) {
  const { side, vat, grossCents } = part;
  const breakdowns = vat.map(({ category, ratePpm, netCents, vatCents }) => {
    const [net, tax] = [formatCents(sign * netCents), formatCents(sign * vatCents)];
    return `${category} ${printMinimal(ratePpm, 4)} % × ${net} = ${tax}`;
  });
  return { vat: join(breakdowns), total: `${formatCents(sign * grossCents)} (${side})` };
}

function describeLines(lines: readonly Omit<DocumentLine, 'text' | 'detail'>[], sign: bigint) {
  const describe = (line: (typeof lines)[number]): string =>
    `${formatCents(sign * line.netCents)} (${line.vatCategory} ${printMinimal(line.vatPpm, 4)} %)`;
  return {
    quantities: join(lines.map((one) => `${printMinimal(sign * one.microUnits, 6)} ${one.unit}`)),
    prices: join(lines.map(({ unitPrice = '-' }) => unitPrice)),
    lines: join(lines.map(describe)),
  };
}

function describeParties(
  payee: InvoiceData['issuer'],
  { number, name, address, vatId, vat }: InvoiceData['member'],
): Facts {
  return {
    payee: join([payee.name, payee.address, payee.vatId]),
    account: payee.iban,
    addressee: join([name, address, number, vatId, vat]),
  };
}

/** A member who moved in or out is billed for fewer days than the proof covers. */
function comparePeriod(document: BillingDocument, span: { from: string; to: string }) {
  const { from, to } = document;
  if (span.from <= from && from <= to && to <= span.to) return [];
  return listDifferences({ period: `${from} – ${to}` }, { period: `${span.from} – ${span.to}` });
}

/** `tariffs` are those that the bill proves. */
export function compareWithBill(
  whole: BillingDocument,
  invoice: InvoiceData,
  tariffs: readonly SharingTariff[],
): Explanation[] {
  const document = removeFeeLines(whole);
  const { number, date } = document.cancels ?? document;
  // Release 0.7.0 issued documents without unit prices, and they are printed again as they were.
  const isPriced = document.lines.some(({ unitPrice }) => unitPrice !== undefined);
  const parts = splitBill(invoice, isPriced ? tariffs : undefined);
  const part = parts.find((one) => one.number === number);
  if (part === undefined)
    return listDifferences({ number }, { number: join(parts.map((one) => one.number)) });
  const sign = findSign(document);
  const said = {
    date,
    currency: document.currency,
    prepaid: formatCents(document.prepaidCents),
    ...describeParties(document.community, document.member),
    ...describeLines(document.lines, sign),
    ...describeAmounts(document, sign),
  };
  const proved = {
    date: invoice.date,
    currency: invoice.currency,
    prepaid: formatCents(0n),
    ...describeParties(invoice.issuer, invoice.member),
    ...describeLines(part.lines, 1n),
    ...describeAmounts(part, 1n),
  };
  // A correction is for days before its run.
  const from = invoice.kind === 'correction' ? '' : invoice.from;
  return [...listDifferences(said, proved), ...comparePeriod(document, { from, to: invoice.to })];
}

interface Figure {
  /** Positive where the member paid. */
  readonly cents: bigint;
  /** In 10^-6 kWh. */
  readonly microUnits: bigint | undefined;
}

const CREDITS: readonly Settled[] = ['soldMoney', 'gridCredit'];

/** Each kind of money that the chain has settled on one side of an account. */
export function listSettledFigures(proved: Told, side: BillingDocument['side']): Figure[] {
  const { sum, shared, community } = proved;
  const scale = 10n ** BigInt(community.moneyDecimals);
  const traded = readEnergy(sum, shared?.sum);
  const grid = computeGridEnergy(traded);
  const wh = {
    boughtKwh: traded.boughtWh,
    soldKwh: traded.soldWh,
    gridImportKwh: largest(0n, grid.importWh),
    gridExportKwh: largest(0n, grid.exportWh),
  };
  return (Object.keys(SETTLED) as Settled[])
    .filter((name) => CREDITS.includes(name) === (side === 'credits'))
    .map((name) => {
      const { sign, energy } = SETTLED[name];
      const cents = divHalfAway(sign * digitsOf(sum[name]) * 100n, scale);
      return { cents, microUnits: energy && wh[energy] * 1000n };
    });
}

/** A settled amount is a line's net amount, or includes its VAT within a cent of rounding. */
function hasAmount({ netCents, vatPpm }: DocumentLine, cents: bigint): boolean {
  if (netCents === cents) return true;
  return vatPpm > 0n && magnitude(divHalfAway(cents * PPM, PPM + vatPpm) - netCents) <= 1n;
}

const hasQuantity = (line: DocumentLine, microUnits: bigint | undefined): boolean =>
  microUnits === undefined
    ? line.unit !== 'kWh'
    : line.unit === 'kWh' && line.microUnits === microUnits;

export interface StatementComparison {
  readonly faults: Explanation[];
  /** The lines that the chain did not settle. */
  readonly added: DocumentLine[];
}

export function compareWithStatement(whole: BillingDocument, proved: Told): StatementComparison {
  const document = removeFeeLines(whole);
  const sign = findSign(document);
  const figures = listSettledFigures(proved, document.side);
  const added = document.lines.map((line) => ({
    ...line,
    microUnits: sign * line.microUnits,
    netCents: sign * line.netCents,
  }));
  const prepaid = formatCents(sumOf(figures.map(({ cents }) => cents)));
  const faults = listDifferences(
    { currency: document.currency, prepaid: formatCents(sign * document.prepaidCents) },
    { currency: proved.community.currency, prepaid },
  );
  for (const { cents, microUnits } of figures.filter((one) => one.cents !== 0n || one.microUnits)) {
    const at = added.findIndex((line) => hasAmount(line, cents) && hasQuantity(line, microUnits));
    const kwh = printMinimal(microUnits ?? 0n, 6);
    if (at >= 0) added.splice(at, 1);
    else faults.push(explain('errors.verify.lineMissing', { amount: formatCents(cents), kwh }));
  }
  // The chain's prices include VAT, so only a line that it did not settle can leave a debt.
  if (added.length === 0 && document.side === 'charges' && sign * document.dueCents > 0n)
    faults.push(explain('errors.verify.settledAlready'));
  return { faults: [...faults, ...comparePeriod(document, proved.span)], added };
}

function hasPrice({ unitPrice, microUnits, netCents }: DocumentLine): boolean {
  if (unitPrice === undefined) return true;
  const scale = 10n ** BigInt(unitPrice.split('.')[1]?.length ?? 0);
  const cents = divHalfAway(digitsOf(unitPrice) * magnitude(microUnits) * 100n, scale * MICRO);
  return cents === magnitude(netCents);
}

/** Whether the fees have added their own VAT to the proved part, and nothing else. */
function hasRightFees(document: BillingDocument): boolean {
  const fees = listFeeLines(document);
  if (fees.length === 0) return true;
  return encodeSorted(addFeeLines(removeFeeLines(document), fees)) === encodeSorted(document);
}

/** Whether the lines give the totals, and the totals what is asked for. */
export function addsUp(document: BillingDocument): boolean {
  const { lines, vat, netCents, grossCents, prepaidCents, dueCents, payment } = document;
  const sumNet = (some: readonly { readonly netCents: bigint }[]): bigint =>
    sumOf(some.map((one) => one.netCents));
  const hasBases = vat.every(
    (part) => part.netCents === sumNet(lines.filter(({ vatPpm }) => vatPpm === part.ratePpm)),
  );
  const payable = computePayableCents(document);
  const isCollected = payment.means === 'debit' || payment.means === 'transfer';
  return (
    hasBases &&
    hasRightFees(document) &&
    lines.every(hasPrice) &&
    netCents === sumNet(lines) &&
    netCents === sumNet(vat) &&
    grossCents === netCents + sumOf(vat.map(({ vatCents }) => vatCents)) &&
    dueCents === grossCents - prepaidCents &&
    magnitude(payable) + magnitude(dueCents - payable) === magnitude(dueCents) &&
    (!isCollected || payable > 0n)
  );
}

/** VAT that is included in a gross amount can differ by rounding from that of the net amount. */
export const hasRightVat = ({ vat }: BillingDocument): boolean =>
  vat.every(
    ({ netCents, ratePpm, vatCents }) =>
      magnitude(divHalfAway(netCents * ratePpm, PPM) - vatCents) <= 1n,
  );
