// `data check`, `data share`, `import` and the console give the same totals for every source.
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { importData } from '../../community/src/importing/importData.js';
import { addMember } from '../../community/src/register/members.js';
import { importUploads } from '../../community/src/importing/meterUploads.js';
import { savePoint } from '../../community/src/register/points.js';
import { writeSettings } from '../../community/src/register/settings.js';
import { readData } from '../../formats/src/intervals/folder.js';
import { sumSeries } from '../../formats/src/intervals/totals.js';
import { listMeterProfiles } from '../../formats/src/portal/profile.js';
import { understoodOf } from '../../formats/src/portal/understood.js';
import { locateProfiles } from '../../formats/src/table/profiles.js';
import { readCommunity } from '../../lab/src/data/share.js';
import { createCommunity } from './importCommunity.js';
import { SETTINGS } from './registerFolder.js';

const CASES = '../shared/cases';
const DIRECTIONS = ['consumption', 'generation'] as const;

const add = (numbers: readonly number[]) => Number(numbers.reduce((a, b) => a + b, 0).toFixed(5));

/** Returns the kWh consumed and generated. The community has the defaults of `setup`. */
function readEverywhere(t: TestContext, path: string, zone = 'Europe/Vienna'): number[] {
  const data = readData(path, undefined, { timezone: zone });
  const { homes } = understoodOf(data);
  const checked = (['loadKwh', 'pvKwh'] as const).map((key) =>
    add(homes.map((home) => Number(home[key]))),
  );

  const { points } = readCommunity([path], { timezone: zone }, () => {});
  const shared = DIRECTIONS.map((direction) =>
    add(
      points.flatMap((point) =>
        point.direction === direction ? point.metered.map((value) => Number(value) / 1e6) : [],
      ),
    ),
  );
  assert.deepEqual(shared, checked, 'data share');

  const series = sumSeries(data.files).filter(({ quantity }) => quantity === 'metered');
  for (const way of ['import', 'console']) {
    const { register, sumWh, listFaults } = createCommunity(t, {
      points: [],
      nowMs: Date.parse('2030-01-01'),
    });
    writeSettings(register, { ...SETTINGS, zone });
    const member = addMember(register, { name: 'Member' }).id;
    for (const { point: id, direction } of series) savePoint(register, { id, direction, member });
    // A sample's few rows may lie at night.
    const options = { spread: true, accept: path.startsWith(CASES) ? [] : ['night' as const] };
    if (way === 'import') assert.deepEqual(importData(register, [path], options).refused, []);
    else importUploads({ register }, [{ name: basename(path), path }], options);
    const stored = DIRECTIONS.map((direction) =>
      add(
        series.flatMap((one) =>
          one.direction === direction ? sumWh(one.point, direction) / 1000 : [],
        ),
      ),
    );
    assert.deepEqual(stored, checked, way);
    assert.deepEqual(listFaults(), []);
  }
  return checked;
}

for (const { id, zone } of listMeterProfiles())
  test(`all commands agree on the sample of ${id}`, (t) => {
    const folder = locateProfiles('meters');
    const sample = readdirSync(folder).find((name) => new RegExp(`^${id}\\.(?!toml)`).test(name));
    assert.notDeepEqual(readEverywhere(t, join(folder, sample ?? id), zone), [0, 0]);
  });

const skip = !existsSync(CASES) && `${CASES} is missing`;

for (const [file, ...kWh] of [
  ['portal-layouts/burgenland.csv', 1, 0],
  ['portal-layouts/china.csv', 1.6, 0],
  ['portal-layouts/czechia.csv', 1, 2],
  ['portal-layouts/empty-column.csv', 1, 0],
  ['portal-layouts/finland.csv', 1, 0],
  ['portal-layouts/graz.csv', 1, 0],
  ['portal-layouts/italy.csv', 48, 0],
  ['portal-layouts/portugal.csv', 1, 0],
  ['stated-but-ignored/datadis.csv', 12, 8],
  ['stated-but-ignored/enedis.csv', 4.8, 0],
  ['stated-but-ignored/gas.csv', 1, 0],
  ['stated-but-ignored/lengths.csv', 3, 0],
  ['stated-but-ignored/obis.csv', 0, 1],
  ['stated-but-ignored/wallonia.xlsx', 1, 2],
] as const)
  test(`all commands give the right totals for ${file}`, { skip }, (t) => {
    assert.deepEqual(readEverywhere(t, join(CASES, `file-${file}`)), kWh);
  });
