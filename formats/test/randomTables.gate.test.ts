// Writes known flows into random layouts with meaningless titles, and reads them by the proposal.
// BUSBAR_SEED and BUSBAR_TABLES choose other tables, and more of them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOUR_MS } from '../../core/src/time.js';
import { listRuns } from '../../test/seed.js';
import { inspectTable } from '../src/intervals/inspect.js';
import {
  type Column,
  formatPower,
  listDecoys,
  type Moment,
  pick,
  pickUnit,
  type Random,
  type Site,
  simulateSite,
  writeTable,
} from './randomSites.js';

type Flow = (moment: Moment) => number;

interface Layout {
  readonly columns: readonly Flow[];
  /** The right totals, by direction and quantity. */
  readonly right: Readonly<Record<string, Flow>>;
  /**
   * `only`: the numbers allow one reading. `likely`: another is possible, but far-fetched.
   * `trap`: the numbers look like those of a more common site.
   */
  readonly reading: 'only' | 'likely' | 'trap';
}

const house: Flow = (moment) => moment.house;
const roof: Flow = (moment) => moment.roof;
const drawn: Flow = ({ grid }) => Math.max(0, grid);
const fed: Flow = ({ grid }) => Math.max(0, -grid);
const ownUse: Flow = (moment) => Math.min(moment.house, moment.roof);
const negate =
  (flow: Flow): Flow =>
  (moment) =>
    -flow(moment);
const AT_GRID = { 'consumption metered': drawn, 'generation metered': fed };

/** One column with either sign, or one for each direction. */
function split(random: Random, flow: Flow): Flow[] {
  const [inwards, outwards] = [flow, negate(flow)].map(
    (one): Flow =>
      (moment) =>
        Math.max(0, one(moment)),
  ) as [Flow, Flow];
  return pick(random, [[flow], [negate(flow)], [inwards, outwards], [inwards, negate(outwards)]]);
}

function divide(flow: Flow, hours: readonly number[]): Flow[] {
  const findBand = ({ hour }: Moment): number =>
    hours.filter((from) => hour >= from).length % hours.length;
  return hours.map((_, band) => (moment) => (findBand(moment) === band ? flow(moment) : 0));
}

const LAYOUTS: Readonly<Record<string, (random: Random) => Layout>> = {
  inverter: (random) => ({
    columns: [house, roof, ...split(random, ({ grid }) => grid), ...pick(random, [[], [ownUse]])],
    right: AT_GRID,
    reading: 'only',
  }),
  'battery with its level': (random) => ({ ...createBattery(random), reading: 'only' }),
  battery: (random) => ({ ...createBattery(random), reading: 'trap' }),
  'two directions': (random) => ({
    columns: [...split(random, ({ grid }) => grid)],
    right: AT_GRID,
    reading: 'likely',
  }),
  'no house': () => ({ columns: [roof, ownUse, drawn, fed], right: AT_GRID, reading: 'likely' }),
  'no roof': () => ({ columns: [house, ownUse, drawn, fed], right: AT_GRID, reading: 'likely' }),
  readings: () => ({ columns: [drawn, fed], right: AT_GRID, reading: 'likely' }),
  bands: (random) => ({
    columns: divide(
      house,
      pick(random, [
        [6, 22],
        [7, 23],
        [5, 14, 21],
      ]),
    ),
    right: { 'consumption metered': house },
    reading: 'likely',
  }),
  'bands in both directions': () => ({
    columns: [...divide(drawn, [11, 22]), ...divide(fed, [11, 22])],
    right: AT_GRID,
    reading: 'likely',
  }),
  share: () => ({
    columns: [house, ownUse],
    right: { 'consumption metered': house, 'consumption shared': ownUse },
    reading: 'likely',
  }),
  consumer: () => ({
    columns: [house],
    right: { 'consumption metered': house },
    reading: 'likely',
  }),
  producer: () => ({ columns: [fed], right: { 'generation metered': fed }, reading: 'likely' }),
  'band by day': () => ({
    columns: divide(house, [8, 18]),
    right: { 'consumption metered': house },
    reading: 'trap',
  }),
  'import and roof': () => ({ columns: [drawn, roof], right: AT_GRID, reading: 'trap' }),
  'import and own use': () => ({ columns: [drawn, ownUse], right: AT_GRID, reading: 'trap' }),
  'house and roof': () => ({ columns: [house, roof], right: AT_GRID, reading: 'trap' }),
  'water wheel': () => ({
    columns: [house],
    right: { 'generation metered': house },
    reading: 'trap',
  }),
  mill: () => {
    const [night, day] = divide(house, [7, 17]) as [Flow, Flow];
    const right = { 'consumption metered': day, 'generation metered': night };
    return { columns: [night, day], right, reading: 'trap' };
  },
};

const createBattery = (random: Random): Omit<Layout, 'reading'> => ({
  columns: [house, roof, ...split(random, (m) => m.grid), ...split(random, (m) => m.battery)],
  right: AT_GRID,
});

function createRandom(seed: number): Random {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    const mixed = Math.imul(state ^ (state >>> 15), state | 1);
    const value = mixed ^ (mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61));
    return ((value ^ (value >>> 14)) >>> 0) / 2 ** 32;
  };
}

function writeReadings(site: Site, flow: Flow): Column {
  let wh = 4_321_000;
  const cells = site.moments.map((moment) => {
    const cell = (wh / 1000).toFixed(3);
    wh += (flow(moment) * site.stepMs) / HOUR_MS;
    return cell;
  });
  return { suffix: ' (kWh)', cells };
}

