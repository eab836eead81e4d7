// What do backups take beside the store, and what does a block cost that waits for the backup?
//   npm run bench -- backups [--homes 100] [--days 30] [--mechanism metered] [--dir DIR]
// Homes trade for so many days (community.ts), and the store ages as in a node. Each block goes
// into the block log, and each day ends with a restore point and the real rotation. The register
// has no members. `wholeFiles` applies the same rotation to a whole copy of each day's store. The
// gate is timed on the first blocks, against a synced write of the same blocks to a store.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { backUpIfDue, listBackups } from '../../community/src/backups/backUp.js';
import { updateClaim } from '../../community/src/backups/claim.js';
import { selectSurplus } from '../../community/src/backups/rotation.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS } from '../../launcher/src/setup/ports.js';
import { present } from '../../core/src/assert.js';
import { decodeBlock } from '../../core/src/block.js';
import type { Mechanism } from '../../core/src/markets.js';
import { DAY_MS } from '../../core/src/time.js';
import { BlockLog } from '../../node/src/backup/blockLog.js';
import { measureFolder } from '../../node/src/backup/saving.js';
import { archiveSome } from '../../node/src/store/archiving.js';
import { openStore } from '../../node/src/store/open.js';
import type { BlockStore } from '../../node/src/store/store.js';
import { Community, fatal, openUnsynced, PERIODS_OF_DAY } from './support/community.js';
import { chooseSetupChain } from './support/setupChain.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '100' },
    days: { type: 'string', default: '30' },
    mechanism: { type: 'string', default: 'metered' },
    dir: { type: 'string', default: tmpdir() },
  },
});
/** As in node/src/store/ageing.ts. */
const COMPACT_EVERY = 10_000;
const TIMED_BLOCKS = 300n;
const root = mkdtempSync(join(values.dir, 'busbar-backups-'));
const log = { info: () => undefined, warn: console.error };
const toMb = (bytes: number): number => Math.round(bytes / 1e5) / 10;
const findMedian = (all: number[]): number => all.sort((a, b) => a - b)[all.length >> 1] ?? 0;
// The benchmark's calendar runs faster than the machine's.
process.env.BUSBAR_TRUST_CLOCK = '1';

async function createFolder(name: string) {
  const dir = join(root, name);
  const place = { name, country: 'AT', zone: 'UTC', ports: ANY_PORTS };
  const { config } = await createCommunity({ ...place, dir, market: 'sharing', price: '0.1' });
  return { dir, config, dataDir: join(dir, 'data'), repository: updateClaim(config).repository };
}

async function timeGate(from: BlockStore) {
  const { dataDir } = await createFolder('gate');
  const store = await openStore(dataDir, fatal);
  const blockLog = new BlockLog({ dataDir, store, log });
  const [gateMs, storeMs]: [number[], number[]] = [[], []];
  for (let height = 1n; height <= TIMED_BLOCKS; height++) {
    const blockBytes = present(from.block(height), 'a block');
    const certificateBytes = present(from.certificate(height), 'a certificate');
    const receiptsBytes = present(from.receipts(height), 'receipts');
    const { hash, head } = present(decodeBlock(blockBytes), 'a block');
    const parts = { height, hash, blockBytes, certificateBytes, receiptsBytes };
    const startMs = performance.now();
    await blockLog.hold({ height, hash, block: blockBytes, certificate: certificateBytes });
    const heldMs = performance.now();
    await store.commitBlock({ ...head, ...parts, stateWrites: [], txIds: [], indexWrites: [] });
    gateMs.push(heldMs - startMs);
    storeMs.push(performance.now() - heldMs);
  }
  await blockLog.stop();
  await store.close();
  const [gate, write] = [findMedian(gateMs), findMedian(storeMs)];
  return { gateMs: gate.toFixed(2), storeMs: write.toFixed(2), ratio: (gate / write).toFixed(1) };
}

const { dir, config, dataDir, repository } = await createFolder('community');
const store = await openUnsynced(dataDir);
const community = new Community(store, {
  homes: Number(values.homes),
  idle: true,
  ...chooseSetupChain(values.mechanism as Mechanism),
});
let [nowMs, archived, highestRatio] = [Date.now(), 0, 0];
let files: { readonly madeMs: number; readonly bytes: number }[] = [];
/** The node's own log, which takes the new blocks from the store. */
async function logBlocks(): Promise<void> {
  const blockLog = new BlockLog({ dataDir, store, log });
  await blockLog.stop();
}
await logBlocks();
for (let day = 1; day <= Number(values.days); day++) {
  for (let i = 0; i < PERIODS_OF_DAY; i++) await community.period();
  if (day === 1) console.log(JSON.stringify(await timeGate(store)));
  await logBlocks();
  for (let blocks = 1; blocks > 0; archived += blocks) blocks = await archiveSome(store);
  if (archived >= COMPACT_EVERY) await store.compact();
  archived %= COMPACT_EVERY;
  // Just before a restore point, the log is longest.
  const ratioBefore = measureFolder(repository) / store.rawSize();
  nowMs += DAY_MS;
  const backUp = (register: Parameters<typeof listBackups>[0]['register']) =>
    backUpIfDue({ config, register }).then(() => listBackups({ config, register }).backups.length);
  const points = await useRegister(dir, backUp, { now: () => nowMs });
  const [bytes, storeBytes] = [measureFolder(repository), store.rawSize()];
  files.unshift({ madeMs: nowMs, bytes: storeBytes });
  const surplus = selectSurplus(files);
  files = files.filter((file) => !surplus.includes(file));
  highestRatio = Math.max(highestRatio, ratioBefore, bytes / storeBytes);
  const row = {
    day,
    storeMB: toMb(storeBytes),
    backupsMB: toMb(bytes),
    points,
    ratioBefore: ratioBefore.toFixed(2),
    ratio: (bytes / storeBytes).toFixed(2),
    highestRatio: highestRatio.toFixed(2),
    wholeFiles: (files.reduce((sum, file) => sum + file.bytes, 0) / storeBytes).toFixed(1),
  };
  console.log(JSON.stringify(row));
}
await store.close();
rmSync(root, { recursive: true });
