// Copies the history of a chain whose first blocks have expired (consensus 8.2l). Nothing can be
// executed without them, so headers are verified by their certificates and hashes, and the
// transactions and receipts that have not expired by the roots in their headers.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  bin,
  encode,
  list,
  optional,
  record,
  tryDecode,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { hash as hashField } from '../../../core/src/fields.js';
import { isSetOf } from '../../../state/src/draw.js';
import { fitsHeader, decodeBlock, decodeReceipts } from '../../../core/src/block.js';
import { listTxIds } from '../store/parts.js';
import type { EarlierBlock, EarlierHeader } from '../store/earlier.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { type FirstTotal, TotalLines, forEachTotal } from '../query/totalLines.js';
import type { Hash } from '../../../core/src/hash.js';
import { type Header, decodeHeader, headerHash } from '../../../core/src/header.js';
import type { HistoryRecord } from './records.js';
import type { KvWrite } from '../store/kv.js';
import { NO_PEAKS, appendPeak } from '../../../core/src/merkle.js';
import { type ReplayNeeds, deleteScratch, isDayLater, locateScratch } from './replay.js';
import { SPACE } from '../store/keys.js';
import type { SourceNeeds } from './sources.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { TxIndex } from '../store/txIndex.js';
import { commitRefusal } from '../engine/validate.js';
import { copyEarlierTotals } from './earlierTotals.js';
import { createSetEntry, decodeSet } from '../engine/pastSets.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import { equalBytes, keyText, toHex } from '../../../core/src/bytes.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import { BUNDLE_LIMITS } from '../store/archiving.js';
import { findOwnExpiry } from '../ownRetention.js';
import { isCompact } from '../store/formats.js';
import { listFirstValidators } from '../snapshot/setChanges.js';
import { listRootWrites } from '../query/history.js';
import { makeDirectory, replaceFile } from '../../../platform/src/directory.js';
import { receiptRootOf } from '../../../core/src/receipt.js';
import { sameSet } from '../../../core/src/validators.js';
import { showLine } from '../../../rpc/src/methods/show.js';
import { readTextFile } from '../../../platform/src/textFile.js';

const LIMITS = { maxBytes: 2 ** 20 };
/** Where a restart resumes: after the last stored header whose block has expired. */
const positionField = record('copied headers', {
  header: optional(bin({ maxLength: LIMITS.maxBytes })),
  validators: optional(bin({ maxLength: LIMITS.maxBytes })),
  /** Of all headers before that one. */
  peaks: record('peaks', { count: u64, roots: list(hashField, 64) }),
});
type Position = ValueOf<typeof positionField>;
const START: Position = { header: undefined, validators: undefined, peaks: NO_PEAKS };

const locatePosition = (dataDir: string): string => join(locateScratch(dataDir), 'position');
export const isCopyBegun = (dataDir: string): boolean => existsSync(locatePosition(dataDir));
const findHeight = ({ header, peaks }: Position): bigint => (header ? peaks.count + 1n : 0n);

export class HistoryCopy {
  /** A peer had a header, but not the content that this node would keep. */
  hasMissedContent = false;
  /** The content may begin later, because all peers lack it. */
  acceptsLess = false;
  readonly #needs: ReplayNeeds & SourceNeeds;
  readonly #signal: AbortSignal;
  readonly #txIndex: TxIndex;
  readonly #totals: TotalLines;
  readonly #headers: EarlierHeader[] = [];
  readonly #blocks: EarlierBlock[] = [];
  /** By account and market. */
  readonly #firstTotals = new Map<string, FirstTotal>();
  #bundleBytes = 0;
  #position: Position;
  /** From this block on, every block needs its content. */
  #contentFrom: Header | undefined;

  private constructor(needs: ReplayNeeds & SourceNeeds, signal: AbortSignal, position: Position) {
    this.#needs = needs;
    this.#signal = signal;
    this.#position = position;
    this.#txIndex = new TxIndex({ get: () => undefined }, 0n, needs.historyLimits?.txRuns);
    this.#totals = new TotalLines(needs.store);
  }

