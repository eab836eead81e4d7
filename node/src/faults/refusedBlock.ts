// Records that the chain's only validator has signed a block which this node finds invalid
// (consensus 3.4c). No other validator can say who is right, so this node's store may be the only
// honest copy. The record outlasts a restart, because that validator may be off by then.
import { join } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { networkOf } from '../../../state/src/draw.js';
import type { Executor } from '../engine/executor.js';
import type { Log } from '../ports.js';

export interface RefusedBlockOptions {
  readonly dataDir: string;
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly log: Pick<Log, 'error'>;
}

export class RefusedBlock {
  readonly #options: RefusedBlockOptions;
  readonly #file: string;
  /** The hash of the last valid block, in hex. The refusal ends when the node passes that block. */
  #parent: string | undefined;

  constructor(options: RefusedBlockOptions) {
    this.#options = options;
    this.#file = join(options.dataDir, 'refused-after');
    try {
      this.#parent = readTextFile(this.#file).trim();
    } catch {
      // Most nodes have no such file. Others find the fault again when they get the block.
    }
  }

  /** Undefined unless the node stands before a block that it has refused. */
  get height(): bigint | undefined {
    const { hash, height } = this.#options.executor.at.parent;
    return this.#parent !== undefined && this.#parent === toHex(hash) ? height + 1n : undefined;
  }

  /** The next block has a valid certificate, and is invalid. */
  record(): void {
    const { executor, log } = this.#options;
    if (this.height !== undefined || networkOf(executor.world()).validators.length > 1) return;
    this.#parent = toHex(executor.at.parent.hash);
    let error: string | undefined;
    try {
      replaceFile(this.#file, `${this.#parent}\n`);
    } catch (cause) {
      if (!(cause instanceof ProtocolError)) throw cause;
      error = cause.message;
    }
    log.error(
      { code: 'SAFETY_ALARM', height: `${this.height}`, error },
      'the only validator signed an invalid block: keep this folder, and run busbar why',
    );
  }

  /** For `why`. */
  explain(): string | undefined {
    const { height } = this;
    if (height === undefined) return undefined;
    return (
      `the only validator, normally the trading centre, signed block ${height}, which this ` +
      'machine finds invalid. It has signed wrong books, has replaced earlier blocks, or runs ' +
      `another version of the program. Keep the folder ${this.#options.dataDir}: it may hold ` +
      `the only honest copy, up to block ${height - 1n}. Save all balances with their proofs ` +
      '(busbar account balances --out balances.json), tell the households, and ask the operator ' +
      'for an explanation'
    );
  }
}
