// The timers of one height. Setting a timer again replaces it.
import type { Timers } from '../ports.js';

export class NamedTimers {
  readonly #timers: Timers;
  readonly #cancels = new Map<string, () => void>();

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  set(name: string, afterMs: number, action: () => void): void {
    this.#cancels.get(name)?.();
    const fire = (): void => {
      this.#cancels.delete(name);
      action();
    };
    this.#cancels.set(name, this.#timers.after(afterMs, fire));
  }

  cancelAll(): void {
    for (const cancel of this.#cancels.values()) cancel();
    this.#cancels.clear();
  }
}
