// No result depends on the size of a batch (consensus 5a.7): a random history is executed with the
// protocol's size and with a tiny one, and both chains must have the same values after each block.
// The gate runs: /random histories/
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { decode } from '../../../core/src/codec/codec.js';
import { MAX_LEAF_BYTES, MAX_SYSTEM_TXS_PER_BLOCK } from '../../../core/src/limits.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { SECOND_SEED } from '../../../test/seed.js';
import { BATCH_SIZE } from '../../src/boundary/tables.js';
import { genesisState } from '../../src/genesis/start.js';
import { CURSOR, HISTORY, TABLES } from '../../src/schema.js';
import type { AnyTable } from '../../src/table.js';
import { type Built, buildBlock, nextAt, type StateAt } from '../../src/transition.js';
import { readOnce } from '../harness.js';
import { ACCEPT_SIGNATURES } from './fastCrypto.js';
import type { BlockInput } from './history.js';
import { drawHistory } from './scenario.js';

const SEEDS = Number(process.env.BUSBAR_BATCH_SEEDS ?? 2);

/** The cursor counts the parts of a step, and the history holds hashes of headers. */
const COMPARED = new Map(
  (TABLES as readonly unknown[] as readonly AnyTable[])
    .filter(({ kind }) => kind !== CURSOR.kind && kind !== HISTORY.kind)
    .map((table) => [table.kind, table]),
);

function startChain(genesis: object, batchSize: number): StateAt {
  const at = genesisState({ ...readOnce(genesis), layout: 'tree' });
  const limits = { maxBoundarySteps: MAX_SYSTEM_TXS_PER_BLOCK, maxBoundaryWork: 1e9 };
  const consensus = { ...at.chain.consensus, ...limits };
  return { ...at, chain: { ...at.chain, consensus, batchSize } };
}

const build = (at: StateAt, { round, proposer, candidates, timeMs }: BlockInput): Built =>
  buildBlock(at, {
    round,
    proposer,
    candidates,
    timeMs: timeMs as ChainMs,
    parentCertificate: new Uint8Array(0),
    ...ACCEPT_SIGNATURES,
  });

/** A transaction's `place` counts the steps before it in its block. */
const printField = (name: string, value: unknown): unknown =>
  name === 'place'
    ? undefined
    : typeof value === 'bigint'
      ? `${value}`
      : value instanceof Uint8Array
        ? toHex(value)
        : value;

const listWrites = ({ writes }: Built): readonly string[] =>
  writes
    .flatMap(({ kind, key, value }) => {
      const table = COMPARED.get(kind);
      if (table === undefined) return [];
      const read = value && decode(table.value, value, { maxBytes: MAX_LEAF_BYTES });
      return [`${table.name} ${toHex(key)} ${JSON.stringify(read, printField)}`];
    })
    .sort();

/** Returns the number of parts that the tiny batches added. */
function compareSizes(seed: number): number {
  const options = { version: NEWEST_VERSION, injectsBugs: false, hasTwin: false, hasTies: false };
  const { genesis, blocks } = drawHistory(seed, options);
  let [whole, divided] = [startChain(genesis, BATCH_SIZE), startChain(genesis, 1 + (seed % 2))];
  let parts = 0;
  for (const [i, input] of blocks.entries()) {
    const [a, b] = [build(whole, input), build(divided, input)];
    assert.deepEqual([...a.faults, ...b.faults], [], `seed ${seed}`);
    // After a long outage the parts no longer fit into one block, and the heights differ.
    if (b.leftOver) break;
    const [expected, found] = [new Set(listWrites(a)), listWrites(b)];
    const others = found.filter((write) => !expected.delete(write));
    assert.deepEqual(others, [...expected], `seed ${seed}, block ${i + 1}`);
    parts += b.block.systemTxs.length - a.block.systemTxs.length;
    [whole, divided] = [nextAt(whole, a), nextAt(divided, b)];
  }
  return parts;
}

test('consensus 5a.7: random histories have the same results with any size of a batch', () => {
  const seeds = Array.from({ length: SEEDS }, (_, i) => i + 1);
  assert.ok(seeds.reduce((parts, seed) => parts + compareSizes(seed), 0) > 100);
});

test(`consensus 5a.7: so has the history of seed ${SECOND_SEED}`, () => {
  compareSizes(SECOND_SEED);
});
