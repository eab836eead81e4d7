// Every action that enters the audit log reads as a sentence in every language.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorsPart } from '../../messages/generated/errors.js';
import { LANGUAGES, type Language } from '../../messages/generated/languages.js';
import { formatExplanation } from '../../messages/src/explanation.js';
import { explainAuditEntry } from '../src/console/auditSentences.js';
import { ROUTES } from '../src/console/routeTable.js';

const day = '2026-05-31';
const COMMON = {
  id: 3,
  member: 3,
  run: 2,
  number: 7,
  day,
  from: day,
  to: day,
  account: 'bus1abc',
  name: 'spot',
  amount: '12.50',
  cents: 1250n,
  uploads: ['a', 'b'],
  numbers: ['2026-1'],
  host: 'mail.example',
  port: 587,
  vatPercent: '20',
  creditVatPercent: '13',
  label: 'machine-2',
  market: 'main',
  key: 'dynamic',
  role: 'auditor',
  isExecuted: true,
};
const VARIANTS: Record<string, object[]> = {
  bank_file_create: [{ kind: 'debit' }, { kind: 'payout', run: undefined }],
  bank_assign: [
    { entries: [1, 2], target: { kind: 'document', number: '2026-1' } },
    { entries: [1], target: { kind: 'topup', member: 3 } },
    { entries: [1], target: { kind: 'ignore' } },
    { entries: [1], target: { kind: 'member', member: 3 } },
    { entries: [1], target: { kind: 'order', endToEndId: '2026-1.1' } },
  ],
  bank_import: [{}, { isOwnAccount: true }],
  bank_withdraw: [{ id: 1 }],
  bank_gap_accept: [{ statement: 1, isAccepted: true }],
  bank_rules_accept: [{ ids: [1], isAccepted: true }],
  bank_split: [{ entry: 1 }],
  bank_order_mark: [{ endToEndId: '2026-1.1', isReturned: false }],
  bank_settle: [{ kind: 'cash' }, { kind: 'writeOff', number: 'PAYOUT 0A', cents: undefined }],
  bank_undo: [{}, { id: 'cash 0a-1b' }],
  billing_close: [
    { to: undefined },
    { month: '2026-05', allowGaps: true, allowProvisional: true, allowDifferences: true },
  ],
  eda_setUp: [{ imapHost: 'imap.example', smtpHost: 'smtp.example' }],
  eda_request: [{ requests: [{}] }],
  eda_adopt: [{ points: [{}] }],
  inbox_testSource: [{ settings: { kind: 'folder' } }],
  inbox_saveSource: [{ settings: { kind: 'folder' } }, { settings: { kind: 'ftps', host: 'a.b' } }],
  inbox_dismiss: [{ isDismissed: true }, { isDismissed: false }],
  inbox_approveStatements: [{ ids: [1, 2] }],
  jobs_run: [{ name: 'source 1' }, { name: 'mail' }],
  tariffs_setPriceSource: [{ preset: 'none' }, { preset: 'awattar-at' }],
  data_withdraw: [{ ids: [4] }, { ids: [4, 5] }],
  fees_save: [{ amount: 2000n }, { amount: -5n, id: undefined }],
  fees_setMembership: [{}, { since: day, until: day }],
  fees_addLine: [{ amount: -500n }, { amount: 300n, isImmediate: true }],
  billing_reissue: [{}, { number: undefined }],
  reminders_chargeCost: [{ endToEndId: '1-0001.1' }],
  reminders_send: [{}, { member: undefined }],
  mail_send: [{}, { includesUncertain: true }],
  members_save: [
    { details: { name: '', iban: '' }, points: [], removed: [] },
    { id: undefined, details: {}, points: [{}], removed: [] },
  ],
  members_invite: [{}, { address: { host: 'centre.example', port: 9000 } }],
  points_settle: [{ against: 'cash' }, { member: 0, against: 'writeOffs' }],
  points_unsettle: [{ source: 'pointsDue 0a-1b' }],
  points_payOut: [{ means: 'cash' }, { means: 'bank' }],
  tokens_create: [{ scopes: ['data', 'billing'] }],
  retention_propose: [{ centreDays: 400, nodeDays: 45 }],
  tariffs_publish: [{}, { form: { from: day } }],
  tariffs_propose: [{}, { from: undefined }],
};

async function formatEntry(action: string, details: string, language: Language = 'en') {
  const { messages } = await errorsPart[language]();
  const sentence = explainAuditEntry({ action, details }, (id) => `M-${id}`);
  return formatExplanation(sentence, messages, 'page');
}

test('the details that each route stores are read back into a whole sentence', async () => {
  const actions = Object.entries(ROUTES).filter(([, route]) => route.describe !== undefined);
  assert.ok(actions.length > 50);
  for (const [action, route] of actions)
    for (const variant of VARIANTS[action] ?? [{}]) {
      const params = action === 'settings_save' ? { iban: '' } : { ...COMMON, ...variant };
      for (const language of LANGUAGES) {
        const text = await formatEntry(action, route.describe?.(params as never) ?? '', language);
        assert.doesNotMatch(text, /_|undefined|none|errors\./, `${action} in ${language}`);
      }
    }
});

test('an invitation that changes the address of later ones says so', async () => {
  const params = { name: 'Member 1', money: '5', address: { host: 'centre.example', port: 9000 } };
  assert.match(
    await formatEntry('members_invite', ROUTES.members_invite.describe?.(params) ?? ''),
    /balance of 5, .* later invitations to centre\.example:9000$/,
  );
});

test('an entry has the member number, the labels of fields and amounts in money', async () => {
  assert.equal(
    await formatEntry('members_moveOut', 'member 3 until 2026-05-31', 'de'),
    'Auszug von Mitglied M-3 eintragen, letzter Tag 2026-05-31',
  );
  assert.equal(
    await formatEntry('members_save', 'member 3: iban, mandate, 2 points'),
    'Change member M-3: IBAN; Mandate reference; Metering points',
  );
  assert.equal(await formatEntry('bank_settle', '2026-1, writeOff, 5'), 'Write off 0.05 on 2026-1');
});

test('a change of billing says whether netting was turned on or off', async () => {
  const params = { months: 3, netsDocuments: false } as const;
  assert.match(
    await formatEntry('billing_setSchedule', ROUTES.billing_setSchedule.describe?.(params) ?? ''),
    /^Change billing: [\w ]+; Net invoices [^;]+ \(off\)$/,
  );
  // Release 0.9.0 stored only the names.
  assert.match(await formatEntry('billing_setSchedule', 'asksBeforeImport'), /: [\w ]+$/);
});

test('an entry of an unknown action or format is shown as it was stored', async () => {
  assert.equal(await formatEntry('later_action', 'x'), 'later_action x');
  assert.equal(await formatEntry('members_erase', 'x'), 'members_erase x');
});
