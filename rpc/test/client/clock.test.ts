import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { shipped } from '../../../operator/src/installation.js';
import { systemClock } from '../../src/client/clock.js';

const HOUR_MS = 3_600_000;

test('a timer fires when the wall clock has jumped past it, as after a sleep', async (t) => {
  const { now } = Date;
  let aheadMs = 0;
  t.mock.method(Date, 'now', () => now() + aheadMs);
  const fired: string[] = [];
  const first = new Promise((resolve) =>
    systemClock.after(HOUR_MS, () => resolve(fired.push('1 h'))),
  );
  t.after(systemClock.after(3 * HOUR_MS, () => fired.push('3 h')));
  aheadMs = 2 * HOUR_MS;
  t.after(systemClock.after(HOUR_MS, () => fired.push('set after the jump')));
  await first;
  await new Promise((resolve) => systemClock.after(1, () => resolve(undefined)));
  assert.deepEqual(fired, ['1 h']);
});

test('a clock that is set back does not delay a timer', async (t) => {
  const { now } = Date;
  const fired = new Promise((resolve) => systemClock.after(1, () => resolve(true)));
  t.mock.method(Date, 'now', () => now() - HOUR_MS);
  systemClock.wallMs();
  assert.equal(await fired, true);
});

test('a jump does not shorten a timeout', async (t) => {
  const { now } = Date;
  t.after(systemClock.after(9000, () => assert.fail('the timeout has fired')));
  t.mock.method(Date, 'now', () => now() + HOUR_MS);
  await new Promise((resolve) => systemClock.after(1, () => resolve(undefined)));
});

test('the shipped program knows nothing of the false clock of tests', () => {
  const bundle = shipped('dist/bundle');
  const files = readdirSync(bundle, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.js'))
    .map((name) => join(bundle, name));
  assert.ok(files.length > 0);
  const knowing = [shipped('bin/busbar.js'), ...files].filter((file) =>
    readFileSync(file, 'utf8').includes('TEST_CLOCK'),
  );
  assert.deepEqual(knowing, []);
});
