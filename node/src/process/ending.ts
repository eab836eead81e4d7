// How a node ends: it hangs up first, then gives back what it holds. One that must not sign any
// more hangs up at once, and answers for a little longer, so that `status` and `why` can tell.
import type { ProtocolError } from '../../../core/src/errors.js';
import type { Stop, Timers } from '../ports.js';

/** So long a node that must not sign any more still answers questions, wall ms. */
const TELLS_FOR_MS = 10_000;

export interface EndingNeeds {
  readonly timers: Timers;
  readonly stop: Stop;
  /** Ends whatever signs, sends or listens to peers; begins with the first call. */
  readonly hangUp: () => Promise<void>;
  /** Closes files and threads. */
  readonly release: () => Promise<void>;
}

export class Ending {
  readonly #needs: EndingNeeds;
  #quiet: Promise<void> | undefined;
  #closed: Promise<void> | undefined;
  #cancel: (() => void) | undefined;

  constructor(needs: EndingNeeds) {
    this.#needs = needs;
  }

  #hangUp(): Promise<void> {
    this.#quiet ??= this.#needs.hangUp();
    return this.#quiet;
  }

  /** Silent from now on; the process stops with the error in a moment. */
  retire(error: ProtocolError): void {
    const { timers, stop } = this.#needs;
    this.#cancel ??= timers.after(TELLS_FOR_MS, () => stop(error));
    void this.#hangUp();
  }

  /** Ends everything once; a second call waits for the same end. */
  close(): Promise<void> {
    this.#cancel?.();
    this.#closed ??= this.#hangUp().then(this.#needs.release);
    return this.#closed;
  }
}
