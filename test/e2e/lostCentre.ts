// The billing of a community on four machines, before its centre is lost and after a neighbour has
// taken over with the recovery code (docs/operators/backup.md).
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { findLocalDay, formatDay } from '../../bills/src/sharing/calendar.js';
import { issueLink } from '../../community/src/access/links.js';
import { DAY_MS } from '../../core/src/time.js';
import type { SharedClock } from '../support/sharedClock.js';
import type { FourMachines, Host } from './fourMachines.js';

const ZONE = 'Europe/Vienna';
/** 02:00 or 03:00 in that zone, when all periods of the day before are settled. */
const NIGHT_MS = 3_600_000;
const STEP_MS = 120_000;
const AGAIN_MS = 2000;

/** How far a clock must lag to show 22:00 or 23:00, so that the community's first day is short. */
export const computeEveningLagMs = (): number => (Date.now() + 3 * 3_600_000) % DAY_MS;

export interface FirstBilling {
  readonly code: string;
  readonly day: number;
  readonly invoice: string;
  readonly link: string;
}

/** Moves the clock to the night after `day`, closes that day, and returns its documents. */
async function closeDay(community: FourMachines, clock: SharedClock, day: number) {
  clock.jumpTo((day + 1) * DAY_MS + NIGHT_MS);
  await community.site.signIn();
  const span = { to: formatDay(day) };
  let last = { targetMs: 0, atMs: 0 };
  await community.waitUntil(`the end of ${span.to}`, async () => {
    const { obstacles } = await community.site.call('billing_preview', span);
    if (!obstacles.includes('notOver')) return true;
    // Periods that the jump skipped get a new deadline once a reading shows energy in them.
    const { time } = await community.site.useOffice(({ client }) => client.call('node_status', {}));
    // Jumping at every look could outrun a slow chain, until the console's session expires.
    if (Number(time) < last.targetMs && performance.now() - last.atMs < AGAIN_MS) return false;
    last = { targetMs: Date.now() + STEP_MS, atMs: performance.now() };
    clock.jumpTo(last.targetMs);
    return false;
  });
  const { run, backupError } = await community.site.call('billing_close', span);
  assert.equal(backupError, undefined);
  return community.site.call('billing_documents', { run });
}

export async function billFirstDay(community: FourMachines, clock: SharedClock) {
  const { site, hosts } = community;
  const code = /"recoveryCode": ?"([\w-]{39})"/.exec(hosts[0]?.machine.log ?? '')?.[1];
  const { time } = await site.useOffice(({ client }) =>
    client.call('chain_header', { height: '1' }),
  );
  const day = findLocalDay(ZONE, Number(time));
  const [{ number, member } = assert.fail()] = await closeDay(community, clock, day);
  const link = await site.useOffice(({ register }) => issueLink(register, member).token);
  const sinceMs = Date.now();
  await site.call('settings_save', { footer: 'The last change' });
  await community.waitUntil('three copies of the register', async () => {
    const { holders } = await site.call('recovery_status', {});
    const isNew = ({ state, madeMs = 0 }: (typeof holders)[number]): boolean =>
      state === 'current' && madeMs > sinceMs;
    return holders.filter(isNew).length === 3;
  });
  return { code: code ?? assert.fail('setup showed no code'), day, invoice: number, link };
}

/** The first of the neighbours becomes the centre. It has lost its own copy, and is killed once. */
export async function recoverCentre(
  community: FourMachines,
  [heir = assert.fail(), ...voters]: readonly Host[],
  { code, invoice, link }: FirstBilling,
): Promise<void> {
  const { machine, dir } = heir;
  await machine.killPrograms();
  rmSync(`${dir}/data/register-copy`, { recursive: true });
  const options = ['--recovery-code', code, '--yes', '--no-service', '--port', '0', '--json'];
  machine.log = '';
  const first = machine.start('recover', '--dir', dir, ...options);
  const id = await community.waitUntil(
    'the proposal',
    async () => /busbar approve (\w+)/.exec(machine.log)?.[1],
  );
  first.kill('SIGKILL');
  await once(first, 'exit');
  await community.waitUntil('the end of its node', () =>
    heir.client.call('node_status', {}).then(
      () => false,
      () => true,
    ),
  );
  machine.start('recover', '--dir', dir, ...options);
  for (const voter of voters) await voter.machine.run('approve', id, '--dir', voter.dir, '--yes');
  await community.waitUntil('the report of recover', () => machine.log.includes('"runs"'));
  await community.openConsole(heir);
  const { site } = community;
  assert.ok((await site.download('billing_pdf', { number: invoice })).includes('%PDF'));
  assert.ok((await site.download('member_invoice', { number: invoice }, link)).includes('%PDF'));
}

export async function billNextDay(
  community: FourMachines,
  clock: SharedClock,
  first: FirstBilling,
) {
  const documents = await closeDay(community, clock, first.day + 1);
  // A member can get both an invoice and a credit note.
  assert.deepEqual(new Set(documents.map(({ name }) => name)), new Set(['buyer', 'seller']));
  const { site } = community;
  assert.ok((await site.call('backups_list', {})).backups.length > 0);
  await community.waitUntil('copies of the new register', async () => {
    const { holders } = await site.call('recovery_status', {});
    return holders.filter(({ state }) => state === 'current').length === 2;
  });
}
