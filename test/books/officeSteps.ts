// The console's operations that change no amount: views, downloads, mail and settings. Among all
// the other steps, they must neither fail nor touch the books.
import assert from 'node:assert/strict';
import { dirname, join } from 'node:path';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { verifyPdf } from '../../community/src/invoicePdf/redraw.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { readGenesisFile } from '../../node/src/process/genesisFile.js';
import { signUp } from '../../community/src/access/operators.js';
import type { Route } from '../../community/src/console/route.js';
import { ROUTES, type RouteName } from '../../community/src/console/routeTable.js';
import { person } from '../../state/test/harness.js';
import type { Random } from '../../state/test/whole/random.js';
import { catchUp } from './bank.js';
import type { Books, Step } from './books.js';
import { formatDay, SharingModel } from './model.js';
import { findToday } from './site.js';
import { describeLastList } from '../../community/src/office/memberLists.js';
import { listMembers } from '../../community/src/register/members.js';

/** These need more than their parameters' defaults, or one kind of community. */
const NEEDS_MORE = /^(billing_preview|tariffs_preview)/;
const OF_SHARING = /^(data_summary|billing_openDays|rounding_)/;
const OF_PREPAID = /^(points_|meters_|data_meters)/;

export function listViews({ model }: Books): RouteName[] {
  const foreign = model instanceof SharingModel ? OF_PREPAID : OF_SHARING;
  return Object.entries<Route>(ROUTES).flatMap(([name, { access, describe, params }]) => {
    const isPlain = access === 'operator' && describe === undefined && params.safeParse({}).success;
    return isPlain && !NEEDS_MORE.test(name) && !foreign.test(name) ? [name as RouteName] : [];
  });
}

async function pickDocument({ site, members }: Books, random: Random) {
  const rows = await site.call('billing_documents', {});
  return random.one(rows.filter(({ member }) => members.some(({ id }) => id === member)))[0];
}

/** Returns the reasons for which it is only partly verified. */
export async function verifyDocument({ site, model }: Books, number: string): Promise<string[]> {
  const { bytes } = await site.call('billing_pdf', { number });
  // The prepaid community has no consensus, and so no certificates.
  if (!(model instanceof SharingModel)) return [];
  const genesis = readGenesisFile(join(site.register.dir, 'genesis.json'));
  const checked = await verifyPdf(bytes, knownGenesis(genesis, BigInt(Date.now())));
  assert.deepEqual(typeof checked === 'string' ? checked : checked.faults, [], number);
  if (typeof checked === 'string') return [];
  // Each listed fee follows from the published list, however often that has changed.
  const { lines } = checked.document;
  const unproved = checked.unchecked.filter(({ reason, values }) =>
    reason === 'errors.verify.noProof' && checked.document.source === 'fees'
      ? lines.some(({ basis }) => basis)
      : reason === 'errors.verify.feeLine' &&
        lines.some((one) => one.basis && one.text === values.text),
  );
  assert.deepEqual(unproved, [], number);
  return checked.unchecked.map(({ reason }) => reason);
}

/** Few of the documents that are printed at random have a fee. */
export async function verifyLastFee(books: Books): Promise<void> {
  const last = listDocuments(books.site.register).findLast(
    ({ member, document }) =>
      document.lines.some(({ basis }) => basis) && books.members.some(({ id }) => id === member),
  );
  if (last !== undefined) await verifyDocument(books, last.document.number);
}

async function findStandingNumber({ site, members }: Books): Promise<string> {
  const row = (await site.call('billing_documents', {})).find(
    ({ cancels, cancelledBy, member }) =>
      !cancels && !cancelledBy && members.some(({ id }) => id === member),
  );
  return row?.number ?? assert.fail('no document stands');
}

const findBilledDays = ({ model }: Books) => ({
  from: formatDay(model.firstDay),
  to: formatDay(Math.max(model.firstDay, model.lastDay)),
});

