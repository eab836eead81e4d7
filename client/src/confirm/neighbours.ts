// The neighbours that a home knows, and whether they sign the history that it sees
// (confirmation 9). The centre admits members, so a key counts only once it has been there a week.
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { type Roster, rankNeighbours } from '../../../core/src/countersigning.js';
import { MAX_KNOWN_NEIGHBOURS } from '../../../core/src/countersigningLimits.js';
import { decodeHeader } from '../../../core/src/header.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { type AncestorProof, verifyDescent } from '../../../light/src/history.js';
import { readCountersignature } from '../../../bills/src/statement/countersigned.js';
import { fetchHistoryProof } from '../../../rpc/src/client/given.js';
import { COUNTERSIGNATURES } from '../../../state/src/confirmation/tables.js';
import type { Keep } from '../agent/keep.js';
import { Records } from '../audit/records.js';
import type { StateReader } from './reading.js';

/** Times are chain ms. */
interface Neighbour {
  readonly account: AccountId;
  readonly publicKey: PublicKey;
  /** Of the first and the newest roster on which the home has seen it. */
  readonly sinceMs: bigint;
  readonly listedMs: bigint;
  /** Of the newest checkpoint that it is proved to have signed. */
  readonly signedMs?: bigint;
}

const KNOWN_AFTER_MS = 7n * CHAIN_DAY_MS;
const MISSING_AFTER_MS = 2n * CHAIN_DAY_MS;
const FORGOTTEN_AFTER_MS = 30n * CHAIN_DAY_MS;
/** As a community grows, statements carry the signatures of newer neighbours too. */
const MAX_REMEMBERED = 3 * MAX_KNOWN_NEIGHBOURS;

const isKnown = ({ sinceMs, listedMs }: Neighbour): boolean => listedMs - sinceMs >= KNOWN_AFTER_MS;

const hasSigned = ({ signedMs }: Neighbour, sinceMs: bigint): boolean =>
  signedMs !== undefined && signedMs >= sinceMs;

export class Neighbours {
  readonly #stored: Records<readonly Neighbour[]>;
  #all: readonly Neighbour[];

  constructor(keep: Keep) {
    this.#stored = new Records(keep, 'confirm/neighbours');
    this.#all = this.#stored.get('') ?? [];
  }

  get knownKeys(): readonly PublicKey[] {
    return this.#all.filter(isKnown).map(({ publicKey }) => publicKey);
  }

  /** The oldest ones, which no newly admitted member can displace. */
  get #followed(): readonly Neighbour[] {
    return this.#all.slice(0, MAX_KNOWN_NEIGHBOURS);
  }

  #store(all: readonly Neighbour[]): void {
    this.#all = all;
    this.#stored.put('', all);
  }

  /** Counts those who have signed a checkpoint of `sinceMs` or later. */
  countSigners(sinceMs: bigint): { neighbours: number; signers: number } {
    const signers = this.#followed.filter((one) => hasSigned(one, sinceMs));
    return { neighbours: this.#followed.length, signers: signers.length };
  }

  /** Counts the known ones who have not signed within two days before a time. */
  countMissing(timeMs: bigint): { known: number; missing: number } {
    const known = this.#followed.filter(isKnown);
    const missing = known.filter((one) => !hasSigned(one, timeMs - MISSING_AFTER_MS + 1n));
    return { known: known.length, missing: missing.length };
  }

  noteRoster(roster: Roster, own: AccountId): void {
    const { timeMs } = roster;
    const keys = new Set(roster.candidates.map(({ publicKey }) => keyText(publicKey)));
    const kept = this.#all
      .map((one) => (keys.has(keyText(one.publicKey)) ? { ...one, listedMs: timeMs } : one))
      .filter((one) => one.listedMs + (isKnown(one) ? FORGOTTEN_AFTER_MS : 0n) >= timeMs);
    const added = rankNeighbours(roster, own)
      .slice(0, MAX_KNOWN_NEIGHBOURS)
      .filter(({ publicKey }) => !kept.some((one) => equalBytes(one.publicKey, publicKey)))
      .map(({ account, publicKey }) => ({ account, publicKey, sinceMs: timeMs, listedMs: timeMs }));
    this.#store([...kept, ...added].slice(0, MAX_REMEMBERED));
  }

  /** Verifies the signatures of those who have none of `sinceMs` or later yet. */
  async verify(reader: StateReader, sinceMs: bigint, verify: VerifySignature): Promise<void> {
    const { header, trusted } = reader.block;
    const due = this.#followed.filter(
      (one) => !hasSigned(one, sinceMs) || hasSigned(one, header.time + 1n),
    );
    const leaves = await reader.prove(({ read }) =>
      due.map(({ account }) => read(COUNTERSIGNATURES, account)),
    );
    const signed = new Map<Neighbour, bigint>();
    const proofs = new Map<bigint, AncestorProof>();
    for (const [i, neighbour] of due.entries()) {
      const leaf = leaves[i];
      if (leaf === undefined || leaf.checkpoint.timeMs === neighbour.signedMs) continue;
      const { publicKey } = neighbour;
      const body = readCountersignature(header.chainId, { publicKey, tx: leaf.tx }, verify);
      if (body === undefined || body.height >= header.height) continue;
      const proof =
        proofs.get(body.height) ?? (await fetchHistoryProof(reader.node, body.height, trusted));
      // A node that began from a snapshot may lack an old checkpoint.
      if (proof === undefined) continue;
      proofs.set(body.height, proof);
      const timeMs = decodeHeader(proof.header)?.time;
      if (timeMs !== undefined && verifyDescent(body, header, proof) === 'continued')
        signed.set(neighbour, timeMs);
    }
    if (signed.size > 0)
      this.#store(this.#all.map((one) => ({ ...one, signedMs: signed.get(one) ?? one.signedMs })));
  }
}
