// The backward/forward sweep: currents of the loads at the last voltages, summed towards the
// source; then voltages from the source outwards, until they stand still. Complex numbers are
// pairs in typed arrays, so node n is at 2 n; the loops allocate nothing.
import { MAX_FLOW_ITERATIONS } from '../../../../core/src/limits.js';
import type { Admittance, Matrix, Series, Source, VoltageBand } from '../network.js';
import { IDEAL, type Nodes, type Tree } from './tree.js';

/** One phase of a load or generator. */
export interface Draw {
  readonly node: number;
  readonly ratedVolts: number;
  readonly band: VoltageBand;
}

export interface Shunt extends Admittance {
  readonly nodes: Nodes;
}

/** Three by three, complex: 18 numbers. */
export const packed = (re: Matrix, im: Matrix): number[] =>
  re.flatMap((value, i) => [value, im[i] ?? 0]);

/** The admittance at a voltage, as a multiple of that at the rated one. */
function admittanceAt(squared: number, { min, max, low }: VoltageBand): number {
  if (squared > max * max) return 1 / (max * max);
  if (low !== undefined && squared <= low * low) return 1;
  if (squared > min * min) return 1 / squared;
  if (low === undefined) return 1 / (min * min);
  // The current goes in a straight line from that of the rated impedance to that at `min`.
  const volts = Math.sqrt(squared);
  return (low + ((1 / min - low) * (volts - low)) / (min - low)) / volts;
}

export class Sweep {
  /** To ground. */
  readonly volts: Float64Array;
  /** Into each node from the side of the source. */
  readonly amps: Float64Array;
  /** W and var of each draw, for the caller to fill. */
  readonly powers: Float64Array;
  readonly #draws: readonly Draw[];
  /** Six for each branch, the source first: where its near nodes are, then its far ones. */
  readonly #ends: Int32Array;
  readonly #ohms: Float64Array;
  readonly #ratios: readonly (Float64Array | undefined)[];
  readonly #shuntNodes: Int32Array;
  readonly #siemens: Float64Array;
  readonly #unloaded: Float64Array;
  /** The voltages of the iteration before, and 1 / |V|^2 of each node without load. */
  readonly #before: Float64Array;
  readonly #weights: Float64Array;

