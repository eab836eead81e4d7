// Where a home's energy came from and where it went, from what was measured. The roof serves the
// home first, and neighbours come before the grid. These figures are shown, never billed.
import type { MyPeriod } from './my.js';

/** Until a period is settled, nobody knows the neighbours' part of its import and export. */
type Parts<Name extends string> = Readonly<Record<Name, number>> & { readonly unsettled?: number };

/** Wh, or W. */
export interface Shares {
  readonly used: Parts<'roof' | 'battery' | 'neighbours' | 'grid'>;
  readonly given: Parts<'battery' | 'neighbours' | 'grid'>;
  /** The part of `given.battery` that was imported, by where it came from. */
  readonly stored: Parts<'neighbours' | 'grid'>;
}

export interface Measured {
  readonly imported: number;
  readonly exported: number;
  readonly roof: number;
  /** Positive when it discharges. */
  readonly battery: number;
  /** With neighbours: what went out, and what came in. */
  readonly sold: number;
  readonly bought: number;
}

export function computeShares(measured: Measured): Shares {
  const { imported, exported, roof, battery, sold, bought } = measured;
  const charged = Math.max(0, -battery);
  const own = roof + battery - exported;
  const ownUse = Math.max(0, own);
  const fromBattery = Math.max(0, Math.min(battery, ownUse));
  // Imports that went into the battery count as used when they leave it, not twice.
  const importedUse = imported - Math.min(imported, charged, Math.max(0, -own));
  const [fromNeighbours, toNeighbours] = [Math.min(bought, importedUse), Math.min(sold, exported)];
  const storedImport = imported - importedUse;
  const storedBought = Math.min(bought - fromNeighbours, storedImport);
  return {
    used: {
      roof: ownUse - fromBattery,
      battery: fromBattery,
      neighbours: fromNeighbours,
      grid: importedUse - fromNeighbours,
    },
    given: { battery: charged, neighbours: toNeighbours, grid: exported - toNeighbours },
    stored: { neighbours: storedBought, grid: storedImport - storedBought },
  };
}

const markUnsettled = <T extends Shares['stored']>(parts: T): T => ({
  ...parts,
  neighbours: 0,
  grid: 0,
  unsettled: parts.neighbours + parts.grid,
});

export function computePeriodShares(period: MyPeriod): Shares {
  const { used, given, stored } = computeShares({
    imported: Number(period.importWh),
    exported: Number(period.exportWh),
    roof: Number(period.roofWh ?? 0),
    battery: Number(period.batteryWh ?? 0),
    sold: Number(period.soldWh),
    bought: Number(period.boughtWh),
  });
  if (period.isPending !== true) return { used, given, stored };
  return { used: markUnsettled(used), given: markUnsettled(given), stored: markUnsettled(stored) };
}
