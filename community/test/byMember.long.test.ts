// Billing by member: one letter, one balance and one bank transaction.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { addFeeLines, removeFeeLines } from '../../bills/src/document/feeLines.js';
import { mailServer } from '../../home/test/alertServers.js';
import { ROUTES } from '../src/console/routeTable.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { listOrders } from '../src/bank/orders.js';
import { listDocuments, findDocument } from '../src/invoices/documents.js';
import { startCommunity } from './billedCommunity.js';
import { createIban } from './bankAccount.js';
import { readMail } from './readLetters.js';
import type { Route } from '../src/console/route.js';
import { addsUp, hasRightVat } from '../../bills/src/document/compare.js';
import { auditCommunity } from '../src/billing/audit.js';
import { confirmBatch } from '../src/bank/batches.js';
import { countTroubledMails } from '../src/invoices/overview.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { findMember } from '../src/register/members.js';
import { findToday, writeCommunity } from '../src/register/community.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { listBalances } from '../src/ledger/report.js';
import { listMemberPoints } from '../src/register/points.js';
import { listUnsent } from '../src/mail/unsent.js';
import { markOrder } from '../src/bank/orderMarks.js';
import { openPrinter } from '../src/billing/printable.js';
import { printDocument } from '../src/billing/write.js';
import { publishTariff } from '../src/sharing/publishPrices.js';
import { readOwnBalance } from '../src/memberPage/balance.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { recordRestore } from '../src/invoices/runTable.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import { releaseHeld } from '../src/invoices/held.js';
import { resendDocument, sendRun } from '../src/mail/send.js';
import { sealDocuments } from '../src/billing/seals.js';
import { summariseBank } from '../src/bank/summary.js';
import { verifyPdf } from '../src/invoicePdf/redraw.js';
import { readSharingCoverage } from '../src/memberData/sharingEnergy.js';

const writeTariff = (buy: string, sell: string) =>
  `from = 2025-01-01\nvat = "20"\n[[group]]\nname = "standard"\nbuy = "${buy}"\nsell = "${sell}"\n`;

/** Six consume, two also produce, one only produces, and the last has no meter. */
const MEMBERS = [
  ['1C'],
  ['2C'],
  ['3C'],
  ['4C'],
  ['5C'],
  ['6C'],
  ['7C', '7G'],
  ['8C', '8G'],
  ['9G'],
  [],
];
const KWH: Record<string, string> = { '6C': '0.01', '7G': '300', '8G': '100', '9G': '300' };
const WRONG_PRICE = { run: 1, reason: 'Wrong price' };

/** The members 3 and 10 have no mandate. */
async function start(t: TestContext, hasFee = true) {
  const tariff = writeTariff('0.21', '0.21');
  const { community, register, office, edit } = await startCommunity(t, {
    members: MEMBERS,
    tariff,
    currency: 'EUR',
  });
  const call = async (name: keyof typeof ROUTES, params: object) => {
    const route: Route = ROUTES[name];
    await route.run(office as never, route.params.parse(params));
  };
  writeCommunity(register, { creditorId: 'DE98ZZZ09999999999' });
  for (let id = 1; id <= MEMBERS.length; id++) {
    const mandate = [3, 10].includes(id) ? {} : { mandate: `M-${id}`, mandateDate: '2025-01-01' };
    edit(id, { mail: `m${id}@example.org`, iban: createIban(id), ...mandate });
  }
  if (hasFee)
    await call('fees_save', { name: 'Dues', amount: '12.00', per: 'year', from: '2025-01-01' });
  const server = await mailServer({ authOptional: true, disableReverseLookup: true });
  t.after(() => server.stop());
  const port = Number(server.address.split(':')[1]);
  await call('mail_setSettings', {
    host: '127.0.0.1',
    port,
    security: 'none',
    from: 'office@example.org',
  });
  const member = (id: number) => findMember(register, id) ?? assert.fail();
  return {
    community,
    register,
    office,
    edit,
    call,
    close(day = '2025-01-01') {
      community.import(
        ...MEMBERS.flat().map((point) => ({ day, point, kwh: { 12: KWH[point] ?? '100' } })),
      );
      return community.close(day);
    },
    async send() {
      releaseHeld(register);
      await sendRun(office, { run: 1 });
      const mails = await Promise.all(server.got.splice(0).map(readMail));
      return new Map(mails.map(({ to, text }) => [Number(/m(\d+)@/.exec(`${to}`)?.[1]), text]));
    },
    collect() {
      const files = [createDebitFile(register), createPayoutFile(register)];
      for (const { id } of files) confirmBatch(register, id, true);
      return files.flatMap(({ id }) => listOrders(register, 'batch = ?', id));
    },
    correctPrices: (buy: string, sell: string) =>
      publishTariff(
        register,
        community.actor,
        readTariffFile(community.write(writeTariff(buy, sell), 'toml')),
      ),
    readBalance: (id: number) => readOwnBalance({ ...office, member: member(id) }),
    read: (number: string) => findDocument(register, number) ?? assert.fail(number),
  };
}

