// Parameters that several subjects take, and the units of results, with their descriptions for the
// console's API (docs/reference/console.md).
import { z } from 'zod';

export const memberId = z.int().positive().describe("The member's `id`, not the member number.");
export const uploadId = z.string().max(100).describe('The `id` of an uploaded file.');
export const runFilter = z.int().min(0).optional().describe('Only what concerns this billing run.');
export const payeeFilter = z
  .int()
  .optional()
  .describe("Only what concerns the member of this `id`. A tie's other centre has a negative one.");

const MAX_PAGE_ROWS = 1000;
export const rowOffset = z.int32().min(0).optional().describe('How many rows to skip.');
export const pageRequest = {
  member: payeeFilter,
  offset: rowOffset,
  limit: z.int().min(1).max(MAX_PAGE_ROWS).optional().describe('How many rows to return at most.'),
};

export const acceptsObstacles = z
  .boolean()
  .optional()
  .describe('Goes ahead despite `obstacles`, such as a missing bank statement.');
export const paymentReference = z
  .string()
  .regex(/^[0-9a-f]{32}$/)
  .describe('32 random hex digits. Repeating the payment with them within a month moves nothing.');
export const dayRange = {
  from: z.iso.date().describe('The first day.'),
  to: z.iso.date().describe('The last day, which is included.'),
};

const decimal = z.string().regex(/^\d{1,12}(\.\d{1,3})?$/);
export const kwh = decimal.describe('In kWh with at most 3 decimals, such as "1234.5".');
export const kw = decimal.describe('In kW with at most 3 decimals, such as "11".');
export const IN_CURRENCY = 'In the currency, not in cents, such as "12.50".';
export const money = decimal.describe(`${IN_CURRENCY} At most 3 decimals.`);

export const CENTS = 'In cents.';
export const HEIGHT = 'A block height.';
export const CHAIN_MONEY = 'In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`.';
export const CHAIN_PRICE =
  'In 10^-d of the currency per kWh, where d is `priceDecimals` of `session`.';
export const SHARING_PRICE = 'In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12.';
export const TARIFF_UNITS = {
  base: SHARING_PRICE,
  floor: SHARING_PRICE,
  cap: SHARING_PRICE,
  amount: 'In 10^-5 of the currency, before VAT: "150000" is 1.50.',
};

const MICRO_KWH = 'In millionths of a kWh.';
export const ENERGY_UNITS = {
  used: MICRO_KWH,
  generated: MICRO_KWH,
  bought: `From neighbours. ${MICRO_KWH}`,
  sold: `To neighbours. ${MICRO_KWH}`,
};

export const indexName = z
  .string()
  .regex(/^[\w.-]{1,32}$/)
  .describe('The name by which tariffs refer to the series.');
