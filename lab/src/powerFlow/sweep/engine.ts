// The embedded engine: a radial feeder of an OpenDSS script, solved by the sweep in this process.
import { readNetwork } from '../dss/circuit.js';
import { type Band, type Demand, diverges, type Feeder, type Script } from '../feeder.js';
import { TOLERANCE, WIDE_BAND } from '../feeder.js';
import type { Connected, Generator, Network } from '../network.js';
import { powerIn } from '../shape.js';
import { computeFaultLevels } from './faults.js';
import { Gauges } from './gauges.js';
import { type Shunt, Sweep } from './sweep.js';
import { real, Tree } from './tree.js';

const DEVICE_BAND = { ...WIDE_BAND, low: 0.5 };
const ADVICE = 'the feeder is overloaded there; --engine opendss may still find a solution';

const shuntsOf = (tree: Tree, { capacitors }: Network): Shunt[] => [
  ...capacitors.map(({ g, b, ...terminal }) => ({ g, b, nodes: tree.nodesOf(terminal) })),
  ...tree.fed.flatMap(({ link, from, near, far }) =>
    link.ends.flatMap(({ shunt }, end) =>
      shunt === undefined ? [] : [{ nodes: end === from ? near : far, ...shunt }],
    ),
  ),
];

function outputOf(generator: Generator, demand: Demand): { kw: number; kvar: number } {
  const { kw, kvar } = powerIn(generator, demand);
  const { inverter } = generator;
  if (inverter === undefined) return { kw, kvar };
  return { kw: kw < inverter.leastKw ? 0 : Math.min(kw, inverter.mostKw), kvar };
}

/** In the order of the draws: loads, devices, generators. */
function fill(powers: Float64Array, { loads, generators }: Network, demand: Demand): void {
  let at = 0;
  const put = ({ phases }: Connected, kw = 0, kvar = 0): void => {
    for (let i = 0; i < phases.length; i++) {
      powers[at++] = (kw * 1000) / phases.length;
      powers[at++] = (kvar * 1000) / phases.length;
    }
  };
  for (const [i, load] of loads.entries()) put(load, demand.loadKw[i], demand.loadKvar[i]);
  for (const [i, load] of loads.entries()) put(load, demand.deviceKw[i]);
  for (const generator of generators) {
    const { kw, kvar } = outputOf(generator, demand);
    put(generator, -kw, -kvar);
  }
}

/** Throws FEEDER_UNSUPPORTED, FILE_FORMAT, NOT_FOUND, TOO_LARGE. */
export function openSweep(script: Script, band: Band): Feeder {
  const network = readNetwork(script);
  const { source, links, loads, generators } = network;
  const tree = new Tree(network);
  const drawsOf = (one: Connected, within = one.band) =>
    real(tree.nodesOf(one)).map((node) => ({ node, ratedVolts: one.ratedVolts, band: within }));
  const draws = [
    ...loads.flatMap((one) => drawsOf(one, { ...one.band, ...(band === 'wide' && WIDE_BAND) })),
    ...loads.flatMap((one) => drawsOf(one, DEVICE_BAND)),
    ...generators.flatMap((one) => drawsOf(one)),
  ];
  const sweep = new Sweep(tree, { source, shunts: shuntsOf(tree, network), draws });
  const gauges = new Gauges(sweep, tree, network);
  return {
    engine: 'sweep',
    customers: loads.map((load) => {
      const { name, bus, ratedVolts, kw, kvar, shape } = load;
      const isSupplied = real(tree.nodesOf(load)).every(tree.isLive);
      return { name, bus, ratedVolts, kw, kvar, shape, isSupplied };
    }),
    buses: tree.buses,
    branches: links.map(({ name, ratedAmps }) => ({ name, ratedAmps })),
    generators: generators.length,
    async solve(steps, each) {
      sweep.reset();
      for (const [step, demand] of steps.entries()) {
        fill(sweep.powers, network, demand);
        if (!sweep.solve(TOLERANCE)) throw diverges(demand, ADVICE);
        each(gauges.read(), step);
      }
    },
    async computeFaultLevels() {
      sweep.reset();
      return computeFaultLevels(tree, source, sweep.volts);
    },
    close: () => Promise.resolve(),
  };
}
