// Votes of a validator that its operator has left to the node (consensus 8.5): a change that fits a
// rule of the options is approved. Nothing is voted against; what fits no rule waits for people.
import { toHex } from '../../../core/src/bytes.js';
import type { ChangeKind } from '../../../core/src/changes.js';
import { printAccount } from '../../../core/src/ids.js';
import { allNamesIn } from '../../../rpc/src/methods/changeWords.js';
import { ownUnvoted, type VoterNeeds } from '../engine/ownVote.js';
import type { OwnTxs } from './ownTx.js';

/** A part that is missing allows every kind, or every proposer. */
export interface ApprovalRule {
  readonly kinds?: readonly ChangeKind[] | undefined;
  /** Names of centres and validators, or accounts. */
  readonly proposers?: readonly string[] | undefined;
}

export interface ApprovalsNeeds extends VoterNeeds {
  readonly ownTxs: Pick<OwnTxs, 'send'>;
  readonly isInOrder: () => boolean;
}

export class Approvals {
  readonly #needs: ApprovalsNeeds;
  readonly #rules: readonly ApprovalRule[];
  /** When a change was voted on, chain ms: a vote can be refused, or lost on its way. */
  readonly #sent = new Map<string, bigint>();

  constructor(needs: ApprovalsNeeds, rules: readonly ApprovalRule[]) {
    this.#needs = needs;
    this.#rules = rules;
  }

  /** A block has become final. */
  look(): void {
    if (this.#rules.length === 0) return;
    const { executor, ownTxs, isInOrder } = this.#needs;
    const { chain, parent } = executor.at;
    const open = ownUnvoted(this.#needs);
    const ids = new Set(open.map(({ key }) => toHex(key.id)));
    for (const id of this.#sent.keys()) if (!ids.has(id)) this.#sent.delete(id);
    const again = parent.timeMs - BigInt(chain.consensus.maxTxWindowMs);
    const namesOf = allNamesIn(executor.world(), chain.chainId);
    const next = open.find(({ key, value: { kind, proposer } }) => {
      const sentMs = this.#sent.get(toHex(key.id));
      const names = [printAccount(proposer), ...namesOf(proposer)];
      return (sentMs === undefined || sentMs <= again) && this.#fits(kind, names);
    });
    if (next === undefined || !isInOrder()) return;
    const { id } = next.key;
    void ownTxs.send('approve', { market: '', change: id, yes: true }).then((isSent) => {
      if (isSent) this.#sent.set(toHex(id), parent.timeMs);
    });
  }

  #fits(kind: string, proposer: readonly string[]): boolean {
    return this.#rules.some(
      ({ kinds, proposers }) =>
        (kinds === undefined || kinds.some((one) => one === kind)) &&
        (proposers === undefined || proposers.some((one) => proposer.includes(one))),
    );
  }
}
