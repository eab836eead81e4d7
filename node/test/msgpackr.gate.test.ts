// Holds our own writer and reader of canonical bytes (decision 0017) against msgpackr, in both
// directions, on random values of the schemas of transactions, state, blocks and network messages.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { Packr, Unpackr } from 'msgpackr';
import * as block from '../../core/src/block.js';
import { toHex } from '../../core/src/bytes.js';
import { encode, encodeShared, type Field, MISFIT, tryDecode } from '../../core/src/codec/codec.js';
import { readWire } from '../../core/src/codec/read.js';
import * as eventProof from '../../core/src/eventProof.js';
import * as header from '../../core/src/header.js';
import * as joining from '../../core/src/joining.js';
import * as sheets from '../../core/src/sheets.js';
import * as treeProof from '../../core/src/treeProof.js';
import { BODIES } from '../../core/src/tx.js';
import * as vote from '../../core/src/vote.js';
import { valuesOf } from '../../core/test/samples.js';
import * as genesis from '../../state/src/genesis/genesis.js';
import { TABLES } from '../../state/src/schema.js';
import { assertProperty } from '../../test/property.js';
import { SECOND_SEED } from '../../test/seed.js';
import * as network from '../src/net/wire.js';
import * as snapshot from '../src/snapshot/form.js';

const RUNS_PER_SCHEMA = 20;
const LIMITS = { maxBytes: 2 ** 24, maxItems: 1_000_000 };
const packr = new Packr({ useRecords: false });
const unpackr = new Unpackr({ useRecords: false, int64AsType: 'bigint' });

const isSchema = (value: unknown): value is Field<unknown> =>
  typeof value === 'object' && value !== null && 'toWire' in value;

const listSchemas = (...modules: readonly object[]): readonly Field<unknown>[] =>
  modules.flatMap((exported) => Object.values(exported).filter(isSchema));

const GROUPS = {
  'transaction bodies': listSchemas(BODIES),
  'state tables': listSchemas(TABLES.map(({ value }) => value)),
  'blocks and proofs': listSchemas(genesis, header, block, vote, treeProof, eventProof, sheets),
  'network messages and snapshots': listSchemas(network, joining, snapshot),
};

/** msgpackr returns a Buffer where we return a Uint8Array. */
function normalise(wire: unknown): unknown {
  if (wire instanceof Uint8Array) return { bytes: toHex(wire) };
  return Array.isArray(wire) ? wire.map(normalise) : wire;
}

/** A few schemas refuse values that their fields' types allow, to keep the encoding unique. */
const generateValues = (schema: Field<unknown>): fc.Arbitrary<unknown> =>
  valuesOf(schema).filter((value) => schema.fromWire(schema.toWire(value)) !== MISFIT);

function assertTheyReadOurs(schema: Field<unknown>, value: unknown): void {
  const wire = schema.toWire(value);
  for (const bytes of [encode(schema, value), encodeShared(wire)])
    assert.deepEqual(normalise(unpackr.unpack(bytes)), normalise(wire), schema.name);
}

function assertWeReadTheirs(schema: Field<unknown>, value: unknown): void {
  const wire = schema.toWire(value);
  const bytes = Uint8Array.from(packr.pack(wire));
  assert.deepEqual(normalise(readWire(bytes, LIMITS.maxItems)), normalise(wire), schema.name);
  const decoded = tryDecode(schema, bytes, LIMITS);
  assert.equal(toHex(encode(schema, decoded)), toHex(bytes), schema.name);
}

for (const [group, schemas] of Object.entries(GROUPS))
  test(`${group}: msgpackr reads what we write, and we read what it writes`, async (t) => {
    t.diagnostic(`${schemas.length} schemas, BUSBAR_SEED=${SECOND_SEED}`);
    assert.ok(schemas.length >= 10);
    for (const schema of schemas)
      await assertProperty(
        fc.property(generateValues(schema), (value) => {
          assertTheyReadOurs(schema, value);
          assertWeReadTheirs(schema, value);
        }),
        { numRuns: RUNS_PER_SCHEMA },
      );
  });
