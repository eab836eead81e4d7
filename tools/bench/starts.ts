// How long does a start look at the store of a long chain?
//   npm run bench -- starts [--blocks 1000000] [--bytes 500]
// Makes a store of so many blocks with no transactions, and starts on it twice: as versions did
// that had no note of what is whole (they read every block each time), and with it. `bytes`: of a
// block; 50 validators sign 3,400. The state, which is rebuilt too, has a size of its own.
// Last measured (2 busy cores, files in memory): a million blocks 10.8 s and 0.7 s, 15 times. From
// a disk it is more: the first start reads all of them, the second 48 MB.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { asHash, HASH_BYTES, sha256 } from '../../core/src/hash.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { fatal } from '../../node/src/snapshot/folder.js';
import { checkStore, type LinksOf } from '../../node/src/store/check.js';
import { keyIn, SPACE } from '../../node/src/store/keys.js';
import { openLevel } from '../../node/src/store/level.js';
import { BlockStore } from '../../node/src/store/store.js';

const { values } = parseArgs({
  options: {
    blocks: { type: 'string', default: '1000000' },
    bytes: { type: 'string', default: '500' },
  },
});
const [blocks, bytes] = [Number(values.blocks), Number(values.bytes)];

/** A block is the hash of its parent and chance. */
const linksOf: LinksOf = (block) => ({
  hash: sha256(block),
  parentHash: asHash(block.slice(0, HASH_BYTES)),
});

async function fill(path: string): Promise<void> {
  const kv = await openLevel(path);
  // A sync for each block would be most of the time, and is not what is measured.
  const store = new BlockStore({ ...kv, write: (writes) => kv.write(writes, false) }, fatal);
  const certificateBytes = randomBytes(Math.max(1, bytes - 300));
  let hash = asHash(new Uint8Array(HASH_BYTES));
  for (let height = 1; height <= blocks; height++) {
    const blockBytes = new Uint8Array(randomBytes(bytes));
    blockBytes.set(hash);
    hash = sha256(blockBytes);
    await store.commitBlock({
      height: BigInt(height),
      ...{ hash, stateRoot: hash, blockBytes, certificateBytes },
      receiptsBytes: Uint8Array.of(0x90),
      ...{ stateWrites: [], txIds: [], indexWrites: [] },
    });
  }
  await store.close();
}

/** Seconds until the blocks of a store are believed. */
async function start(path: string): Promise<number> {
  const started = performance.now();
  const store = new BlockStore(await openLevel(path), fatal);
  await checkStore(store, { linksOf });
  const seconds = (performance.now() - started) / 1000;
  await store.close();
  return seconds;
}

openCrypto(console.error);
const dir = mkdtempSync(join(tmpdir(), 'busbar-bench-'));
const path = join(dir, 'store');
await fill(path);
const withNote = await start(path);
const kv = await openLevel(path);
await kv.write([{ key: keyIn(SPACE.whole) }], true);
const storeBytes = kv.size();
await kv.close();
const withoutNote = await start(path);
console.log(
  JSON.stringify({
    blocks,
    storeMB: Math.round(storeBytes / 1e6),
    secondsWithoutNote: Number(withoutNote.toFixed(2)),
    secondsWithNote: Number(withNote.toFixed(2)),
    ratio: Math.round(withoutNote / withNote),
  }),
);
rmSync(dir, { recursive: true });
