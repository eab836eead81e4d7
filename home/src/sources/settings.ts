// The settings of the weather and price sources, in home.json and in node.toml alike
// (docs/households/weather-and-prices.md).
import { z } from 'zod';

const path = z.string().max(200);
const url = z
  .string()
  .max(2000)
  .refine((text) => /^https?:\/\//.test(text) && URL.canParse(text), {
    error: 'expected an address that begins with https:// or http://',
  });
const file = z.string().min(1).max(4096).optional();
/** The content of `keyFile` replaces `{key}` in the address. */
const access = { keyFile: file, certificateFile: file };

/** With `list`, `time` and `value` are paths within each entry; without, those of two lists. */
const generic = {
  preset: z.undefined().optional(),
  url,
  ...access,
  list: path.optional(),
  time: path,
  value: path,
  /** Which end of its interval a time names. It has no default, as a wrong one shows nowhere. */
  timeIs: z.enum(['start', 'end']),
};

const weatherForm = z.discriminatedUnion(
  'preset',
  [
    z.strictObject({
      preset: z.literal('open-meteo'),
      url: url.optional(),
      ...access,
      latitude: z.number().min(-90).max(90),
      longitude: z.number().min(-180).max(180),
    }),
    z.strictObject(generic),
  ],
  { error: 'expected "open-meteo", or no preset' },
);

/** The name that tariffs have for these prices. */
const index = z.string().min(1).max(64).default('day-ahead');

const pricesForm = z.discriminatedUnion(
  'preset',
  [
    z.strictObject({ preset: z.enum(['awattar-at', 'awattar-de']), url: url.optional(), index }),
    z.strictObject({ ...generic, unit: z.enum(['/MWh', '/kWh', 'ct/kWh']), index }),
  ],
  { error: 'expected "awattar-at", "awattar-de", or no preset' },
);

export const sourcesForm = z.strictObject({
  weather: weatherForm.optional(),
  prices: pricesForm.optional(),
});

export type WeatherSettings = z.output<typeof weatherForm>;
export type PricesSettings = z.output<typeof pricesForm>;
export type SourcesSettings = z.output<typeof sourcesForm>;
