// Canonical bytes (conventions "Bytes"): MessagePack arrays of fixed fields, behind a schema.
// Reading: size limit, scan, decode, schema check. Because the scanner admits one encoding per
// value only, encode(decode(b)) = b holds for whatever passes (property-tested).
import { Unpackr } from 'msgpackr/unpack';
import { assert } from '../assert.js';
import { ProtocolError } from '../errors.js';
import { scan } from './scan.js';
import { encodeWire, type Wire } from './write.js';

/** Reads; what writes is write.ts. */
const reader = (copyBuffers: boolean): Unpackr =>
  new Unpackr({
    useRecords: false,
    mapsAsObjects: true,
    variableMapSize: true,
    int64AsType: 'bigint',
    copyBuffers,
  });
const copying = reader(true);
const viewing = reader(false);

/** Short bytes are read from here: msgpackr hangs a view of its own on whatever it reads from. */
const desk = new Uint8Array(4096);

function unpack(bytes: Uint8Array, views: boolean): unknown {
  if (views) return viewing.unpack(bytes);
  if (bytes.length > desk.length) return copying.unpack(bytes);
  desk.set(bytes);
  return copying.unpack(desk, { end: bytes.length });
}

export { encodeShared, encodeWire, type Wire } from './write.js';

/** One type of field: how a value looks on the wire and what of the wire is accepted. */
export interface Field<T> {
  readonly name: string;
  /** Fields of a record by name, or what a list or an optional holds: for the reference pages. */
  readonly parts?: Readonly<Record<string, Field<unknown>>>;
  readonly inner?: Field<unknown>;
  /** Of bytes that are always as many. */
  readonly length?: number | undefined;
  /** Of a closed list. */
  readonly words?: readonly string[] | undefined;
  toWire(value: T): Wire;
  /** The value, or MISFIT where the wire holds something else. */
  fromWire(wire: unknown): T | typeof MISFIT;
}

/** Not undefined, because an absent optional reads as undefined. */
export const MISFIT: unique symbol = Symbol('misfit');

/** How a field was made, where its members do not say it. shape.ts describes schemas by it. */
export type Origin =
  | { readonly type: 'record' | 'optional' | 'words' }
  | { readonly type: 'bin' | 'str' | 'list'; readonly max: number }
  | {
      readonly type: 'extended';
      readonly old: Field<unknown>;
      readonly longer: Field<unknown>;
      readonly added: string;
    };

/** Kept beside the fields, so that a copy with other methods does not inherit an origin. */
export const ORIGINS = new WeakMap<object, Origin>();

export function noteOrigin<T>(origin: Origin, made: Field<T>): Field<T> {
  ORIGINS.set(made, origin);
  return made;
}

export type ValueOf<F> = F extends Field<infer T> ? T : never;

function field<T>(
  name: string,
  holds: (wire: unknown) => boolean,
  { length, words }: Pick<Field<T>, 'length' | 'words'> = {},
): Field<T> {
  const misuse = `not a ${name}`;
  return {
    name,
    length,
    words,
    toWire(value) {
      assert(holds(value), misuse);
      return value as Wire;
    },
    fromWire: (wire) => (holds(wire) ? (wire as T) : MISFIT),
  };
}

const isInt = (v: unknown, from: number, to: number): boolean =>
  typeof v === 'number' && Number.isInteger(v) && v >= from && v <= to && !Object.is(v, -0);

export const u32 = field<number>('u32', (v) => isInt(v, 0, 0xffff_ffff));
export const i32 = field<number>('i32', (v) => isInt(v, -0x8000_0000, 0x7fff_ffff));

/** Most fields are of these two, so they check their range without a call through `field`. */
function wide(name: string, least: bigint, most: bigint): Field<bigint> {
  const misuse = `not a ${name}`;
  return {
    name,
    length: undefined,
    words: undefined,
    toWire(value) {
      assert(typeof value === 'bigint' && value >= least && value <= most, misuse);
      return value;
    },
    fromWire: (wire) => (typeof wire === 'bigint' && wire >= least && wire <= most ? wire : MISFIT),
  };
}

export const u64 = wide('u64', 0n, (1n << 64n) - 1n);
export const i64 = wide('i64', -(1n << 63n), (1n << 63n) - 1n);
export const bool = field<boolean>('bool', (v) => typeof v === 'boolean');

/** A u64 under a brand (Wh, money, price, chain ms, period). */
export const amount = <T extends bigint>(): Field<T> => u64 as unknown as Field<T>;

/** Bytes; exactly `length` of them, or at most `maxLength`. */
export function bin<T extends Uint8Array = Uint8Array>(size: {
  length?: number;
  maxLength?: number;
}): Field<T> {
  const { length, maxLength = length ?? 0 } = size;
  const made = field<T>(
    length === undefined ? `bin of at most ${maxLength} bytes` : `bin of ${length} bytes`,
    (v) =>
      v instanceof Uint8Array &&
      (length === undefined ? v.length <= maxLength : v.length === length),
    { length },
  );
  return noteOrigin({ type: 'bin', max: maxLength }, made);
}

export function isAscii(text: string): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) >= 0x80) return false;
  return true;
}

