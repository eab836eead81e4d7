// The fee list and free lines, billed by real closes of a sharing community.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { listAllFeeLines } from '../../bills/src/document/feeLines.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { FLAT_TARIFF } from '../../cli/test/sharingCommunity.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { saveMembership } from '../src/fees/memberDays.js';
import { releaseHeld } from '../src/invoices/held.js';
import { openRegister } from '../src/office/openRegister.js';
import type { Register } from '../src/register/database.js';
import { adoptRuns } from '../src/sharing/adopt.js';
import { openPrinter } from '../src/billing/printable.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import { previewBilling } from '../src/billing/runs.js';
import { explainAuditEntry } from '../src/console/auditSentences.js';
import type { OperatorContext, Route } from '../src/console/route.js';
import { type ParamsOf, type ResultOf, ROUTES, type RouteName } from '../src/console/routeTable.js';
import { parseParams } from '../src/console/server/params.js';
import { listFreeLines } from '../src/fees/freeLines.js';
import { listFees } from '../src/fees/list.js';
import { listDocuments } from '../src/invoices/documents.js';
import { readBalance } from '../src/ledger/balances.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { copyFolder } from '../../test/support/copyFolder.js';
import { eraseMember, listObstacles } from '../src/office/erase.js';
import { recordFact } from '../src/register/memberFacts.js';
import { addMember, findMember } from '../src/register/members.js';
import { listMemberPoints, savePoint } from '../src/register/points.js';
import { abandonRun } from '../src/sharing/abandon.js';
import { closeRun } from '../src/sharing/close.js';
import { publishTariff } from '../src/sharing/publishPrices.js';
import { createDay, startCommunity } from './billedCommunity.js';

const YEARLY = `${FLAT_TARIFF}fees = [{ name = "Membership", per = "year", amount = "20" }]\n`;
const GAPS = { allowGaps: true, allowNoAddress: true };

async function start(t: TestContext, tariff: string, firstDay = '2025-04-29') {
  const started = await startCommunity(t, { tariff });
  const { community, register, office } = started;
  community.import(...createDay(firstDay));
  const call = async <Name extends RouteName>(name: Name, params: ParamsOf<Name>) => {
    const route: Route = ROUTES[name];
    const context = office as OperatorContext as never;
    return (await route.run(context, parseParams(route.params, params))) as ResultOf<Name>;
  };
  const listFeeDocuments = (run?: number) =>
    listDocuments(register, run === undefined ? {} : { run })
      .map(({ document }) => document)
      .filter((document) => listAllFeeLines(document).length > 0)
      .map((document) => ({ ...document, lines: listAllFeeLines(document) }))
      .sort((a, b) => a.member.number.localeCompare(b.member.number));
  /** Each of the run's lines of fees, as "M1 Membership 1353". */
  const close = async (to: string): Promise<string[]> =>
    listFeeDocuments((await community.close(to, GAPS)).run).flatMap(({ member, lines, corrects }) =>
      lines.map(({ text, netCents }) =>
        [member.number, text, netCents, ...corrects.map(({ number }) => `of ${number}`)].join(' '),
      ),
    );
  const publish = (text: string) =>
    publishTariff(register, community.actor, readTariffFile(community.write(text, 'toml')));
  const getMember = (id: number) => findMember(register, id) ?? assert.fail();
  return { ...started, call, listFeeDocuments, close, publish, getMember };
}

