// Lines and their line codes as impedance and capacitance, with the defaults of OpenDSS and its
// rules about which of units, code and own values wins. Geometries and cables are refused.
import { balanced, type End, type Link, type Matrix, malformed, unsupported } from '../network.js';
import { type Element, into, NO, needed, only, type Readers, readEdits } from './element.js';
import { type Given, isYes, numberOf, phasesOf, positiveOf, symmetricOf } from './words.js';
import { terminalOf } from './words.js';

/** Per unit of length: ohms and nF. */
interface Wire {
  phases: number;
  normamps: number;
  /** Metres of that unit; absent: whatever the length is counted in. */
  unit: number | undefined;
  sequence: Record<'r1' | 'x1' | 'r0' | 'x0' | 'c1' | 'c0', number>;
  /** Where they count instead. */
  matrices: Record<'r' | 'x' | 'c', Matrix> | undefined;
  hasSequence: boolean;
  hasCapacitance: boolean;
}

const usualWire = (): Wire => ({
  ...{ phases: 3, normamps: 400, unit: undefined, matrices: undefined },
  ...{ hasSequence: false, hasCapacitance: false },
  sequence: { r1: 0.058, x1: 0.1206, r0: 0.1784, x0: 0.4047, c1: 3.4, c0: 1.6 },
});
const SWITCH = { r1: 1, x1: 1, r0: 1, x0: 1, c1: 1.1, c0: 1 };
const SWITCH_LENGTH = 0.001;

const KFT = 304.8;
const METRES = new Map<string, number | undefined>([
  ...Object.entries({ mi: 1609.344, kf: KFT, km: 1000, m: 1, me: 1, ft: 0.3048 }),
  ...Object.entries({ in: 0.0254, cm: 0.01, mm: 0.001, no: undefined }),
]);

function unitOf({ value, place }: Given): number | undefined {
  const short = value.toLowerCase().slice(0, 2);
  if (METRES.has(short)) return METRES.get(short);
  return malformed(place, `units=${value}: expected mi, kft, km, m, ft, in, cm, mm or none`);
}

const ratioOf = (a: number | undefined, b: number | undefined): number =>
  a === undefined || b === undefined ? 1 : a / b;

/** One phase alone has the values of the positive sequence. */
export const fromSequence = (phases: number, positive: number, zero: number): Matrix =>
  phases === 1
    ? balanced(1, positive)
    : balanced(phases, (2 * positive + zero) / 3, (zero - positive) / 3);

const matricesOf = ({ phases, sequence, matrices }: Wire) =>
  matrices ?? {
    r: fromSequence(phases, sequence.r1, sequence.r0),
    x: fromSequence(phases, sequence.x1, sequence.x0),
    c: fromSequence(phases, sequence.c1, sequence.c0),
  };

/** What a line code has of the matrices that it does not give: no exception for one phase. */
const { r1, r0, x1, x0, c1, c0 } = usualWire().sequence;
const usualOfOnePhase = {
  r: balanced(1, (2 * r1 + r0) / 3),
  x: balanced(1, (2 * x1 + x0) / 3),
  c: balanced(1, (2 * c1 + c0) / 3),
};

