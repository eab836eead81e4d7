// Builds what DLMS meters send, for tests.
import { createCipheriv } from 'node:crypto';
import { crcX25 } from '../src/meters/formats/checksums.js';
import type { MeterKeys } from '../src/meters/formats/dlmsCipher.js';

export const join = (...parts: (Buffer | string | number)[]): Buffer =>
  Buffer.concat(
    parts.map((part) => {
      if (typeof part === 'string') return Buffer.from(part, 'hex');
      return typeof part === 'number' ? Buffer.from([part & 0xff]) : part;
    }),
  );

const encodeLength = (length: number): Buffer =>
  length < 0x80 ? join(length) : join(0x82, length >> 8, length);

export const encode = {
  list: (...items: Buffer[]): Buffer => join(2, items.length, ...items),
  text: (text: string): Buffer => join(9, text.length, Buffer.from(text)),
  obis: (code: string): Buffer => join(9, 6, ...code.split('.').map(Number), 255),
  count: (count: number): Buffer => join(6, count.toString(16).padStart(8, '0')),
  short: (count: number): Buffer => join(18, count >> 8, count),
  scalerUnit: (scaler: number, unit = 30): Buffer => join(2, 2, 15, scaler, 22, unit),
  /** An entry of a push setup's object list. */
  description: (code: string, attribute = 2): Buffer =>
    encode.list(encode.short(3), encode.obis(code), join(15, attribute), encode.short(0)),
  notification: (...items: Buffer[]): Buffer => join('0f4000000000', encode.list(...items)),
};

function split(bytes: Buffer, size: number): { part: Buffer; isLast: boolean }[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => ({
    part: bytes.subarray(i * size, (i + 1) * size),
    isLast: (i + 1) * size >= bytes.length,
  }));
}

function encodeHdlcFrame(payload: Buffer, isLast: boolean): Buffer {
  const addCrc = (bytes: Buffer): Buffer => join(bytes, crcX25(bytes), crcX25(bytes) >> 8);
  const length = payload.length + 10;
  const header = addCrc(join((isLast ? 0xa0 : 0xa8) | (length >> 8), length, '41088313'));
  return join(0x7e, addCrc(join(header, payload)), 0x7e);
}

export const frameByHdlc = (apdu: Buffer, size = 2000): Buffer[] =>
  split(join('e6e700', apdu), size).map(({ part, isLast }) => encodeHdlcFrame(part, isLast));

export const frameByBlocks = (apdu: Buffer, size: number): Buffer[] =>
  split(apdu, size).map(({ part, isLast }, i) => {
    const header = join(i === 0 ? 'e6e700' : '', 0xe0, isLast ? 0xc0 : 0x40, 0, i + 1, '0000');
    return encodeHdlcFrame(join(header, encodeLength(part.length), part), true);
  });

export const frameByMbus = (apdu: Buffer, size = 245): Buffer[] =>
  split(apdu, size).map(({ part, isLast }, i) => {
    const body = join('53ff', (isLast ? 0x10 : 0) | i, '0167', part);
    const sum = body.reduce((total, byte) => total + byte, 0);
    return join(0x68, body.length, body.length, 0x68, body, sum, 0x16);
  });

/** The message has a tag if there is an authentication key. */
export function encrypt(plain: Buffer, { encryption, authentication }: MeterKeys): Buffer {
  const [title, counter] = [Buffer.from('BUSTITLE'), join('00000a01')];
  const security = authentication ? 0x30 : 0x20;
  const nonce = join(title, counter);
  const cipher = createCipheriv('aes-128-gcm', encryption, nonce, { authTagLength: 12 });
  if (authentication) cipher.setAAD(join(security, authentication));
  const text = join(cipher.update(plain), cipher.final());
  const content = join(security, counter, text, authentication ? cipher.getAuthTag() : '');
  return join('db08', title, encodeLength(content.length), content);
}
