// An owner's own functions: strategy.mjs and forecast.mjs in the folder of the home take the place
// of the built-in ones. Each exports one function; agent/strategy.ts and agent/forecast.ts say
// what it gets and gives. Where one fails later, the agent goes on with the built-in one and says
// so.
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { ProtocolError } from '../../core/src/errors.js';
import { type Forecast, ownForecast } from '../../client/src/agent/forecast.js';
import { ownStrategy, type Strategy } from '../../client/src/agent/strategy.js';
import type { HomePaths } from './folder/paths.js';

export interface OwnFunctions {
  readonly strategy: Strategy;
  readonly forecast: Forecast;
  /** Which files of the owner were loaded. */
  readonly files: readonly string[];
}

/** Throws FILE_FORMAT where a file is there and does not load. */
export async function ownFunctions(
  paths: Pick<HomePaths, 'strategy' | 'forecast'>,
): Promise<OwnFunctions> {
  const strategy = await functionIn<Strategy>(paths.strategy);
  const forecast = await functionIn<Forecast>(paths.forecast);
  return {
    strategy: strategy ?? ownStrategy,
    forecast: forecast ?? ownForecast,
    files: [strategy && paths.strategy, forecast && paths.forecast].filter(
      (one) => one !== undefined,
    ),
  };
}

/** undefined: there is no such file. Throws FILE_FORMAT. */
export async function functionIn<F>(
  path: string,
  advice = 'Fix the file, or move it out of the folder',
): Promise<F | undefined> {
  if (!existsSync(path)) return undefined;
  const refuse = (why: string): ProtocolError =>
    new ProtocolError('FILE_FORMAT', `${path}: ${why}. ${advice}`, { path });
  let module: { readonly default?: unknown };
  try {
    module = (await import(pathToFileURL(path).href)) as typeof module;
  } catch (cause) {
    throw refuse((cause as Error).message);
  }
  if (typeof module.default === 'function') return module.default as F;
  throw refuse('expected a function: export default (situation) => ...');
}
