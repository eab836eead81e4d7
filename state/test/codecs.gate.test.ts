// Generated codecs against the general one, over the real schemas (decision 0017).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { Scratch } from '../../core/src/codec/buffer.js';
import { encode, encodeWire, type Field, MISFIT, record, u64 } from '../../core/src/codec/codec.js';
import { installTxReaders, readUsualTx } from '../../core/src/codec/generated.js';
import { readWire } from '../../core/src/codec/read.js';
import { describeField, formatShape, type Shape } from '../../core/src/codec/shape.js';
import { ZERO_HASH } from '../../core/src/hash.js';
import { buildTx, decodeTx, type TxDraft } from '../../core/src/tx.js';
import { assertProperty } from '../../test/property.js';
import { BATCH_SIZE, BATCH_TABLES } from '../src/boundary/tables.js';
import { READERS, WRITERS } from '../src/codecs/generated.js';
import { describeTx, HOT_TABLES, HOT_TX_KINDS } from '../src/codecs/hot.js';
import { installCodecs } from '../src/codecs/install.js';
import { BALANCES } from '../src/schema.js';
import { decodeSpan, encodeInto } from '../src/sheets/rowCodec.js';
import type { AnyTable } from '../src/table.js';

installCodecs();

const I64_END = 1n << 63n;
const U32_EDGES = [0, 0x7f, 0x80, 0xff, 0x100, 0xffff, 0x1_0000, 0xffff_ffff];
/** Type bytes of MessagePack, and the first and last values of its short forms. */
const TYPE_BYTES = [0, 0x7f, 0x80, 0x90, 0xa0, 0xbf, 0xc0, 0xc2, 0xc4, 0xcc, 0xcf, 0xd3, 0xff];

/** `isUsual`: only values that a generated codec has to handle itself. */
function drawValues(shape: Shape, isUsual: boolean): fc.Arbitrary<unknown> {
  const draw = (inner: Shape): fc.Arbitrary<unknown> => drawValues(inner, isUsual);
  switch (shape.type) {
    case 'u32':
      return fc.oneof(fc.constantFrom(...U32_EDGES), fc.nat());
    case 'u64': {
      const usual = { weight: 40, arbitrary: fc.bigInt(0n, I64_END - 1n) };
      return fc.oneof(usual, fc.constantFrom(...(isUsual ? [0n] : [I64_END, 2n * I64_END - 1n])));
    }
    case 'i64':
      return fc.bigInt(-I64_END, I64_END - 1n);
    case 'bool':
      return fc.boolean();
    case 'bin':
      return fc.uint8Array({ minLength: shape.min, maxLength: shape.max });
    case 'view':
      return fc.uint8Array({ minLength: shape.length, maxLength: shape.length });
    case 'str': {
      const maxLength = isUsual ? Math.min(shape.max, 31) : shape.max;
      return fc.string({ unit: 'binary-ascii', maxLength, size: 'max' });
    }
    case 'words':
      return fc.constantFrom(...shape.words);
    case 'optional':
      return fc.option(draw(shape.inner), { nil: undefined });
    case 'list': {
      const maxLength = Math.min(shape.max, isUsual ? 2 : 17);
      return hasOther(shape.inner) && isUsual
        ? fc.constant([])
        : fc.array(draw(shape.inner), { maxLength, size: 'max' });
    }
    case 'record': {
      const parts = Object.fromEntries(shape.parts.map(([name, part]) => [name, draw(part)]));
      return fc.record(parts, { noNullPrototype: true });
    }
    case 'extended': {
      const forms = [shape.old, shape.longer];
      const isOnlyOld = isUsual && hasOther(shape.longer);
      return isOnlyOld ? draw(shape.old) : fc.oneof(...forms.map(draw));
    }
    case 'other':
      // A positive amount, or the signed activity of a standing.
      return fc.constantFrom(1n, -1);
  }
}

const hasOther = (shape: Shape): boolean => formatShape(shape).includes('"type":"other"');

const edits = fc.array(
  fc.record({
    at: fc.nat(),
    removed: fc.nat(2),
    added: fc.array(fc.oneof(fc.constantFrom(...TYPE_BYTES), fc.nat(255)), { maxLength: 2 }),
  }),
  { maxLength: 2 },
);

/** The bytes after some random edits, and with each single byte replaced in turn. */
function* damage(bytes: Uint8Array, changes: Edits, byte: number): Generator<Uint8Array> {
  const edited = [...bytes];
  for (const { at, removed, added } of changes) edited.splice(at % bytes.length, removed, ...added);
  yield Uint8Array.from(edited);
  yield bytes.slice(0, -1);
  for (let i = 0; i < bytes.length; i++) {
    const copy = bytes.slice();
    copy[i] = i % 2 === byte % 2 ? byte : (bytes[i] as number) + (byte < 128 ? 1 : -1);
    yield copy;
  }
}
type Edits = typeof edits extends fc.Arbitrary<infer T> ? T : never;
const bytesToInsert = fc.oneof(fc.constantFrom(...TYPE_BYTES), fc.nat(255));

function tryOrRefuse<T>(action: () => T): T | 'refused' {
  try {
    return action();
  } catch {
    return 'refused';
  }
}

function encodeRow(table: AnyTable, value: unknown): Uint8Array {
  const scratch = new Scratch();
  const end = encodeInto(table, value, scratch, 3);
  return scratch.bytes.slice(3, end);
}

/** As in a page, other bytes follow the row; those of `next` would complete a truncated one. */
function decodeRow(table: AnyTable, bytes: Uint8Array, next: number): unknown {
  const page = new Uint8Array(bytes.length + 6).fill(next);
  page.set(bytes, 3);
  return decodeSpan(table, page, 3, 3 + bytes.length);
}

