// Where the energy of a home came from and where it went, from what was measured: the roof serves
// the home first, contracts with neighbours go before the grid.
import { HOUR_MS } from '../../../../core/src/time.js';
import type { MyFlow, MyPeriod } from '../../../../home/src/my/my.js';
import type { Source } from '../../kit/sources.js';

/** Wh, or W: what the home used by source, and what left it. */
export interface Shares {
  readonly used: Readonly<Record<Source, number>>;
  readonly left: Readonly<Record<'neighbours' | 'grid', number>>;
}

interface Measured {
  readonly imported: number;
  readonly exported: number;
  readonly roof: number;
  readonly battery: number;
  /** With neighbours: what went out, and what came in. */
  readonly sold: number;
  readonly bought: number;
}

function sharesOf({ imported, exported, roof, battery, sold, bought }: Measured): Shares {
  const soldOut = Math.min(sold, exported);
  const boughtIn = Math.min(bought, imported);
  const ownUse = Math.max(0, roof + battery - exported);
  const fromBattery = Math.max(0, Math.min(battery, ownUse));
  return {
    used: {
      roof: ownUse - fromBattery,
      battery: fromBattery,
      neighbours: boughtIn,
      grid: imported - boughtIn,
    },
    left: { neighbours: soldOut, grid: exported - soldOut },
  };
}

export const sharesOfPeriod = (of: MyPeriod): Shares =>
  sharesOf({
    imported: Number(of.importWh),
    exported: Number(of.exportWh),
    roof: Number(of.roofWh ?? 0),
    battery: Number(of.batteryWh ?? 0),
    sold: Number(of.soldWh),
    bought: Number(of.boughtWh),
  });

export function sharesNow(of: MyFlow): Shares {
  const neighbours = Number(of.neighboursW);
  return sharesOf({
    imported: Number(of.importW),
    exported: Number(of.exportW),
    roof: Number(of.roofW ?? 0),
    battery: Number(of.batteryW ?? 0),
    sold: neighbours,
    bought: neighbours,
  });
}

/** A settlement older than this says nothing about the present, chain ms. */
const RECENT_MS = 3 * HOUR_MS;

/**
 * Estimates the neighbours' part of the present flow in a metered market, W. No contract fixes it
 * there, so it takes their share in the last settled period. Returns undefined if that period is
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
