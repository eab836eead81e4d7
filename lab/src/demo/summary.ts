// The summary of a run: energy against the physical bound, bills against the grid alone, rewards,
// and what the chain did; and the checks that say whether the run was right. Pure.
import { sumOf } from '../../../core/src/amount.js';
import { sumGridOnlyIncome } from '../../../core/src/gridOnly.js';
import { DAY_MS } from '../../../core/src/time.js';
import { sumTraded, type Traded } from '../../../core/src/traded.js';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import type { OutboxCounts } from '../../../client/src/agent/outbox.js';
import { quantile } from '../../../client/src/agent/quantile.js';
import type { Auctioneer } from './auctioneers.js';
import type { Collected, SettledLine } from './collect.js';
import type { DeviceLine } from './deviceLines.js';
import type { Duty } from './duty.js';
import type { DemoConfirmation } from './signers.js';
import type { Verification } from './verifiers.js';
import { type EnergySplit, splitEnergy, sumSplits } from './energySplit.js';
import type { FeederSummary } from './feederSummary.js';
import { computePossibleGain, type Gain, summariseGain } from './gain.js';
import { type BidRecord, checkNothingLost, findLostBids, type LostBid } from './lostBids.js';
import { balanceOf, type Profiles, selfSufficiency } from './profiles.js';
import type { RunRecord } from './record.js';
import { createMoneyFormat, describePeriods } from './show.js';
import { energyOf, soldIn, turnoverOf } from './sold.js';
import { type ByCoefficients, shareDay } from './sharing.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Peaks } from './peaks.js';

export interface PeriodLine {
  readonly period: bigint;
  /** Start of delivery, chain ms. */
  readonly startMs: number;
  readonly surplusWh: bigint;
  readonly deficitWh: bigint;
  readonly boundWh: bigint;
  /** Contracts as agreed; in `metered`, the shared energy. */
  readonly tradedWh: bigint;
  readonly split: EnergySplit;
  readonly trades: number;
  /** Bids that homes had, and those that were opened in time. */
  readonly bids: number;
  readonly opened: number;
  /** Mean price, base units per kWh; undefined: no trade. */
  readonly price: bigint | undefined;
  readonly isVoid: boolean;
  /** Homes wanted to bid, and none of them did: the machine was too slow. */
  readonly isWithoutBids: boolean;
  /** The chain says what each home pays for it. */
  readonly isSettled: boolean;
}

/** Money in base units; a bill is what the home pays, below 0 what it gets. */
export interface HomeLine {
  readonly name: string;
  readonly account: string;
  readonly hasPv: boolean;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  readonly boughtWh: bigint;
  readonly soldWh: bigint;
  readonly split: EnergySplit;
  /** In which it traded most; undefined: it traded nothing. */
  readonly bestPeriod: bigint | undefined;
  readonly bill: bigint;
  readonly gridOnly: bigint;
  /** Without a market, shared by coefficients. */
  readonly shared: ByCoefficients;
  readonly reward: bigint;
  /** Bonds of bids that were not opened. */
  readonly forfeited: bigint;
  /** Percent of its load without the grid, alone. */
  readonly selfSufficiency: number;
}

export interface Check {
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
}

/** What only some runs have to tell. */
export interface OfPlaces {
  /** Where one was given. */
  readonly feeder?: FeederSummary | undefined;
  /** Of a neighbourhood with a graph. */
  readonly auctioneers?: readonly Auctioneer[] | undefined;
}

/** What a summary takes from its input unchanged. */
interface Setting extends OfPlaces {
  readonly mechanism: string;
  readonly periodMs: number;
  readonly retail: bigint;
  readonly feedIn: bigint;
  readonly currency: string;
  /** Of the chain's prices. */
  readonly priceDecimals: number;
  readonly rate: number;
  readonly wallSeconds: number;
  readonly verification?: Verification | undefined;
  readonly confirmation?: DemoConfirmation | undefined;
  readonly peaks?: Peaks | undefined;
}

