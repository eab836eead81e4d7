// Encrypts the contents of backups with libsodium's secretstream. A chunk or a logged block is a
// stream of one message. A whole file has many, and the gzip inside shows if its end is missing.
import { loadSodium } from '../registerCopy/sealing.js';

/** Undefined where backups are not encrypted. */
export type BackupKey = Uint8Array | undefined;

/** Neither gzip nor the length of a block begins like this. */
export const ENCRYPTED_MARK = Buffer.from([0xbb, 0xec, 0x00, 0x01]);
export const HEADER_BYTES = 24;
const TAG_BYTES = 17;

export const isEncrypted = (bytes: Uint8Array): boolean =>
  ENCRYPTED_MARK.equals(bytes.subarray(0, ENCRYPTED_MARK.length));

export function beginEncrypting(key: Uint8Array) {
  const sodium = loadSodium();
  const state = Buffer.alloc(sodium.crypto_secretstream_xchacha20poly1305_STATEBYTES);
  const header = Buffer.alloc(HEADER_BYTES);
  sodium.crypto_secretstream_xchacha20poly1305_init_push(state, header, key);
  const push = (plain: Uint8Array): Uint8Array => {
    const message = Buffer.alloc(plain.length + TAG_BYTES);
    const tag = sodium.crypto_secretstream_xchacha20poly1305_TAG_MESSAGE;
    sodium.crypto_secretstream_xchacha20poly1305_push(state, message, plain, null, tag);
    return message;
  };
  return { header, push };
}

/** Returns a function that decrypts the next message, or gives undefined for a damaged one. */
export function beginDecrypting(key: Uint8Array, header: Uint8Array) {
  const sodium = loadSodium();
  const state = Buffer.alloc(sodium.crypto_secretstream_xchacha20poly1305_STATEBYTES);
  sodium.crypto_secretstream_xchacha20poly1305_init_pull(state, header, key);
  return (message: Uint8Array): Uint8Array | undefined => {
    try {
      const [plain, tag] = [new Uint8Array(message.length - TAG_BYTES), new Uint8Array(1)];
      sodium.crypto_secretstream_xchacha20poly1305_pull(state, plain, tag, message, null);
      return plain;
    } catch {
      return undefined;
    }
  };
}

export function encrypt(plain: Uint8Array, key: BackupKey): Uint8Array {
  if (key === undefined) return plain;
  const { header, push } = beginEncrypting(key);
  return Buffer.concat([ENCRYPTED_MARK, header, push(plain)]);
}

/** Returns unencrypted bytes as they are, and undefined for those that the key does not open. */
export function decrypt(bytes: Uint8Array, key: BackupKey): Uint8Array | undefined {
  if (!isEncrypted(bytes)) return bytes;
  const start = ENCRYPTED_MARK.length + HEADER_BYTES;
  if (key === undefined || bytes.length < start) return undefined;
  return beginDecrypting(key, bytes.subarray(ENCRYPTED_MARK.length, start))(bytes.subarray(start));
}
