// The two proposals that end the parking of periods: retry and unwind (consensus 5b.6, 5b.7). An
// approved proposal only marks the periods; the boundary steps of the next block do the work.
import type { BodyOf } from '../../../core/src/tx.js';
import type { ChangeRule } from '../changes/rule.js';
import type { PeriodKey } from '../schema.js';
import type { Entry } from '../table.js';
import type { World } from '../world.js';
import { PARKED, type Parked } from './tables.js';

type Remedy = 'retry' | 'unwind';

const listParked = (
  world: World,
  { market, firstPeriod, lastPeriod }: BodyOf<Remedy>,
): readonly Entry<PeriodKey, Parked>[] =>
  world
    .entries(PARKED)
    .filter(({ key }) => key.market === market)
    .filter(({ key }) => key.period >= firstPeriod && key.period <= lastPeriod);

function createRule(remedy: Remedy): ChangeRule<Remedy> {
  return {
    check({ world }, body) {
      if (listParked(world, body).length === 0) return 'NOT_PARKED';
      // `expire` has neither locks nor registers of its own.
      return remedy === 'unwind' && body.market === '' ? 'NOT_SUPPORTED' : undefined;
    },
    carryOut({ world }, body) {
      for (const { key, value } of listParked(world, body)) {
        // A period that is partly unwound cannot go back to its market's steps.
        const status = value.unwinding === undefined ? remedy : 'unwind';
        world.set(PARKED, key, { ...value, status });
      }
    },
  };
}

export const retry: ChangeRule<'retry'> = createRule('retry');
export const unwind: ChangeRule<'unwind'> = createRule('unwind');
