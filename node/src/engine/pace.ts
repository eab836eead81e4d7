// How many transactions this node puts into a block it proposes. A block that takes too long to
// execute costs a round, and a round costs more than a smaller block; how long it takes depends on
// the slowest machine of a quorum, which nobody knows. So the proposer learns it: half as many
// after a height that needed another round, a quarter more after a full block that did not, unless
// building that block was already slow.
import { LEAST_BLOCK_TXS } from '../../../core/src/limits.js';

const FIRST_LIMIT = 1000;
const MOST = 20_000;
const GROWTH = 1.25;

export class Pace {
  #limit = FIRST_LIMIT;
  #height = -1n;
  #txs = 0;
  #wasSlow = false;
  /** The newest block was this node's, and full: the next one need not wait (consensus 3.7a). */
  hasBacklog = false;

  get limit(): number {
    return this.#limit;
  }

  /** This node has built a block. */
  built(height: bigint, txs: number, wasSlow = false): void {
    this.#wasSlow = wasSlow;
    this.#height = height;
    this.#txs = txs;
  }

  /** A block became final, by whomever; `round` is that of its certificate. */
  decided(height: bigint, round: number): void {
    this.hasBacklog = height === this.#height && round === 0 && this.#txs >= this.#limit;
    if (height !== this.#height || this.#txs === 0) return;
    if (round > 0)
      this.#limit = Math.max(LEAST_BLOCK_TXS, Math.floor(Math.min(this.#limit, this.#txs) / 2));
    else if (this.hasBacklog && !this.#wasSlow)
      this.#limit = Math.min(MOST, Math.ceil(this.#limit * GROWTH));
  }
}
