// A month of 200 members from the treasurer's mail to the debit file, by the background jobs alone.
// Needs its own process: it moves the clock.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { HOUR_MS } from '../../core/src/time.js';
import { startSourceServer } from '../../home/test/sourceServer.js';
import { Site, setClock, startSharing } from '../../test/books/site.js';
import { planFile } from '../src/bank/sepa.js';
import { APPROVED_FILES_META } from '../src/invoices/approvalState.js';
import { recordRestore } from '../src/invoices/runTable.js';
import { listDueJobs, tryJobs } from '../src/console/background/schedule.js';
import { editNodeFile } from '../src/office/nodeFile.js';
import { readOrders } from './mockBank.js';
import { COMMUNITY, createIban, namePoint } from './monthFiles.js';
import { startProvider } from './provider.js';
import { readAnnouncements, readMail } from './readLetters.js';

const MEMBERS = 200;
const TREASURER = 'treasurer@example.org';
const NUMBERS = Array.from({ length: MEMBERS }, (_, i) => i + 1);
const TO = '2026-03-31';
const TARIFF = `from = 2026-03-01
[[group]]
name = "standard"
buy = { index = "day-ahead", plus = "0.02" }
sell = "0.10"
`;

setClock(Date.parse('2026-03-01T09:00Z'));
const site = new Site(await startSharing());
const provider = await startProvider({ after }, () => Date.now());
// The half of a hundredth is rounded away from zero, as in a file.
const prices = await startSourceServer({ now: () => Date.now(), findPrice: () => 100.005 });
after(() => site.stop().finally(prices.close));

/** The roof of member 1 covers the 10 kWh that each of the others uses at noon. */
async function importDay(members: readonly number[]): Promise<void> {
  const startMs = Date.parse(`${TO}T00:00+02:00`);
  const rows = members.flatMap((n) =>
    Array.from({ length: 24 }, (_, hour) => {
      const start = new Date(startMs + hour * HOUR_MS).toISOString();
      const kwh = hour === 12 ? (n === 1 ? 10 * (MEMBERS - 1) : 10) : 0;
      return `${namePoint(n)},${start},60,${n === 1 ? 'generation' : 'consumption'},${kwh}`;
    }),
  );
  const upload = site.upload('day.csv', ['point,ts,minutes,direction,kwh', ...rows].join('\n'));
  const [file] = await site.call('data_import', { uploads: [upload] });
  assert.equal(file?.values.new, 24 * members.length, JSON.stringify(file?.notes));
}

/** Steps the clock from one attempt to the next, as the console's schedule would see it. */
async function runJobsUntil(endMs: number, isDone = async () => false): Promise<void> {
  while (Date.now() < endMs && !(await isDone())) {
    const due = listDueJobs(site.office).filter((name) => name !== 'upkeep');
    await tryJobs(site.office, due);
    const { jobs } = await site.call('jobs_list', {});
    const others = jobs.filter(({ name }) => name !== 'upkeep');
    if (due.length === 0) setClock(Math.min(endMs, ...others.map(({ nextMs }) => nextMs)));
  }
}

async function passTo(time: string): Promise<void> {
  await site.goToDay(parseDay(time.slice(0, 10)));
  await runJobsUntil(Date.parse(time));
}

const takeMails = () => Promise.all(provider.got.splice(0).map(readMail));

test('a month that lacks values is reported only once it is late, and only once', async () => {
  const head = 'member number,name,address,mail,iban,mandate,mandate date,point,direction,from';
  const rows = NUMBERS.map((n) => [
    ...[n, `Member ${n}`, `Road ${n}`, `m${n}@example.org`, createIban(n), `M-${n}`, '2026-01-01'],
    ...[namePoint(n), n === 1 ? 'generation' : 'consumption', TO],
  ]);
  await site.call('settings_save', COMMUNITY);
  await site.call('recovery_newCode', {});
  const upload = site.upload('members.csv', [head, ...rows].join('\n'));
  await site.call('members_importList', { upload, mayChangePayment: true });
  await site.call('tariffs_publish', { upload: site.upload('tariff.toml', TARIFF) });
  await site.call('mail_setSettings', { ...provider.settings, treasurer: TREASURER });
  editNodeFile(site.office.config, ({ console: options = {} }) => {
    const source = { preset: 'awattar-at', url: prices.url };
    options.sources = { prices: source };
  });
  await site.goToDay(parseDay('2026-04-01'));
  await importDay(NUMBERS.slice(0, -1));
  await passTo('2026-04-01T10:00Z');
  assert.deepEqual(await takeMails(), []);
  await passTo('2026-04-06T13:00Z');
  await passTo('2026-04-07T10:00Z');
  const [late, ...more] = await takeMails();
  assert.deepEqual([late?.to, more], [[TREASURER], []]);
  assert.match(`${late?.subject} ${late?.text}`, /cannot be billed yet.*Member 200: Values are m/s);
});

