// A full node keeps links with a few of the others. When no block comes for long, these may be cut
// off together with it: it looks for more until blocks come again.
import type { Timers } from '../ports.js';

/** So many times the longest pause between two blocks without one are a reason to look. */
export const QUIET_HEIGHTS = 3;

export interface NewsNeeds {
  readonly timers: Timers;
  /** Calls at each final block; gives what ends that. */
  readonly onFinal: (listener: () => void) => () => void;
  readonly quietMs: number;
  readonly seek: (isSeeking: boolean) => void;
}

/** Gives what ends the watch. */
export function seekNews({ timers, onFinal, quietMs, seek }: NewsNeeds): () => void {
  let isSeeking = false;
  const wait = (): (() => void) =>
    timers.after(quietMs, () => {
      isSeeking = true;
      seek(true);
    });
  let cancel = wait();
  const stopListening = onFinal(() => {
    cancel();
    cancel = wait();
    if (!isSeeking) return;
    isSeeking = false;
    seek(false);
  });
  return () => {
    cancel();
    stopListening();
  };
}
