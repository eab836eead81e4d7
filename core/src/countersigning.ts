// The roster of households, and the draw of a period's verifiers from it (confirmation 2, 3). The
// chain and every home call the same functions.
import { present } from './assert.js';
import { compareBytes, equalBytes } from './bytes.js';
import { encodeWire, list, record, u32, u64, type ValueOf } from './codec/codec.js';
import { MAX_ROSTER } from './countersigningLimits.js';
import { account, chainMs, publicKey } from './fields.js';
import { HASH_BYTES, type Hash, sha256 } from './hash.js';
import type { AccountId } from './ids.js';
import { MAX_VERIFIERS_PER_PERIOD } from './limits.js';
import { baseCommittee } from './select.js';
import { hashAccounts } from './tally.js';

const candidateField = record('candidate', { account, publicKey, weight: u32 });
export type RosterEntry = ValueOf<typeof candidateField>;

export const rosterField = record('roster', {
  /** Of the checkpoint at which it was fixed. */
  height: u64,
  timeMs: chainMs,
  /** In ascending account id. */
  candidates: list(candidateField, MAX_ROSTER),
});
export type Roster = ValueOf<typeof rosterField>;

const PPM = 1_000_000;

/**
 * Returns the ascending indexes of the candidates with the lowest tickets. A ticket is a hash of
 * the seed and the account, divided by the weight. It depends on no other candidate, so changing
 * one entry of a roster does not give a new draw.
 */
export function drawTickets(
  candidates: readonly Pick<RosterEntry, 'account' | 'weight'>[],
  seed: Hash,
  count: number,
): number[] {
  const hashes = hashAccounts(candidates.map(({ account }) => ({ secret: seed, account })));
  const view = new DataView(hashes.buffer, hashes.byteOffset, hashes.byteLength);
  return candidates
    .map(({ weight }, index) => {
      const lot = view.getUint32(index * HASH_BYTES);
      return { index, ticket: Math.floor((lot * PPM) / Math.max(1, weight)) };
    })
    .sort((a, b) => a.ticket - b.ticket || a.index - b.index)
    .slice(0, count)
    .map(({ index }) => index)
    .sort((a, b) => a - b);
}

interface DrawingChain {
  readonly chainId: Hash;
  readonly consensus: { readonly committeeRatioPpm: number };
}

/** The seed has no beacon, which a sole validator could retry by adding blocks. */
export function drawPeriodVerifiers(
  { chainId, consensus }: DrawingChain,
  { candidates }: Roster,
  { market, period }: { readonly market: string; readonly period: bigint },
): number[] {
  const share = baseCommittee(candidates.length, consensus.committeeRatioPpm, 1);
  const seed = sha256(encodeWire(['verifiers', chainId, market, period]));
  return drawTickets(candidates, seed, Math.min(share, MAX_VERIFIERS_PER_PERIOD));
}

/** Returns -1 for an account that is not on the roster. */
export function findRosterIndex({ candidates }: Roster, id: AccountId): number {
  let [low, high] = [0, candidates.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const order = compareBytes(present(candidates[middle], 'an index in range').account, id);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return -1;
}

/** Orders the other candidates in a way that is fixed for a household, and its own. */
export function rankNeighbours({ candidates }: Roster, id: AccountId): RosterEntry[] {
  const others = candidates.filter(({ account }) => !equalBytes(account, id));
  const secret = sha256(encodeWire(['neighbours', id]));
  const hashes = hashAccounts(others.map(({ account }) => ({ secret, account })));
  return others
    .map((one, i) => ({ one, rank: hashes.subarray(i * HASH_BYTES, (i + 1) * HASH_BYTES) }))
    .sort((a, b) => compareBytes(a.rank, b.rank))
    .map(({ one }) => one);
}

export const isConfirmed = (period: {
  readonly verifiers: readonly unknown[];
  readonly signed: readonly unknown[];
}): boolean => 2 * period.signed.length > period.verifiers.length;
