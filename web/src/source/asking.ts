// One question that is asked again and again while somebody reads its answer. A newer answer is
// never replaced by one that was on its way before it.

/** Why no answer came. */
export interface NoAnswer {
  readonly code: string;
}

export interface AskingOptions<T> {
  /** `early`: takes what can be shown until the answer is there. Throws a trouble. */
  readonly ask: (early: (value: T) => void) => Promise<T>;
  /** Nobody looks at the page. */
  readonly isHidden: () => boolean;
}

/** It passes by itself: also what is asked just once is asked again. */
const PASSES: ReadonlySet<string> = new Set(['AWAY', 'NOT_READY', 'RPC_LIMIT', 'RPC_UNREACHABLE']);
const AGAIN_MS = 2000;

export class Asking<T, E extends NoAnswer> {
  /** With how often each wants a new answer, ms; 0: once. */
  readonly #readers = new Map<() => void, number>();
  value: T | undefined;
  trouble: E | undefined;
  readonly #options: AskingOptions<T>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isAsking = false;
  #asked = 0;
  /** The newest question that has an answer. */
  #answered = 0;

  constructor(options: AskingOptions<T>) {
    this.#options = options;
  }

  get isRead(): boolean {
    return this.#readers.size > 0;
  }

  /** The most eager of its readers decides; Infinity: nobody wants another answer. */
  get #everyMs(): number {
    return Math.min(...[...this.#readers.values()].filter((ms) => ms > 0));
  }

  join(read: () => void, everyMs: number): void {
    const isFirst = !this.isRead;
    this.#readers.set(read, everyMs);
    if (isFirst || (everyMs > 0 && this.#timer === undefined && !this.#isAsking)) void this.run();
  }

  leave(read: () => void): void {
    this.#readers.delete(read);
    if (!this.isRead) this.#pause();
  }

  /** Who comes back to the page after hours sees what is true now. */
  wake(): void {
    if (this.#everyMs < Infinity) void this.run();
  }

  /** Asks at once; resolves when the answer is there. */
  async run(): Promise<void> {
    this.#pause();
    this.#isAsking = true;
    if (!this.#options.isHidden() || this.value === undefined) await this.#ask();
    this.#isAsking = false;
    this.#pause();
    const againMs = PASSES.has(this.trouble?.code ?? '') ? AGAIN_MS : Infinity;
    const everyMs = this.#everyMs < Infinity ? this.#everyMs : againMs;
    if (this.isRead && everyMs < Infinity) this.#timer = setTimeout(() => void this.run(), everyMs);
  }

  #pause(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** What was known, and what is on its way, is of no use any more. */
  forget(): void {
    this.#answered = this.#asked;
    this.value = undefined;
    this.trouble = undefined;
  }

  async #ask(): Promise<void> {
    this.#asked += 1;
    const number = this.#asked;
    try {
      const value = await this.#options.ask((early) => {
        // An older one that is proved says more.
        if (this.value === undefined && number > this.#answered) this.#tell(early);
      });
      if (number <= this.#answered) return;
      this.#answered = number;
      this.trouble = undefined;
      this.#tell(value);
    } catch (error) {
      if (number <= this.#answered) return;
      this.trouble = error as E;
      this.#tell(this.value);
    }
  }

  #tell(value: T | undefined): void {
    this.value = value;
    for (const read of this.#readers.keys()) read();
  }
}
