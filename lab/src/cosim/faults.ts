// The fault levels in the report of a co-simulation (papers/003, 1; meters-and-grid "Fault
// levels"): the extremes that switchgear and fuses must handle, and a table of every bus.
import type { FaultLevel, Feeder } from '../powerFlow/feeder.js';
import { type ColumnOf, type ResultTable, tableOf } from '../results/result.js';

/** A bus above this multiple of every customer's voltage belongs to the grid upstream. */
const UPSTREAM_FACTOR = 1.5;

/** null also for an infinite current, which a source without impedance gives. */
const toKilo = (value: number | undefined): number | null =>
  value !== undefined && Number.isFinite(value) ? value / 1000 : null;

const COLUMNS: readonly ColumnOf<FaultLevel>[] = [
  { name: 'bus', title: 'bus', of: ({ bus }) => bus },
  { name: 'volts', title: 'V', decimals: 0, of: ({ volts }) => volts },
  {
    name: 'threePhaseKa',
    title: 'three-phase kA',
    decimals: 2,
    of: ({ threePhaseAmps }) => toKilo(threePhaseAmps),
  },
  {
    name: 'threePhaseMva',
    title: 'MVA',
    decimals: 2,
    of: ({ threePhaseAmps: amps, volts }) => toKilo(amps && (3 * volts * amps) / 1000),
  },
  {
    name: 'singlePhaseKa',
    title: 'single-phase kA',
    decimals: 2,
    of: ({ singlePhaseAmps }) => toKilo(singlePhaseAmps),
  },
];

const NOTE =
  'Fault levels are those of bolted faults at no-load voltage, fed by the source alone: PV, ' +
  'batteries and generators are left out. Trading does not change them.';

export function reportFaults(
  { customers }: Pick<Feeder, 'customers'>,
  levels: readonly FaultLevel[],
): { readonly note: string; readonly tables: readonly ResultTable[] } {
  const buses = new Set(customers.map(({ bus }) => bus));
  const sorted = levels.toSorted((a, b) => a.singlePhaseAmps - b.singlePhaseAmps);
  const atCustomers = sorted.filter(({ bus }) => buses.has(bus));
  const [weakest, strongest] = [atCustomers[0], atCustomers.at(-1)];
  if (weakest === undefined || strongest === undefined)
    return { note: "No fault levels: OpenDSS's fault study failed on this feeder.", tables: [] };
  const mostVolts = UPSTREAM_FACTOR * Math.max(...atCustomers.map(({ volts }) => volts));
  const highest = sorted.findLast(({ volts }) => volts <= mostVolts) ?? strongest;
  const extremes = [
    { where: 'highest on the feeder', ...highest },
    { where: 'highest at a customer', ...strongest },
    { where: 'lowest at a customer', ...weakest },
  ];
  const tables = [
    tableOf({ name: 'fault-levels', title: 'Fault levels' }, extremes, [
      { name: 'where', title: '', of: ({ where }) => where },
      ...COLUMNS,
    ]),
    tableOf({ name: 'buses', title: 'Fault levels of each bus', isLong: true }, levels, COLUMNS),
  ];
  return { note: NOTE, tables };
}
