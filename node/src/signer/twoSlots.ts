// One record in two slots of a file: the newest valid slot counts, the other one is overwritten
// next, so that a torn write never costs more than the record that was not yet relied upon
// (consensus 6.1, reliability D11).
// Records too large for the first slot alternate between the second and a third behind it, so that
// files made before there was one are read as they are.
// A slot is: magic u32 | sequence u64 | length u32 | SHA-256 of these and the payload | payload.
import { assert } from '../../../core/src/assert.js';
import { concatBytes, equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import { writeFailed } from '../../../platform/src/trouble.js';
import type { Device } from './device.js';

const MAGIC = 0x42427332;
const PREFIX_BYTES = 16;
export const SLOT_HEAD_BYTES = PREFIX_BYTES + 32;

export interface Slot {
  readonly sequence: bigint;
  readonly payload: Uint8Array;
  /** SHA-256 over sequence, length and payload. */
  readonly checksum: Uint8Array;
}

/** What a start finds: nothing that was relied upon, something unreadable, or a good record. */
export type SlotsState = 'missing' | 'damaged' | 'good';

type Found = Slot | 'empty' | 'damaged';

function prefixOf(sequence: bigint, length: number): Uint8Array {
  const out = new Uint8Array(PREFIX_BYTES);
  const view = new DataView(out.buffer);
  view.setUint32(0, MAGIC);
  view.setBigUint64(4, sequence);
  view.setUint32(12, length);
  return out;
}

function readSlot(device: Device, at: number, slotBytes: number): Found {
  const head = device.read(at, SLOT_HEAD_BYTES);
  if (head.every((byte) => byte === 0)) return 'empty';
  if (head.length < SLOT_HEAD_BYTES) return 'damaged';
  const view = new DataView(head.buffer, head.byteOffset);
  const length = view.getUint32(12);
  if (view.getUint32(0) !== MAGIC || length > slotBytes - SLOT_HEAD_BYTES) return 'damaged';
  const payload = device.read(at + SLOT_HEAD_BYTES, length);
  const checksum = head.slice(PREFIX_BYTES);
  const computed = sha256(concatBytes(head.subarray(0, PREFIX_BYTES), payload));
  if (!equalBytes(computed, checksum)) return 'damaged';
  return { sequence: view.getBigUint64(4), payload, checksum };
}

const newestOf = (slots: readonly (Slot | undefined)[]): Slot | undefined =>
  slots.reduce(
    (best, slot) => (slot && (!best || slot.sequence > best.sequence) ? slot : best),
    undefined,
  );

function stateOf(found: readonly Found[]): SlotsState {
  if (found.some((slot) => typeof slot === 'object')) return 'good';
  // The second record goes to the second slot. Until then only the very first write can be damaged:
  // it was torn, and nothing relies on it.
  return found.slice(1).includes('damaged') ? 'damaged' : 'missing';
}

interface Place {
  readonly at: number;
  readonly bytes: number;
}

export class TwoSlots {
  readonly state: SlotsState;
  readonly #device: Device;
  readonly #places: readonly Place[];
  readonly #slots: (Slot | undefined)[];
  #broken = false;
  /** The newest record may not be on the disk yet. */
  #isUnsynced = false;

  /** `largeBytes`: of the slots for large records; without it all are of one size, and two. */
  constructor(device: Device, slotBytes: number, largeBytes?: number) {
    this.#device = device;
    const first = { at: 0, bytes: slotBytes };
    const second = { at: slotBytes, bytes: largeBytes ?? slotBytes };
    const third = { at: slotBytes + second.bytes, bytes: second.bytes };
    this.#places = largeBytes === undefined ? [first, second] : [first, second, third];
    const found = this.#places.map(({ at, bytes }) => readSlot(device, at, bytes));
    this.#slots = found.map((slot) => (typeof slot === 'string' ? undefined : slot));
    this.state = stateOf(found);
    if (this.state === 'good') this.#sync();
  }

  /** What a process left that was killed between write and sync is seen, but may not be durable. */
  #sync(): void {
    try {
      this.#device.sync();
      this.#isUnsynced = false;
    } catch (cause) {
      this.#broken = true;
      throw writeFailed("the signer's files", cause);
    }
  }

  /** The record in force: of the highest sequence. */
  get newest(): Slot | undefined {
    return newestOf(this.#slots);
  }

  /** The good record before the newest. */
  get older(): Slot | undefined {
    const newest = this.newest;
    return newestOf(this.#slots.filter((slot) => slot !== newest));
  }

  /** A good slot of that checksum, be it the older one. */
  find(checksum: Uint8Array): Slot | undefined {
    return this.#slots.find((slot) => slot !== undefined && equalBytes(slot.checksum, checksum));
  }

  /**
   * Writes and syncs before it returns. After a failed write the state of the disk is unknown:
   * every later call throws STORE_WRITE too, and the process has to stop (reliability D16).
   */
  write(payload: Uint8Array): Slot {
    const slot = this.writeUnsynced(payload);
    this.#sync();
    return slot;
  }

  /** For a record that can be made again after a power cut. */
  writeUnsynced(payload: Uint8Array): Slot {
    // The slot that is overwritten now must not be the only one on the disk.
    if (this.#isUnsynced && !this.#broken) this.#sync();
    return this.#put(payload, this.newest);
  }

  /** As `write`, where nobody needs an unsynced record any more: this one takes its slot. */
  writeOverUnsynced(payload: Uint8Array): void {
    this.#put(payload, this.#isUnsynced ? this.older : this.newest);
    this.#sync();
  }

  #put(payload: Uint8Array, kept: Slot | undefined): Slot {
    if (this.#broken) throw new ProtocolError('STORE_WRITE', 'an earlier write failed');
    const size = payload.length + SLOT_HEAD_BYTES;
    const target = this.#places.findIndex(
      ({ bytes }, i) => size <= bytes && (kept === undefined || kept !== this.#slots[i]),
    );
    const place = this.#places[target];
    assert(place !== undefined, 'a record fits its slot');
    const sequence = (this.newest?.sequence ?? 0n) + 1n;
    const prefix = prefixOf(sequence, payload.length);
    const checksum = sha256(concatBytes(prefix, payload));
    try {
      this.#device.write(place.at, concatBytes(prefix, checksum, payload));
    } catch (cause) {
      this.#broken = true;
      throw writeFailed("the signer's files", cause);
    }
    this.#isUnsynced = true;
    const slot = { sequence, payload: payload.slice(), checksum };
    this.#slots[target] = slot;
    return slot;
  }

  close(): void {
    this.#device.close();
  }
}
