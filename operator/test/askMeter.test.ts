// `busbar home join` asks how the meter is read.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { askForMeter } from '../src/meters/ask.js';

const type = (...answers: string[]) => askForMeter(async () => answers.shift());

test('Enter leaves the meter for later, and a wrong answer is asked again', async () => {
  assert.deepEqual(await type(''), { kind: 'post' });
  const meter = await type('99', 'two', '2', 'USB', '3', '');
  assert.deepEqual([meter.kind, 'port' in meter && meter.port], ['sml', '/dev/ttyUSB0']);
  await assert.rejects(type('2'), { code: 'USAGE' });
});
