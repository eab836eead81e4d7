// Tables whose titles mislead or say too little, in the layouts of inverters and grid operators.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspectTable } from '../src/intervals/inspect.js';
import { readIntervalBytes } from '../src/intervals/read.js';
import { sumSeries } from '../src/intervals/totals.js';
import { createMappingSchema } from '../src/portal/mapping.js';
import type { DataOptions } from '../src/portal/options.js';
import { createProfile } from '../src/portal/profile.js';

const ZONE: DataOptions = { timezone: 'UTC' };
const SUN = [100, 350, 900, 2000, 3000, 3400, 3500, 3200, 2500, 1500, 450, 100];

/** Two days in Wh. Each afternoon, an oven takes more than the roof gives. */
const HOURS = Array.from({ length: 48 }, (_, i) => {
  const house = i === 14 || i === 39 ? 4000 : 300 + 20 * (i % 7);
  const roof = SUN[(i % 24) - 7] ?? 0;
  const [start, end] = [i, i + 1].map((n) => new Date(Date.UTC(2026, 4, 13, n)).toISOString());
  const [drawn, fed] = [Math.max(0, house - roof), Math.max(0, roof - house)];
  return { i, start, end, house, roof, drawn, fed, own: house - drawn, grid: house - roof };
});
type Hour = (typeof HOURS)[number];

const addUp = (flow: 'house' | 'roof' | 'drawn' | 'fed' | 'own', to = 48): number =>
  HOURS.slice(0, to).reduce((wh, hour) => wh + hour[flow], 0) / 1000;
const AT_GRID = `consumption ${addUp('drawn')}, generation ${addUp('fed')}`;

const write = (titles: string, list: (hour: Hour) => readonly unknown[]): string =>
  `${titles}\n${HOURS.map((hour) => list(hour).join()).join('\n')}\n`;

const inspect = (text: string) => inspectTable('a.csv', Buffer.from(text), ZONE);
const readFile = (text: string, options: DataOptions) =>
  readIntervalBytes('a.csv', Buffer.from(text), { ...ZONE, ...options });

const describe = (totals: Readonly<ReturnType<typeof sumSeries>>): string =>
  totals
    .map(({ direction, quantity, kWh }) => `${quantity === 'shared' ? quantity : direction} ${kWh}`)
    .join(', ');
const read = (text: string, options: DataOptions): string =>
  describe(sumSeries([readFile(text, options)]));

const SIGNED = write('Time,Home (W),Solar (W),Battery (W),Grid (W)', (h) => [
  ...[h.start, h.house, h.roof, 0, h.grid],
]);
const isNight = ({ i }: Hour): boolean => i % 24 < 6 || i % 24 > 21;
const writeReadings = (name: string, flow: 'drawn' | 'fed'): string =>
  write('', (h) => [`sensor.${name}`, (900 + addUp(flow, h.i)).toFixed(3), h.start]).slice(1);

