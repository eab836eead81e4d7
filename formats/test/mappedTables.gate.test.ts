// Generated tables in every shape that a mapping describes are read back to the same values.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { findZone } from '../../bills/src/calendar.js';
import { assertProperty } from '../../test/property.js';
import { inspectTable } from '../src/intervals/inspect.js';
import { readIntervalBytes } from '../src/intervals/read.js';
import type { MappedColumn, Mapping } from '../src/portal/mapping.js';
import { createProfile } from '../src/portal/profile.js';

const MINUTE = 60_000;
const ZONE = 'Europe/Vienna';
/** The first midnight of two days: ordinary ones, and those around each clock change. */
const STARTS = ['2026-06-14T22:00Z', '2026-03-27T23:00Z', '2025-10-25T22:00Z'].map(Date.parse);
const ENDS = ['2026-06-16T22:00Z', '2026-03-29T22:00Z', '2025-10-27T23:00Z'].map(Date.parse);

const local = (ms: number, at = ms) =>
  new Date(ms + findZone(ZONE).offsetAt(at)).toISOString().slice(0, 16);
const date = (ms: number) => local(ms).slice(0, 10).split('-').reverse().join('.');
const clock = (ms: number, at = ms) => local(ms, at).slice(11);

interface Interval {
  start: number;
  end: number;
  number: number;
}
type Cell = (interval: Interval) => string;

/** Each way to write times: its columns, and what else the mapping must say. */
const TIMES: Record<string, [[MappedColumn['holds'], Cell][], Partial<Mapping>?]> = {
  start: [[['time', ({ start }) => local(start)]], { stamps: 'start' }],
  end: [[['time', ({ end }) => local(end)]], { stamps: 'end' }],
  endByClockOfStart: [[['time', ({ start, end }) => local(end, start)]], { stamps: 'end' }],
  endOnSameDate: [
    [
      ['date', ({ start }) => date(start)],
      ['time', ({ end }) => clock(end)],
    ],
    { stamps: 'end' },
  ],
  utc: [
    [['time', ({ start }) => new Date(start).toISOString().slice(0, 16)]],
    { stamps: 'start', offset: '+00:00' },
  ],
  startAndEnd: [
    [
      ['time', ({ start }) => local(start)],
      ['end', ({ end }) => local(end)],
    ],
  ],
  span: [
    [
      ['date', ({ start }) => date(start)],
      ['time', ({ start, end }) => `${clock(start)}-${clock(end)}`],
    ],
  ],
  numbered: [
    [
      ['date', ({ start }) => date(start)],
      ['period', ({ number }) => String(number)],
    ],
  ],
};

const shapes = fc.record({
  days: fc.nat(2),
  minutes: fc.constantFrom(15, 30, 60),
  times: fc.constantFrom(...Object.keys(TIMES)),
  unit: fc.constantFrom('kWh', 'Wh', 'kW', 'W'),
  directions: fc.constantFrom('columns', 'labels', 'net'),
  points: fc.integer({ min: 1, max: 2 }),
  multiplier: fc.constantFrom(1, 40),
  separator: fc.constantFrom(';', '\t'),
  isDescending: fc.boolean(),
  hasHeader: fc.boolean(),
  salt: fc.nat(1000),
});
type Shape = typeof shapes extends fc.Arbitrary<infer T> ? T : never;

function listIntervals({ days, minutes }: Shape): Interval[] {
  const intervals: Interval[] = [];
  for (let start = STARTS[days] ?? 0; start < (ENDS[days] ?? 0); start += minutes * MINUTE) {
    const last = intervals.at(-1);
    const number = last !== undefined && date(last.start) === date(start) ? last.number + 1 : 1;
    intervals.push({ start, end: start + minutes * MINUTE, number });
  }
  return intervals;
}

function createTable(shape: Shape) {
  const { unit, minutes, directions, multiplier } = shape;
  const [timeColumns = [], rest] = TIMES[shape.times] ?? [];
  const write = (wh: number) =>
    String((unit.endsWith('h') ? wh : (wh * 60) / minutes) / (unit[0] === 'k' ? 1000 : 1)).replace(
      '.',
      ',',
    );
  const expected = new Map<string, string[]>();
  const rows = listIntervals(shape).flatMap((interval, i) =>
    ['P1', 'P2'].slice(0, shape.points).flatMap((point, k) => {
      const net = ((i * 7919 + k * 104_729 + shape.salt) % 601) - 300;
      const [load, pv] =
        directions === 'net' ? [Math.max(net, 0), Math.max(-net, 0)] : [net + 300, (i * 31) % 200];
      for (const [direction, wh] of [
        ['consumption', load],
        ['generation', pv],
      ] as const) {
        const key = `${point} ${direction}`;
        const value = `${interval.start} ${minutes} ${wh * multiplier * 1000}`;
        if (expected.get(key)?.push(value) === undefined) expected.set(key, [value]);
      }
      const energies = {
        columns: [[write(load), write(pv)]],
        labels: [
          ['in', write(load)],
          ['out', write(pv)],
        ],
        net: [[write(net)]],
      }[directions];
      return energies.map((cells) => [
        point,
        ...timeColumns.map(([, cell]) => cell(interval)),
        ...cells,
      ]);
    }),
  );
  const energyRoles = {
    columns: ['consumption', 'generation'],
    labels: ['label', 'energy'],
    net: ['net'],
  } as const;
  const roles = [
    'point' as const,
    ...timeColumns.map(([role]) => role),
    ...energyRoles[directions],
  ];
  const titles = roles.map((_, i) => (shape.hasHeader ? `Q${'abcde'[i]}` : ''));
  const mapping: Mapping = {
    columns: roles.map((holds, i) => ({ title: titles[i] ?? '', position: i + 1, holds })),
    labels: [
      { text: 'in', holds: 'consumption' },
      { text: 'out', holds: 'generation' },
    ],
    unit,
    multiplier: String(multiplier),
    header: shape.hasHeader,
    ...rest,
  };
  const lines = [
    ...(shape.hasHeader ? [['Export'], titles] : []),
    ...(shape.isDescending ? rows.reverse() : rows),
  ];
  return {
    bytes: Buffer.from(lines.map((cells) => `${cells.join(shape.separator)}\r\n`).join('')),
    mapping,
    expected,
  };
}

test('a table is read back by its mapping and by its saved profile', async () => {
  await assertProperty(
    fc.property(shapes, (shape) => {
      const { bytes, mapping, expected } = createTable(shape);
      const inspected = inspectTable('a.csv', bytes, { mapping, timezone: ZONE });
      assert.equal(inspected.error, undefined);
      const saved = { profiles: [createProfile('ours', inspected.mapping)] };
      for (const options of shape.hasHeader ? [{ mapping }, saved] : [{ mapping }]) {
        const { series, reading } = readIntervalBytes('a.csv', bytes, {
          ...options,
          timezone: ZONE,
        });
        const found = series.map(({ point, direction, values }): [string, string[]] => [
          `${point} ${direction}`,
          values.map((one) => `${one.startMs} ${one.durationMs / MINUTE} ${one.microKwh}`),
        ]);
        assert.deepEqual(new Map(found), expected);
        assert.deepEqual(reading?.doubts, []);
      }
    }),
    { numRuns: 120 },
  );
});
