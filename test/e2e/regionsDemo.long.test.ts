// `busbar demo --regions 2` around noon: two chains of node processes, and the relay between them.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { PROGRAM } from '../../operator/src/installation.js';
import { createTempFolder } from '../support/tempFolder.js';

/** From 11:00 to 13:00. */
const NOON = ['--from', '21', '--periods', '8'];
/** With it every contract is delivered, so the saving can be worked out from the tie's energy. */
const FORESIGHT = ['--forecast-error', '0.05'];

test('a village and a town fill their tie at noon, and both pay less than alone', async () => {
  const dir = createTempFolder('regions-demo');
  const small = ['--homes', '5', '--validators', '2'];
  const args = ['demo', '--regions', '2', '--dir', dir, ...NOON, ...small, ...FORESIGHT, '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, ...args]);
  const { ties, regions, checks, report } = JSON.parse(stdout);
  const [[tie], [village, town]] = [ties, regions];
  assert.notEqual(village.chainId, town.chainId);
  assert.equal(tie.capacityReached, true);
  assert.ok(Number(tie.energy) >= 1.25 && Number(tie.energy) <= 10, tie.energy);
  assert.deepEqual([tie.ends[0].export, tie.ends[1].import], [tie.energy, tie.energy]);
  assert.equal(tie.ends[0].balance, `-${tie.ends[1].balance}`);
  for (const { bills } of regions) assert.ok(Number(bills.market) < Number(bills.alone));
  // Homes contract only energy that they are sure of, so each kWh saves the town's retail price
  // less the village's feed-in price and the fee, whatever price they agreed.
  const saved = Number(village.bills.savingByTie) + Number(town.bills.savingByTie);
  const margin = Number(town.retail) - Number(village.feedIn) - Number(tie.fee);
  assert.equal(saved.toFixed(6), (Number(tie.energy) * margin).toFixed(6));
  assert.ok(checks.some(({ name }: { name: string }) => name.startsWith('town: balances moved')));
  assert.match(readFileSync(report, 'utf8'), /<svg role="img" aria-label="Flow over the tie/);
  assert.match(readFileSync(town.report, 'utf8'), /<td>T01<\/td>/);
});
