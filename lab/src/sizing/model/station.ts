// The one thread of a simulated node and its way to the others. Work is done in the order in which
// it comes, so a node needs no queue of its own: its clock runs ahead of the network's by the work
// that is not done yet, and what it sends or schedules counts from that clock.
import type { Timers } from '../../../../node/src/ports.js';
import type { EventQueue } from '../../discreteEvents/queue.js';
import type { Chain } from './chain.js';
import { FRAME_MS } from './costs.js';
import { type Frame, Frames } from './frames.js';
import type { Lines } from './lines.js';
import type { Load } from './load.js';
import type { RunRecord } from './record.js';
import type { Setting } from './setting.js';

/** What the nodes of a run share. */
export interface Run {
  readonly setting: Setting;
  readonly nodes: number;
  readonly queue: EventQueue;
  readonly lines: Lines<Frame>;
  readonly chain: Chain;
  readonly load: Load;
  readonly record: RunRecord;
}

export class Station implements Timers {
  readonly run: Run;
  readonly index: number;
  readonly frames: Frames;
  /** How much longer work takes beside the transactions that come in. */
  readonly #slowness: number;
  #nextPeer = 0;
  clockMs = 0;

  constructor(run: Run, index: number) {
    this.run = run;
    this.index = index;
    this.frames = new Frames(run.chain, index);
    this.#slowness = 1 / (1 - run.load.busy);
  }

  /** Something comes: it is taken up now, or when the work before it is done. */
  wake(): void {
    this.clockMs = Math.max(this.clockMs, this.run.queue.now());
  }

  work(ms: number): void {
    this.clockMs += ms * this.#slowness;
  }

  /** To one node, or to all others. False where it is lost. */
  send(frame: Frame, to?: number): boolean {
    const coming = this.run.lines.send(frame, to, this.clockMs);
    this.work(FRAME_MS * (to === undefined ? this.run.nodes - 1 : 1));
    return coming > 0;
  }

  /** Peers take turns in being asked. */
  nextPeer(): number {
    const { nodes } = this.run;
    return (this.index + 1 + (this.#nextPeer++ % (nodes - 1))) % nodes;
  }

  after(ms: number, action: () => void): () => void {
    const { queue } = this.run;
    let isWanted = true;
    queue.after(Math.max(0, this.clockMs - queue.now()) + ms, () => {
      if (!isWanted) return;
      this.wake();
      action();
    });
    return () => {
      isWanted = false;
    };
  }
}
