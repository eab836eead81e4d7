// Vector Pedersen commitments on ristretto255, their blindings and salted hashes
// (market-sharing 2). The group arithmetic is that of @noble/curves; a shell may install a native
// backend with equal results.
import { mulAddUnsafe } from '@noble/curves/abstract/curve.js';
import { expand_message_xmd } from '@noble/curves/abstract/hash-to-curve.js';
import { ristretto255, ristretto255_hasher } from '@noble/curves/ed25519.js';
import { bytesToNumberLE } from '@noble/curves/utils.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { assert, present } from './assert.js';
import { utf8ToBytes } from './bytes.js';
import { encodeWire, type Wire } from './codec/codec.js';
import { textWire } from './codec/text.js';
import { ProtocolError } from './errors.js';
import type { Hash } from './hash.js';
import { type DaySums, type Direction, SHARING_KEYS, type SharingKey } from './sharing.js';

const { Point } = ristretto255;
const { Fn } = Point;
type Element = InstanceType<typeof Point>;

/** The domain separation tag of RFC 9380. It is part of every generator, so it never changes. */
export const GENERATOR_SUITE = 'BUSBAR-SHARING-V01-ristretto255_XMD:SHA-512_R255MAP_RO_';

/** What one direction of one metering point commits to for one day. Energy is in 10^-6 kWh. */
export interface DayOpening {
  /** Days since 1970-01-01 in the local calendar. */
  readonly day: number;
  readonly direction: Direction;
  readonly key: SharingKey;
  readonly fractionPpm: bigint;
  readonly rank: number;
  readonly factorPpm: bigint;
  /** The number of the tariff group. */
  readonly group: number;
  /** After the participation factor. */
  readonly measured: readonly bigint[];
  readonly shared: readonly bigint[];
}

/** A correction commits to its money only: both amounts of energy are 0. */
export interface InvoiceOpening {
  readonly boughtMicroKwh: bigint;
  readonly soldMicroKwh: bigint;
  /** Positive: the member pays. */
  readonly totalCents: bigint;
}

/** A value of 64 bits with a sign, and the 64 uniform bytes that map to its generator. */
export interface Term {
  readonly seed: Uint8Array;
  readonly value: bigint;
}

export interface CommitmentBackend {
  /** The blinding is a canonical scalar, and is multiplied in constant time. */
  commit(terms: readonly Term[], blinding: Uint8Array, blindingSeed: Uint8Array): Uint8Array;
  /** undefined: one of them is not the canonical encoding of a group element. */
  sum(commitments: readonly Uint8Array[]): Uint8Array | undefined;
}

const seeds = new Map<string, Uint8Array>();

/** The first half of hash_to_ristretto255 (RFC 9380, appendix B); a backend does the second. */
function deriveSeed(name: string): Uint8Array {
  const seed =
    seeds.get(name) ?? expand_message_xmd(utf8ToBytes(name), GENERATOR_SUITE, 64, sha512);
  seeds.set(name, seed);
  return seed;
}

const generators = new Map<Uint8Array, Element>();

function deriveGenerator(seed: Uint8Array): Element {
  const generator = generators.get(seed) ?? ristretto255_hasher.deriveToCurve?.(seed);
  generators.set(seed, present(generator, 'the library maps bytes to ristretto255'));
  return generator as Element;
}

function decodeElement(bytes: Uint8Array): Element | undefined {
  try {
    return Point.fromBytes(bytes);
  } catch {
    return undefined;
  }
}

export const NOBLE_COMMITMENTS: CommitmentBackend = {
  commit(terms, blinding, blindingSeed) {
    const points = terms.map(({ seed, value }) =>
      value < 0n ? deriveGenerator(seed).negate() : deriveGenerator(seed),
    );
    const scalars = terms.map(({ value }) => (value < 0n ? -value : value));
    // mulAddUnsafe is not constant-time, so the blinding never passes through it.
    const values = mulAddUnsafe(Point, points, scalars);
    const scalar = bytesToNumberLE(blinding);
    const mask = scalar === 0n ? Point.ZERO : deriveGenerator(blindingSeed).multiply(scalar);
    return values.add(mask).toBytes();
  },
  sum(commitments) {
    let sum = Point.ZERO;
    for (const bytes of commitments) {
      const element = decodeElement(bytes);
      if (element === undefined) return undefined;
      sum = sum.add(element);
    }
    return sum.toBytes();
  },
};

