// Words fees and free lines as the lines of a document, and adds their VAT.
import { MICRO } from '../../../bills/src/document/fromBill.js';
import type { DocumentLine, FeeBasis } from '../../../bills/src/document/model.js';
import {
  listBreakdowns,
  selectUntaxedCategory,
  sumBreakdowns,
  type VatParties,
} from '../../../bills/src/document/vat.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { spanWritten } from '../../../bills/src/statement/dates.js';
import { divHalfAway, PPM, sumOf } from '../../../core/src/amount.js';
import { countDays, type DaySpan, findPeriod, PARTS_PER_PERIOD } from '../../../market/src/fees.js';
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import type { Language } from '../../../messages/generated/languages.js';
import type { Draft } from '../invoices/issue.js';
import { formatMoney } from '../invoices/words.js';
import type { DueItem, FeePiece } from './due.js';
import type { FreeLine } from './freeLines.js';

export interface Locale {
  readonly language: Language;
  readonly currency: string;
}

/** A line without its VAT category, and the days that it is for. */
export type DatedLine = Omit<DocumentLine, 'vatCategory'> & { readonly span: DaySpan };

const ONE_PIECE = { microUnits: MICRO, unit: 'piece' } as const;

const findHull = (spans: readonly DaySpan[]): DaySpan => ({
  firstDay: Math.min(...spans.map(({ firstDay }) => firstDay)),
  lastDay: Math.max(...spans.map(({ lastDay }) => lastDay)),
});

const createBasis = ({ series, point, pieces }: DueItem): FeeBasis => ({
  fee: series,
  point,
  spans: pieces.map(({ firstDay, lastDay, rateCents }) => ({
    from: formatDay(firstDay),
    to: formatDay(lastDay),
    cents: rateCents,
  })),
});

function wordItem(
  item: DueItem,
  { language }: Locale,
  { span, more }: { readonly span: DaySpan; readonly more: string },
): DatedLine {
  const words = invoiceMessages[language];
  const details = [
    item.point && words.point({ id: item.point }),
    item.per !== 'once' && spanWritten(language, formatDay(span.firstDay), formatDay(span.lastDay)),
    more,
  ];
  return {
    text: item.name || words.monthlyFee,
    detail: details.filter(Boolean).join(' · '),
    ...ONE_PIECE,
    netCents: item.cents,
    vatPpm: item.vatPpm,
    basis: createBasis(item),
    span,
  };
}

const listRates = (pieces: readonly FeePiece[]): bigint[] => [
  ...new Set(pieces.map(({ rateCents }) => rateCents)),
];

const isWhole = ({ cents, pieces }: DueItem): boolean =>
  sumOf(pieces.map(({ parts }) => parts)) === PARTS_PER_PERIOD &&
  listRates(pieces).join() === String(cents);

/** Whole months at one rate make one line. Anything else shows its days and its rate. */
export function wordCharges(items: readonly DueItem[], locale: Locale): DatedLine[] {
  const groups = new Map<string, DueItem[]>();
  for (const item of items) {
    const { series, per, vatPpm, point, period, cents } = item;
    const months = per === 'month' && isWhole(item) ? `at ${cents}` : period;
    const key = JSON.stringify([series, per, String(vatPpm), point, months]);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return [...groups.values()].map((group): DatedLine => {
    const first = group[0] as DueItem;
    const pieces = group.flatMap((one) => one.pieces);
    const item = { ...first, pieces, cents: sumOf(group.map(({ cents }) => cents)) };
    const span = findHull(pieces);
    if (first.per === 'once' || isWhole(first)) {
      const line = wordItem(item, locale, { span, more: '' });
      const months = BigInt(group.length) * MICRO;
      return first.per === 'month' ? { ...line, microUnits: months, unit: 'month' } : line;
    }
    const amount = listRates(first.pieces)
      .map((cents) => formatMoney(locale.language, cents, locale.currency))
      .join(' / ');
    const more = invoiceMessages[locale.language].feeRate({ amount, per: first.per });
    const days = sumOf(first.pieces.map((piece) => BigInt(countDays(piece))));
    return { ...wordItem(item, locale, { span, more }), microUnits: days * MICRO, unit: 'day' };
  });
}

/** `cents` is the difference, and `pieces` are all that is due now. */
export interface ItemChange extends DueItem {
  readonly issuedCents: bigint;
  readonly documents: readonly string[];
}

/** `day` dates a fee that is charged once. */
export function wordChange(change: ItemChange, locale: Locale, day: number): DatedLine {
  const { language, currency } = locale;
  const { per, period, cents, issuedCents } = change;
  const span = per === 'once' ? findPeriod('day', day) : findPeriod(per, period);
  const more = invoiceMessages[language].feeChange({
    due: formatMoney(language, issuedCents + cents, currency),
    billed: formatMoney(language, issuedCents, currency),
  });
  const basis = { ...createBasis(change), billedCents: issuedCents };
  return { ...wordItem(change, locale, { span, more }), basis };
}

export const wordFreeLine = ({ text, cents, vatPpm, day }: FreeLine): DatedLine => ({
  text,
  detail: '',
  ...ONE_PIECE,
  netCents: cents,
  vatPpm,
  span: findPeriod('day', day),
});

export function createDraft(
  dated: readonly DatedLine[],
  parties: VatParties,
  { number, corrects, remarks }: Pick<Draft, 'number' | 'corrects' | 'remarks'>,
): Draft {
  const rates = dated.map(({ vatPpm }) => vatPpm);
  const untaxed = selectUntaxedCategory('charges', parties, rates);
  const lines = dated.map(
    ({ span: _, ...line }): DocumentLine => ({
      vatCategory: line.vatPpm > 0n ? 'S' : untaxed,
      ...line,
    }),
  );
  const vat = listBreakdowns(lines, (ratePpm, netCents) => divHalfAway(netCents * ratePpm, PPM));
  const { firstDay, lastDay } = findHull(dated.map(({ span }) => span));
  return {
    number,
    source: 'fees',
    side: 'charges',
    corrects,
    from: formatDay(firstDay),
    to: formatDay(lastDay),
    lines,
    vat,
    remarks,
    prepaidCents: 0n,
    ...sumBreakdowns(vat),
  };
}
