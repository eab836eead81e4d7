// The gauges of each tie, read from the state at a scrape.
import { keyText } from '../../../core/src/bytes.js';
import { TIE_OVERDUE_MS } from '../../../core/src/limits.js';
import { findDeadline } from '../../../core/src/ties.js';
import type { Chain } from '../../../state/src/chain.js';
import { findStatus, type TieStatus } from '../../../state/src/ties/ends.js';
import { TIE_LOCKS, TIES } from '../../../state/src/ties/tables.js';
import { freeOf } from '../../../state/src/tx/standing.js';
import type { World } from '../../../state/src/world.js';
import type { Metrics } from './metrics.js';

const STATUSES: readonly TieStatus[] = ['open', 'closed', 'paused', 'frozen'];
/** A base unit of money is that of a price per kWh, times one Wh. */
const WH_DECIMALS = 3;

interface Tip {
  readonly world: World;
  readonly chain: Chain;
  readonly timeMs: bigint;
}

export function setTieGauges(metrics: Metrics, tip: Tip): void {
  const { world, chain, timeMs } = tip;
  const toCurrency = (units: bigint): number =>
    Number(units) / 10 ** (chain.priceDecimals + WH_DECIMALS);
  for (const { key: id, value: tie } of world.entries(TIES)) {
    const labels = { market: tie.market, tie: tie.tie };
    const current = findStatus(tip, { id, tie });
    for (const status of STATUSES)
      metrics.set('busbar_tie_status', status === current ? 1 : 0, { status, ...labels });
    metrics.set('busbar_tie_balance', toCurrency(freeOf(world, id)), labels);
    metrics.set('busbar_tie_limit', toCurrency(tie.limit), labels);
    const overdue = world
      .entries(TIE_LOCKS, keyText(id))
      .filter(({ value }) => findDeadline(value) + BigInt(TIE_OVERDUE_MS) <= timeMs);
    metrics.set('busbar_tie_overdue_locks', overdue.length, labels);
  }
}