for (const [what, text, totals, unconfirmed] of [
  [
    'own use before the import',
    write(
      'Zeit,Direkt verbraucht Wh,Eingespeist Wh,Vom Netz Wh,Produktion Wh,Verbrauch Wh',
      (h) => [...[h.start, h.own, h.fed, h.drawn, h.roof, h.house]],
    ),
    AT_GRID,
    '',
  ],
  ['a signed grid', SIGNED.replace(/,0(?=,-?\d+\n)|,Battery \(W\)/g, ''), AT_GRID, ''],
  ['an idle battery, which may be the grid', SIGNED, AT_GRID, 'columns,direction'],
  [
    'a grid that is titled like a name',
    write('Time,PV(W),Meter(W),Load(W)', (h) => [h.start, h.roof, -h.grid, h.house]),
    AT_GRID,
    '',
  ],
  [
    'the number of each interval',
    write('Čas,Perióda,Odber (Wh),Dodávka (Wh)', (h) => [h.end, (h.i % 24) + 1, h.drawn, h.fed]),
    AT_GRID,
    '',
  ],
  [
    'swapped titles',
    write('time,export Wh,import Wh', (h) => [h.start, h.drawn, h.fed]),
    AT_GRID,
    'direction',
  ],
  [
    'a counter for each name',
    `entity_id,state,last_changed\n${writeReadings('a', 'drawn')}${writeReadings('b', 'fed')}`,
    `consumption ${addUp('drawn', 47)}, generation ${addUp('fed', 47)}`,
    'unit',
  ],
  [
    'bands with empty cells',
    write('Aika,Yö (Wh),Päivä (Wh)', (h) => [
      h.start,
      ...(isNight(h) ? [h.house, ''] : ['', h.house]),
    ]),
    `consumption ${addUp('house')}`,
    'direction',
  ],
  [
    'a producer that is called consumption',
    write('time,Verbrauch Wh', (h) => [h.start, h.roof]),
    `generation ${addUp('roof')}`,
    'direction',
  ],
  [
    'a balance that is never positive',
    write('time,net Wh', (h) => [h.start, -h.roof]),
    `consumption 0, generation ${addUp('roof')}`,
    'direction',
  ],
  [
    'a phase that only feeds in',
    write('time,L1 (Wh),L2 (Wh)', (h) => [h.start, h.house, -h.roof]),
    AT_GRID,
    '',
  ],
  [
    'a share',
    write('Zeit,Verbrauch (Wh),Anteil Gemeinschaft (Wh)', (h) => [h.start, h.house, h.own]),
    `consumption ${addUp('house')}, shared ${addUp('own')}`,
    'columns,direction',
  ],
  [
    'a share and the rest',
    write('Zeit,Zählpunkt,A (Wh),B (Wh),C (Wh)', (h) => [h.start, 'P1', h.drawn, h.own, h.house]),
    `consumption ${addUp('house')}, shared ${addUp('own')}`,
    'columns,direction',
  ],
  [
    'a total in an unknown language, and last commas',
    `${write('time,import Wh,export Wh', (h) => [h.start, h.drawn, h.fed, ''])}` +
      `Samtals,${1000 * addUp('drawn')},${1000 * addUp('fed')},\n`,
    AT_GRID,
    '',
  ],
] as const)
  test(`a table with ${what} is proposed by its numbers, and its profile reads it alike`, () => {
    const proposed = inspect(text);
    assert.equal(describe(proposed.totals), totals);
    assert.equal(new Set(proposed.totals.map(({ point }) => point)).size, 1);
    assert.equal(proposed.check?.unconfirmed.join(), unconfirmed);
    assert.equal(proposed.check?.isConfirmed, unconfirmed === '');
    const mapping = createMappingSchema().parse(proposed.mapping);
    assert.equal(read(text, { mapping }), totals);
    assert.equal(readFile(text, { mapping }).reading?.check, undefined);
    assert.equal(read(text, { profiles: [createProfile('ours', mapping)], guesses: true }), totals);
  });

test('a balance also corrects a caller without guesses, but no recorded import', () => {
  const text = write('Zeit,PV (W),Netz(W),Verbrauch (W)', (h) => [
    h.start,
    h.roof,
    h.grid,
    h.house,
  ]);
  const gross = `consumption ${addUp('house')}, generation ${addUp('roof')}`;
  assert.equal(read(text, {}), AT_GRID);
  const doubts = readFile(text, {}).reading?.doubts ?? [];
  assert.deepEqual(
    doubts.map(({ positions }) => positions),
    [[3]],
  );
  assert.equal(read(text, { asReleased: true }), gross);
  const roles = ['time', 'generation', 'ignored', 'consumption'] as const;
  const columns = roles.map((holds, i) => ({ title: '*', position: i + 1, holds }));
  assert.equal(read(text, { mapping: { columns } }), gross);
  const profiles = [
    createProfile(
      'ours',
      inspectTable('a.csv', Buffer.from(text), { mapping: { columns } }).mapping,
    ),
  ];
  assert.equal(read(text, { profiles, guesses: true }), gross);
});

