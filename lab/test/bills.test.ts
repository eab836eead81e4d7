// `busbar data bills` over a real community: a metered market costs it what sharing by dynamic
// coefficients does, to the last unit (market-metered 15).
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { compareBills } from '../src/data/bills.js';
import { readData } from '../../formats/src/intervals/folder.js';

const DATA = join(import.meta.dirname, '../../../../shared/data/gsy-rebase-20');
const skip = existsSync(DATA) ? false : 'the folder shared/data is not beside the repository';

test('20 homes in a week: metered = dynamic, and below the grid alone', { skip }, () => {
  const data = readData(join(DATA, 'community20_7days_15min.csv'), undefined);
  const { days, homes, all, sharedWh } = compareBills(data, { retail: 300n, feedIn: 80n });
  assert.deepEqual([days, homes.length, all.metered], [7, 20, all.dynamic]);
  assert.equal(all.gridOnly - all.metered, sharedWh * 220n);
  for (const home of homes) assert.ok(home.metered <= home.gridOnly, home.name);
});
