// Asks every route of the console as a stranger, with a link that has ended, and as another
// member, in a community that has billed a month.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { extractText, getDocumentProxy } from 'unpdf';
import { toHex } from '../../core/src/bytes.js';
import { keyFileOf, loadOptions } from '../../node/src/config.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { createToken, issueLink, revokeLink } from '../src/access/links.js';
import type { Route } from '../src/console/route.js';
import { ROUTES } from '../src/console/routeTable.js';
import { listMembers } from '../src/register/members.js';
import { firstLineOf } from '../../operator/src/keys/keystore.js';
import { startTestConsole, type TestConsole } from './console.js';
import * as files from './monthFiles.js';

const ALL = Object.entries(ROUTES as Record<string, Route>);
const listNames = (access: Route['access']): string[] =>
  ALL.filter(([, route]) => route.access === access).map(([name]) => name);
const OPERATOR_ONLY = [...listNames('operator'), 'job', 'confirm', 'signOut', 'upload'];
const [READER, NEIGHBOUR, REVOKED, EXPIRED] = [7, 1, 8, 9];

let site: TestConsole;
const links = new Map<number, string>();
let numbers: Record<'own' | 'other', string>;

before(async () => {
  site = await startTestConsole({ price: '0.12' });
  await site.call('settings_save', files.COMMUNITY);
  const list = await site.upload('members.csv', files.formatMemberList());
  await site.call('members_importList', { upload: list, columns: [], mayChangePayment: true });
  const report = await site.upload('report.csv', files.formatReport(`${files.YEAR}-04-01`, 4));
  await site.call('data_import', { uploads: [report] });
  await site.call('billing_close', { to: `${files.YEAR}-04-02` });
  const rows = await site.call('billing_documents', {});
  const findNumber = (n: number) => rows.find(({ member }) => member === n)?.number ?? '';
  numbers = { own: findNumber(READER), other: findNumber(NEIGHBOUR) };
  await site.useOffice(({ register }) => {
    for (const n of [READER, REVOKED, EXPIRED]) links.set(n, issueLink(register, n).token);
    revokeLink(register, REVOKED);
    const sql = 'UPDATE links SET expiresMs = ? WHERE member = ?';
    register.transact(() => register.run(sql, register.now(), EXPIRED));
  });
});
after(() => site.stop());

async function assertRefused(names: readonly string[], token: string): Promise<void> {
  for (const name of names) {
    const response = await site.post(name, {}, token);
    assert.equal(response.status, 401, name);
    assert.match(await response.text(), /^{"code":"RPC_TOKEN","message":"[a-z :]+"}$/);
  }
}

test('a stranger, and a link that is revoked or expired, get nothing from any route', async () => {
  assert.ok(OPERATOR_ONLY.length > 50 && listNames('member').length > 5);
  for (const token of ['', createToken(), links.get(REVOKED), links.get(EXPIRED)])
    await assertRefused([...OPERATOR_ONLY, ...listNames('member'), 'constructor'], token ?? '');
  for (const path of ['node.toml', 'console/..%2f..%2fnode.toml', 'register/register.db'])
    assert.equal((await fetch(site.url + path)).status, 404, path);
  for (const path of ['', 'console/', 'api/ping'])
    assert.doesNotMatch(await (await fetch(site.url + path)).text(), /Test Community|Member/);
});

test("a member's link opens no route of the operator, and the reverse", async () => {
  await assertRefused(OPERATOR_ONLY, links.get(READER) ?? '');
  await assertRefused(listNames('member'), site.token);
});

async function readAnswer(response: Response): Promise<string> {
  if (response.headers.get('content-type') !== 'application/pdf') return response.text();
  const pdf = await getDocumentProxy(new Uint8Array(await response.arrayBuffer()));
  const ids = [...((await pdf.getAttachments())?.keys() ?? [])];
  const attached = await Promise.all(ids.map((id) => pdf.getAttachmentContent(id)));
  const { text } = await extractText(pdf, { mergePages: true });
  return [
    text,
    ...attached.map((content) => Buffer.from(content ?? assert.fail()).toString()),
  ].join();
}

