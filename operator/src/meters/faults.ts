// What a bad wire does to the frames of a simulated meter. The same seed gives the same faults.
import { chance } from '../../../client/src/agent/draw.js';
import {
  ENERGY_BYTES,
  encodeFrame,
  energyWhOf,
  FrameFinder,
  ID_BYTES,
} from '../../../home/src/meters/formats/dlt645Frame.js';

/** A whole number from 0 up to, and without, `count`. */
type Draw = (count: number) => number;

interface Sent {
  readonly frame: Buffer;
  /** Empty where the meter was not asked. */
  readonly question: Buffer;
  readonly draw: Draw;
}

const MOST_NOISE_BYTES = 24;
const noiseOf = (draw: Draw): Buffer =>
  Buffer.from(Array.from({ length: 1 + draw(MOST_NOISE_BYTES) }, () => draw(256)));

function withByteChanged({ frame, draw }: Sent): Buffer {
  const changed = Buffer.from(frame);
  const at = draw(frame.length);
  changed[at] = frame.readUInt8(at) ^ (1 + draw(255));
  return changed;
}

/** undefined: it is no answer of DL/T 645 with a register. */
function registerFrameIn(bytes: Buffer) {
  const [frame] = new FrameFinder({ damaged: 0, strayBytes: 0 }).take(bytes);
  return frame?.data.length === ID_BYTES + ENERGY_BYTES ? frame : undefined;
}

function ofAnotherMeter(sent: Sent): Buffer {
  const frame = registerFrameIn(sent.frame);
  if (frame === undefined) return withByteChanged(sent);
  const data = Buffer.from(frame.data).fill(0x11, ID_BYTES);
  return encodeFrame({ ...frame, address: '999999999998', data });
}

const MOST_ATTEMPTS = 100;

/** What one byte of the register gains, another loses: the checksum holds, the value is wrong. */
function unseenByChecksum(sent: Sent): Buffer {
  const { draw } = sent;
  const frame = registerFrameIn(sent.frame);
  for (let i = 0; frame !== undefined && i < MOST_ATTEMPTS; i++) {
    const data = Buffer.from(frame.data);
    const [to, from] = [ID_BYTES + draw(ENERGY_BYTES), ID_BYTES + draw(ENERGY_BYTES)];
    const amount = 1 + draw(0x99);
    data[to] = data.readUInt8(to) + amount;
    data[from] = data.readUInt8(from) - amount;
    if (to !== from && energyWhOf(data.subarray(ID_BYTES)) !== undefined)
      return encodeFrame({ ...frame, data });
  }
  return withByteChanged(sent);
}

const FAULTS = {
  noise: ({ frame, draw }) => Buffer.concat([noiseOf(draw), frame, noiseOf(draw)]),
  half: ({ frame, draw }) => frame.subarray(0, 1 + draw(frame.length - 1)),
  echo: ({ frame, question }) => Buffer.concat([question, frame]),
  glued: ({ frame, draw }) => Buffer.concat([frame.subarray(0, 1 + draw(frame.length)), frame]),
  checksum: withByteChanged,
  address: ofAnotherMeter,
  value: unseenByChecksum,
  silence: () => Buffer.alloc(0),
} as const satisfies Record<string, (sent: Sent) => Buffer>;

export type Fault = keyof typeof FAULTS;
export const FAULT_NAMES = Object.keys(FAULTS) as readonly Fault[];

export interface Damage {
  /** Of the frames. */
  readonly percent: number;
  readonly faults: readonly Fault[];
  readonly seed: number;
}

export class BadWire {
  /** Frames by what happened to them. */
  readonly counts = new Map<Fault | 'whole', number>();
  readonly #damage: Damage;
  #draws = 0;

  constructor(damage: Damage) {
    this.#damage = damage;
  }

  /** What arrives of a frame. */
  carry(frame: Buffer, question: Buffer = Buffer.alloc(0)): Buffer {
    const { percent, faults, seed } = this.#damage;
    const draw: Draw = (count) => Math.floor(chance(seed, this.#draws++) * count);
    const fault = draw(100) < percent ? faults[draw(faults.length)] : undefined;
    this.counts.set(fault ?? 'whole', (this.counts.get(fault ?? 'whole') ?? 0) + 1);
    return fault === undefined ? frame : FAULTS[fault]({ frame, question, draw });
  }
}
