// From what a meter shows to what the chain counts (meters-and-grid "Registers"). The record of a
// meter has what it showed last. The registers at the ends of periods count on over rollovers and
// exchanges, so that the energy of a period is always their difference.
import { least, type WattHour } from '../../../core/src/amount.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import { advanceOf } from '../../../core/src/meters.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { mostWh } from '../boundary/timing.js';
import { type Account, ACCOUNTS, type Meter } from '../schema.js';
import type { World } from '../world.js';
import { METER_FACTS, type MeterFacts, NO_FACTS } from './tables.js';

/** Highest value of a register: 10^12 Wh; a meter that reaches it is replaced. */
export const MAX_REGISTER_WH = 10n ** 12n;

/** Most that a correction may count: far above any meter, and far below what a leaf can carry. */
export const MAX_COUNTED_WH = 10n ** 15n;

export interface Counts {
  readonly importWh: WattHour;
  readonly exportWh: WattHour;
}

/** At a moment, chain ms. */
export interface CountsAt extends Counts {
  readonly endMs: bigint;
}

export const factsOf = (world: Pick<World, 'get'>, meter: AccountId): MeterFacts =>
  world.get(METER_FACTS, meter) ?? NO_FACTS;

/** Of the meter of a home; 0: not known. */
export function resolutionOf(world: World, home: AccountId): WattHour {
  const meter = world.get(ACCOUNTS, home)?.partner;
  return (meter === undefined ? NO_FACTS : factsOf(world, meter)).resolutionWh;
}

/** Most that a register may advance: a step that was nearly full before may fall into the time. */
export const mostCounted = (watts: bigint, ms: bigint, facts: MeterFacts): bigint =>
  watts === 0n ? 0n : mostWh(watts, ms) + facts.resolutionWh;

export interface Connected {
  readonly connection: Pick<Account, 'pMaxImportW' | 'pMaxExportW'>;
  readonly meter: Meter;
  readonly facts: MeterFacts;
}

/** Why a meter cannot show that, by what it showed last and what its connection carries. */
export function checkRegisters(
  { connection, meter, facts }: Connected,
  shown: CountsAt,
): ErrorCode | undefined {
  if (shown.importWh > MAX_REGISTER_WH || shown.exportWh > MAX_REGISTER_WH) return 'AMOUNT_RANGE';
  const gapMs = shown.endMs - meter.endMs;
  const check = (before: bigint, after: bigint, watts: bigint): ErrorCode | undefined => {
    const advance = advanceOf(before, after, facts.wrapWh);
    if (advance === undefined) return 'READING_FALLING';
    if (after >= before)
      return advance > mostCounted(watts, gapMs, facts) ? 'READING_IMPLAUSIBLE' : undefined;
    // After a long silence the first registers of another meter would pass for a rollover.
    const most = mostCounted(watts, least(gapMs, CHAIN_DAY_MS), facts);
    return advance > most ? 'READING_FALLING' : undefined;
  };
  const drawn = check(meter.importWh, shown.importWh, connection.pMaxImportW);
  const fed = check(meter.exportWh, shown.exportWh, connection.pMaxExportW);
  return fed === 'READING_FALLING' ? fed : (drawn ?? fed);
}

/** What the chain counts where the meter shows that. */
export const countedOf = (facts: MeterFacts, shown: Counts): Counts => ({
  importWh: (shown.importWh + facts.carriedImportWh) as WattHour,
  exportWh: (shown.exportWh + facts.carriedExportWh) as WattHour,
});

/** The facts once a reading is taken: a register that shows less than before has rolled over. */
export function rolledOver(facts: MeterFacts, before: Counts, shown: Counts): MeterFacts {
  const [drawn, fed] = [shown.importWh < before.importWh, shown.exportWh < before.exportWh];
  if (!drawn && !fed) return facts;
  return {
    ...facts,
    carriedImportWh: facts.carriedImportWh + (drawn ? facts.wrapWh : 0n),
    carriedExportWh: facts.carriedExportWh + (fed ? facts.wrapWh : 0n),
  };
}

/** The facts by which a meter that shows one thing counts another. */
export const carrying = (facts: MeterFacts, shown: Counts, counted: Counts): MeterFacts => ({
  ...facts,
  carriedImportWh: counted.importWh - shown.importWh,
  carriedExportWh: counted.exportWh - shown.exportWh,
});
