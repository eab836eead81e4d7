// A simulated node that is behind asks one peer after the other for final blocks, as
// node/src/sync/sync.ts does (consensus 8.1).
import { SYNC_MAX_BLOCKS, SYNC_MAX_BYTES } from '../../../../core/src/limits.js';
import type { FinalBlock } from './chain.js';
import type { Station } from './station.js';

/** After a question that brought no block, as in the node. */
const RETRY_MS = 200;
const MAX_MISSES = 20;

export interface CatchUpNeeds {
  readonly station: Station;
  /** Final here. */
  readonly blocks: readonly FinalBlock[];
  /** Checks the next block and its certificate, and makes it final. */
  readonly take: (next: FinalBlock) => void;
}

export class CatchUp {
  readonly #needs: CatchUpNeeds;
  /** The highest tip that a peer has told of. */
  #told = 0;
  #isAsking = false;
  #misses = 0;

  constructor(needs: CatchUpNeeds) {
    this.#needs = needs;
  }

  request(height: number, peer: number | undefined): void {
    this.#told = Math.max(this.#told, height);
    if (this.#isAsking) return;
    this.#misses = 0;
    this.#ask(peer);
  }

  #ask(preferred?: number): void {
    const { station, blocks } = this.#needs;
    this.#isAsking = this.#told > blocks.length && this.#misses < MAX_MISSES;
    if (!this.#isAsking) {
      this.#told = 0;
      return;
    }
    const peer = preferred ?? station.nextPeer();
    if (!station.send(station.frames.getChain(blocks.length), peer))
      this.failAfter(2 * station.run.lines.latencyMs(station.index, peer));
  }

  /** Question or answer is lost: a stream that breaks tells so. */
  failAfter(ms: number): void {
    this.#needs.station.after(ms, () => this.answered([]));
  }

  answered(offered: readonly FinalBlock[]): void {
    const { station, blocks, take } = this.#needs;
    const before = blocks.length;
    for (const next of offered)
      if (Number(next.block.header.height) === blocks.length + 1) take(next);
    this.#misses = blocks.length > before ? 0 : this.#misses + 1;
    if (this.#misses === 0) this.#ask();
    else station.after(RETRY_MS, () => this.#ask());
  }

  /** What a peer with that tip gets. */
  after(tip: number): readonly FinalBlock[] {
    let bytes = 0;
    return this.#needs.blocks.slice(tip, tip + SYNC_MAX_BLOCKS).filter(({ block }, i) => {
      bytes += block.bytes;
      return i === 0 || bytes <= SYNC_MAX_BYTES;
    });
  }
}
