// The neighbours' part of the present flow, where no contract fixes it.
import { HOUR_MS } from '../../../../core/src/time.js';
import type { MyFlow, MyPeriod } from '../../../../client/src/my/my.js';

/** A settlement older than this says nothing about the present, chain ms. */
const RECENT_MS = 3 * HOUR_MS;

/**
 * Estimates the neighbours' part of the present flow in a market with a pool, W. No contract fixes
 * it there, so it takes their share in the last settled period. Returns undefined if that period is
 * old, or its energy flowed the other way.
 */
export function estimateNeighboursW(
  flow: MyFlow,
  periods: readonly MyPeriod[],
): number | undefined {
  const last = periods.findLast(({ state }) => state === 'settled');
  if (last === undefined || Number(flow.at) - Number(last.start) > RECENT_MS) return undefined;
  const netWh = Number(last.exportWh) - Number(last.importWh);
  const netW = Number(flow.exportW) - Number(flow.importW);
  if (netWh * netW <= 0) return undefined;
  return (
    Math.abs(netW) * Math.min(1, Number(netWh > 0 ? last.soldWh : last.boughtWh) / Math.abs(netWh))
  );
}
