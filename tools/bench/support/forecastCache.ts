// Remembers the shipped forecast of each home between runs of a benchmark, because it takes about
// a third of a run's time. The file's name is a digest of the data and of the forecast's code, so a
// change to either starts an empty cache.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { Forecast, Guess } from '../../../client/src/agent/forecast.js';

const FOLDER = new URL('../../../../.cache/forecasts/', import.meta.url);
const FORECAST = new URL('../../../client/src/agent/forecast.js', import.meta.url);

/** Reads a compiled module and all that it imports. */
function readModules(url: URL, found = new Map<string, string>()): ReadonlyMap<string, string> {
  if (found.has(url.href)) return found;
  const code = readFileSync(url, 'utf8');
  found.set(url.href, code);
  for (const [, path = ''] of code.matchAll(/ from '(\.[^']+)'/g))
    readModules(new URL(path, url), found);
  return found;
}

export class ForecastCache {
  readonly #file: URL;
  readonly #guesses: Map<string, Guess | null>;
  #savedCount: number;

  constructor(dataFile: string) {
    const hash = createHash('sha256').update(readFileSync(dataFile));
    for (const code of readModules(FORECAST).values()) hash.update(code);
    this.#file = new URL(`${hash.digest('hex').slice(0, 32)}.json`, FOLDER);
    this.#guesses = new Map(
      existsSync(this.#file) ? JSON.parse(readFileSync(this.#file, 'utf8')) : [],
    );
    this.#savedCount = this.#guesses.size;
  }

  /** `home` names a past that is the same in every market; that of devices is not a part of it. */
  wrap(forecast: Forecast, home: string): Forecast {
    return (asked) => {
      const { periodMs, startMs, past } = asked;
      const key = `${home} ${periodMs} ${startMs} ${past.length} ${past.at(-1)?.startMs}`;
      if (!this.#guesses.has(key)) this.#guesses.set(key, forecast(asked) ?? null);
      return this.#guesses.get(key) ?? undefined;
    };
  }

  save(): void {
    if (this.#guesses.size === this.#savedCount) return;
    mkdirSync(FOLDER, { recursive: true });
    const part = new URL(`${process.pid}.part`, FOLDER);
    writeFileSync(part, JSON.stringify([...this.#guesses]));
    renameSync(part, this.#file);
    this.#savedCount = this.#guesses.size;
  }
}
