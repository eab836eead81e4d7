// The co-simulation of papers/003 from plain options: a feeder, its day, a market side, and the
// power flow of that day without and with trading (meters-and-grid "Co-simulation").
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  MAX_COSIM_CUSTOMERS,
  MAX_COSIM_ROWS,
  MAX_DSS_FILE_BYTES,
} from '../../../core/src/limits.js';
import type { Band, Feeder, Script } from '../powerFlow/feeder.js';
import { openOpenDss } from '../powerFlow/opendss/engine.js';
import { pythonOf } from '../powerFlow/opendss/python.js';
import { openSweep } from '../powerFlow/sweep/engine.js';
import { readText } from '../../../formats/src/files/read.js';
import type { Result } from '../results/result.js';
import { Working } from '../results/working.js';
import { writeText } from '../../../formats/src/files/write.js';
import { dayOf, equipmentIn, type Part, type StandIns, standInEquipment } from './day.js';
import { type Day, STEPS_PER_DAY } from './day.js';
import { reportFaults } from './faults.js';
import { internalPrice, type Tariffs } from './internalPrice.js';
import type { Drawn, MarketSide } from './marketSide.js';
import { runScenario, type VoltageLimits } from './physics.js';
import { reportOf } from './report.js';
import { isInvented, STREET_FILE, type StreetKind, streetOf, TUNINGS } from './street.js';

export interface GridOptions extends StandIns, Tariffs, VoltageLimits {
  /** An OpenDSS script; absent: an invented street of `homes`. */
  readonly feeder?: string | undefined;
  readonly homes: number;
  readonly street: StreetKind;
  /** Below 1, PV inverters supply reactive power. Absent: the street's own, or 1 with `feeder`. */
  readonly pvPowerFactor?: number | undefined;
  readonly engine: Feeder['engine'];
  readonly python?: string | undefined;
  readonly band: Band;
  /** A file with PV and cars, in place of those of the seed. */
  readonly day?: string | undefined;
  /** First step, from 1, and how many; absent: the rest of the day. */
  readonly from: number;
  readonly periods?: number | undefined;
  /** Whose powers are written for each step: names such as Line.L1, or all. */
  readonly branches?: readonly string[] | undefined;
  /** A folder that is there, for the script of the invented street. */
  readonly out?: string | undefined;
}

export const MAX_STREET_HOMES = 1000;

export const GRID_DEFAULTS = {
  ...{ homes: 55, seed: 1, from: 1, retail: '0.30', feedIn: '0.08', under: 6, over: 10 },
  street: 'paper',
  engine: 'sweep',
  band: 'wide',
} as const satisfies GridOptions;

function partOf({ from, periods }: GridOptions): Part {
  const rest = STEPS_PER_DAY - from + 1;
  if (periods !== undefined && periods > rest)
    throw new ProtocolError(
      'USAGE',
      `--periods ${periods}: the day has only ${rest} periods from period ${from} on`,
    );
  return { firstStep: from - 1, steps: periods ?? rest };
}

function scriptOf({ feeder, seed, homes, street, out }: GridOptions): Script {
  if (feeder !== undefined) return { path: feeder };
  const [path, text] = [join(out ?? '', STREET_FILE), streetOf(seed, homes, street)];
  if (out === undefined) return { path, text };
  if (existsSync(path) && !isInvented(readText(path, MAX_DSS_FILE_BYTES))) {
    const advice = 'run it with --feeder, remove it, or name another folder with --out';
    throw new ProtocolError('USAGE', `${path} differs from the generated feeder: ${advice}`);
  }
  writeText(path, text);
  return { path, text };
}

function checkCustomers({ customers }: Feeder, file: string): void {
  if (!customers.some(({ isSupplied }) => isSupplied))
    throw new ProtocolError(
      'FILE_FORMAT',
      `${file}: no Load is connected to the source: the OpenDSS feeder model needs a Load ` +
        'element (a customer) that is supplied',
      { file },
    );
  if (customers.length > MAX_COSIM_CUSTOMERS) {
    const why = `${customers.length} customers, at most ${MAX_COSIM_CUSTOMERS}`;
    throw new ProtocolError('TOO_LARGE', `${file}: ${why}`, { file });
  }
}

/** Their places in the feeder. Throws USAGE, TOO_LARGE. */
function followedIn({ branches }: Feeder, wanted: readonly string[], { steps }: Part): number[] {
  const places = wanted.flatMap((name) => {
    if (name === 'all') return [...branches.keys()];
    const place = branches.findIndex((one) => one.name === name.toLowerCase());
    if (place >= 0) return [place];
    const why = `expected all, or a branch in service such as ${branches[0]?.name ?? 'line.l1'}`;
    throw new ProtocolError('USAGE', `--branches ${name}: ${why}`);
  });
  const followed = [...new Set(places)];
  if (followed.length * steps <= MAX_COSIM_ROWS) return followed;
  const why = `${followed.length} branches times ${steps} periods exceeds ${MAX_COSIM_ROWS}`;
  throw new ProtocolError('TOO_LARGE', `--branches: ${why}: choose fewer branches or periods`);
}

/**
 * `market`: the internal price unless given. `withoutTrade`: what homes draw in scenario 1, where
 * that is not the day as it is. Throws what its parts throw.
 */
export async function gridResult(
  given: Partial<GridOptions> = {},
  market?: MarketSide,
  withoutTrade = (day: Day): readonly Drawn[] => day.homes,
): Promise<Result> {
  const options: GridOptions = { ...GRID_DEFAULTS, ...given };
  const { seed, homes, band, under, over } = options;
  const [part, trade] = [partOf(options), market ?? internalPrice(options)];
  const script = scriptOf(options);
  const tuning = TUNINGS[options.feeder === undefined ? options.street : 'demo'];
  const { pvPowerFactor = tuning.pvPowerFactor } = options;
  const feeder =
    options.engine === 'sweep'
      ? openSweep(script, band)
      : await openOpenDss(script, band, pythonOf(options.python));
  const working = new Working();
  try {
    checkCustomers(feeder, script.path);
    const count = feeder.customers.length;
    const equipment =
      options.day === undefined
        ? standInEquipment(count, { ...options, meanPvKw: tuning.meanPvKw })
        : equipmentIn(options.day, count);
    const [day, limits] = [dayOf(feeder.customers, equipment, part), { under, over }];
    const followed = followedIn(feeder, options.branches ?? [], part);
    const run = async (what: string, drawn: readonly Drawn[]) => {
      const onStep = (done: number): void => working.show(what, done, day.steps);
      return runScenario(feeder, { day, drawn, limits, followed, pvPowerFactor, onStep }).finally(
        () => working.end(),
      );
    };
    // A feeder that cannot carry the day says so before a market has run.
    const alone = await run('scenario 1', withoutTrade(day));
    const traded = await trade(day);
    const scenarios = [alone, await run('scenario 2', traded.homes)] as const;
    const faults = reportFaults(feeder, await feeder.computeFaultLevels());
    const result = reportOf({ feeder, day, limits, followed, scenarios }, traded, {
      feeder:
        options.feeder ?? `a synthetic street of ${homes} homes and their loads, seed ${seed}`,
      equipment: options.day === undefined ? `from seed ${seed}` : `from ${options.day}`,
      ...{ pvPowerFactor, isTuned: tuning === TUNINGS.paper },
    });
    const [notes, tables] = [
      [...result.notes, faults.note],
      [...result.tables, ...faults.tables],
    ];
    return { ...result, notes, tables };
  } finally {
    await feeder.close();
  }
}
