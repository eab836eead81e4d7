// A clock that stands still while the test process gets no CPU. A test chain that runs 200 times
// faster than real time would otherwise skip a whole bidding phase during one stall.

/** Interval between two checks that the event loop is running. */
const BEAT_MS = 10;
/** The clock advances by at most this much in one turn of the event loop. */
const MAX_STEP_MS = 25;

export interface SteadyClock {
  /** Runs `body` while `Date.now`, and with it chain time, stands still. Timers keep running. */
  readonly freezeDuring: <T>(body: () => Promise<T>) => Promise<T>;
}

/**
 * Replaces `Date.now` and `performance.now` for the rest of this process; call it once, at the top
 * of a test file. Do not use it if a child process or a browser must agree on the chain time.
 */
export function installSteadyClock(): SteadyClock {
  const readReal = performance.now.bind(performance);
  let beatRealMs = readReal();
  let beatSteadyMs = beatRealMs;
  const readSteady = (realMs: number = readReal()): number =>
    beatSteadyMs + Math.min(realMs - beatRealMs, MAX_STEP_MS);
  setInterval(() => {
    const realMs = readReal();
    beatSteadyMs = readSteady(realMs);
    beatRealMs = realMs;
  }, BEAT_MS).unref();

  let originMs = Date.now() - beatSteadyMs;
  let frozenMs: number | undefined;
  let freezes = 0;
  performance.now = (): number => readSteady();
  Date.now = (): number => frozenMs ?? Math.floor(originMs + readSteady());

  async function freezeDuring<T>(body: () => Promise<T>): Promise<T> {
    const atMs = Date.now();
    frozenMs = atMs;
    freezes += 1;
    try {
      return await body();
    } finally {
      freezes -= 1;
      if (freezes === 0) {
        originMs = Math.ceil(atMs - readSteady());
        frozenMs = undefined;
      }
    }
  }
  return { freezeDuring };
}