test('year-member-account: a yearly fee is billed once, also without a meter', async (t) => {
  const { community, register, call, close, publish, listFeeDocuments, getMember } = await start(
    t,
    YEARLY,
  );
  addMember(register, { name: 'Member 4' });
  // 247 of 365 days are left.
  assert.deepEqual(
    await close('2025-04-30'),
    ['M1', 'M2', 'M3', 'M4'].map((member) => `${member} Membership 1353`),
  );
  assert.equal(readBalance(register, 'fees'), -4n * 1353n);
  assert.match(listFeeDocuments()[0]?.lines[0]?.detail ?? '', /31 Dec.* 2025 · 20\.00 CNY a year/);
  assert.equal((await community.verifyBills()).length, 3, 'the bills for energy stay valid');
  assert.deepEqual((await community.audit()).faults, []);

  // Neither the same file, nor a new name, nor a first meter bills anything again.
  await publish(YEARLY);
  const [fee] = listFees(register);
  const yearly = { name: 'Dues', amount: '20', per: 'year', from: '2025-01-01' } as const;
  await call('fees_save', { ...yearly, id: fee?.id });
  const firstDay = parseDay('2025-05-01');
  savePoint(register, { member: 4, id: 'lateC', direction: 'consumption', firstDay });
  assert.deepEqual(await close('2025-05-01'), []);

  // A move that is reported late leaves 2 days, and the fee doubles for the last 184.
  const point = listMemberPoints(register, 2)[0] ?? assert.fail();
  savePoint(register, { ...point, lastDay: parseDay('2025-04-30') });
  const listReasons = () =>
    listObstacles(register, getMember(2)).map(({ reason }) => reason.reason);
  assert.ok(listReasons().includes('errors.fees.feesUnbilled'));
  await call('fees_save', { ...yearly, id: fee?.id, amount: '40', changesFrom: '2025-07-01' });
  assert.deepEqual(await close('2025-05-02'), [
    'M1 Dues 1009 of 1-0004',
    'M2 Dues -1342 of 1-0002',
    'M3 Dues 1009 of 1-0003',
    'M4 Dues 1009 of 1-0005',
  ]);
  assert.ok(!listReasons().includes('errors.fees.feesUnbilled'));
  await assert.rejects(call('fees_save', yearly), { code: 'CONFLICT' });

  // A later file without the fee ends it.
  await publish(FLAT_TARIFF.replace('2025-01-01', '2025-07-01'));
  assert.deepEqual(
    listFees(register).map(({ lastDay }) => formatDay(lastDay)),
    ['2025-06-30'],
  );
});

test('fees are billed once through a reissue, and after a restore that lost a run', async (t) => {
  const { community, register, call, close } = await start(t, YEARLY, '2025-12-30');
  await close('2025-12-30');
  await call('fees_setMembership', { member: 1, until: '2025-12-30' });
  const { documents } = await call('billing_reissue', { number: '1-0004', reason: 'Left' });
  const listCents = (from: Register, run: number): bigint[] =>
    listDocuments(from, { run, includesHeld: true })
      .flatMap(({ document }) => listAllFeeLines(document))
      .map(({ netCents }) => netCents);
  assert.deepEqual([documents.length, listCents(register, 1)], [2, [11n, 11n, 11n, -11n, 5n]]);

  const copy = createTempFolder('fees');
  copyFolder(join(register.dir, 'register'), join(copy, 'register'));
  assert.deepEqual(await close('2026-01-01'), ['M2 Membership 2000', 'M3 Membership 2000']);
  const restored = openRegister(copy, { now: register.now });
  t.after(() => restored.close());
  await adoptRuns(restored, community.actor.client);
  const { client } = community.actor;
  const again = await reissueDocuments(
    { register: restored, client },
    { number: '1-0002', dryRun: true },
  );
  assert.deepEqual(
    again.rows.map(({ newCents }) => newCents),
    [111n],
    "the lost run's fee stays billed",
  );
  saveMembership(restored, 3, { lastDay: parseDay('2026-01-02') });
  // This member was entered after the backup, and so has the lost run's invoice.
  saveMembership(restored, addMember(restored, { name: 'Member 4' }).id, {
    firstDay: parseDay('2026-01-01'),
  });
  await closeRun(restored, community.actor, { to: '2026-01-02', ...GAPS });
  assert.deepEqual(listCents(restored, 3), [-1989n]);
});