/** `before`: a line is told of each impedance or capacitance; a line code has none. */
function wireReaders(wire: Wire, hertz: number, before?: (given: Given) => void): Readers {
  const sequence =
    (name: keyof Wire['sequence'], factor = 1) =>
    (given: Given) => {
      before?.(given);
      if (wire.matrices !== undefined) unsupported(given.place, `${given.name} after a matrix`);
      wire.sequence[name] = numberOf(given) * factor;
      wire.hasSequence = true;
      wire.hasCapacitance ||= name.startsWith('c');
    };
  const matrix = (name: 'r' | 'x' | 'c') => (given: Given) => {
    before?.(given);
    if (wire.hasSequence) unsupported(given.place, `${given.name} after sequence values`);
    if (before === undefined && wire.phases === 1) wire.matrices ??= usualOfOnePhase;
    wire.matrices = { ...matricesOf(wire), [name]: symmetricOf(given, wire.phases) };
  };
  const phases = (given: Given): void => {
    const count = phasesOf(given);
    if (count !== wire.phases && wire.matrices !== undefined)
      malformed(given.place, `${given.name}=${count}: its matrices are for ${wire.phases}`);
    // A line of one phase has lost its zero sequence in OpenDSS.
    if (before !== undefined && wire.phases === 1 && count > 1)
      unsupported(given.place, 'more phases for a line that had one');
    wire.phases = count;
  };
  const nanofaradsPerMicrosiemens = 1000 / (2 * Math.PI * hertz);
  return {
    ...{ r1: sequence('r1'), x1: sequence('x1'), r0: sequence('r0'), x0: sequence('x0') },
    ...{ c1: sequence('c1'), b1: sequence('c1', nanofaradsPerMicrosiemens) },
    ...{ c0: sequence('c0'), b0: sequence('c0', nanofaradsPerMicrosiemens) },
    ...{ rmatrix: matrix('r'), xmatrix: matrix('x'), cmatrix: matrix('c') },
    ...{ phases, nphases: phases, basefreq: only(hertz), kron: only(NO) },
    ...into(wire, ['normamps']),
  };
}

function codeOf(edits: Element['edits'], hertz: number): Wire {
  const wire = usualWire();
  readEdits(edits, {
    ...wireReaders(wire, hertz),
    units: (given) => (wire.unit = unitOf(given)),
    like: ({ place }) => {
      if (wire.matrices !== undefined) unsupported(place, 'like= of a line code with matrices');
      wire.unit = undefined;
    },
  });
  return wire;
}

export function lineOf(element: Element, hertz: number): Link {
  const wire = usualWire();
  const buses: (Given | undefined)[] = [];
  let [length, hasCode] = [1, false];
  /** Metres of the unit that the length is counted in. */
  let unit: number | undefined;
  const own = ({ name, place }: Given): void => {
    if (hasCode) unsupported(place, `${name} on top of a line code`);
    [unit, wire.unit] = [undefined, undefined];
  };
  readEdits(element.edits, {
    ...wireReaders(wire, hertz, own),
    bus1: (given) => (buses[0] = given),
    bus2: (given) => (buses[1] = given),
    length: (given) => (length = positiveOf(given)),
    units: (given) => {
      unit = unitOf(given);
      if (!hasCode) wire.unit ??= unit;
    },
    linecode: ({ named }) => {
      Object.assign(wire, codeOf(named?.element.edits.slice(0, named.edits) ?? [], hertz));
      hasCode = true;
    },
    like: ({ place }) => {
      if (!hasCode) unsupported(place, 'like= of a line without a line code');
      [unit, wire.unit] = [undefined, undefined];
    },
    switch: (given) => {
      if (!isYes(given)) return;
      Object.assign(wire, { sequence: { ...SWITCH }, matrices: undefined, hasCapacitance: true });
      wire.hasSequence = true;
      [length, hasCode, unit, wire.unit] = [SWITCH_LENGTH, false, undefined, undefined];
    },
  });
  const { r, x, c } = matricesOf(wire);
  const units = length * ratioOf(unit, wire.unit);
  const times = (matrix: Matrix, factor: number): Matrix => matrix.map((one) => one * factor);
  // Where nothing names a capacitance, the default is per 1000 feet.
  const isPerKft = !hasCode && !wire.hasCapacitance && wire.matrices === undefined;
  const b = times(c, Math.PI * hertz * 1e-9 * units * (isPerKft ? ratioOf(unit, KFT) : 1));
  const shunt = b.some((one) => one !== 0) ? { g: balanced(3, 0), b } : undefined;
  const end = (i: number): End => {
    const { bus, phases } = terminalOf(needed(buses[i], element, `bus${i + 1}`), wire.phases);
    return { bus, phases, shunt, isOpen: element.open.has(i + 1) };
  };
  const series = { r: times(r, units), x: times(x, units) };
  const [name, ratedAmps] = [`line.${element.name}`, wire.normamps];
  return { name, place: element.place, ratedAmps, ends: [end(0), end(1)], fedFrom: () => series };
}
