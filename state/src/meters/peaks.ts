// The highest import among a meter's last 96 metered periods, from which a missing reading is
// estimated (meters-and-grid "Missing").
import { largest, NO_ENERGY, type WattHour } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { supports, type Version } from '../../../core/src/rules.js';
import { RECENT } from '../schema.js';
import type { World } from '../world.js';
import { type ImportPeak, PEAKS, RECENT_PERIODS } from './tables.js';

/** An import that a later one reaches can never be the highest again, so about five are kept. */
function addImport(peaks: readonly ImportPeak[], importWh: WattHour): readonly ImportPeak[] {
  const kept = peaks.filter((peak) => peak.importWh > importWh && peak.age + 1 < RECENT_PERIODS);
  const aged = kept.map((peak) => ({ importWh: peak.importWh, age: peak.age + 1 }));
  aged.push({ importWh, age: 0 });
  return aged;
}

export function noteImport(
  { world, chain }: { readonly world: World; readonly chain: { readonly version: Version } },
  meterId: AccountId,
  importWh: WattHour,
): void {
  let peaks = world.get(PEAKS, meterId)?.peaks;
  if (peaks === undefined) {
    const older = world.get(RECENT, meterId)?.importsWh ?? [];
    if (!supports(chain.version, 'keepsPeaks')) {
      world.set(RECENT, meterId, { importsWh: [...older, importWh].slice(-RECENT_PERIODS) });
      return;
    }
    world.delete(RECENT, meterId);
    peaks = older.reduce(addImport, []);
  }
  world.set(PEAKS, meterId, { peaks: addImport(peaks, importWh) });
}

export function findHighestImport(world: World, meterId: AccountId): WattHour {
  const older = world.get(RECENT, meterId)?.importsWh ?? [];
  const highest = world.get(PEAKS, meterId)?.peaks[0]?.importWh ?? NO_ENERGY;
  return older.reduce((most, wh) => largest(most, wh), highest);
}

export function forgetImports(world: World, meterId: AccountId): void {
  if (world.get(RECENT, meterId) !== undefined) world.delete(RECENT, meterId);
  if (world.get(PEAKS, meterId) !== undefined) world.delete(PEAKS, meterId);
}
