// Repairs a stopped node whose chain is ahead of the clock (decision 0058). The new
// store is made beside the old one. Replacing the genesis file is the point of no return: before it
// nothing has changed, and after it the old store no longer starts, and a repeat finishes the rest.
import { copyFileSync, existsSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type Annulment, findAnnulment } from '../../../core/src/annulment.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { restartBackups } from '../backup/state.js';
import { createNodeClock } from '../clock.js';
import type { NodeOptions } from '../config.js';
import { makeDirectory, replaceFile, syncDirectory } from '../../../platform/src/directory.js';
import { giveTo, ownerOf } from '../process/owner.js';
import { readGenesisFile } from '../process/process.js';
import { STORE_DIR } from '../store/storeDir.js';
import { timeOf } from '../store/prune.js';
import { hasStore, withStore } from '../store/stopped.js';
import type { BlockStore } from '../store/store.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { planAnnulment, findRepairStart } from './plan.js';
import { type Rebuilding, type RepeatedTx, rebuildStore } from './rebuild.js';
import { restoreJumpCopy } from './jumpCopies.js';

const GENESIS = 'genesis.json';

export interface Repaired {
  readonly annulment: Annulment;
  /** Empty if an interrupted repair was only finished. */
  readonly transactions: readonly RepeatedTx[];
  /** The folder with the old store and genesis file; undefined if the store was not affected. */
  readonly oldFolder: string | undefined;
}

export interface RepairWish extends Pick<Rebuilding, 'onProgress'> {
  /** That which another node has made; by default, that of the blocks dated in the future. */
  readonly annulment?: Annulment | undefined;
}

const locate = ({ dataDir, genesis }: NodeOptions) => ({
  genesis: genesis ?? join(dataDir, GENESIS),
  work: join(dataDir, 'repair'),
});

const locateOld = ({ dataDir }: NodeOptions, { lastHeight }: Annulment): string =>
  join(dataDir, `before-repair-${lastHeight}`);

function planNew(store: BlockStore, genesis: Genesis, dataDir: string): Annulment | undefined {
  const nowMs = createNodeClock(genesis).chainNowMs();
  return planAnnulment(store, { genesis, dataDir, nowMs });
}

/** Changes nothing. Throws STORE_LOCKED while the node runs, and as `planAnnulment`. */
export function previewRepair(options: NodeOptions): Promise<Annulment | undefined> {
  const genesis = readGenesisFile(locate(options).genesis);
  return withStore(options.dataDir, async (store) => planNew(store, genesis, options.dataDir));
}

function addAnnulment(text: string, annulment: Annulment): string {
  const json = JSON.parse(text) as { annulled?: Record<keyof Annulment, number>[] };
  const entry = {
    firstHeight: Number(annulment.firstHeight),
    lastHeight: Number(annulment.lastHeight),
    timeMs: Number(annulment.timeMs),
  };
  const known = json.annulled ?? [];
  const isKnown = known.some((one) => JSON.stringify(one) === JSON.stringify(entry));
  return isKnown ? text : `${JSON.stringify({ ...json, annulled: [...known, entry] }, null, 2)}\n`;
}

/** Root's new file must stay readable for the node's own user. */
function replaceGenesis(file: string, text: string): void {
  const owner = statSync(file);
  replaceFile(file, text);
  giveTo(owner, file);
}

/** Every step can be repeated. */
function swapStores(options: NodeOptions, annulment: Annulment): string {
  const { dataDir } = options;
  const [{ work }, old] = [locate(options), locateOld(options, annulment)];
  const [made, current, kept] = [work, dataDir, old].map((dir) => join(dir, STORE_DIR)) as [
    string,
    string,
    string,
  ];
  if (existsSync(made)) {
    // A start between the two renames has made an empty store.
    if (existsSync(kept)) rmSync(current, { recursive: true, force: true });
    else renameSync(current, kept);
    syncDirectory(old);
    renameSync(made, current);
  }
  restartBackups(dataDir);
  syncDirectory(dataDir);
  rmSync(work, { recursive: true, force: true });
  giveTo(ownerOf(dataDir), dataDir);
  return old;
}

/** The annulment of a repair that was interrupted after its point of no return. */
function findInterrupted(options: NodeOptions): Annulment | undefined {
  const { genesis, work } = locate(options);
  const made = join(work, GENESIS);
  const isPast = existsSync(made) && readTextFile(made) === readTextFile(genesis);
  return isPast ? readGenesisFile(genesis).annulled?.at(-1) : undefined;
}

/** Returns undefined if there is nothing to repair. */
async function prepare(store: BlockStore, options: NodeOptions, wish: RepairWish) {
  const { dataDir } = options;
  const { genesis: file, work } = locate(options);
  const [before, tip] = [readGenesisFile(file), store.tip()?.height ?? 0n];
  // With an annulled block as the newest, the store may be an old one beside a new genesis file.
  const annulment = wish.annulment ?? findAnnulment(before, tip) ?? planNew(store, before, dataDir);
  if (annulment === undefined) return undefined;
  const text = addAnnulment(readTextFile(file), annulment);
  const genesis = readGenesis(JSON.parse(text));
  const last = annulment.lastHeight;
  // Only a repaired store has a block that is dated before its parent.
  const isDone =
    tip > last && (findAnnulment(before, last) || timeOf(store, last + 1n) < timeOf(store, last));
  if (tip < annulment.firstHeight || isDone) {
    replaceGenesis(file, text);
    return { annulment, transactions: undefined };
  }
  if (tip > last)
    throw new ProtocolError('CONFLICT', `this node has block ${tip}, which that code leaves out`);
  const start = findRepairStart(store, dataDir, annulment.firstHeight);
  rmSync(work, { recursive: true, force: true });
  if (start > 0n) restoreJumpCopy(dataDir, start, work);
  const { onProgress } = wish;
  const transactions = await rebuildStore(store, { genesis, dataDir, target: work, onProgress });
  const old = locateOld(options, annulment);
  makeDirectory(old);
  if (!existsSync(join(old, GENESIS))) copyFileSync(file, join(old, GENESIS));
  replaceFile(join(work, GENESIS), text);
  replaceGenesis(file, text);
  return { annulment, transactions };
}

/**
 * Returns undefined if no block is in the future. Throws STORE_LOCKED while the node runs,
 * STORE_WRITE, STORE_DAMAGED, CONFLICT, GENESIS, and as `planAnnulment`.
 */
export async function repairChain(
  options: NodeOptions,
  wish: RepairWish = {},
): Promise<Repaired | undefined> {
  const { dataDir } = options;
  const interrupted = findInterrupted(options);
  if (interrupted !== undefined) {
    // Opening the store shows that no node is using it.
    if (hasStore(dataDir)) await withStore(dataDir, async () => undefined);
    const oldFolder = swapStores(options, interrupted);
    return { annulment: interrupted, transactions: [], oldFolder };
  }
  const prepared = await withStore(dataDir, (store) => prepare(store, options, wish));
  if (prepared === undefined) return undefined;
  const { annulment, transactions } = prepared;
  const oldFolder = transactions && swapStores(options, annulment);
  return { annulment, transactions: transactions ?? [], oldFolder };
}
