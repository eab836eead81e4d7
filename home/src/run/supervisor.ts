// Keeps a home running while its settings change. The socket and the port stay open, and all other
// parts are restarted from the folder as after a power cut, so sealed bids and readings survive.
import { changeSettings, readWrittenSettings, type SettingsChanges } from '../folder/settings.js';
import type { Answer } from '../serve/listener.js';

/**
 * Writes the changes to home.json, and resolves once the home runs with them. If it cannot start
 * with them, the previous settings are restored and the error is thrown.
 */
export type ApplySettings = (changes: SettingsChanges) => Promise<void>;

export interface Supervised {
  /** Rejects where the parts cannot go on. */
  readonly failed: Promise<never>;
  /** Resolves once nothing more is written to the folder. */
  stop(): Promise<void>;
}

export class Supervisor<Parts extends Supervised> {
  readonly #dir: string;
  readonly #start: (isRestart: boolean) => Promise<Parts>;
  #parts: Parts | undefined;
  #isRunning = false;
  #isClosed = false;
  /** Restarts wait for each other. It never rejects. */
  #queue: Promise<unknown> = Promise.resolve();
  #fail: (error: unknown) => void = () => undefined;
  /** Rejects where the home cannot go on. */
  readonly failed = new Promise<never>((_, reject) => {
    this.#fail = reject;
  });

  constructor(dir: string, start: (isRestart: boolean) => Promise<Parts>) {
    this.#dir = dir;
    this.#start = start;
    this.failed.catch(() => undefined);
  }

  /** During a restart these are the stopped parts; undefined before the first start. */
  get parts(): Parts | undefined {
    return this.#parts;
  }

  async open(): Promise<void> {
    const parts = await this.#start(this.#parts !== undefined);
    this.#parts = parts;
    this.#isRunning = true;
    parts.failed.catch((error: unknown) => {
      if (this.#isRunning && this.#parts === parts) this.#fail(error);
    });
  }

  /** Makes requests that arrive during a restart wait for its end. */
  hold(answer: Answer): Answer {
    return (asked) => this.#queue.then(() => answer(asked));
  }

  readonly applySettings: ApplySettings = (changes) => {
    const applied = this.#queue.then(() => this.#apply(changes));
    this.#queue = applied.catch(() => undefined);
    return applied;
  };

  /** Runs `work` while nothing writes to the folder, then goes on from what the folder holds. */
  readonly pause = (work: () => Promise<void>): Promise<void> => {
    const done = this.#queue.then(async () => {
      await this.#stop();
      await work();
      await this.open();
    });
    this.#queue = done.catch(this.#fail);
    return done;
  };

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#queue;
    await this.#stop();
  }

  async #apply(changes: SettingsChanges): Promise<void> {
    const written = readWrittenSettings(this.#dir);
    const previous = Object.fromEntries(Object.keys(changes).map((name) => [name, written[name]]));
    changeSettings(this.#dir, changes);
    if (this.#isClosed) return;
    try {
      await this.#stop();
      await this.open();
    } catch (error) {
      await this.#restore(previous).catch(this.#fail);
      throw error;
    }
  }

  async #restore(previous: SettingsChanges): Promise<void> {
    changeSettings(this.#dir, previous);
    await this.open();
  }

  async #stop(): Promise<void> {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    await this.#parts?.stop();
  }
}
