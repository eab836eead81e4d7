// The reports of a `sharing` community against its documents, through corrections, a reissue, an
// erasure, retention and the upgrade of its register; the PDFs; the exported member list; and a
// prepaid community's market and typical day.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { unzipSync } from 'fflate';
import { extractText, getDocumentProxy } from 'unpdf';
import { sumOf } from '../../core/src/amount.js';
import { createFlatPrice } from '../../core/src/sharingTariff.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { LANGUAGES } from '../../messages/generated/languages.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { importStatement } from '../src/bank/importStatement.js';
import { listCaveats } from '../src/billing/caveats.js';
import { bankRoutes } from '../src/console/routes/bank.js';
import { previewBilling } from '../src/billing/runs.js';
import { findToday, writeCommunity } from '../src/register/community.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import type { OperatorContext } from '../src/console/route.js';
import { reportsRoutes } from '../src/console/routes/reports.js';
import { listDocuments } from '../src/invoices/documents.js';
import { settleItem } from '../src/ledger/post.js';
import { eraseMember } from '../src/office/erase.js';
import { openRegister } from '../src/office/openRegister.js';
import type { Register } from '../src/register/database.js';
import { exportMemberList } from '../src/office/exportList.js';
import { mergeMembers } from '../src/importing/importMembers.js';
import { readMemberList } from '../src/importing/memberList.js';
import { DETAIL_NAMES, findMember, listMembers } from '../src/register/members.js';
import { listPoints, savePoint } from '../src/register/points.js';
import { writeRetention } from '../src/register/settings.js';
import { listMonths } from '../src/reports/energy.js';
import { createReport, type Report } from '../src/reports/report.js';
import { findSupplier, saveSupplier } from '../src/sharing/invoices.js';
import { dropChecksums } from '../src/register/checksums.js';
import { createDay, MARKUP, startCommunity } from './billedCommunity.js';
import { MockBank } from './mockBank.js';
import { COMMUNITY } from './printables.js';
import { PrepaidSite } from './prepaidSite.js';
import { openClient } from '../../operator/src/connection/client.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';

const YEAR = { from: '2025-01-01', to: '2025-12-31' };
const KWH = 1_000_000;
const [ROOF, FLAT, SHOP] = [1, 2, 3];

const report = (register: Register, from = YEAR.from, to = YEAR.to): Report =>
  createReport(register, { firstDay: parseDay(from), lastDay: parseDay(to), by: 'delivery' });

/** Two runs: the last two days of March, and the first two of April. */
async function startBilled(t: TestContext) {
  const started = await startCommunity(t);
  const { community, office } = started;
  const context = office as OperatorContext;
  await reportsRoutes.reports_setSupplier.run(context as never, { buy: 30_000n, sell: 5000n });
  community.import(
    ...['03-30', '03-31', '04-01', '04-02'].flatMap((day) => createDay(`2025-${day}`)),
  );
  await community.close('2025-03-31');
  await community.close('2025-04-02');
  return { ...started, context };
}

const correctFlat = (day: string, kwh: string) =>
  createDay(day, kwh).map((rows) => ({ ...rows, version: '2025-07-01T00:00:00Z' }));

function assertEqualsDocuments(register: Register): void {
  const { energy, members, money } = report(register);
  const all = listDocuments(register, { includesHeld: true });
  const addLines = (side: string, field: 'microUnits' | 'netCents', member?: number): bigint =>
    sumOf(
      all
        .filter((one) => one.document.side === side && one.member === (member ?? one.member))
        .flatMap(({ document }) =>
          document.lines.flatMap((line) => (line.unit === 'kWh' ? line[field] : [])),
        ),
    );
  assert.deepEqual(
    [
      BigInt(energy.total.bought),
      BigInt(energy.total.sold),
      money.salesCents,
      -money.purchasesCents,
    ],
    [
      addLines('charges', 'microUnits'),
      addLines('credits', 'microUnits'),
      addLines('charges', 'netCents'),
      addLines('credits', 'netCents'),
    ],
  );
  for (const { id, bought } of members.filter((row) => row.id !== 0))
    assert.equal(BigInt(bought), addLines('charges', 'microUnits', id));
  const add = (field: 'netCents' | 'grossCents') =>
    sumOf(all.map(({ document }) => document[field]));
  assert.equal(money.resultCents, add('netCents'));
  assert.equal(sumOf(members.map(({ grossCents }) => grossCents)), add('grossCents'));
  const vat = money.vat.map(({ side, vatCents }) => (side === 'charges' ? vatCents : -vatCents));
  assert.equal(sumOf(vat), add('grossCents') - add('netCents'));
}

