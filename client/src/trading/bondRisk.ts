// Whether a sealed bid is about to forfeit its bond, how much that is, and until when.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import type { Agent } from '../agent/agent.js';
import type { HomeChain } from '../agent/homeChain.js';
import { BID } from '../agent/promises.js';
import { moneyText } from '../agent/sentences.js';
import { timeText } from '../events.js';
import type { ProvenPeriod } from './period.js';

export interface BondRisk {
  readonly cause: 'noNode' | 'lostOpening';
  /** The bond that the chain has locked. The forfeit can be less. */
  readonly amount: bigint;
  /** The end of the reveal phase, chain ms. */
  readonly untilMs: number;
}

interface Situation {
  readonly home: HomeChain;
  readonly agent: Agent;
  readonly hasNode: boolean;
}

/** Most breaks end within this part of the reveal phase, and need no person. */
const PATIENCE_PART = 0.25;

/** `sealed`: the periods in which the account had a sealed bid when the chain was last seen. */
export function findBondRisk(
  sealed: readonly ProvenPeriod['news'][],
  { home, agent, hasNode }: Situation,
): BondRisk | undefined {
  const nowMs = home.clock.now();
  for (const { market: id, period: index, bond: amount = 0n } of sealed) {
    const [market, period] = [marketOf(home.chain, id), index as PeriodIndex];
    const window = market && windowOf(market, period, 'reveal');
    if (window === undefined || amount === 0n || nowMs >= window.endMs) continue;
    const [startMs, untilMs] = [Number(window.startMs), Number(window.endMs)];
    const isOwn = agent.inspect({ market: id, period }).promises.some(({ name }) => name === BID);
    if (!isOwn && agent.account?.barred !== 'mandate')
      return { cause: 'lostOpening', amount, untilMs };
    if (isOwn && !hasNode && nowMs >= startMs + (untilMs - startMs) * PATIENCE_PART)
      return { cause: 'noNode', amount, untilMs };
  }
  return undefined;
}

export function describeBondRisk({ cause, amount, untilMs }: BondRisk, home: HomeChain): string {
  const { currency, chain, clock } = home;
  const most = moneyText(amount, { currency, priceDecimals: chain.priceDecimals });
  const due = `a sealed bid must be revealed before ${timeText(clock.wallAt(untilMs))}`;
  return cause === 'noNode'
    ? `${due}, but no node responds. If the community's network is down, you lose nothing; if it ` +
        `is your connection, you forfeit up to ${most}: check your internet connection`
    : `${due}, or you forfeit up to ${most}. This program has no record of it: keep the program ` +
        'running that sealed it with your key';
}
