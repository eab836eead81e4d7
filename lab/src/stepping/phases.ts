// Advances a stepped chain to a phase of a delivery period.
import { ProtocolError } from '../../../core/src/errors.js';
import { hasResult } from '../../../client/src/agent/outcome.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { MARKET_ID } from '../network/genesis.js';

type PeriodView = ResultOf<'market_period'>;

export interface PhaseNeeds {
  readonly client: Pick<RpcClient, 'call'>;
  /** Resolves when the newest block has this chain time. */
  readonly advanceTo: (timeMs: number) => Promise<void>;
}

/** Settlement may wait for readings or ballots, but not for more periods than this. */
const MAX_LATE_PERIODS = 8;

const fetchPeriod = ({ client }: PhaseNeeds, period?: number): Promise<PeriodView> =>
  client.call('market_period', {
    market: MARKET_ID,
    ...(period !== undefined && { period: String(period) }),
  });

/** Throws USAGE for a phase that the market does not have. */
function hasReached(view: PeriodView, phase: string): boolean {
  if (phase === 'cleared') return hasResult(view.mechanism, view);
  if (phase === 'settled') return view.phase === 'settled' || view.phase === 'over';
  const last = view.phases.findLast(({ name }) => name === phase);
  if (last !== undefined) return Number(view.time) >= Number(last.start);
  const names = new Set([...view.phases.map(({ name }) => name), 'cleared', 'settled']);
  throw new ProtocolError(
    'USAGE',
    `phase: a ${view.mechanism} market has the phases ${[...names].sort().join(', ')}`,
  );
}

function findNextMs({ time, phases, steps, parameters }: PeriodView): number {
  const all = [...phases.flatMap(({ start, end }) => [start, end]), ...Object.values(steps)];
  const later = all.map(Number).filter((ms) => ms > Number(time));
  return later.length > 0 ? Math.min(...later) : Number(time) + Number(parameters.periodMs);
}

/** Returns the start of the first period after the running one that has `phase` still ahead. */
export async function findNextStart(needs: PhaseNeeds, phase: string): Promise<number> {
  const { time, parameters } = await fetchPeriod(needs);
  const periodMs = Number(parameters.periodMs);
  let period = Math.floor(Number(time) / periodMs) + 1;
  while (hasReached(await fetchPeriod(needs, period), phase)) period++;
  return period * periodMs;
}

/**
 * Advances until the period that begins at `startMs` is in `phase`. Returns false if it had reached
 * that phase before. A phase that occurs in each bidding round is reached at its next occurrence.
 */
export async function advanceToPhase(
  needs: PhaseNeeds,
  phase: string,
  startMs: number,
): Promise<boolean> {
  const periodMs = Number((await fetchPeriod(needs)).parameters.periodMs);
  const period = startMs / periodMs;
  if (!Number.isSafeInteger(period) || period < 0)
    throw new ProtocolError('USAGE', `start: expected the start of a period of ${periodMs} ms`);
  let view = await fetchPeriod(needs, period);
  if (hasReached(view, phase)) return false;
  const next = view.phases.find((one) => one.name === phase && +one.start > +view.time);
  if (next !== undefined && phase !== 'settled') {
    await needs.advanceTo(Number(next.start));
    return true;
  }
  while (!hasReached(view, phase)) {
    if (Number(view.time) > startMs + MAX_LATE_PERIODS * periodMs)
      throw new ProtocolError(
        'NOT_READY',
        `the period has stayed in the phase ${view.phase}: see market_period for the cause`,
      );
    await needs.advanceTo(findNextMs(view));
    view = await fetchPeriod(needs, period);
  }
  return true;
}
