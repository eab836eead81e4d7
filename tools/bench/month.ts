// How long does a node take to start after a year, and with how much memory?
//   npm run bench -- month [--homes 200] [--dir DIR] [--phase NAME]
// Settled periods go after 30 days, so the state of a year is that of a month. The chain here
// begins with one: copies of one settled period. Homes trade on it (community.ts), an image is
// made, and they go on until the next is due: the worst moment for a kill. Then a start from the
// image, and one that reads all leaves.
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { concatBytes, readU64be, u64be } from '../../core/src/bytes.js';
import { imageIn } from '../../node/src/image/file.js';
import { saveImage } from '../../node/src/image/image.js';
import { writesFor } from '../../node/src/image/keeper.js';
import { openStoredState } from '../../node/src/start.js';
import { withStore } from '../../node/src/store/stopped.js';
import { BlockStore } from '../../node/src/store/store.js';
import { MemoryKv } from '../../node/test/memoryStore.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { Restoring, type StoredLeaf } from '../../state/src/restore.js';
import { CLOSED, POSITIONS, REGISTERS, SETTLEMENTS, TRADES } from '../../state/src/schema.js';
import { PERIOD } from '../../state/test/harness.js';
import {
  Community,
  cpuMs,
  fatal,
  FIRST_PERIOD,
  genesisOf,
  openUnsynced,
  PERIODS_OF_DAY,
} from './support/community.js';
import { PHASE_OPTIONS, runPhases } from './support/phases.js';

const { values } = parseArgs({
  options: { homes: { type: 'string', default: '200' }, ...PHASE_OPTIONS },
});
const homes = Number(values.homes);
const genesis = genesisOf(homes);
const MONTH = BigInt(30 * PERIODS_OF_DAY);
/** Until the first transactions have run out, and old periods go with them. */
const PERIODS_BEFORE_IMAGE = 6;

/** Where the period stands in a key, and in which unit. */
const placeIn = ({ kind, key }: StoredLeaf) =>
  kind === REGISTERS.kind ? { at: 20, unit: PERIOD } : { at: 1 + (key[0] as number), unit: 1n };

async function settledPeriod(): Promise<readonly StoredLeaf[]> {
  const store = new BlockStore(new MemoryKv(), fatal);
  const community = new Community(store, { homes, idle: false });
  for (let i = 0; i < 3; i++) await community.period();
  const kinds = [REGISTERS, TRADES, POSITIONS, SETTLEMENTS, CLOSED].map(({ kind }) => kind);
  const leaves: StoredLeaf[] = [];
  for await (const page of store.states())
    for (const { key, value } of page)
      leaves.push({ kind: key[0] as number, key: key.slice(1), value });
  return leaves.filter((leaf) => {
    const { at, unit } = placeIn(leaf);
    return kinds.includes(leaf.kind) && readU64be(leaf.key, at) === (FIRST_PERIOD + 1n) * unit;
  });
}

function movedTo(period: bigint, leaf: StoredLeaf): StoredLeaf {
  const [{ at, unit }, key] = [placeIn(leaf), leaf.key.slice()];
  key.set(u64be(period * unit), at);
  return { ...leaf, key };
}

async function makeChain(dataDir: string): Promise<object> {
  const [store, restoring] = [await openUnsynced(dataDir), new Restoring()];
  const settled = await settledPeriod();
  for (const leaf of genesisState(genesis).writes) restoring.add(leaf as StoredLeaf);
  for (let period = FIRST_PERIOD - MONTH; period < FIRST_PERIOD - 1n; period++) {
    const leaves = settled.map((leaf) => movedTo(period, leaf));
    for (const leaf of leaves) restoring.add(leaf);
    const writes = leaves.map(({ kind, key, value }) => ({
      key: concatBytes(Uint8Array.of(kind), key),
      value,
    }));
    await store.beginState(0n, writes);
  }
  await store.compact(true);
  const stateMB = Math.round(store.rawSize() / 1e6);
  const community = new Community(store, { homes, idle: true, state: restoring.finish() });
  for (let i = 0; i < PERIODS_BEFORE_IMAGE; i++) await community.period();
  const before = cpuMs();
  await saveImage({ store, dataDir }, community.executor.at);
  const [imageCpuMs, { size }] = [Math.round(cpuMs() - before), statSync(imageIn(dataDir))];
  let periods = 0;
  for (; (store.changes.count ?? 0) < writesFor(size); periods++) await community.period();
  await store.close();
  const leaves = settled.length * Number(MONTH);
  return { leaves, stateMB, imageMB: Math.round(size / 1e6), imageCpuMs, periods };
}

async function start(dataDir: string, hasImage: boolean): Promise<object> {
  const options = { log: console, ...(hasImage && { dataDir }) };
  await withStore(dataDir, (store) => openStoredState(genesis, store, options));
  return {};
}

await runPhases(values, {
  chain: async (dir) => (existsSync(join(dir, 'chain')) ? {} : makeChain(join(dir, 'chain'))),
  image: (dir) => start(join(dir, 'chain'), true),
  leaves: (dir) => start(join(dir, 'chain'), false),
});
