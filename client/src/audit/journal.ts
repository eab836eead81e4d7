// Requests from a node where a household's audit has to look. Nothing in the responses is verified.
import { fromHex } from '../../../core/src/bytes.js';
import { isPruned } from '../../../core/src/errors.js';
import type { Asked } from '../../../rpc/src/client/given.js';
import type { Change } from './books.js';
import type { PeriodRef } from './difference.js';

const MAX_CONTRACT_PAGES = 4;

const parseRef = ({ market, period }: { market: string; period: string }): PeriodRef => ({
  market: String(market),
  period: BigInt(period),
});

const parseChange = (one: Record<keyof Change, string>): Change => ({
  ...parseRef(one),
  type: String(one.type),
  height: BigInt(one.height),
  amount: BigInt(one.amount),
});

/** `pruned`: the node no longer has those blocks. */
export async function fetchChanges(node: Asked, account: string, after: bigint, withNotes = false) {
  try {
    const found = await node.call('account_changes', { account, after: `${after}`, withNotes });
    const locks = found.locks.map((one) => parseChange({ ...one, type: 'locked' }));
    const claims = found.claims.map(({ debtor, number }) => ({ debtor, number: BigInt(number) }));
    return {
      changes: [...locks, ...found.changes.map(parseChange)],
      signed: found.signed.map(({ bytes, key }) => ({
        bytes: fromHex(String(bytes)) ?? new Uint8Array(),
        key: fromHex(String(key)),
      })),
      parked: found.parked.map(parseRef),
      notes: found.notes.map(parseRef),
      claims: [...new Map(claims.map((one) => [one.number, one])).values()],
      moreOwed: BigInt(found.moreOwed),
      correctedMs: found.correctedMs.map(BigInt),
      reached: BigInt(found.reached),
      tip: BigInt(found.at.height),
    };
  } catch (error) {
    if (isPruned(error)) return 'pruned';
    throw error;
  }
}

export async function fetchIndexes(node: Asked, account: string, { market, period }: PeriodRef) {
  const indexes = new Set<bigint>();
  const span = { account, from: `${period}`, to: `${period + 1n}` };
  let cursor: string | undefined;
  for (let pages = 0; pages < MAX_CONTRACT_PAGES && (pages === 0 || cursor); pages++) {
    const page = await node.call('account_contracts', { ...span, ...(cursor && { cursor }) });
    for (const one of page.contracts) if (one.market === market) indexes.add(BigInt(one.index));
    for (const one of page.signed) if (one.market === market) indexes.add(BigInt(one.number));
    cursor = page.cursor;
  }
  return [...indexes];
}