function readGenerally(field: Field<unknown>, bytes: Uint8Array): unknown {
  const value = field.fromWire(readWire(bytes, bytes.length));
  return value === MISFIT ? 'refused' : value;
}

for (const table of HOT_TABLES) {
  const shape = describeField(table.value);

  test(`the generated codec of "${table.name}" handles the usual values itself`, async () => {
    const [read, writer] = [READERS.get(formatShape(shape)), WRITERS.get(formatShape(shape))];
    assert.ok(read && writer, 'the generated codec is missing or stale: run `npm run build`');
    const property = fc.property(drawValues(shape, true), (value) => {
      const room = new Uint8Array(writer.roomBytes);
      const end = writer.write(new DataView(room.buffer), 0, value);
      assert.deepEqual(room.slice(0, end), encode(table.value, value));
      assert.deepEqual(read(room, 0, end), value);
    });
    await assertProperty(property, { numRuns: 50 });
  });

  test(`both codecs of "${table.name}" read and refuse the same bytes`, async () => {
    const values = drawValues(shape, false);
    const property = fc.property(values, edits, bytesToInsert, (value, changes, byte) => {
      const bytes: Uint8Array | 'refused' = tryOrRefuse(() => encode(table.value, value));
      assert.deepEqual(
        tryOrRefuse(() => encodeRow(table, value)),
        bytes,
      );
      if (bytes === 'refused') return;
      const last = bytes.at(-1) as number;
      for (const one of [bytes, ...damage(bytes, changes, byte)])
        assert.deepEqual(
          tryOrRefuse(() => decodeRow(table, one, last)),
          readGenerally(table.value, one),
        );
    });
    await assertProperty(property, { numRuns: 10 });
  });

  test(`both codecs of "${table.name}" write and refuse the same values`, async () => {
    const misfits = [-1n, I64_END, 2n * I64_END, -I64_END - 1n, -1, -0, 0.5, 2 ** 32, 1, 1n];
    const others = [undefined, null, true, 'ä', 'x'.repeat(33), new Uint8Array(21), []];
    const property = fc.property(drawValues(shape, true), (value) => {
      for (const name of Object.keys(value as object))
        for (const misfit of [...misfits, ...others]) {
          const changed = { ...(value as object), [name]: misfit };
          assert.deepEqual(
            tryOrRefuse(() => encodeRow(table, changed)),
            tryOrRefuse(() => encode(table.value, changed)),
          );
        }
    });
    await assertProperty(property, { numRuns: 3 });
  });
}

for (const table of BATCH_TABLES as readonly unknown[] as readonly AnyTable[])
  test(`the generated writer of "${table.name}" handles lists up to a full batch`, async () => {
    const shape = describeField(table.value);
    const writer = WRITERS.get(formatShape(shape));
    assert.ok(writer);
    const room = new Uint8Array(writer.roomBytes);
    const property = fc.property(drawValues(shape, true), (short) => {
      for (const length of [1, 15, 16, 256, BATCH_SIZE, BATCH_SIZE + 1]) {
        const stretch = (part: unknown): unknown =>
          Array.isArray(part) && part.length > 0
            ? Array.from({ length }, (_, i) => part[i % part.length])
            : part;
        const parts = Object.entries(short as object).map(([name, part]) => [name, stretch(part)]);
        const value = Object.fromEntries(parts);
        const end = writer.write(new DataView(room.buffer), 0, value);
        assert.deepEqual(
          end < 0 ? 'refused' : room.slice(0, end),
          tryOrRefuse(() => encode(table.value, value)),
        );
      }
    });
    await assertProperty(property, { numRuns: 10 });
  });

for (const kind of HOT_TX_KINDS)
  test(`both readers of the transaction "${kind}" read and refuse the same bytes`, async () => {
    const drafts = drawValues(describeTx(kind), true) as fc.Arbitrary<TxDraft>;
    const property = fc.property(drafts, edits, bytesToInsert, (draft, changes, byte) => {
      const { bytes } = buildTx(ZERO_HASH, draft, () => new Uint8Array(64).fill(byte));
      assert.ok(
        readUsualTx(bytes),
        'the generated reader is missing or stale: run `npm run build`',
      );
      const all = [bytes, Buffer.from(bytes), ...damage(bytes, changes, byte)];
      const generated = all.map((one) => decodeTx(ZERO_HASH, one));
      installTxReaders([]);
      const general = all.map((one) => decodeTx(ZERO_HASH, one));
      installCodecs();
      assert.deepEqual(generated, general);
    });
    await assertProperty(property, { numRuns: 15 });
  });

test('a schema that has changed since the build finds no generated codec', () => {
  const { available, locked, arrears } = BALANCES.value.parts ?? {};
  const findReader = (field: Field<unknown>): unknown =>
    READERS.get(formatShape(describeField(field)));
  assert.ok(findReader(record('same', { available, locked, arrears })));
  for (const changed of [
    record('order', { available, arrears, locked }),
    record('type', { available: u64, locked, arrears }),
    record('methods', { available, locked, arrears: { ...u64, toWire: () => 0n } }),
    { ...BALANCES.value, toWire: () => null },
  ])
    assert.equal(findReader(changed), undefined);
  const other = { ...BALANCES, value: record('other', { locked }) } as unknown as AnyTable;
  const balance = { available: 1n, locked: 2n, arrears: 3n };
  assert.deepEqual(encodeRow(other, balance), encodeWire([2n]));
});
