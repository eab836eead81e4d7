// What all homes together used and shared, day by day: differences of their running totals.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { computeNeighbourEnergy, subtractEnergy } from '../../../../core/src/excess.js';
import { DAY_MS } from '../../../../core/src/time.js';
import { dayOfMonth, dayStart } from '../../show/numbers.js';

export const SPANS = ['day', 'week', 'month'] as const;
export type SpanName = (typeof SPANS)[number];

const WEEK = 7;

/** Midnights from the first day to the end of today, chain ms. */
export function edgesOf(span: SpanName, today: number): readonly number[] {
  const days = span === 'day' ? 1 : span === 'week' ? WEEK : dayOfMonth(today);
  // From noon to noon: days on which clocks are changed have other lengths.
  return Array.from({ length: days + 1 }, (_, i) =>
    dayStart(today + DAY_MS / 2 + (i + 1 - days) * DAY_MS),
  );
}

export interface DaySum {
  readonly startMs: number;
  /** Wh: what homes took from neighbours, and from the grid. */
  readonly sharedWh: number;
  readonly gridWh: number;
}

export interface CommunitySum {
  readonly days: readonly DaySum[];
  readonly sharedWh: bigint;
  readonly fromGridWh: bigint;
  /** undefined: of too few homes to be told. */
  readonly toGridWh: bigint | undefined;
  /** Base units. */
  readonly saved: bigint;
  /** Of what homes took, 0 to 1; undefined: they took nothing. */
  readonly part: number | undefined;
}

type Told = ResultOf<'community_totals'>['sums'];
type Totals = NonNullable<Told[number]>;

function between(newer: Totals, older: Totals): Omit<CommunitySum, 'days'> {
  const energy = subtractEnergy(newer, older);
  const usedWh = energy.importWh;
  const { importWh: sharedWh, exportWh: givenWh } = computeNeighbourEnergy(energy);
  const isTold = newer.exportWh !== null && older.exportWh !== null;
  return {
    sharedWh,
    fromGridWh: usedWh - sharedWh,
    toGridWh: isTold ? energy.exportWh - givenWh : undefined,
    saved: BigInt(newer.saved) - BigInt(older.saved),
    part: usedWh === 0n ? undefined : Number(sharedWh) / Number(usedWh),
  };
}

/** From the first moment on at which enough homes had a part; undefined: there is none. */
export function sumOf(told: Told, edges: readonly number[]): CommunitySum | undefined {
  const known = told.flatMap((totals, i) => (totals === null ? [] : { totals, ms: edges[i] ?? 0 }));
  const [first, last] = [known[0], known.at(-1)];
  if (first === undefined || last === undefined || first === last) return undefined;
  const days = known.slice(1).map(({ totals }, i) => {
    const before = known[i] ?? first;
    const { sharedWh, fromGridWh } = between(totals, before.totals);
    return { startMs: before.ms, sharedWh: Number(sharedWh), gridWh: Number(fromGridWh) };
  });
  return { days, ...between(last.totals, first.totals) };
}
