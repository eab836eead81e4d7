// Logs each parking and each release of a period once it is final, on every node, whether or not
// the step fails there (consensus 5b.3, 5b.6, 5b.7).
import {
  listParkedPeriods,
  listPausedMarkets,
  type ParkedPeriod,
} from '../../../rpc/src/methods/parked.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { UNWOUND } from '../../../state/src/parking/tables.js';
import type { Executor } from '../engine/executor.js';
import type { Log } from '../ports.js';

const ADVICE = 'No money is lost. Run busbar why; see docs/operators/parked-periods.md';

const identify = ({ market, period }: ParkedPeriod): string => `${market}/${period}`;

/** Logs what is parked now, and returns the function to call after each final block. */
export function startParkingLog(executor: Pick<Executor, 'world' | 'at'>, log: Log): () => void {
  let known = new Map<string, ParkedPeriod>();
  let paused: readonly string[] = [];
  const logChanges = (): void => {
    const { chain, parent } = executor.at;
    const world = executor.world();
    const all = listParkedPeriods(world, chain, parent.timeMs);
    const current = new Map(all.map((one) => [identify(one), one]));
    for (const [id, { market, period, step, part, height }] of current) {
      if (known.get(id)?.height === height) continue;
      const place = { market, period: `${period}`, step, part, height: `${height}` };
      log.error({ code: 'PERIOD_PARKED', ...place, advice: ADVICE }, 'a period is parked');
    }
    for (const [id, { market, period }] of known) {
      if (current.has(id)) continue;
      const isUnwound = world.get(UNWOUND, { market, period: period as PeriodIndex }) !== undefined;
      const fields = { market, period: `${period}`, height: `${parent.height}` };
      log.info({ ...fields, by: isUnwound ? 'unwind' : 'retry' }, 'a period is no longer parked');
    }
    const pausedNow = listPausedMarkets(world, chain);
    for (const market of pausedNow.filter((id) => !paused.includes(id)))
      log.error({ code: 'MARKET_PAUSED', market }, 'a market is paused: it takes no new orders');
    for (const market of paused.filter((id) => !pausedNow.includes(id)))
      log.info({ market }, 'a paused market takes orders again');
    [known, paused] = [current, pausedNow];
  };
  logChanges();
  return logChanges;
}
