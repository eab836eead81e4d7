// A node that misses an error of its own says so and ends, with a status that tells what to do.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

const DIST = new URL('../../', import.meta.url).href;

/** Runs a line in a process that has the handlers, and would go on for ever. */
function run(line: string) {
  const program = `
    import { ProtocolError } from '${DIST}core/src/errors.js';
    import { catchTheRest } from '${DIST}node/src/process/lastResort.js';
    import { createLogger } from '${DIST}node/src/health/log.js';
    import { portLog } from '${DIST}node/src/health/observe.js';
    catchTheRest(portLog(createLogger({ name: 'v1', level: 'error' })));
    setInterval(() => undefined, 1000);
    ${line}`;
  const { status, stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    encoding: 'utf8',
  });
  const { code, error } = JSON.parse(stdout) as { code: string; error: string };
  return { status, code, error };
}

test('an error that nobody caught ends the process with its code and status', () => {
  const rejected = run("void Promise.reject(new TypeError('half done'));");
  assert.deepEqual([rejected.status, rejected.code], [70, 'OWN_FAULT']);
  assert.match(rejected.error, /TypeError: half done\n +at /);
  const thrown = run("setImmediate(() => { throw new Error('by a timer'); });");
  assert.deepEqual([thrown.status, thrown.code], [70, 'OWN_FAULT']);
  const disk = run("void Promise.reject(new ProtocolError('STORE_WRITE', 'the disk is full'));");
  assert.deepEqual([disk.status, disk.code], [74, 'STORE_WRITE']);
});