test('households stay apart, although they look like the flows of one meter', () => {
  const listPoints = (text: string, options: DataOptions = {}): string =>
    sumSeries([readFile(text, { guesses: true, ...options })])
      .map(({ point, direction }) => `${point} ${direction}`)
      .join(', ');
  const two = write('time,A (Wh),B (Wh)', (h) => [h.start, h.drawn, h.fed]);
  const findDirection = (point: string) => (point === 'A' ? 'consumption' : 'generation');
  assert.equal(listPoints(two, { findDirection }), 'A consumption, B generation');
  const named = (titles: string, flows: readonly (keyof Hour)[]): string =>
    listPoints(write(`time,${titles}`, (h) => [h.start, ...flows.map((flow) => h[flow])]));
  assert.equal(named('A load Wh,A pv Wh', ['drawn', 'fed']), 'A consumption, A generation');
  assert.equal(
    named('Berg HT Wh,Berg NT Wh,Huber HT Wh,Huber NT Wh', ['house', 'drawn', 'i', 'house']),
    'Berg consumption, Huber consumption',
  );
  const street = write('time,Berg Wh,Huber Wh,Alle Wh', (h) => [
    h.start,
    h.house,
    90 + h.drawn,
    90 + h.drawn + h.house,
  ]);
  assert.equal(listPoints(street), 'Berg consumption, Huber consumption');
  assert.match(named('A load Wh,B pv Wh', ['house', 'roof']), /^A consumption, .*B generation$/);
  assert.equal(
    named('A load Wh,B load Wh,A pv Wh,B pv Wh', ['house', 'drawn', 'roof', 'fed']),
    'A consumption, A generation, B consumption, B generation',
  );
});

test('the direction in the register needs no question, whatever the numbers suggest', () => {
  for (const direction of ['consumption', 'generation'] as const)
    for (const title of ['Wh', 'Verbrauch Wh']) {
      const text = write(`time,${title}`, (h) => [h.start, h.roof]);
      const file = readFile(text, { guesses: true, findDirection: () => direction });
      assert.equal(describe(sumSeries([file])), `${direction} ${addUp('roof')}`);
      assert.deepEqual(file.reading?.doubts, []);
    }
});

test('a house and its roof beside an unknown column are questioned, without unfit advice', () => {
  const create = (title: string): string =>
    write(`time,load Wh,pv Wh,${title}`, (h) => [h.start, h.house, h.roof, (h.i * 37) % 101]);
  const { doubts, check } = inspect(create('Inflow (Wh)'));
  assert.deepEqual(
    doubts.map(({ why, options }) => [why.reason, options]),
    [
      ['errors.portal.doubtColumns', []],
      ['errors.portal.likeHouse', []],
    ],
  );
  assert.equal(check?.isConfirmed, false);
});

test('advice names a column whose title is the missing direction, and no other', () => {
  const advise = (titles: string): readonly string[] | undefined =>
    readFile(
      `time,${titles}\n2026-05-13 12:00,1,0.5,2\n2026-05-13 12:15,1,0.7,1\n`,
      {},
    ).reading?.doubts.flatMap(({ options }) => options);
  assert.deepEqual(advise('load kWh,Feuchte,Oddana kWh'), ["--columns 'pv=Oddana kWh'"]);
  assert.deepEqual(advise('load kWh,Feuchte,Inflow kWh'), []);
});

test('a closing row that is not the sum stays a refusal, and so does a stray last comma', () => {
  const text = write('time,import Wh,export Wh', (h) => [h.start, h.drawn, h.fed]);
  const options = { guesses: true } as const;
  const close = (wh: number): string => `${text}Samtals,${wh},${1000 * addUp('fed')}\n`;
  assert.equal(read(close(1000 * addUp('drawn')), {}), AT_GRID);
  assert.throws(() => read(close(1000 * addUp('drawn') + 100), options), /"Samtals" is not a date/);
  assert.throws(() => read(text.replace(/\n$/, ',\n'), options), /one comma too many/);
  const split = write('time,load kWh,pv kWh', (h) => [h.start, 1, h.i, '']);
  assert.ok(inspect(split).doubts.some(({ why }) => why.reason === 'errors.portal.lastComma'));
});