test('fees by point, for joining and by group have their own VAT and days', async (t) => {
  const tariff = `from = 2025-01-01
vat = "20"
[[group]]
name = "standard"
buy = "0.20"
sell = "0.10"
fees = [{ name = "Meter", per = "month", amount = "30", each = "point", vat = "10" }]
[[group]]
name = "social"
buy = "0.15"
sell = "0.10"
`;
  const { register, call, close, edit, listFeeDocuments, getMember } = await start(t, tariff);
  await call('fees_save', { name: 'Joining', amount: '15', per: 'once', from: '2025-04-30' });
  addMember(register, { name: 'Member 4' });
  await call('fees_setMembership', { member: 4, since: '2025-04-30' });
  assert.deepEqual(await close('2025-04-30'), [
    ...['M1 Meter 200', 'M1 Meter 200', 'M2 Meter 200', 'M3 Meter 200'],
    'M4 Joining 1500',
  ]);
  assert.deepEqual(
    listFeeDocuments().map(({ grossCents }) => grossCents),
    [440n, 340n, 340n, 1500n],
  );
  // Only a change of group that has a first day reaches closed days.
  const fromDay = parseDay('2025-04-30');
  register.transact(() =>
    recordFact(register, getMember(2), { name: 'group', value: 'social', fromDay }),
  );
  for (const id of [2, 3]) edit(id, { group: 'social' });
  assert.deepEqual(await close('2025-05-01'), [
    ...['M1 Meter 97', 'M1 Meter 97'],
    'M2 Meter -100 of 1-0002',
  ]);
});

test('a free line waits, is withdrawn, or is issued at once, and is erased', async (t) => {
  const { community, register, office, call, close, getMember } = await start(t, FLAT_TARIFF);
  const line = { member: 2, text: 'Key <b>lost</b>', amount: '7.05', vatPercent: '20' };
  const early = await call('fees_addLine', { ...line, isImmediate: true });
  assert.deepEqual(listDocuments(register), [], 'it waits for a backup, which this node lacks');
  releaseHeld(register);
  const [stored] = listDocuments(register);
  assert.deepEqual([early.number, stored?.openCents], ['0-0001', 846n]);
  const printed = await (await openPrinter(office, 0)).load(stored ?? assert.fail());
  assert.deepEqual([printed.proof, printed.document.lines[0]?.text], [undefined, line.text]);
  await assert.rejects(call('fees_withdrawLine', { id: early.id }), { code: 'CONFLICT' });
  await call('billing_reissue', { number: '0-0001', reason: 'Key found', reissue: false });
  assert.deepEqual(
    [listFreeLines(register)[0]?.state, readBalance(register, 'fees')],
    ['cancelled', 0n],
  );
  for (const wrong of [{ amount: '0' }, { amount: '1.005' }, { text: ' ' }, { vatPercent: '101' }])
    await assert.rejects(call('fees_addLine', { ...line, ...wrong }), { code: 'USAGE' });

  await call('fees_withdrawLine', await call('fees_addLine', line).then(({ id }) => ({ id })));
  await call('fees_addLine', { member: 3, text: 'Goodwill', amount: '-5' });
  const preview = await previewBilling(office, { to: '2025-04-29' });
  assert.deepEqual(
    preview.rows.at(-1)?.documents.map(({ source, grossCents }) => [source, grossCents]),
    [[undefined, -400n]],
  );

  // A close that fails before anything is published, and is abandoned, frees its lines.
  const mute = { ...community.actor, chainId: new Uint8Array(32) } as typeof community.actor;
  await assert.rejects(closeRun(register, mute, { to: '2025-04-29', ...GAPS }));
  await assert.rejects(call('fees_addLine', { ...line, isImmediate: true }), { code: 'CONFLICT' });
  await abandonRun(register, community.actor);
  assert.equal(readBalance(register, 'sales'), 0n, 'the abandoned run has left the ledger');
  assert.deepEqual(await close('2025-04-29'), ['M3 Goodwill -500']);
  assert.deepEqual(
    listDocuments(register, { member: 3 }).map(({ openCents }) => openCents),
    [-400n],
  );
  assert.deepEqual(await close('2025-04-30'), []);

  await call('fees_addLine', line);
  assert.throws(() => eraseMember(register, getMember(2)), /waits for the next close/);
  eraseMember(register, getMember(2), true);
  assert.deepEqual(
    listFreeLines(register).map(({ text }) => text),
    ['Goodwill'],
  );
  const details = ROUTES.fees_addLine.describe?.(parseParams(ROUTES.fees_addLine.params, line));
  assert.equal(
    formatEnglish(explainAuditEntry({ action: 'fees_addLine', details: details ?? '' }, String)),
    'Add a line of 7.05 for member 2, for the next close',
  );
});

