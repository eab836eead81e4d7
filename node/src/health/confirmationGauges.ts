// The gauges of confirmed periods, read from the state at a scrape.
import { printAccount } from '../../../core/src/ids.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { countConfirmed, listDraws } from '../../../state/src/confirmation/report.js';
import type { World } from '../../../state/src/world.js';
import type { Metrics } from './metrics.js';

const PPM = 1_000_000;

/** `shown` holds the accounts whose weight is set, so that it can return to 0. */
export function setConfirmationGauges(
  metrics: Metrics,
  { world, timeMs }: { readonly world: World; readonly timeMs: bigint },
  shown: Set<string>,
): void {
  const today = timeMs / CHAIN_DAY_MS;
  const { settled, confirmed } = countConfirmed(world, today - 1n, today);
  metrics.set('busbar_periods_settled', settled);
  metrics.set('busbar_periods_confirmed', confirmed);
  for (const account of shown) metrics.set('busbar_verifier_weight', 0, { account });
  shown.clear();
  for (const { account: id, weight } of listDraws(world, 1)[0]?.verifiers ?? []) {
    const account = printAccount(id);
    shown.add(account);
    metrics.set('busbar_verifier_weight', weight / PPM, { account });
  }
}
