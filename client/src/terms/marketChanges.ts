// Words what has changed in the markets between two snapshots as notices: parameters that are
// approved or withdrawn, markets that open or close, and a move of the home's own meter.
import { parseDecimal } from '../../../core/src/decimal.js';
import { MARKET_PARAMS, type MarketConfig } from '../../../core/src/markets.js';
import type { MarketTerms } from '../../../core/src/marketTerms.js';
import { type Difference, listDifferences } from '../../../state/src/changes/differences.js';
import type { Notice, NoticeValue } from '../notices/notices.js';
import {
  concerns,
  findSchedule,
  findTerms,
  listTurningPoints,
  type Schedule,
  type TermsSnapshot,
} from './snapshot.js';

export type Announcement = Pick<Notice, 'kind' | 'subject' | 'values'>;

export interface Comparison {
  readonly old: TermsSnapshot;
  readonly next: TermsSnapshot;
  readonly nowMs: bigint;
  readonly priceDecimals: number;
}

interface MarketChange {
  readonly cause: 'approved' | 'withdrawn' | 'moved' | 'ended' | 'opens' | 'closes';
  readonly market: string;
  readonly fromMs: bigint;
  readonly differences: readonly Difference[];
}

export const asText = (value: string | number | bigint): NoticeValue => ({
  unit: 'text',
  value: `${value}`,
});
export const asTime = (ms: bigint): NoticeValue => ({ unit: 'time', value: `${ms}` });

export const formatDifferences = (differences: readonly Difference[]): string =>
  differences
    .map(({ name, before, after }) => `${name} ${before || '–'} → ${after || '–'}`)
    .join('; ');

/** These have a sentence of their own; the others are listed by the names of their parameters. */
const PRICES = ['retail', 'feedIn', 'price'];
/** Two markets can differ in dozens of parameters, so a move names only prices and fees. */
const PRICES_AND_FEES = Object.values(MARKET_PARAMS)
  .filter(({ kind }) => ['price', 'money', 'tariffs'].includes(kind))
  .map(({ file }) => file);

function createAnnouncement(change: MarketChange, decimals: number): Announcement {
  const { cause, market, fromMs, differences } = change;
  const asPrice = (text = '0'): NoticeValue => ({
    unit: 'price',
    value: `${parseDecimal(text, { field: 'price', decimals })}`,
  });
  const prices = PRICES.flatMap((name) => {
    const found = differences.find((one) => one.name === name);
    return [
      [`${name}Changes`, asText(found ? 'yes' : 'no')],
      [`${name}Before`, asPrice(found?.before)],
      [name, asPrice(found?.after)],
    ];
  });
  const others = formatDifferences(differences.filter(({ name }) => !PRICES.includes(name)));
  return {
    kind: 'marketTerms',
    values: {
      cause: asText(cause),
      market: asText(market),
      from: asTime(fromMs),
      others: asText(others || 'none'),
      ...Object.fromEntries(prices),
    },
  };
}

function compareSchedules(old: Schedule, next: Schedule, given: Comparison): MarketChange[] {
  const { market: config } = next[0];
  const market = config.id;
  const isOwn = given.next.meters !== undefined && concerns(config, given.next.market);
  const compare = (before: MarketTerms, after: MarketTerms): readonly Difference[] =>
    listDifferences(before.market, after.market, given.priceDecimals);
  return listTurningPoints(old, next, given.nowMs).flatMap((timeMs, i): MarketChange[] => {
    const [planned, actual] = [findTerms(old, timeMs), findTerms(next, timeMs)];
    const { fromMs } = actual;
    if (actual.closed && !planned.closed && fromMs === timeMs)
      return [{ cause: 'closes', market, fromMs, differences: [] }];
    if (!isOwn) return [];
    const revised = compare(planned, actual);
    if (i === 0)
      return revised.length > 0
        ? [{ cause: 'approved', market, fromMs, differences: revised }]
        : [];
    if (fromMs !== timeMs) {
      const isLost = revised.length > 0 || planned.closed !== actual.closed;
      return isLost ? [{ cause: 'withdrawn', market, fromMs: timeMs, differences: revised }] : [];
    }
    const isKnown = planned.fromMs === timeMs;
    const differences = isKnown ? revised : compare(findTerms(next, timeMs - 1n), actual);
    return differences.length > 0 ? [{ cause: 'approved', market, fromMs, differences }] : [];
  });
}

function findMove({ old, next, nowMs: fromMs, priceDecimals }: Comparison): MarketChange[] {
  const { market } = next;
  if (old.meters !== undefined && next.meters === undefined)
    return [{ cause: 'ended', market, fromMs, differences: [] }];
  const findConfig = (id: string): MarketConfig | undefined => {
    const schedule = findSchedule(next.schedules, id);
    return schedule && findTerms(schedule, fromMs).market;
  };
  const [before, after] = [findConfig(old.market), findConfig(market)];
  if (old.market === market || before === undefined || after === undefined) return [];
  const differences = listDifferences(before, after, priceDecimals).filter(({ name }) =>
    PRICES_AND_FEES.includes(name),
  );
  return [{ cause: 'moved', market, fromMs, differences }];
}

export function announceMarkets(given: Comparison): Announcement[] {
  const changes = given.next.schedules.flatMap((next): MarketChange[] => {
    const market = next[0].market.id;
    const old = findSchedule(given.old.schedules, market);
    if (old !== undefined) return compareSchedules(old, next, given);
    const { fromMs } = next.find(({ closed }) => !closed) ?? next[0];
    return [{ cause: 'opens', market, fromMs, differences: [] }];
  });
  return [...findMove(given), ...changes].map((one) =>
    createAnnouncement(one, given.priceDecimals),
  );
}
