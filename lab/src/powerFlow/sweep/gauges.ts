// Reads a solved sweep: what flows into each branch at its first terminal, what is lost in it, and
// the voltages of the customers. A branch's own capacitance and core count as part of it.
import type { Flow } from '../feeder.js';
import type { Network } from '../network.js';
import { packed, type Sweep } from './sweep.js';
import { FIRST_NODE, type Nodes, real, type Tree } from './tree.js';

/** One end of a branch. */
interface Gauge {
  readonly branch: number;
  readonly isFirst: boolean;
  readonly nodes: Nodes;
  readonly far: Nodes;
  /** What the far currents count for here, conductor by conductor; a number: each for its own. */
  readonly share: Float64Array | number;
  readonly siemens: Float64Array | undefined;
}

function gaugesOf({ fed }: Tree): Gauge[] {
  return fed.flatMap(({ index, link, from, near, far, series }) =>
    link.ends.map(({ shunt }, end) => ({
      branch: index,
      isFirst: end === 0,
      nodes: end === from ? near : far,
      far,
      share: end !== from ? -1 : series.ratio === undefined ? 1 : Float64Array.from(series.ratio),
      siemens: shunt && Float64Array.from(packed(shunt.g, shunt.b)),
    })),
  );
}

export class Gauges {
  readonly #sweep: Sweep;
  readonly #gauges: readonly Gauge[];
  readonly #source: Nodes;
  readonly #customers: readonly (readonly number[])[];
  readonly #flow: { -readonly [Name in keyof Flow]: Flow[Name] };

  constructor(sweep: Sweep, tree: Tree, { source, links, loads }: Network) {
    this.#sweep = sweep;
    this.#gauges = gaugesOf(tree);
    this.#source = tree.nodesOf(source);
    this.#customers = loads.map((load) => real(tree.nodesOf(load)));
    const room = (size: number): Float64Array => new Float64Array(size);
    this.#flow = {
      ...{ sourceKw: 0, sourceKvar: 0, lossKw: 0 },
      phasors: sweep.volts.subarray(2 * FIRST_NODE, 2 * FIRST_NODE + 6 * tree.buses.length),
      ...{ lowVolts: room(loads.length), highVolts: room(loads.length) },
      ...{ amps: room(3 * links.length), branchLossKw: room(links.length) },
      ...{ branchKw: room(3 * links.length), branchKvar: room(3 * links.length) },
    };
  }

  read(): Flow {
    const [flow, sweep] = [this.#flow, this.#sweep];
    flow.sourceKw = flow.sourceKvar = flow.lossKw = 0;
    for (const node of this.#source) {
      const [re = 0, im = 0] = sweep.volts.subarray(2 * node);
      const [ampsRe = 0, ampsIm = 0] = sweep.amps.subarray(2 * node);
      flow.sourceKw += (re * ampsRe + im * ampsIm) / 1000;
      flow.sourceKvar += (im * ampsRe - re * ampsIm) / 1000;
    }
    flow.branchLossKw.fill(0);
    for (const gauge of this.#gauges) this.#measure(gauge);
    for (const kw of flow.branchLossKw) flow.lossKw += kw;
    this.#customers.forEach((nodes, i) => {
      const volts = nodes.map((node) => sweep.magnitude(node));
      flow.lowVolts[i] = Math.min(...volts);
      flow.highVolts[i] = Math.max(...volts);
    });
    return flow;
  }

  #measure({ branch, isFirst, nodes, far, share, siemens }: Gauge): void {
    const { volts, amps } = this.#sweep;
    const flow = this.#flow;
    for (let row = 0; row < 3; row++) {
      let re = 0;
      let im = 0;
      if (typeof share === 'number') {
        re = share * (amps[2 * (far[row] as number)] as number);
        im = share * (amps[2 * (far[row] as number) + 1] as number);
      } else
        for (let i = 0; i < 3; i++) {
          re += (share[3 * i + row] as number) * (amps[2 * (far[i] as number)] as number);
          im += (share[3 * i + row] as number) * (amps[2 * (far[i] as number) + 1] as number);
        }
      for (let i = 0; siemens !== undefined && i < 3; i++) {
        const g = siemens[6 * row + 2 * i] as number;
        const b = siemens[6 * row + 2 * i + 1] as number;
        const at = 2 * (nodes[i] as number);
        re += g * (volts[at] as number) - b * (volts[at + 1] as number);
        im += g * (volts[at + 1] as number) + b * (volts[at] as number);
      }
      const voltsRe = volts[2 * (nodes[row] as number)] as number;
      const voltsIm = volts[2 * (nodes[row] as number) + 1] as number;
      const kw = (voltsRe * re + voltsIm * im) / 1000;
      (flow.branchLossKw[branch] as number) += kw;
      if (!isFirst) continue;
      flow.amps[3 * branch + row] = Math.sqrt(re * re + im * im);
      flow.branchKw[3 * branch + row] = kw;
      flow.branchKvar[3 * branch + row] = (voltsIm * re - voltsRe * im) / 1000;
    }
  }
}
