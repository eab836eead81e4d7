// Frames of DL/T 698.45-2017 and the one service that a reader needs, GET of one attribute. A frame
// is 68, length, control, the meter's address, the client's address, a CRC of this header, the
// APDU, a CRC of all of it, and 16.
import { crcX25 } from './checksums.js';
import { bytesOfDigits, digitsOf } from './dlt645Frame.js';

export interface Dlt698Frame {
  readonly control: number;
  /** Digits as printed on the meter; "a" stands for any digit. */
  readonly address: string;
  readonly apdu: Buffer;
}

/** Control: a client asks, and a meter answers in one frame. */
export const REQUEST = 0x43;
export const RESPONSE = 0xc3;
/** Attributes (OAD). The energies are arrays of the total and each tariff. */
export const ADDRESS_OAD = '40010200';
export const IMPORT_OAD = '00100200';
export const EXPORT_OAD = '00200200';
/** Requests are numbered (PIID) below this. */
export const REQUEST_NUMBERS = 64;

const [WAKE, START, END] = [0xfe, 0x68, 0x16];
const [SCRAMBLED, SCRAMBLE_OFFSET] = [0x08, 0x33];
const WILDCARD = 0x40;
const [GET, GET_RESPONSE, NORMAL] = [0x05, 0x85, 0x01];
const [SECURITY, SECURITY_RESPONSE, ERROR_RESPONSE] = [0x10, 0x90, 0xee];
const [PLAIN, SECURITY_ERROR, WITH_RANDOM] = [0x00, 0x02, 0x01];
const [ARRAY, INT32, UINT32] = [0x01, 0x05, 0x06];
const STEP_WH = 10n;
/** The result code (DAR) "other". */
const OTHER_ERROR = 255;

function appendCrc(bytes: Buffer): Buffer {
  const crc = crcX25(bytes);
  return Buffer.concat([bytes, Buffer.of(crc & 0xff, crc >> 8)]);
}

const endsInCrc = (bytes: Buffer): boolean =>
  crcX25(bytes.subarray(0, -2)) === bytes.readUInt16LE(bytes.length - 2);

export function encodeDlt698Frame({ control, address, apdu }: Dlt698Frame): Buffer {
  const digits = bytesOfDigits(address);
  const addressFlags = (address.includes('a') ? WILDCARD : 0) | (digits.length - 1);
  const header = Buffer.of(0, 0, control, addressFlags, ...digits, 0);
  header.writeUInt16LE(header.length + apdu.length + 4);
  const body = appendCrc(Buffer.concat([appendCrc(header), apdu]));
  return Buffer.of(WAKE, WAKE, WAKE, WAKE, START, ...body, END);
}

/** The intact frames among these bytes, and counts of the rest. */
export function findDlt698Frames(bytes: Buffer): {
  readonly frames: readonly Dlt698Frame[];
  readonly strayBytes: number;
  readonly damaged: number;
} {
  const found = { frames: [] as Dlt698Frame[], strayBytes: 0, damaged: 0 };
  for (let at = 0; at < bytes.length; at++) {
    const frame = parseFrame(bytes.subarray(at));
    if (typeof frame === 'object') {
      found.frames.push(frame);
      at += bytes.readUInt16LE(at + 1) + 1;
    } else if (frame === 'damaged') found.damaged++;
    else if (bytes[at] !== WAKE) found.strayBytes++;
  }
  return found;
}

function parseFrame(bytes: Buffer): Dlt698Frame | 'damaged' | undefined {
  const addressEnd = 6 + ((bytes[4] ?? 0) & 0x0f);
  const apduAt = addressEnd + 3;
  if (bytes[0] !== START || bytes.length < apduAt) return undefined;
  const endAt = bytes.readUInt16LE(1) + 1;
  if (endAt >= bytes.length || !endsInCrc(bytes.subarray(1, apduAt))) return undefined;
  if (endAt < apduAt + 2 || bytes[endAt] !== END || !endsInCrc(bytes.subarray(1, endAt)))
    return 'damaged';
  const control = bytes.readUInt8(3);
  const offset = control & SCRAMBLED ? SCRAMBLE_OFFSET : 0;
  return {
    control: control & ~SCRAMBLED,
    address: digitsOf(bytes.subarray(5, addressEnd)),
    apdu: Buffer.from(bytes.subarray(apduAt, endAt - 2).map((byte) => byte - offset)),
  };
}

export interface GetRequest {
  readonly number: number;
  readonly oad: string;
  /** For the security mode "plain text with a random number", which needs no key. */
  readonly random?: Buffer | undefined;
}

export function encodeGet({ number, oad, random }: GetRequest): Buffer {
  const get = Buffer.of(GET, NORMAL, number, ...Buffer.from(oad, 'hex'), 0);
  if (random === undefined) return get;
  return Buffer.of(SECURITY, PLAIN, get.length, ...get, WITH_RANDOM, random.length, ...random);
}

/** An attribute's encoded value, or the result code (DAR) of a refusal. */
export type GetResult = { readonly data: Buffer } | { readonly refusal: number };

/** undefined: the APDU answers another request. Only the utility can verify a meter's MAC. */
export function parseGetResponse(apdu: Buffer, request: GetRequest): GetResult | undefined {
  const [service, choice, third = 0] = apdu;
  if (service === ERROR_RESPONSE) return { refusal: OTHER_ERROR };
  if (service === SECURITY_RESPONSE && choice === SECURITY_ERROR) return { refusal: third };
  if (service === SECURITY_RESPONSE && choice === PLAIN)
    // A length from 128 is preceded by the count of its bytes.
    return parseGetResponse(apdu.subarray(3 + (third & 0x80 ? third & 0x7f : 0)), request);
  const isAsked = third % REQUEST_NUMBERS === request.number;
  if (service !== GET_RESPONSE || choice !== NORMAL || !isAsked) return undefined;
  if (apdu.toString('hex', 3, 7) !== request.oad) return undefined;
  return apdu[7] === 0 ? { refusal: apdu[8] ?? OTHER_ERROR } : { data: apdu.subarray(8) };
}

/** The first element of an energy array. undefined: it is no amount of energy. */
export function parseTotalWh(data: Buffer): bigint | undefined {
  const [type, count = 0, elementType] = data;
  if (type !== ARRAY || count === 0 || count >= 0x80 || data.length < 7) return undefined;
  if (elementType !== UINT32 && elementType !== INT32) return undefined;
  // Meters fill an invalid value with FF, and no true one reaches 21 GWh.
  const steps = data.readInt32BE(3);
  return steps < 0 ? undefined : BigInt(steps) * STEP_WH;
}
