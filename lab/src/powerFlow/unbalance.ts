// How unlike the three phases of a bus are, at the worst bus (meters-and-grid "Co-simulation").
// Buses with fewer than three live phases have no such measure.

export interface Unbalance {
  /** Largest deviation of a phase from the mean of the three magnitudes, percent (IEEE 141). */
  readonly pvur: number;
  /** Negative against positive sequence, percent (IEC). */
  readonly vuf: number;
}

const LIVE_VOLTS = 1;
const SIN_120 = Math.sqrt(3) / 2;
const size = (re: number, im: number): number => Math.sqrt(re * re + im * im);

/** Of the phasors of a Flow. */
export function unbalanceOf(phasors: Float64Array): Unbalance {
  let [pvur, vuf] = [0, 0];
  const at = (i: number): number => phasors[i] as number;
  for (let i = 0; i < phasors.length; i += 6) {
    const a = size(at(i), at(i + 1));
    const b = size(at(i + 2), at(i + 3));
    const c = size(at(i + 4), at(i + 5));
    const lowest = Math.min(a, b, c);
    if (lowest < LIVE_VOLTS) continue;
    const mean = (a + b + c) / 3;
    pvur = Math.max(pvur, Math.max(Math.max(a, b, c) - mean, mean - lowest) / mean);
    const re = at(i) - (at(i + 2) + at(i + 4)) / 2;
    const im = at(i + 1) - (at(i + 3) + at(i + 5)) / 2;
    const turnedRe = SIN_120 * (at(i + 5) - at(i + 3));
    const turnedIm = SIN_120 * (at(i + 2) - at(i + 4));
    const one = size(re + turnedRe, im + turnedIm);
    const other = size(re - turnedRe, im - turnedIm);
    // Two phases may have changed places on the way.
    vuf = Math.max(vuf, Math.min(one, other) / Math.max(one, other));
  }
  return { pvur: 100 * pvur, vuf: 100 * vuf };
}
