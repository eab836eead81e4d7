// Frames of DL/T 645-2007: 68, six bytes of address, 68, control code, length, data with 33 added
// to each byte, the sum of all that, 16. Numbers are BCD, the low byte first. Up to four FE before
// a frame wake the receiver.
import type { WireCounts } from '../meter.js';

export interface Frame {
  /** Twelve digits, as they stand on the meter. */
  readonly address: string;
  readonly control: number;
  /** Without the 33. */
  readonly data: Buffer;
}

/** Every meter answers to it. */
export const ANY_ADDRESS = 'aaaaaaaaaaaa';
export const READ = 0x11;
/** Bits of the control code. */
export const FROM_METER = 0x80;
export const REFUSED = 0x40;
export const MORE_FOLLOWS = 0x20;
/** Bit in the one byte of a refusal. */
export const NO_SUCH_DATA = 0x02;
/** Identifiers of forward and reverse active energy, all tariffs together. */
export const IMPORT_ID = '00010000';
export const EXPORT_ID = '00020000';
export const ID_BYTES = 4;
export const ENERGY_BYTES = 4;
export const STEP_WH = 10n;

const START = 0x68;
const END = 0x16;
const WAKE = 0xfe;
const ADDED = 0x33;
const WAKE_BYTES = 4;
const HEAD_BYTES = 10;
const TAIL_BYTES = 2;

export const digitsOf = (bytes: Uint8Array): string => Buffer.from(bytes).reverse().toString('hex');
export const bytesOfDigits = (digits: string): Buffer => Buffer.from(digits, 'hex').reverse();

/** undefined: they are not the digits of a register. */
export function energyWhOf(bytes: Uint8Array): bigint | undefined {
  const digits = digitsOf(bytes);
  const isEnergy = bytes.length === ENERGY_BYTES && /^[0-9]+$/.test(digits);
  return isEnergy ? BigInt(digits) * STEP_WH : undefined;
}

const sumOf = (bytes: Uint8Array): number => bytes.reduce((sum, byte) => (sum + byte) & 0xff, 0);

export function encodeFrame({ address, control, data }: Frame): Buffer {
  const summed = Buffer.from([
    ...[START, ...bytesOfDigits(address), START, control, data.length],
    ...data.map((byte) => byte + ADDED),
  ]);
  return Buffer.concat([Buffer.alloc(WAKE_BYTES, WAKE), summed, Buffer.of(sumOf(summed), END)]);
}

/** The length tells where a frame ends: 68 and 16 may stand in its data too. */
function frameAt(bytes: Buffer, at: number): Frame | 'none' | 'unfinished' | 'damaged' {
  if (bytes[at] !== START || (bytes[at + 7] ?? START) !== START) return 'none';
  const sumAt = at + HEAD_BYTES + (bytes[at + 9] ?? 0);
  if (sumAt + TAIL_BYTES > bytes.length) return 'unfinished';
  if (bytes[sumAt + 1] !== END || bytes[sumAt] !== sumOf(bytes.subarray(at, sumAt)))
    return 'damaged';
  return {
    address: digitsOf(bytes.subarray(at + 1, at + 7)),
    control: bytes.readUInt8(at + 8),
    data: Buffer.from(bytes.subarray(at + HEAD_BYTES, sumAt).map((byte) => byte - ADDED)),
  };
}

const MOST_FRAME_BYTES = HEAD_BYTES + 0xff + TAIL_BYTES;

/** Finds the whole frames in bytes as they come, and counts the rest. */
export class FrameFinder {
  readonly #counts: Pick<WireCounts, 'damaged' | 'strayBytes'>;
  #bytes = Buffer.alloc(0);

  constructor(counts: Pick<WireCounts, 'damaged' | 'strayBytes'>) {
    this.#counts = counts;
  }

  /** What only begins like a frame keeps back no whole one behind it. */
  take(more: Uint8Array): readonly Frame[] {
    this.#bytes = Buffer.concat([this.#bytes, more]);
    const frames: Frame[] = [];
    for (let at = 0; at < this.#bytes.length; at++) {
      const frame = frameAt(this.#bytes, at);
      if (typeof frame === 'string') continue;
      frames.push(frame);
      this.#giveUp(at);
      this.#bytes = this.#bytes.subarray(HEAD_BYTES + frame.data.length + TAIL_BYTES);
      at = -1;
    }
    this.#giveUp(Math.max(0, this.#bytes.length - MOST_FRAME_BYTES));
    return frames;
  }

  /** Nothing more will come. */
  end(): void {
    this.#giveUp(this.#bytes.length);
  }

  #giveUp(count: number): void {
    const stray = this.#bytes.subarray(0, count);
    this.#counts.strayBytes += stray.filter((byte) => byte !== WAKE).length;
    if (stray.some((byte, at) => byte === START && stray[at + 7] === START)) this.#counts.damaged++;
    this.#bytes = this.#bytes.subarray(count);
  }
}
