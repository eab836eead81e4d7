// Until when a key in the browser has to see to an order.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';

type Phases = ResultOf<'market_period'>['phases'];

/** Phases in which an order is sent and opened, and what came of it is signed. */
const OWN: ReadonlySet<string> = new Set(['declare', 'orders', 'reveal', 'choose', 'sign']);

interface Ends {
  /** A sealed one has to be open: in the first bidding round that is not over. */
  readonly openMs: number;
  /** Nothing is left to do. */
  readonly untilMs: number;
}

/** Chain ms; undefined: nobody orders anything there. */
export function endsOf(phases: Phases, nowMs: number): Ends | undefined {
  const endsIn = (names: ReadonlySet<string>): readonly number[] =>
    phases.filter(({ name }) => names.has(name)).map(({ end }) => Number(end));
  const all = endsIn(OWN);
  if (all.length === 0) return undefined;
  const untilMs = Math.max(...all);
  const openings = endsIn(new Set(['reveal'])).filter((endMs) => endMs > nowMs);
  return { openMs: Math.min(untilMs, ...openings), untilMs };
}
