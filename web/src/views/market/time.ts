// The chain's time as it goes on between two answers of the home, and answers that stay until the
// next one is there.
import { useEffect, useRef, useState } from 'preact/hooks';
import { type ChainClock, parseClock } from '../../../../client/src/agent/clock.js';
import { useMy, useTold } from '../../source/live.js';
import { who } from '../../source/who.js';

const TICK_MS = 1000;

/** Chain ms now; undefined: not known yet. */
export function useNow(): number | undefined {
  const isHome = who.value?.home !== undefined;
  return isHome ? useHomeNow() : useNodeNow();
}

function useTick(): void {
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => tick((n) => n + 1), TICK_MS);
    return () => clearInterval(timer);
  }, []);
}

function useHomeNow(): number | undefined {
  useTick();
  const home = useMy('my_home', {}).value;
  const told = useRef({ now: '', atMs: 0 });
  if (home === undefined) return undefined;
  if (home.now !== told.current.now) told.current = { now: home.now, atMs: performance.now() };
  return (
    Number(home.now) + (performance.now() - told.current.atMs) * (home.isStepped ? 0 : home.rate)
  );
}

/** The clock for the page of a node. It polls the node only if the clock is stepped. */
export function useNodeClock(): ChainClock | undefined {
  const isStepped = useRef(false);
  const clock = useTold('chain_parameters', {}, isStepped.current ? TICK_MS : 0).value?.value.clock;
  isStepped.current ||= clock?.steppedMs !== undefined;
  return clock && parseClock(clock);
}

function useNodeNow(): number | undefined {
  useTick();
  return useNodeClock()?.now();
}

/** The last value that was known: a question for another period takes a moment. */
export function useLast<T>(value: T | undefined): T | undefined {
  const last = useRef(value);
  if (value !== undefined) last.current = value;
  return last.current;
}