  constructor(tree: Tree, parts: { source: Source; shunts: Shunt[]; draws: readonly Draw[] }) {
    const { source, shunts, draws } = parts;
    const head = { near: IDEAL, far: tree.nodesOf(source), series: source as Series };
    const branches = [head, ...tree.fed];
    const places = (nodes: readonly number[]) => Int32Array.from(nodes, (node) => 2 * node);
    this.volts = new Float64Array(2 * tree.size);
    this.amps = new Float64Array(2 * tree.size);
    this.powers = new Float64Array(2 * draws.length);
    this.#draws = draws;
    this.#ends = places(branches.flatMap(({ near, far }) => [...near, ...far]));
    this.#ohms = Float64Array.from(branches.flatMap(({ series }) => packed(series.r, series.x)));
    this.#ratios = branches.map(({ series }) => series.ratio && Float64Array.from(series.ratio));
    this.#shuntNodes = places(shunts.flatMap(({ nodes }) => nodes));
    this.#siemens = Float64Array.from(shunts.flatMap(({ g, b }) => packed(g, b)));
    for (const [i, node] of IDEAL.entries()) {
      const angle = ((source.degrees - 120 * i) * Math.PI) / 180;
      this.volts.set([source.volts * Math.cos(angle), source.volts * Math.sin(angle)], 2 * node);
    }
    this.#forward();
    this.#unloaded = this.volts.slice();
    this.#before = this.volts.slice();
    this.#weights = Float64Array.from({ length: tree.size }, (_, node) => {
      const squared = this.magnitude(node) ** 2;
      return squared === 0 ? 0 : 1 / squared;
    });
  }

  magnitude(node: number): number {
    return Math.hypot(this.volts[2 * node] as number, this.volts[2 * node + 1] as number);
  }

  /** Forgets the last solution, from which the next one would begin. */
  reset(): void {
    this.volts.set(this.#unloaded);
  }

  /** false: it does not converge. */
  solve(tolerance: number): boolean {
    for (let i = 0; i < MAX_FLOW_ITERATIONS; i++) {
      this.#before.set(this.volts);
      this.amps.fill(0);
      this.#draw();
      this.#charge();
      this.#backward();
      this.#forward();
      if (this.#isStill(tolerance * tolerance)) return true;
    }
    return false;
  }

  #isStill(limit: number): boolean {
    const [volts, before, weights] = [this.volts, this.#before, this.#weights];
    for (let node = weights.length - 1; node >= 0; node--) {
      const re = (volts[2 * node] as number) - (before[2 * node] as number);
      const im = (volts[2 * node + 1] as number) - (before[2 * node + 1] as number);
      // Written so that NaN is no solution.
      if (!((re * re + im * im) * (weights[node] as number) <= limit)) return false;
    }
    return true;
  }

  #draw(): void {
    const { volts, amps, powers } = this;
    for (let i = 0; i < this.#draws.length; i++) {
      const { node, ratedVolts, band } = this.#draws[i] as Draw;
      const re = volts[2 * node] as number;
      const im = volts[2 * node + 1] as number;
      const rated = ratedVolts * ratedVolts;
      const factor = admittanceAt((re * re + im * im) / rated, band) / rated;
      const g = (powers[2 * i] as number) * factor;
      const b = -(powers[2 * i + 1] as number) * factor;
      (amps[2 * node] as number) += g * re - b * im;
      (amps[2 * node + 1] as number) += g * im + b * re;
    }
  }

  #charge(): void {
    const [volts, amps, nodes, y] = [this.volts, this.amps, this.#shuntNodes, this.#siemens];
    for (let first = 0, k = 0; first < nodes.length; first += 3)
      for (let row = first; row < first + 3; row++) {
        const to = nodes[row] as number;
        for (let column = first; column < first + 3; column++, k += 2) {
          const re = volts[nodes[column] as number] as number;
          const im = volts[(nodes[column] as number) + 1] as number;
          (amps[to] as number) += (y[k] as number) * re - (y[k + 1] as number) * im;
          (amps[to + 1] as number) += (y[k] as number) * im + (y[k + 1] as number) * re;
        }
      }
  }

  #backward(): void {
    const [amps, ends, ratios] = [this.amps, this.#ends, this.#ratios];
    for (let branch = ratios.length - 1; branch >= 0; branch--) {
      const ratio = ratios[branch];
      for (let row = 0; row < 3; row++) {
        const far = ends[6 * branch + 3 + row] as number;
        const re = amps[far] as number;
        const im = amps[far + 1] as number;
        if (ratio === undefined) {
          const near = ends[6 * branch + row] as number;
          (amps[near] as number) += re;
          (amps[near + 1] as number) += im;
        } else
          for (let column = 0; column < 3; column++) {
            const near = ends[6 * branch + column] as number;
            (amps[near] as number) += (ratio[3 * row + column] as number) * re;
            (amps[near + 1] as number) += (ratio[3 * row + column] as number) * im;
          }
      }
    }
  }

  #forward(): void {
    const { volts, amps } = this;
    const [ends, z, ratios] = [this.#ends, this.#ohms, this.#ratios];
    for (let branch = 0, k = 0; branch < ratios.length; branch++) {
      const ratio = ratios[branch];
      const first = 6 * branch;
      for (let row = 0; row < 3; row++) {
        let re = 0;
        let im = 0;
        if (ratio === undefined) {
          re = volts[ends[first + row] as number] as number;
          im = volts[(ends[first + row] as number) + 1] as number;
        } else
          for (let column = 0; column < 3; column++) {
            const near = ends[first + column] as number;
            re += (ratio[3 * row + column] as number) * (volts[near] as number);
            im += (ratio[3 * row + column] as number) * (volts[near + 1] as number);
          }
        for (let column = 0; column < 3; column++, k += 2) {
          const far = ends[first + 3 + column] as number;
          const ampsRe = amps[far] as number;
          const ampsIm = amps[far + 1] as number;
          re -= (z[k] as number) * ampsRe - (z[k + 1] as number) * ampsIm;
          im -= (z[k] as number) * ampsIm + (z[k + 1] as number) * ampsRe;
        }
        volts[ends[first + 3 + row] as number] = re;
        volts[(ends[first + 3 + row] as number) + 1] = im;
      }
    }
  }
}
