// Finds the frames that carry DLMS/COSEM in a stream of bytes: HDLC (IEC 62056-46), M-Bus long
// frames (IEC 62056-7-5), and the envelope of an encrypted message (general-glo-ciphering).
import { readLength } from './axdr.js';
import { crcX25 } from './checksums.js';

export interface DlmsFrame {
  readonly link: 'hdlc' | 'mbus';
  readonly payload: Buffer;
  /** M-Bus numbers the segments of a message from 0. */
  readonly segment?: number;
  readonly isLast: boolean;
  /** Where the next frame may begin: two HDLC frames can share a flag. */
  readonly end: number;
}

/** 'incomplete': more bytes will decide. undefined: no frame begins here. */
export type FrameSearch = DlmsFrame | 'incomplete' | 'damaged' | undefined;

export const HDLC_FLAG = 0x7e;
/** The flag, the format, two addresses of four bytes, the control byte and their CRC. */
const MAX_HDLC_HEADER_BYTES = 14;
const MBUS_START = 0x68;
const MBUS_STOP = 0x16;
/** Control, address, control information and two access points. */
const MBUS_HEADER_BYTES = 5;
const LLC_HEADER = Buffer.from([0xe6, 0xe7, 0x00]);

export const APDU_TAGS = { notification: 0x0f, encrypted: 0xdb, block: 0xe0 } as const;

function findHdlcFrame(bytes: Buffer, at: number): FrameSearch {
  const format = bytes[at + 1];
  if (format !== undefined && format >> 4 !== 0xa) return undefined;
  if (format === undefined || at + MAX_HDLC_HEADER_BYTES > bytes.length) return 'incomplete';
  const hasCrcAt = (crcAt: number): boolean =>
    crcX25(bytes.subarray(at + 1, crcAt)) === bytes.readUInt16LE(crcAt);
  // The lowest bit marks the last byte of an address.
  const skipAddress = (from: number): number =>
    from + 1 + bytes.subarray(from, from + 4).findIndex((byte) => byte % 2 === 1);
  const headerCrcAt = skipAddress(skipAddress(at + 3)) + 1;
  if (!hasCrcAt(headerCrcAt)) return undefined;
  const end = at + 1 + (bytes.readUInt16BE(at + 1) & 0x7ff);
  if (end >= bytes.length) return 'incomplete';
  if (end <= headerCrcAt + 4 || bytes[end] !== HDLC_FLAG || !hasCrcAt(end - 2)) return 'damaged';
  const payload = bytes.subarray(headerCrcAt + 2, end - 2);
  return { link: 'hdlc', payload, isLast: (format & 0x08) === 0, end };
}

function findMbusFrame(bytes: Buffer, at: number): FrameSearch {
  if (at + 4 > bytes.length) return 'incomplete';
  const length = bytes.readUInt8(at + 1);
  if (bytes[at + 2] !== length || bytes[at + 3] !== MBUS_START) return undefined;
  // Sagemcom's T210-D sends 257 bytes, and the length overflows.
  const sumAt = at + 4 + length + (length < MBUS_HEADER_BYTES ? 256 : 0);
  if (sumAt + 2 > bytes.length) return 'incomplete';
  const body = bytes.subarray(at + 4, sumAt);
  const sum = body.reduce((total, byte) => total + byte, 0) & 0xff;
  if (bytes[sumAt] !== sum || bytes[sumAt + 1] !== MBUS_STOP) return 'damaged';
  const information = body.readUInt8(2);
  // Higher values announce M-Bus's own data records.
  if (information > 0x1f) return undefined;
  const [segment, isLast] = [information & 0x0f, (information & 0x10) !== 0];
  const payload = body.subarray(MBUS_HEADER_BYTES);
  return { link: 'mbus', payload, segment, isLast, end: sumAt + 2 };
}

export function findFrame(bytes: Buffer, at: number): FrameSearch {
  if (bytes[at] === HDLC_FLAG) return findHdlcFrame(bytes, at);
  return bytes[at] === MBUS_START ? findMbusFrame(bytes, at) : undefined;
}

/** The message in joined segments; undefined if they do not begin with the start of one. */
export function findApdu(link: DlmsFrame['link'], payload: Buffer): Buffer | undefined {
  // Landis+Gyr meters put the LLC header before the first block only.
  if (link === 'mbus' || payload[0] === APDU_TAGS.block) return payload;
  const hasHeader = payload.subarray(0, LLC_HEADER.length).equals(LLC_HEADER);
  return hasHeader ? payload.subarray(LLC_HEADER.length) : undefined;
}

export interface Envelope {
  readonly systemTitle: Buffer;
  /** The security control byte. */
  readonly security: number;
  readonly invocationCounter: Buffer;
  /** Offsets of the cipher text with its tag; `end` may lie beyond the bytes that have arrived. */
  readonly start: number;
  readonly end: number;
}

/** The tag, and the length of the system title. */
export const ENVELOPE_START = Buffer.from([APDU_TAGS.encrypted, 8]);
export const MAX_ENVELOPE_HEADER_BYTES = 18;
/** The security control byte of encrypted P1 ports: encrypted and authenticated, suite 0. */
export const P1_SECURITY = 0x30;

/** Reads the header of an encrypted message. */
export function readEnvelope(bytes: Buffer, at: number): Envelope | undefined {
  if (bytes[at] !== ENVELOPE_START[0] || bytes[at + 1] !== ENVELOPE_START[1]) return undefined;
  const length = readLength(bytes, at + 10);
  if (length === undefined || length.value < 5 || length.end + 5 > bytes.length) return undefined;
  return {
    systemTitle: bytes.subarray(at + 2, at + 10),
    security: bytes.readUInt8(length.end),
    invocationCounter: bytes.subarray(length.end + 1, length.end + 5),
    start: length.end + 5,
    end: length.end + length.value,
  };
}

export interface RecognisedDlms {
  /** The kind of meter that reads these bytes. */
  readonly kind: 'dlms' | 'p1';
  readonly isEncrypted: boolean;
}

/** The tag of the message that begins in this frame, also within the first of several blocks. */
function findFirstTag({ link, payload, segment = 0 }: DlmsFrame): number | undefined {
  const apdu = segment === 0 ? findApdu(link, payload) : undefined;
  if (apdu?.[0] !== APDU_TAGS.block) return apdu?.[0];
  const length = readLength(apdu, 6);
  return length && apdu.readUInt16BE(2) === 1 ? apdu[length.end] : undefined;
}

/** Recognises DLMS by one intact frame, and encrypted P1 by one envelope that follows another. */
export function recogniseDlms(bytes: Buffer): RecognisedDlms | undefined {
  for (let at = 0; at < bytes.length; at++) {
    const frame = findFrame(bytes, at);
    const tag = typeof frame === 'object' ? findFirstTag(frame) : undefined;
    if (tag === APDU_TAGS.notification || tag === APDU_TAGS.encrypted)
      return { kind: 'dlms', isEncrypted: tag === APDU_TAGS.encrypted };
    const envelope = readEnvelope(bytes, at);
    if (envelope?.security === P1_SECURITY && readEnvelope(bytes, envelope.end) !== undefined)
      return { kind: 'p1', isEncrypted: true };
  }
  return undefined;
}
