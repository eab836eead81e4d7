// `busbar sim grid --chain`: what homes do on a network of processes is what the feeder carries.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { PROGRAM } from '../../operator/src/installation.js';

test('sellers on four processes give up as much as the game says', async (t) => {
  const out = mkdtempSync(join(tmpdir(), 'busbar-sim-chain-'));
  t.after(() => rmSync(out, { recursive: true, force: true }));
  const run = async (...more: string[]) => {
    const args = [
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
      ...more,
    ];
    const line = [PROGRAM, ...args, '--out', out, '--json'];
    const { tables, notes } = JSON.parse(
      (await promisify(execFile)(process.execPath, line)).stdout,
    );
    return { moreExportKwh: tables.scenarios[0].difference as number, notes: notes.join('\n') };
  };
  const [game, chain] = [await run(), await run('--chain', '--rate', '30')];
  assert.match(chain.notes, /on a network of 4 processes/);
  assert.doesNotMatch(chain.notes, /Check failed|too late/);
  assert.ok(game.moreExportKwh > 0.2);
  assert.ok(Math.abs(chain.moreExportKwh - game.moreExportKwh) < 0.01, JSON.stringify(chain));
  assert.equal(existsSync(join(out, 'chain', 'run.json')), false, 'its processes have ended');
});
