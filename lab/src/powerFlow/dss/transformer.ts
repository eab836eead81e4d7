// A transformer of two windings with fixed taps: grounded wye on the side of the customers, wye or
// delta on that of the source. Impedances are percent of the first winding's kVA, as in OpenDSS.
import { balanced, bankOf, type End, type Link, matrixOf, type Series } from '../network.js';
import { malformed, unsupported } from '../network.js';
import { type Element, into, needed, only, type Readers, readEdits } from './element.js';
import { type Given, isDeltaOf, listOf, numberOf, phasesOf, positiveOf } from './words.js';
import { terminalOf } from './words.js';

interface Winding {
  bus: Given | undefined;
  isDelta: boolean;
  kv: number;
  kva: number;
  tap: number;
  percentR: number;
}

const usualWinding = (): Winding => ({
  ...{ bus: undefined, isDelta: false },
  ...{ kv: 12.47, kva: 1000, tap: 1, percentR: 0.2 },
});
/** NormHkVA follows the kVA of the first winding, until it is given itself. */
const USUAL_LOADING = 1.1;

type Pair = readonly [Winding, Winding];

function windingReaders(windings: Pair, rating: { normhkva: number }): Readers {
  let active = windings[0];
  const isUntouched = (): boolean =>
    windings.every((one) => JSON.stringify(one) === JSON.stringify(usualWinding()));
  const readers: Record<string, (given: Given) => unknown> = {};
  const both = (one: string, all: string, set: (winding: Winding, given: Given) => unknown) => {
    readers[one] = (given) => set(active, given);
    readers[all] = (given) => {
      for (const [i, value] of listOf(given.value).slice(0, 2).entries())
        set(windings[i as 0 | 1], { ...given, value });
      active = windings[1];
    };
  };
  both('bus', 'buses', (winding, given) => (winding.bus = given));
  both('conn', 'conns', (winding, given) => (winding.isDelta = isDeltaOf(given)));
  both('kv', 'kvs', (winding, given) => (winding.kv = positiveOf(given)));
  const rate = (winding: Winding, given: Given): void => {
    winding.kva = positiveOf(given);
    if (winding === windings[0]) rating.normhkva = USUAL_LOADING * winding.kva;
  };
  both('kva', 'kvas', rate);
  both('tap', 'taps', (winding, given) => (winding.tap = positiveOf(given)));
  both('%r', '%rs', (winding, given) => (winding.percentR = numberOf(given)));
  return {
    ...readers,
    windings: (given) => {
      only(2)(given);
      // OpenDSS makes them anew.
      if (!isUntouched()) unsupported(given.place, 'windings= after values of a winding');
    },
    wdg: (given) => {
      active = windings[numberOf(given) - 1] ?? malformed(given.place, 'wdg: expected 1 or 2');
    },
    kva: (given) => {
      rate(active, given);
      for (const winding of windings) winding.kva = positiveOf(given);
    },
    '%loadloss': (given) => {
      for (const winding of windings) winding.percentR = numberOf(given) / 2;
    },
  };
}

function settingsOf({ edits }: Element, hertz: number) {
  const windings: Pair = [usualWinding(), usualWinding()];
  const all = { phases: 3, xhl: 7, '%noloadloss': 0, '%imag': 0, ppm_antifloat: 1, normhkva: 1100 };
  let leads = false;
  const ofWindings = windingReaders(windings, all);
  const xhl = (given: Given): number => (all.xhl = positiveOf(given));
  readEdits(edits, {
    ...ofWindings,
    like: (setting) => {
      [leads, all['%imag'], all.ppm_antifloat] = [false, 0, 1];
      ofWindings.wdg?.({ ...setting, value: '1' });
    },
    ...into(all, ['%noloadloss', '%imag', 'ppm_antifloat', 'normhkva']),
    ...into(all, ['phases'], phasesOf),
    ...{ xhl, x12: xhl, xscarray: xhl, basefreq: only(hertz) },
    // A neutral on node 0 is grounded whatever these say, and no other is taken.
    ...{ rneut: numberOf, xneut: numberOf },
    leadlag: ({ value }) => (leads = /^(lead|euro)/i.test(value)),
  });
  return { windings, leads, ...all };
}

export function transformerOf(element: Element, hertz: number): Link {
  const { place } = element;
  const { windings, leads, phases, xhl, normhkva, ...core } = settingsOf(element, hertz);
  if (phases === 2 || (phases === 1 && windings.some(({ isDelta }) => isDelta)))
    unsupported(place, 'a transformer of two phases, or of one between phases');
  const [first, second] = windings;
  const voltAmps = (first.kva * 1000) / phases;
  const ratedVolts = ({ kv, isDelta }: Winding): number =>
    (kv * 1000) / (isDelta || phases === 1 ? 1 : Math.sqrt(3));
  const volts = (winding: Winding): number => ratedVolts(winding) * winding.tap;
  const end = (winding: Winding): End => {
    const { isDelta } = winding;
    // The core is at the second winding. OpenDSS also grounds both ends of each coil a little.
    const percent = winding === second ? voltAmps / volts(winding) ** 2 / 100 : 0;
    const leak = (core.ppm_antifloat * 1e-6 * voltAmps) / ratedVolts(winding) ** 2;
    const leaks = balanced(phases, isDelta ? leak : leak / 2);
    const g = bankOf(phases, isDelta, core['%noloadloss'] * percent);
    const b = bankOf(phases, isDelta, -core['%imag'] * percent).map((y, i) => y - (leaks[i] ?? 0));
    const terminal = terminalOf(needed(winding.bus, element, 'a bus'), phases);
    return { shunt: { g, b }, isOpen: false, ...terminal };
  };
  const fedFrom = (from: 0 | 1): Series => {
    const [near, far] = from === 0 ? [first, second] : [second, first];
    if (far.isDelta) unsupported(place, 'a delta winding on the side of the customers');
    const turns = volts(far) / volts(near);
    // The lower voltage lags by 30 degrees, unless it leads.
    const isHigh = from === 0 ? near.kv >= far.kv : near.kv > far.kv;
    const other = isHigh === leads ? 1 : 2;
    const ratio = matrixOf(phases, (row, column) => {
      if (column === row) return turns;
      return near.isDelta && column === (row + other) % 3 ? -turns : 0;
    });
    const ohms = volts(far) ** 2 / voltAmps / 100;
    const r = balanced(phases, (first.percentR + second.percentR) * ohms);
    return { ratio, r, x: balanced(phases, xhl * ohms) };
  };
  const phaseKv = first.kv / (phases === 1 ? 1 : Math.sqrt(3));
  const ratedAmps = normhkva / phases / phaseKv;
  const name = `transformer.${element.name}`;
  return { name, place, ratedAmps, ends: [end(first), end(second)], fedFrom };
}
