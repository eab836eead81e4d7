// `busbar home plan`: what the devices of the running home are to do, and why.
import type { Command } from 'commander';
import { sumOf } from '../../../core/src/amount.js';
import { parseDecimal, printFixed } from '../../../core/src/decimal.js';
import type { DeviceName } from '../../../client/src/agent/devices/names.js';
import type { ShownPlan } from '../../../home/src/devices/running.js';
import type { PlannedPeriod } from '../../../home/src/devices/shown.js';
import { isInvoiced } from '../../../home/src/money/invoiced.js';
import { containsTime, convertTimes, describeTimeZone } from '../../../client/src/timeZone.js';
import { type Column, printJson, printLine, printTable } from '../../../platform/src/print.js';
import { answerOf, type HomeOptions, readTimeZone, statusIn } from './homeRun.js';

const HELP = `
Consecutive periods with the same reason share one line. --json lists every period, with the
forecast and prices used to plan it. Battery, car, heat pump, appliance and generator are
configured under "devices" in home.json.

Example:
  $ busbar home plan`;

export function registerPlan(home: Command, withHome: (command: Command) => Command): void {
  withHome(home.command('plan'))
    .description('show when the battery, the car and other devices will run, and why')
    .addHelpText('after', HELP)
    .action(plan);
}

/** Periods in a row in which a device does the same. */
interface Run {
  readonly first: PlannedPeriod;
  readonly why: string;
  readonly energies: bigint[];
}

function runsOf(periods: readonly PlannedPeriod[], device: DeviceName): readonly Run[] {
  const runs: Run[] = [];
  for (const period of periods) {
    const doing = period[device];
    if (!doing) continue;
    if (runs.at(-1)?.why !== doing.why) runs.push({ first: period, why: doing.why, energies: [] });
    const grammar = { field: 'energy', decimals: 3, signed: true };
    runs.at(-1)?.energies.push(parseDecimal(doing.energy, grammar));
  }
  return runs;
}

const FROM: Column<Run> = { title: 'from', of: ({ first }) => first.at };
const FULL: Column<Run> = {
  ...{ title: 'full', right: true },
  of: ({ first }) => `${first.battery?.percent} %`,
};
const ENERGY: Column<Run> = {
  ...{ title: 'kWh', right: true },
  of: ({ energies }) => (sumOf(energies) === 0n ? '' : printFixed(sumOf(energies), 3)),
};
const WHY: Column<Run> = { title: '', of: ({ why }) => why };

async function plan({ dir, json }: HomeOptions): Promise<void> {
  if (json !== true && isInvoiced((await statusIn(dir)).market))
    return printLine(
      'A home in a sharing community makes no plan. To run devices when neighbours have energy ' +
        'to spare, use the price signal: busbar home signal',
    );
  const found = await answerOf<ShownPlan>(dir, '/plan');
  if (json === true) return printJson(found);
  const { periods } = found;
  const zone = readTimeZone(dir);
  const attention = found.attention.map((text) => convertTimes(text, zone));
  for (const text of attention) printLine(`!  ${text}`);
  if (periods.length === 0)
    printLine(
      'There is no plan yet: the home program needs data from a device and from a node. See ' +
        'busbar home status.',
    );
  printTable('Battery', runsOf(periods, 'battery'), [FROM, FULL, ENERGY, WHY]);
  printTable('Car', runsOf(periods, 'car'), [FROM, ENERGY, WHY]);
  printTable('Heat pump', runsOf(periods, 'heatPump'), [FROM, ENERGY, WHY]);
  printTable('Appliance', runsOf(periods, 'appliance'), [FROM, ENERGY, WHY]);
  printTable('Generator', runsOf(periods, 'generator'), [FROM, ENERGY, WHY]);
  if (periods.length > 0 || attention.some(containsTime)) printLine(describeTimeZone(zone));
}
