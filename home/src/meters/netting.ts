// Netted registers from a meter that counts each phase separately. With a roof on one phase and a
// load on another, both of its registers rise, although the energy never left the house. Their
// difference is right, so each change of the difference is added to import or to export.
//
// The overlap is the amount by which both netted registers lie below the meter's. Netting continues
// from what the home or the chain has counted, netted or not, and never falls below that.
import { HOUR_MS } from '../../../core/src/time.js';
import { type MeterContext, type MeterShows, meterFault } from './meter.js';

type Registers = Omit<MeterShows, 'atMs'>;

interface Step {
  readonly shown: Registers;
  readonly netted: MeterShows;
  /** The netted register that rose last. */
  readonly rising: keyof Registers | undefined;
}

/** More than wait for confirmation while the registers move. */
const KEPT_VALUES = 8;
/** Across a longer gap, the night's import would cancel the day's export. */
const MAX_NETTED_GAP_MS = HOUR_MS;
const SAVE_EVERY_MS = HOUR_MS / 4;
/**
 * The meter's registers step at different moments, so their difference wavers while the phases are
 * in balance. A change of direction counts only beyond two steps of 10 Wh.
 */
const MAX_WAVER_WH = 20n;

const isAtMost = (one: Registers, other: Registers): boolean =>
  one.importWh <= other.importWh && one.exportWh <= other.exportWh;

const findLeast = (amounts: readonly bigint[]): bigint =>
  amounts.toSorted((a, b) => Number(a - b))[0] ?? 0n;

/** The largest overlap that leaves the netted registers below none of `floors`. */
const computeOverlap = (shown: Registers, floors: readonly Registers[]): bigint =>
  findLeast(
    floors.flatMap((floor) => [shown.importWh - floor.importWh, shown.exportWh - floor.exportWh]),
  );

const subtractOverlap = (shown: MeterShows, overlapWh: bigint): MeterShows => ({
  atMs: shown.atMs,
  importWh: shown.importWh - overlapWh,
  exportWh: shown.exportWh - overlapWh,
});

/** The meter's registers, netted from `earlier` on; unchanged if they have fallen below those. */
export const netSince = (earlier: Registers, shown: MeterShows): MeterShows =>
  isAtMost(earlier, shown) ? subtractOverlap(shown, computeOverlap(shown, [earlier])) : shown;

/** Keeps the registers of `last` while the direction has changed by no more than `waverWh`. */
function holdWavering(step: Omit<Step, 'rising'>, last: Step, waverWh: bigint): Step {
  const importWh = step.netted.importWh - last.netted.importWh;
  const exportWh = step.netted.exportWh - last.netted.exportWh;
  const rising = importWh > exportWh ? 'importWh' : 'exportWh';
  if (rising === last.rising || importWh + exportWh > waverWh) return { ...step, rising };
  return { ...last, shown: step.shown, netted: { ...last.netted, atMs: step.netted.atMs } };
}

/** Returns a `take` for the meter's own registers, which passes on the netted ones. */
export function createNetting(
  {
    take,
    findCounted = () => ({}),
    overlapStore,
  }: Pick<MeterContext, 'take' | 'findCounted' | 'overlapStore'>,
  factor: number,
): MeterContext['take'] {
  let recent: readonly Step[] = [];
  let overlapWh = overlapStore?.load();
  let saved = { overlapWh, atMs: Number.NEGATIVE_INFINITY };
  return (shown) => {
    const counted = findCounted();
    // The meter's own registers would become the floor, and all earlier overlap would be billed.
    if (counted === undefined) return;
    const { own, chain } = counted;
    const lowest = own ?? recent[0]?.shown;
    // The counter must see a reset or a replaced meter as the fall that it is.
    if (lowest !== undefined && !isAtMost(lowest, shown)) return take(shown);
    // Netting would turn a small fall of one register into a rise of the other.
    if (own && recent.some((one) => isAtMost(one.netted, own) && !isAtMost(one.shown, shown)))
      throw meterFault(
        'the meter shows less than before, so the value was ignored. If this lasts, compare it ' +
          "with the meter's display and restart the program",
      );
    // A value that was too high is no floor, or it would stay in both registers for ever.
    const earlier = recent.filter((one) => isAtMost(one.shown, shown));
    const floors = [...earlier.map((one) => one.netted), own, chain].filter(
      (one): one is Registers => one !== undefined && isAtMost(one, shown),
    );
    const last = earlier.at(-1);
    const before = last?.netted ?? own;
    // The chain is ahead of a folder that was restored from a backup, and of its overlap.
    const isCurrent = before !== undefined && floors.every((floor) => isAtMost(floor, before));
    const isAfterGap = isCurrent && shown.atMs - before.atMs > MAX_NETTED_GAP_MS;
    const limits = isAfterGap && overlapWh !== undefined ? [overlapWh] : [];
    const netted = subtractOverlap(shown, findLeast([computeOverlap(shown, floors), ...limits]));
    const step =
      isCurrent && last !== undefined
        ? holdWavering({ shown, netted }, last, MAX_WAVER_WH * BigInt(factor))
        : { shown, netted, rising: undefined };
    take(step.netted);
    recent = [...earlier, step].slice(-KEPT_VALUES);
    overlapWh = computeOverlap(shown, [step.netted]);
    if (overlapWh === saved.overlapWh || Math.abs(shown.atMs - saved.atMs) < SAVE_EVERY_MS) return;
    overlapStore?.save(overlapWh);
    saved = { overlapWh, atMs: shown.atMs };
  };
}
