// Compares the stored leaves with the state in memory, while blocks go on, and writes those again
// that differ (reliability D17, D31). Only a start reads them, and would then fail. Each round also
// verifies LevelDB's tables.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { concatBytes, equalBytes, keyBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import { treePath } from '../../../core/src/treeProof.js';
import { verifyTreeProof } from '../../../light/src/leaf.js';
import { keysIn } from '../../../state/src/keyList.js';
import type { StateAt } from '../../../state/src/transition.js';
import { proveTree } from '../../../state/src/tree/prove.js';
import { findLeaf, rootOf } from '../../../state/src/tree/tree.js';
import type { Timers } from '../ports.js';
import type { KvWrite } from './kv.js';
import type { BlockStore } from './store.js';
import { STORE_DIR } from './storeDir.js';
import { describeTables, listDamagedTables } from './tables.js';

const LEAVES_AT_ONCE = 256;
const PAUSE_MS = 10;
/** After each table of 8 MiB, so that the disk stays free for blocks. */
const TABLE_MS = 100;

/** It is there from a start until the tables are verified, or the node is stopped. */
export const locateUncheckedMark = (dataDir: string): string => join(dataDir, 'tables-unchecked');

export interface StateWatchNeeds {
  readonly store: Pick<BlockStore, 'records' | 'tip'>;
  readonly executor: { readonly at: StateAt };
  readonly timers: Timers;
  readonly dataDir: string;
  readonly onRepaired: (leaves: number) => void;
  readonly onDamage: (error: ProtocolError) => void;
}

/** The key has the table's kind as its first byte. */
const locate = (key: Uint8Array) => treePath(key[0] ?? 0, key.subarray(1));

function* listKeys({ base }: StateAt): Generator<Uint8Array> {
  for (const { table, keys } of base.allKeys())
    for (const text of keysIn(keys())) yield concatBytes(Uint8Array.of(table.kind), keyBytes(text));
}

/** Memory can be damaged too, so a leaf is written only if it leads to the state's root. */
function proveLeaf({ tree }: StateAt, key: Uint8Array): KvWrite {
  const value = findLeaf(tree, locate(key))?.value;
  const claim = { root: rootOf(tree), kind: key[0] ?? 0, key: key.subarray(1), value };
  if (verifyTreeProof(claim, proveTree(tree, locate(key)))) return { key, value };
  throw new ProtocolError('STORE_DAMAGED', 'the state in memory does not match its root');
}

export class StateWatch {
  readonly #needs: StateWatchNeeds;
  readonly #stopping = new AbortController();
  #cancel: (() => void) | undefined;
  #work: Promise<void> = Promise.resolve();

  constructor(needs: StateWatchNeeds) {
    this.#needs = needs;
  }

  /** A start that has read all leaves needs them compared only after a day. */
  start({ hasReadLeaves }: { readonly hasReadLeaves: boolean }): void {
    void this.check({ skipsLeaves: hasReadLeaves }).then(() => this.#unmark());
    this.#schedule();
  }

  #unmark(): void {
    rmSync(locateUncheckedMark(this.#needs.dataDir), { force: true });
  }

  #schedule(): void {
    this.#cancel = this.#needs.timers.after(DAY_MS, () => {
      void this.check();
      this.#schedule();
    });
  }

  /** When it resolves, the store may be closed. */
  async stop(): Promise<void> {
    this.#cancel?.();
    this.#stopping.abort();
    await this.#work;
  }

  /** Runs a round, after the one under way. Replacing LevelDB's log repairs any damage to it. */
  check({ replacesLog = false, skipsLeaves = false } = {}): Promise<void> {
    this.#work = this.#work
      .then(() => (replacesLog ? this.#needs.store.records.replaceLog() : undefined))
      .then(() => this.#repair(skipsLeaves))
      .catch((error) => this.#giveUp(error));
    return this.#work;
  }

  #giveUp(error: Error): void {
    if (error instanceof ProtocolError) {
      // A failed write has already stopped the node.
      if (error.code === 'STORE_DAMAGED') this.#needs.onDamage(error);
    } else if (error.name !== 'AbortError') throw error;
  }

  async #checkTables(): Promise<boolean> {
    const { dataDir, onDamage } = this.#needs;
    const tables = await listDamagedTables(join(dataDir, STORE_DIR), () => this.#pause(TABLE_MS));
    if (tables.length > 0) onDamage(new ProtocolError('STORE_DAMAGED', describeTables(tables)));
    return tables.length === 0;
  }

  async #repair(skipsLeaves: boolean): Promise<void> {
    const { store, onRepaired } = this.#needs;
    // This comes first, so that the damage is on record if reading it ends the process.
    const areTablesSound = await this.#checkTables();
    // The leaves of the genesis state are stored with block 1.
    if ((skipsLeaves && areTablesSound) || store.tip() === undefined) return;
    const repaired = await this.#compare();
    if (repaired === 0) return;
    if (!areTablesSound) await store.records.rewriteState();
    if ((await this.#compare()) > 0)
      throw new ProtocolError('STORE_DAMAGED', 'the stored state stays wrong after its repair');
    if (await this.#checkTables()) onRepaired(repaired);
  }

  #findValue(key: Uint8Array): Uint8Array | undefined {
    return findLeaf(this.#needs.executor.at.tree, locate(key))?.value;
  }

  #isStored(key: Uint8Array): boolean {
    return this.#needs.store.records.hasLeaf(key, this.#findValue(key));
  }

  #pause(ms = PAUSE_MS): Promise<void> {
    return sleep(ms, undefined, { signal: this.#stopping.signal });
  }

  /** Returns how many leaves it has written. */
  async #compare(): Promise<number> {
    const { store, executor } = this.#needs;
    let repaired = 0;
    for (let from: Uint8Array | undefined = new Uint8Array(0); from !== undefined;) {
      await this.#pause();
      const leaves = await store.records.listLeaves(from, LEAVES_AT_ONCE);
      for (const { key, value } of leaves) {
        const wanted = this.#findValue(key);
        if (value !== undefined && wanted !== undefined && equalBytes(value, wanted)) continue;
        repaired += await this.#rewrite(key, value === undefined);
      }
      const last: Uint8Array | undefined = leaves[LEAVES_AT_ONCE - 1]?.key;
      from = last && concatBytes(last, Uint8Array.of(0));
    }
    // Only this direction finds a leaf that is missing.
    let count = 0;
    for (const key of listKeys(executor.at)) {
      if (!this.#isStored(key)) repaired += await this.#rewrite(key, false);
      if (++count % LEAVES_AT_ONCE === 0) await this.#pause();
    }
    return repaired;
  }

  /** A leaf also differs while its block is being stored, so this looks again between blocks. */
  async #rewrite(key: Uint8Array, isUnreadable: boolean): Promise<number> {
    const { store, executor } = this.#needs;
    for (; ; await this.#pause()) {
      let writes: readonly KvWrite[] | undefined;
      await store.records.rewriteLeaves((height) => {
        if (height !== executor.at.parent.height) return [];
        writes = isUnreadable || !this.#isStored(key) ? [proveLeaf(executor.at, key)] : [];
        return writes;
      });
      if (writes !== undefined) return writes.length;
    }
  }
}
