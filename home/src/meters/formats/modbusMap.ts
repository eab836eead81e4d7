// The mapping file of a Modbus meter: where its registers of energy stand and how they are written.
// Modbus itself says neither; the manual of the meter does.
import { z } from 'zod';
import { ProtocolError } from '../../../../core/src/errors.js';
import { readJsonIfThere } from '../../folder/durable.js';
import { scaledWh } from '../meter.js';

/** Words of 16 bits that each takes. */
export const WORDS = { uint32: 2, int32: 2, float32: 2, uint64: 4, int64: 4, float64: 4 } as const;

const place = z.strictObject({
  /** Read by function 4, or by function 3. */
  table: z.enum(['input', 'holding']),
  /** As it goes over the wire, from 0. */
  address: z.int().min(0).max(0xfffc),
  type: z.enum(Object.keys(WORDS) as (keyof typeof WORDS)[]),
  lowWordFirst: z.boolean().default(false),
  unit: z.enum(['kWh', 'Wh']),
  /** 2: the number counts hundredths of the unit. */
  decimals: z.int().min(0).max(9).default(0),
});
export type Place = z.output<typeof place>;

const MOST_TARIFFS = 8;
/** Several are added up: some meters have a register for each tariff alone. */
const places = z.preprocess(
  (given) => (Array.isArray(given) ? given : [given]),
  z.array(place).min(1).max(MOST_TARIFFS),
);
const form = z
  .strictObject({
    /** For people. */
    about: z.string().optional(),
    import: places.optional(),
    export: places.optional(),
  })
  .refine((map) => (map.import ?? map.export) !== undefined, 'expected "import" or "export"');
export type ModbusMap = z.output<typeof form>;

/** Throws NOT_FOUND, FILE_FORMAT. */
export function readModbusMap(path: string): ModbusMap {
  const json = readJsonIfThere(path);
  if (json === undefined)
    throw new ProtocolError('NOT_FOUND', `${path} is missing: write the meter's mapping there`);
  const parsed = form.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const parts = [path, issue?.path.join('.'), issue?.message].filter((part) => part);
  throw new ProtocolError('FILE_FORMAT', parts.join(': '), { path });
}

/** IEEE 754 by its bits, to the nearest Wh: nothing is rounded on the way. */
function floatWh(bits: bigint, size: number, exponent: number): bigint | undefined {
  const [fractionBits, bias] = size === 32 ? [23n, 127n] : [52n, 1023n];
  const one = 1n << fractionBits;
  const power = BigInt.asUintN(size - 1, bits) >> fractionBits;
  if (power === 0n) return 0n;
  if (power > 2n * bias || BigInt.asIntN(size, bits) < 0n) return undefined;
  const twice = scaledWh((2n * (one + (bits % one))) << power, exponent) >> (bias + fractionBits);
  return (twice + 1n) / 2n;
}

/** undefined: below 0, or the mark by which meters say that they have no value. */
export function whAt(place: Place, words: readonly number[]): bigint | undefined {
  const { type, lowWordFirst, unit, decimals } = place;
  const highFirst = lowWordFirst ? words.toReversed() : words;
  const bits = highFirst.reduce((sum, word) => (sum << 16n) + BigInt(word), 0n);
  const size = WORDS[type] * 16;
  const exponent = (unit === 'kWh' ? 3 : 0) - decimals;
  if (type.startsWith('float')) return floatWh(bits, size, exponent);
  const highest = (1n << BigInt(type.startsWith('int') ? size - 1 : size)) - 1n;
  return bits >= highest ? undefined : scaledWh(bits, exponent);
}
