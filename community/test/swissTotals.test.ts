// The Swiss totals (E31): their files, their comparison with the shares, and their deadline.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { createCommunity } from '../../cli/test/importCommunity.js';
import { readIntervalBytes } from '../../formats/src/intervals/read.js';
import { importData } from '../src/importing/importData.js';
import { findValidationDay, inspectSwissMonths } from '../src/sharing/swissTotals.js';
import { createSdatE31, createSdatE66 } from './deliveries.js';

const WEEK = {
  firstDay: '2026-05-25',
  direction: 'consumption',
  createdMs: Date.parse('2026-06-03'),
} as const;
const SPAN = { firstDay: parseDay(WEEK.firstDay), lastDay: parseDay('2026-05-31') };
const fill = (wh: number): number[] => Array(7 * 96).fill(wh);

test('shares are compared with their totals too, to a Wh for each value', (t) => {
  const { register, write } = createCommunity(t);
  let files = 0;
  const importFile = (xml: Buffer): void =>
    assert.deepEqual(importData(register, [write(`${++files}.xml`, xml)]).refused, []);
  const list = () => inspectSwissMonths(register, SPAN).map((one) => [one.from, one.intervals]);
  const values = fill(103).with(100, 104).with(101, 96);
  importFile(createSdatE31({ ...WEEK, product: 'shared', values }));
  assert.deepEqual(list(), [], 'a community without shares has none to compare');
  for (const point of ['P1', 'P2'])
    importFile(createSdatE66({ ...WEEK, point, product: 'shared', values: fill(50) }));
  assert.deepEqual(list(), [['2026-05-26', 2]]);
  const createdMs = Date.parse('2026-06-04');
  importFile(createSdatE31({ ...WEEK, product: 'shared', values: fill(100), createdMs }));
  assert.deepEqual(list(), [], 'later totals replace earlier ones');
});

test('totals that are cut off or cancelled are refused, and never pass for values', (t) => {
  const { register, write } = createCommunity(t);
  const xml = createSdatE31({ ...WEEK, values: fill(1) }).toString();
  for (const [text, why] of [
    [xml.slice(0, -100), /damaged/],
    [xml.replace('>9</rsm:Status', '>1</rsm:Status'), /cancels/],
  ] as const)
    assert.match(importData(register, [write('totals.xml', text)]).refused[0]?.message ?? '', why);
  assert.deepEqual(register.all('SELECT 1 FROM dso_totals UNION SELECT 1 FROM sources'), []);
  assert.throws(() => readIntervalBytes('totals.xml', Buffer.from(xml), {}), /only a community's/);
});

test('the fifth working day leaves out weekends and Swiss holidays', () => {
  const days = ['2026-11-30', '2026-12-01', '2026-03-15', '2025-07-31', '2025-05-31'];
  assert.deepEqual(
    days.map((day) => formatDay(findValidationDay(parseDay(day)))),
    ['2026-12-07', '2027-01-08', '2026-04-09', '2025-08-08', '2025-06-06'],
  );
});
