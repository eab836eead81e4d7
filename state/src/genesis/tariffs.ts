// The bands of a market's `tariffs` in the genesis file (parameters 3.2).
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_TARIFF_BANDS } from '../../../core/src/limits.js';
import type { MarketParams } from '../../../core/src/markets.js';
import { findFirstVersion, supports } from '../../../core/src/rules.js';
import {
  coversWeek,
  minuteOf,
  SHARING_TAKES_IT,
  seasonOf,
  type TariffBand,
} from '../../../core/src/tariffs.js';
import { parseWeekdays, WEEKDAYS_EXPECTED } from '../../../core/src/weekdays.js';
import { Fields } from './fields.js';

interface BandReading {
  readonly priceDecimals: number;
  readonly version: number;
}

function readPrice(band: Fields, name: string, priceDecimals: number): bigint {
  const text = band.raw(name);
  if (typeof text !== 'string' || !/^-[0-9]/.test(text)) return band.decimal(name, priceDecimals);
  const why = `${band.at(name)}: must not be negative; ${SHARING_TAKES_IT}`;
  throw new ProtocolError('AMOUNT_GRAMMAR', why, { value: text });
}

function readBand(band: Fields, { priceDecimals, version }: BandReading): TariffBand {
  const season = seasonOf(band.text('season', '01-01'));
  const fromMinute = minuteOf(band.text('from', '00:00'));
  const daily = {
    season: season ?? band.refuse('season', 'expected a day of the year like 04-01'),
    fromMinute: fromMinute ?? band.refuse('from', 'expected a time of day like 06:30'),
    retail: readPrice(band, 'retail', priceDecimals),
    feedIn: readPrice(band, 'feedIn', priceDecimals),
  };
  if (!band.has('days')) return daily;
  if (!supports(version, 'pricesByWeekday'))
    band.refuse('days', `requires format ${findFirstVersion('pricesByWeekday')}, not ${version}`);
  const weekdays = parseWeekdays(band.text('days')) ?? band.refuse('days', WEEKDAYS_EXPECTED);
  return { ...daily, weekdays };
}

/** A band without a season is of the whole year. */
export const readTariffs = (f: Fields, key: string, reading: BandReading): readonly TariffBand[] =>
  f
    .list(key, MAX_TARIFF_BANDS)
    .map(({ value, path }) =>
      readBand(new Fields(value, path, ['season', 'days', 'from', 'retail', 'feedIn']), reading),
    );

/** Ends each season that leaves weekdays without a band with one at the market's own prices. */
export function completeWeeks(given: Fields, params: MarketParams): readonly TariffBand[] {
  const { tariffs, retail, feedIn } = params;
  const complete = tariffs.flatMap((band, i) =>
    tariffs[i + 1]?.season === band.season || coversWeek(tariffs, band.season)
      ? [band]
      : [band, { season: band.season, fromMinute: 0, retail, feedIn }],
  );
  if (complete.length <= MAX_TARIFF_BANDS) return complete;
  return given.refuse('tariffs', `more than ${MAX_TARIFF_BANDS} bands with those of other days`);
}