test('no route tells a member anything of a neighbour', async () => {
  const members = await site.useOffice(({ register }) => listMembers(register));
  const secrets = members.flatMap(({ id, name, address, mail, iban, secret }) => [
    toHex(secret),
    ...(id === READER
      ? []
      : [name, address, mail, iban, files.namePoint(id), files.namePoint(id, true)]),
  ]);
  const tried = [
    ...[{}, { member: NEIGHBOUR }, { number: numbers.own }, { number: numbers.other }],
    ...[
      { from: `${files.YEAR}-04-01`, to: `${files.YEAR}-04-30` },
      { height: 1n, under: 2n },
    ],
  ];
  let all = '';
  for (const name of listNames('member')) {
    let answers = 0;
    for (const params of tried) {
      const response = await site.post(name, params, links.get(READER));
      if (Object.values(params).includes(numbers.other)) assert.ok(!response.ok, name);
      answers += Number(response.ok);
      const text = await readAnswer(response);
      for (const secret of secrets) assert.ok(!text.includes(secret), `${name} tells ${secret}`);
      all += text;
    }
    assert.ok(answers > 0, `add parameters that ${name} accepts`);
  }
  assert.ok(all.includes(files.nameMember(READER)) && all.includes(files.namePoint(READER)));
});

test("neither the operator's queries nor the log hold the key; the log names nobody", async () => {
  const password = firstLineOf(join(site.dir, 'password'));
  const keyFile = keyFileOf(loadOptions(join(site.dir, 'node.toml')));
  const { secret } = readKeyFile(keyFile, { password, allowPlain: false });
  const [{ token }] = JSON.parse(readFileSync(join(site.dir, 'tokens.json'), 'utf8'));
  let all = site.log;
  for (const [name, { access, describe, params }] of ALL)
    if (access === 'operator' && describe === undefined && params.safeParse({}).success)
      all += await (await site.post(name, {})).text();
  assert.ok(all.includes(files.nameMember(NEIGHBOUR)));
  for (const text of [password, toHex(secret), token]) assert.ok(!all.includes(text));
  assert.doesNotMatch(site.log, /Member \d|Side Road|AT009999|hit a bug/);
});

// A change here belongs in "Steps that need the password" in docs/spec/billing.md as well.
test('only the listed actions work without the password', () => {
  const free = `backups_create bank_assign bank_file_cancel bank_file_confirm bank_file_download
    bank_gap_accept bank_import bank_journal bank_order_mark bank_rules_accept bank_settle
    bank_split bank_undo
    billing_markSent billing_pdf billing_previewPdf billing_zip clock_confirm
    data_deleteProfile data_downloadProfile data_import data_withdraw
    eda_dismiss eda_requestList fees_setMembership fees_withdrawLine
    inbox_dismiss inbox_download inbox_removeSource inbox_rereadSource jobs_run
    mail_resend mail_resume mail_send mail_stop mail_test members_exportList members_invite
    members_issueLink members_revokeLink members_setSupplier members_withdrawInvitation
    neighbours_withdraw notices_markTold notices_send
    points_reconcile reminders_pdf reminders_print reminders_send
    reminders_withdraw reports_annual reports_catchUp reports_setSupplier reports_statement
    reports_statements restore_dismiss settings_withdrawInvitations tokens_revoke`;
  const unguarded = ALL.filter(([, route]) => route.describe && !route.needsPassword);
  assert.deepEqual(unguarded.map(([name]) => name).sort(), free.split(/\s+/));
  const asks = (name: keyof typeof ROUTES, params: object): boolean => {
    const rule = ROUTES[name].needsPassword;
    return typeof rule === 'function' ? rule(params as never) : rule === true;
  };
  const form = { details: { name: 'Member 9' }, points: [], removed: [] };
  assert.ok(!asks('members_save', form));
  for (const field of ['iban', 'mandate', 'mail', 'account', 'vat', 'group'])
    assert.ok(asks('members_save', { ...form, details: { [field]: '' } }), field);
  for (const points of [{ points: [{}] }, { removed: [1] }])
    assert.ok(asks('members_save', { ...form, ...points }));
  assert.ok(asks('billing_setSchedule', { netsDocuments: true }));
  assert.ok(asks('members_importList', { mayChangePayment: true }));
  assert.ok(asks('bank_file_create', { kind: 'payout' }));
  for (const span of [{ month: '' }, { to: '' }]) assert.ok(asks('billing_close', span));
});
