// The neighbours that a home knows, and whether they sign the history that it sees
// (confirmation 9). The centre admits members, so a key counts only once it has been there a week.
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { type Roster, rankNeighbours } from '../../../core/src/countersigning.js';
import { MAX_KNOWN_NEIGHBOURS, MAX_ROSTER } from '../../../core/src/countersigningLimits.js';
import { type AccountId, printAccount, type PublicKey } from '../../../core/src/ids.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { NICKNAMES } from '../../../state/src/schema.js';
import type { Keep } from '../agent/keep.js';
import { Records } from '../audit/records.js';
import type { NamedNeighbour } from './confirmation.js';
import type { Departures } from './departures.js';
import type { StateReader } from './reading.js';
import type { Signatures } from './signatures.js';

/** Times are chain ms. */
interface Neighbour {
  readonly account: AccountId;
  readonly publicKey: PublicKey;
  /** Of the first and the newest roster on which the home has seen it. */
  readonly sinceMs: bigint;
  readonly listedMs: bigint;
  /** Of the newest checkpoint that it is proved to have signed. */
  readonly signedMs?: bigint | undefined;
  /** The newest roster lacks it, and is no draw among too many candidates. */
  readonly isUnlisted?: boolean;
  /** Absent until it is needed, and again after each signature. */
  readonly nickname?: string | undefined;
}

const KNOWN_AFTER_MS = 7n * CHAIN_DAY_MS;
const MISSING_AFTER_MS = 2n * CHAIN_DAY_MS;
const FORGOTTEN_AFTER_MS = 30n * CHAIN_DAY_MS;
/** As a community grows, statements carry the signatures of newer neighbours too. */
const MAX_REMEMBERED = 3 * MAX_KNOWN_NEIGHBOURS;

const isKnown = ({ sinceMs, listedMs }: Neighbour): boolean => listedMs - sinceMs >= KNOWN_AFTER_MS;

const hasSigned = ({ signedMs }: Neighbour, sinceMs: bigint): boolean =>
  signedMs !== undefined && signedMs >= sinceMs;

const name = ({ account, nickname = '' }: Neighbour): NamedNeighbour => ({
  account: printAccount(account),
  nickname,
});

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

  #listMissing(timeMs: bigint): readonly Neighbour[] {
    const sinceMs = timeMs - MISSING_AFTER_MS + 1n;
    return this.#followed.filter((one) => isKnown(one) && !hasSigned(one, sinceMs));
  }

  /** Lists the known ones who have not signed within two days before a time. */
  findMissing(timeMs: bigint): { known: number; missing: NamedNeighbour[] } {
    const known = this.#followed.filter(isKnown).length;
    return { known, missing: this.#listMissing(timeMs).map(name) };
  }

  #forget(gone: readonly Neighbour[]): void {
    if (gone.length > 0) this.#store(this.#all.filter((one) => !gone.includes(one)));
  }

  /** Returns false if the neighbour is not missing. On a later roster it counts as new. */
  forgetMissing(account: AccountId, timeMs: bigint): boolean {
    const gone = this.#listMissing(timeMs).filter((one) => equalBytes(one.account, account));
    this.#forget(gone);
    return gone.length > 0;
  }

  /**
   * Forgets those whom a departed meter explains, the one seen last first. Where the rules leave
   * such a household on the roster, give `missingAtMs`: then it is enough that it is missing.
   */
  forgetDeparted(departures: Departures, missingAtMs: bigint | undefined): void {
    const missing = missingAtMs === undefined ? [] : this.#listMissing(missingAtMs);
    const findLastSeen = (one: Neighbour) => (one.isUnlisted ? one.listedMs : (one.signedMs ?? 0n));
    const stopped = this.#all
      .filter((one) => one.isUnlisted || missing.includes(one))
      .sort((a, b) => Number(findLastSeen(b) - findLastSeen(a)));
    this.#forget(stopped.filter((one) => departures.take(findLastSeen(one))));
  }

  /** Announces and forgets those who signed until they left the roster. */
  forgetUnlisted(announce: (left: NamedNeighbour) => void): void {
    const gone = this.#all.filter(
      (one) => one.isUnlisted && hasSigned(one, one.listedMs - CHAIN_DAY_MS),
    );
    for (const one of gone) announce(name(one));
    this.#forget(gone);
  }

  /** Fetches the nicknames of those who are missing at that time, or have left the roster. */
  async fetchNames(reader: StateReader, timeMs: bigint): Promise<void> {
    const missing = this.#listMissing(timeMs);
    const due = this.#all.filter(
      (one) => one.nickname === undefined && (one.isUnlisted || missing.includes(one)),
    );
    if (due.length === 0) return;
    const names = await reader.prove(
      ({ read }) => new Map(due.map((one) => [one, read(NICKNAMES, one.account)?.name ?? ''])),
    );
    this.#store(this.#all.map((one) => ({ ...one, nickname: names.get(one) ?? one.nickname })));
  }

  noteRoster(roster: Roster, own: AccountId): void {
    const { timeMs } = roster;
    const keys = new Set(roster.candidates.map(({ publicKey }) => keyText(publicKey)));
    const kept = this.#all
      .map((one) => {
        const isListed = keys.has(keyText(one.publicKey));
        const isUnlisted = !isListed && roster.candidates.length < MAX_ROSTER;
        return { ...one, listedMs: isListed ? timeMs : one.listedMs, isUnlisted };
      })
      .filter((one) => one.listedMs + (isKnown(one) ? FORGOTTEN_AFTER_MS : 0n) >= timeMs);
    const added = rankNeighbours(roster, own)
      .slice(0, MAX_KNOWN_NEIGHBOURS)
      .filter(({ publicKey }) => !kept.some((one) => equalBytes(one.publicKey, publicKey)))
      .map(({ account, publicKey }) => ({ account, publicKey, sinceMs: timeMs, listedMs: timeMs }));
    this.#store([...kept, ...added].slice(0, MAX_REMEMBERED));
  }

  /** Verifies the signatures of those who have none of `sinceMs` or later yet. */
  async verify(reader: StateReader, sinceMs: bigint, signatures: Signatures): Promise<void> {
    const due = this.#followed.filter(
      (one) => !hasSigned(one, sinceMs) || hasSigned(one, reader.block.header.time + 1n),
    );
    await signatures.fetch(reader, due);
    const all = this.#all.map((one) => {
      const signedMs = signatures.find(one)?.timeMs ?? one.signedMs;
      return signedMs === one.signedMs ? one : { ...one, signedMs, nickname: undefined };
    });
    if (all.some((one, i) => one !== this.#all[i])) this.#store(all);
  }
}
