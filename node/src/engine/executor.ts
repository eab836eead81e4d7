// Keeps the decided state and the blocks that were tried on top of it. Builds and executes with the
// pure rules of state/; decides nothing. The newest heights stay provable because the tree is
// persistent.
import { randomInt } from 'node:crypto';
import type { ChainMs } from '../../../core/src/amount.js';
import { assert } from '../../../core/src/assert.js';
import type { Block } from '../../../core/src/block.js';
import { toHex } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { PROOF_HEIGHTS } from '../../../core/src/limits.js';
import { isVersion, supports } from '../../../core/src/rules.js';
import type { Tx } from '../../../core/src/tx.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import { computeAnnulledTime, executeAnnulled } from '../../../state/src/annulledBlock.js';
import type { Upgrade } from '../../../core/src/upgrade.js';
import {
  buildBlock,
  type Executed,
  executeBlock,
  nextAt,
  type StateAt,
  type TxChecks,
} from '../../../state/src/transition.js';
import { PLANNED } from '../../../state/src/changes/tables.js';
import { installMixer } from '../../../state/src/hashSet.js';
import { upgraded } from '../../../state/src/versions/versions.js';
import { World } from '../../../state/src/world.js';
import type { StateOfHeight } from '../../../rpc/src/methods/view.js';
import { Fault } from '../../../state/src/containment/fault.js';
import type { Due } from '../../../state/src/boundary/step.js';

installMixer(randomInt(2 ** 32), randomInt(2 ** 32));

export type Verdict =
  | { readonly valid: true }
  | {
      readonly valid: false;
      readonly code: ErrorCode;
      readonly detail: string;
      /** The block hit a bug here, and may be valid all the same (consensus 5b.8). */
      readonly fault?: Fault;
    };

export interface BuildWish {
  readonly round: number;
  readonly timeMs: ChainMs;
  readonly proposer: PublicKey;
  readonly parentCertificate: Uint8Array;
  readonly candidates: Iterable<Tx>;
  readonly maxTxs?: number;
  readonly heraldValue?: Uint8Array | undefined;
}

export interface BuildOutcome {
  readonly block: Block;
  readonly refused: readonly { readonly tx: Tx; readonly code: ErrorCode }[];
  readonly faults: readonly Fault[];
}

/** Blocks of one height that are kept with their outcome. */
const MAX_TRIED = 32;

export class Executor {
  /** The state after the newest final block. */
  #decided: StateAt;
  /** The same state under the rules of the next block: an upgrade may begin with it. */
  #at: StateAt;
  #plans: readonly Upgrade[] = [];
  readonly #checks: TxChecks;
  readonly #tried = new Map<string, Executed | Verdict>();
  readonly #recent = new Map<bigint, StateOfHeight>();

  constructor(at: StateAt, checks: TxChecks) {
    this.#decided = at;
    this.#checks = checks;
    // A start may be just before the height of an upgrade.
    this.#at = this.#withRules();
  }

  /** Upgrades that the validators have approved (consensus 8.6). */
  plan(plans: readonly Upgrade[]): void {
    this.#plans = plans;
    this.#at = this.#withRules();
  }

  /** Of the next block, where its rules are other ones. */
  get due(): Upgrade | undefined {
    const { chain, parent } = this.#decided;
    const isDue = ({ height, version }: Upgrade): boolean =>
      height === parent.height + 1n && version > chain.version;
    // Validators of long ago could sign files, too: where changes are known, they alone count.
    const byFile = !supports(chain.version, 'upgrade') ? this.#plans : [];
    return [...byFile, ...this.planned()].find(isDue);
  }

