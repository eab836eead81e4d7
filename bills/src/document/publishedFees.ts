// Recomputes the fees on a document from the chain's list (settlement 13.4), and finds those that
// were raised after their days began (docs/households/sharing-bill.md).
import { divHalfAway, magnitude, PPM, sumOf } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import type { FeeRate } from '../../../core/src/feeList.js';
import { DAY_MS } from '../../../core/src/time.js';
import { countFeeParts, findPeriod, PARTS_PER_PERIOD } from '../../../market/src/fees.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Language } from '../../../messages/generated/languages.js';
import type { PublishedRate } from '../../../state/src/seals/tables.js';
import { formatDay, parseDay } from '../sharing/calendar.js';
import { countFrom } from '../sharing/leaves.js';
import type { PriceRaise } from '../sharing/raises.js';
import { spanWritten } from '../statement/dates.js';
import type { BillingDocument, DocumentLine, FeeBasis } from './model.js';

/** Ten years of twenty fees. Further lines stay unproved, so a forged file costs little. */
const MAX_FEE_DAYS = 75_000;

export interface FeeSource {
  readonly rates: readonly PublishedRate[];
  /** How far wall clocks are ahead of chain time. */
  readonly aheadMs: bigint;
}

export type FeeDocument = Pick<
  BillingDocument,
  'date' | 'language' | 'currency' | 'cancels' | 'lines'
>;

export interface CheckedFees {
  readonly unproved: readonly DocumentLine[];
  readonly raises: readonly PriceRaise[];
  readonly notes: readonly Explanation[];
}

/** One day of a line, and the published rate that it is billed at. */
interface FeeDay extends PublishedRate {
  readonly day: number;
  readonly parts: bigint;
}

const covers = ({ firstDay, lastDay }: FeeRate, day: number): boolean =>
  firstDay <= day && day <= lastDay;

/** The chain knows no time zone, so a change counts for the whole of its day in UTC. */
const findDay = (chainMs: bigint, { aheadMs }: FeeSource): number =>
  Math.floor(Number(chainMs + aheadMs) / DAY_MS);

const addVat = ({ cents, vatPpm }: FeeRate): bigint => cents * (PPM + vatPpm);

/** Undefined if a day has no published rate, or lies ahead. Only a year is charged in advance. */
function listFeeDays(
  { vatPpm }: DocumentLine,
  { fee, point, spans }: FeeBasis,
  { rates, today }: { readonly rates: readonly PublishedRate[]; readonly today: number },
): FeeDay[] | undefined {
  const days: FeeDay[] = [];
  for (const { from, to, cents } of spans) {
    const fitting = rates.filter(
      ({ rate }) =>
        rate.fee === fee &&
        rate.cents === cents &&
        rate.vatPpm === vatPpm &&
        (rate.isPerPoint || point === ''),
    );
    for (const day of countFrom(parseDay(from), parseDay(to) - parseDay(from) + 1)) {
      const found = fitting.find(({ rate }) => covers(rate, day));
      if (found === undefined) return undefined;
      const { per } = found.rate;
      if (day > findPeriod(per === 'year' ? per : 'day', today).lastDay) return undefined;
      const parts = per === 'once' ? PARTS_PER_PERIOD : countFeeParts(per, [day]);
      days.push({ ...found, day, parts });
    }
  }
  return days;
}

/** The fee's highest rate for that day in the list as it stood then, if it had one. */
function findEarlierRate({ rate: own, day }: FeeDay, source: FeeSource): FeeRate | undefined {
  const all = source.rates.filter(
    ({ rate }) =>
      rate.fee === own.fee &&
      rate.per === own.per &&
      (rate.isPerPoint || !own.isPerPoint) &&
      covers(rate, day),
  );
  const known = all.filter(
    ({ publishedMs, withdrawnMs }) =>
      findDay(publishedMs, source) <= day &&
      (withdrawnMs === undefined || findDay(withdrawnMs, source) >= day),
  );
  // A new community enters its fees after the fact. A rate counts until the operator replaces it.
  const [first] = all;
  const initial = all.filter(
    ({ isInitial, publishedMs }) =>
      isInitial &&
      findDay(publishedMs, source) > day &&
      publishedMs < (first?.withdrawnMs ?? Infinity),
  );
  return (known.length > 0 ? known : initial)
    .map(({ rate }) => rate)
    .sort((a, b) => Number(addVat(b) - addVat(a)))[0];
}

