// What every home checks in a tally: that its energy and its bids are in it, and that its share and
// its trades follow from it (confirmation 6.1).
import { type PeriodIndex, type Price, sumOf } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { applyNetting } from '../../../core/src/gridOnly.js';
import type { AccountId } from '../../../core/src/ids.js';
import { wheelingOf } from '../../../core/src/markets.js';
import { hasPool, hasTrait } from '../../../core/src/mechanismTraits.js';
import { splitTraded } from '../../../core/src/traded.js';
import { halfCost } from '../../../market/src/settle/rules.js';
import { CLEAR_AGAIN } from '../../../market/src/tally/books.js';
import {
  pieceField,
  type TallyOrder,
  tallyOrderField,
  type Withheld,
  withheldField,
} from '../../../market/src/tally/items.js';
import {
  computeOwnShare,
  isWithinLimits,
  type PoolSides,
  SIDES,
} from '../../../market/src/tally/pool.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import type { Tally } from '../../../state/src/confirmation/tables.js';
import { hasRights } from '../../../state/src/markets/bilateral/sellOn.js';
import { limitsAt } from '../../../state/src/markets/metered/limits.js';
import { LIMITS } from '../../../state/src/markets/metered/tables.js';
import { compareExactly, type Difference, joinReports, type Report } from '../audit/difference.js';
import { markOwn } from '../audit/own.js';
import type { OwnOrders } from '../audit/ownNotes.js';
import { computeOwnRest, type SettledPeriod, sumContracts } from '../audit/record.js';
import { sumPieces } from './checkWhole.js';
import type { TallyItems } from './items.js';

export interface OwnTally {
  readonly leaves: Leaves;
  readonly account: AccountId;
  readonly period: PeriodIndex;
  readonly settled: SettledPeriod;
  readonly tally: Tally;
  readonly items: TallyItems;
  /** Absent if the home's notes may be incomplete. */
  readonly orders: OwnOrders | undefined;
}

/** What the home had for the pool; undefined where later events have changed that rest. */
function computePooled(settled: SettledPeriod): PoolSides | undefined {
  const { market, record, first, tied } = settled;
  const isMetered = hasTrait(market.mechanism, 'sharesByMeter');
  if (!isMetered && (record.version > 1 || tied !== undefined)) return undefined;
  const { drawnWh, fedWh } = computeOwnRest({ ...settled, record: first });
  const energy = isMetered ? first : { importWh: drawnWh, exportWh: fedWh };
  const { importWh, exportWh } = applyNetting(energy, market.params.netting);
  return { sell: exportWh, buy: importWh };
}

/** A suspension, an empty account or a failed tie leave no trace in a later state. */
function judgeWithheld(own: OwnTally, { side, reason }: Withheld): 'lawful' | 'claimed' | 'false' {
  const { leaves, account, period, settled } = own;
  const { market, first } = settled;
  if (reason === 'barred') return first.quality === 'substitute' ? 'lawful' : 'claimed';
  if (reason === 'tie') return settled.tied ? 'lawful' : 'claimed';
  if (reason === 'funds') return side === 'buy' ? 'claimed' : 'false';
  const newest = leaves.read(LIMITS, { market: market.id, account })?.terms.at(-1);
  if ((newest?.fromPeriod ?? 0n) > period || hasTrait(market.mechanism, 'takesDsoPrices'))
    return 'lawful';
  const prices = { price: market.params.price as Price, wheeling: wheelingOf(market) as Price };
  return isWithinLimits(limitsAt(leaves.read, market, { account, period }), side, prices)
    ? 'false'
    : 'lawful';
}

function checkShare({ settled, tally }: OwnTally, brought: PoolSides): Partial<Report> {
  const { market, first } = settled;
  const all = tally.pool ?? { sell: 0n, buy: 0n, isAdjusted: false };
  const beyond = SIDES.flatMap((side) =>
    brought[side] > all[side] ? compareExactly('poolWh', brought[side], all[side]) : [],
  );
  if (beyond.length > 0) return { differences: beyond };
  const traded = hasTrait(market.mechanism, 'sharesByMeter') ? splitTraded(first) : first.shared;
  const found = { sell: traded?.soldWh ?? 0n, buy: traded?.boughtWh ?? 0n };
  const expected = computeOwnShare(brought, all);
  const differences = SIDES.flatMap((side) => {
    const gapWh = found[side] - expected[side];
    return gapWh >= -1n && gapWh <= 1n
      ? []
      : compareExactly('sharedWh', expected[side], found[side]);
  });
  return all.isAdjusted && differences.length > 0 ? { omissions: ['share'] } : { differences };
}

