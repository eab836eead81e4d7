// `busbar sim grid --chain`: what homes do on a network of processes is what the feeder carries.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { PROGRAM } from '../../operator/src/installation.js';
import { createTempFolder } from '../support/tempFolder.js';

const STREET = [
  'sim',
  'grid',
  '--street',
  'demo',
  '--homes',
  '12',
  '--from',
  '207',
  '--periods',
  '2',
];

function readResult(printed: string) {
  const { tables, notes } = JSON.parse(printed);
  return { moreExportKwh: tables.scenarios[0].difference as number, notes: notes.join('\n') };
}

test('sellers on four processes give up as much as the game says', async () => {
  const out = createTempFolder('sim-chain');
  const args = [...STREET, '--out', out, '--json'];
  const run = async (...more: string[]) =>
    readResult((await promisify(execFile)(process.execPath, [PROGRAM, ...args, ...more])).stdout);
  const [game, chain] = [await run(), await run('--chain')];
  assert.match(chain.notes, /on a network of 4 processes/);
  assert.doesNotMatch(chain.notes, /Check failed|too late/);
  assert.ok(game.moreExportKwh > 0.2);
  assert.ok(Math.abs(chain.moreExportKwh - game.moreExportKwh) < 0.01, JSON.stringify(chain));
  assert.equal(existsSync(join(out, 'chain', 'run.json')), false, 'its processes have ended');
});
