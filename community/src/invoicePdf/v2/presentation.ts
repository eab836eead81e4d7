// What the page and the e-invoice must say alike: the kind of document, its sign, unit prices and
// the reasons for charging no VAT.
import { divHalfAway } from '../../../../core/src/amount.js';
import { printFixed } from '../../../../core/src/decimal.js';
import { dayWritten } from '../../../../bills/src/statement/dates.js';
import { written } from '../../../../bills/src/statement/numbers.js';
import type {
  BillingDocument,
  DocumentLine,
  VatCategory,
} from '../../../../bills/src/document/model.js';
import type { PdfWords } from './words.js';

type Totals = Pick<BillingDocument, 'side' | 'grossCents'>;

/** A document states its total as a positive amount; its type says who pays. */
export function computeSign({ side, grossCents }: Totals): 1n | -1n {
  if (grossCents === 0n) return side === 'charges' ? 1n : -1n;
  return grossCents > 0n ? 1n : -1n;
}

/** UNCL 1001: invoice, credit note, self-billed invoice, self-billed credit note. */
export function computeTypeCode(document: Totals): '380' | '381' | '389' | '261' {
  const doesMemberPay = computeSign(document) > 0n;
  if (document.side === 'charges') return doesMemberPay ? '380' : '381';
  return doesMemberPay ? '261' : '389';
}

export function findTitle(document: BillingDocument, { titles }: PdfWords): string {
  if (document.cancels !== undefined)
    return document.side === 'credits' ? titles.selfBillingCancellation : titles.cancellation;
  const isCorrection = document.corrects.length > 0;
  if (document.side === 'credits')
    return isCorrection ? titles.selfBillingCorrection : titles.selfBilling;
  if (computeSign(document) < 0n) return titles.creditNote;
  return isCorrection ? titles.correction : titles.invoice;
}

/** What a cancellation or a reissued document says of the documents before it. */
export function listCancellationNotes(document: BillingDocument, words: PdfWords): string[] {
  const { cancels, replaces = [], reason, language } = document;
  const name = ({ number, date }: { readonly number: string; readonly date: string }) => ({
    number,
    date: dayWritten(language, date),
  });
  return [
    ...(cancels === undefined ? [] : [words.cancels(name(cancels))]),
    ...replaces.map((replaced) => words.replaces(name(replaced))),
    ...(reason === undefined ? [] : [words.reason({ reason })]),
  ];
}

/** Empty for the standard rate. */
export function findExemption(
  document: BillingDocument,
  category: VatCategory,
  { exemptions }: PdfWords,
): string {
  if (category === 'S') return '';
  if (category === 'AE') return exemptions.reverseCharge;
  const sellerStatus = document.side === 'credits' ? document.member.vat : undefined;
  if (sellerStatus === 'exempt') return exemptions.smallBusiness;
  if (category === 'E') return exemptions.exempt;
  return sellerStatus === 'private' ? exemptions.privateSeller : exemptions.notSubject;
}

export interface PricedLine {
  /** In 10^-6 of the unit. It has the sign of the amount, since EN 16931 has no negative price. */
  readonly microUnits: bigint;
  readonly unit: DocumentLine['unit'];
  /** A decimal number in the currency. */
  readonly price: string;
  readonly netCents: bigint;
}

const MICRO = 1_000_000n;

/**
 * A line without a unit price gets the average, with the fewest decimals that give its cents again.
 * Released e-invoices are verified against that rule, so it must not change.
 */
export function priceLine(line: DocumentLine, sign: bigint): PricedLine {
  const netCents = line.netCents * sign;
  const isLumpSum = line.microUnits === 0n && netCents !== 0n;
  const unit = isLumpSum ? 'piece' : line.unit;
  const given = isLumpSum ? MICRO : line.microUnits;
  const microUnits = given * netCents < 0n ? -given : given;
  if (microUnits === 0n) return { microUnits, unit, price: '0.00', netCents };
  if (line.unitPrice !== undefined) return { microUnits, unit, price: line.unitPrice, netCents };
  const [count, cents] = microUnits < 0n ? [-microUnits, -netCents] : [microUnits, netCents];
  for (let [decimals, scale] = [2, MICRO]; ; decimals++, scale *= 10n) {
    const price = divHalfAway(cents * scale, count);
    if (divHalfAway(price * count, scale) === cents)
      return { microUnits, unit, price: printFixed(price, decimals), netCents };
  }
}

type Locale = Pick<BillingDocument, 'language' | 'currency'>;

export const formatCents = ({ language }: Locale, cents: bigint): string =>
  written(printFixed(cents, 2), 2, language);

export const formatMoney = (locale: Locale, cents: bigint): string =>
  `${formatCents(locale, cents)}\u00a0${locale.currency}`;

/** An IBAN or a creditor reference in groups of four. */
export const formatInGroups = (code: string): string => code.replace(/(.{4})(?=.)/g, '$1 ');
