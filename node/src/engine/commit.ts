// A final block goes to disk in one synced batch, then becomes the tip, then is told of (D13, D15).
import { encodeReceipts } from '../../../core/src/block.js';
import type { Block } from '../../../core/src/block.js';
import { concatBytes, keyText } from '../../../core/src/bytes.js';
import { present } from '../../../core/src/assert.js';
import { type Certificate, encodeCertificate } from '../../../core/src/vote.js';
import type { LeafWrite } from '../../../state/src/world.js';
import { BillIndex } from '../billIndex/billIndex.js';
import type { Executor } from './executor.js';
import { Forgotten } from '../query/forgotten.js';
import { HeaderHistory } from '../query/history.js';
import type { Mempool } from '../mempool/mempool.js';
import { dropOldSignatures } from '../mempool/replacedKeys.js';
import { PastSets } from './pastSets.js';
import type { Counters, NodeClock } from '../ports.js';
import type { ReleaseGate } from './releaseGate.js';
import type { BlockStore } from '../store/store.js';
import { TotalLines } from '../query/totalLines.js';
import type { FinalBlock } from '../../../rpc/src/methods/view.js';

export interface CommitNeeds {
  readonly executor: Executor;
  readonly store: BlockStore;
  readonly mempool: Mempool;
  readonly clock: NodeClock;
  readonly counters: Pick<Counters, 'finalBlock' | 'diskWrite'>;
  /** Leaves of genesis: they go to disk with block 1, which empties the list. */
  readonly genesisWrites: LeafWrite[];
  /** Called with a block's time before the block is stored. */
  readonly beforeBlock?: (timeMs: bigint) => Promise<void> | undefined;
  /** Absent without continuous backups. */
  readonly gate?: ReleaseGate | undefined;
}

export class Committer {
  readonly #needs: CommitNeeds;
  readonly #listeners = new Set<(final: FinalBlock) => void>();
  readonly pastSets: PastSets;
  readonly forgotten: Forgotten;
  readonly bills: BillIndex;
  readonly history: HeaderHistory;
  readonly totalLines: TotalLines;
  #confirmedHeight = 0n;
  /** Encoded commit certificate of the tip; none before block 1. */
  tipCertificate: Uint8Array;

  constructor(needs: CommitNeeds) {
    this.#needs = needs;
    this.pastSets = new PastSets(needs.store);
    this.forgotten = new Forgotten(needs.store);
    this.bills = new BillIndex(needs.store);
    this.history = new HeaderHistory(needs.store, this.bills);
    this.totalLines = new TotalLines(needs.store, this.bills);
    const { height } = needs.executor.at.parent;
    this.#confirmedHeight = height;
    this.tipCertificate = needs.store.certificate(height) ?? new Uint8Array(0);
  }

  get confirmedHeight(): bigint {
    const tip = this.#needs.executor.at.parent.height;
    return this.#confirmedHeight > tip ? this.#confirmedHeight : tip;
  }

  onFinal(listener: (final: FinalBlock) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** A committee certificate was seen: kept beside the block, proves nothing but "confirmed". */
  confirmed(certificate: Certificate): undefined {
    const { height } = certificate;
    if (height > this.#confirmedHeight) this.#confirmedHeight = height;
    const bytes = encodeCertificate(certificate);
    // A failed write has already told the store's owner to stop.
    void this.#needs.store.setCommitteeCertificate(height, bytes).catch(() => undefined);
    return undefined;
  }

  /** What can no longer stand in a block leaves the mempool, and the journal with it. */
  expire(): void {
    const { store, mempool, clock } = this.#needs;
    mempool.expire(clock.chainNowMs());
    // A failed write has already told the store's owner to stop.
    void store.giveUpTxs(mempool.takeGivenUp()).catch(() => undefined);
  }

  /** Resolves when the blocks that were committed with `mayDefer` are durable. */
  flush(): Promise<void> {
    return this.#needs.store.flush();
  }

  /** `mayDefer`: more blocks follow at once, and the caller signs nothing before `flush`. */
  async commit(block: Block, certificate: Certificate, mayDefer = false): Promise<void> {
    const { executor, store, mempool, clock, counters, genesisWrites, gate } = this.#needs;
    const isDeferred = mayDefer && gate?.isClosed(block.head.height) !== true;
    const executed = present(executor.outcomeOf(block.hash), 'a final block was executed');
    const certificateBytes = encodeCertificate(certificate);
    const preparing = this.#needs.beforeBlock?.(block.head.time);
    if (preparing !== undefined) await preparing;
    // The backup reads deferred blocks from the store, and may be only one block ahead of the disk.
    if (!isDeferred && store.hasDeferred()) await store.flush();
    if (!isDeferred && gate !== undefined) await gate.release(block, certificateBytes);
    const started = clock.monotonicMs();
    const writes =
      block.head.height === 1n
        ? overlaid(genesisWrites.splice(0), executed.writes)
        : executed.writes;
    const { height, time: timeMs } = block.head;
    const rows = store.sheets.prepare(executor.at.base.sheets, executed.sheets, { height, timeMs });
    await store.commitBlock({
      isDeferred,
      sheetWrites: rows.writes,
      height: block.head.height,
      hash: block.hash,
      stateRoot: block.head.stateRoot,
      blockBytes: block.bytes,
      certificateBytes,
      receiptsBytes: encodeReceipts(executed.receipts),
      stateWrites: writes.map(({ kind, key, value }) => {
        const name = concatBytes(Uint8Array.of(kind), key);
        return value === undefined ? { key: name } : { key: name, value };
      }) as never,
      txIds: executed.txs.map((tx) => tx.id),
      indexWrites: [
        ...this.pastSets.writesAfter(executor.at),
        ...this.forgotten.notesOf(executed.writes),
        ...this.history.writesAfter(executor.at),
        ...this.totalLines.notesOf(block.head, executed.receipts),
      ],
    });
    if (!isDeferred) counters.diskWrite(clock.monotonicMs() - started);
    rows.finish();
    executor.advance(block.hash, certificateBytes);
    this.tipCertificate = certificateBytes;
    for (const tx of executed.txs) mempool.remove(tx.id);
    dropOldSignatures(mempool, executor.world(), executed.txs);
    mempool.forgetGuests();
    const facts = { txs: executed.txs.length, round: certificate.round, bytes: block.bytes.length };
    counters.finalBlock(facts);
    for (const tell of this.#listeners)
      tell({ block, txs: executed.txs, receipts: executed.receipts, certificate });
  }
}

function overlaid(first: readonly LeafWrite[], then: readonly LeafWrite[]): readonly LeafWrite[] {
  const byKey = new Map<string, LeafWrite>();
  for (const write of [...first, ...then]) byKey.set(`${write.kind}/${keyText(write.key)}`, write);
  return [...byKey.values()];
}
