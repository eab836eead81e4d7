// Whether the conduct of a household in a `reputation` market lets its validator stand for the
// bookkeeping right (market-reputation 1.13). Other markets do not judge activity.
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { mayStand } from '../../../market/src/reputation/activity.js';
import { gradesOf } from '../../../market/src/reputation/reputation.js';
import type { Chain } from '../chain.js';
import { PRICES, STANDINGS } from '../markets/reputation/tables.js';
import { attitudeNow } from '../markets/reputation/window.js';
import { ACCOUNTS } from '../schema.js';
import { marketOfMeter, meterOf } from '../tx/context.js';
import type { World } from '../world.js';

/** Each market is ranked once, however many candidates trade in it. */
export function createActivityCheck(
  world: World,
  chain: Chain,
  timeMs: bigint,
): (household: AccountId) => boolean {
  const rankings = new Map<string, ReturnType<typeof rankMarket>>();
  return (household) => {
    const account = world.get(ACCOUNTS, household);
    const meter = account && meterOf(world, account);
    const market = meter === undefined ? '' : marketOfMeter(chain, meter, timeMs);
    const periods = world.get(PRICES, market)?.entered ?? [];
    if (periods.length === 0) return true;
    const ranking = rankings.get(market) ?? rankMarket(world, market);
    rankings.set(market, ranking);
    const own = ranking.find((one) => equalBytes(one.account, household));
    if (own === undefined) return false;
    const { standing, grade } = own;
    const attitude = attitudeNow(standing, periods);
    return mayStand({ attitude, grade, penaltiesPpm: standing.penalties });
  };
}

function rankMarket(world: World, market: string) {
  const all = world.entries(STANDINGS, market);
  const grades = gradesOf(
    all.map(({ value: { reputation } }, registered) => ({ reputation, registered })),
  );
  return all.map(({ key: { account }, value: standing }, index) => {
    return { account, standing, grade: grades[index] ?? 100 };
  });
}
