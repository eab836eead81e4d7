// A source at a server with the Swiss data hub's rules: one login a minute, and ten idle seconds.
// Needs its own process: it moves the clock.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Site, setClock, startSharing } from '../../test/books/site.js';
import { until } from '../../test/support/until.js';
import { startVsftpd, VSFTPD_SKIP as skip } from '../../test/support/vsftpd.js';
import { listDueJobs } from '../src/console/background/schedule.js';
import { fetchSource } from '../src/inbox/fetch.js';
import { listSources, saveSource } from '../src/inbox/sources.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { createSdatE66 } from './deliveries.js';
import { describeFtps } from './inboxSources.js';

const POINT = { point: 'CH1099990123450000000000000000001', direction: 'consumption' } as const;
/** Longer than the server lets a connection idle. */
const PAUSE_MS = 12_000;

setClock(Date.parse('2026-12-01T09:00Z'));
const site = new Site(await startSharing());
after(() => site.stop());
const member = addMember(site.register, { name: 'Ann' }).id;
savePoint(site.register, { id: POINT.point, direction: POINT.direction, member });

const skipSeconds = (seconds: number): void => setClock(Date.now() + seconds * 1000);
const countImports = (): number => site.register.all('SELECT 1 FROM sources').length;

let days = 0;
async function startHub(t: TestContext, files: number) {
  const hub = await startVsftpd();
  t.after(async () => {
    for (const { id } of listSources(site.register)) await site.call('inbox_removeSource', { id });
    await hub.stop();
  });
  for (let i = 0; i < files; i++) {
    const firstDay = `2026-11-${10 + days++}`;
    const values = Array(96).fill(100 + days);
    const xml = createSdatE66({ ...POINT, firstDay, values, createdMs: Date.parse('2026-11-30') });
    writeFileSync(join(hub.folder, `${firstDay}.xml`), xml);
  }
  return { hub, form: { settings: describeFtps(hub), password: hub.password } };
}

test('testing, saving and fetching share one login, also after a pause', { skip }, async (t) => {
  const { hub, form } = await startHub(t, 2);
  mkdirSync(join(hub.folder, 'empty'));
  const countFiles = async (directory: string) => {
    const settings = { ...form.settings, directory };
    return (await site.call('inbox_testSource', { ...form, settings })).notes[0]?.values.count;
  };
  await assert.rejects(countFiles('mistyped'), /cannot be read; check/);
  assert.deepEqual([await countFiles('empty'), await countFiles('')], [0, 2]);
  await sleep(PAUSE_MS);
  const { id } = await site.call('inbox_saveSource', form);
  assert.deepEqual([countImports(), hub.countLogins()], [2, { accepted: 1, refused: 0 }]);

  await site.call('inbox_rereadSource', { id });
  skipSeconds(62);
  await site.call('inbox_rereadSource', { id });
  assert.deepEqual(hub.countLogins(), { accepted: 2, refused: 0 });
});

test('another password or certificate does not get the open connection', { skip }, async (t) => {
  const { hub, form } = await startHub(t, 0);
  await site.call('inbox_testSource', form);
  const untrusting = { ...form, settings: { ...form.settings, certificate: '' } };
  for (const [wrong, why] of [
    [untrusting, /is not trusted/],
    [{ ...form, password: 'wrong' }, /has refused the user name or password/],
  ] as const) {
    const saving = assert.rejects(site.call('inbox_saveSource', wrong), why);
    await sleep(500);
    skipSeconds(600);
    await saving;
    await site.call('inbox_testSource', form);
  }
  assert.deepEqual(hub.countLogins(), { accepted: 3, refused: 1 });
});

test('a fetch outlasts a dropped connection, and waits with its login', { skip }, async (t) => {
  const { hub, form } = await startHub(t, 2);
  const before = countImports();
  const settings = { ...form.settings, directory: '' };
  const id = await saveSource(site.register, { ...form, settings });
  assert.ok(!listDueJobs(site.office).includes(`source ${id}`), 'the schedule waits too');
  // The import of a large file blocks the thread like this.
  const hasTime = (): boolean => {
    if (countImports() === before + 1)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    return true;
  };
  const fetching = fetchSource(site.office, { id, label: 'hub', settings }, hasTime);
  await until('the first file', () => countImports() > before);
  await sleep(500);
  skipSeconds(62);
  assert.equal((await fetching).imported, 2);
  assert.deepEqual(hub.countLogins(), { accepted: 2, refused: 0 });
});

test('a refusal soon after an accepted login does not blame the password', { skip }, async (t) => {
  const { form } = await startHub(t, 0);
  await site.call('inbox_testSource', form);
  skipSeconds(62);
  // Under the server's other name, this login is like that of another program.
  const settings = { ...form.settings, host: 'localhost' };
  await site.call('inbox_testSource', { ...form, settings });
  await assert.rejects(site.call('inbox_saveSource', form), ({ message }: Error) => {
    assert.doesNotMatch(message, /password/);
    return /one login a minute/.test(message);
  });
  skipSeconds(62);
  await site.call('inbox_saveSource', form);
});
