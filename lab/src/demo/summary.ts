// The summary of a run: energy against the physical bound, bills against the grid alone, rewards,
// and what the chain did.
import { sumOf } from '../../../core/src/amount.js';
import { sumTraded, type Traded } from '../../../core/src/traded.js';
import type { OutboxCounts } from '../../../client/src/agent/outbox.js';
import type { Auctioneer } from './auctioneers.js';
import type { Collected, SettledLine } from './collect.js';
import type { HomeCosts } from './costs.js';
import type { Alone } from './gridAlone.js';
import type { DeviceLine } from './deviceLines.js';
import type { Duty } from './duty.js';
import type { DemoConfirmation } from './signers.js';
import type { Verification } from './verifiers.js';
import type { EnergySplit } from './energySplit.js';
import type { FeederSummary } from './feederSummary.js';
import type { Gain } from './gain.js';
import type { BidRecord, LostBid } from './lostBids.js';
import type { Profiles } from './profiles.js';
import type { RunRecord } from './record.js';
import type { ByCoefficients } from './sharing.js';
import type { Story } from './papers/story.js';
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
  /** In the order of the homes. */
  readonly costs: readonly HomeCosts[];
  readonly checks: readonly Check[];
  readonly paper?: Story;
}

export interface SummaryInput extends Setting {
  readonly profiles: Profiles;
  /** What homes really took and gave, where a meter says something else. */
  readonly lived?: Profiles;
  /** How each home would have lived without neighbours; absent: as it did. */
  readonly alone?: readonly Alone[];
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

export const READINGS_TAKEN = 'what the meters showed was accepted';
export const ALL_SETTLED = 'every period was settled';

/** Whether the bills can be compared with those of the grid alone. */
export const areBillsKnown = ({ checks }: Pick<Summary, 'checks'>): boolean =>
  checks.every(({ name, ok }) => (name !== READINGS_TAKEN && name !== ALL_SETTLED) || ok);

export const sumLines = (lines: readonly SettledLine[], direction: keyof Traded): bigint =>
  sumOf(lines.map((line) => sumTraded(line)[direction]));
