// Open-Meteo and aWATTar on loopback, written from their documentation: each honours the query
// parameters that decide how its response is to be read.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';

export interface World {
  readonly now: () => number;
  /** The mean W/m² of the hour that begins then; null where the model has none. */
  readonly findSun?: (startMs: number) => number | null;
  /** EUR/MWh of the hour that begins then; undefined before the auction. */
  readonly findPrice?: (startMs: number) => number | undefined;
}

export interface SourceServer {
  readonly url: string;
  readonly requests: URL[];
  /** Replaces every response. */
  override: { readonly status: number; readonly body: string } | undefined;
  close(): void;
}

const listHours = (fromMs: number, toMs: number): number[] =>
  Array.from({ length: (toMs - fromMs) / HOUR_MS }, (_, i) => fromMs + i * HOUR_MS);

function answerWeather(query: URLSearchParams, { now, findSun }: World): object {
  const todayMs = now() - (now() % DAY_MS);
  const [past, coming] = [query.get('past_days') ?? 0, query.get('forecast_days') ?? 7];
  if (Number(past) > 92 || Number(coming) > 16) return { error: true, reason: 'out of range' };
  const hours = listHours(todayMs - Number(past) * DAY_MS, todayMs + Number(coming) * DAY_MS);
  const isUnix = query.get('timeformat') === 'unixtime';
  const time = hours.map((ms) => (isUnix ? ms / 1000 : new Date(ms).toISOString().slice(0, 16)));
  const values = hours.map((ms) => findSun?.(ms - HOUR_MS) ?? null);
  const hourly = { time, [query.get('hourly') ?? '']: values };
  return { utc_offset_seconds: 0, timezone: 'GMT', hourly };
}

function answerPrices(query: URLSearchParams, { now, findPrice }: World): object {
  const startMs = Number(query.get('start') ?? now() - (now() % HOUR_MS));
  const data = listHours(startMs, Number(query.get('end') ?? startMs + DAY_MS)).flatMap((ms) => {
    const entry = { start_timestamp: ms, end_timestamp: ms + HOUR_MS, unit: 'Eur/MWh' };
    const marketprice = findPrice?.(ms);
    return marketprice === undefined ? [] : [{ ...entry, marketprice }];
  });
  return { object: 'list', data };
}

export async function startSourceServer(world: World): Promise<SourceServer> {
  const server = createServer((request, response) => {
    const url = new URL(request.url ?? '', mock.url);
    mock.requests.push(url);
    const answer = url.pathname === '/v1/forecast' ? answerWeather : answerPrices;
    const { status = 200, body = JSON.stringify(answer(url.searchParams, world)) } =
      mock.override ?? {};
    response.writeHead(status, { 'content-type': 'application/json' }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const mock: SourceServer = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests: [],
    override: undefined,
    close: () => server.close().closeAllConnections(),
  };
  return mock;
}
