// Sets the meter of a feeder beside the readings of the homes behind it, period after period, and
// says what it finds in words for the operator. Readings are in the chain before they are settled,
// so there is time to correct them.
import type { ParamsOf } from '../../../rpc/src/client/typedClient.js';
import type { Caller } from '../../../bills/src/statement/build.js';
import { largest } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { MAX_FEEDER_SUSPECTS, MAX_FINDING_NAME } from '../../../core/src/limits.js';
import type { MeterShows } from '../../../home/src/meters/meter.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import type { NamedMeter } from './meters.js';
import {
  type Counted,
  type FeederPeriod,
  type Mistake,
  type Suspect,
  suspectsIn,
  unaccountedWh,
} from './suspects.js';

/** The registers of the feeder at both ends of a period. */
export type Ends = readonly [MeterShows, MeterShows];

interface Named {
  readonly number: string;
  readonly home: string;
}

export interface Finding {
  readonly endMs: string;
  /** undefined: it cannot be told, since meters are silent. */
  readonly fits: boolean | undefined;
  /** What the feeder has drawn more than the homes that were read. */
  readonly unaccountedWh: string;
  readonly silent: readonly Named[];
  /** Any one of them would explain it; `meter` null: that of the feeder. */
  readonly suspects: readonly { readonly meter: Named | null; readonly mistake: Mistake }[];
}

/** The more periods, the fewer mistakes explain them all by chance. */
const MOST_PERIODS = 16;

/** undefined: the chain lacks one of its two readings. */
async function countedBy(node: Caller, meter: NamedMeter, [start, end]: Ends) {
  const range = { from: String(start.atMs), to: String(end.atMs + 1) };
  const { readings } = await node.call('meter_readings', { meter: meter.id, ...range });
  const [older, newer] = [start, end].map(({ atMs }) =>
    readings.find(({ endMs, spread }) => endMs === String(atMs) && !spread),
  );
  if (older === undefined || newer === undefined) return undefined;
  return {
    importWh: BigInt(newer.importWh) - BigInt(older.importWh),
    exportWh: BigInt(newer.exportWh) - BigInt(older.exportWh),
    stepWh: largest(BigInt(meter.resolutionWh), 1n),
  };
}

export class FeederCheck {
  readonly #ppm: bigint;
  readonly #stepWh: bigint;
  /** Periods that follow each other, of the same meters. */
  #known = { endMs: -1, meters: '', periods: [] as readonly FeederPeriod[] };

  /** `ppm`: what the lines may lose. `stepWh`: of the feeder's meter. */
  constructor(ppm: bigint, stepWh: bigint) {
    this.#ppm = ppm;
    this.#stepWh = stepWh;
  }

  async judge(node: Caller, meters: readonly NamedMeter[], ends: Ends): Promise<Finding> {
    const [start, end] = ends;
    const homes = new Map<string, Counted>();
    const named = ({ number = '', home }: NamedMeter): Named => ({ number, home });
    const silent: Named[] = [];
    for (const meter of meters) {
      const counted = await countedBy(node, meter, ends);
      if (counted === undefined) silent.push(named(meter));
      else homes.set(meter.id, counted);
    }
    const [importWh, exportWh] = [end.importWh - start.importWh, end.exportWh - start.exportWh];
    const period = { feeder: { importWh, exportWh, stepWh: this.#stepWh }, homes };
    const found = { endMs: String(end.atMs), unaccountedWh: String(unaccountedWh(period)), silent };
    if (silent.length > 0) return { ...found, fits: undefined, suspects: [] };
    const suspects = this.#suspects(period, ends);
    const meterOf = (id: string | null) => meters.filter((one) => one.id === id).map(named)[0];
    return {
      ...found,
      fits: suspects === undefined,
      suspects: (suspects ?? []).map((one) => ({ ...one, meter: meterOf(one.meter) ?? null })),
    };
  }

  /** Of the longest time that one mistake explains: before it, the mistake was not made yet. */
  #suspects(period: FeederPeriod, [start, end]: Ends): readonly Suspect[] | undefined {
    const meters = [...period.homes.keys()].join();
    const follows = this.#known.endMs === start.atMs && this.#known.meters === meters;
    const periods = [...(follows ? this.#known.periods : []), period].slice(-MOST_PERIODS);
    this.#known = { endMs: end.atMs, meters, periods };
    if (suspectsIn([period], this.#ppm) === undefined) return undefined;
    for (const from of periods.keys()) {
      const found = suspectsIn(periods.slice(from), this.#ppm) ?? [];
      if (found.length > 0) return found;
    }
    return [];
  }
}

/** For a node, which shows it on the page. `nodes`: where the meters are, unless it is all. */
export function reportOf(
  { endMs, fits, unaccountedWh, silent, suspects }: Finding,
  { meters, nodes = [] }: { meters: readonly NamedMeter[]; nodes?: readonly string[] | undefined },
): ParamsOf<'meter_report'> {
  return {
    ...{ endMs, fits: fits ?? null, unaccountedWh, silent: String(silent.length) },
    feeder: nodes.join(' ').slice(0, MAX_FINDING_NAME),
    suspects: suspects.slice(0, MAX_FEEDER_SUSPECTS).map(({ meter, mistake }) => ({
      ...{
        number: meter?.number ?? null,
        home: meter?.home.slice(0, MAX_FINDING_NAME) ?? '',
        mistake,
      },
      node: meters.find(({ number }) => number === meter?.number)?.node ?? '',
    })),
  };
}

const MISTAKE_WORDS: Readonly<Record<Mistake, string>> = {
  reversed: 'has import and export the wrong way round',
  'too high': 'counts 1,000 times too much (Wh read as kWh)',
  'too low': 'counts 1,000 times too little (kWh read as Wh)',
};
const MOST_NAMED = 5;

function listOf(texts: readonly string[], between: string): string {
  const more = texts.length - MOST_NAMED;
  return [...texts.slice(0, MOST_NAMED), ...(more > 0 ? [`${more} more`] : [])].join(between);
}

export function findingText({ fits, silent, suspects, ...rest }: Finding): string {
  const wh = BigInt(rest.unaccountedWh);
  const kWh = printFixed(wh < 0n ? -wh : wh, ENERGY_DECIMALS);
  const apart = `the feeder drew ${kWh} kWh ${wh < 0n ? 'less' : 'more'} than the homes`;
  const meterText = (meter: Named | null): string =>
    meter === null ? "the feeder's meter" : `meter ${meter.number} of ${meter.home}`;
  if (fits === true) return `the meters agree: ${apart}`;
  if (fits === undefined)
    return `${apart} that were read; no reading from ${listOf(silent.map(meterText), ', ')}`;
  if (suspects.length === 0)
    return `WRONG: ${apart}, and no single meter explains it: check that every home is in the list`;
  const causes = suspects.map((one) => `${meterText(one.meter)} ${MISTAKE_WORDS[one.mistake]}`);
  return `WRONG: ${apart}; this would be explained if ${listOf(causes, ', or ')}`;
}
