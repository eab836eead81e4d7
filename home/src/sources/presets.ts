// Turns the settings of a source into what to request and how to read it. A preset is a generic
// source whose address and paths are known (docs/households/weather-and-prices.md).
import { DAY_MS } from '../../../core/src/time.js';
import type { Layout } from './read.js';
import type { PricesSettings, WeatherSettings } from './settings.js';

export interface Source extends Layout {
  /** It may hold `{startMs}`, `{endMs}` and `{key}`. */
  readonly url: string;
  readonly keyFile?: string | undefined;
  readonly certificateFile?: string | undefined;
  /** How far into the past values are wanted and kept. */
  readonly backMs: number;
}

/** The most that Open-Meteo gives. A `sharing` community learns from days that are long billed. */
const WEATHER_PAST_DAYS = 92;
/** Today and two more days cover the next 48 hours; the last hour's value comes after midnight. */
const WEATHER_COMING_DAYS = 4;
/** A tenth of a degree is at most 11 km: it names a town, but no house. */
const LOCATION_DECIMALS = 1;
/** Above the solar constant, and below the small offset of a sensor at night. */
const IRRADIANCE = { unit: 'W/m²', factor: 1, lowest: -50, highest: 1600 };
const KWH_FACTORS = { '/MWh': 0.001, '/kWh': 1, 'ct/kWh': 0.01 } as const;
/** Per kWh: far above the exchanges' limits, in any currency. */
const MAX_PRICE = 100_000;

const OPEN_METEO_URL = 'https://api.open-meteo.com/v1/forecast';
const AWATTAR_URLS = {
  'awattar-at': 'https://api.awattar.at/v1/marketdata',
  'awattar-de': 'https://api.awattar.de/v1/marketdata',
} as const;

const addQuery = (url: string, query: readonly string[]): string =>
  `${url}${url.includes('?') ? '&' : '?'}${query.join('&')}`;

export function describeWeather(settings: WeatherSettings): Source {
  const common = { ...IRRADIANCE, backMs: WEATHER_PAST_DAYS * DAY_MS };
  if (settings.preset === undefined) return { ...settings, ...common };
  const { url = OPEN_METEO_URL, latitude, longitude, keyFile, certificateFile } = settings;
  const query = [
    `latitude=${latitude.toFixed(LOCATION_DECIMALS)}`,
    `longitude=${longitude.toFixed(LOCATION_DECIMALS)}`,
    // Its default times are local ones without an offset.
    ...['hourly=shortwave_radiation', 'timeformat=unixtime'],
    ...[`past_days=${WEATHER_PAST_DAYS}`, `forecast_days=${WEATHER_COMING_DAYS}`],
    ...(keyFile === undefined ? [] : ['apikey={key}']),
  ];
  return {
    ...common,
    url: addQuery(url, query),
    keyFile,
    certificateFile,
    // Its radiation is the mean of the preceding hour.
    time: 'hourly.time',
    value: 'hourly.shortwave_radiation',
    timeIs: 'end',
  };
}

export function describePrices(settings: PricesSettings): Source {
  const unit = settings.preset === undefined ? settings.unit : '/MWh';
  const common = {
    unit,
    factor: KWH_FACTORS[unit],
    lowest: -MAX_PRICE,
    highest: MAX_PRICE,
    backMs: 2 * DAY_MS,
  };
  if (settings.preset === undefined) return { ...settings, ...common };
  const { preset, url = AWATTAR_URLS[preset] } = settings;
  return {
    ...common,
    url: addQuery(url, ['start={startMs}', 'end={endMs}']),
    list: 'data',
    time: 'start_timestamp',
    value: 'marketprice',
    timeIs: 'start',
  };
}
