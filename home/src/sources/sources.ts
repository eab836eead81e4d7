// Keeps the values of the weather and price sources fresh, for a home and for the members' pages
// (docs/households/weather-and-prices.md). No forecast waits for a source, or fails with it.
import { resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { Forecast } from '../../../client/src/agent/forecast.js';
import type { Outside, Series } from '../../../client/src/agent/series.js';
import { readIfThere } from '../folder/durable.js';
import { JsonClient } from '../meters/http/client.js';
import { describePrices, describeWeather, type Source } from './presets.js';
import { MAX_SOURCE_VALUES, readSeries } from './read.js';
import type { SourcesSettings } from './settings.js';

export const REFRESH_MS = HOUR_MS;
/** A day of failures stays within the 100 requests that aWATTar allows. */
export const RETRY_MS = HOUR_MS / 4;
const AHEAD_MS = 3 * DAY_MS;

type SourceName = keyof SourcesSettings;

export interface SourcesOptions {
  readonly settings: SourcesSettings;
  /** The folder in which a `keyFile` is looked for. */
  readonly dir: string;
  /** Converts a source's times, which are UTC ms, to those of the forecast. */
  readonly convertTime?: (wallMs: number) => number;
  /** Called when a source begins to fail, and when it works again. */
  readonly tell: (weight: 'news' | 'warning', text: string) => void;
}

interface Feed {
  readonly name: SourceName;
  readonly source: Source;
  series: Series;
  askedMs: number | undefined;
  failure: string | undefined;
}

function readKey(dir: string, keyFile: string | undefined): string {
  if (keyFile === undefined) return '';
  const path = resolve(dir, keyFile);
  const key = readIfThere(path)?.trim().split(/\s/)[0];
  if (key) return encodeURIComponent(key);
  throw new ProtocolError('NOT_FOUND', `${path} should hold the source's key`);
}

/** Of its errors, only a ProtocolError is sure not to quote the source's key. */
export async function requestSeries(
  source: Source,
  {
    dir,
    startMs,
    endMs,
  }: { readonly dir: string; readonly startMs: number; readonly endMs: number },
): Promise<Series> {
  const key = readKey(dir, source.keyFile);
  const url = source.url
    .replaceAll('{startMs}', String(startMs))
    .replaceAll('{endMs}', String(endMs))
    .replaceAll('{key}', key);
  const client = new JsonClient({ certificateFile: source.certificateFile }, dir, [url]);
  const json = await client.get(url).catch((error: unknown) => {
    // The message names the address's path, in which some services expect the key.
    if (key === '' || !(error instanceof ProtocolError)) throw error;
    throw new ProtocolError(error.code, error.message.replaceAll(key, '{key}'));
  });
  return readSeries(json, source);
}

async function fetchSeries(source: Source, dir: string, nowMs: number): Promise<Series> {
  const hourMs = nowMs - (nowMs % HOUR_MS);
  const [startMs, endMs] = [hourMs - source.backMs, hourMs + AHEAD_MS];
  const series = await requestSeries(source, { dir, startMs, endMs });
  if (series.some(({ endMs }) => endMs > nowMs)) return series;
  throw new ProtocolError('NOT_FOUND', 'the response has no value for the coming hours');
}

export class Sources {
  readonly #options: SourcesOptions;
  readonly #feeds: readonly Feed[];

  constructor(options: SourcesOptions) {
    const { weather, prices } = options.settings;
    const createFeed = (name: SourceName, source: Source | undefined): Feed[] =>
      source ? [{ name, source, series: [], askedMs: undefined, failure: undefined }] : [];
    this.#options = options;
    this.#feeds = [
      ...createFeed('weather', weather && describeWeather(weather)),
      ...createFeed('prices', prices && describePrices(prices)),
    ];
  }

  get outside(): Outside {
    const find = (name: SourceName): Series | undefined =>
      this.#feeds.find((feed) => feed.name === name)?.series;
    const [index, series] = [this.#options.settings.prices?.index, find('prices')];
    return { irradiance: find('weather'), prices: index && series ? { index, series } : undefined };
  }

  /** A sentence for each source whose last request failed. */
  get attention(): readonly string[] {
    return this.#feeds.flatMap(({ failure }) => failure ?? []);
  }

  /** The same forecast, asked with the newest irradiance. */
  addWeather(forecast: Forecast): Forecast {
    return (query) => forecast({ irradiance: this.outside.irradiance, ...query });
  }

  /** Requests the sources that are due, so it may be called at any rate. `nowMs` is UTC. */
  async refresh(nowMs: number): Promise<void> {
    // The clock of a small computer can jump either way.
    const due = this.#feeds.filter(
      ({ askedMs = -Infinity, failure }) =>
        Math.abs(nowMs - askedMs) >= (failure === undefined ? REFRESH_MS : RETRY_MS),
    );
    await Promise.all(due.map((feed) => this.#request(feed, nowMs)));
  }

  async #request(feed: Feed, nowMs: number): Promise<void> {
    const { dir, tell } = this.#options;
    const { name, source, failure: before } = feed;
    feed.askedMs = nowMs;
    try {
      this.#store(feed, await fetchSeries(source, dir, nowMs), nowMs);
      feed.failure = undefined;
      if (before !== undefined) tell('news', `the source of ${name} works again`);
    } catch (error) {
      // Other errors can quote the address, and with it the key.
      const why = error instanceof ProtocolError ? error.message : 'it cannot be requested';
      feed.failure =
        `the source of ${name} failed (${why}). Forecasts go on without new values; if this ` +
        `lasts, check the settings in sources.${name}`;
      if (before === undefined) tell('warning', feed.failure);
    }
  }

  /** Older values stay, because some sources give no past, from which the forecast learns. */
  #store(feed: Feed, given: Series, nowMs: number): void {
    const { convertTime = (ms: number): number => ms } = this.#options;
    const fresh = given.map(({ startMs, endMs, value }) => {
      return { startMs: convertTime(startMs), endMs: convertTime(endMs), value };
    });
    const [oldestMs, firstMs] = [convertTime(nowMs - feed.source.backMs), fresh[0]?.startMs ?? 0];
    const older = feed.series.filter(({ endMs }) => endMs > oldestMs && endMs <= firstMs);
    feed.series = [...older, ...fresh].slice(-MAX_SOURCE_VALUES);
  }
}