export interface Summary extends Setting {
  readonly source: string;
  /** The largest error of homes that know their future; undefined: they forecast. */
  readonly foresightError: number | undefined;
  /** Whole days of meter readings that the homes had before the run. */
  readonly historyDays: number;
  /** Trade over ties can lift it above what is possible between neighbours. */
  readonly gain: Gain;
  /** How much less the homes and their devices cost than in `metered`; absent: not compared. */
  readonly beyondSharing?: bigint;
  /** How much higher the bills would be without trade over ties. */
  readonly savedByTies: bigint;
  /** The number of homes that were suspended at any time. */
  readonly suspended: number;
  readonly periods: readonly PeriodLine[];
  readonly homes: readonly HomeLine[];
  /** Of validators on the credit of a home. */
  readonly duties: readonly Duty[];
  /** Of homes with a battery or a car. */
  readonly devices: readonly DeviceLine[];
  /** What coefficients would have let neighbours use, Wh. */
  readonly sharedWh: ByCoefficients;
  readonly alone: number;
  readonly community: number;
  readonly blocks: number;
  readonly height: bigint;
  readonly txs: number;
  readonly txPerSecond: number;
  readonly finalityMs: { readonly p50: number; readonly p99: number };
  readonly latenciesMs: readonly number[];
  readonly refused: Readonly<Record<string, number>>;
  readonly lost: number;
  readonly lostKinds: Readonly<Record<string, number>>;
  readonly lostBids: readonly LostBid[];
  readonly roots: Collected['roots'];
  readonly supply: Collected['supply'];
  readonly checks: readonly Check[];
}

export interface SummaryInput extends Setting {
  readonly profiles: Profiles;
  /** What homes really took and gave, where a meter says something else. */
  readonly lived?: Profiles;
  readonly periods: readonly bigint[];
  /** In the order of the homes of the profiles. */
  readonly accounts: readonly string[];
  readonly collected: Collected;
  readonly duties: readonly Duty[];
  readonly devices?: readonly DeviceLine[];
  readonly record: RunRecord;
  readonly counts: OutboxCounts;
  readonly bids: BidRecord;
  /** The number of homes, from the first on, that were asked to default. */
  readonly unreliable?: number | undefined;
  /** How the energy of a trade is paid (settlement 4.1). */
  readonly payment: string;
  /** The market nets import against export (market-metered 4). */
  readonly isNetted?: boolean;
  /** What each home had at the start, base units of money. */
  readonly startBalances: readonly bigint[];
  /** undefined: the homes forecast from their meter readings. */
  readonly forecastError: number | undefined;
  readonly suspended: number;
  /** Homes guess from their meters: they may promise each other more than there then is. */
  readonly isGuessed?: boolean;
  /** How many homes wanted to bid for a period. */
  readonly bidsOf: (period: bigint) => number;
}

const READINGS_TAKEN = 'what the meters showed was accepted';
const ALL_SETTLED = 'every period was settled';

/** Whether the bills can be compared with those of the grid alone. */
export const areBillsKnown = ({ checks }: Pick<Summary, 'checks'>): boolean =>
  checks.every(({ name, ok }) => (name !== READINGS_TAKEN && name !== ALL_SETTLED) || ok);

const PARTIAL: ReadonlySet<string> = new Set(['neighbourhood', 'reputation', 'bilateral']);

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
    checks: checksOf(input, { periods, homes, lostBids }),
  };
}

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

const sumLines = (lines: readonly SettledLine[], direction: keyof Traded): bigint =>
  sumOf(lines.map((line) => sumTraded(line)[direction]));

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

type Lines = Pick<Summary, 'periods' | 'homes' | 'lostBids'>;

const named = (periods: readonly PeriodLine[]): string =>
  describePeriods(periods.map(({ startMs }) => startMs));

function checksOf(input: SummaryInput, lines: Lines): readonly Check[] {
  // Some rules of the neighbourhood leave the marginal pair out, and reputation bounds partners.
  const isGuessed = input.isGuessed === true;
  const isComplete = !isGuessed && input.forecastError === 0 && !PARTIAL.has(input.mechanism);
  // The bound is that of the homes of the demo: nobody knows what others had over or needed.
  const among = { ...lines, periods: lines.periods.filter(({ period }) => isAmong(input, period)) };
  const perfect = isComplete ? [reachesBound(among)] : [];
  return [
    sameRoots(input),
    ...(isGuessed ? [] : [withinBound(among)]),
    ...perfect,
    energyConserved(input),
    moneyConserved(input),
    billsAreBalances(input, lines),
    readingsTaken(input),
    allSettled(lines),
    ...(input.feeder === undefined ? [] : [input.feeder.check]),
    checkNothingLost(lines, input),
  ];
}

/** No home took part that joined the demo from outside. */
const isAmong = ({ collected, accounts }: SummaryInput, period: bigint): boolean =>
  (collected.settled.get(period) ?? []).every(({ account }) => accounts.includes(account));

function sameRoots({ collected }: SummaryInput): Check {
  const distinct = new Set(collected.roots.map(({ stateRoot, hash }) => `${stateRoot}/${hash}`));
  const [first] = collected.roots;
  const ok = distinct.size === 1;
  const detail = ok
    ? `${first?.stateRoot} at height ${collected.height} on ${collected.roots.length} nodes`
    : collected.roots.map(({ name, stateRoot }) => `${name} ${stateRoot}`).join(', ');
  return { name: 'all nodes end with the same state root', ok, detail };
}

