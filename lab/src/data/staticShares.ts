// The fractions under which the key `static` would have shared the most energy. What a consumer
// gains from one more step of the generation never grows with their fraction, so giving each step
// to whoever gains most from it finds the optimum.
import { PPM, sumOf } from '../../../core/src/amount.js';
import type { GridPoint } from './sharingPoints.js';

/** Steps of 0.01 %, the finest that DSOs' forms take. */
const STEPS = 10_000;

/** In ppm, by the id of the consumer. They add up to the whole. */
export function suggestFractions(points: readonly GridPoint[]): Map<string, bigint> {
  const producers = points.filter((point) => point.direction === 'generation');
  const sunny = (points[0]?.metered ?? [])
    .map((_, at) => ({ at, total: sumOf(producers.map((point) => point.metered[at] as bigint)) }))
    .filter(({ total }) => total > 0n);
  // These doubles hold integers and only rank the consumers; no reported amount comes from them.
  const generation = Float64Array.from(sunny, ({ total }) => Number(total));
  const computeGain = (use: Float64Array, steps: number): number => {
    let gain = 0;
    for (let i = 0; i < use.length; i++) {
      const total = generation[i] as number;
      gain += Math.min(total, Math.max(0, (use[i] as number) * STEPS - steps * total));
    }
    return gain;
  };
  const consumers = points
    .filter((point) => point.direction === 'consumption')
    .map(({ id, metered }) => {
      const use = Float64Array.from(sunny, ({ at }) => Number(metered[at]));
      return { id, use, steps: 0, gain: computeGain(use, 0) };
    });
  for (let step = 0; step < STEPS && consumers.length > 0; step++) {
    const best = consumers.reduce((a, b) => ((b.gain - a.gain || a.steps - b.steps) > 0 ? b : a));
    best.gain = computeGain(best.use, ++best.steps);
  }
  return new Map(consumers.map(({ id, steps }) => [id, (BigInt(steps) * PPM) / BigInt(STEPS)]));
}
