// What goes wrong between two approvals, and what the treasurer's mail says about it.
// Needs its own process: it moves the clock.
import assert from 'node:assert/strict';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { Site, setClock, startSharing } from '../../test/books/site.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { listDueJobs, tryJobs } from '../src/console/background/schedule.js';
import { MockBank } from './mockBank.js';
import { COMMUNITY, createIban, namePoint } from './monthFiles.js';
import { startProvider } from './provider.js';
import { readMail } from './readLetters.js';

const TREASURER = 'treasurer@example.org';
const NUMBERS = [1, 2, 3];

setClock(Date.parse('2026-03-01T09:00Z'));
const site = new Site(await startSharing());
const provider = await startProvider({ after }, () => Date.now());
const folder = createTempFolder('incoming');
after(() => site.stop());

function formatValues(members: readonly number[], days: readonly string[]): string {
  const rows = members.flatMap((n) =>
    days.flatMap((day) =>
      Array.from({ length: 24 }, (_, hour) => {
        const start = `2026-03-${day}T${String(hour).padStart(2, '0')}:00+01:00`;
        const [direction, kwh] = n === 1 ? ['generation', 4] : ['consumption', 2];
        return `${namePoint(n)},${start},60,${direction},${hour === 12 ? kwh : 0}`;
      }),
    ),
  );
  return ['point,ts,minutes,direction,kwh', ...rows].join('\n');
}

/** Runs the jobs that are due at that time, and returns what the treasurer is sent. */
async function readMailAt(time: string): Promise<string> {
  await site.goToDay(parseDay(`2026-${time.slice(0, 5)}`));
  setClock(Date.parse(`2026-${time}Z`));
  for (let round = 0; round < 3; round++)
    await tryJobs(
      site.office,
      listDueJobs(site.office).filter((name) => name !== 'upkeep'),
    );
  const mails = await Promise.all(provider.got.splice(0).map(readMail));
  return mails.flatMap(({ to, text }) => (to[0] === TREASURER ? text : [])).join();
}

async function approve(to: string): Promise<void> {
  const { hash } = await site.call('approval_preview', { to });
  await site.call('approval_give', { to, hash });
}

test('a silent point is reported by name, and so is one that takes its place', async () => {
  const head = 'member number,name,address,mail,iban,mandate,mandate date,point,direction,from';
  const rows = NUMBERS.map((n) => [
    ...[n, `Member ${n}`, `Road ${n}`, `m${n}@example.org`, createIban(n), `M-${n}`, '2026-01-01'],
    ...[namePoint(n), n === 1 ? 'generation' : 'consumption', '2026-03-01'],
  ]);
  await site.call('settings_save', COMMUNITY);
  const upload = site.upload('members.csv', [head, ...rows].join('\n'));
  await site.call('members_importList', { upload, mayChangePayment: true });
  const tariff = 'from = 2026-03-01\n[[group]]\nname = "standard"\nbuy = "0.20"\nsell = "0.10"\n';
  await site.call('tariffs_publish', { upload: site.upload('tariff.toml', tariff) });
  await site.call('mail_setSettings', { ...provider.settings, treasurer: TREASURER });
  await site.goToDay(parseDay('2026-03-06'));
  const [early, late] = [
    ['01', '02', '03', '04'],
    ['05', '06', '07', '08'],
  ];
  writeFileSync(join(folder, 'a.csv'), formatValues([1, 2], early));
  await site.call('inbox_saveSource', { settings: { kind: 'folder', path: folder } });
  assert.match(await readMailAt('03-06T20:00'), /: 1 \(Member 3\)/);
  assert.equal(await readMailAt('03-07T20:00'), '');
  writeFileSync(join(folder, 'b.csv'), formatValues([1, 3], [...early, ...late]));
  assert.match(await readMailAt('03-09T20:00'), /: 1 \(Member 2\)/);
  const rest = site.upload('c.csv', formatValues([2], late));
  await site.call('data_import', { uploads: [rest] });
});

test('a source is reported once it has failed for an hour', async () => {
  renameSync(folder, `${folder}-away`);
  assert.equal(await readMailAt('03-10T14:00'), '');
  const text = await readMailAt('03-10T18:00');
  renameSync(`${folder}-away`, folder);
  assert.ok(text.includes(`Failing: ${folder}. Cause:`), text);
});

test('a returned debit is reported, also on the day after another was dealt with', async () => {
  await approve('2026-03-04');
  await readMailAt('03-10T19:00');
  const { files } = await site.call('approval_status', {});
  const bank = new MockBank(COMMUNITY.iban, '2026-03-25');
  const [first = assert.fail(), second = assert.fail()] = (
    await Array.fromAsync(files, ({ id }) => site.call('bank_file_download', { id }))
  )
    .flatMap(({ bytes }) => bank.submit(Buffer.from(bytes).toString()))
    .filter(({ cents }) => cents > 0n);
  const importStatement = () =>
    site.call('bank_import', { upload: site.upload('statement.xml', bank.writeStatement()) });
  await site.goToDay(parseDay('2026-03-26'));
  bank.execute();
  bank.sendBack(first, 'AM04');
  await importStatement();
  assert.match(await readMailAt('03-26T14:00'), /the bank returned: 1/);
  await site.call('bank_settle', {
    number: first.endToEndId.split('.')[0] ?? '',
    kind: 'writeOff',
  });
  assert.equal(await readMailAt('03-26T18:00'), '');
  bank.sendBack(second, 'AM04');
  await importStatement();
  assert.match(await readMailAt('03-27T14:00'), /the bank returned: 1/);
});

test('an approval that is too old for its bank files says so until it is stopped', async () => {
  const before = await site.call('bank_files', {});
  provider.perHour = 0;
  await approve('2026-03-08');
  provider.perHour = 50;
  await readMailAt('04-12T14:00');
  assert.match(await readMailAt('04-13T14:00'), /more than 14 days old/);
  assert.deepEqual(await site.call('bank_files', {}), before);
  await site.call('mail_stop', {});
  const { isUnderWay, failures } = await site.call('approval_status', {});
  assert.deepEqual([isUnderWay, failures], [false, []]);
});