let backend = NOBLE_COMMITMENTS;

/** Replaces the implementation by a faster one with equal results, if any. For shells, at start. */
export function installCommitments(implementation: CommitmentBackend | undefined): void {
  backend = implementation ?? backend;
}

/** Whether the bytes are a canonical scalar: 32 bytes, little-endian, below the group order. */
export const isBlinding = (bytes: Uint8Array): boolean =>
  bytes.length === Fn.BYTES && Fn.isValid(bytesToNumberLE(bytes));

type NamedValue = readonly [generator: string, value: bigint];

/** The commitment of a single point is that of sums over one point. */
function listSumValues(of: DayOf, sums: Omit<DaySums, 'blinding'>): NamedValue[] {
  const count = BigInt(sums.count);
  return [
    [of.direction, count],
    ['day', count * BigInt(of.day)],
    ['intervals', count * BigInt(sums.measured.length)],
    ['key', count * BigInt(SHARING_KEYS.indexOf(of.key))],
    ['fraction', sums.fractionPpm],
    ['rank', sums.rank],
    ['factor', sums.factorPpm],
    ['group', sums.group],
    ...sums.measured.map((value, i): NamedValue => [`measured/${i}`, value]),
    ...sums.shared.map((value, i): NamedValue => [`shared/${i}`, value]),
  ];
}

function listValues(opening: DayOpening | InvoiceOpening): NamedValue[] {
  if ('totalCents' in opening)
    return [
      ['bought', opening.boughtMicroKwh],
      ['sold', opening.soldMicroKwh],
      ['money', opening.totalCents],
    ];
  if (opening.measured.length !== opening.shared.length)
    throw new ProtocolError('FILE_FORMAT', 'a day needs as many shared values as measured ones');
  const [rank, group] = [BigInt(opening.rank), BigInt(opening.group)];
  return listSumValues(opening, { ...opening, count: 1, rank, group });
}

function checkRange(values: readonly NamedValue[]): readonly NamedValue[] {
  for (const [name, value] of values)
    if (BigInt.asIntN(64, value) !== value)
      throw new ProtocolError('AMOUNT_RANGE', `the committed value "${name}" exceeds 64 bits`);
  return values;
}

function commit(values: readonly NamedValue[], blinding: Uint8Array): Uint8Array {
  if (!isBlinding(blinding))
    throw new ProtocolError('BAD_ENCODING', 'a blinding must be a canonical ristretto255 scalar');
  const terms = checkRange(values)
    .filter(([, value]) => value !== 0n)
    .map(([name, value]) => ({ seed: deriveSeed(name), value }));
  return backend.commit(terms, blinding, deriveSeed('blinding'));
}

const deriveScalar = (key: Uint8Array, message: Wire): Uint8Array =>
  Fn.toBytes(Fn.create(bytesToNumberLE(hmac(sha512, key, encodeWire(message)))));

/** A point's day or a day's sums, with 0 in those intervals. */
export function withholdIntervals<Values extends Pick<DayOpening, 'measured' | 'shared'>>(
  values: Values,
  intervals: readonly number[],
): Values {
  const withheld = new Set(intervals);
  const clear = (all: readonly bigint[]): bigint[] =>
    all.map((value, at) => (withheld.has(at) ? 0n : value));
  return { ...values, measured: clear(values.measured), shared: clear(values.shared) };
}

/** The blinding of a day with withheld intervals depends on all values, and so binds them. */
export function bindBlinding(
  opening: DayOpening,
  blinding: Uint8Array,
  withheld: readonly number[],
): Uint8Array {
  if (withheld.length === 0) return blinding;
  const values = checkRange(listValues(opening)).map(([, value]) => value);
  return deriveScalar(blinding, ['sharing-withheld', values]);
}

