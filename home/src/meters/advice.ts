// What the owner or operator of a meter is told about wrong values, and which remedy fits: none for
// a value that was discarded, `busbar correct` for one that is on the chain, and `busbar meter
// replace` only for a meter that was exchanged or reset.
import { printMinimal } from '../../../core/src/decimal.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { mostWh } from '../../../state/src/boundary/timing.js';
import { timeText } from '../../../client/src/events.js';
import type { ChainMeter } from './carried.js';
import type { Finding } from './counter.js';
import type { MeterShows } from './meter.js';
import { REGISTERS, type Register } from './usualPower.js';

const explainRegisters = ({ importWh, exportWh }: Omit<MeterShows, 'atMs'>): Explanation =>
  explain('errors.meter.registers', {
    imported: printMinimal(importWh, 3),
    exported: printMinimal(exportWh, 3),
  });

/** `printTime` takes chain ms. */
export function describeFinding(finding: Finding, printTime = timeText): string {
  if (finding.kind === 'discarded')
    return (
      `the meter value at ${printTime(finding.value.atMs)} ` +
      `(${formatEnglish(explainRegisters(finding.value))}) ` +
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
export function explainFall(value: MeterShows, chain: ChainMeter | undefined): Explanation {
  const shown = explainRegisters(value);
  const fallen = REGISTERS.filter((name) => chain !== undefined && value[name] < chain.known[name]);
  if (chain === undefined || fallen.every((name) => value[name] === 0n))
    return explain('errors.meter.fallen', { shown });
  const recorded = explainRegisters(chain.known);
  const endMs = String(chain.known.endMs);
  return fallen.every((name) => isSlightlyBelow(chain, value, name))
    ? explain('errors.meter.slightlyBelowChain', { shown, recorded, endMs })
    : explain('errors.meter.farBelowChain', { shown, recorded });
}
