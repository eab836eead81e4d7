// `busbar data check` makes the proposal that the console makes.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { inspectUpload } from '../../community/src/importing/meterUploads.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import type { describeFile } from '../src/commands/dataFiles.js';
import { createCommunity } from './importCommunity.js';

const ROOT = mkdtempSync(join(tmpdir(), 'busbar-check-'));
after(() => rmSync(ROOT, { recursive: true }));

const listHours = (titles: string, write: (hour: number, time: string) => string, count = 24) =>
  `${titles}\n${Array.from({ length: count }, (_, hour) =>
    write(hour, new Date(Date.UTC(2026, 4, 13, hour)).toISOString().slice(0, 16)),
  ).join('\n')}\n`;
const shine = (hour: number): number => (hour > 7 && hour < 18 ? 2 : 0);

const TABLES = {
  'by-direction.csv': [
    listHours('Rate,StartDate,EndDate,ReadValue', (hour) =>
      [`Usage,13/5/2026 ${hour}:00,,0.5`, `Solar,13/5/2026 ${hour}:00,,${shine(hour)}`].join('\n'),
    ),
    'consumption 12, generation 20',
  ],
  'history.csv': [
    listHours('entity_id,state,last_changed', (h, time) => `sensor.a,${40 + h},${time}Z`, 25) +
      'sensor.a,unavailable,2026-05-14T00:17:45.210Z\n',
    'consumption 24',
  ],
  'feed-in.csv': [
    listHours(
      'Beginn;Wirkenergiebezug (kWh);Wirkenergieeinspeisung (kWh);Entgelt €',
      (hour, time) => `${time};1;${shine(hour)};0,25`,
    ),
    'consumption 24, generation 20',
  ],
  'plant.csv': [
    listHours('time;load kWh', (hour, time) => `${time};${3000 + (hour % 2) * 500}`),
    'consumption 78000',
  ],
} as const;

interface Checked {
  readonly homes: readonly { readonly name: string }[];
  readonly notes: readonly string[];
  readonly files: readonly ReturnType<typeof describeFile>[];
}

async function check(path: string): Promise<Checked> {
  const program = join(import.meta.dirname, '../../../bin/busbar.js');
  const args = [program, 'data', 'check', path, '--timezone', 'Europe/Vienna', '--json'];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout);
}

const describe = (totals: readonly { direction: string; kWh: string }[] = []): string =>
  totals.map(({ direction, kWh }) => `${direction} ${kWh}`).join(', ');

for (const [name, [text, expected]] of Object.entries(TABLES))
  test(`data check and the console propose the same for ${name}`, async (t) => {
    const path = join(ROOT, name);
    writeFileSync(path, text);
    const { register } = createCommunity(t, { points: [] });
    const shown = inspectUpload(register, { name, path }, {});
    const { files, notes } = await check(path);
    assert.deepEqual([describe(files[0]?.series), describe(shown.totals)], [expected, expected]);
    assert.deepEqual(
      files[0]?.questions.map((question) => question.text),
      shown.doubts.map(({ why }) => formatEnglish(why)),
    );
    assert.equal(notes.join().includes('Entgelt €'), name === 'feed-in.csv');
  });

test('in a folder, a guess is shown, but is no home beside an understood table', async () => {
  const folder = join(ROOT, 'folder');
  mkdirSync(folder);
  writeFileSync(join(folder, 'guess.csv'), TABLES['feed-in.csv'][0]);
  const listHomes = ({ homes }: Checked): string[] => homes.map(({ name }) => name);
  assert.deepEqual(listHomes(await check(folder)), ['guess']);
  writeFileSync(join(folder, 'plant.csv'), TABLES['plant.csv'][0]);
  const both = await check(folder);
  assert.deepEqual(listHomes(both), ['plant']);
  assert.equal(describe(both.files[1]?.series), TABLES['feed-in.csv'][1]);
  assert.match(both.notes.join(), /skipped: .*guess\.csv/);
});
