// The time zone of a market's prices by time of day. A chain knows no zones, only an offset from
// UTC and the European summer time (parameters 3.2).
import { findZone } from '../../../bills/src/calendar.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MARKET_PARAMS } from '../../../core/src/markets.js';
import { isEuSummer, type Tariffs } from '../../../core/src/tariffs.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import type { Settings } from './genesisMarket.js';

export interface ZoneOptions {
  readonly param?: Settings;
  /** As `--zone` gives it, such as Europe/Vienna. */
  readonly zone?: string | undefined;
  /** The zone in the community's register. It is read only if it is needed. */
  readonly findCommunityZone?: () => string | undefined;
}

const DAYS_COMPARED = 366;

const isUtc = ({ utcOffset, summerTime }: Tariffs): boolean =>
  utcOffset === MARKET_PARAMS.utcOffset.default && summerTime === MARKET_PARAMS.summerTime.default;

/** Whether prices by time of day run in UTC. A community that lives in UTC looks the same. */
export const lacksZone = (params: Tariffs): boolean => params.tariffs.length > 0 && isUtc(params);

function formatOffset(ms: number): string {
  const minutes = Math.abs(ms) / MINUTE_MS;
  const parts = [Math.floor(minutes / 60), minutes % 60].map((part) => `${part}`.padStart(2, '0'));
  return `${ms < 0 ? '-' : '+'}${parts.join(':')}`;
}

/** Finds the parameters that follow a zone's clocks throughout the coming year. Throws USAGE. */
export function findZoneParams(zone: string): Omit<Tariffs, 'tariffs'> {
  const { offsetAt } = findZone(zone);
  const noonMs = Math.floor(Date.now() / DAY_MS) * DAY_MS + DAY_MS / 2;
  const noons = Array.from({ length: DAYS_COMPARED }, (_, day) => noonMs + day * DAY_MS);
  const standardMs = Math.min(...noons.map((ms) => offsetAt(ms)));
  const utcOffset = formatOffset(standardMs);
  if (noons.every((ms) => offsetAt(ms) === standardMs)) return { utcOffset, summerTime: 'none' };
  if (noons.every((ms) => offsetAt(ms) === standardMs + (isEuSummer(ms) ? HOUR_MS : 0)))
    return { utcOffset, summerTime: 'eu' };
  throw new ProtocolError(
    'USAGE',
    `a market cannot follow the summer time of ${zone}. Give --param utcOffset=${utcOffset} ` +
      'without --zone, and write the bands in standard time, with a season for the summer',
  );
}

/**
 * Returns the given parameters with those of the zone. `before`: the market exists, and keeps any
 * zone that it has. Throws USAGE if new prices by time of day would have none.
 */
export function addZone(options: ZoneOptions, before?: Tariffs): Settings {
  const { param = [], findCommunityZone } = options;
  const isGiven = (wanted: string): boolean => param.some(([name]) => name === wanted);
  const isNeeded = isGiven('tariffs') && !isGiven('utcOffset') && (!before || isUtc(before));
  if (!isNeeded && options.zone === undefined) return param;
  const zone = options.zone ?? findCommunityZone?.();
  if (zone === undefined)
    throw new ProtocolError(
      'USAGE',
      "prices by time of day need the community's time zone: add it, as in --zone Europe/Vienna",
    );
  return [...param, ...Object.entries(findZoneParams(zone)).filter(([name]) => !isGiven(name))];
}