test('the mail says what the preview says, and nothing happens without an approval', async () => {
  await importDay([MEMBERS]);
  await passTo('2026-04-07T20:00Z');
  const [ready, ...more] = await takeMails();
  assert.deepEqual([ready?.subject, more], ['Test Community: 31 March 2026 is ready', []]);
  // 199 members buy 10 kWh at 0.10001 + 0.02, and the roof sells 1,990 kWh at 0.10.
  assert.match(ready?.text ?? '', /members pay 238\.80 EUR, and producers get 199\.00 EUR/);
  assert.match(ready?.text ?? '', /console\/#\/billing\/approve/);
  assert.deepEqual((await site.call('billing_runs', {})).runs, []);
  await assert.rejects(site.call('billing_preview', { to: TO }), { code: 'NOT_FOUND' });
});

test('an approval is bound to its preview', async () => {
  const { hash, prices: fetched } = await site.call('approval_preview', { to: TO });
  assert.deepEqual([fetched?.count, fetched?.mean], [24, 10_001n]);
  await site.call('members_save', { id: 2, details: { address: 'Another Road 2' } });
  await assert.rejects(site.call('approval_give', { to: TO, hash }), { code: 'CONFLICT' });
  await assert.rejects(site.call('billing_preview', { to: TO }), { code: 'NOT_FOUND' });
});

test('200 members get one mail each at 50 an hour, and the debit is as announced', async () => {
  Object.assign(provider, { perHour: 50, signIns: 0 });
  await site.call('approval_give', {
    to: TO,
    hash: (await site.call('approval_preview', { to: TO })).hash,
  });
  const listKinds = async () => (await site.call('bank_files', {})).map(({ kind }) => kind);
  const isDone = async (): Promise<boolean> => {
    const { isUnderWay, queue } = await site.call('approval_status', {});
    if (queue.waiting > 0) assert.deepEqual(await listKinds(), []);
    return !isUnderWay;
  };
  const startMs = Date.now();
  await runJobsUntil(startMs + 6 * HOUR_MS, isDone);
  assert.ok(Date.now() - startMs > 3 * HOUR_MS, 'the last mails left after midnight');
  assert.ok(provider.signIns < 40, `${provider.signIns} sign-ins`);
  const mails = (await takeMails()).filter(({ to }) => to[0] !== TREASURER);
  const addresses = NUMBERS.map((n) => `m${n}@example.org`);
  assert.deepEqual(mails.flatMap(({ to }) => to).sort(), addresses.sort());
  const [payout, debit] = (await site.call('approval_status', {})).files;
  assert.ok(debit && payout);
  const announced = mails.flatMap(({ text }) => readAnnouncements(text));
  const debits = announced.filter(({ kind }) => kind === 'debit');
  // Fourteen days after the last mail, of 8 April.
  assert.deepEqual([...new Set(debits.map(({ date }) => date))], ['2026-04-22']);
  assert.deepEqual([debits.length, debit.date, payout.date], [199, '2026-04-22', '2026-04-23']);
  assert.ok(mails.every(({ text }) => !/has changed/.test(text)));
  assert.deepEqual(await site.call('notices_list', {}), []);
  const { bytes } = await site.call('bank_file_download', { id: debit.id });
  assert.deepEqual(
    readOrders(Buffer.from(bytes).toString()).map(({ cents }) => cents),
    debits.map(({ cents }) => cents),
  );
});

test('a bank file that is left lying is reported, and again after a week', async () => {
  const countMails = async (time: string): Promise<number> => {
    await passTo(time);
    const mails = await takeMails();
    for (const { text } of mails) assert.match(text, /Bank files to download.*: 1/);
    return mails.length;
  };
  const counts = [];
  for (const day of ['09', '10', '16']) counts.push(await countMails(`2026-04-${day}T10:00Z`));
  assert.deepEqual(counts, [1, 0, 1]);
});

test('a file leaves out a member whose amount has grown since their letter', async () => {
  const [payout] = await site.call('bank_files', {});
  await site.call('bank_file_cancel', { id: payout?.id ?? 0 });
  const plan = (isAsAnnounced: boolean) =>
    planFile(site.register, 'payout', { run: 1, isAsAnnounced }).items.map(({ cents }) => cents);
  assert.deepEqual(plan(true), [-19_900n]);
  await site.call('ledger_addOpening', {
    member: 1,
    number: 'old',
    cents: -500n,
    date: '2026-01-05',
  });
  assert.deepEqual([plan(true), plan(false).length], [[], 2]);
});

test('a restored register asks for no bank file, because it may be at the bank', async () => {
  const { id } = await site.call('bank_file_create', { kind: 'payout' });
  site.register.writeMeta(APPROVED_FILES_META, [id]);
  const countDue = async () => (await site.call('approval_status', {})).files.length;
  assert.equal(await countDue(), 1);
  recordRestore(site.register);
  assert.equal(await countDue(), 0);
});
