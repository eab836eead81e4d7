// The proposal `leastNotice`, and which markets the notice protects (consensus 8.5q).
import {
  changeNotice,
  findEarliestStartMs,
  type LeastNotice,
} from '../../../core/src/leastNotice.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import { supports } from '../../../core/src/rules.js';
import type { Chain } from '../chain.js';
import { ENROLLED } from '../schema.js';
import type { World } from '../world.js';
import type { ChangeRule } from './rule.js';
import { LEAST_NOTICE } from './tables.js';

interface State {
  readonly world: Pick<World, 'get'>;
  readonly chain: Chain;
}

export function readLeastNotice({ world, chain }: State): LeastNotice {
  const voted = supports(chain.version, 'leastNotice') ? world.get(LEAST_NOTICE, '') : undefined;
  return voted ?? { days: chain.consensus.noticeDays, next: undefined };
}

/**
 * Whether a meter has ever been enrolled in the market, or in one that it trades beside. The count
 * stays in the state at 0, so a centre gains nothing by emptying a market first.
 */
export const hasHadMeters = (world: State['world'], { id, params }: MarketConfig): boolean =>
  [id, ...params.beside].some((one) => world.get(ENROLLED, one) !== undefined);

/** Whether a change of the market that can cost money comes too early at `fromMs`. */
export function lacksNotice(
  state: State & { readonly timeMs: bigint },
  market: MarketConfig,
  fromMs: bigint,
): boolean {
  const earliestMs = findEarliestStartMs(readLeastNotice(state), state.timeMs);
  return earliestMs > state.timeMs && fromMs < earliestMs && hasHadMeters(state.world, market);
}

export const leastNotice: ChangeRule<'leastNotice'> = {
  check(_, { market, days }) {
    if (market !== '') return 'BAD_ENCODING';
    return days > CONSENSUS_RANGES.noticeDays.max ? 'PARAM_RANGE' : undefined;
  },
  carryOut(context, { days }) {
    const { world, timeMs } = context;
    world.set(LEAST_NOTICE, '', changeNotice(readLeastNotice(context), days, timeMs));
  },
};
