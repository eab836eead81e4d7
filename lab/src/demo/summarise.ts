// Computes the summary of a run from what the chain and the homes recorded. Pure.
import { sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { sumGridOnlyIncome } from '../../../core/src/gridOnly.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import { quantile } from '../../../client/src/agent/quantile.js';
import type { Collected, SettledLine } from './collect.js';
import { compareCosts, type HomeCosts } from './costs.js';
import { type EnergySplit, splitEnergy, sumSplits } from './energySplit.js';
import { computePossibleGain, summariseGain } from './gain.js';
import { findLostBids, type LostBid } from './lostBids.js';
import { balanceOf, selfSufficiency } from './profiles.js';
import { energyOf, soldIn, turnoverOf } from './sold.js';
import { shareDay } from './sharing.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { checksOf } from './checks.js';
import {
  type HomeLine,
  type PeriodLine,
  type Summary,
  type SummaryInput,
  sumLines,
} from './summary.js';

export function summarise(input: SummaryInput): Summary {
  const { profiles, collected, record, counts } = input;
  const own = selfSufficiency(input.lived ?? profiles);
  const periods = input.periods.map((period, i) => periodLine(input, period, i));
  const { bills, usedWh: sharedWh } = shareDay(profiles, input);
  const homes = input.accounts.map((_, i) => ({
    ...homeLine(input, i, own.homes[i] ?? 0),
    shared: bills[i] ?? { static: 0n, dynamic: 0n },
  }));
  const { latenciesMs } = counts;
  const historyPeriods = Math.max(
    ...profiles.homes.map(({ before }) => before?.importWh.length ?? 0),
  );
  const possible = computePossibleGain(profiles, () => input);
  const lostBids = listLostBids(input, periods);
  return {
    source: profiles.source,
    mechanism: input.mechanism,
    periodMs: input.periodMs,
    retail: input.retail,
    feedIn: input.feedIn,
    currency: input.currency,
    rate: input.rate,
    priceDecimals: input.priceDecimals,
    wallSeconds: input.wallSeconds,
    foresightError: input.forecastError,
    historyDays: Math.floor((historyPeriods * input.periodMs) / DAY_MS),
    gain: summariseGain(
      homes.map(({ gridOnly, bill }) => gridOnly - bill),
      possible,
      sumOf(homes.map(({ reward }) => reward)),
    ),
    savedByTies: computeTieSaving(input, sumOf(homes.map(({ gridOnly }) => gridOnly)) - possible),
    suspended: input.suspended,
    periods,
    homes,
    duties: input.duties,
    verification: input.verification,
    confirmation: input.confirmation,
    peaks: input.peaks,
    devices: input.devices ?? [],
    feeder: input.feeder,
    auctioneers: input.auctioneers,
    sharedWh,
    alone: own.alone,
    community: own.community,
    blocks: record.blocks,
    height: collected.height,
    txs: record.txs,
    txPerSecond: record.txs / Math.max(1, input.wallSeconds),
    finalityMs: { p50: quantile(latenciesMs, 0.5), p99: quantile(latenciesMs, 0.99) },
    latenciesMs,
    refused: counts.refused,
    lost: counts.lost,
    lostKinds: counts.lostKinds,
    lostBids,
    roots: collected.roots,
    supply: collected.supply,
    costs: listCosts(input, homes),
    checks: checksOf(input, { periods, homes, lostBids }),
  };
}

const listCosts = (input: SummaryInput, homes: readonly HomeLine[]): readonly HomeCosts[] =>
  (
    input.alone ?? input.profiles.homes.map(({ importWh, exportWh }) => ({ importWh, exportWh }))
  ).map((alone, i) => {
    const { name, bill } = present(homes[i], 'a home has an account');
    return compareCosts(
      { bill, alone, devices: input.devices?.find(({ home }) => home === name) },
      input,
    );
  });

/**
 * Without ties, residual sharing leaves only the region's net flow to the grid, at `netCost`. Money
 * between neighbours cancels out, so the saving is that cost less what left the region.
 */
function computeTieSaving({ collected, accounts }: SummaryInput, netCost: bigint): bigint {
  const { tied = [], settled } = collected;
  if (tied.length === 0) return 0n;
  const lines = [...settled.values()].flat().filter(({ account }) => accounts.includes(account));
  const grid = sumOf(lines.map(({ gridCharge, gridCredit }) => gridCharge - gridCredit));
  return netCost - grid - sumOf(tied.map(({ paid }) => paid));
}

/** Sums the settled energy of some accounts in some periods. */
function sumSettled(
  { collected, mechanism, retail, feedIn }: SummaryInput,
  periods: readonly bigint[],
  accounts: readonly string[],
): EnergySplit {
  const isMetered = hasTrait(mechanism, 'sharesByMeter');
  const split = (period: bigint, line: SettledLine): EnergySplit => {
    const tie = collected.tied?.find(
      (one) => one.period === period && one.account === line.account,
    );
    return splitEnergy(line, { retail, feedIn, isMetered, tiedWh: tie?.boughtWh });
  };
  return sumSplits(
    periods.flatMap((period) =>
      (collected.settled.get(period) ?? [])
        .filter(({ account }) => accounts.includes(account))
        .map((line) => split(period, line)),
    ),
  );
}

const newsOf = (input: SummaryInput, period: bigint): PeriodNews | undefined =>
  input.collected.periods.get(period);

function periodLine(input: SummaryInput, period: bigint, index: number): PeriodLine {
  const news = newsOf(input, period);
  const trades = news?.trades ?? [];
  const { energyWh: tradedWh, price } = soldIn({ trades, shared: news?.shared });
  return {
    period,
    startMs: Number(period) * input.periodMs,
    ...balanceOf(input.profiles, index),
    tradedWh,
    split: sumSettled(input, [period], input.accounts),
    trades: trades.length,
    bids: input.bidsOf(period),
    opened: openedOf(input.mechanism, news),
    price,
    isVoid: news?.isVoid ?? false,
    isWithoutBids: isWithoutBids(input, period),
    isSettled: (input.collected.settled.get(period)?.length ?? 0) > 0,
  };
}

function listLostBids(input: SummaryInput, periods: readonly PeriodLine[]): readonly LostBid[] {
  const names = input.profiles.homes.map(({ name }) => name);
  const outcomes = periods.map(({ period, startMs, isVoid, bids }) => {
    const unopened = newsOf(input, period)?.unopened ?? [];
    const unrevealed = unopened.flatMap((account) => names[input.accounts.indexOf(account)] ?? []);
    return { startMs, isVoid, bids, unrevealed };
  });
  return findLostBids(input.bids, outcomes, { homes: names, mechanism: input.mechanism });
}

/** What two agree on is no bid. */
const isWithoutBids = (input: SummaryInput, period: bigint): boolean =>
  !hasTrait(input.mechanism, 'negotiatesContracts') &&
  input.bidsOf(period) > 0 &&
  (newsOf(input, period)?.sealed ?? 0) === 0;

/** Bids that stood in the market; of those who agree in pairs, who has a contract. */
function openedOf(mechanism: string, news: PeriodNews | undefined): number {
  if (hasTrait(mechanism, 'negotiatesContracts'))
    return new Set(news?.trades?.flatMap(({ seller, buyer }) => [seller, buyer])).size;
  return (hasTrait(mechanism, 'sealsBids') ? news?.revealed : news?.sealed) ?? 0;
}

function homeLine(
  input: SummaryInput,
  index: number,
  selfSufficient: number,
): Omit<HomeLine, 'shared'> {
  const { profiles, accounts, collected } = input;
  const profile = profiles.homes[index];
  const account = accounts[index] ?? '';
  const all = input.periods.flatMap((period) => newsOf(input, period)?.trades ?? []);
  const bought = all.filter(({ buyer }) => buyer === account);
  const sold = all.filter(({ seller }) => seller === account);
  const lines = [...collected.settled.values()].flatMap((of) =>
    of.filter((line) => line.account === account),
  );
  const reward = sumOf(lines.map((line) => line.reward));
  const forfeited = collected.forfeits?.get(account) ?? 0n;
  const conduct = sumOf(lines.map((line) => line.conduct));
  const prepaid = input.payment === 'contract' ? turnoverOf(bought) - turnoverOf(sold) : 0n;
  const energyBill = prepaid - sumOf(lines.map((line) => line.energyMoney));
  const grid = sumOf(lines.map((line) => line.gridCharge - line.gridCredit));
  const isMetered = hasTrait(input.mechanism, 'sharesByMeter');
  const importWh = sumOf(profile?.importWh ?? []);
  const exportWh = sumOf(profile?.exportWh ?? []);
  const tied = (collected.tied ?? []).filter((line) => line.account === account);
  const bill =
    energyBill + grid - reward - conduct + forfeited + sumOf(tied.map(({ paid }) => paid));
  return {
    name: profile?.name ?? '',
    account,
    hasPv: profile?.hasPv ?? false,
    importWh,
    exportWh,
    // Where nobody bids, settlement alone says who shared how much.
    boughtWh: isMetered ? sumLines(lines, 'boughtWh') : energyOf(bought),
    soldWh: isMetered ? sumLines(lines, 'soldWh') : energyOf(sold),
    split: sumSettled(input, input.periods, [account]),
    bestPeriod: bestOf(collected.settled, account),
    bill,
    gridOnly: profile === undefined ? 0n : -sumGridOnlyIncome(profile, () => input),
    reward,
    forfeited,
    selfSufficiency: selfSufficient,
  };
}

function bestOf(settled: Collected['settled'], account: string): bigint | undefined {
  const traded = [...settled].map(([period, lines]) => ({
    period,
    wh: lines.find((line) => line.account === account)?.tradedWh ?? 0n,
  }));
  const [best] = traded.sort((a, b) => Number(b.wh - a.wh));
  return best === undefined || best.wh === 0n ? undefined : best.period;
}
