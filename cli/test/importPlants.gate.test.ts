// Tables of plants and factories, whose power exceeds that of any home.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importData } from '../../community/src/importing/importData.js';
import { MAX_PLANT_KW } from '../../core/src/limits.js';
import { readData } from '../../formats/src/intervals/folder.js';
import { createCommunity } from './importCommunity.js';
import { listAmounts, SharingCommunity } from './sharingCommunity.js';

function formatHours(title: string, write: (hour: number) => number, days = 1): string {
  const rows = Array.from({ length: 24 * days }, (_, hour) => {
    const time = new Date(Date.UTC(2025, 0, 1, hour)).toISOString().slice(0, 16);
    return `${time};${write(hour)}\n`;
  });
  return `start;${title}\n${rows.join('')}`;
}

const FACTORY = formatHours('load kWh', (hour) => 3000 + (hour % 2));
const OPTIONS = { point: 'P1', spread: true };
const ACCEPTED = { ...OPTIONS, accept: ['jump', 'night'] } as const;

test('a factory is asked about once; the demo refuses it', (t) => {
  const { importText, sumWh, write } = createCommunity(t);
  const [question] = importText(FACTORY, OPTIONS).questioned[0]?.questions ?? [];
  assert.match(question?.message ?? '', /P1 reaches 3,?001 kW/);
  importText(FACTORY, ACCEPTED);
  importText(FACTORY.replaceAll('-01T', '-02T'), OPTIONS);
  assert.equal(sumWh('P1'), 2 * 72_012_000);
  assert.throws(() => readData(write('demo.csv', FACTORY), undefined, {}), /1,?000 kW/);
});

test('readings, a spike, an unknown unit and more than the limit do not pass as a plant', (t) => {
  const { importText } = createCommunity(t);
  for (const text of [
    formatHours('load kWh', (hour) => 5000 + hour),
    formatHours('load kWh', () => 5000),
    formatHours('load kWh', (hour) => (hour < 12 ? 5000 : 0) + hour),
    formatHours('load kWh', (hour) => (hour % 4 === 3 ? 0 : 5000 + hour)),
    formatHours('load kWh', (hour) => (hour === 5 ? 9999 : 1)),
    formatHours('load kWh', (hour) => MAX_PLANT_KW + (hour % 2)),
    FACTORY.replace(' kWh', ''),
  ])
    assert.equal(importText(text, ACCEPTED).values.new, 0, text);
});

test('a month at the limit is billed, verified and audited', async (t) => {
  const community = await SharingCommunity.start({ members: [['A'], ['BG']] });
  t.after(() => community.stop());
  for (const [point, title] of Object.entries({ A: 'load kW', BG: 'generation kW' })) {
    const file = community.write(formatHours(title, () => MAX_PLANT_KW, 31));
    assert.deepEqual(importData(community.register, [file], { ...ACCEPTED, point }).refused, []);
  }
  // 74.4 GWh at 0.20 and at 0.10.
  assert.deepEqual(listAmounts(await community.close('2025-01-31')), [
    'M1 invoice 1488000000',
    'M2 invoice -744000000',
  ]);
  assert.equal((await community.verifyBills()).length, 2);
  assert.deepEqual((await community.audit()).faults, []);
});
