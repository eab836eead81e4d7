// Deletes the transactions and receipts that the chain's retention has let expire, one bundle at a
// time (retention 4).
import { setImmediate as pause } from 'node:timers/promises';
import { largest } from '../../../core/src/amount.js';
import { keyBytes } from '../../../core/src/bytes.js';
import { present } from '../../../core/src/assert.js';
import { proveInBlock, type BlockEventProof } from '../../../core/src/eventProof.js';
import type { AccountId } from '../../../core/src/ids.js';
import { BILL_KINDS, isLineOf } from '../../../core/src/receipt.js';
import type { Chain } from '../../../state/src/chain.js';
import { listAccountErasure } from '../billIndex/accounts.js';
import { forEachTotal, TotalLines } from '../query/totalLines.js';
import { archiveSome } from './archiving.js';
import { pruneBelow, timeOf } from './prune.js';
import type { BlockStore } from './store.js';
import { decodeReceipts, type Receipt } from '../../../core/src/block.js';
import { showLine } from '../../../rpc/src/methods/show.js';
import { findAnnulment } from '../../../core/src/annulment.js';

type OfChain = Pick<Chain, 'chainId' | 'annulled'>;

export const findFirstKept = (store: BlockStore): bigint =>
  largest(store.retention.findFirst('bills'), store.tip()?.base ?? 1n);

/** The first height that is not older than `beforeMs`, and at most the newest. */
export async function findExpiryEnd(
  store: BlockStore,
  chain: OfChain,
  beforeMs: bigint,
): Promise<bigint> {
  const tip = store.tip()?.height ?? 0n;
  const isOld = async (height: bigint): Promise<boolean> =>
    height < tip &&
    (findAnnulment(chain, height)?.timeMs ??
      (await store.archive.read(() => timeOf(store, height)))) < beforeMs;
  // The end is usually a day away, so steps that grow and then shrink open few bundles.
  let [end, step] = [findFirstKept(store), 1n];
  for (; await isOld(end + step - 1n); step *= 2n) end += step;
  for (step /= 2n; step > 0n; step /= 2n) if (await isOld(end + step - 1n)) end += step;
  return end;
}

export async function readReceipts(store: BlockStore, height: bigint): Promise<readonly Receipt[]> {
  await pause();
  const bytes = await store.archive.read(() => store.receipts(height));
  return bytes ? present(decodeReceipts(bytes, true), 'stored receipts decode') : [];
}

interface Total {
  readonly account: AccountId;
  readonly market: string;
  readonly period: bigint;
  readonly height: bigint;
  readonly receipt: number;
  readonly line: number;
}

/** The proofs of a `total` event, and of the events that give its parts. */
export function proveTotal(
  store: BlockStore,
  receipts: readonly Receipt[],
  total: Total,
): readonly BlockEventProof[] {
  const { account, market, height, receipt: receiptIndex } = total;
  const all = present(receipts[receiptIndex], 'the receipt was read').lines;
  const { number } = showLine(all[total.line] as Uint8Array).fields;
  const lines = all.flatMap((bytes, index) => {
    const own = BILL_KINDS.some((kind) => isLineOf(bytes, kind, account)) && showLine(bytes).fields;
    return own && own.market === market && own.number === number ? [index] : [];
  });
  const header = present(store.header(height), 'a stored block has its header');
  return lines.flatMap(
    (lineIndex) => proveInBlock({ receipts, receiptIndex, lineIndex, header }) ?? [],
  );
}

function keepTotal(store: BlockStore, receipts: readonly Receipt[], total: Total): Promise<void> {
  const proofs = proveTotal(store, receipts, total);
  const place = { lines: proofs.map(({ lineIndex }) => lineIndex), ...total };
  return store.lastTotals.replace(total.account, total.market, { place, proofs });
}

/** Keeps each household's last totals of these blocks, unless the next period follows them. */
export async function keepLastTotals(store: BlockStore, first: bigint, end: bigint): Promise<void> {
  const [index, seen] = [new TotalLines(store), new Set<string>()];
  for (let height = end - 1n; height >= first; height--) {
    const receipts = await readReceipts(store, height);
    const last = new Map<string, Total>();
    forEachTotal(receipts, ({ account: text, market, period }, receipt, line) => {
      if (seen.has(text + market)) return;
      const account = keyBytes(text) as AccountId;
      last.set(text + market, { account, market, period: BigInt(period), height, receipt, line });
    });
    for (const [name, total] of last) {
      seen.add(name);
      if (await index.hasLine(total, total.period + 1n))
        await store.lastTotals.replace(total.account, total.market);
      else await keepTotal(store, receipts, total);
    }
  }
}

/** Deletes the next bundle if it lies below `end`, and returns whether it did. */
export async function expireBundle(
  store: BlockStore,
  { chainId }: OfChain,
  end: bigint,
): Promise<boolean> {
  const first = findFirstKept(store);
  if (first >= end) return false;
  if (first >= store.archive.end)
    await archiveSome(store, { keepMs: 0n, least: 0n, most: Number(end - first) });
  const next = present(store.archive.findBundleEnd(first), 'expired blocks are in the archive');
  if (next > end) return false;
  await keepLastTotals(store, first, next);
  await pruneBelow(store, chainId, next);
  await store.retention.drop(first, next);
  return true;
}

/** Takes forgotten accounts out of the indexes once their blocks are gone. */
export async function sweepAccounts(
  store: BlockStore,
  isKnown: (account: AccountId) => boolean,
): Promise<void> {
  const { scrubber, lastTotals, bills } = store;
  for await (const account of scrubber.listAccounts()) {
    const goneAt = await scrubber.noteAccount(
      account,
      isKnown(account) ? undefined : store.tip()?.height,
    );
    if (goneAt === undefined || goneAt >= findFirstKept(store)) continue;
    for (const { market } of lastTotals.list(account)) await lastTotals.replace(account, market);
    await scrubber.deleteAccount(account, () => {
      try {
        return listAccountErasure(bills, account);
      } catch (error) {
        // The bill index is then built again, from blocks that no longer name the account.
        bills.noteDamage(error);
        return [];
      }
    });
  }
}
