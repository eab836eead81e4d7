// Time and memory while `busbar run` takes in a mailbox with one mail for each point and day.
//   npm run bench -- inbox [--points 200] [--days 365] [--keep]
// The community is that of `busbar setup`, so its backups run meanwhile, and its own schedule
// fetches the mails from a real Dovecot. It needs Linux. `--keep` leaves the community's folder.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { createLocalDay, formatDay } from '../../bills/src/sharing/calendar.js';
import { mailboxSettings } from '../../community/src/inbox/mailbox.js';
import { saveSource } from '../../community/src/inbox/sources.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import type { Register } from '../../community/src/register/database.js';
import { composeMail, createConsumptionRecord } from '../../community/test/deliveries.js';
import { assert } from '../../core/src/assert.js';
import { DAY_MS, MINUTE_MS } from '../../core/src/time.js';
import { type Dovecot, startDovecot } from '../../test/support/dovecot.js';
import { readCpuMs, readMiB } from './support/idleMemory.js';
import { createCommunity, listPoints } from './support/setUp.js';

const { values: options } = parseArgs({
  options: {
    points: { type: 'string', default: '200' },
    days: { type: 'string', default: '365' },
    keep: { type: 'boolean', default: false },
  },
});
const BUILD = fileURLToPath(new URL('../../../', import.meta.url));
const SENDER = 'data@grid.example.org';
const TENTHS = 10;
const POLL_MS = 100;
/** A fetch that has failed is repeated only after a quarter of an hour. */
const STALL_MS = 3 * MINUTE_MS;
const [points, days] = [listPoints(Number(options.points)), Number(options.days)];
const mails = points.length * days;

/** The mails end the day before yesterday, and come in the order of their days. */
function fillMailbox(dovecot: Dovecot): void {
  const endDay = Math.floor(Date.now() / DAY_MS) - 1;
  for (let day = endDay - days; day < endDay; day++) {
    const { clockMinutes } = createLocalDay('Europe/Vienna', day, 15 * MINUTE_MS);
    for (const [at, point] of points.entries()) {
      const bytes = createConsumptionRecord({
        point,
        direction: 'consumption',
        day: formatDay(day),
        values: Array.from(clockMinutes, (_, i) => 20 + ((i * 7919 + at * 104_729 + day) % 200)),
        createdMs: (day + 1) * DAY_MS,
      });
      const name = `${point}_${formatDay(day)}.xml`;
      dovecot.deliver(composeMail({ from: SENDER, subject: name, attachments: [{ name, bytes }] }));
    }
  }
}

function addSource(register: Register, dovecot: Dovecot): Promise<number> {
  const { host, port, user, password, certificate } = dovecot;
  const given = { kind: 'mailbox', host, port, user, certificate };
  const settings = mailboxSettings.parse({ ...given, senders: [SENDER], isClosed: true });
  return saveSource(register, { settings, password });
}

/** Waits until so many mails are taken, and samples the memory meanwhile. */
async function waitForMails(register: Register, pid: number | undefined, wanted: number) {
  const sql = 'SELECT coalesce(max(id), 0) AS count FROM inbox_files';
  const sizes: number[] = [];
  for (let [before, movedMs] = [0, performance.now()]; ; await sleep(POLL_MS)) {
    const [count, wallMs] = [register.get<{ count: number }>(sql)?.count ?? 0, performance.now()];
    sizes.push(readMiB(pid, 'VmRSS'));
    if (count >= wanted) return { count, wallMs, cpuMs: readCpuMs(pid), sizes };
    if (count > before) [before, movedMs] = [count, wallMs];
    assert(wallMs - movedMs < STALL_MS, `the inbox has stopped after ${count} mails`);
  }
}

async function measureTenths(register: Register, pid: number | undefined): Promise<void> {
  const rows: Record<string, number>[] = [];
  let before = await waitForMails(register, pid, 1);
  for (let tenth = 1; tenth <= TENTHS; tenth++) {
    const after = await waitForMails(register, pid, Math.ceil((mails * tenth) / TENTHS));
    const count = after.count - before.count;
    const row = {
      msPerMail: Number(((after.wallMs - before.wallMs) / count).toFixed(2)),
      cpuMsPerMail: Number(((after.cpuMs - before.cpuMs) / count).toFixed(2)),
      meanMiB: Math.round(after.sizes.reduce((sum, size) => sum + size) / after.sizes.length),
      peakMiB: after.sizes.reduce((most, size) => Math.max(most, size)),
    };
    console.log(JSON.stringify({ tenth, mails: after.count, ...row }));
    rows.push(row);
    before = after;
  }
  const left = register.get("SELECT reason FROM inbox_files WHERE state != 'imported'");
  assert(left === undefined, `a mail was not imported: ${JSON.stringify(left)}`);
  // The first tenth includes the warming up of the compiler and the heap.
  const ratios = Object.entries(rows.at(-1) ?? {}).map(
    ([name, last]) => `${name} ${(last / (rows[1]?.[name] ?? 0)).toFixed(2)}`,
  );
  console.log(`The last tenth against the second: ${ratios.join(', ')}`);
}

async function runCommunity(dir: string): Promise<void> {
  const args = ['run', '--dir', dir, '--port', '0', '--host', '127.0.0.1'];
  const node = spawn(process.execPath, [join(BUILD, 'bin/busbar.js'), ...args], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const exit = once(node, 'exit');
  try {
    await useRegister(dir, (register) => measureTenths(register, node.pid));
  } finally {
    node.kill();
    await exit;
  }
}

const dovecot = await startDovecot();
const root = mkdtempSync(join(tmpdir(), 'busbar-inbox-'));
try {
  const dir = join(root, 'community');
  await createCommunity(BUILD, dir, points);
  await useRegister(dir, (register) => addSource(register, dovecot));
  fillMailbox(dovecot);
  await runCommunity(dir);
} finally {
  await dovecot.stop();
  if (options.keep) console.log(`The community is in ${root}`);
  else rmSync(root, { recursive: true, force: true });
}
