// A neighbour's machine sends one alert for one outage, and resolves none that still holds.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { MINUTE_MS } from '../../core/src/time.js';
import { prepareNodeFolder } from '../../home/src/alerts/owner.js';
import { setUpAlerts } from '../../home/src/alerts/setUp.js';
import { diagnose, type Findings } from '../../node/src/health/diagnosis.js';
import { diagnosis } from '../../rpc/src/methods/diagnosisForm.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { noteDiagnosis, openNodeAlerts } from '../src/neighbours/alerts.js';

const validators = ['centre', 'machine-2', 'machine-3', 'machine-4'].map((name) => ({
  name,
  isOwn: name === 'machine-2',
}));
const WELL = { trouble: undefined, absent: [], faults: [], symptoms: [], notices: [] };
const listOffline = (...names: string[]) =>
  names.map((name) => ({ name, isOwn: false, reason: 'offline' }));

test('an outage that grows and ends gives one alert for each stage', async (t) => {
  const sent: string[] = [];
  const server = createServer(async (request, response) => {
    sent.push(await text(request));
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const dir = createTempFolder('machine-alerts');
  prepareNodeFolder(dir, 'neighbour');
  const { port } = server.address() as AddressInfo;
  setUpAlerts(dir, { webhook: { as: 'text' } }, `http://127.0.0.1:${port}/`);
  prepareNodeFolder(dir, 'machine-2');
  let nowMs = 0;
  const alerts = openNodeAlerts({ dir, account: 'bb1test', say: () => {}, now: () => nowMs });
  t.after(() => alerts.close());
  const hold = async (minutes: number, findings: Partial<Findings>): Promise<string> => {
    const found = diagnosis.encode(diagnose({ ...WELL, validators, blockTime: 0n, ...findings }));
    for (let minute = 0; minute < minutes; minute++, nowMs += MINUTE_MS) {
      noteDiagnosis(alerts, found);
      await alerts.look();
    }
    return sent.splice(0).join('\n');
  };
  const [one, two] = [listOffline('centre'), listOffline('centre', 'machine-4')];
  assert.equal(await hold(5, { absent: one }), '', 'a restart is no news');
  assert.equal(await hold(20, {}), '');
  assert.match(
    await hold(20, { absent: one }),
    /^Busbar machine-2: Validator missing\. .* one more failure .* centre: not connected.*$/,
  );
  assert.match(
    await hold(20, { absent: two, trouble: 'halted' }),
    /^Busbar machine-2: No blocks arrive\. .* centre, machine-4: not connected.*$/,
  );
  assert.match(await hold(20, { absent: one }), /^Busbar machine-2: resolved: No blocks arrive.*$/);
  assert.match(await hold(20, {}), /^Busbar machine-2: resolved: Validator missing.*$/);

  assert.equal(await hold(5, { absent: one }), '');
  assert.match(await hold(20, { absent: two, trouble: 'halted' }), /^.*No blocks arrive.*$/);
  assert.match(await hold(20, {}), /^.*resolved: No blocks arrive.*$/);
  const faults = [{ code: 'disk', detail: 'only 0.1 GB are free' }];
  assert.match(await hold(20, { absent: one }), /^.*Validator missing.*$/);
  assert.match(await hold(20, { absent: one, faults }), /^.*Fault found.* 0\.1 GB are free$/);
  assert.match(await hold(20, { absent: one }), /^.*resolved: Fault found.*$/);
  const notices = [{ code: 'vote', detail: '' }];
  assert.match(await hold(1, { absent: one, notices }), /^Busbar machine-2: Vote wanted.*$/);
});