function withinBound({ periods }: Lines): Check {
  const beyond = periods.filter(({ tradedWh, boundWh }) => tradedWh > boundWh);
  const ok = beyond.length === 0;
  const detail = ok ? `${periods.length} periods` : `exceeded in ${named(beyond)}`;
  return { name: 'energy traded never exceeds min(surplus, deficit)', ok, detail };
}

/** Of periods whose bids all came in time; what a slow machine missed is named, but no mistake. */
function reachesBound({ periods }: Lines): Check {
  const below = periods.filter((p) => !p.isVoid && p.tradedWh < p.boundWh);
  const wrong = below.filter(({ bids, opened }) => opened >= bids);
  const late = below.filter(({ bids, opened }) => opened < bids);
  const ok = wrong.length === 0;
  const missed = late.length === 0 ? '' : `, except where bids came too late: ${named(late)}`;
  const detail = ok ? `in every period that is not void${missed}` : `below in ${named(wrong)}`;
  return { name: 'energy traded reaches min(surplus, deficit)', ok, detail };
}

/** Sold = bought in each settled period, and what was settled is what the meters counted. */
function energyConserved(input: SummaryInput): Check {
  const { collected, profiles, periods, accounts, periodMs } = input;
  const wrong = periods.filter((period, i) => {
    const lines = collected.settled.get(period) ?? [];
    const metered = lines.filter(({ quality }) => quality === 'metered');
    const asMetered = metered.every((line) => {
      const home = profiles.homes[accounts.indexOf(line.account)];
      if (home === undefined) return true;
      return home.importWh[i] === line.importWh && home.exportWh[i] === line.exportWh;
    });
    return sumLines(lines, 'soldWh') !== sumLines(lines, 'boughtWh') || !asMetered;
  });
  const unsettled = periods.filter((period) => collected.settled.get(period)?.length === 0);
  const substitutes = [...collected.settled.values()]
    .flat()
    .filter(({ quality }) => quality !== 'metered').length;
  const ok = wrong.length === 0;
  const detail = ok
    ? `sold = bought, settled = metered; ${substitutes} substitutes, ${unsettled.length} unsettled`
    : `not in ${describePeriods(wrong.map((period) => Number(period) * periodMs))}`;
  return { name: 'energy is conserved', ok, detail };
}

/** Refusals of readings that come of what the meter shows, not of when it was sent. */
const REFUSED_READINGS = ['READING_IMPLAUSIBLE', 'READING_FALLING', 'READING_CONTRADICTS'];

/** A home whose readings were refused was settled with substitutes: its bill says nothing. */
function readingsTaken({ counts }: SummaryInput): Check {
  const found = REFUSED_READINGS.filter((code) => (counts.refused[code] ?? 0) > 0);
  const detail = found.map((code) => `${code} ${counts.refused[code]}`).join(', ');
  const ok = found.length === 0;
  return { name: READINGS_TAKEN, ok, detail: ok ? 'none refused' : detail };
}

/** Nobody was charged for the energy of a period that was not: bills would look too low. */
function allSettled({ periods }: Lines): Check {
  const open = periods.filter(({ isSettled }) => !isSettled);
  const ok = open.length === 0;
  const detail = ok ? `${periods.length} periods` : `no bill for ${named(open)}`;
  return { name: ALL_SETTLED, ok, detail };
}

function moneyConserved(input: SummaryInput): Check {
  const { issued, redeemed, accounts } = input.collected.supply;
  const { exact } = createMoneyFormat(input);
  const ok = accounts === issued - redeemed;
  const sum = `issued ${exact(issued)} - redeemed ${exact(redeemed)}`;
  const detail = `${sum} = accounts ${exact(accounts)}`;
  return { name: 'money is conserved', ok, detail };
}

/** A home's balance fell by its bill and rose by its grants, to the last unit. */
function billsAreBalances({ collected, startBalances }: SummaryInput, { homes }: Lines): Check {
  const wrong = homes.filter(({ account, bill }, i) => {
    const earned = collected.earned?.get(account) ?? 0n;
    return collected.balances.get(account) !== (startBalances[i] ?? 0n) - bill + earned;
  });
  const ok = wrong.length === 0;
  const detail = ok ? `${homes.length} homes` : wrong.map(({ name }) => name).join(', ');
  return { name: 'balances moved by the bills', ok, detail };
}
