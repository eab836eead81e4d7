// Executes the blocks of a store again, into a new store, under a genesis file that annuls some of
// them (consensus 5.4b). The old store is only read.
import { findAnnulment } from '../../../core/src/annulment.js';
import { decodeBlock } from '../../../core/src/block.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import { sameSet } from '../../../core/src/validators.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { type HeightContext, nextHeight } from '../engine/height.js';
import { openOfflineEngine } from '../engine/offline.js';
import { withStore } from '../store/stopped.js';
import type { BlockStore } from '../store/store.js';

/** A transaction of an annulled block. */
export interface RepeatedTx {
  readonly id: string;
  readonly kind: string;
  /** `OK`, or why it has no effect any more. */
  readonly code: string;
}

export interface Rebuilding {
  readonly genesis: Genesis;
  /** That of the old store. */
  readonly dataDir: string;
  /** The folder in which the new store is made, or has begun as a copy. */
  readonly target: string;
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

async function readFinal(store: BlockStore, height: bigint) {
  const stored = await store.archive.read(() => [store.block(height), store.certificate(height)]);
  const [block, certificate] = [
    stored[0] && decodeBlock(stored[0]),
    stored[1] && decodeCertificate(stored[1]),
  ];
  if (block !== undefined && certificate !== undefined) return { block, certificate };
  throw new ProtocolError('STORE_DAMAGED', `block ${height} is unreadable: restore a backup`);
}

/** Light clients would need the header of a change, and never accept its date. */
function checkSameValidators({ height, set, setAfter }: HeightContext): void {
  if (sameSet(set, setAfter)) return;
  throw new ProtocolError(
    'NOT_SUPPORTED',
    `the validators changed at block ${height}, which is dated in the future, so nothing was ` +
      'changed: wait for that date, or set up a new community',
  );
}

/** Returns the transactions of the newest annulment. Throws NOT_SUPPORTED, STORE_DAMAGED. */
export function rebuildStore(old: BlockStore, given: Rebuilding): Promise<RepeatedTx[]> {
  const { genesis, dataDir, target, onProgress } = given;
  return withStore(target, async (store) => {
    const { executor, committer, append } = await openOfflineEngine(store, genesis, { dataDir });
    await store.dropJournal((await store.readJournal()).map(({ id }) => id));
    const repeated: RepeatedTx[] = [];
    const first = genesis.annulled?.at(-1)?.firstHeight ?? 0n;
    committer.onFinal(({ block, txs, receipts }) => {
      if (block.head.height < first) return;
      for (const [i, { id, kind }] of txs.entries())
        repeated.push({ id: toHex(id), kind, code: receipts[i]?.code ?? '' });
    });
    const tip = old.tip()?.height ?? 0n;
    for (let height = executor.at.parent.height + 1n; height <= tip; height++) {
      const { block, certificate } = await readFinal(old, height);
      if (findAnnulment(genesis, height)) checkSameValidators(nextHeight(executor.at));
      const refusal = await append(block, certificate);
      if (refusal !== undefined)
        throw new ProtocolError(
          'STORE_DAMAGED',
          `block ${height} cannot be executed again (${refusal}), so nothing was changed: ` +
            'restore the newest backup, and repair that',
        );
      onProgress?.(Number(height), Number(tip));
    }
    // The next start books each waiting transaction, or gives it a code.
    await store.journalTxs(await old.readJournal(), true);
    return repeated;
  });
}