function assertFirstRuns(register: Register): void {
  const first = report(register);
  assert.deepEqual(first.energy.total, {
    used: 80 * KWH,
    generated: 40 * KWH,
    bought: 40 * KWH,
    sold: 40 * KWH,
  });
  assert.deepEqual(
    first.energy.months.map(({ date, bought }) => [date, bought]),
    [
      ['2025-03-01', 20 * KWH],
      ['2025-04-01', 20 * KWH],
    ],
  );
  assert.deepEqual(
    [first.money.salesCents, first.money.purchasesCents, first.money.marginCents],
    [800n, 400n, 400n],
  );
  // Clocks go forward on 30 March, so that day's thirteenth interval begins at 13:00.
  const used = first.typicalDay.hours.flatMap((hour, i) => (hour.used > 0 ? [[i, hour.used]] : []));
  assert.deepEqual(used, [
    [12, 15 * KWH],
    [13, 5 * KWH],
  ]);
  const stated = listDocuments(register).map(({ document }) => document.savingCents ?? 0n);
  assert.deepEqual([first.energy.savingCents, first.energy.saverCount], [sumOf(stated), 3]);
  assert.equal(report(register, '2025-03-31', '2025-04-01').energy.total.bought, 20 * KWH);
  assert.equal(report(register, '2025-04-02', '2025-04-02').energy.total.bought, 10 * KWH);
  assert.equal(report(register, '2025-02-15', '2025-04-01').energy.total.bought, 30 * KWH);
}

test('a report has the sums of the documents, whatever happens to them', async (t) => {
  const { community, register, office } = await startBilled(t);
  assertFirstRuns(register);
  assertEqualsDocuments(register);

  community.import(...correctFlat('2025-03-31', '30'), ...createDay('2025-04-03'));
  await community.close('2025-04-03');
  assert.equal(report(register, '2025-03-01', '2025-03-31').members[1]?.bought, 12.5 * KWH);
  assertEqualsDocuments(register);

  community.import(...correctFlat('2025-04-01', '0'));
  const number = listDocuments(register, { member: FLAT, run: 2 })[0]?.document.number;
  await reissueDocuments(office, { number, reason: 'a wrong value' });
  assert.equal(report(register, '2025-04-01', '2025-04-01').members[1]?.bought, 0);
  assertEqualsDocuments(register);

  community.import(...createDay('2025-04-04'));
  await community.close('2025-04-04');
  assertEqualsDocuments(register);
  const before = report(register);
  eraseMember(register, findMember(register, SHOP) ?? assert.fail(), true);
  assert.deepEqual(
    report(register).members.map(({ id }) => id),
    [ROOF, FLAT, 0],
  );
  assert.deepEqual(report(register).energy.months, before.energy.months);
  community.import(
    ...correctFlat('2025-04-04', '2').slice(0, 3),
    ...createDay('2025-04-05').slice(0, 3),
  );
  await community.close('2025-04-05');
  assertEqualsDocuments(register);

  const kept = report(register);
  register.transact(() => register.run('UPDATE sources SET importedMs = 0'));
  writeRetention(register, { valueMonths: 1, invoiceYears: 10 });
  assert.equal(register.get('SELECT 1 FROM run_points'), undefined);
  assert.deepEqual(report(register), kept);
  const march = { firstDay: parseDay('2025-03-31'), lastDay: parseDay('2025-03-31') };
  // The erased shop bought 5 and 2.5 kWh on its two days of March, which now count alike.
  assert.deepEqual(
    [listMonths(register, march, FLAT), listMonths(register, march)[0]?.bought],
    [[], (7.5 + 3.75) * KWH],
  );
});