test('year-closed-mistake: an unusual price is questioned, at the close once', async (t) => {
  const { community, office, call, close, publish } = await start(t, FLAT_TARIFF);
  await close('2025-04-29');
  const question = async (buy: unknown, sell = '0.10'): Promise<string> => {
    const tariff = { from: '2025-04-01', group: [{ name: 'standard', buy, sell }] };
    const { doubts, reached } = await call('tariffs_preview', { tariff });
    assert.deepEqual(reached, [{ run: 1, from: '2025-04-29', to: '2025-04-29' }]);
    return doubts.map(formatEnglish).join('; ');
  };
  assert.equal(await question('0.25'), '');
  assert.match(await question('12'), /buying price .* is 12\.00 CNY per kWh, as if .* in cents/);
  assert.match(await question([{ days: 'sat', price: '8' }, { price: '0.2' }]), /is 8\.00 CNY/);
  assert.match(await question('0.50'), /changes from 0\.20 CNY to 0\.50 CNY/);
  assert.match(await question('0.15', '0.16'), /get 0\.16 CNY per kWh but buyers pay only 0\.15/);
  assert.match(await question({ index: 'spot', factor: '90' }), /90 times its index/);

  await publish(FLAT_TARIFF.replace('0.20', '12').replace('01-01', '04-30'));
  const listKinds = async (to: string) =>
    (await previewBilling(office, { to })).questions.map(({ kind }) => kind);
  assert.deepEqual(await listKinds('2025-04-30'), ['noAddress', 'price']);
  const consent = { ...GAPS, allowNoAddress: true };
  const unasked = { ...consent, allowUnusualPrices: false };
  await assert.rejects(community.close('2025-04-30', unasked), /12\.00 CNY per kWh/);
  await community.close('2025-04-30', { ...consent, allowUnusualPrices: true });
  assert.deepEqual(await listKinds('2025-05-01'), ['noAddress']);

  // The view names the closed days that the right price reaches, until they are billed again.
  await publish(FLAT_TARIFF.replace('0.20', '0.12').replace('01-01', '04-30'));
  const listReached = async () =>
    (await call('tariffs_list', {})).sharing?.versions.flatMap(({ reached }) => reached);
  assert.deepEqual(await listReached(), [{ run: 2, from: '2025-04-30', to: '2025-04-30' }]);
  await call('billing_reissue', {
    run: 2,
    reason: 'Typing error',
    allowGaps: true,
    includesUnchanged: true,
  });
  assert.deepEqual(await listReached(), []);
});

test('a preview of prices explains an error of the allocation', async (t) => {
  const { register, call } = await start(t, FLAT_TARIFF);
  for (const member of [2, 3]) {
    const point = listMemberPoints(register, member)[0] ?? assert.fail();
    savePoint(register, { ...point, fractionPpm: 600_000n });
  }
  await assert.rejects(
    call('tariffs_previewKey', { key: 'static' }),
    (error: { explanation?: { reason: string } }) =>
      error.explanation?.reason === 'errors.sharing.staticShares',
  );
});
