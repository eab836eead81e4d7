// Decrypts the P1 telegrams of Luxembourg's Smarty meters and of Sagemcom meters in Austria. Each
// comes in a DLMS envelope without a frame around it, so its tag is always verified.
import type { WireCounts } from '../meter.js';
import { decrypt, type MeterKeys } from './dlmsCipher.js';
import {
  ENVELOPE_START,
  MAX_ENVELOPE_HEADER_BYTES,
  P1_SECURITY,
  readEnvelope,
} from './dlmsFrames.js';

/** Public, and the same for every meter in Luxembourg (Luxmetering's P1 specification). */
const LUXEMBOURG_AUTHENTICATION_KEY = Buffer.from('00112233445566778899aabbccddeeff', 'hex');

/** Returns a function from bytes to the telegrams that end in them; undefined for a wrong tag. */
export function createP1Decrypter(
  { encryption, authentication = LUXEMBOURG_AUTHENTICATION_KEY }: MeterKeys,
  counts: WireCounts,
): (more: Buffer) => (Buffer | undefined)[] {
  let bytes = Buffer.alloc(0);
  const skip = (count: number): void => {
    counts.strayBytes += count;
    bytes = bytes.subarray(count);
  };
  return (more) => {
    bytes = Buffer.concat([bytes, more]);
    const telegrams: (Buffer | undefined)[] = [];
    for (;;) {
      const start = bytes.indexOf(ENVELOPE_START);
      skip(start < 0 ? Math.max(0, bytes.length - 1) : start);
      if (bytes.length < MAX_ENVELOPE_HEADER_BYTES) return telegrams;
      const envelope = readEnvelope(bytes, 0);
      if (envelope?.security !== P1_SECURITY) {
        skip(1);
        continue;
      }
      // Behind a damaged length, the next telegrams would wait and then get a wrong time.
      const isCutOff = bytes.subarray(envelope.start, envelope.end).includes(envelope.systemTitle);
      if (!isCutOff && envelope.end > bytes.length) return telegrams;
      const plain = isCutOff ? undefined : decrypt(bytes, envelope, { encryption, authentication });
      telegrams.push(plain);
      if (plain === undefined) skip(1);
      else bytes = bytes.subarray(envelope.end);
    }
  };
}
