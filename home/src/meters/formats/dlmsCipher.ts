// Decrypts the messages of DLMS security suites 0 and 1 (AES-128-GCM, IEC 62056-5-3). The
// invocation counter is not compared: an old message holds lower registers, which counter.ts
// discards, and whoever has the key can write any message.
import { createDecipheriv } from 'node:crypto';
import type { Envelope } from './dlmsFrames.js';

export interface MeterKeys {
  readonly encryption: Buffer;
  readonly authentication?: Buffer | undefined;
}

const TAG_BYTES = 12;
const AUTHENTICATED = 0x10;

/** Whether the message is encrypted by suite 0 or 1, with either key set, and not compressed. */
export const isSupported = ({ security }: Envelope): boolean => (security & 0xae) === 0x20;

/**
 * Returns undefined if the tag is wrong. Many meters send no tag, and some DSOs keep the
 * authentication key: a wrong key then gives noise, which the caller's parser must refuse.
 */
export function decrypt(bytes: Buffer, envelope: Envelope, keys: MeterKeys): Buffer | undefined {
  const { systemTitle, invocationCounter, security, start, end } = envelope;
  const tagAt = security & AUTHENTICATED ? end - TAG_BYTES : end;
  if (tagAt < start) return undefined;
  const nonce = Buffer.concat([systemTitle, invocationCounter]);
  const options = { authTagLength: TAG_BYTES };
  const decipher = createDecipheriv('aes-128-gcm', keys.encryption, nonce, options);
  const cipherText = bytes.subarray(start, tagAt);
  if (tagAt === end || keys.authentication === undefined) return decipher.update(cipherText);
  decipher.setAAD(Buffer.concat([Buffer.from([security]), keys.authentication]));
  decipher.setAuthTag(bytes.subarray(tagAt, end));
  try {
    return Buffer.concat([decipher.update(cipherText), decipher.final()]);
  } catch {
    return undefined;
  }
}