function findRaise(
  line: DocumentLine,
  days: readonly FeeDay[],
  { source, currency }: { readonly source: FeeSource; readonly currency: string },
): PriceRaise[] {
  const raised = days.flatMap((day) => {
    const earlier = findEarlierRate(day, source);
    const exact = (addVat(day.rate) - (earlier ? addVat(earlier) : 0n)) * day.parts;
    return exact > 0n ? [{ ...day, earlier, exact }] : [];
  });
  const [first] = raised;
  const all = divHalfAway(sumOf(raised.map(({ exact }) => exact)), PARTS_PER_PERIOD * PPM);
  // An earlier document has named the part of a raise that it billed.
  const isCorrection = line.basis?.billedCents !== undefined;
  const cents = isCorrection && computeLineGross(line) < all ? computeLineGross(line) : all;
  if (first === undefined || cents <= 0n) return [];
  const format = (amount: bigint): string => `${printFixed(amount, 2)} ${currency}`;
  const formatRate = (rate?: FeeRate): string => format(rate ? divHalfAway(addVat(rate), PPM) : 0n);
  const explanation = explain('errors.verify.raisedFee', {
    text: line.text,
    from: formatDay(first.day),
    date: formatDay(findDay(first.publishedMs, source)),
    previous: formatRate(first.earlier),
    price: formatRate(first.rate),
    difference: format(cents),
  });
  return [{ side: 'charges', cents, explanation }];
}

export const computeLineGross = ({ netCents, vatPpm }: DocumentLine): bigint =>
  netCents + divHalfAway(netCents * vatPpm, PPM);

/** Each month or year is rounded as a whole, so a part of one can be a cent off. */
function hasAmount(netCents: bigint, { billedCents = 0n }: FeeBasis, days: readonly FeeDay[]) {
  const exact = sumOf(days.map(({ rate, parts }) => rate.cents * parts));
  const due = divHalfAway(exact, PARTS_PER_PERIOD);
  // Nothing proves `billedCents`, so it may only lower what is due.
  const rounding = days.length > 0 ? 1n : 0n;
  return billedCents >= 0n && magnitude(due - billedCents - netCents) <= rounding;
}

const countBasisDays = ({ spans }: FeeBasis): number =>
  spans.reduce((sum, { from, to }) => sum + Math.max(1, parseDay(to) - parseDay(from) + 1), 0);

/** The proved days must be the printed ones. A correction prints their whole month or year. */
function printsDays(
  { detail, basis }: DocumentLine,
  days: readonly FeeDay[],
  language: Language,
): boolean {
  const [first] = days;
  if (first === undefined || first.rate.per === 'once') return days.length <= 1;
  const all = days.map(({ day }) => day).sort((a, b) => a - b);
  const own = { firstDay: all[0] as number, lastDay: all.at(-1) as number };
  const span = basis?.billedCents === undefined ? own : findPeriod(first.rate.per, own.firstDay);
  const written = spanWritten(language, formatDay(span.firstDay), formatDay(span.lastDay));
  return own.lastDay <= span.lastDay && detail.split(' · ').includes(written);
}

/** Give it only the fees and free lines of a document. */
export function checkFees(document: FeeDocument, source: FeeSource): CheckedFees {
  const { cancels, currency } = document;
  const today = parseDay((cancels ?? document).date);
  const found = { unproved: [] as DocumentLine[], raises: [] as PriceRaise[] };
  const notes: Explanation[] = [];
  const billed = new Set<string>();
  let budget = source.rates.length > 0 ? MAX_FEE_DAYS : -1;
  for (const line of document.lines) {
    const { basis, netCents, detail, text } = line;
    budget -= basis === undefined ? 0 : countBasisDays(basis);
    const days = basis && budget >= 0 && listFeeDays(line, basis, { rates: source.rates, today });
    // A point counts as it is printed, so that no part of its id passes for another point.
    const point = basis?.point && detail.split(' · ')[0];
    const isNew = ({ rate, day }: FeeDay): boolean =>
      billed.size < billed.add(`${rate.fee} ${rate.per === 'once' || day} ${point}`).size;
    const isProved =
      days &&
      point?.endsWith(basis.point) &&
      printsDays(line, days, document.language) &&
      hasAmount(cancels ? -netCents : netCents, basis, days) &&
      days.every(isNew);
    if (!isProved) found.unproved.push(line);
    if (!isProved || cancels !== undefined) continue;
    const raises = findRaise(line, days, { source, currency });
    found.raises.push(...raises);
    const late = days.find((one) => one.isInitial && findDay(one.publishedMs, source) > one.day);
    if (late === undefined || raises.length > 0 || netCents <= 0n) continue;
    const date = formatDay(findDay(late.publishedMs, source));
    notes.push(explain('errors.verify.initialFee', { text, date }));
  }
  return { ...found, notes };
}
