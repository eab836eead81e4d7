// meters-and-grid "Co-simulation": both engines on the IEEE European LV feeder, against what
// OpenDSS gave for it (test/vectors/feeder/opendss-eulv.json).
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import type { Band, Demand, Feeder, Flow } from '../src/powerFlow/feeder.js';
import { openOpenDss } from '../src/powerFlow/opendss/engine.js';
import { openSweep } from '../src/powerFlow/sweep/engine.js';
import { unbalanceOf } from '../src/powerFlow/unbalance.js';
import { demandIn, EULV, flowsOf, NO_EULV, NO_OPENDSS, PYTHON, within } from './engines.js';

interface Case {
  readonly id: string;
  readonly band: Band;
  readonly minute?: number;
  readonly all_kw?: number;
  readonly pv_kw?: number;
  readonly pv_at?: readonly number[];
  readonly ev_kw?: number;
  readonly ev_at?: readonly number[];
  readonly source_kw: number;
  readonly source_kvar: number;
  readonly loss_kw: number;
  readonly line_loss_kw: number;
  readonly pvur_max_pct: number;
  readonly head_amps: readonly number[];
  readonly bus_volts: Readonly<Record<string, readonly number[]>>;
  readonly customer_volts: readonly number[];
}
const golden = JSON.parse(readFileSync('test/vectors/feeder/opendss-eulv.json', 'utf8')) as {
  cases: readonly Case[];
  days: Readonly<Record<string, Readonly<Record<string, number>>>>;
};
const [near, nearKvar] = [within(1e-3), within(2e-3)];
const KVAR_PER_KW = Math.tan(Math.acos(0.95));

function demandOf(feeder: Feeder, one: Case): Demand {
  const { minute = 1, all_kw: kw, pv_kw = 0, pv_at = [], ev_kw = 0, ev_at = [] } = one;
  const each = (of: (home: number) => number) => feeder.customers.map((_, i) => of(i + 1));
  return {
    ...demandIn(feeder, minute - 1),
    ...(kw !== undefined && { loadKw: each(() => kw), loadKvar: each(() => kw * KVAR_PER_KW) }),
    deviceKw: each((i) => (ev_at.includes(i) ? ev_kw : 0) - (pv_at.includes(i) ? pv_kw : 0)),
  };
}

function check({ buses, branches }: Feeder, flow: Flow, one: Case): void {
  const { id } = one;
  near(flow.sourceKw, one.source_kw, `${id} kW`);
  nearKvar(flow.sourceKvar, one.source_kvar, `${id} kvar`);
  near(flow.lossKw, one.loss_kw, `${id} losses`);
  const inLines = flow.branchLossKw.filter((_, i) => branches[i]?.name.startsWith('line.'));
  const lineLossKw = inLines.reduce((sum, kw) => sum + kw, 0);
  near(lineLossKw, one.line_loss_kw, `${id} losses of lines`);
  near(unbalanceOf(flow.phasors).pvur, one.pvur_max_pct, `${id} PVUR`);
  const head = branches.findIndex(({ name }) => name === 'line.line1');
  for (const [k, amps] of one.head_amps.entries()) near(flow.amps[3 * head + k], amps, `${id} A`);
  assert.equal(flow.lowVolts.length, 55);
  for (const [i, volts] of one.customer_volts.entries())
    near(flow.lowVolts[i], volts, `${id} load${i + 1}`);
  for (const [bus, phases] of Object.entries(one.bus_volts))
    for (const [k, volts] of phases.entries()) {
      const at = 6 * buses.indexOf(bus) + 2 * k;
      near(Math.hypot(...flow.phasors.subarray(at, at + 2)), volts, `${id} bus ${bus}`);
    }
}

const ENGINES = [
  ['the sweep', NO_EULV, async (band: Band) => openSweep({ path: EULV }, band)],
  ['OpenDSS', NO_EULV || NO_OPENDSS, (band: Band) => openOpenDss({ path: EULV }, band, PYTHON)],
] as const;

for (const [name, skip, open] of ENGINES)
  for (const band of ['wide', 'stock'] as const)
    test(`${name}: every case of band ${band}`, { skip }, async (t) => {
      const cases = golden.cases.filter((one) => one.band === band);
      assert.ok(cases.length >= 2);
      const feeder = await open(band);
      t.after(() => feeder.close());
      const demands = cases.map((one) => demandOf(feeder, one));
      const flows = await flowsOf(feeder, demands);
      for (const [i, one] of cases.entries()) check(feeder, present(flows[i], 'a flow'), one);
    });

for (const [id, band] of [
  ['day-1min', 'wide'],
  ['day-1min-stock', 'stock'],
] as const)
  test(`the sweep: 1,440 minutes of band ${band}`, { skip: NO_EULV }, async () => {
    const feeder = openSweep({ path: EULV }, band);
    const day = {
      ...{ source_kwh: 0, source_kvarh: 0, loss_kwh: 0, peak_kva: 0, peak_step: 0 },
      ...{ customer_v_min: 999, customer_v_min_step: 0, customer_v_max: 0, pvur_max_pct: 0 },
      ...{ under_216_2: 0, over_253: 0 },
    };
    const minutes = Array.from({ length: 1440 }, (_, minute) => demandIn(feeder, minute));
    await feeder.solve(minutes, ({ sourceKw, sourceKvar, lossKw, lowVolts, phasors }, step) => {
      day.source_kwh += sourceKw / 60;
      day.source_kvarh += sourceKvar / 60;
      day.loss_kwh += lossKw / 60;
      const [kva, lowest] = [Math.hypot(sourceKw, sourceKvar), Math.min(...lowVolts)];
      if (kva > day.peak_kva) [day.peak_kva, day.peak_step] = [kva, step + 1];
      if (lowest < day.customer_v_min)
        [day.customer_v_min, day.customer_v_min_step] = [lowest, step + 1];
      day.customer_v_max = Math.max(day.customer_v_max, ...lowVolts);
      day.pvur_max_pct = Math.max(day.pvur_max_pct, unbalanceOf(phasors).pvur);
      day.under_216_2 += lowVolts.filter((volts) => volts < 216.2).length;
      day.over_253 += lowVolts.filter((volts) => volts > 253).length;
    });
    for (const [name, value] of Object.entries(day)) near(value, golden.days[id]?.[name], name);
  });
