// What the mock grid operator cannot check of EDA's messages. `community/test/checkEdaSchemas.ts`
// compares them with the published schemas.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { readHead } from '../src/eda/answers.js';
import { computeRequestId, writeRequest } from '../src/eda/requests.js';
import { selectVersion, VERSIONS } from '../src/eda/versions.js';

const ENVELOPE = {
  id: 'RC1',
  sender: 'RC999999',
  receiver: 'AT009999',
  communityId: 'AT1',
  nowMs: Date.parse('2027-04-05T22:30:15.500Z'),
};

test('the request id is that of the published example', () => {
  assert.equal(computeRequestId('AT999999201812312359598880000000001'), 'IWRN74PW');
});

test('a new row of the table takes over on its day', () => {
  const messages = { ANFORDERUNG_PT: 'CPRequest 01.13' };
  const versions = [
    ...VERSIONS,
    { process: 'CR_REQ_PT', from: '2027-04-12', schemaSet: '03.10', messages },
  ];
  const select = (day: string) =>
    selectVersion('ANFORDERUNG_PT', parseDay(day), versions).schemaSet;
  assert.deepEqual(['2026-01-01', '2027-04-11', '2027-04-12'].map(select), [
    '03.00',
    '03.00',
    '03.10',
  ]);
});

test('times are Austrian, also across the change of the clocks', () => {
  const day = parseDay('2027-03-28');
  const { xml, subject } = writeRequest(
    { kind: 'values', point: 'AT2', firstDay: day, day },
    ENVELOPE,
  );
  assert.equal(subject, '[CR_REQ_PT_03.00 MessageId=RC1]');
  assert.deepEqual(xml.match(/2027-[^<]*/g), [
    ...['2027-04-06T00:30:15+02:00', '2027-04-06'],
    ...['2027-03-28T00:00:00+01:00', '2027-03-29T00:00:00+02:00'],
  ]);
});

test('a head is read behind a byte order mark, and other files have none', () => {
  const request = {
    kind: 'register',
    point: 'AT2',
    day: 1,
    percent: 5,
    direction: 'consumption',
  } as const;
  const { xml } = writeRequest({ ...request, sharePpm: 123_450 }, ENVELOPE);
  assert.match(xml, /<ECShare>12\.345</);
  assert.deepEqual(readHead(Buffer.from(`\uFEFF\r\n${xml}`)), {
    schema: 'CMRequest 01.30',
    code: 'ANFORDERUNG_ECON',
    sender: 'RC999999',
    receiver: 'AT009999',
    createdMs: ENVELOPE.nowMs - 500,
    isTest: false,
  });
  for (const text of ['', 'a;b\n1;2', '<Document SchemaVersion="1"/>', '%PDF\0\xff'])
    assert.equal(readHead(Buffer.from(text)), undefined);
});
