// `busbar demo --regions 2` around noon: two chains of node processes, and the relay between them.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';

/** From 11:00 to 13:00. */
const NOON = ['--from', '21', '--periods', '8'];
/** With it every contract is delivered, so the saving can be worked out from the tie's energy. */
const FORESIGHT = ['--forecast-error', '0.05'];
/** A machine that is too slow for one rate gets a lower one, as the demo advises. */
const RATES = ['240', '60', '20'];
/** Less than the silence after which the runner ends a file. */
const RUN_MS = 570_000;

function runDemo(cwd: string, rate: string) {
  const small = ['--homes', '5', '--validators', '2', '--rate', rate];
  const args = [PROGRAM, 'demo', '--regions', '2', ...NOON, ...small, ...FORESIGHT, '--json'];
  return spawnSync(process.execPath, args, { cwd, encoding: 'utf8', timeout: RUN_MS });
}

function checkDemo(run: ReturnType<typeof runDemo>): void {
  assert.equal(run.status, 0, run.stderr);
  const { ties, regions, checks, report } = JSON.parse(run.stdout);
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
}

// Lateness has many symptoms: no start, an unfilled tie, a substituted reading, a commit after the
// summary. So any failure gets a lower rate, and a real fault fails at all of them.
test('a village and a town fill their tie at noon, and both pay less than alone', (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-regions-demo-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  for (const rate of RATES) {
    const run = runDemo(dir, rate);
    try {
      return checkDemo(run);
    } catch (error) {
      if (rate === RATES.at(-1)) throw error;
      // Printed at once, because the runner ends a file that is silent for long.
      console.log(`rate ${rate}: ${error}\n${run.stderr}`);
    }
  }
});
