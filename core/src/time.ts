// Lengths of time in ms: numbers for calendars and wall clocks, bigint for the time of the chain.
export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;
export const CHAIN_HOUR_MS = 3_600_000n;
export const CHAIN_DAY_MS = 86_400_000n;

export interface ClockOrigin {
  readonly wallStartMs: bigint;
  readonly chainStartMs: bigint;
  readonly rate: number;
}