test('ten members with a yearly fee get ten mails, and one bank transaction each', async (t) => {
  const { register, office, community, call, close, send, collect, read } = await start(t);
  const [point] = listMemberPoints(register, 1);
  await call('members_save', {
    id: 1,
    points: [
      {
        row: point?.row,
        id: '1C',
        direction: 'consumption',
        from: '',
        to: '',
        factor: '',
        fraction: '',
        rank: '',
        name: 'Heat pump',
      },
    ],
  });
  assert.equal(readSharingCoverage(register, 1).meters[0]?.name, 'Heat pump');
  await call('mail_setTexts', { language: 'en', opening: 'Hello {name}!' });
  await assert.rejects(call('mail_setTexts', { language: 'en', subject: '{Name}' }), {
    code: 'USAGE',
  });
  await close();
  assert.equal(listDocuments(register).length, 13);
  releaseHeld(register);
  assert.equal(listUnsent(register).length, 10);
  const mails = await send();
  assert.equal(mails.size, 10);
  assert.match(
    mails.get(1) ?? '',
    /Hello Member 1!\s+You used 100\.0 kWh.*We will collect 37\.20/s,
  );
  assert.deepEqual(
    collect()
      .map(({ member }) => member)
      .sort(),
    [1, 2, 4, 5, 6, 7, 8, 9],
  );
  assert.match(read('1-0001').document.lines[0]?.text ?? '', /Heat pump/);

  await sealDocuments(office);
  const { view } = community.node;
  const { bytes } = await printDocument(await openPrinter(office, 1), read('1-0001'));
  const checked = await verifyPdf(bytes, knownGenesis(view.genesis, view.tip().timeMs));
  assert.ok(typeof checked !== 'string');
  assert.deepEqual([checked.faults, checked.unchecked.map(({ reason }) => reason)], [[], []]);
  assert.deepEqual((await auditCommunity(office)).faults, []);
});

test('fees add their own VAT to an invoice, and can hide no other amount', async (t) => {
  const { close, read } = await start(t, false);
  await close();
  const { document } = read('1-0001');
  for (const vatPpm of [0n, 100_000n, 200_000n])
    for (const netCents of [1n, 333n, -502n]) {
      const fee = {
        text: 'Fee',
        detail: '',
        microUnits: 1_000_000n,
        unit: 'piece',
        netCents,
        vatPpm,
      } as const;
      const whole = addFeeLines(document, [fee]);
      assert.ok(addsUp(whole) && hasRightVat(whole));
      assert.deepEqual(removeFeeLines(whole), document);
      const vat = whole.vat.map((one) =>
        one.ratePpm === vatPpm ? { ...one, vatCents: one.vatCents + 1n } : one,
      );
      const forged = {
        ...whole,
        vat,
        grossCents: whole.grossCents + 1n,
        dueCents: whole.dueCents + 1n,
      };
      assert.ok(!addsUp(forged) || removeFeeLines(forged).grossCents !== document.grossCents);
    }
});

test('an invoice for 0.00 is sent only on request, also after a restore', async (t) => {
  const { register, office, close, send } = await start(t, false);
  await close();
  assert.equal((await send()).has(6), false);
  recordRestore(register);
  assert.deepEqual([listUnsent(register), countTroubledMails(register)], [[], 0]);
  assert.equal((await resendDocument(office, '1-0006')).mailed, 1);
});

