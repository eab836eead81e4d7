// Markets by their names in commands, and the period that takes orders unless another is named.
import { least } from '../../../core/src/amount.js';
import { ProtocolError, ignorePruned } from '../../../core/src/errors.js';
import type { MarketView } from '../../../client/src/marketConfig.js';
import { chainNow, type Actor, pause } from '../signing/submit.js';

/** Throws UNKNOWN_MARKET. */
export function marketOf({ parameters }: Pick<Actor, 'parameters'>, market: string): MarketView {
  const found = parameters.markets.find(({ id }) => id === market);
  if (found === undefined) throw new ProtocolError('UNKNOWN_MARKET', `unknown market ${market}`);
  return found;
}

/** Like marketOf; throws WRONG_MECHANISM too. */
export function marketThatIs(
  actor: Pick<Actor, 'parameters'>,
  market: string,
  mechanism: string,
): MarketView {
  const found = marketOf(actor, market);
  if (found.mechanism === mechanism) return found;
  throw new ProtocolError(
    'WRONG_MECHANISM',
    `${market} is a ${found.mechanism} market, but this command needs a market with the ` +
      `mechanism ${mechanism}`,
  );
}

/**
 * Requests a market's parameters for one delivery period. For a period that the node has forgotten
 * it returns those of the present, so that the caller refuses it like any period that is over.
 */
export async function fetchMarketFor(
  actor: Pick<Actor, 'client' | 'parameters'>,
  { market, period }: { readonly market: string; readonly period: bigint },
): Promise<MarketView> {
  try {
    const asked = { market, period: String(period) };
    return (await actor.client.call('market_period', asked)).parameters;
  } catch (error) {
    ignorePruned(error);
    return marketOf(actor, market);
  }
}

/** The period that is traded now; by the clock, since transactions are refused by it. */
export async function periodNow(actor: Actor, market: string): Promise<string> {
  const { periodMs } = marketOf(actor, market);
  return ((await chainNow(actor)) / BigInt(periodMs) + 1n).toString();
}

/** An order signed later than so many parts of a period before the end may come too late. */
const LATE_PARTS = 8n;
const LOOK_MS = 200;

/** The next period that takes orders for long enough to place one; waits until it does. */
export async function periodWhenOpen(actor: Actor, market: string): Promise<string> {
  const { periodMs } = marketOf(actor, market);
  let period = await periodNow(actor, market);
  for (;;) {
    const { phases } = await actor.client.call('market_period', { market, period });
    const [first] = phases;
    if (first === undefined) return period;
    const left = BigInt(first.end) - (await chainNow(actor));
    // A window may be shorter than the usual margin, as in `reputation`.
    const marginMs = least(
      BigInt(periodMs) / LATE_PARTS,
      (BigInt(first.end) - BigInt(first.start)) / 2n,
    );
    if (left < marginMs) period = (BigInt(period) + 1n).toString();
    else if ((await chainNow(actor)) < BigInt(first.start)) await pause(LOOK_MS);
    else return period;
  }
}
