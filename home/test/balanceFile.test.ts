// The home's proved balance (light-clients 4.4): its file, and its status without a node.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, test } from 'node:test';
import * as homeCommand from '../../cli/src/commands/home.js';
import * as verify from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { MINUTE_MS } from '../../core/src/time.js';
import { homePaths } from '../src/folder/paths.js';
import { bookPoints, openBalanceScene } from './balanceScene.js';

const { community, node, dir } = await openBalanceScene();
after(() => community.close());
const path = homePaths(dir).balance;

async function readSaved(): Promise<string | undefined> {
  const { out, message } = await runCommand([verify], ['verify', path, '--dir', dir]);
  return /available (\S+) CNY, locked 0 CNY, arrears 0 CNY\nproved/.exec(out)?.[1] ?? message;
}

async function topUp(units: bigint, minutes = 1): Promise<void> {
  bookPoints(community, 'issue', units);
  await community.advanceBy(minutes * MINUTE_MS);
}

test('the file follows the balance at intervals, and when the home stops', async () => {
  const home = await community.start(dir);
  await community.advanceBy(MINUTE_MS);
  assert.equal(await readSaved(), '100');
  await topUp(50n);
  assert.equal(home.status.provedBalance?.available, '150.00');
  assert.equal(await readSaved(), '100', 'not every change is written');
  await community.advanceBy(16 * MINUTE_MS);
  assert.equal(await readSaved(), '150');
  await topUp(5n);
  await home.close();
  assert.equal(await readSaved(), '155');
});

test('without a node, the status has the balance and its date, also after a restart', async () => {
  const first = await community.start(dir);
  await community.advanceBy(MINUTE_MS);
  await topUp(2n);
  node.isOff = true;
  await community.advanceBy(2 * MINUTE_MS);
  assert.equal(await readSaved(), '157');
  const showStatus = () => runCommand([homeCommand], ['home', 'status', '--dir', dir]);
  const dated = /money +157.00 CNY available, .* on 2026-06-2\d.*; the proof is in .*balance.json/;
  assert.match((await showStatus()).out, dated);
  const { provedBalance } = first.status;
  await first.close();
  const second = await community.start(dir);
  assert.deepEqual([second.status.money, second.status.provedBalance], [null, provedBalance]);
  assert.match((await showStatus()).out, dated);
  await second.close();
});

test('a damaged file is not shown, and is replaced once a node responds', async () => {
  const saved = JSON.parse(readFileSync(path, 'utf8'));
  saved.leaves[0].value = saved.leaves[0].value.replace(/..$/, '01');
  writeFileSync(path, JSON.stringify(saved));
  const lines: string[] = [];
  const home = await community.start(dir, lines);
  assert.equal(home.status.provedBalance, undefined);
  assert.match(lines.join('\n'), /balance.json is damaged/);
  node.isOff = false;
  await community.advanceBy(2 * MINUTE_MS);
  assert.equal(await readSaved(), '157');
});
