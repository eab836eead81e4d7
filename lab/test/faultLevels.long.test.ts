// meters-and-grid "Fault levels": the sweep against a calculation by hand, and against OpenDSS's
// fault study.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gridResult } from '../src/cosim/grid.js';
import { streetOf } from '../src/cosim/street.js';
import type { Script } from '../src/powerFlow/feeder.js';
import { openOpenDss } from '../src/powerFlow/opendss/engine.js';
import { openSweep } from '../src/powerFlow/sweep/engine.js';
import { rowsOf } from '../src/results/result.js';
import { EULV, NO_EULV, NO_OPENDSS, PYTHON, within } from './engines.js';
import { FEEDERS } from './feeders.js';

test('fault currents behind a source and a cable are V / Z1 and 3 V / (2 Z1 + Z0)', async () => {
  const text = `New Circuit.c basekv=0.4 r1=0.01 x1=0.02 r0=0.01 x0=0.02
    New Line.l bus1=sourcebus bus2=end r1=0.02 x1=0.02 r0=0.11 x0=0.14 c1=0 c0=0 length=1
    New Load.home bus1=end.1 phases=1 kv=0.23 kw=5`;
  const [, end] = await openSweep({ path: 'hand.dss', text }, 'wide').computeFaultLevels();
  const volts = 400 / Math.sqrt(3);
  within(1e-6)(end?.threePhaseAmps, volts / 0.05, 'three-phase');
  within(1e-6)(end?.singlePhaseAmps, (3 * volts) / 0.3, 'single-phase');
});

test('the report names the highest and lowest fault levels of the default street', async () => {
  const { tables } = await gridResult({ periods: 1 });
  const [extremes = [], buses = []] = ['fault-levels', 'buses'].map((wanted) =>
    tables.filter(({ name }) => name === wanted).flatMap(rowsOf),
  );
  const lowVoltage = buses.filter(({ volts }) => Number(volts) < 1000);
  const currents = lowVoltage.map(({ singlePhaseKa }) => Number(singlePhaseKa));
  assert.equal(extremes[0]?.singlePhaseKa, Math.max(...currents));
  assert.equal(extremes[2]?.singlePhaseKa, Math.min(...currents));
});

const SCRIPTS: readonly Script[] = [
  ...Object.entries(FEEDERS).map(([path, text]) => ({ path, text })),
  { path: 'the default street', text: streetOf(1, 55, 'paper') },
  { path: EULV },
];

for (const script of SCRIPTS) {
  const skip = NO_OPENDSS || (script.path === EULV && NO_EULV);
  test(`${script.path}: fault levels agree with OpenDSS's fault study`, { skip }, async (t) => {
    const opendss = await openOpenDss(script, 'wide', PYTHON);
    t.after(() => opendss.close());
    const expected = await opendss.computeFaultLevels();
    const levels = await openSweep(script, 'wide').computeFaultLevels();
    const byBus = new Map(levels.map((level) => [level.bus, level]));
    assert.deepEqual([...byBus.keys()].sort(), expected.map(({ bus }) => bus).sort());
    // The sweep neglects line capacitance and transformer cores, which FEEDERS have plenty of.
    const near = within(script.path in FEEDERS ? 1e-2 : 1e-4);
    let largest = 0;
    for (const level of expected)
      for (const name of ['volts', 'threePhaseAmps', 'singlePhaseAmps'] as const) {
        const ratio = (byBus.get(level.bus)?.[name] ?? 1) / (level[name] ?? 1);
        near(ratio, 1, `${name} at ${level.bus}`);
        largest = Math.max(largest, Math.abs(ratio - 1));
      }
    t.diagnostic(`${levels.length} buses, largest relative difference ${largest.toExponential(1)}`);
  });
}
