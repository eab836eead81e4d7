// Looks on from outside while nodes confirm and finalise blocks: whether they agree, and how long
// it took (consensus 2). A transaction is timed from its sending until a node sees the block that
// has it confirmed, or final; every node counts alike, since it may have been sent to any.
import { equalBytes } from '../../../../core/src/bytes.js';
import type { FinalBlock, SizedBlock } from './chain.js';
import type { Load } from './load.js';
import { Times } from './times.js';

/** Transactions of a block that stand for all of it. */
const SAMPLES = 32;

export interface Seen extends FinalBlock {
  /** undefined: this node saw no committee certificate, and learns both at once. */
  readonly confirmedMs: number | undefined;
  readonly finalMs: number;
}

interface Height extends FinalBlock {
  /** That have it. */
  nodes: number;
  isForked: boolean;
}

export class RunRecord {
  readonly #load: Load;
  readonly #nodes: number;
  readonly #heights: Height[] = [];
  /** When the first block of each height was begun, in whatever round. */
  readonly #begunMs = new Map<bigint, number>();
  readonly txConfirmed = new Times();
  readonly txFinal = new Times();
  readonly blockConfirmed = new Times();
  readonly blockFinal = new Times();
  /** Heights that every node has. */
  everywhere = 0;

  constructor(load: Load, nodes: number) {
    this.#load = load;
    this.#nodes = nodes;
  }

  /** Of each height the block that was final first. */
  get chain(): readonly FinalBlock[] {
    return this.#heights;
  }

  /** Heights at which two nodes have different final blocks. */
  get forks(): number {
    return this.#heights.filter(({ isForked }) => isForked).length;
  }

  begun(height: bigint, ms: number): void {
    if (!this.#begunMs.has(height)) this.#begunMs.set(height, ms);
  }

  /** Gives what the node keeps: nodes that agree share one certificate, so memory stays flat. */
  final({ block, certificate, finalMs, confirmedMs = finalMs }: Seen): FinalBlock {
    const { height, hash } = block.header;
    const at = Number(height) - 1;
    const first = this.#heights[at] ?? { block, certificate, nodes: 0, isForked: false };
    this.#heights[at] = first;
    first.isForked ||= !equalBytes(first.block.header.hash, hash);
    first.nodes += 1;
    if (first.nodes === this.#nodes) this.everywhere = at + 1;
    const begunMs = this.#begunMs.get(height) ?? 0;
    this.blockConfirmed.add(confirmedMs - begunMs, 1);
    this.blockFinal.add(finalMs - begunMs, 1);
    this.#time(block, this.txConfirmed, confirmedMs);
    this.#time(block, this.txFinal, finalMs);
    return first.isForked ? { block, certificate } : first;
  }

  #time({ firstTx, endTx }: SizedBlock, times: Times, untilMs: number): void {
    const samples = Math.min(SAMPLES, endTx - firstTx);
    const each = (endTx - firstTx) / samples;
    for (let i = 0; i < samples; i++)
      times.add(untilMs - this.#load.sentMs(firstTx + Math.floor(i * each + (each - 1) / 2)), each);
  }
}
