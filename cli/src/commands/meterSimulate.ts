// `busbar meter simulate`: a meter that sends real frames, for trying a home or a gateway without
// one, and on a bad wire if that is wanted.
import { Argument, type Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import type { WiredSettings } from '../../../home/src/meters/settings.js';
import { mostWh } from '../../../state/src/boundary/timing.js';
import { countIn, energyIn, flowIn } from '../../../operator/src/arguments.js';
import { BadWire, type Damage, FAULT_NAMES } from '../../../operator/src/meters/faults.js';
import { settingsOfFlags, type WireFlags, wireFields } from '../../../operator/src/meters/flags.js';
import type { SimulatedKind } from '../../../operator/src/meters/simulator.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { printLine } from '../../../platform/src/print.js';
import { withWire } from '../options/meter.js';

interface SimulateOptions extends WireFlags {
  readonly address: string;
  readonly import: string;
  readonly export: string;
  readonly power: string;
  readonly damage: string;
  readonly faults?: string;
  readonly seed: string;
}

const KINDS: readonly SimulatedKind[] = ['dlt645', 'p1', 'sml', 'iec62056'];
/** As DSMR 5 and most meters with SML. */
const TELEGRAM_MS = 1000;
/** What the eight digits of DL/T 645 hold. */
const MOST_REGISTER_WH = 999_999_990n;

const HELP = `
Faults: ${FAULT_NAMES.join(', ')}.

With DL/T 645, the fault "address" sends another meter's response, and "value" sends a wrong value
with a valid checksum. With other protocols, both change one byte.

Examples:
  $ busbar meter simulate dlt645 --port tcp://127.0.0.1:8899 --address 161,162 --damage 20
  $ busbar meter simulate p1 --port /dev/ttyUSB1 --power -3.2`;

export function registerSimulate(meter: Command): void {
  withWire(meter.command('simulate'))
    .description(
      'simulate a meter that sends real frames over TCP or a serial device, until Ctrl-C',
    )
    .addArgument(new Argument('<kind>', 'protocol of the meter').choices(KINDS))
    .option(
      '--address <numbers>',
      'meter number; with dlt645, several numbers separated by commas',
      '1',
    )
    .option('--import <kWh>', 'import register at the start', '0')
    .option('--export <kWh>', 'export register at the start', '0')
    .option('--power <kW>', 'power that the household imports; negative for export', '1')
    .option('--damage <percent>', 'percentage of frames that get a fault', '0')
    .option('--faults <names>', 'faults to inject, separated by commas; default: all')
    .option('--seed <n>', 'random seed; the same seed gives the same faults', '1')
    .addHelpText('after', HELP)
    .action(simulate);
}

const usage = (why: string): ProtocolError => new ProtocolError('USAGE', why);

function damageOf({ damage, faults: typed, seed }: SimulateOptions): Damage {
  const percent = countIn(damage, 'damage');
  if (percent > 100) throw usage('--damage: expected 0 to 100');
  const names = typed?.split(',') ?? FAULT_NAMES;
  const faults = FAULT_NAMES.filter((name) => names.includes(name));
  if (faults.length < new Set(names).size)
    throw usage(`--faults: expected one or more of ${FAULT_NAMES.join(', ')}`);
  return { percent, faults, seed: countIn(seed, 'seed') };
}

function addressesOf(kind: SimulatedKind, text: string): readonly [string, ...string[]] {
  if (!/^[0-9]{1,12}(,[0-9]{1,12})*$/.test(text))
    throw usage('--address: expected numbers of up to 12 digits');
  const [first = '', ...others] = text.split(',').map((one) => one.padStart(12, '0'));
  if (kind !== 'dlt645' && others.length > 0)
    throw usage('--address: only dlt645 supports several addresses');
  return [first, ...others];
}

function countingBy(options: SimulateOptions) {
  const importWh = energyIn(options.import, 'import');
  const exportWh = energyIn(options.export, 'export');
  if (importWh > MOST_REGISTER_WH || exportWh > MOST_REGISTER_WH)
    throw usage('--import and --export must not exceed 999999.99 kWh');
  const watts = flowIn(options.power, 'power', 'kW');
  const beganMs = Date.now();
  return () => {
    const wh = mostWh(watts, BigInt(Date.now() - beganMs));
    return wh < 0n ? { importWh, exportWh: exportWh - wh } : { importWh: importWh + wh, exportWh };
  };
}

async function simulate(kind: SimulatedKind, options: SimulateOptions): Promise<void> {
  const { port, baud, bits } = settingsOfFlags({ kind, ...wireFields(options) }) as WiredSettings;
  const addresses = addressesOf(kind, options.address);
  const wire = new BadWire(damageOf(options));
  const shows = countingBy(options);
  const { startSimulator } = await import('../../../operator/src/meters/simulator.js');
  const simulator = await startSimulator({
    ...{ kind, port, baud, bits, addresses, shows, wire },
    everyMs: TELEGRAM_MS,
  });
  const stopped = untilSignal();
  printLine(`simulating ${kind} meter number ${addresses.join(' and ')} at ${simulator.port}`);
  await stopped;
  await simulator.close();
  const sent = [...wire.counts].map(([name, count]) => `${count} ${name}`);
  printLine(`frames: ${sent.join(', ') || 'none'}`);
}