test('the open items are those of the last day', async (t) => {
  const { dir } = (await startBilled(t)).register;
  const register = openRegister(dir, { now: () => Date.parse('2026-01-21') });
  t.after(() => register.close());
  const { number: item, dueCents: cents } =
    listDocuments(register, { member: FLAT })[0]?.document ?? assert.fail();
  const day = parseDay('2026-01-20');
  settleItem(register, { item, cents, day, from: 'cash', kind: 'cash', source: 'hand 1' });
  const [none, unpaid, paid] = ['14', '19', '20'].map((last) =>
    createReport(register, { firstDay: 0, lastDay: parseDay(`2026-01-${last}`), by: 'booking' }),
  );
  assert.deepEqual(none?.openItems, []);
  assert.ok(unpaid?.openItems.some((one) => one.item === item && one.name === 'Member 2'));
  assert.deepEqual(
    [paid?.balances.receivable, paid?.balances.cash],
    [(unpaid?.balances.receivable ?? 0n) - cents, cents],
  );
});

test('a register without sums gets them from its runs, with those of erased members', async (t) => {
  const { community, register } = await startBilled(t);
  const absent = createDay('2025-04-04').map((rows) =>
    rows.point === 'shopC' ? { ...rows, kwh: { 12: '0' } } : rows,
  );
  community.import(...createDay('2025-04-03', '30'), ...absent);
  await community.close('2025-04-04');
  eraseMember(register, findMember(register, SHOP) ?? assert.fail(), true);
  const listErasedDays = (from: Register): number[][] =>
    from
      .all<{ used: number; bought: number }>(
        'SELECT used, bought FROM energy_days WHERE member = 0 AND day > ? ORDER BY day',
        parseDay('2025-04-02'),
      )
      .map(({ used, bought }) => [used / KWH, bought / KWH]);
  // The shop used 10 kWh on one day of the run and nothing on the other, which must not show.
  const even = [
    [5, 1.25],
    [5, 1.25],
  ];
  assert.deepEqual(listErasedDays(register), even);
  const before = report(register);
  dropChecksums(register);
  register.exec(`DROP TRIGGER document_has_amounts; DROP TABLE document_amounts;
    DROP TABLE energy_days; DROP TABLE energy_months; DROP TABLE energy_hours;
    DELETE FROM migrations WHERE name IN ('energy', 'earlierEnergy')`);
  const upgraded = openRegister(register.dir, { skipsUpkeep: true });
  const [after, days] = [report(upgraded), listErasedDays(upgraded)];
  upgraded.close();
  assert.deepEqual(days, even);
  assert.deepEqual(after, before);
});

const readPdf = async (bytes: Uint8Array): Promise<string> =>
  (await extractText(await getDocumentProxy(new Uint8Array(bytes)), { mergePages: true })).text;

test("the annual report names nobody; a statement is in its member's language", async (t) => {
  const { context, edit } = await startBilled(t);
  const expected = {
    en: /Annual report 2025.*40\.0 kWh/s,
    de: /Jahresbericht 2025.*40,0 kWh/s,
    zh: /年度报告.*40\.0 kWh/s,
  };
  for (const [i, language] of LANGUAGES.entries()) {
    edit(i + 1, { language });
    const wish = { ...YEAR, by: 'delivery', language } as const;
    const text = await readPdf(
      (await reportsRoutes.reports_annual.run(context as never, wish)).bytes,
    );
    assert.match(text, expected[language]);
    assert.match(text, /8[.,]00.*4[.,]00.*20.%/s);
    assert.doesNotMatch(text, /Member \d/);
  }
  const { path } = await reportsRoutes.reports_statements.run(context as never, YEAR);
  const files = Object.values(unzipSync(readFileSync(path)));
  assert.equal(files.length, 3);
  const titles = { en: 'Annual statement 2025', de: 'Jahresübersicht 2025', zh: '年度汇总单' };
  for (const [i, language] of LANGUAGES.entries()) {
    const text = await readPdf(files[i] as Uint8Array);
    assert.ok(text.includes(titles[language]), language);
    assert.deepEqual(text.match(/Member \d/g), [`Member ${i + 1}`]);
    for (const { document } of listDocuments(context.register, { member: i + 1 }))
      assert.ok(text.includes(document.number));
  }
  const backwards = { from: YEAR.to, to: YEAR.from };
  await assert.rejects(
    async () => reportsRoutes.reports_statements.run(context as never, backwards),
    { code: 'USAGE' },
  );
});

