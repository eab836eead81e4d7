// The building blocks of schemas, for questions and answers alike: one form each, nothing guessed.
// What a schema takes in is JSON, as rpc.discover shows it; what it gives out is what code has.
import { z } from 'zod';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { ENERGY_SOURCES } from '../../../core/src/sources.js';
import { GREEN_ROLES } from '../../../market/src/green.js';
import { type AccountId, accountIn, printAccount } from '../../../core/src/ids.js';

const MAX_U64 = (1n << 64n) - 1n;

/** The refusal of a number that is malformed, missing or no string. */
export const EXPECTED_INTEGER =
  'expected a whole number as a string, such as "2500". Energy is in Wh, prices and money are in ' +
  'base units (see priceDecimals), and times are in ms';

const EXPECTED_COUNT = 'expected a whole number below 10^9 as a string, such as "96"';

const digits = (pattern: RegExp, error = EXPECTED_INTEGER) => z.string(error).regex(pattern, error);

/** A whole number as a decimal string. */
export const integer = (about: string) =>
  z
    .codec(digits(/^(0|[1-9][0-9]{0,19})$/), z.bigint().max(MAX_U64, 'must not exceed 2^64 - 1'), {
      decode: BigInt,
      encode: String,
    })
    .describe(about);

/** Likewise, and it may be negative. */
export const signed = (about: string) =>
  z
    .codec(digits(/^(0|-?[1-9][0-9]{0,39})$/), z.bigint(), {
      decode: BigInt,
      encode: String,
    })
    .describe(about);

/** A small whole number (below 10^9) as a decimal string. */
export const count = (about: string) =>
  z
    .codec(digits(/^(0|[1-9][0-9]{0,8})$/, EXPECTED_COUNT), z.int(), {
      decode: Number,
      encode: String,
    })
    .describe(about);

/** Bytes as lower-case hex without prefix. */
export const bytes = (about: string, length?: number) =>
  z
    .codec(
      z
        .string()
        .regex(length === undefined ? /^([0-9a-f]{2})*$/ : new RegExp(`^[0-9a-f]{${2 * length}}$`)),
      z.custom<Uint8Array>((value) => value instanceof Uint8Array),
      { decode: (text) => fromHex(text) as Uint8Array, encode: toHex },
    )
    .describe(about);

export const hash = (about: string) => bytes(about, 32);

const printed = z
  .string()
  .max(64)
  .regex(/^bb1[02-9ac-hj-np-z]+$/);

/** An account that is asked for. */
export const account = (about: string) =>
  z
    .codec(
      printed,
      z.custom<AccountId>((value) => value instanceof Uint8Array),
      {
        decode(text, { issues }) {
          const id = accountIn(text);
          if (id !== undefined) return id;
          issues.push({ code: 'custom', message: 'expected an account id (bb1...)', input: text });
          return z.NEVER;
        },
        encode: printAccount,
      },
    )
    .describe(about);

/** An account in an answer, as it is printed: ids are compared and shown as text there. */
export const accountText = (about: string) => printed.describe(about);

export const marketId = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,31}$/)
  .describe('market id');

export const side = z.enum(['sell', 'buy']);

export const flag = (about: string) => z.boolean().describe(about);
export const text = (about: string) => z.string().describe(about);

/** A line of the feeder, as every answer about lines begins it. */
export const feederLine = z.object({
  id: text('branch id'),
  from: text('the bus nearer to the grid'),
  to: text('the other bus'),
  capacityWh: integer('capacity per period, in either direction'),
});

/** A list in an answer; code may have made it of anything that reads like one. */
export const list = <T extends z.ZodType>(
  item: T,
): z.ZodType<readonly z.output<T>[], readonly z.input<T>[]> => z.array(item);

/** Values whose names depend on what they tell of: `where` says where the names are. */
export const named = <T>(where: string, value: z.ZodType<T> = z.custom<T>()) =>
  z.record(z.string(), value).describe(where) as z.ZodType<Readonly<Record<string, T>>>;

/** Of which state an answer speaks. */
const at = z
  .object({
    height: integer('block height'),
    status: z.enum(['final', 'confirmed']),
  })
  .describe('the state that the response refers to');

export type At = z.output<typeof at>;

/** An answer about the state. */
export const stated = <T extends z.ZodRawShape>(fields: T) => z.object({ ...fields, at });

/** Where the page before ended. */
export const cursor = z
  .string()
  .regex(/^[0-9]{1,20}(:[0-9]{1,10}){0,2}$/)
  .describe('cursor returned with the previous page');

/** Part of what is a page of a longer list. */
export const next = {
  cursor: text('pass this to get the next page; absent on the last page').optional(),
};

/** An answer that is one. */
export const paged = <T extends z.ZodRawShape>(fields: T) => stated({ ...fields, ...next });

export const energySource = z.enum(ENERGY_SOURCES).describe("the seller's energy source");
export const greenRole = z
  .enum(GREEN_ROLES)
  .describe('sells: a seller of green energy; prefers, requires: a buyer who wants it');
