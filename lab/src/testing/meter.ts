// The meter of a test's home: registers that rise evenly, and are posted to the home program.
import type { Answer } from '../../../home/src/serve/listener.js';
import type { Clock, ClockWorker } from '../../../rpc/src/client/clock.js';

/** Wh of import and of export. */
export type Energies = readonly [bigint, bigint];

/** The registers at a time, and what they count in each period from then on. */
export interface MeterState {
  readonly sinceMs: number;
  readonly registers: Energies;
  readonly perPeriod: Energies;
}

export class TestMeter implements ClockWorker {
  state: MeterState;
  readonly #post: Answer;
  readonly #clock: Clock;
  readonly #periodMs: number;
  #postedMs: number | undefined;

  constructor(post: Answer, clock: Clock, periodMs: number) {
    this.#post = post;
    this.#clock = clock;
    this.#periodMs = periodMs;
    this.state = { sinceMs: clock.wallMs(), registers: [0n, 0n], perPeriod: [0n, 0n] };
  }

  setFlow(perPeriod: Energies): void {
    this.state = { sinceMs: this.#clock.wallMs(), registers: this.#read(), perPeriod };
  }

  restore(state: MeterState): void {
    this.state = state;
    this.#postedMs = undefined;
  }

  /** The meter is read at each stop of the clock, and makes it stop at the end of each period. */
  async takeTurn(): Promise<number> {
    const nowMs = this.#clock.wallMs();
    if (nowMs !== this.#postedMs) {
      const [importWh, exportWh] = this.#read().map(String);
      const text = JSON.stringify({ importWh, exportWh });
      const { status } = await this.#post({ path: '/meter', text, signature: undefined });
      // A home opens its meter only when it has seen the chain.
      if (status === 200) this.#postedMs = nowMs;
    }
    return nowMs - (nowMs % this.#periodMs) + this.#periodMs;
  }

  #read(): Energies {
    const { sinceMs, registers, perPeriod } = this.state;
    const count = (side: 0 | 1): bigint =>
      registers[side] +
      (perPeriod[side] * BigInt(this.#clock.wallMs() - sinceMs)) / BigInt(this.#periodMs);
    return [count(0), count(1)];
  }
}
