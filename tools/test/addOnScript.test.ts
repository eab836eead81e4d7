// The add-on's entry point, with a script in the place of Busbar.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { until } from '../../test/support/until.js';

const FAILS_ONCE = `#!/bin/sh
trap 'sleep 0.2; echo saved >> "$1"; exit' TERM
[ -s "$1" ] || { echo failed >> "$1"; exit 1; }
echo running >> "$1"
while :; do sleep 0.1; done`;

test('the add-on restarts Busbar after an exit, and waits for it at a stop', async (t) => {
  const dir = createTempFolder('add-on');
  const log = join(dir, 'log');
  writeFileSync(log, '');
  writeFileSync(join(dir, 'entrypoint.sh'), FAILS_ONCE, { mode: 0o755 });
  const env = { PATH: `${dir}:${process.env.PATH}` };
  const script = spawn('sh', ['deploy/home-assistant/run.sh', '--supervise', log], { env });
  t.after(() => script.kill());
  await until('the second start', () => readFileSync(log, 'utf8').includes('running'));
  script.kill();
  assert.deepEqual(await once(script, 'exit'), [0, null]);
  assert.equal(readFileSync(log, 'utf8'), 'failed\nrunning\nsaved\n');
});
