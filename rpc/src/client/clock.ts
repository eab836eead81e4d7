// The port for time and timers, and its implementation on this machine's clock. On a development
// chain, nodes, homes and relays can have a stepped clock instead (docs/decisions/0067).

export type Cancel = () => void;

/** A client of the chain, such as a home, for which a stepped clock waits. */
export interface ClockWorker {
  /**
   * Does the work that is due now, and resolves with the wall ms at which more is due.
   * `hasNewBlocks`: the chain has grown since the last turn.
   */
  takeTurn(hasNewBlocks: boolean): Promise<number>;
}

/** The return of a development chain to a snapshot. */
export interface Revert {
  /** 1 for the first revert since the chain was started. */
  readonly count: number;
  /** The time and the newest block of the snapshot. */
  readonly timeMs: number;
  readonly height: number;
}

export interface Clock {
  /** UTC, ms since 1970; may be set back. */
  wallMs(): number;
  /** Never goes back; only differences mean something. */
  monotonicMs(): number;
  after(ms: number, action: () => void): Cancel;
  /** Only a stepped clock has this. It calls the worker, which then needs no timer of its own. */
  readonly attach?: (worker: ClockWorker) => Cancel;
  /** Only the stepped clock of a node has this. A revert restarts the node. */
  readonly lastRevert?: Revert | undefined;
}

/** Smaller differences between the wall clock and monotonic time are jitter. */
const MIN_JUMP_MS = 1000;
/** Shorter timers are timeouts and safety intervals, which must last their full time. */
const MIN_DEADLINE_MS = 10_000;
/** `setTimeout` fires at once if it is given more. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

interface Timer {
  /** In monotonic time. */
  dueMs: number;
  handle: ReturnType<typeof setTimeout>;
  readonly fire: () => void;
}

const timers = new Set<Timer>();
/** Wall time less monotonic time, when the wall clock was last read. */
let offsetMs = Date.now() - performance.now();

/**
 * Monotonic time stands still while a machine sleeps, and ignores a clock that is set forwards.
 * Deadlines of the chain do not, so each jump of the wall clock shortens the long timers.
 */
export function readSystemMs(): number {
  const [wallMs, nowMs] = [Date.now(), performance.now()];
  const jumpMs = wallMs - nowMs - offsetMs;
  offsetMs = wallMs - nowMs;
  if (jumpMs >= MIN_JUMP_MS)
    for (const timer of timers) {
      clearTimeout(timer.handle);
      timer.dueMs -= jumpMs;
      timer.handle = setTimeout(timer.fire, Math.max(0, timer.dueMs - nowMs));
    }
  return wallMs;
}

function startTimer(wantedMs: number, action: () => void): Cancel {
  // A jump that came before this timer must not shorten it.
  readSystemMs();
  const ms = Math.min(wantedMs, MAX_TIMEOUT_MS);
  const fire = (): void => {
    timers.delete(timer);
    action();
  };
  const timer: Timer = { dueMs: performance.now() + ms, handle: setTimeout(fire, ms), fire };
  if (ms >= MIN_DEADLINE_MS) timers.add(timer);
  return () => {
    timers.delete(timer);
    clearTimeout(timer.handle);
  };
}

export const systemClock: Clock = {
  wallMs: readSystemMs,
  monotonicMs: () => performance.now(),
  after: startTimer,
};
