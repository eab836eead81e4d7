// Before it signs anything a validator listens for a moment whether another process signs with its
// key (consensus 8.3), and with a doubtful sign-state it does not vote until a height that it
// provably has not signed (8.4).
import type { PublicKey } from '../../../core/src/ids.js';
import { faultyOf, quorumOf } from '../../../core/src/validators.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { decodeBlock } from '../../../core/src/block.js';
import { decodeCertificate, NIL } from '../../../core/src/vote.js';
import { ROUNDS_BEHIND } from '../../../consensus/src/round/state.js';
import type { Resume, SignMark } from '../../../consensus/src/input.js';
import type { BlockCache } from './blocks.js';
import { isVouched, LAST_ROUND } from '../signer/signState.js';
import type { Signer } from '../signer/signer.js';
import type { Timers } from '../ports.js';

export const LISTEN_MS = 2000;

export interface ListenNeeds {
  readonly timers: Timers;
  /** As far as the chain is known here. */
  readonly validators: () => readonly PublicKey[];
  /** For a node that only dials out: whether a peer's word stands for that of f+1 validators. */
  readonly isHub?: ((peer: string) => boolean) | undefined;
}

/**
 * What a node has to know before it signs. An empty directory may have been lost, on a chain that
 * has its key's votes: only the others know of `blocks`, and without them there is none to miss.
 * Where an operator has spoken for the key, their `rounds` say what it cannot have signed. Both are
 * waited for as long as it takes.
 */
export type ListensFor = 'a moment' | 'blocks' | 'rounds';

/** Statuses of the others as they come in. */
export class Listener {
  readonly #needs: ListenNeeds;
  /** The highest block that each peer has told of. */
  readonly #tips = new Map<string, bigint>();
  /** What each peer said first. */
  readonly #firstTips = new Map<string, bigint>();
  /** Peers that could not show the block that they told of: from then on they count as new. */
  readonly #disbelieved = new Set<string>();
  /** The height and round in which each peer is. */
  readonly #rounds = new Map<string, { readonly height: bigint; readonly round: number }>();
  #hasBlocks = false;
  /** Validators that this node can reach itself have had time to answer. */
  #hasWaited = false;
  #for: ListensFor = 'a moment';
  #done: (() => void) | undefined;

  constructor(needs: ListenNeeds) {
    this.#needs = needs;
  }

