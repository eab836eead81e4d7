// Finds tariffs that changed to a member's cost after their days began, and prices those days again
// as they stood (docs/households/sharing-bill.md).
import { divHalfAway, sumOf } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { SHARING_PRICE_DECIMALS } from '../../../core/src/sharingTariff.js';
import { DAY_MS } from '../../../core/src/time.js';
import { findTariff, type Invoice, type InvoiceLine } from '../../../market/src/sharing/invoice.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { BilledState } from './bill.js';
import type { BillBooks, BookDay } from './books.js';
import { findLocalDay, formatDay } from './calendar.js';
import { readIndexes, readRun, readTariffs } from './leaves.js';
import { computeState } from './revision.js';

/** `busbar setup` publishes one price, and the operator then adds VAT, time bands or groups. */
const SETUP_MS = BigInt(14 * DAY_MS);

type Side = 'charges' | 'credits';

export interface PriceRaise {
  readonly side: Side;
  /** What it costs the member, with VAT; 0 if the earlier tariff cannot price these days. */
  readonly cents: bigint;
  readonly explanation: Explanation;
}

type Tariff = ReturnType<typeof readTariffs>[number];

/** What one run bills a member, with the days that it committed. */
interface Billed {
  readonly run: number;
  readonly state: Pick<BilledState, 'tariffs' | 'vatDays' | 'points'>;
  readonly days: readonly BookDay[];
  /** Of a correction: how many versions priced what it corrects. */
  readonly billedTariffs?: number | undefined;
}

/** Days that one version has priced in place of another. */
interface Change {
  readonly now: Tariff;
  readonly earlier: Tariff;
  readonly days: BookDay[];
}

function listChanges({ bill, leaves, key }: BillBooks, billed: Billed): Change[] {
  const { run, state, billedTariffs = 0 } = billed;
  const tariffs = readTariffs(leaves, { market: key.market, run }, Number(state.tariffs));
  const { publishedTariffs } = readRun(leaves, { market: key.market, run });
  const setupEndMs = (tariffs[0]?.publishedMs ?? 0n) + SETUP_MS;
  const changes: Change[] = [];
  for (const day of billed.days) {
    const { day: number, startMs } = day.calendar;
    const isInTime = (one: Tariff): boolean => one.publishedMs + BigInt(bill.aheadMs) <= startMs;
    // A day that began without a price gets its first one when its run is closed.
    const hadPrice = tariffs.some((one) => one.fromDay <= number && isInTime(one));
    const isKnown = (one: Tariff): boolean =>
      !hadPrice || isInTime(one) || one.publishedMs <= setupEndMs;
    const known = tariffs.filter(
      (one, i) => i < billedTariffs || (i < publishedTariffs && isKnown(one)),
    );
    const [now, earlier] = [findTariff(tariffs, number), findTariff(known, number)];
    if (now === earlier) continue;
    const change = changes.find((one) => one.now === now && one.earlier === earlier);
    if (change === undefined) changes.push({ now, earlier, days: [day] });
    else change.days.push(day);
  }
  return changes;
}

const findSide = ({ kind }: InvoiceLine): Side => (kind.endsWith('sold') ? 'credits' : 'charges');

/** The side's total with VAT, and its mean price for a kWh before VAT. */
function sumSide({ lines, vatLines }: Invoice, side: Side): { cents: bigint; price: bigint } {
  const own = lines.filter((line) => findSide(line) === side);
  const vat = vatLines.filter(({ on }) => on === side);
  const shared = own.filter(({ kind }) => kind === 'bought' || kind === 'sold');
  const microKwh = sumOf(shared.map(({ quantity }) => quantity));
  const exact = sumOf(shared.map(({ amount }) => (side === 'credits' ? -amount : amount)));
  return {
    cents: sumOf([...own, ...vat].map(({ cents }) => cents)),
    price: microKwh > 0n ? divHalfAway(exact, microKwh) : 0n,
  };
}

/** A member of a group that the earlier version lacks had the prices of its first group. */
function addGroups(earlier: Tariff, now: Tariff): Tariff {
  const groups = now.groups.flatMap(({ number }) => {
    const group = earlier.groups.find((one) => one.number === number) ?? earlier.groups[0];
    return group === undefined ? [] : [{ ...group, number }];
  });
  return { ...earlier, groups };
}

function priceChange(books: BillBooks, { run, state }: Billed, change: Change): PriceRaise[] {
  const { bill, leaves, key } = books;
  const { now, earlier, days } = change;
  const includesLater = bill.invoice.kind !== 'invoice';
  const indexes = readIndexes(leaves, { market: key.market, run }, { includesLater });
  const price = (tariff: Tariff): Invoice =>
    computeState({ ...state, tariffs: '1' }, { tariffs: [tariff], indexes, days });
  const publishedMs = Number(now.publishedMs + BigInt(bill.aheadMs));
  const dates = {
    from: formatDay(days[0]?.calendar.day ?? 0),
    to: formatDay(days.at(-1)?.calendar.day ?? 0),
    date: formatDay(findLocalDay(books.run.zone, publishedMs)),
  };
  let invoices: readonly [Invoice, Invoice];
  try {
    invoices = [price(addGroups(earlier, now)), price(now)];
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const explanation = explain('errors.verify.replacedTariff', dates);
    return (['charges', 'credits'] as const).map((side) => ({ side, cents: 0n, explanation }));
  }
  const { currency } = bill.invoice;
  const formatCents = (cents: bigint): string => `${printFixed(cents, 2)} ${currency}`;
  const formatPrice = (units: bigint): string =>
    units % 1000n === 0n
      ? formatCents(units / 1000n)
      : `${printMinimal(units, SHARING_PRICE_DECIMALS)} ${currency}`;
  return (['charges', 'credits'] as const).flatMap((side): PriceRaise[] => {
    const [before, after] = [sumSide(invoices[0], side), sumSide(invoices[1], side)];
    const cents = after.cents - before.cents;
    if (cents <= 0n) return [];
    const sign = side === 'charges' ? 1n : -1n;
    const explanation = explain('errors.verify.raisedPrice', {
      ...dates,
      change: sign * (after.price - before.price) > 0n ? side : 'other',
      previous: formatPrice(before.price),
      price: formatPrice(after.price),
      before: formatCents(sign * before.cents),
      difference: formatCents(cents),
    });
    return [{ side, cents, explanation }];
  });
}

/** For a bill without faults. `opened` has the committed days of each run that it bills. */
export function listRaises(
  books: BillBooks,
  opened: readonly Pick<Billed, 'run' | 'days'>[],
): PriceRaise[] {
  const { points, vatDays, member, from, revisions } = books.bill.invoice;
  const whole = {
    tariffs: String(books.run.publishedTariffs),
    vatDays: vatDays ?? [{ from, vat: member.vat }],
    points,
  };
  return opened.flatMap(({ run, days }) => {
    const revision = revisions?.find((one) => Number(one.run) === run);
    const state = revision?.after ?? whole;
    const billed = { run, days, state, billedTariffs: Number(revision?.before?.tariffs ?? 0) };
    return listChanges(books, billed).flatMap((change) => priceChange(books, billed, change));
  });
}

const RAISE_REASONS: readonly string[] = ['errors.verify.raisedPrice', 'errors.verify.raisedFee'];

export const isRaise = ({ reason }: Explanation): boolean => RAISE_REASONS.includes(reason);