test('a corrected price reissues only the documents that it touches', async (t) => {
  const { office, edit, close, correctPrices } = await start(t);
  await close();
  const reissue = async (more = {}) =>
    (await reissueDocuments(office, { ...WRONG_PRICE, ...more })).cancelled;
  assert.deepEqual(await reissue(), []);
  await correctPrices('0.21', '0.10');
  assert.deepEqual(await reissue(), ['1-0007', '1-0007-C', '1-0008', '1-0008-C', '1-0009']);
  edit(10, { address: 'New Street 2' });
  assert.deepEqual(await reissue(), ['1-0011']);
  assert.equal((await reissue({ includesUnchanged: true, dryRun: true })).length, 13);
  const next = await close('2025-01-02');
  assert.deepEqual(
    [next.invoices.filter(({ kind }) => kind !== 'invoice'), next.fees],
    [[], undefined],
  );
});

test('after a reissue each member has one balance, announced and collected as one', async (t) => {
  const { register, office, close, send, collect, correctPrices, readBalance } = await start(t);
  await close();
  await send();
  collect();
  await correctPrices('0.12', '0.02');
  await reissueDocuments(office, WRONG_PRICE);
  const mails = await send();
  // 63.00 for the energy that member 7 sold falls to 6.00, and 25.20 for what they bought to 14.40.
  assert.deepEqual(mails.get(7)?.match(/collect \S+/g), ['collect 46.20']);
  assert.deepEqual(mails.get(9)?.match(/collect \S+/g), ['collect 57.00']);
  assert.deepEqual(
    [readBalance(7).parts[0]?.cents, readBalance(3).transfer?.cents],
    [4620n, 2640n],
  );
  const owed = listBalances(register, findToday(register)).find(
    ({ account }) => account === 'receivable',
  );
  assert.equal(summariseBank(register).receivable.cents, owed?.cents);

  const listOpen = () =>
    listOpenItems(register).flatMap(({ member, number, cents }) =>
      member === 7 ? `${number} ${cents}` : [],
    );
  const before = listOpen();
  const [order = assert.fail(), other] = collect().filter(({ member }) => member === 7);
  assert.deepEqual([before.length, order.cents, other, listOpen()], [2, 4620n, undefined, []]);
  markOrder(register, { endToEndId: order.endToEndId, isReturned: true, code: 'AM04' });
  assert.deepEqual(
    [listOpen(), readBalance(7).hasReturn, readBalance(7).undated],
    [before, true, ['debit']],
  );
  assert.deepEqual(summariseBank(register).returned, { count: 1, cents: 4620n });
});

test('a reissue keeps the transfer that a reminder has asked for', async (t) => {
  const { register, office, call, close, send, collect, read } = await start(t);
  await close();
  await send();
  collect();
  markOrder(register, { endToEndId: '1-0001.1', isReturned: true, code: 'AM04' });
  await call('reminders_print', { member: 1, acceptsObstacles: true });
  const { documents } = await reissueDocuments(office, { number: '1-0001', reason: 'Mistake' });
  releaseHeld(register);
  assert.equal(read(documents[1] ?? '').document.payment.means, 'transfer');
});

test('a debt that a new self-billing note settles is not shown as arrears', async (t) => {
  const { call, close, collect, read } = await start(t);
  await close();
  collect();
  await call('fees_addLine', { member: 9, text: 'Key', amount: '5.00', isImmediate: true });
  await close('2025-01-02');
  const { arrearsCents, payment } = read('2-0009').document;
  assert.deepEqual([arrearsCents, payment.offsetCents], [0n, -500n]);
});

test('a mail names the sum that one debit takes with the invoices of other runs', async (t) => {
  const { office, close, send, collect, correctPrices } = await start(t, false);
  await close();
  assert.match((await send()).get(1) ?? '', /collect 25\.20/);
  await close('2025-01-02');
  await correctPrices('0.10', '0.21');
  await reissueDocuments(office, WRONG_PRICE);
  assert.match(
    (await send()).get(1) ?? '',
    /difference is 13\.20.*your balance is 37\.20.*collect 37\.20/s,
  );
  await sendRun(office, { run: 2 });
  assert.equal(collect().find(({ member }) => member === 1)?.cents, 3720n);
});
