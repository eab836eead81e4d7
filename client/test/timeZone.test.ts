import assert from 'node:assert/strict';
import { test } from 'node:test';
import { containsTime, convertTimes } from '../src/timeZone.js';

test('timestamps in a message are converted to the zone, in winter and in summer', () => {
  const text = 'no value from 2026-12-21T23:40:05Z to 2027-06-01T10:00:00Z: check the cable';
  assert.equal(
    convertTimes(text, 'Europe/Berlin'),
    'no value from 2026-12-22 00:40:05 to 2027-06-01 12:00:00: check the cable',
  );
});

test('a time of day is recognised, and a port number is not mistaken for one', () => {
  assert.ok(containsTime('for use from 18:00 on'));
  assert.ok(containsTime('no value since 2026-12-21T23:40:05Z'));
  assert.ok(!containsTime('post to http://10.0.0.12:80/meter'));
});
