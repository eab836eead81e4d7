// The checks by which telegrams show damage on the wire. They protect against no person.

/** CRC of 16 bits, the low bit first. */
function crc16(bytes: Uint8Array, polynomial: number, start: number): number {
  let crc = start;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1;
  }
  return crc;
}

/** Of P1 telegrams. */
export const crcArc = (bytes: Uint8Array): number => crc16(bytes, 0xa001, 0);
/** Of SML. */
export const crcX25 = (bytes: Uint8Array): number => crc16(bytes, 0x8408, 0xffff) ^ 0xffff;
/** What Holley's DTZ541 puts into SML instead. */
export const crcKermit = (bytes: Uint8Array): number => crc16(bytes, 0x8408, 0);
/** Of a readout by IEC 62056-21. */
export const blockCheck = (bytes: Uint8Array): number => bytes.reduce((a, b) => a ^ b, 0);