export const OFFICE_STEPS: Record<string, Step> = {
  async look(books, random) {
    const { site } = books;
    for (const name of random.some(listViews(books), 0.2)) await site.call(name, {} as never);
    const member = random.pick(books.members).id;
    for (const name of ['fees_member', 'mandate_get', 'ledger_account'] as const)
      await site.call(name, { member });
    await site.call('bank_orders', { search: 'Member' });
    const span = { from: '2020-01-01', to: formatDay(findToday()) };
    await site.call('bank_journal', { ...span, format: 'csv', language: 'de' });
  },
  async handOut(books, random) {
    const rows = await books.site.call('billing_documents', {});
    const members = random.some([...new Set(rows.map(({ member }) => member))], 0.8);
    const own = rows.filter(({ member }) => members.includes(member));
    await books.post.handOver(own.map(({ number }) => number));
  },
  async print(books, random) {
    const row = await pickDocument(books, random);
    if (row !== undefined) await verifyDocument(books, row.number);
  },
};

/** They cost much and meet little else, so only the seeds that play every step run them. */
export const RARE_STEPS: Record<string, Step> = {
  async lookAtAll(books) {
    const { site } = books;
    for (const name of listViews(books)) await site.call(name, {} as never);
    await site.call('explorer_search', { text: '2' });
    const { accounts } = await site.office.client.call('account_list', {});
    const account = accounts[0]?.account ?? '';
    await site.call('explorer_account', { account });
    const { time } = await site.office.client.call('node_status', {});
    for (const { id, periodMs } of (await site.office.client.call('market_list', {})).markets) {
      const period = String(BigInt(time) / BigInt(periodMs));
      await site.call('explorer_trail', { market: id, period, account });
    }
    for (const { height } of (await site.call('explorer_blocks', {})).rows) {
      const [tx] = (await site.call('explorer_block', { height: String(height) })).transactions;
      if (tx !== undefined)
        return site.call('explorer_transaction', { id: tx.id, height: String(height) });
    }
  },
  async mail(books, random) {
    const { site } = books;
    const rows = await site.call('billing_documents', {});
    const isMailed = ({ member }: (typeof rows)[number]) =>
      member % 2 === 0 && books.members.some(({ id }) => id === member);
    const [row] = random.one(rows.filter((one) => isMailed(one) && one.run > 0));
    const texts = await site.call('mail_texts', { language: 'en' });
    await site.call('mail_setTexts', { ...texts, language: 'en', closing: 'Yours, {community}' });
    await site.call('mail_test', {});
    if (row !== undefined) {
      await site.call('billing_zip', { run: row.run, toPrint: true, asLetters: true });
      await books.post.sendLetters();
      await site.call('mail_resend', { number: row.number });
      await books.post.read();
    }
    await books.passDays(30);
    await catchUp(books, random);
    await site.attempt('reminders_send', {}, ['NOT_FOUND']);
  },
  async openOwnPage(books, random) {
    const { site } = books;
    const { number, member } = (await pickDocument(books, random)) ?? {};
    if (number === undefined || member === undefined) return;
    await site.call('members_issueLink', { id: member });
    const plain = [
      'member_home',
      'member_payment',
      'member_spare',
      'member_evcc',
      'member_genesis',
      'member_headers',
    ] as const;
    for (const name of plain) await site.call(name, {}, member);
    for (const name of ['member_invoice', 'member_proof'] as const)
      await site.call(name, { number }, member);
    await site.call('member_energy', findBilledDays(books), books.members[0]?.id);
    await site.call('member_ancestor', { height: 1n, under: 2n }, member);
    await site.call('members_revokeLink', { id: member });
  },
  async preview(books) {
    await books.site.call('billing_previewReissue', { number: await findStandingNumber(books) });
    const lastDay = books.model.lastDay + 1;
    await books.prepareClose(lastDay);
    const [row] = (await books.site.call('billing_preview', { to: formatDay(lastDay) })).rows;
    await books.site.call('billing_previewPdf', {
      to: formatDay(lastDay),
      member: row?.member ?? 0,
    });
  },
  async administer({ site, serial, model }) {
    // Only the sharing community has a whole node.
    if (!(model instanceof SharingModel)) return;
    await site.call('members_invite', { name: `Home ${serial}` });
    for (const { number } of (await site.call('members_invitations', {})).open)
      await site.call('members_withdrawInvitation', { number });
    await site.call('settings_setLogo', {});
    await site.call('settings_setPublicUrl', { url: 'localhost' });
    await site.call('settings_setPublicUrl', {});
    const { link } = await site.call('settings_invite', { role: 'auditor' });
    const name = `auditor ${serial}`;
    await signUp(site.register, link.split('=')[1] ?? '', {
      name,
      password: 'a long test password',
    });
    await site.call('settings_removeOperator', { name });
    await site.call('tokens_create', { name, scopes: ['read'], days: 30 });
    await site.call('tokens_revoke', { name });
    await site.call('backups_disks', {});
    await site.attempt('recovery_turnOff', {}, ['CONFLICT']);
    await site.call('backups_setEncryption', await site.call('recovery_newCode', {}));
    await site.call('backups_setFolder', { folder: dirname(site.register.dir) });
    await site.call('settings_previewTasks', {});
    await site.call('settings_confirmTasks', {});
    assert.deepEqual(
      (await site.call('settings_missing', {})).tasks.filter(({ action }) => action === 'confirm'),
      [],
    );
    await assert.rejects(site.call('recovery_turnOff', {}), { code: 'CONFLICT' });
    const plain = [
      'settings_withdrawInvitations',
      'backups_download',
      'restore_dismiss',
      'bank_hold_lift',
      'backups_create',
    ] as const;
    for (const route of plain) await site.call(route, {});
    await site.call('clock_confirm', { day: formatDay(findToday()) });
    for (const isOn of [true, false]) await site.call('neighbours_setIpv6', { isOn });
    await site.call('neighbours_testAddress', { purpose: 'homes', host: '0.0.0.0', port: 9 });
    await site.call('neighbours_invite', { name: `machine-${serial}`, host: '127.0.0.1', port: 9 });
    for (const { label } of (await site.call('neighbours_list', {})).invitations)
      await site.call('neighbours_withdraw', { label });
    await site.admitMachine(person('neighbour').key);
    const [, machine = assert.fail()] = (await site.call('neighbours_list', {})).machines;
    await site.call('neighbours_remove', { account: machine.account });
  },
  async importMembers(books) {
    const { site } = books;
    await site.call('members_example', { language: 'en' });
    const upload = site.upload(
      'members.csv',
      (await site.call('members_exportList', { language: 'en' })).bytes,
    );
    await site.call('members_previewList', { upload });
    await site.call('members_importList', { upload, mayChangePayment: true });
    const before = listMembers(site.register);
    const mistaken = site.upload('other.csv', 'number,name\nX99,Stranger\n');
    await site.call('members_importList', { upload: mistaken });
    const { importedMs } = describeLastList(site.register) ?? assert.fail();
    await site.call('members_withdrawList', { importedMs });
    assert.deepEqual(listMembers(site.register), before);
  },
  async report(books) {
    const { site } = books;
    const [days, member] = [findBilledDays(books), books.members[0]?.id ?? 0];
    await site.call('reports_catchUp', {});
    await site.call('reports_get', days);
    await site.call('reports_member', { member });
    const { needsConsent } = await site.call('reports_caveats', { ...days, language: 'zh' });
    const asked = { ...days, acceptsObstacles: needsConsent };
    await site.call('reports_annual', { ...asked, language: 'de' });
    await site.call('reports_statement', { ...asked, member });
    await site.call('members_export', { id: member, format: 'pdf' });
    if (books.model.lastDay >= books.model.firstDay) await site.call('reports_statements', asked);
  },
};
