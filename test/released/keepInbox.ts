// node dist/test/released/keepInbox.js COMMIT CHECKOUT
// Lets a release fetch 532 files from EDA's mailbox, bill April, mail the letters until the
// provider's limit stops it, and request a registration. Keeps the folder. It needs Dovecot.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import type { TestConsole } from '../../community/test/console.js';
import { type Eda, startEda } from '../../community/test/edaMailbox.js';
import { namePoint } from '../../community/test/mockGrid.js';
import { COMMUNITY, nameMember } from '../../community/test/monthFiles.js';
import { startProvider } from '../../community/test/provider.js';
import { createTempFolder } from '../support/tempFolder.js';
import { Community } from './community.js';
import { SETUP } from './founding.js';
import {
  DAYS,
  fetchMailbox,
  INBOX_ARCHIVE,
  MEMBERS,
  NEWCOMER,
  type RecordedInbox,
  readNewcomerState,
} from './inbox.js';
import { fileOf, keepArchive } from './stored.js';

const FIRST_DAY = '2026-04-01';
const MAILS_PER_HOUR = 10;
const NUMBERS = Array.from({ length: MEMBERS }, (_, i) => i + 1);

const formatMail = (n: number): string => `m${n}@example.org`;
const selectDirection = (n: number) => (n === 1 ? 'generation' : 'consumption');

async function addMember(site: TestConsole, n: number, from: string): Promise<void> {
  const point = { id: namePoint(n), direction: selectDirection(n), from } as const;
  // Without an address, the newcomer adds no mail to the queue.
  const mail = n === NEWCOMER ? '' : formatMail(n);
  await site.call('members_save', {
    details: { name: nameMember(n), address: `Side Road ${n}a`, mail },
    points: [{ ...point, to: '', factor: '', fraction: '', rank: '' }],
  });
}

async function billApril(site: TestConsole, eda: Eda): Promise<void> {
  const first = parseDay(FIRST_DAY);
  for (const n of NUMBERS) {
    eda.grid.admit(namePoint(n), { direction: selectDirection(n), first, percent: 100 });
    await addMember(site, n, FIRST_DAY);
  }
  await site.call('eda_setUp', eda.form);
  await eda.answer();
  for (let day = first; day < first + DAYS; day++) eda.grid.sendDay(day);
  await fetchMailbox(site);
  await site.call('billing_close', { month: '2026-04' });
}

async function record(community: Community, eda: Eda, stops: (() => unknown)[]) {
  const provider = await startProvider(
    { after: (stop) => stops.push(stop) },
    () => community.nowMs,
  );
  provider.perHour = MAILS_PER_HOUR;
  await community.start(...SETUP, '--market', 'sharing', '--price', '0.12', '--interval', '60');
  const { site } = community;
  await site.call('settings_save', COMMUNITY);
  await site.call('mail_setSettings', provider.settings);
  await billApril(site, eda);
  assert.equal((await site.call('mail_send', { run: 1 })).left, MEMBERS - MAILS_PER_HOUR);
  await addMember(site, NEWCOMER, '2026-05-20');
  await site.call('eda_request', { requests: [{ point: namePoint(NEWCOMER), kind: 'register' }] });
  assert.equal(await readNewcomerState(site), 'requested');
  const answers = await community.describe();
  await community.stop();
  const fetched = eda.sent.length;
  await eda.answer();
  eda.grid.consent(namePoint(NEWCOMER));
  const mailed = provider.accepted.map(({ address }) => address);
  return {
    stoppedMs: community.nowMs,
    answers,
    queued: NUMBERS.map(formatMail).filter((address) => !mailed.includes(address)),
    outstanding: eda.sent.slice(fetched),
    password: eda.form.password,
  } satisfies RecordedInbox;
}

const [release = '', checkout = ''] = process.argv.slice(2);
const parent = createTempFolder('keep');
const program = resolve(checkout, 'bin/busbar.js');
const community = new Community(parent, program, Date.parse('2026-05-10T08:00:00Z'));
const eda = await startEda(() => community.nowMs);
const stops = [() => community.stop(), eda.stop];
try {
  writeFileSync(join(parent, 'recorded.json'), JSON.stringify(await record(community, eda, stops)));
} finally {
  for (const stop of stops) await stop();
}
mkdirSync(fileOf(release, 'inbox'), { recursive: true });
keepArchive(release, INBOX_ARCHIVE, { dir: parent, names: ['community', 'recorded.json'] });
console.log('kept the community with its inbox');
