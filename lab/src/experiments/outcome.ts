// What a run came to, period by period and home by home, by the trades and bills of its chain.
import { largest, least, sumOf } from '../../../core/src/amount.js';
import { applyNetting, extractGridTerms, type GridTerms } from '../../../core/src/gridOnly.js';
import { pricedAt } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { allocate } from '../../../market/src/settle/allocate.js';
import { deviceLinesOf, computeDeviceCost } from '../demo/deviceLines.js';
import { type EnergySplit, splitEnergy, sumSplits } from '../demo/energySplit.js';
import { computePossibleGain, type Gain, summariseGain } from '../demo/gain.js';
import { balanceOf } from '../demo/profiles.js';
import { soldIn } from '../demo/sold.js';
import type { SettledPeriod, Traded } from './trade.js';
import { simulateGridAlone } from '../demo/gridAlone.js';
import { computePeaks, type Peaks } from '../demo/peaks.js';

export interface PeriodOutcome {
  readonly startMs: number;
  /** The most that neighbours could have sold each other, by their meters. */
  readonly possibleWh: bigint;
  readonly tradedWh: bigint;
  /** What the meters confirm between neighbours, by contract or shared. */
  readonly deliveredWh: bigint;
  /** The part of `deliveredWh` that was agreed before delivery. */
  readonly byContractWh: bigint;
  /** Of all homes, as it was billed. */
  readonly split: EnergySplit;
  /** Mean, base units per kWh; undefined: nothing was traded. */
  readonly price: bigint | undefined;
}

/** Money in base units; what a home pays is above 0. */
export interface HomeOutcome {
  readonly name: string;
  /** At the end of the run. */
  readonly credit: number;
  readonly soldWh: bigint;
  readonly boughtWh: bigint;
  readonly bill: bigint;
  /** Of the same readings. */
  readonly gridOnly: bigint;
  /** Of its battery: no bill has it. */
  readonly wear: bigint;
  /** Of its generator: no bill has it either. */
  readonly fuel: bigint;
  /** What its battery holds at the end beyond what it began with: paid for, but not used yet. */
  readonly storedWh: bigint;
  /** The bill with wear and fuel, less the stored energy at the feed-in price. */
  readonly cost: bigint;
}

export interface Outcome extends Pick<Traded, 'priceDecimals' | 'suspended' | 'counts'> {
  readonly periodMs: number;
  readonly gain: Gain;
  readonly peaks: Peaks;
  readonly hasDevices: boolean;
  readonly periods: readonly PeriodOutcome[];
  readonly homes: readonly HomeOutcome[];
}

export function outcomeOf(traded: Traded): Outcome {
  const { market, homes, periods, priceDecimals, suspended, counts } = traded;
  const { metered } = homes;
  const places = new Map(homes.all.map(({ wallet }, i) => [wallet.account, i]));
  const devices = deviceLinesOf(homes.all, { to: periods.length });
  const rewards = sumOf(periods.flatMap(({ lines }) => lines.map(({ reward }) => reward)));
  const findTerms = (i: number): GridTerms =>
    extractGridTerms(pricedAt(market, BigInt(metered.startMs) + BigInt(i) * market.periodMs));
  const possible = computePossibleGain(metered, findTerms);
  const isMetered = hasTrait(market.mechanism, 'sharesByMeter');
  const savings = homes.all.map((_, i) =>
    sumOf(periods.map(({ bills }) => (bills[i]?.money ?? 0n) - (bills[i]?.gridOnly ?? 0n))),
  );
  return {
    ...{ priceDecimals, suspended, counts, periodMs: Number(market.periodMs) },
    peaks: computePeaks(metered, simulateGridAlone(homes, market), Number(market.periodMs)),
    hasDevices: devices.length > 0,
    gain: summariseGain(savings, possible, rewards),
    periods: periods.map((period, i) => {
      const { energyWh: tradedWh, price } = soldIn(period.news);
      const byContractWh = computeDeliveredWh(period, places);
      const terms = { isMetered, ...findTerms(i) };
      const split = sumSplits(period.lines.map((line) => splitEnergy(line, terms)));
      const sharedWh = market.params.residualSharing
        ? computeResidualWh(period, { split, byContractWh, terms })
        : (period.news.shared?.energyWh ?? 0n);
      return {
        ...{ startMs: Number(period.news.period * market.periodMs), tradedWh, price },
        possibleWh: balanceOf(metered, i).boundWh,
        deliveredWh: byContractWh + sharedWh,
        byContractWh,
        split,
      };
    }),
    homes: homes.all.map(({ profile: { name } }, i) => {
      const sum = (what: 'soldWh' | 'boughtWh' | 'money' | 'gridOnly'): bigint =>
        sumOf(periods.map(({ bills }) => bills[i]?.[what] ?? 0n));
      const line = devices.find(({ home }) => home === name);
      const { battery, generator } = line ?? {};
      return {
        ...{ name, soldWh: sum('soldWh'), boughtWh: sum('boughtWh') },
        ...{ bill: -sum('money'), gridOnly: -sum('gridOnly') },
        credit: traded.credits[i] ?? 0,
        cost: computeDeviceCost(line, market.params.feedIn) - sum('money'),
        wear: battery?.wear ?? 0n,
        fuel: generator?.fuel ?? 0n,
        storedWh: battery === undefined ? 0n : battery.lastWh - battery.firstWh,
      };
    }),
  };
}

interface Settled {
  readonly split: EnergySplit;
  readonly byContractWh: bigint;
  readonly terms: GridTerms;
}

/** Leaves out shared energy that only undid a contract, which no meter counted. */
function computeResidualWh({ lines }: SettledPeriod, settled: Settled): bigint {
  const { split, byContractWh, terms } = settled;
  const importWh = sumOf(lines.map((line) => applyNetting(line, terms.isNetted === true).importWh));
  return least(split.shared.boughtWh, largest(importWh - split.grid.boughtWh - byContractWh, 0n));
}

/** Computes how much of a period's contracts both meters confirm. */
function computeDeliveredWh(
  { news, bills }: SettledPeriod,
  places: ReadonlyMap<string, number>,
): bigint {
  const registers = bills.map(({ importWh = 0n, exportWh = 0n }) => ({ importWh, exportWh }));
  const contracts = (news.trades ?? []).map(({ seller, buyer, energyWh }) => ({
    ...{ seller: places.get(seller) ?? 0, buyer: places.get(buyer) ?? 0, energyWh },
    kind: 'trade' as const,
  }));
  const served = allocate({ registers, contracts, allocation: 'fifo' });
  return sumOf(served.map((one) => one.deliveredWh));
}