  /** Resolves once f+1 other validators have told it; `a moment` ends after LISTEN_MS. */
  wait(what: ListensFor): Promise<void> {
    this.#for = what;
    if (this.#enough()) return Promise.resolve();
    return new Promise((resolve) => {
      const hasTimer = what === 'a moment' || this.#needs.isHub !== undefined;
      const onTime = (): void => {
        this.#hasWaited = true;
        if (what === 'a moment' || this.#enough()) resolve();
      };
      const cancel = hasTimer ? this.#needs.timers.after(LISTEN_MS, onTime) : undefined;
      this.#done = () => {
        cancel?.();
        resolve();
      };
    });
  }

  status(peer: PublicKey, { tipHeight, round, height }: Told): void {
    const name = toHex(peer);
    if (round !== undefined) this.#rounds.set(name, { height: height ?? 0n, round });
    if (tipHeight > 0n) this.#hasBlocks = true;
    if (this.#disbelieved.has(name)) return;
    if (!this.#firstTips.has(name)) this.#firstTips.set(name, tipHeight);
    if (tipHeight > (this.#tips.get(name) ?? -1n)) this.#tips.set(name, tipHeight);
    if (this.#done !== undefined && this.#enough()) this.#done();
  }

  /** Who has told of a block above this height, and which. */
  above(height: bigint): readonly { readonly peer: PublicKey; readonly tip: bigint }[] {
    return [...this.#tips]
      .filter(([, tip]) => tip > height)
      .map(([name, tip]) => ({ peer: fromHex(name, 32) as PublicKey, tip }));
  }

  disbelieve(peer: PublicKey): void {
    const name = toHex(peer);
    this.#disbelieved.add(name);
    this.#tips.set(name, 0n);
    this.#firstTips.set(name, 0n);
  }

  /** Somebody, validator or not, has told of a block. */
  get hasBlocks(): boolean {
    return this.#hasBlocks;
  }

  /** How far the chain was, by whoever has said it. */
  get highestAtFirst(): bigint {
    return highest(this.#firstTips.values());
  }

  #tipsOfValidators(): readonly bigint[] {
    return this.#needs.validators().flatMap((key) => this.#tips.get(toHex(key)) ?? []);
  }

  #enough(): boolean {
    if (this.#for === 'blocks' && this.#hasBlocks) return true;
    const told = this.#for === 'rounds' ? this.#rounds : this.#tips;
    if (this.#hasWaited && [...told.keys()].some((peer) => this.#needs.isHub?.(peer))) return true;
    const validators = this.#needs.validators();
    return validators.filter((key) => told.has(toHex(key))).length > faultyOf(validators.length);
  }

  /** Highest block that f+1 of these members told of at first, one of them honest. */
  decidedHeight(members: readonly PublicKey[] = this.#needs.validators()): bigint | undefined {
    const tips = members.flatMap((key) => this.#firstTips.get(toHex(key)) ?? []);
    tips.sort((a, b) => (a < b ? 1 : -1));
    return tips[faultyOf(this.#needs.validators().length)];
  }

  /** Highest block that f+1 validators tell of now. */
  toldHeight(): bigint | undefined {
    const tips = [...this.#tipsOfValidators()].sort((a, b) => (a < b ? 1 : -1));
    return tips[faultyOf(this.#needs.validators().length)];
  }

  /** T + 3 once a quorum of the set (without itself) has told its tip, else undefined (8.4). */
  safeHeight(): bigint | undefined {
    const tips = this.#tipsOfValidators();
    return tips.length < quorumOf(this.#needs.validators().length) ? undefined : highest(tips) + 3n;
  }

  /**
   * For a height at which nobody knows what this key has signed. It may have been a round ahead of
   * the others, and have voted there, but no further: without them no round ends. So it goes on
   * as if it had given up that round, and signs nothing twice. Who tells of a round so far off that
   * no vote counts any more is not believed.
   */
  unsignedAt(height: bigint): SignMark {
    const validators = new Set(this.#needs.validators().map(toHex));
    const rounds = [...this.#rounds]
      .filter(([peer]) => validators.has(peer) || this.#needs.isHub?.(peer) === true)
      .flatMap(([, at]) => (at.height === height ? [at.round] : []));
    const ahead = Math.min(Math.max(0, ...rounds), Math.min(...rounds) + ROUNDS_BEHIND);
    return { height, round: ahead + 1, step: 'precommit', blockHash: NIL };
  }
}

/** Where a peer says that it is; a pulse tells the tip alone. */
export interface Told {
  readonly tipHeight: bigint;
  readonly height?: bigint;
  readonly round?: number;
}

function highest(tips: Iterable<bigint>): bigint {
  let top = 0n;
  for (const tip of tips) if (tip > top) top = tip;
  return top;
}

/** The height above which nobody but an operator says what this key has signed (8.4). */
export function vouchedHeight({ recent }: Pick<Signer, 'recent'>): bigint | undefined {
  const [last] = recent;
  return last?.round === LAST_ROUND && isVouched(last) ? last.height : undefined;
}

/** What this process goes on from: what it has signed, or what an operator has said. */
function marksOf(signer: Signer, listener: Listener): readonly SignMark[] {
  const vouched = vouchedHeight(signer);
  if (vouched !== undefined) return [listener.unsignedAt(vouched + 1n)];
  return signer.recent
    .filter(({ round }) => round !== LAST_ROUND)
    .map(({ height, round, step, blockHash }) => ({ height, round, step, blockHash }));
}

/** What the files outside the database say, for the machine; the locked block is put at hand. */
export function resumeOf(
  signer: Signer,
  blocks: BlockCache,
  listener: Listener,
): Omit<Resume, 'kind'> {
  const signed = marksOf(signer, listener);
  const record = signer.lock;
  const proof = record && decodeCertificate(record.proofBytes);
  const block = record && decodeBlock(record.blockBytes);
  if (record === undefined || proof === undefined || block === undefined) return { signed };
  blocks.put(block);
  const { height, round, blockHash } = record;
  return { signed, lock: { height, round, blockHash, proof } };
}
