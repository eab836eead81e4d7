// Signs and submits the transactions of one pass of the relay, and finds out what became of them.
import { parseCode } from '../../../client/src/sending/outcome.js';
import { randomBytes } from 'node:crypto';
import { type ChainMs, least } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { RPC_MAX_BODY_BYTES } from '../../../core/src/limits.js';
import { type BodyOf, buildTx, type Tx, type TxDraft } from '../../../core/src/tx.js';
import type { Actor } from '../signing/submit.js';

export type RelayKind = `tie${'Header' | 'Lock' | 'Accept' | 'Commit' | 'Refund' | 'Receipt'}`;

export type Message = {
  [K in RelayKind]: {
    readonly kind: K;
    readonly body: BodyOf<K>;
    /** After this time the transaction is useless, and nodes may drop it. */
    readonly untilMs?: bigint;
  };
}[RelayKind];

export interface Outcome {
  readonly kind: RelayKind;
  /** undefined: the transaction is final. */
  readonly refusal: ProtocolError | undefined;
}

const ADVICE: Partial<Record<ErrorCode, string>> = {
  TRUST_EXPIRED: 'Renew it with busbar tie propose --new-checkpoint',
  TOO_LARGE: "The other chain's header needs a higher maxTxBytes on this chain",
};

function explainRefusal(said: string | undefined): ProtocolError {
  const code = parseCode(said);
  const text = `refused: ${CODES[code].meaning} ${ADVICE[code] ?? ''}`;
  return new ProtocolError(code, text.replace(/[. ]+$/, ''));
}

export class Outbox {
  readonly outcomes: Outcome[] = [];
  readonly #actor: Actor;
  readonly #tipMs: ChainMs;
  readonly #nowMs: bigint;
  #pending: { readonly kind: RelayKind; readonly id: string }[] = [];
  #submittedAt = 0n;

  constructor(actor: Actor, times: { readonly tipMs: bigint; readonly nowMs: bigint }) {
    this.#actor = actor;
    this.#tipMs = times.tipMs as ChainMs;
    this.#nowMs = times.nowMs;
  }

  /** How many more fit. Within one chain, both ends draw on the same quota. */
  get room(): number {
    const quota = Number(this.#actor.parameters.consensus.senderQuota);
    return Math.max(0, Math.ceil(quota / 2) - this.#pending.length);
  }

  get hasPending(): boolean {
    return this.#pending.length > 0;
  }

  sign({ kind, body, untilMs }: Message): Tx {
    const { chainId, account, signer, parameters } = this.#actor;
    const windowMs = BigInt(parameters.consensus.maxTxWindowMs ?? 0);
    // The last block of a fast chain can be older than a whole window.
    const isTipRecent = this.#nowMs - this.#tipMs < windowMs / 2n;
    const validFrom = isTipRecent ? this.#tipMs : this.#nowMs - windowMs / 2n;
    const validUntil = least(validFrom + windowMs, untilMs ?? validFrom + windowMs);
    const salt = new Uint8Array(randomBytes(8));
    const draft = { kind, body, sender: account, validFrom, validUntil, salt };
    return buildTx(chainId, draft as TxDraft<RelayKind>, (bytes) => signer.sign(bytes)) as Tx;
  }

  /** Returns for each transaction whether the node took it. */
  async submit(txs: readonly Tx[]): Promise<boolean[]> {
    const taken: boolean[] = [];
    const perRequest = Math.floor(RPC_MAX_BODY_BYTES / (4 * Math.max(1, ...txs.map(sizeOf))));
    for (let from = 0; from < txs.length; from += perRequest) {
      const part = txs.slice(from, from + perRequest);
      const sent = part.map(({ bytes }) => ({ bytes: toHex(bytes) }));
      for (const [index, answer] of (await this.#actor.client.batch('tx_submit', sent)).entries()) {
        const tx = part[index] as Tx;
        const kind = tx.kind as RelayKind;
        const isTaken = answer.ok && answer.result.status !== 'rejected';
        taken.push(isTaken);
        if (isTaken) {
          this.#pending.push({ kind, id: toHex(tx.id) });
          this.#submittedAt = BigInt(answer.result.at.height);
        } else {
          const refusal = answer.ok ? explainRefusal(answer.result.code) : answer.error;
          this.outcomes.push({ kind, refusal });
        }
      }
    }
    return taken;
  }

  /**
   * Whether the next pass may begin. A transaction that has missed two blocks is given up: a
   * repeated proof is refused, and a lock too many is refunded.
   */
  async checkDone(): Promise<boolean> {
    const pending = this.#pending;
    const answers = await this.#actor.client.batch(
      'tx_get',
      pending.map(({ id }) => ({ id })),
    );
    let height = 0n;
    this.#pending = pending.filter(({ kind }, index) => {
      const answer = answers[index];
      if (answer?.ok !== true) return false;
      const { status, code, at } = answer.result;
      height = BigInt(at.height);
      if (status === 'final') this.outcomes.push({ kind, refusal: undefined });
      if (status === 'rejected') this.outcomes.push({ kind, refusal: explainRefusal(code) });
      return status === 'pending' || status === 'confirmed';
    });
    return !this.hasPending || height >= this.#submittedAt + 2n;
  }
}

const sizeOf = ({ bytes }: Tx): number => bytes.length;
