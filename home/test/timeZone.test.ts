import assert from 'node:assert/strict';
import { test } from 'node:test';
import { convertTimes, describeTimeZone } from '../src/timeZone.js';

test('timestamps in a message are converted to the zone, in winter and in summer', () => {
  const text = 'no value from 2026-12-21T23:40:05Z to 2027-06-01T10:00:00Z: check the cable';
  assert.equal(
    convertTimes(text, 'Europe/Berlin'),
    'no value from 2026-12-22 00:40:05 to 2027-06-01 12:00:00: check the cable',
  );
});

test('the zone is named if the output contains a time of day', () => {
  const named = 'Times are in the time zone Asia/Shanghai.';
  assert.equal(describeTimeZone(['ok', 'for use from 18:00 on'], 'Asia/Shanghai'), named);
  assert.equal(describeTimeZone(['18:00'], 'Asia/Shanghai'), named);
  assert.equal(describeTimeZone(['http://10.0.0.12:80/meter', '3 s ago'], 'UTC'), undefined);
});
