// Transactions that a node signs and sends by itself, about its own duties. One kind at a time:
// what waits already is not sent again, and what was refused only after a while.
import { equalBytes, concatBytes, toHex, u64be, utf8ToBytes } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { ChainMs } from '../../../core/src/amount.js';
import { sha256 } from '../../../core/src/hash.js';
import { BODIES, type BodyOf, buildTx, type TxKind } from '../../../core/src/tx.js';
import { KEYS } from '../../../state/src/schema.js';
import type { SubmitResult } from '../../../rpc/src/methods/view.js';
import type { Executor } from '../engine/executor.js';
import type { Mempool } from '../mempool/mempool.js';
import type { Log } from '../ports.js';
import type { Signer } from '../signer/signer.js';

export interface OwnTxNeeds {
  readonly executor: Pick<Executor, 'world' | 'at'>;
  readonly mempool: Pick<Mempool, 'candidates'>;
  readonly signer: Pick<Signer, 'publicKey' | 'signOther'>;
  readonly log: Pick<Log, 'info' | 'warn'>;
  readonly submit: (bytes: Uint8Array) => Promise<SubmitResult>;
}

const SALT_BYTES = 8;
/** What was refused is not sent again before this time has passed, chain ms. */
const AGAIN_MS = 600_000n;

export class OwnTxs {
  readonly #needs: OwnTxNeeds;
  #isSending = false;
  /** What was refused, and when, chain ms: its reason may hold for weeks. */
  readonly #refused = new Map<string, bigint>();

  constructor(needs: OwnTxNeeds) {
    this.#needs = needs;
  }

  /**
   * Sends it, unless one of the kind by this key waits for a block, also from before a restart.
   * Whether it did; what came of it, the log has.
   */
  async send<K extends TxKind>(kind: K, body: BodyOf<K>): Promise<boolean> {
    const { executor, signer, submit, log } = this.#needs;
    const { chain, parent } = executor.at;
    const sender = executor.world().get(KEYS, signer.publicKey)?.account;
    for (const [old, atMs] of this.#refused)
      if (atMs + AGAIN_MS <= parent.timeMs) this.#refused.delete(old);
    const name = `${kind}/${toHex(encode(BODIES[kind], body as never))}`;
    if (sender === undefined || this.#isSending || this.#refused.has(name)) return false;
    if (this.#waits(kind, sender)) return false;
    this.#isSending = true;
    const draft = {
      ...{ kind, sender, body },
      validFrom: parent.timeMs,
      validUntil: (parent.timeMs + BigInt(chain.consensus.maxTxWindowMs)) as ChainMs,
      salt: sha256(concatBytes(utf8ToBytes(kind), u64be(parent.height))).slice(0, SALT_BYTES),
    };
    const { bytes } = buildTx(chain.chainId, draft, (signed) => signer.signOther(signed));
    const result = await submit(bytes);
    this.#isSending = false;
    if (result.status === 'rejected') this.#refused.set(name, parent.timeMs);
    if (result.status === 'rejected')
      log.warn({ kind, code: result.code }, "this node's own transaction was rejected");
    else log.info({ kind }, 'this node sent a transaction of its own');
    return true;
  }

  #waits(kind: TxKind, sender: Uint8Array): boolean {
    for (const tx of this.#needs.mempool.candidates(kind))
      if (equalBytes(tx.sender, sender)) return true;
    return false;
  }
}