/** ASCII text of at most `maxLength` characters. */
export function str(maxLength: number): Field<string> {
  const made = field<string>(
    `str of at most ${maxLength}`,
    (v) => typeof v === 'string' && v.length <= maxLength && isAscii(v),
  );
  return noteOrigin({ type: 'str', max: maxLength }, made);
}

/** One of a closed list of words. */
export function oneOf<const T extends string>(...words: readonly T[]): Field<T> {
  const known = new Map<unknown, T>(words.map((word) => [word, word]));
  const made: Field<T> = {
    ...field<T>(`one of ${words.join(', ')}`, (v) => known.has(v), { words }),
    // The program's own string compares and looks up faster than an equal one that was read.
    fromWire: (wire) => known.get(wire) ?? MISFIT,
  };
  return noteOrigin({ type: 'words' }, made);
}

/** nil or the field; nil stands only for an absent optional. */
export function optional<T>(inner: Field<T>): Field<T | undefined> {
  const made: Field<T | undefined> = {
    name: `optional ${inner.name}`,
    inner: inner as Field<unknown>,
    toWire: (value) => (value === undefined ? null : inner.toWire(value)),
    fromWire: (wire) => (wire === null ? undefined : inner.fromWire(wire)),
  };
  return noteOrigin({ type: 'optional' }, made);
}

/** A list of at most `max` items of one type. */
export function list<T>(inner: Field<T>, max: number): Field<readonly T[]> {
  const misuse = `list longer than ${max}`;
  const made: Field<readonly T[]> = {
    name: `list of ${inner.name}`,
    inner: inner as Field<unknown>,
    toWire(values) {
      assert(values.length <= max, misuse);
      return values.map((value) => inner.toWire(value));
    },
    fromWire(wire) {
      if (!Array.isArray(wire) || wire.length > max) return MISFIT;
      const out: T[] = [];
      for (const item of wire) {
        const value = inner.fromWire(item);
        if (value === MISFIT) return MISFIT;
        out.push(value);
      }
      return out;
    },
  };
  return noteOrigin({ type: 'list', max }, made);
}

type Fields = Readonly<Record<string, Field<never>>>;
export type RecordOf<F> = { readonly [K in keyof F]: ValueOf<F[K]> };

/** An array of fixed fields, in the order in which `fields` lists them. */
export function record<const F extends Readonly<Record<string, unknown>>>(
  name: string,
  fields: F,
): Field<RecordOf<F>> {
  const names = Object.keys(fields);
  const inner = Object.values(fields as unknown as Fields) as Field<unknown>[];
  const made: Field<RecordOf<F>> = {
    name,
    parts: fields as unknown as Readonly<Record<string, Field<unknown>>>,
    toWire(value) {
      const wire = new Array<Wire>(inner.length);
      for (let i = 0; i < inner.length; i++) {
        const part = (value as Record<string, unknown>)[names[i] as string];
        wire[i] = (inner[i] as Field<unknown>).toWire(part);
      }
      return wire;
    },
    fromWire(wire) {
      if (!Array.isArray(wire) || wire.length !== inner.length) return MISFIT;
      const out: Record<string, unknown> = {};
      for (let i = 0; i < inner.length; i++) {
        const value = (inner[i] as Field<unknown>).fromWire(wire[i]);
        if (value === MISFIT) return MISFIT;
        out[names[i] as string] = value;
      }
      return out as RecordOf<F>;
    },
  };
  return noteOrigin({ type: 'record' }, made);
}

/** Records that are called what they stand under. */
export function records<const T extends Readonly<Record<string, Record<string, unknown>>>>(
  all: T,
): { readonly [N in keyof T]: Field<RecordOf<T[N]>> } {
  const named = Object.entries(all).map(([name, fields]) => [name, record(name, fields)]);
  return Object.fromEntries(named);
}

export const encode = <T>(schema: Field<T>, value: T): Uint8Array =>
  encodeWire(schema.toWire(value));

const MAX_ITEMS = 100_000;

export interface ReadLimits {
  readonly maxBytes: number;
  /** Scalars and arrays together; default 100,000. */
  readonly maxItems?: number;
  /** Byte strings of the result are parts of the bytes read: for what lives no longer than they. */
  readonly views?: boolean;
}

/** The value, or undefined where the bytes are not its canonical encoding. */
export function tryDecode<T>(
  schema: Field<T>,
  bytes: Uint8Array,
  limits: ReadLimits,
): T | undefined {
  if (bytes.length > limits.maxBytes) return undefined;
  if (scan(bytes, limits.maxItems ?? MAX_ITEMS) !== undefined) return undefined;
  const value = schema.fromWire(unpack(bytes, limits.views === true));
  return value === MISFIT ? undefined : value;
}

/** Like tryDecode; throws ProtocolError TOO_LARGE or BAD_ENCODING. */
export function decode<T>(schema: Field<T>, bytes: Uint8Array, limits: ReadLimits): T {
  if (bytes.length > limits.maxBytes)
    throw new ProtocolError('TOO_LARGE', `${schema.name}: more than ${limits.maxBytes} bytes`);
  const value = tryDecode(schema, bytes, limits);
  if (value === undefined) {
    const why =
      scan(bytes, limits.maxItems ?? MAX_ITEMS) ?? 'the fields do not match the expected type';
    throw new ProtocolError('BAD_ENCODING', `${schema.name}: ${why}`);
  }
  return value;
}
