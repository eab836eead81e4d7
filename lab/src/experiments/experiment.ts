// The file of an experiment (docs/research/experiments.md): the seed, the data, and the runs that
// are compared, each a market with a strategy. Paths in it count from its folder.
import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  MAX_DATA_HOMES,
  MAX_EXPERIMENT_BYTES,
  MAX_EXPERIMENT_HOME_DAYS,
  MAX_EXPERIMENT_RUNS,
} from '../../../core/src/limits.js';
import { TRADING_MECHANISMS } from '../../../core/src/markets.js';
import { type Forecast, ownForecast } from '../../../client/src/agent/forecast.js';
import type { Strategy } from '../../../client/src/agent/strategy.js';
import { functionIn } from '../../../home/src/own.js';
import { columnsOption, unitOption, zoneOption } from '../../../formats/src/portal/options.js';
import { readToml } from '../../../formats/src/files/tomlFile.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { deviceChangesForm } from '../demo/equip.js';

/** A text that an option of `busbar demo` reads. */
const optionBy = <T>(read: (text: string) => T) =>
  z.string().transform((text, context): T => {
    try {
      return read(text);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      context.addIssue(error.message.replace(/^--\w+: /, ''));
      return z.NEVER;
    }
  });

/** People write 0.30 as often as "0.30". */
const price = z
  .union([z.string(), z.number().transform(String)], 'expected a price, such as "0.30"')
  .pipe(z.string().regex(/^\d{1,6}(\.\d{1,6})?$/, 'expected a price, such as "0.30"'));
const devices = z.int().min(0).max(MAX_DATA_HOMES).default(0);

const ofFiles = {
  season: z.string().optional(),
  columns: optionBy(columnsOption).optional(),
  timezone: optionBy(zoneOption).optional(),
  unit: optionBy(unitOption).optional(),
  stamps: z.enum(['start', 'end']).optional(),
  dates: z.enum(['dmy', 'mdy']).optional(),
  fill: z.enum(['zero', 'last']).optional(),
  registers: z.boolean().optional(),
};

const data = z
  .strictObject({
    /** Absent: the homes are invented. */
    path: z.string().optional(),
    homes: z.int().min(2).max(MAX_DATA_HOMES).optional(),
    day: z.int().min(1).max(MAX_EXPERIMENT_HOME_DAYS).default(1),
    days: z.int().min(1).max(MAX_EXPERIMENT_HOME_DAYS).default(1),
    ...ofFiles,
  })
  .refine(
    (given) => given.path !== undefined || Object.keys(ofFiles).every((name) => !(name in given)),
    'has options for reading a file, but no path',
  );

const cheat = z
  .strictObject({
    home: z.string(),
    factor: z.number().min(0).max(100).optional(),
    withholds: z.enum(['all', 'missed']).optional(),
  })
  .refine(
    ({ factor, withholds }) => factor !== undefined || withholds !== undefined,
    'expected factor or withholds',
  );

const run = z.strictObject({
  name: z.string().min(1).max(40).optional(),
  market: z.enum(TRADING_MECHANISMS),
  preset: z.literal('setup').optional(),
  params: z.record(z.string(), z.unknown()).optional(),
  modules: z.record(z.string(), z.unknown()).optional(),
  strategy: z.string().optional(),
  /** Homes that follow it; absent: all. */
  followers: z.array(z.string()).optional(),
  /** Absent: `own` with a preset, otherwise `known`. */
  forecast: z.string().optional(),
  forecastError: z.number().min(0).max(0.5).default(0),
  batteries: devices,
  cars: devices,
  heatPumps: devices,
  appliances: devices,
  generators: devices,
  devices: deviceChangesForm.optional(),
  /** Of every home, as terms.json has them. */
  terms: z.looseObject({}).optional(),
  lostReveals: z.number().min(0).max(1).optional(),
  outages: z.int().min(0).max(MAX_EXPERIMENT_HOME_DAYS).optional(),
  cheat: cheat.optional(),
});

const form = z.strictObject({
  title: z.string().max(200).default('Markets over the same homes'),
  seed: z.int().min(0).max(999_999_999).default(1),
  retail: price.default('0.30'),
  feedIn: price.default('0.08'),
  data: data.prefault({}),
  run: z.array(run, 'expected a [[run]] with a market').min(1).max(MAX_EXPERIMENT_RUNS),
});

export type DataWanted = z.output<typeof data>;

export interface Run extends Omit<z.output<typeof run>, 'name' | 'strategy' | 'forecast'> {
  readonly name: string;
  /** undefined: the built-in one. */
  readonly strategy: Strategy | undefined;
  /** undefined: homes know their profiles, but for the error. */
  readonly forecast: Forecast | undefined;
}

export interface Experiment extends Omit<z.output<typeof form>, 'run'> {
  readonly file: string;
  readonly runs: readonly Run[];
}

/** Loads the code that it names, too. Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT. */
export async function readExperiment(file: string): Promise<Experiment> {
  const { run: given, data: wanted, ...rest } = readToml(file, form, MAX_EXPERIMENT_BYTES);
  const near = (path: string): string => resolve(dirname(file), path);
  const runs: Run[] = [];
  for (const { name, strategy, forecast: named, ...one } of given) {
    const forecast = named ?? (one.preset === undefined ? 'known' : 'own');
    const own = name ?? one.market;
    const refusal =
      (runs.some((other) => other.name === own) &&
        'the name is used twice: give each run its own name') ||
      (one.followers !== undefined &&
        strategy === undefined &&
        'followers is set, but strategy is missing') ||
      (one.forecastError > 0 &&
        forecast !== 'known' &&
        'forecastError applies only to forecast "known"') ||
      (hasTrait(one.market, 'sharesByMeter') &&
        (strategy ?? one.cheat) !== undefined &&
        'a metered market has no bids, so it takes no strategy and no cheat');
    if (refusal)
      throw new ProtocolError('FILE_FORMAT', `${file}: run ${own}: ${refusal}`, { file });
    runs.push({
      ...{ ...one, name: own },
      strategy: strategy === undefined ? undefined : await codeIn<Strategy>(near(strategy)),
      forecast: Object.hasOwn(FORECASTS, forecast)
        ? FORECASTS[forecast]
        : await codeIn<Forecast>(near(forecast)),
    });
  }
  const path = wanted.path === undefined ? undefined : near(wanted.path);
  return { ...rest, file, data: { ...wanted, path }, runs };
}

const FORECASTS: Readonly<Record<string, Forecast | undefined>> = {
  known: undefined,
  own: ownForecast,
};

async function codeIn<F>(path: string): Promise<F> {
  const found = await functionIn<F>(path, 'Fix the file');
  if (found !== undefined) return found;
  throw new ProtocolError('NOT_FOUND', `${path}: file not found`, { file: path });
}
