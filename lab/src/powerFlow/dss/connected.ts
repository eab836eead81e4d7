// What hangs on one bus: loads, generators and PV systems of constant power between phase and
// ground, and fixed capacitors. Defaults, and which of kW, kvar, kVA and PF wins, are OpenDSS's.
import { balanced, bankOf, type Connected, type Generator, malformed } from '../network.js';
import { type Network, unsupported } from '../network.js';
import { type Element, into, NO, needed, only, type Readers, readEdits } from './element.js';
import type { Setting } from './element.js';
import { peakOf, type Shapes } from './shapes.js';
import { type Given, isDeltaOf, isYes, numberOf, phasesOf, positiveOf } from './words.js';
import { terminalOf } from './words.js';

export interface Surroundings {
  readonly hertz: number;
  readonly loadFactor: number;
  readonly shapes: Shapes;
}

function powerFactorOf(given: Given): number {
  const factor = numberOf(given);
  if (factor !== 0 && Math.abs(factor) <= 1) return factor;
  return malformed(given.place, `pf=${given.value}: expected -1 to 1, and not 0`);
}

const kvarOf = (kw: number, pf: number): number => kw * Math.sqrt(1 / pf ** 2 - 1) * Math.sign(pf);
const factorOf = (kw: number, kvar: number): number =>
  kw === 0 ? 1 : (Math.abs(kw) / Math.hypot(kw, kvar)) * (kw * kvar < 0 ? -1 : 1);

/** What loads, generators and PV systems have in common. */
function connection(element: Element, { hertz, shapes }: Surroundings, margin: number) {
  const all = { phases: 3, kv: 12.47, vminpu: 1 - margin, vmaxpu: 1 + margin };
  const given: Partial<Record<string, Setting>> = {};
  const keep = (setting: Setting): Setting => (given[setting.name] = setting);
  const readers: Readers = {
    ...into(all, ['phases'], phasesOf),
    ...into(all, ['kv', 'vmaxpu'], positiveOf),
    ...into(all, ['vminpu']),
    ...{ bus1: keep, daily: keep, yearly: keep, status: keep, conn: keep, model: keep },
    ...{ basefreq: only(hertz), balanced: only(NO) },
    like: ({ place }) => {
      if (element.kind !== 'load' && all.phases < 3)
        malformed(
          place,
          'OpenDSS drops the neutral when like= is used with fewer than 3 phases: write the ' +
            'properties out',
        );
    },
  };
  const finish = () => {
    const { conn, model, status } = given;
    if (conn !== undefined && isDeltaOf(conn)) unsupported(conn.place, 'a delta connection');
    if (model !== undefined) only(1)(model);
    const follows = given.daily?.named ?? given.yearly?.named;
    const isFixed = /^f/i.test(status?.value ?? '');
    return {
      name: element.name,
      ...terminalOf(needed(given.bus1, element, 'bus1'), all.phases),
      ratedVolts: (all.kv * 1000) / (all.phases === 1 ? 1 : Math.sqrt(3)),
      band: { min: all.vminpu, max: all.vmaxpu },
      shape: follows === undefined || isFixed ? undefined : shapes.of(follows.element),
      isVariable: !/^[fe]/i.test(status?.value ?? ''),
    };
  };
  return { readers, keep, finish };
}

function wasActual({ named }: Setting): boolean {
  const settings = named?.element.edits.slice(0, named.edits).flat() ?? [];
  const last = settings.findLast(({ name }) => name === 'useactual');
  return last !== undefined && isYes(last);
}

