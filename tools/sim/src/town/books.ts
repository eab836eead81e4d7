// The state machine itself under the consensus of a simulated node: real blocks of real
// transactions, executed by the code that ships (consensus 3.2). Each node keeps books of its own.
import type { ChainMs } from '../../../../core/src/amount.js';
import { toHex } from '../../../../core/src/bytes.js';
import { present } from '../../../../core/src/assert.js';
import type { Evidence } from '../../../../core/src/conduct.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { Tx } from '../../../../core/src/tx.js';
import { encodeCertificate } from '../../../../core/src/vote.js';
import { Executor } from '../../../../node/src/engine/executor.js';
import { type HeightContext, nextHeight } from '../../../../node/src/engine/height.js';
import { validateBlock } from '../../../../node/src/engine/validate.js';
import type { Genesis } from '../../../../state/src/genesis/genesis.js';
import { genesisState } from '../../../../state/src/genesis/start.js';
import type { StateAt } from '../../../../state/src/transition.js';
import { checkTx, type VerifyTx } from '../../../../state/src/kinds.js';
import type { OnWrite } from '../../../../state/src/containment/supervisor.js';
import { type Application, type BlockFields, isBlockValid } from '../application.js';
import type { ChainEntry, ToyBlock } from '../messages.js';
import type { Standing } from '../standing.js';
import { isSealOf } from './people.js';

/** Every transaction that was ever sent, by id: messages carry no more than that. */
export type Letters = ReadonlyMap<string, Tx>;

const verify: VerifyTx = (key, tx) => isSealOf(key, tx.signedBytes, tx.signature);

/** What a node does by itself once a block is final, as node/src/node.ts has it. */
export type Duties = (executor: Executor, witness: Witness) => void;

/** Evidence that the chain may not know yet. */
export class Witness {
  readonly #found = new Map<string, Evidence>();

  add(evidence: Evidence): void {
    this.#found.set(`${toHex(evidence.publicKey)}/${evidence.height}`, evidence);
  }

  found(): readonly Evidence[] {
    return [...this.#found.values()];
  }

  forget({ publicKey, height }: Evidence): void {
    this.#found.delete(`${toHex(publicKey)}/${height}`);
  }
}

export class Books implements Application {
  readonly #letters: Letters;
  readonly #duties: Duties;
  readonly #witness = new Witness();
  #executor: Executor;
  #context: HeightContext;
  /** Of the newest block. */
  #certificate: Uint8Array = new Uint8Array(0);

  constructor(genesis: Genesis, letters: Letters, duties: Duties = () => undefined) {
    this.#letters = letters;
    this.#duties = duties;
    this.#executor = new Executor(genesisState(genesis), { verify });
    this.#context = nextHeight(this.#executor.at);
  }

  get at(): StateAt {
    return this.#executor.at;
  }

  /** Installs a program with a bug, or without one, and forgets the old program's results. */
  install(onWrite: OnWrite | undefined): void {
    this.#executor = new Executor(this.at, { verify, onWrite });
  }

  hitsBug(block: ToyBlock): boolean {
    const { hash } = block.header;
    if (this.#executor.outcomeOf(hash) === undefined) this.#isRight(block);
    return this.#executor.findFault(hash) !== undefined;
  }

  parksNeedlessly({ header }: ToyBlock): boolean {
    return this.#executor.findNeedlessParking(header.hash) !== undefined;
  }

  /** Of the next height. */
  get context(): HeightContext {
    return this.#context;
  }

  build({ round, timeMs, proposer, ids }: BlockFields): ToyBlock {
    const { block } = this.#executor.build({
      ...{ round, proposer },
      timeMs: timeMs as ChainMs,
      parentCertificate: this.#certificate,
      candidates: ids.map((id) => present(this.#letters.get(toHex(id)), 'a letter that was sent')),
    });
    return this.#wrap(block);
  }

  #wrap(content: NonNullable<ToyBlock['content']>): ToyBlock {
    const { hash, head, txs } = content;
    const { height, round, time: timeMs, proposer, parentHash } = head;
    return {
      header: { ...{ hash, height, round, timeMs, proposer, parentHash } },
      ids: this.#executor.outcomeOf(hash)?.txs.map(({ id }) => id) ?? [],
      ...{ isBad: false, version: 1, acts: [], heraldValue: new Uint8Array(0) },
      content: { ...content, txs },
    };
  }

  isValid(block: ToyBlock, parent: StateAt['parent'], standing: Standing): boolean {
    return isBlockValid(block, parent, standing) && this.#isRight(block);
  }

  #isRight({ content }: ToyBlock): boolean {
    if (content === undefined) return false;
    const validation = { executor: this.#executor, context: this.#context, verify: isSealOf };
    return validateBlock(validation, content).valid;
  }

  append({ block, certificate }: ChainEntry): void {
    const { hash } = block.header;
    if (this.#executor.outcomeOf(hash) === undefined) this.#isRight(block);
    this.#certificate = encodeCertificate(certificate);
    this.#executor.advance(hash, this.#certificate);
    this.#context = nextHeight(this.#executor.at);
    this.#duties(this.#executor, this.#witness);
  }

  witness(evidence: Evidence): void {
    this.#witness.add(evidence);
  }

  takes(id: Hash): boolean {
    const tx = this.#letters.get(toHex(id));
    return tx !== undefined && this.refusalOf(tx) === undefined;
  }

  /** Why it could not stand in the next block, or undefined. */
  refusalOf(tx: Tx): ErrorCode | undefined {
    const { chain, parent } = this.#executor.at;
    const timeMs = (parent.timeMs + 1n) as ChainMs;
    return checkTx({ world: this.#executor.world(), chain, timeMs, verify }, tx);
  }
}