function createCase(seed: number) {
  const random = createRandom(seed);
  const name = pick(random, ['inverter', 'battery with its level', ...Object.keys(LAYOUTS)]);
  const layout = (LAYOUTS[name] as (random: Random) => Layout)(random);
  const site = simulateSite(random, name.startsWith('battery'));
  const isReadings = name === 'readings';
  const [hasUnit, decimals] = [isReadings || random() < 0.8, pick(random, [3, 3, 3, 2, 2, 1])];
  const usualUnit = hasUnit ? pickUnit(random) : pick(random, ['kWh', 'kW'] as const);
  const isMixed = hasUnit && layout.reading === 'only' && decimals === 3 && random() < 0.5;
  const columns = layout.columns.map((flow): Column => {
    if (isReadings) return writeReadings(site, flow);
    const unit = isMixed ? pickUnit(random) : usualUnit;
    const cells = site.moments.map((moment) => formatPower(site, flow(moment), unit, decimals));
    return { suffix: hasUnit ? ` (${unit})` : '', cells };
  });
  if (name === 'battery with its level')
    columns.push({ suffix: '', cells: site.moments.map((one) => String(one.chargePercent)) });
  const decoys = listDecoys(random, site).filter(() => random() < 0.3);
  const from = pick(random, [0, 0, 0, 0, 3]);
  const marksEnd = !isReadings && random() < 0.3;
  const how = { marksEnd, from, hasTotal: !isReadings && random() < 0.3 };
  const text = writeTable(random, site, [...columns, ...decoys], how);
  // Nothing is known after the last reading.
  const moments = site.moments.slice(from, isReadings ? -1 : undefined);
  const hours = site.stepMs / HOUR_MS;
  // The right totals are those of the rounded cells.
  const round = (watts: number): number =>
    isReadings || !usualUnit.startsWith('k')
      ? watts
      : (1000 * Number(formatPower(site, watts, usualUnit, decimals))) /
        (usualUnit === 'kWh' ? hours : 1);
  const sum = (flow: Flow): number =>
    moments.reduce((kWh, m) => kWh + (round(flow(m)) * hours) / 1000, 0);
  const totals = new Map(Object.entries(layout.right).map(([key, flow]) => [key, sum(flow)]));
  // A battery, a small roof or coarse rounding may leave too little of a flow to tell.
  const isUsed = [...totals.values()].every((kWh) => kWh > 0.5 * site.days);
  // In two days of hours, feed-in may start and stop by the clock, like a tariff band.
  const isShort = layout.reading === 'likely' && site.moments.length <= 48;
  const reading = isUsed && !isShort && site.peak >= 3000 && decimals > 1 ? layout.reading : 'trap';
  const isStated = hasUnit && from === 0;
  // A table without a unit is read as kWh.
  const scale = hasUnit || usualUnit === 'kWh' ? 1 : hours;
  return { name, reading, text, totals, isStated, scale, fromMs: moments[0]?.ms };
}

function checkCase(seed: number, count: (what: string) => void): void {
  const { name, reading, text, totals, isStated, scale, fromMs } = createCase(seed);
  const read = inspectTable('a.csv', Buffer.from(text), { timezone: 'UTC' });
  const { isConfirmed, unconfirmed } = read.check ?? assert.fail();
  const found = new Map(read.totals.map((one) => [`${one.direction} ${one.quantity}`, one.kWh]));
  const hasRightFlows = (factor: number): boolean =>
    read.totals.length === found.size &&
    [...new Set([...totals.keys(), ...found.keys()])].every(
      (key) => Math.abs(Number(found.get(key) ?? 0) * factor - (totals.get(key) ?? 0)) < 0.002,
    );
  const details = JSON.stringify([[...found], [...totals], read.error]);
  const about = `table ${seed} (${name}), ${unconfirmed}: ${details}\n${text.slice(0, 300)}`;
  const isRight = hasRightFlows(1) && read.totals.every((total) => total.fromMs === fromMs);
  if (isConfirmed) assert.ok(isRight, `confirmed and wrong: ${about}`);
  const hasFlows = !unconfirmed.includes('columns') && !unconfirmed.includes('direction');
  if (hasFlows || reading !== 'trap') assert.ok(hasRightFlows(scale), `wrong flows: ${about}`);
  if (reading === 'only' && isStated) assert.ok(isConfirmed, `not confirmed: ${about}`);
  count(isConfirmed ? `confirmed ${name}` : `unconfirmed ${isRight ? 'right' : 'wrong'}`);
  if (unconfirmed.length === 1) count(`only ${unconfirmed}`);
}

for (const { seed, count, isFixed } of listRuns(Number(process.env.BUSBAR_TABLES ?? 240)))
  test(`no proposal for a table of seed ${seed} is confirmed and wrong`, (t) => {
    const counts = new Map<string, number>();
    for (let i = 0; i < count; i++)
      checkCase(seed * 100_003 + i, (what) => counts.set(what, (counts.get(what) ?? 0) + 1));
    t.diagnostic([...counts].sort().join('; '));
    if (!isFixed) return;
    const confirmed = ['inverter', 'battery with its level', 'two directions', 'readings'];
    for (const what of [
      ...confirmed.map((name) => `confirmed ${name}`),
      ...['direction', 'unit', 'times'].map((aspect) => `only ${aspect}`),
      'unconfirmed right',
      'unconfirmed wrong',
    ])
      assert.ok((counts.get(what) ?? 0) > 1, `too few tables are "${what}"`);
  });