export function loadOf(element: Element, around: Surroundings): Connected {
  const { readers, keep, finish } = connection(element, around, 0.05);
  const all = { kw: 10, kvar: 0, kva: 0, pf: 0.88, vlowpu: 0.5 };
  let [leading, hasFactor] = ['kw', false];
  const leads = (given: Given): number => {
    leading = given.name;
    hasFactor &&= leading !== 'kvar';
    return numberOf(given);
  };
  // A shape in kW puts its peak in the place of the load's own power.
  const follow = (setting: Setting): void => {
    keep(setting);
    if (setting.named === undefined || !wasActual(setting)) return;
    const { p, q = [] } = around.shapes.of(setting.named.element);
    all.kw = peakOf(p);
    all.kvar = q[p.indexOf(all.kw)] ?? 0;
    leading = hasFactor ? 'kw' : 'kvar';
  };
  const own: Readers = {
    ...into(all, ['kw', 'kvar', 'kva'], leads),
    ...into(all, ['vlowpu']),
    ...{ daily: follow, yearly: follow, rneut: numberOf, xneut: numberOf },
    pf: (given) => ([all.pf, hasFactor] = [powerFactorOf(given), true]),
  };
  readEdits(element.edits, { ...readers, ...own }, () => {
    if (leading === 'kva') all.kw = all.kva * Math.abs(all.pf);
    if (leading === 'kvar') all.pf = factorOf(all.kw, all.kvar);
    else all.kvar = kvarOf(all.kw, all.pf);
  });
  const { isVariable, band, ...load } = finish();
  const factor = isVariable ? around.loadFactor : 1;
  return {
    ...load,
    band: { ...band, low: all.vlowpu },
    kw: all.kw * factor,
    kvar: all.kvar * factor,
  };
}

export function generatorOf(element: Element, around: Surroundings): Generator {
  const { readers, finish } = connection(element, around, 0.1);
  let [kw, kvar, pf] = [1000, 60, 0.88];
  readEdits(element.edits, {
    ...readers,
    ...{ dispmode: only(/^d/i), dispvalue: only(0), usefuel: only(NO) },
    kw: (given) => (kvar = kvarOf((kw = numberOf(given)), pf)),
    pf: (given) => (kvar = kvarOf(kw, (pf = powerFactorOf(given)))),
    kvar: (given) => (pf = factorOf(kw, (kvar = numberOf(given)))),
  });
  const generator = finish();
  if (generator.shape?.isActual === true) unsupported(element.place, 'its shape with useactual');
  return { ...generator, kw, kvar };
}

export function pvSystemOf(element: Element, around: Surroundings): Generator {
  const { readers, finish } = connection(element, around, 0.1);
  const all = { irradiance: 1, pmpp: 500, '%pmpp': 100, kva: 500, '%cutin': 20, '%cutout': 20 };
  readEdits(element.edits, {
    ...readers,
    ...into(all, ['irradiance', 'pmpp', '%pmpp', 'kva', '%cutin', '%cutout']),
    like: (setting) => {
      readers.like?.(setting);
      all['%pmpp'] = 100;
    },
    ...{ pf: only(1), kvar: only(0), limitcurrent: only(NO), controlmode: only(/^gfl/i) },
  });
  if (all['%cutin'] !== all['%cutout']) unsupported(element.place, '%cutin unlike %cutout');
  const system = finish();
  if (system.shape?.isActual === true) unsupported(element.place, 'its shape with useactual');
  const leastKw = (all.kva * all['%cutout']) / 100;
  const mostKw = Math.min(all.kva, (all.pmpp * all['%pmpp']) / 100);
  return { ...system, kw: all.pmpp * all.irradiance, kvar: 0, inverter: { leastKw, mostKw } };
}

export function capacitorOf(element: Element, hertz: number): Network['capacitors'][number] {
  const all = { phases: 3, kvar: 1200, kv: 12.47, states: 1 };
  let [bus, isDelta]: [Given | undefined, boolean] = [undefined, false];
  readEdits(element.edits, {
    ...into(all, ['phases'], phasesOf),
    ...into(all, ['kv'], positiveOf),
    ...into(all, ['kvar', 'states'], (given) => {
      only(/^\s*[^\s,]+\s*$/)(given);
      return numberOf(given);
    }),
    ...{ numsteps: only(1), r: only(0), xl: only(0), harm: only(0), basefreq: only(hertz) },
    bus1: (given) => (bus = given),
    conn: (given) => (isDelta = isDeltaOf(given)),
  });
  const { phases, kvar, kv, states } = all;
  if (isDelta && phases < 3) unsupported(element.place, 'a delta of fewer than three phases');
  const volts = (kv * 1000) / (isDelta || phases === 1 ? 1 : Math.sqrt(3));
  const siemens = states === 0 ? 0 : (kvar * 1000) / phases / volts ** 2;
  const terminal = terminalOf(needed(bus, element, 'bus1'), phases);
  return { ...terminal, g: balanced(3, 0), b: bankOf(phases, isDelta, siemens) };
}
