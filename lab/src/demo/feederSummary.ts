// What a run on a feeder came to, line by line, and the check that no set of trades which the chain
// accepted exceeded a line. That is counted anew from the contracts and their parties' places.
import { largest, magnitude, sumOf, type WattHour } from '../../../core/src/amount.js';
import type { Caller } from '../../../client/src/agent/news.js';
import { lineFault } from '../../../market/src/grid/faults.js';
import { type Flows, flowsWith } from '../../../market/src/grid/flow.js';
import type { Grid, LineData } from '../../../market/src/grid/tree.js';
import type { Finding } from '../../../community/src/meterChecks/feeder.js';
import type { PeriodLines } from './lineHistory.js';
import type { FeederWatch } from './feederWatch.js';
import type { Deal, Places } from './places.js';
import { describePeriods } from './show.js';

export interface FeederPeriod extends PeriodLines {
  readonly startMs: number;
  /** By line: what the plants put on it in truth. */
  readonly plantsWh: Flows;
}

/** Flows without their direction, of a line in a period. */
export interface Load {
  /** With base flow: if all pairs had passed; 0 where no board flagged it. */
  readonly wantedWh: bigint;
  /** With base flow: what passed the check. */
  readonly acceptedWh: bigint;
  /** Contracts after curtailment, and the plants as they were. */
  readonly finalWh: bigint;
  /** The highest, per kWh. */
  readonly fee: bigint;
}

export interface FeederSummary {
  readonly isReputation: boolean;
  readonly lines: readonly LineData[];
  /** Names by node. */
  readonly homes: ReadonlyMap<string, readonly string[]>;
  readonly plantsW: Readonly<Record<string, number>>;
  readonly periods: readonly FeederPeriod[];
  readonly findings: readonly Finding[];
  readonly check: { readonly name: string; readonly ok: boolean; readonly detail: string };
}

export interface FeederRun {
  readonly node: Caller;
  readonly feeder: FeederWatch;
  readonly places: Places;
  readonly periodMs: number;
  readonly isReputation: boolean;
  /** By the periods of the run. */
  readonly deals: ReadonlyMap<bigint, readonly Deal[]>;
}

export async function feederSummary(run: FeederRun): Promise<FeederSummary> {
  const { node, feeder, places, periodMs, isReputation, deals } = run;
  const { history, grid, plantsW } = feeder;
  const periods: FeederPeriod[] = [];
  const faults: string[] = [];
  let [count, unknown] = [0, 0];
  for (const [period, made] of deals) {
    const lines = await history.fetch(node, period);
    const startMs = Number(period) * periodMs;
    periods.push({ ...lines, startMs, plantsWh: feeder.computePlantFlows(period) });
    // Of a run that is continued: what was published before, the chain has forgotten.
    if (lines.lines.some(({ baseWh }) => baseWh === null)) {
      unknown += 1;
      continue;
    }
    count += made.length;
    const baseWh = lines.lines.map((line) => BigInt(line.baseWh ?? 0));
    // In a neighbourhood all rounds are one step: nothing is cancelled between them.
    const checked = isReputation ? made : made.map((deal) => ({ ...deal, biddingRound: 1 }));
    const fault = faultIn(grid, baseWh, checked);
    if (fault !== undefined) faults.push(`in ${describePeriods([startMs])}, ${fault}`);
  }
  const but =
    unknown === 0
      ? ''
      : `; ${unknown} periods whose base flows are no longer stored were not checked`;
  const check = {
    name: 'no accepted set of trades exceeds a line',
    ok: faults.length === 0,
    detail: faults[0] ?? `${count} trades on ${grid.lines.length} lines${but}`,
  };
  const findings = [...feeder.findings];
  const { homes } = places;
  return { isReputation, lines: grid.lines, homes, plantsW, periods, findings, check };
}

/** Each bidding round on top of the contracts that were left of those before it. */
export function faultIn(grid: Grid, baseWh: Flows, deals: readonly Deal[]): string | undefined {
  const onGrid = ({ sellNode, buyNode, energyWh }: Deal) => ({
    sellNode: grid.nodes.get(sellNode) ?? 0,
    buyNode: grid.nodes.get(buyNode) ?? 0,
    energyWh: energyWh as WattHour,
  });
  for (const round of new Set(deals.map(({ biddingRound }) => biddingRound))) {
    const before = deals.filter((one) => one.biddingRound < round && !one.isCancelled);
    const made = deals.filter((one) => one.biddingRound === round);
    const fault = lineFault(grid, flowsWith(grid, baseWh, before.map(onGrid)), made.map(onGrid));
    if (fault !== undefined) return fault;
  }
  return undefined;
}

const highest = (values: readonly bigint[]): bigint => values.reduce(largest, 0n);

export function loadOf({ lines, plantsWh }: FeederPeriod, index: number): Load {
  const { baseWh = null, tradedWh = '0', curtailedWh = '0', flags = [] } = lines[index] ?? {};
  return {
    wantedWh: highest(flags.map(({ forecastWh }) => magnitude(BigInt(forecastWh)))),
    acceptedWh: magnitude(BigInt(baseWh ?? 0) + BigInt(tradedWh) + BigInt(curtailedWh)),
    finalWh: magnitude(BigInt(tradedWh) + (plantsWh[index] ?? 0n)),
    fee: highest(flags.map(({ fee }) => BigInt(fee))),
  };
}

/** A line over the whole run: the highest of each. */
export interface LineRow extends LineData, Load {
  readonly index: number;
  /** Periods. */
  readonly flagged: number;
}

export function lineRows({ lines, periods }: FeederSummary): readonly LineRow[] {
  return lines.map((line, index) => {
    const loads = periods.map((period) => loadOf(period, index));
    const most = (name: keyof Load): bigint => highest(loads.map((load) => load[name]));
    return {
      ...{ ...line, index, wantedWh: most('wantedWh'), acceptedWh: most('acceptedWh') },
      ...{ finalWh: most('finalWh'), fee: most('fee') },
      flagged: periods.filter((period) => (period.lines[index]?.flags.length ?? 0) > 0).length,
    };
  });
}

/** Of some periods together. */
export function congestionOf(periods: readonly FeederPeriod[]) {
  const rounds = periods.flatMap((period) => period.rounds);
  const sum = <T>(all: readonly T[], of: (one: T) => string): bigint =>
    sumOf(all.map((one) => BigInt(of(one))));
  return {
    limited: Number(sum(rounds, (one) => one.limited)),
    limitedWh: sum(rounds, (one) => one.limitedWh),
    fees: sum(periods, (one) => one.fees),
    cutContracts: Number(sum(periods, (one) => one.cuts.contracts)),
    curtailedWh: sum(periods, (one) => one.cuts.curtailedWh),
    refund: sum(periods, (one) => one.cuts.refund),
  };
}
