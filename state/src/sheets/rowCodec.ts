// Reads and writes the values of rows in place: with a generated codec where one is installed and
// does not give up, and otherwise with the general one.
import { assert } from '../../../core/src/assert.js';
import { Scratch } from '../../../core/src/codec/buffer.js';
import { encode, encodeShared, MISFIT } from '../../../core/src/codec/codec.js';
import type { GeneratedReader, GeneratedWriter } from '../../../core/src/codec/generated.js';
import { readWire } from '../../../core/src/codec/read.js';
import type { AnyTable } from '../table.js';

interface RowCodec {
  /** Another table of the same kind, such as a test's, may have another schema. */
  readonly table: AnyTable;
  readonly read: GeneratedReader | undefined;
  readonly writer: GeneratedWriter | undefined;
}

/** By kind. */
const codecs: (RowCodec | undefined)[] = [];

export function installRowCodec(
  table: AnyTable,
  read: GeneratedReader | undefined,
  writer: GeneratedWriter | undefined,
): void {
  codecs[table.kind] = { table, read, writer };
}

function findCodec(table: AnyTable): RowCodec | undefined {
  const codec = codecs[table.kind];
  return codec?.table === table ? codec : undefined;
}

export function decodeSpan(table: AnyTable, bytes: Uint8Array, from: number, to: number): unknown {
  const value =
    findCodec(table)?.read?.(bytes, from, to) ??
    table.value.fromWire(readWire(bytes.subarray(from, to), to - from));
  assert(value !== MISFIT, 'a row holds a value of its table');
  return value;
}

/** Writes a value at `at`, and returns its end. */
export function encodeInto(table: AnyTable, value: unknown, out: Scratch, at: number): number {
  const writer = findCodec(table)?.writer;
  if (writer !== undefined) {
    out.reserve(at + writer.roomBytes);
    const end = writer.write(out.view, at, value);
    if (end >= 0) return end;
  }
  const bytes = encodeShared(table.value.toWire(value));
  out.reserve(at + bytes.length);
  out.bytes.set(bytes, at);
  return at + bytes.length;
}

const scratch = new Scratch();

/** The value of a leaf, in memory of its own. */
export function encodeLeaf(table: AnyTable, value: unknown): Uint8Array {
  if (findCodec(table) === undefined) return encode(table.value, value);
  const end = encodeInto(table, value, scratch, 0);
  return scratch.bytes.slice(0, end);
}
