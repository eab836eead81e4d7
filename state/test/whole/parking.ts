// Some seeds inject a bug for a few blocks, so that periods are parked and the votes `retry` and
// `unwind` meet the other features. Every fault that was not injected fails the test.
import { TX_KINDS, type TxKind } from '../../../core/src/tx.js';
import { STEPS } from '../../src/boundary/step.js';
import { POOL_BATCHES } from '../../src/boundary/tables.js';
import type { OnWrite } from '../../src/containment/supervisor.js';
import { PARKED } from '../../src/parking/tables.js';
import { pickProposer } from './drawGovernance.js';
import type { Bug } from './history.js';
import type { Random } from './random.js';
import type { Generator, Generators } from './scene.js';

export class InjectedBug extends Error {}

export const POOL_BUG: Bug = { names: ['settle'], part: 1, write: 0, table: POOL_BATCHES.name };

export function drawBug(random: Random, isDivided: boolean): Bug {
  const steps = [...Object.keys(STEPS), 'settle', 'settle', 'clear', 'correct'];
  if (isDivided && random.chance(0.7)) {
    const isClearing = random.chance(0.4);
    const part = random.between(1, isClearing ? 3 : 8);
    return { names: isClearing ? ['clear', 'adjust'] : ['settle'], part, write: 0, isDivided };
  }
  const names = random.chance(0.9)
    ? [random.pick(steps), random.pick(steps)]
    : random.some(TX_KINDS, 0.3);
  // A step of several parts is to fail in a later part too, with its earlier parts done.
  return { names, part: random.pick([0, 0, 1, 2, 3, 4]), write: random.pick([0, 0, 1, 5]) };
}

export const injectBug =
  ({ names, part, write, table, isDivided }: Bug): OnWrite =>
  (unit, { index, table: written }) => {
    if (index !== write || unit.kind === 'block' || (table ?? written) !== written) return;
    const { step, part: current } = unit.kind === 'step' ? unit.due : { step: unit.tx.kind, part };
    const hasParts = isDivided || step === 'settle' || step === 'correct';
    if (names.includes(step) && (current >= part || !hasParts)) throw new InjectedBug('injected');
  };

const remedy: Generator<'retry' | 'unwind'> = {
  rate: 0.04,
  finishes: true,
  draw: (scene) =>
    scene.random.one(scene.world.entries(PARKED)).map(({ key: { market, period } }) => {
      const lastPeriod = period + scene.random.pick([0n, 0n, 10n]);
      return [pickProposer(scene), { market, firstPeriod: period, lastPeriod }];
    }),
};

export const PARKING_GENERATORS = { retry: remedy, unwind: remedy } satisfies Partial<
  Generators<TxKind>
>;
