// meters-and-grid "Co-simulation": what the reader assumes of OpenDSS is what OpenDSS does. Both
// engines read the same script by themselves, and agree on every number of every flow.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import type { Demand, Feeder, Flow } from '../src/powerFlow/feeder.js';
import { openOpenDss } from '../src/powerFlow/opendss/engine.js';
import { openSweep } from '../src/powerFlow/sweep/engine.js';
import { demandIn, flowsOf, NO_OPENDSS, PYTHON, within } from './engines.js';
import { FEEDERS } from './feeders.js';

/** Every number of a flow by what it is of: the engines have buses and branches in their order. */
function named({ buses, branches, customers }: Feeder, flow: Flow): Map<string, number> {
  const { sourceKw, sourceKvar, lossKw } = flow;
  const numbers = new Map(Object.entries({ sourceKw, sourceKvar, lossKw }));
  const add = (what: keyof Flow, owners: readonly string[]): void => {
    const values = flow[what] as Float64Array;
    const each = values.length / owners.length;
    for (const [i, value] of values.entries())
      numbers.set(`${what} ${i % each} of ${owners[Math.floor(i / each)]}`, value);
  };
  const [links, loads] = [branches.map(({ name }) => name), customers.map(({ name }) => name)];
  add('phasors', buses);
  for (const what of ['lowVolts', 'highVolts'] as const) add(what, loads);
  for (const what of ['amps', 'branchKw', 'branchKvar', 'branchLossKw'] as const) add(what, links);
  return numbers;
}

/** Each engine by the powers that it has read itself; then with PV and cars at every other load. */
const stepsOf = (feeder: Feeder): Demand[] =>
  [0, 400, 800, 1200].map((minute, step) => {
    const demand = demandIn(feeder, minute, 5);
    const deviceKw = Array.from(demand.loadKw, (kw, i) => (step % 2) * kw * (i % 2 ? -1.5 : 0.5));
    return { ...demand, deviceKw };
  });

const described = ({ customers, branches, generators }: Feeder) => ({
  customers: customers.map(({ name, bus, ratedVolts, isSupplied }) => {
    return [name, bus, ratedVolts.toFixed(6), isSupplied];
  }),
  branches: branches.map(({ name, ratedAmps }) => `${name} ${ratedAmps.toFixed(6)}`).sort(),
  generators,
});

for (const [name, text] of Object.entries(FEEDERS))
  test(`${name}: the sweep and OpenDSS agree`, { skip: NO_OPENDSS }, async (t) => {
    const script = { path: 'feeder.dss', text };
    const [ours, theirs] = [openSweep(script, 'stock'), await openOpenDss(script, 'stock', PYTHON)];
    t.after(() => theirs.close());
    assert.deepEqual(described(ours), described(theirs));
    const flows = await flowsOf(ours, stepsOf(ours));
    for (const [step, flow] of (await flowsOf(theirs, stepsOf(theirs))).entries()) {
      const [mine, wanted] = [named(ours, present(flows[step], 'a flow')), named(theirs, flow)];
      assert.deepEqual([...mine.keys()].sort(), [...wanted.keys()].sort());
      for (const [what, value] of wanted) within(1e-3)(mine.get(what), value, `${step}: ${what}`);
    }
  });
