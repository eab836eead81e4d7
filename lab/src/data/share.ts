// `busbar data share`: what a community's interval data would have shared under one key, or under
// each (docs/markets/sharing.md). Amounts in the results are decimal texts in kWh.
import { PPM, sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  allocateShares,
  applyFactor,
  listDifferences,
} from '../../../market/src/sharing/allocate.js';
import type { Direction, PointValues, SharingKey } from '../../../market/src/sharing/model.js';
import { largestRemainder } from '../../../market/src/shares.js';
import type { DataOptions } from '../../../formats/src/portal/options.js';
import { readIntervalFiles } from '../../../formats/src/intervals/read.js';
import { createPointGrid, type PointGrid } from './sharingPoints.js';
import { FACTORS, RANKS, readPointTable, SHARES } from './sharingTables.js';
import { suggestFractions } from './staticShares.js';

export interface ShareOptions extends DataOptions {
  /** The paths of the tables `point,share`, `point,rank` and `point,factor`. */
  readonly shares?: string;
  readonly ranks?: string;
  readonly factors?: string;
}

/** The points' values are those after their participation factors. */
export interface Community extends PointGrid {
  readonly consumers: readonly string[];
  readonly fractions: ReadonlyMap<string, bigint> | undefined;
  readonly ranks: ReadonlyMap<string, number> | undefined;
}

/** Calls `note` with what was left out or assumed. */
export function readCommunity(
  paths: readonly string[],
  { shares, ranks, factors, ...options }: ShareOptions,
  note: (text: string) => void,
): Community {
  const grid = createPointGrid(readIntervalFiles(paths, options), note);
  const consumers = grid.points.flatMap(({ id, direction }) =>
    direction === 'consumption' ? id : [],
  );
  if (consumers.length === 0 || consumers.length === grid.points.length)
    note(`the data have no ${consumers.length === 0 ? 'consumption' : 'generation'} to share`);
  const context = { ids: consumers, note };
  const ids = grid.points.map((point) => point.id);
  const parts = factors === undefined ? undefined : readPointTable(factors, FACTORS, { ids, note });
  const points = grid.points.map((point) => {
    const ppm = parts?.get(point.id);
    if (ppm === undefined) return point;
    return { ...point, metered: point.metered.map((energy) => applyFactor(energy, ppm)) };
  });
  return {
    startsMs: grid.startsMs,
    points,
    consumers,
    fractions: shares === undefined ? undefined : readPointTable(shares, SHARES, context),
    ranks: ranks === undefined ? undefined : readPointTable(ranks, RANKS, context),
  };
}

const listPointValues = ({ points, fractions, ranks }: Community): PointValues[] =>
  points.map((point) => ({
    fractionPpm: fractions?.get(point.id) ?? 0n,
    rank: ranks?.get(point.id) ?? Number.MAX_VALUE,
    factorPpm: PPM,
    ...point,
  }));

const hasDelivered = ({ points }: Community): boolean =>
  points.some((point) => point.direction === 'consumption' && point.delivered !== undefined);

const formatKwh = (microKwh: bigint): string => printMinimal(microKwh, 6);

interface PointName {
  readonly id: string;
  readonly direction: Direction;
}

export interface Allocation {
  readonly shared: string;
  readonly points: readonly (PointName & { readonly measured: string; readonly shared: string })[];
  /** Only under `as-delivered`: where the DSO's figures differ from the recomputed ones. */
  readonly differences?: readonly (PointName &
    Readonly<Record<'start' | 'kind' | 'delivered' | 'computed', string>>)[];
}

function checkKey(community: Community, key: SharingKey): void {
  const refuse = (what: string): never => {
    throw new ProtocolError('USAGE', `--key ${key} needs ${what}`);
  };
  if (key === 'static' && community.fractions === undefined)
    refuse('--shares FILE, a CSV table point,share');
  if (key === 'priority' && community.ranks === undefined)
    refuse('--ranks FILE, a CSV table point,rank');
  if (key === 'as-delivered' && !hasDelivered(community))
    refuse("the DSO's figures of shared energy, which these files lack; try --key dynamic");
}

function computeTotals(community: Community, key: SharingKey): Allocation {
  const shares = allocateShares(key, listPointValues(community));
  const bought = shares.filter((point) => point.direction === 'consumption');
  return {
    shared: formatKwh(sumOf(bought.map((point) => sumOf(point.shared)))),
    points: shares.map(({ id, direction, measured, shared }) => ({
      id,
      direction,
      measured: formatKwh(sumOf(measured)),
      shared: formatKwh(sumOf(shared)),
    })),
  };
}

/**
 * `as-delivered` is recomputed by `static` or `priority` where their table is given, and otherwise
 * by `dynamic`. Throws USAGE where the key lacks what it needs.
 */
export function allocateCommunity(community: Community, key: SharingKey): Allocation {
  checkKey(community, key);
  const totals = computeTotals(community, key);
  if (key !== 'as-delivered') return totals;
  const { fractions, ranks, startsMs } = community;
  const against = fractions ? 'static' : ranks ? 'priority' : 'dynamic';
  const differences = listDifferences(listPointValues(community), against).map((one) => ({
    start: new Date(startsMs[one.interval] as number).toISOString().replace(':00.000', ''),
    id: one.id,
    direction: one.direction,
    kind: one.kind,
    delivered: formatKwh(one.delivered),
    computed: formatKwh(one.computed),
  }));
  return { ...totals, differences };
}

export interface KeyComparison {
  readonly consumption: string;
  readonly generation: string;
  /** `shares` says which fractions the key `static` had. */
  readonly keys: readonly (Allocation & {
    readonly key: SharingKey;
    readonly shares?: 'equal' | 'given' | 'suggested';
  })[];
  readonly suggestedShares: readonly { readonly point: string; readonly share: string }[];
}

/** Every key for which the community has what it needs. */
export function compareKeys(community: Community): KeyComparison {
  const { points, consumers, fractions, ranks } = community;
  const equalParts = largestRemainder(
    PPM,
    consumers.map(() => 1n),
  );
  const equal = new Map(consumers.map((id, i) => [id, equalParts[i] as bigint]));
  const suggested = suggestFractions(points);
  const byKey = (key: SharingKey) => ({ key, ...computeTotals(community, key) });
  const byShares = (shares: 'equal' | 'given' | 'suggested', table: Community['fractions']) => ({
    key: 'static' as const,
    shares,
    ...computeTotals({ ...community, fractions: table }, 'static'),
  });
  const sumSide = (direction: Direction): string =>
    formatKwh(sumOf(points.map((one) => (one.direction === direction ? sumOf(one.metered) : 0n))));
  return {
    consumption: sumSide('consumption'),
    generation: sumSide('generation'),
    keys: [
      byKey('dynamic'),
      byShares('equal', equal),
      ...(fractions === undefined ? [] : [byShares('given', fractions)]),
      byShares('suggested', suggested),
      ...(ranks === undefined ? [] : [byKey('priority')]),
      ...(hasDelivered(community) ? [byKey('as-delivered')] : []),
    ],
    suggestedShares: [...suggested].map(([point, ppm]) => ({ point, share: printMinimal(ppm, 6) })),
  };
}
