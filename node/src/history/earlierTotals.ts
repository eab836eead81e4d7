// A household's statement begins with its last running totals, which after a pause lie in an
// expired block. A node that copies its history fetches them with their proofs (consensus 8.2l).
import {
  bin,
  encode,
  list,
  oneOf,
  record,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { account, market, period } from '../../../core/src/fields.js';
import { verifyEventProof } from '../../../light/src/event.js';
import type { BlockStore } from '../store/store.js';
import { type FirstTotal, TotalLines, createTotalEntry } from '../query/totalLines.js';
import type { Header } from '../../../core/src/header.js';
import { HeaderHistory } from '../query/history.js';
import { MAX_EVENT_PROOF_BYTES } from '../../../core/src/limits.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { SourceNeeds } from './sources.js';
import type { TotalsKey } from '../../../state/src/totals/tables.js';
import { decodeEventProof, encodeEventProof } from '../../../core/src/eventProof.js';
import { isLineOf } from '../../../core/src/receipt.js';
import { proveTotal, readReceipts } from '../store/expiry.js';
import { readMessage } from '../net/wire.js';
import { showLine } from '../../../rpc/src/methods/show.js';

const MAX_PROOFS = 1024;
const requestField = record('totals request', {
  what: oneOf('totals'),
  account,
  market,
  /** The newest totals up to this period are wanted. */
  period,
  /** The height of the header that the proofs lead to. */
  under: u64,
});
/** The `total` event, and then the events that give its parts. */
const answerField = list(bin({ maxLength: MAX_EVENT_PROOF_BYTES }), MAX_PROOFS);

async function collectProofs(
  store: BlockStore,
  asked: ValueOf<typeof requestField>,
): Promise<Uint8Array[]> {
  const place = await new TotalLines(store).newest(asked);
  const { under } = asked;
  if (place === undefined || place.height >= under || under > (store.tip()?.height ?? 0n))
    return [];
  const { height, receipt } = place;
  const kept = store.lastTotals
    .list(asked.account)
    .find((one) => one.height === height && one.market === asked.market);
  const proofs =
    kept?.lines.flatMap((line) => store.lastTotals.readProof(height, receipt, line) ?? []) ??
    proveTotal(store, await readReceipts(store, height), { ...asked, ...place });
  const historyPath = await new HeaderHistory(store).path(height, under - 1n);
  return proofs.map((one) => encodeEventProof(one, { historyPath, historyCount: under - 1n }));
}

/** Undefined for a request of another kind. */
export function serveTotals(store: BlockStore, bytes: Uint8Array): Promise<Uint8Array> | undefined {
  const asked = readMessage(requestField, bytes);
  return (
    asked &&
    collectProofs(store, asked)
      .catch(() => [])
      .then((proofs) => encode(answerField, proofs))
  );
}

interface Wanted extends TotalsKey {
  /** The first totals that the node has, or will have. */
  readonly next: FirstTotal;
  readonly trusted: Header;
}

/** Returns whether the proofs are those of the totals just before `next`. */
async function keepProven(
  store: BlockStore,
  sent: readonly Uint8Array[],
  wanted: Wanted,
): Promise<boolean> {
  const events = sent.map((bytes) => verifyEventProof(wanted.trusted, bytes));
  const [total] = events;
  if (total?.code !== 'ok' || !isLineOf(total.line, 'total', wanted.account)) return false;
  const [{ fields }, { height }, receipt] = [
    showLine(total.line),
    total.header,
    total.receiptIndex,
  ];
  if (fields.market !== wanted.market || fields.number !== wanted.next.number - 1n) return false;
  if (
    !events.every(
      (one) => one.code === 'ok' && one.header.height === height && one.receiptIndex === receipt,
    )
  )
    return false;
  const proofs = sent.flatMap((bytes) => decodeEventProof(bytes) ?? []);
  const lines = proofs.map(({ lineIndex }) => lineIndex);
  const place = { height, receipt, lines, market: wanted.market, period: fields.period as bigint };
  await store.lastTotals.replace(wanted.account, wanted.market, { place, proofs });
  await store.noteIndex([
    createTotalEntry(wanted, place.period, { height, receipt, line: total.lineIndex }),
  ]);
  return true;
}

/** Asks one peer after the other. Returns false if none has answered. */
export async function copyEarlierTotals(
  { store, links }: Pick<SourceNeeds, 'links'> & { readonly store: BlockStore },
  wanted: Wanted,
): Promise<boolean> {
  const { next, trusted } = wanted;
  const before = (next.period - 1n) as PeriodIndex;
  const request = encode(requestField, {
    what: 'totals',
    period: before,
    under: trusted.height,
    ...wanted,
  });
  let isAnswered = false;
  for (const peer of links.connected()) {
    const answer = await links.request(peer, request).catch(() => undefined);
    const proofs = answer && readMessage(answerField, answer);
    if (proofs && (await keepProven(store, proofs, wanted))) return true;
    isAnswered ||= proofs !== undefined;
  }
  return isAnswered;
}
