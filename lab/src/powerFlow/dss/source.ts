// The source of a circuit: three balanced voltages behind an impedance, which a script gives in
// ohms, as short-circuit powers or as short-circuit currents. What was named last counts.
import { malformed, type Source } from '../network.js';
import { type Element, into, only, readEdits } from './element.js';
import { fromSequence } from './lines.js';
import { type Given, numberOf, numbersOf, positiveOf, terminalOf } from './words.js';

const usualSource = () => ({
  ...{ basekv: 115, pu: 1, angle: 0, mvasc3: 2000, mvasc1: 2100, x1r1: 4, x0r0: 3 },
  ...{ isc3: 0, isc1: 0, r1: 0, x1: 0, r0: 0, x0: 0 },
});
type Values = ReturnType<typeof usualSource>;
type Form = 'powers' | 'currents' | 'ohms';

/** The two other forms. r0 is NaN where no impedance gives both short circuits. */
function complete(all: Values, form: Form): void {
  const ampsPerMva = 1000 / (Math.sqrt(3) * all.basekv);
  const phaseVolts = (all.basekv * 1000) / Math.sqrt(3);
  if (form === 'ohms') {
    all.isc3 = phaseVolts / Math.hypot(all.r1, all.x1);
    all.isc1 = (3 * phaseVolts) / Math.hypot(2 * all.r1 + all.r0, 2 * all.x1 + all.x0);
  }
  if (form === 'powers') [all.isc3, all.isc1] = [all.mvasc3 * ampsPerMva, all.mvasc1 * ampsPerMva];
  else [all.mvasc3, all.mvasc1] = [all.isc3 / ampsPerMva, all.isc1 / ampsPerMva];
  if (form === 'ohms') return;
  all.r1 = phaseVolts / all.isc3 / Math.hypot(1, all.x1r1);
  all.x1 = all.r1 * all.x1r1;
  // |2 Z1 + Z0| = 3 V / Isc1, with X0 = R0 x0r0.
  const a = 1 + all.x0r0 ** 2;
  const b = 4 * (all.r1 + all.x1 * all.x0r0);
  const c = 4 * (all.r1 ** 2 + all.x1 ** 2) - ((3 * phaseVolts) / all.isc1) ** 2;
  all.r0 = (Math.sqrt(b * b - 4 * a * c) - b) / (2 * a);
  all.x0 = all.r0 * all.x0r0;
}

export function sourceOf({ edits, place }: Element, hertz: number): Source {
  const all = usualSource();
  let form: Form = 'powers';
  let bus: Given = { name: 'bus1', value: 'sourcebus', place };
  let hasZ0 = false;
  const inForm = (which: Form, read: (given: Given) => number) => (given: Given) => {
    form = which;
    return read(given);
  };
  const impedance = (given: Given): void => {
    const [r, x] = numbersOf(given);
    if (r === undefined || x === undefined) malformed(given.place, `${given.name}: expected [R X]`);
    form = 'ohms';
    hasZ0 ||= given.name === 'z0';
    if (given.name === 'z1') [all.r1, all.x1] = [r, x];
    if (given.name === 'z0' || !hasZ0) [all.r0, all.x0] = [r, x];
  };
  const readers = {
    ...into(all, ['basekv', 'pu'], positiveOf),
    ...into(all, ['angle', 'x1r1', 'x0r0']),
    ...into(all, ['mvasc3', 'mvasc1'], inForm('powers', positiveOf)),
    ...into(all, ['isc3', 'isc1'], inForm('currents', positiveOf)),
    ...into(all, ['r1', 'x1', 'r0', 'x0'], inForm('ohms', numberOf)),
    ...{ z1: impedance, z0: impedance, bus1: (given: Given) => (bus = given) },
    ...{ phases: only(3), frequency: only(hertz), basefreq: only(hertz) },
    ...{ sequence: only(/^p/i), model: only(/^t/i) },
  };
  complete(all, form);
  readEdits(edits, readers, () => complete(all, form));
  if (Number.isNaN(all.r0))
    malformed(place, "the source's two short-circuit values are inconsistent");
  return {
    ...terminalOf(bus, 3),
    ...{ volts: (all.basekv * 1000 * all.pu) / Math.sqrt(3), degrees: all.angle },
    ...{ r: fromSequence(3, all.r1, all.r0), x: fromSequence(3, all.x1, all.x0) },
  };
}
