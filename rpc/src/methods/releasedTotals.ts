// Which running totals of a community may be shown (decision 0021). Each sum advances only at the
// end of a period in which at least three homes added to it. Between any two values that it takes
// lies such a period, so no difference of two answers is that of one or two homes. What fewer homes
// add is not lost: it appears with the next such period.
import { hasExcess } from '../../../core/src/excess.js';
import type { HomeTotals } from './homeTotals.js';
import { type Figure, mapFigures } from '../../../state/src/totals/figures.js';
import type { Figures } from '../../../state/src/forget/tables.js';
import { ignorePruned } from '../../../core/src/errors.js';

/** Of fewer homes each could work out the other. */
export const LEAST_HOMES = 3;
/** A sum that has waited for three homes this long is withheld instead. */
export const MAX_HELD_MS = 7n * 86_400_000n;
/** The search for the last period with enough homes gives up after so many near misses. */
const MAX_CANDIDATES = 32;

/** Time counts in ticks, of which every market's period is a multiple. */
export interface Timeline {
  readonly tickMs: bigint;
  /** Whether three sellers and three buyers could trade at the same time. */
  readonly canHideTraders: boolean;
  /** `later` are the totals of a later tick; a home that it lacks need not be looked up. */
  read(tick: bigint, later?: HomeTotals): Promise<HomeTotals>;
}

export interface ReleasedSums extends Omit<Figures, 'exportWh' | `excess${string}`> {
  readonly exportWh: bigint | null;
  readonly excessBoughtWh?: bigint;
  readonly excessSoldWh?: bigint;
}

/** Each list names figures of which at least three homes must have changed one. */
type Rule = readonly (readonly Figure[])[];

const IMPORT: Rule = [['importWh']];
const EXPORT: Rule = [['exportWh']];
const EXCESS: Rule = [['excessBoughtWh'], ['excessSoldWh']];
/** What neighbours bought is what neighbours sold, so one side would give the other away. */
const BOTH_SIDES: Rule = [['soldWh'], ['boughtWh'], ['saved']];
const ANY_SIDE: Rule = [['soldWh', 'boughtWh', 'saved']];

const NOBODY: HomeTotals = new Map();

/** Counts up to LEAST_HOMES. */
function countChanged(older: HomeTotals, newer: HomeTotals, names: readonly Figure[]): number {
  let count = 0;
  for (const [account, figures] of newer) {
    const before = older.get(account);
    if (names.some((name) => figures[name] !== (before?.[name] ?? 0n))) count++;
    if (count === LEAST_HOMES) break;
  }
  return count;
}

const hasEnough = (rule: Rule, older: HomeTotals, newer: HomeTotals): boolean =>
  rule.every((names) => countChanged(older, newer, names) === LEAST_HOMES);

interface Cut {
  readonly tick: bigint;
  readonly totals: HomeTotals;
}

const START: Cut = { tick: 0n, totals: NOBODY };

/** The end of the latest tick from whose start up to `end` enough homes changed. */
async function findCandidate(timeline: Timeline, rule: Rule, end: Cut): Promise<Cut> {
  let [low, high] = [0n, end];
  let step: bigint | undefined = 1n;
  while (high.tick - low > 1n) {
    // The steps double until one goes far enough, and bisection follows.
    const tick: bigint =
      step !== undefined && high.tick > step ? high.tick - step : (low + high.tick) / 2n;
    const totals = await timeline.read(tick, high.totals).catch(ignorePruned);
    if (totals === undefined || hasEnough(rule, totals, end.totals))
      [low, step] = [tick, undefined];
    else [high, step] = [{ tick, totals }, step && 2n * step];
  }
  // A step may overshoot the node's history, but the result must lie within it.
  if (low > 0n) await timeline.read(low, high.totals);
  return high;
}

/** The end of the last tick in which enough homes changed; undefined if it cannot be found. */
async function findCut(timeline: Timeline, rule: Rule, now: Cut): Promise<Cut | undefined> {
  let end = now;
  try {
    for (let tried = 0; tried < MAX_CANDIDATES; tried++) {
      if (!hasEnough(rule, NOBODY, end.totals)) return START;
      const candidate = await findCandidate(timeline, rule, end);
      if (candidate === end) return end;
      end = candidate;
    }
  } catch (error) {
    ignorePruned(error);
  }
  return undefined;
}

function addUp({ totals }: Cut): Figures {
  return mapFigures((name) => {
    let sum = 0n;
    for (const figures of totals.values()) sum += figures[name];
    return sum;
  });
}

/** Whether a cut hides more than a short delay. */
async function isStale(timeline: Timeline, names: readonly Figure[], cut: Cut, now: Cut) {
  const tick = now.tick - MAX_HELD_MS / timeline.tickMs;
  if (cut.tick >= tick || countChanged(cut.totals, now.totals, names) === 0) return false;
  return countChanged(cut.totals, await timeline.read(tick, now.totals), names) > 0;
}

const isFew = (count: number): boolean => count > 0 && count < LEAST_HOMES;

/** Null where too few homes take part. Throws HISTORY_PRUNED. */
export async function releaseSums(timeline: Timeline, tick: bigint): Promise<ReleasedSums | null> {
  const now = { tick, totals: await timeline.read(tick) };
  if (isFew(now.totals.size) || isFew(countChanged(NOBODY, now.totals, ['importWh']))) return null;
  const findFresh = async (rule: Rule): Promise<Cut | 'stale' | undefined> => {
    const cut = await findCut(timeline, rule, now);
    const isOld = cut && (await isStale(timeline, rule.flat(), cut, now).catch(ignorePruned));
    return isOld === undefined ? undefined : isOld ? 'stale' : cut;
  };
  const used = await findFresh(IMPORT);
  const hidden = timeline.canHideTraders ? await findFresh(BOTH_SIDES) : 'stale';
  // A small community shows its trade once three homes take part, on whichever side.
  const traded = hidden === 'stale' ? await findCut(timeline, ANY_SIDE, now) : hidden;
  if (typeof used !== 'object' || traded === undefined) return null;
  const hasFewRoofs = isFew(countChanged(NOBODY, now.totals, ['exportWh']));
  const fed = hasFewRoofs ? undefined : await findFresh(EXPORT);
  const beyond = hidden === 'stale' ? traded : await findCut(timeline, EXCESS, now);
  const { soldWh, boughtWh, saved } = addUp(traded);
  const { excessBoughtWh, excessSoldWh } = addUp(beyond ?? START);
  const excess = { excessBoughtWh, excessSoldWh };
  return {
    importWh: addUp(used).importWh,
    exportWh: typeof fed === 'object' ? addUp(fed).exportWh : null,
    soldWh,
    boughtWh,
    saved,
    ...(hasExcess(excess) && excess),
  };
}