function checkPool(own: OwnTally): Partial<Report> {
  const { settled, items } = own;
  if (!hasPool(settled.market)) return {};
  const pieces = items.readOwn('pool', pieceField);
  const brought = { sell: sumPieces(pieces, 'sell'), buy: sumPieces(pieces, 'buy') };
  const withheld = items.readOwn('withheld', withheldField);
  const verdicts = withheld.map((one) => judgeWithheld(own, one));
  const excused = withheld.filter((_, i) => verdicts[i] !== 'false');
  const pooled = withheld.some(({ reason }) => reason === 'tie')
    ? undefined
    : computePooled(settled);
  const differences = SIDES.flatMap((side) =>
    pooled
      ? compareExactly('pooledWh', pooled[side], brought[side] + sumPieces(excused, side))
      : [],
  );
  const omissions = verdicts.includes('claimed') ? (['share'] as const) : [];
  return joinReports([{ differences, omissions }, checkShare(own, brought)]);
}

/** Each order in the tally must be one that the home has signed, and must be all of it. */
function compareWithNotes(book: readonly TallyOrder[], notes: OwnOrders): Difference[] {
  const { bids, unlimited, undone = [] } = notes;
  // A trade on one side withdraws the orders on the other.
  const mayShrink = undone.includes('withdrawal') || new Set(bids.map(({ side }) => side)).size > 1;
  return book.flatMap((order): Difference[] => {
    const { side, price, energyWh, type, changes } = order;
    const same = bids.filter((one) => one.side === side && (one.type ?? '') === type);
    const hasAnyPrice = unlimited.includes('price') && undone.includes('withdrawal');
    const priced = same.filter((one) => one.price === price || hasAnyPrice);
    const [nearest] = [...priced, ...same];
    if (nearest === undefined) return compareExactly('bidWh', 0n, energyWh);
    if (priced.length === 0) return compareExactly('price', nearest.price, price);
    if (mayShrink) return [];
    if (changes.some((one) => one.energyWh === 0n)) return compareExactly('bidWh', energyWh, 0n);
    const isWhole = priced.some((one) => one.energyWh === energyWh);
    return isWhole ? [] : compareExactly('bidWh', nearest.energyWh, energyWh);
  });
}

function checkOrders({ settled, items, orders }: OwnTally): Partial<Report> {
  const { market, position, contracts } = settled;
  if (CLEAR_AGAIN[market.mechanism] === undefined) return {};
  const [book, round2] = [
    items.readOwn('book', tallyOrderField),
    items.readOwn('round2', tallyOrderField),
  ];
  const sum = (of: readonly TallyOrder[], field: 'energyWh' | 'tradedWh' | 'amount'): bigint =>
    sumOf(of.map((one) => one[field]));
  const matched = contracts.filter(({ isNegotiated }) => !isNegotiated);
  const negotiatedWh = sumContracts(contracts, (one) => (one.isNegotiated ? one.energyWh : 0n));
  const isOut = position === undefined || ['VOID', 'NOT_REVEALED'].includes(position.outcome);
  // A void auction has no book.
  const declaredWh = isOut || !items.has('book') ? 0n : position.declaredWh - negotiatedWh;
  const leftWh = items.has('round2') ? sum(book, 'energyWh') - sum(book, 'tradedWh') : 0n;
  const differences = [
    ...(declaredWh > sum(book, 'energyWh')
      ? compareExactly('bidWh', declaredWh, sum(book, 'energyWh'))
      : []),
    ...compareExactly('bidWh', leftWh, sum(round2, 'energyWh')),
    ...compareExactly(
      'clearedWh',
      sum([...book, ...round2], 'tradedWh'),
      sumContracts(matched, (one) => one.energyWh),
    ),
    ...compareExactly(
      'clearedMoney',
      sum([...book, ...round2], 'amount'),
      sumContracts(matched, (one) => halfCost(one.energyWh, one.priceTwice)),
    ),
  ];
  const isNoted =
    orders !== undefined && (position === undefined || orders.ids.includes(toHex(position.order)));
  const mayHaveResold =
    hasRights(market) &&
    (!isNoted ||
      orders.undone?.includes('resale') === true ||
      contracts.some(({ isResold, side }) => isResold && side === 'buy'));
  if (differences.length > 0 && mayHaveResold) return { omissions: ['order'] };
  // Only the home's notes say that it has resold nothing.
  if (differences.length > 0)
    return { differences: hasRights(market) ? markOwn(differences) : differences };
  if (!isNoted) return book.length > 0 ? { omissions: ['order'] } : {};
  return { differences: markOwn(compareWithNotes(book, orders)) };
}

export const checkOwnItems = (own: OwnTally): Report =>
  joinReports([checkPool(own), checkOrders(own)]);
