// All six processes are killed at once, again and again. Votes get lost, so that heights take
// several rounds, and all die as soon as one has locked a block in a later round: others have a
// lock of an earlier one, or none.
import { watch } from 'node:fs';
import { join } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { openFileDevice } from '../../../node/src/signer/device.js';
import { LockFile, type LockRecord } from '../../../node/src/signer/lockFile.js';
import { LOCK_FILE } from '../../../node/src/signer/signer.js';
import { fatal } from '../../../node/src/snapshot/folder.js';
import { openLevel } from '../../../node/src/store/level.js';
import { BlockStore } from '../../../node/src/store/store.js';
import type { Sight } from '../../../test/e2e/devNetwork.js';
import type { OwnNodes } from '../../../test/e2e/ownNodes.js';
import { type BadDay, differs, pay } from './day.js';

const VALIDATORS = ['v1', 'v2', 'v3', 'v4'];
const ALL = ['centre', 'standby', ...VALIDATORS];
const TIMES = 4;

function lockIn(dataDir: string): LockRecord | undefined {
  const locks = new LockFile(openFileDevice(join(dataDir, LOCK_FILE)));
  const { newest } = locks;
  locks.close();
  return newest;
}

async function untilLocked(folders: readonly string[]): Promise<void> {
  const stop = new AbortController();
  const { signal } = stop;
  await new Promise<void>((resolve) => {
    for (const folder of folders)
      watch(join(folder, LOCK_FILE), { signal }, () => {
        if ((lockIn(folder)?.round ?? 0) > 0) resolve();
      });
  });
  stop.abort();
}

async function tipIn(dataDir: string): Promise<Sight> {
  const store = new BlockStore(await openLevel(join(dataDir, 'store')), fatal);
  const tip = store.tip();
  await store.close();
  return { height: tip?.height ?? 0n, hash: toHex(tip?.hash ?? new Uint8Array(0)) };
}

/** What is on the disks of the dead: the newest final block, and rounds of locks above it. */
async function leftIn(folders: readonly string[]) {
  const tips = await Promise.all(folders.map(tipIn));
  const tip = tips.reduce((a, b) => (b.height > a.height ? b : a));
  const locks = folders.map(lockIn).filter((lock) => lock !== undefined);
  const rounds = locks.filter(({ height }) => height > tip.height).map(({ round }) => round);
  return { tip, rounds };
}

async function run(nodes: OwnNodes): Promise<string> {
  await nodes.found({ centres: ['centre', 'standby'], validators: VALIDATORS, homes: 2, rate: 60 });
  const folders = VALIDATORS.map((name) => nodes.file(name, 'data'));
  const deaths = [];
  for (let i = 0; i < TIMES; i++) {
    nodes.startAll(ALL, 'losesVotes');
    // The first start makes the files.
    if (i === 0) await nodes.reach(1n);
    await untilLocked(folders);
    await Promise.all(ALL.map((name) => nodes.stop(name, 'SIGKILL')));
    deaths.push(await leftIn(folders));
  }
  nodes.startAll(ALL);
  await nodes.reach(1n);
  await pay(nodes, 'v1');
  const { height } = await nodes.sight('v1');
  await nodes.reach(height);
  for (const { tip } of deaths)
    for (const name of ALL) {
      const { hash } = await nodes.client(name).call('chain_header', { height: `${tip.height}` });
      if (hash !== tip.hash) differs(`${name} has another block ${tip.height} than was final`);
    }
  const locked = deaths.filter(({ rounds }) => rounds.length > 0);
  if (locked.length === 0) differs('nobody had a lock: this run has shown nothing');
  const mixed = locked.filter(({ rounds }) => new Set(rounds).size > 1);
  return (
    `killed ${TIMES} times, ${locked.length} times with locks, ${mixed.length} times of several ` +
    `rounds; every final block is still there, and payments go on`
  );
}

export const allKilled: BadDay = {
  rule: 'consensus 3.5a, 3.6e, 3.6f',
  promises: 'a network whose processes all died goes on with its locks',
  run,
};
