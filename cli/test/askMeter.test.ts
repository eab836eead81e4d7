// `busbar home join` asks how the meter is read.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createFolder } from '../../home/test/mosquitto.js';
import { askForMeter } from '../src/meters/ask.js';

const type = (...answers: string[]) => askForMeter(async () => answers.shift());

test('Enter leaves the meter for later, and a wrong answer is asked again', async () => {
  assert.deepEqual(await type(''), { kind: 'post' });
  const meter = await type('99', 'two', '2', 'USB', '3', '');
  assert.deepEqual([meter.kind, 'port' in meter && meter.port], ['sml', '/dev/ttyUSB0']);
  await assert.rejects(type('2'), { code: 'USAGE' });
});

test('a key file is taken only if the home can read it', async (t) => {
  const [key, keyFile] = ['a1'.repeat(16), join(createFolder(t), 'key')];
  writeFileSync(keyFile, key, { mode: 0o600 });
  const meter = await type('8', '', key, keyFile);
  assert.equal(meter.kind === 'dlms' && meter.keyFile, keyFile);
  assert.ok(!('keyFile' in (await type('8', '', `${keyFile}.missing`, ''))));
});
