// What the owner or operator of a meter is told about wrong values, and which remedy fits: none for
// a value that was discarded, `busbar correct` for one that is on the chain, and `busbar meter
// replace` only for a meter that was exchanged or reset.
import { printMinimal } from '../../../core/src/decimal.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { mostWh } from '../../../state/src/boundary/timing.js';
import { timeText } from '../events.js';
import type { ChainMeter } from './carried.js';
import type { Finding } from './counter.js';
import type { MeterShows } from './meter.js';
import { REGISTERS, type Register } from './usualPower.js';

const printRegisters = ({ importWh, exportWh }: Omit<MeterShows, 'atMs'>): string =>
  `${printMinimal(importWh, 3)} kWh imported and ${printMinimal(exportWh, 3)} kWh exported`;

/** `printTime` takes chain ms. */
export function describeFinding(finding: Finding, printTime = timeText): string {
  if (finding.kind === 'discarded')
    return (
      `the meter value at ${printTime(finding.value.atMs)} (${printRegisters(finding.value)}) ` +
      'is inconsistent with the values before and after it and was ignored. If this happens ' +
      'often, check the meter adapter'
    );
  const { sinceMs, untilMs, leapWh } = finding.stall;
  return (
    `the meter registers did not change from ${printTime(sinceMs)} to ${printTime(untilMs)} ` +
    `and then jumped by ${printMinimal(BigInt(leapWh), 3)} kWh: check whether the meter ` +
    'adapter freezes'
  );
}

/** Follows the description of a stall, for a meter whose readings are billed. */
export const STALL_REMEDY =
  'The total is right, but it may be billed in the wrong periods (busbar meter gaps). The ' +
  'operator can enter the true registers with busbar correct';

/** The chain refuses more than the connection carries, so a wrong reading is not far too high. */
function isSlightlyBelow({ known, connection }: ChainMeter, shown: MeterShows, name: Register) {
  const watts = name === 'importWh' ? connection.pMaxImportW : connection.pMaxExportW;
  const isNearZero = 2n * shown[name] < known[name];
  return known[name] - shown[name] <= mostWh(watts, BigInt(isNearZero ? HOUR_MS : DAY_MS));
}

/** For a meter that keeps showing less than before. `chain` is undefined while no node answers. */
export function describeFall(shown: MeterShows, chain: ChainMeter | undefined): string {
  const shows = `the meter shows ${printRegisters(shown)}`;
  const fallen = REGISTERS.filter((name) => chain !== undefined && shown[name] < chain.known[name]);
  if (chain === undefined || fallen.every((name) => shown[name] === 0n))
    return (
      `${shows}, which is less than before. Check the meter adapter: some report 0 while they ` +
      'start or sleep. Such values are ignored, and readings resume with the next valid value. ' +
      'The operator needs to act only if the meter itself was replaced or reset'
    );
  const less =
    `${shows}, which is less than its newest reading on the chain ` +
    `(${printRegisters(chain.known)})`;
  if (fallen.every((name) => isSlightlyBelow(chain, shown, name)))
    return (
      `${less}. If the meter's display agrees, that reading was wrong: ask the operator to ` +
      `correct it (busbar correct, with --end ${chain.known.endMs}). Until then, billing uses ` +
      'estimates'
    );
  return (
    `${less}. If the meter was replaced or reset, ask the operator to record that (busbar ` +
    'meter replace). If its display shows more, check the meter adapter'
  );
}