test('every report and export names a missing bank statement, until it is read', async (t) => {
  const { office } = await startBilled(t);
  const { register } = office;
  const bank = new MockBank(COMMUNITY.iban, '2025-04-01', 29_479n);
  const [first = '', second = '', third = ''] = [100n, 1200n, 100n].map((cents, i) => {
    bank.today = `2025-04-0${i + 1}`;
    bank.book({ cents });
    return bank.writeStatement();
  });
  const read = (xml: string): void => {
    const file = join(register.dir, 'statement.xml');
    writeFileSync(file, xml);
    importStatement(register, { file, currency: 'EUR', homes: new Map(), isOwnAccount: true });
  };
  for (const xml of [first, third]) read(xml);
  const wish = { ...YEAR, by: 'delivery', language: 'en', member: FLAT, format: 'csv' } as const;
  const print = async (name: 'reports_annual' | 'reports_statement', acceptsObstacles = false) =>
    readPdf((await reportsRoutes[name].run(office as never, { ...wish, acceptsObstacles })).bytes);
  const exportJournal = async (): Promise<string> =>
    String((await bankRoutes.bank_journal.run(office as never, wish)).bytes);
  const gap = /is missing between 1 April 2025 and 3 April 2025/;
  const balances = /308\.79.*296\.79.*12\.00/s;
  await assert.rejects(print('reports_annual'), { code: 'NOT_READY' });
  const { caveats } = await reportsRoutes.reports_get.run(office as never, wish);
  for (const text of [await print('reports_annual', true), await exportJournal(), caveats.join()])
    for (const pattern of [gap, balances, /after 2 April 2025 are not billed/])
      assert.match(text, pattern);
  const letter = await print('reports_statement', true);
  assert.match(letter, gap);
  assert.doesNotMatch(letter, /308\.79/);
  const march = { firstDay: parseDay('2025-03-01'), lastDay: parseDay('2025-03-31') };
  assert.deepEqual(await listCaveats(office, march), []);

  read(second);
  assert.doesNotMatch(await print('reports_annual'), gap);
  const today = findToday(register);
  const { balanceDate } = createReport(register, { ...march, lastDay: today + 9, by: 'booking' });
  assert.equal(parseDay(balanceDate), today);
});

test('the figures of a report need no node, and say what was not checked', async (t) => {
  const { register } = (await startBilled(t)).office;
  const office = {
    register,
    client: openClient({ rpc: `http://127.0.0.1:${await reservePort()}` }),
  };
  const wish = { ...YEAR, by: 'delivery', language: 'en' } as const;
  const { caveats } = await reportsRoutes.reports_get.run(office as never, wish);
  assert.match(caveats.join(), /did not answer/);
});

test('treasurer-liable-without-vat: the preview and a member list ask about VAT', async (t) => {
  const tariff = 'from = 2025-01-01\n[[group]]\nname = "standard"\nbuy = "0.20"\nsell = "0.10"\n';
  const { community, register, office, edit } = await startCommunity(t, { tariff });
  community.import(...createDay('2025-03-30'));
  const ask = async () => (await previewBilling(office, { to: '2025-03-30' })).vatQuestions;
  assert.deepEqual(await ask(), { asksSmallBusiness: true, untaxedProducers: [] });
  edit(ROOF, { vat: 'liable' });
  writeCommunity(register, { isSmallBusiness: false });
  assert.deepEqual(await ask(), { asksSmallBusiness: false, untaxedProducers: ['Member 1'] });

  const rows =
    'Name;VAT ID;VAT status\nSample Ltd;ATU12345675;\nShop Ltd;ATU12345676;liable\nAnna;;';
  const list = readMemberList(community.write(rows));
  const merge = () => register.transact(() => mergeMembers(register, list));
  const { questions, warnings } = merge();
  assert.deepEqual([questions.length, warnings], [1, []]);
  assert.match(
    questions.map(formatEnglish).join(),
    /Sample Ltd has a VAT number but no VAT status/,
  );
  assert.deepEqual(merge().questions, []);
});