  /** Approved by transactions. */
  planned(): readonly Upgrade[] {
    const planned = new World(this.#decided.base).get(PLANNED, '');
    return planned === undefined ? [] : [planned];
  }

  /** The next block has rules that this program does not know. */
  get isOver(): boolean {
    return this.due !== undefined && !isVersion(this.due.version);
  }

  #withRules(): StateAt {
    const to = this.due?.version ?? 0;
    const { chain, parent } = this.#decided;
    return isVersion(to) ? { ...this.#decided, chain: upgraded(chain, to, parent) } : this.#decided;
  }

  get at(): StateAt {
    return this.#at;
  }

  /** A fresh view of the decided state. */
  world(): World {
    return new World(this.#at.base);
  }

  /** Throws Fault where no block can be made (consensus 5b.9). */
  build(wish: BuildWish): BuildOutcome {
    const built = buildBlock(this.#at, { ...this.#checks, ...wish });
    this.#keep(built.block.hash, built);
    return { block: built.block, refused: built.refused, faults: built.faults };
  }

  /**
   * Executes a block on the decided state, once. Where a quorum has voted for one by the old rules,
   * most nodes lack the approvals of an upgrade, and it counts.
   */
  execute(block: Block, isBacked = false): Verdict {
    const known = this.#tried.get(toHex(block.hash));
    if (known !== undefined) return 'valid' in known ? known : { valid: true };
    const isOld = block.head.version === this.#decided.chain.version;
    const at = isBacked && isOld ? this.#decided : this.#at;
    if (block.head.version !== at.chain.version || (this.isOver && !isBacked))
      return { valid: false, code: 'UNKNOWN_VERSION', detail: `${block.head.version}` };
    const outcome = this.#run(at, block, isBacked);
    this.#keep(block.hash, outcome);
    return 'valid' in outcome ? outcome : { valid: true };
  }

  #run(at: StateAt, block: Block, isBacked: boolean): Executed | Verdict {
    try {
      if (findAnnulment(at.chain, block.head.height))
        return executeAnnulled(at, block, this.#checks);
      const result = executeBlock(at, block, { isFinal: isBacked, ...this.#checks });
      return 'code' in result ? { valid: false, code: result.code, detail: result.detail } : result;
    } catch (fault) {
      if (!(fault instanceof Fault)) throw fault;
      return { valid: false, code: 'OWN_FAULT', detail: fault.message, fault };
    }
  }

  /** The bug that a block hit when it was executed here. */
  findFault(hash: Hash): Fault | undefined {
    const known = this.#tried.get(toHex(hash));
    return known !== undefined && 'valid' in known && !known.valid ? known.fault : undefined;
  }

  /** The first step that a block parks although it succeeds here (consensus 5b.3a). */
  findNeedlessParking(hash: Hash): Due | undefined {
    return this.outcomeOf(hash)?.parked.find(({ succeedsHere }) => succeedsHere)?.due;
  }

  get onWrite(): TxChecks['onWrite'] {
    return this.#checks.onWrite;
  }

  #keep(hash: Hash, outcome: Executed | Verdict): void {
    if (this.#tried.size >= MAX_TRIED) {
      const oldest = this.#tried.keys().next();
      if (!oldest.done) this.#tried.delete(oldest.value);
    }
    this.#tried.set(toHex(hash), outcome);
  }

  /** What a block that was executed here does, for the store. */
  outcomeOf(hash: Hash): Executed | undefined {
    const known = this.#tried.get(toHex(hash));
    return known !== undefined && !('valid' in known) ? known : undefined;
  }

  /** Makes an executed block the tip. Call after it is on disk. */
  advance(hash: Hash, certificateBytes: Uint8Array): Executed {
    const executed = this.outcomeOf(hash);
    assert(executed !== undefined, 'a block is decided only after it was executed');
    this.#tried.clear();
    const isOld = executed.block.head.version === this.#decided.chain.version;
    const annulledMs = computeAnnulledTime(this.#decided);
    const next = nextAt(isOld ? this.#decided : this.#at, executed);
    const isAnnulled = findAnnulment(next.chain, next.parent.height) !== undefined;
    this.#decided = isAnnulled ? { ...next, parent: { ...next.parent, timeMs: annulledMs } } : next;
    const { parent } = this.#decided;
    this.#at = this.#withRules();
    const { header: headerBytes } = executed.block;
    this.rememberTip({ headerBytes, certificateBytes });
    this.#recent.delete(parent.height - BigInt(PROOF_HEIGHTS));
    return executed;
  }

  /** State of a recent height, for proofs. */
  stateOf(height: bigint): StateOfHeight | undefined {
    return this.#recent.get(height);
  }

  /** After a restart the tip is the only height with its tree. */
  rememberTip(anchor: Pick<StateOfHeight, 'headerBytes' | 'certificateBytes'>): void {
    const { parent, tree, base } = this.#at;
    this.#recent.set(parent.height, { tree, sheets: base.sheets.version, ...anchor });
  }
}
