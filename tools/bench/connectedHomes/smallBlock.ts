// Measures the centre's CPU time for a block with one transfer that concerns no connected home.
// Each block is followed by an idle span of the same length, whose cost is subtracted.
import { setTimeout as sleep } from 'node:timers/promises';
import { quantile } from '../../../client/src/agent/quantile.js';
import { assert, present } from '../../../core/src/assert.js';
import type { BusbarUnderLoad } from '../load/busbar.js';
import { post } from '../load/offer.js';
import type { Centre } from './centre.js';
import { checkIdle, readMainThreadMs } from './community.js';

const BLOCKS = 9;
/** A centre that has just made a block is idle for a second before it makes the next. */
const MIN_SPAN_MS = 1200;
/** An overloaded centre never becomes idle. */
const MAX_SPAN_MS = 5000;

/** Returns the median, in ms of the main thread. */
export async function measureSmallBlock(centre: Centre, payers: BusbarUnderLoad): Promise<number> {
  const { pid } = centre;
  const costsMs: number[] = [];
  const transfers = await payers.sign(BLOCKS);
  for (const { call } of transfers) {
    const [startMs, beforeMs] = [performance.now(), readMainThreadMs(pid)];
    await post(present(payers.targets[0], 'the centre'), call);
    await sleep(MIN_SPAN_MS);
    while (!(await checkIdle(pid)) && performance.now() - startMs < MAX_SPAN_MS);
    const afterMs = readMainThreadMs(pid);
    await sleep(performance.now() - startMs);
    costsMs.push(afterMs - beforeMs - (readMainThreadMs(pid) - afterMs));
  }
  for (const { id } of transfers) {
    const { status, code } = await centre.openClient().call('tx_get', { id });
    assert(status === 'final' && code === 'OK', `a transfer is final, not ${status} (${code})`);
  }
  return quantile(costsMs, 0.5);
}
