// Durations and their quantiles, to the millisecond: memory does not grow with their number.

export interface Quantiles {
  readonly p50Ms: number;
  readonly p99Ms: number;
}

export class Times {
  readonly #weights = new Map<number, number>();
  #total = 0;

  add(durationMs: number, weight: number): void {
    const ms = Math.round(durationMs);
    this.#weights.set(ms, (this.#weights.get(ms) ?? 0) + weight);
    this.#total += weight;
  }

  /** undefined where there are none. */
  get quantiles(): Quantiles | undefined {
    if (this.#total === 0) return undefined;
    const sorted = [...this.#weights].sort(([a], [b]) => a - b);
    const at = (share: number): number => {
      let left = share * this.#total;
      for (const [ms, weight] of sorted) {
        left -= weight;
        if (left <= 0) return ms;
      }
      return sorted.at(-1)?.[0] ?? 0;
    };
    return { p50Ms: at(0.5), p99Ms: at(0.99) };
  }
}