test('the exported member list is imported again without a change or a loss', async (t) => {
  const { community, register, edit } = await startCommunity(t);
  const bank = { iban: 'AT611904300234573201', mandate: 'M-1', mandateDate: '2025-01-02' };
  edit(ROOF, { name: `=1+1; -2 ${MARKUP}`, address: 'Road 1\n1010 Town', vat: 'reverse-charge' });
  edit(FLAT, {
    ...bank,
    mail: 'flat@example.org',
    vatId: 'ATU1',
    group: 'standard',
    language: 'zh',
  });
  const held = { firstDay: parseDay('2025-02-01'), lastDay: parseDay('2025-03-04'), rank: 2 };
  const parts = { factorPpm: 333_333n, fractionPpm: 5000n };
  register.transact(() =>
    savePoint(register, { id: '00123', direction: 'consumption', member: SHOP, ...held, ...parts }),
  );
  const describe = (of: Register) => [
    listMembers(of).map((member) => DETAIL_NAMES.map((name) => member[name])),
    listPoints(of).map(({ row: _, ...point }) => point),
  ];
  for (const language of LANGUAGES) {
    const list = readMemberList(community.write(exportMemberList(register, language)));
    const again = register.rehearse(() => mergeMembers(register, list));
    assert.deepEqual([again.errors, again.warnings], [[], []]);
    assert.deepEqual(
      again.members.map(({ status }) => status),
      ['unchanged', 'unchanged', 'unchanged'],
    );
    const other = openRegister(community.node.file(language), { create: true });
    other.transact(() => mergeMembers(other, list));
    const copied = describe(other);
    other.close();
    assert.deepEqual(copied, describe(register));
  }
});

test('a prepaid community sees its market, a typical day and its annual report', async (t) => {
  const site = await PrepaidSite.start({ day: '2026-03-01' });
  t.after(() => site.stop());
  for (let n = 1; n <= 6; n++) {
    const id = await site.addHome(`Home ${n}`);
    await site.call('members_topUp', { id, amount: '50', reference: String(n).repeat(32) });
  }
  // From 12:00 to 13:00, three roofs feed in 1 kWh each, and three homes use 400 Wh as always.
  const isNoon = (endMs: number): boolean => new Date(endMs).getUTCHours() === 13;
  site.passPeriods(51, (id, endMs) =>
    id > 3 ? { importWh: 400n } : { exportWh: isNoon(endMs) ? 1000n : 0n },
  );
  await site.call('billing_close', { to: '2026-03-02' });
  const span = { from: '2026-01-01', to: '2026-12-31' };
  const { energy, typicalDay } = await site.call('reports_get', span);
  assert.deepEqual([energy.total.generated, energy.total.bought], [6 * KWH, 2_400_000]);
  const night = { used: 1_200_000, generated: 0, bought: 0, sold: 0 };
  const noon = { used: 1_200_000, generated: 3 * KWH, bought: 1_200_000, sold: 1_200_000 };
  assert.deepEqual(typicalDay.hours.slice(11, 14), [night, noon, night]);
  const [history] = await site.call('reports_market', { days: 7 });
  assert.deepEqual(
    history?.prices.energies.filter((wh) => wh !== '0'),
    ['1200', '1200'],
  );
  const { bytes } = await site.call('reports_annual', { ...span, language: 'en' });
  assert.match(await readPdf(bytes), /Annual report 2026.*6\.0 kWh.*2\.4 kWh.*A typical day/s);
});

test("a mistyped usual supplier's price is replaced, and a member's own price stays", async (t) => {
  const { register } = (await startCommunity(t)).office;
  const enter = (buy: bigint) =>
    reportsRoutes.reports_setSupplier.run({ register } as never, { buy, sell: 0n });
  await enter(3_000_000n);
  saveSupplier(register, 2, { buy: createFlatPrice(25_000n), sell: createFlatPrice(0n) });
  await enter(30_000n);
  assert.deepEqual(
    [1, 2].map((member) => findSupplier(register, member)?.buy[0]?.base),
    [30_000n, 25_000n],
  );
});