  /** Deletes all that an earlier attempt has stored beyond headers: it may have expired since. */
  static async open(needs: ReplayNeeds & SourceNeeds, signal: AbortSignal): Promise<HistoryCopy> {
    const { dataDir, store } = needs;
    const saved =
      isCopyBegun(dataDir) &&
      tryDecode(positionField, Buffer.from(readTextFile(locatePosition(dataDir)), 'hex'), LIMITS);
    const position = saved && findHeight(saved) < store.earlier.mark.end ? saved : START;
    if (position === START) await deleteScratch(dataDir);
    await store.earlier.discardFrom(findHeight(position) + 1n, signal);
    return new HistoryCopy(needs, signal, position);
  }

  get height(): bigint {
    return findHeight(this.#position);
  }

  /** The content of older blocks is not wanted. */
  findSinceMs(): bigint {
    return this.#contentFrom === undefined ? findOwnExpiry(this.#needs).beforeMs : 0n;
  }

  /** Returns a code if the sender is at fault. Throws HISTORY_MISMATCH if validators are. */
  async append(sent: HistoryRecord, sinceMs: bigint): Promise<ErrorCode | undefined> {
    const { store, genesis, historyLimits } = this.#needs;
    const [head, hash] = [decodeHeader(sent.header), headerHash(sent.header)];
    if (head?.height !== this.height + 1n) return 'BAD_BLOCK';
    const refusal = this.#checkHeader(head, sent);
    if (refusal !== undefined) return refusal;
    const { height } = head;
    const { header: parent, peaks, validators } = this.#position;
    const indexWrites = [
      ...(sent.validators ? [createSetEntry(height, sent.validators)] : []),
      ...(parent ? listRootWrites(height - 1n, peaks, head.parentHash) : []),
    ];
    if (height === store.tip()?.base) return this.#finish(head, hash, indexWrites);
    const earlier = {
      height,
      hash,
      indexWrites,
      header: sent.header,
      certificateBytes: sent.certificate,
    };
    // The receipts of an annulled block differ from its header, so nothing could verify them.
    const isWanted = head.time >= sinceMs && height > (genesis.annulled?.at(-1)?.lastHeight ?? 0n);
    if (isWanted && sent.content !== undefined) {
      if (!(await this.#addContent(earlier, sent.content))) return 'BAD_BLOCK';
    } else if (this.#contentFrom !== undefined || (isWanted && !this.acceptsLess)) {
      this.hasMissedContent = true;
      return 'HISTORY_PRUNED';
    } else this.#headers.push(earlier);
    this.#position = {
      header: sent.header,
      validators: sent.validators ?? validators,
      peaks: parent ? appendPeak(peaks, head.parentHash) : peaks,
    };
    const count = this.#headers.length + this.#blocks.length;
    if (
      count >= (historyLimits?.bundleBlocks ?? BUNDLE_LIMITS.blocks) ||
      this.#bundleBytes > BUNDLE_LIMITS.bytes
    )
      await this.#storeBundle();
    return undefined;
  }

  #checkHeader(head: Header, sent: HistoryRecord): ErrorCode | undefined {
    const { genesis, backend } = this.#needs;
    const { header, validators: before } = this.#position;
    const parent = header && decodeHeader(header);
    const bytes = sent.validators ?? before;
    const validators = bytes && decodeSet(bytes);
    const known = (before && decodeSet(before)) ?? listFirstValidators(genesis);
    const set = validators ?? known;
    // Release 0.1.0 stored no sets, and a repair may have changed the credits of an annulled block.
    const mayLack =
      sent.validators === undefined && (head.version === 1 || findAnnulment(genesis, head.height));
    if (!mayLack && !(validators && isSetOf(head, validators))) return 'SET_MISMATCH';
    if (!sameSet(set, known) && !(parent && equalBytes(parent.nextSetRoot, head.setRoot)))
      return 'SET_MISMATCH';
    const certificate = decodeCertificate(sent.certificate);
    if (certificate === undefined) return 'BAD_CERTIFICATE';
    const refusal = commitRefusal(certificate, {
      set,
      chainId: genesis.chainId,
      height: head.height,
      blockHash: headerHash(sent.header),
      verify: (key, signed, signature) => backend.verify(key, signed, signature),
    });
    if (refusal === undefined && header && !equalBytes(headerHash(header), head.parentHash))
      throw new ProtocolError('HISTORY_MISMATCH', `block ${head.height}: it has another parent`);
    return refusal;
  }

  /** Returns whether the content is that of the header. */
  async #addContent(
    earlier: EarlierHeader,
    content: NonNullable<HistoryRecord['content']>,
  ): Promise<boolean> {
    const [block, receipts] = [decodeBlock(content.block), decodeReceipts(content.receipts)];
    if (!block || !receipts || !equalBytes(block.hash, earlier.hash) || !fitsHeader(block))
      return false;
    if (!equalBytes(receiptRootOf(receipts), block.head.receiptRoot)) return false;
    if (this.#contentFrom === undefined || isDayLater(this.#blocks[0], block.head))
      await this.#storeBundle();
    this.#contentFrom ??= block.head;
    forEachTotal(receipts, ({ account, market, period }, receipt, line) => {
      if (this.#firstTotals.has(account + market)) return;
      const { number } = showLine(receipts[receipt]?.lines[line] as Uint8Array).fields;
      this.#firstTotals.set(account + market, { period: BigInt(period), number: number as bigint });
    });
    const txIds = listTxIds(content.block);
    const indexed = isCompact(block.header)
      ? this.#txIndex.prepare(earlier.height, txIds)
      : undefined;
    indexed?.finish();
    this.#bundleBytes += content.block.length + content.receipts.length;
    this.#blocks.push({
      txIds,
      stateRoot: block.head.stateRoot,
      blockBytes: content.block,
      receiptsBytes: content.receipts,
      txPages: indexed?.writes.filter(({ key }) => key[0] === SPACE.txPage) ?? [],
      ...earlier,
      indexWrites: [...earlier.indexWrites, ...this.#totals.notesOf(block.head, receipts)],
    });
    return true;
  }

  async #storeBundle(): Promise<void> {
    const { store, dataDir } = this.#needs;
    this.#bundleBytes = 0;
    if (this.#blocks.length > 0) await store.earlier.add(this.#blocks.splice(0));
    if (this.#headers.length === 0) return;
    await store.earlier.addHeaders(this.#headers.splice(0));
    makeDirectory(locateScratch(dataDir));
    replaceFile(locatePosition(dataDir), toHex(encode(positionField, this.#position)));
  }

  /** Returns false if no peer answers. */
  async #copyPausedTotals(trusted: Header): Promise<boolean> {
    const { executor } = this.#needs;
    const { time } = this.#contentFrom ?? trusted;
    for (const { key, value } of executor.world().entries(TOTALS)) {
      this.#signal.throwIfAborted();
      const next = this.#firstTotals.get(keyText(key.account) + key.market) ??
        (await this.#totals.findFirst(key)) ?? {
          period: value.period + 1n,
          number: value.number + 1n,
        };
      const periodMs =
        executor.at.chain.markets.find(({ id }) => id === key.market)?.periodMs ?? 0n;
      if (next.number <= 1n || (next.number <= value.number && next.period * periodMs < time))
        continue;
      if (!(await copyEarlierTotals(this.#needs, { next, trusted, ...key }))) return false;
    }
    return true;
  }

  async #finish(
    head: Header,
    hash: Hash,
    indexWrites: readonly KvWrite[],
  ): Promise<ErrorCode | undefined> {
    const [{ store }, base] = [this.#needs, head.height];
    if (store.heightOf(hash) !== base)
      throw new ProtocolError('HISTORY_MISMATCH', `block ${base}: the snapshot has another one`);
    await this.#storeBundle();
    if (!(await this.#copyPausedTotals(head))) return 'HISTORY_PRUNED';
    const [txRuns, receiptsFrom] = [this.#txIndex.close(base), this.#contentFrom?.height ?? base];
    await store.earlier.adopt(
      { indexWrites, txRuns, receiptsFrom, correctIndex: () => [] },
      this.#signal,
    );
    return undefined;
  }
}