/** Throws ProtocolError for a value beyond 64 bits or a blinding that is no scalar. */
export const commitDay = (
  opening: DayOpening,
  blinding: Uint8Array,
  withheld: readonly number[] = [],
): Uint8Array =>
  commit(
    listValues(withholdIntervals(opening, withheld)),
    bindBlinding(opening, blinding, withheld),
  );

/** For an invoice, a correction, or the totals of a run. Throws as `commitDay` does. */
export const commitInvoice = (opening: InvoiceOpening, blinding: Uint8Array): Uint8Array =>
  commit(listValues(opening), blinding);

type DayOf = Pick<DayOpening, 'day' | 'direction' | 'key'>;

/** What the commitments of one direction of a day must add up to. */
export const commitDaySums = (of: DayOf, sums: DaySums): Uint8Array =>
  commit(listSumValues(of, sums), sums.blinding);

/** undefined: one of them is not a group element. The sum of none is 32 zero bytes. */
export const sumCommitments = (commitments: readonly Uint8Array[]): Uint8Array | undefined =>
  commitments.every(({ length }) => length === 32) ? backend.sum(commitments) : undefined;

export const sumBlindings = (blindings: readonly Uint8Array[]): Uint8Array =>
  Fn.toBytes(blindings.reduce((sum, one) => Fn.add(sum, bytesToNumberLE(one)), 0n));

/** The public sums of one direction of a day, as `sharingDay` carries them. */
export function sumDayOpenings(
  intervals: number,
  points: readonly { readonly opening: DayOpening; readonly blinding: Uint8Array }[],
): DaySums {
  assert(
    points.every(({ opening }) => opening.measured.length === intervals),
    'every point has a value for each interval of the day',
  );
  const sum = (read: (opening: DayOpening) => bigint | number | undefined): bigint =>
    points.reduce((total, { opening }) => total + BigInt(read(opening) ?? 0n), 0n);
  return {
    count: points.length,
    measured: Array.from({ length: intervals }, (_, i) => sum((one) => one.measured[i])),
    shared: Array.from({ length: intervals }, (_, i) => sum((one) => one.shared[i])),
    fractionPpm: sum((one) => one.fractionPpm),
    rank: sum((one) => one.rank),
    factorPpm: sum((one) => one.factorPpm),
    group: sum((one) => one.group),
    blinding: sumBlindings(points.map(({ blinding }) => blinding)),
  };
}

/** What a blinding is for. No two commitments agree in all of it, so none is used twice. */
export interface BlindingContext {
  readonly chainId: Hash;
  readonly kind: 'day' | 'invoice' | 'correction';
  /** The id of the metering point; "" for an invoice or a correction of the whole member. */
  readonly point: string;
  /** For an invoice or a correction, the first day of its run. */
  readonly day: number;
  readonly run: number;
  readonly values: DayOpening | InvoiceOpening;
}

/** It opens one invoice with its days, or one correction, and says nothing of any other. */
export function deriveOpeningKey(
  secret: Uint8Array,
  { chainId, kind, run }: Pick<BlindingContext, 'chainId' | 'kind' | 'run'>,
): Uint8Array {
  const document = kind === 'correction' ? 'correction' : 'invoice';
  return hmac(sha256, secret, encodeWire(['sharing-opening', chainId, document, run]));
}

/** HMAC-SHA-512 under the opening key, reduced to a scalar. */
export function expandBlinding(openingKey: Uint8Array, context: BlindingContext): Uint8Array {
  const { chainId, kind, point, day, run } = context;
  const values = checkRange(listValues(context.values)).map(([, value]) => value);
  const direction = 'direction' in context.values ? context.values.direction : '';
  const message = ['sharing-blinding', chainId, kind, textWire(point), direction, day, run, values];
  return deriveScalar(openingKey, message);
}

export const deriveBlinding = (secret: Uint8Array, context: BlindingContext): Uint8Array =>
  expandBlinding(deriveOpeningKey(secret, context), context);

/**
 * HMAC-SHA-256 of an invoice's canonical data or of a source file. The salt is secret: an invoice
 * uses its blinding, a file 32 random bytes.
 */
export const hashSalted = (salt: Uint8Array, data: Uint8Array): Hash =>
  hmac(sha256, salt, data) as Hash;
