// What letters, mails and the member's page say, compared with what the bank then does.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Printable } from '../../bills/src/document/model.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { FLAT_TARIFF } from '../../cli/test/sharingCommunity.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { importStatement } from '../src/bank/importStatement.js';
import { listDebitedWithoutMandate } from '../src/bank/orderMarks.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { openPrinter } from '../src/billing/printable.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import { previewBilling } from '../src/billing/runs.js';
import { verifyPdf } from '../src/invoicePdf/redraw.js';
import { renderPdf } from '../src/invoicePdf/render.js';
import { findDocument, listDocuments } from '../src/invoices/documents.js';
import { findLetter } from '../src/invoices/letterTables.js';
import { sealDocuments } from '../src/billing/seals.js';
import { writeTaggedJson } from '../../rpc/src/protocol/taggedJson.js';
import type { Letter } from '../../bills/src/document/letter.js';
import { listNoticeRows, sendNotices } from '../src/mail/notices.js';
import { resendDocument } from '../src/mail/send.js';
import { readOwnBalance } from '../src/memberPage/balance.js';
import { writeCommunity } from '../src/register/community.js';
import { findMember } from '../src/register/members.js';
import { publishTariff } from '../src/sharing/publishPrices.js';
import { createIban } from './bankAccount.js';
import { startCommunity } from './billedCommunity.js';
import { releaseHeld } from '../src/invoices/held.js';
import { openPlans } from '../src/letters/plans.js';
import { composeLetter } from '../src/mail/letter.js';
import { openMailbox } from './mailbox.js';
import { MockBank } from './mockBank.js';
import { readAccount, readAnnouncements } from './readLetters.js';

const [ANNA, BEN, CLARA, ROOF] = [1, 2, 3, 4];
const POINTS = ['annaC', 'benC', 'claraC', 'roofG'];
const IBAN = 'AT611904300234573201';

const listSaid = (text = '') =>
  readAnnouncements(text).map(({ kind, cents, date }) => `${kind} ${cents} ${date}`.trim());

/** Anna and Ben owe 8.00 and have mandates. Clara owes 4.00 and has no IBAN. Roof gets 10.00. */
async function start(t: TestContext) {
  const members = POINTS.map((point) => [point]);
  const made = await startCommunity(t, { members, tariff: FLAT_TARIFF, currency: 'EUR' });
  const { community, register, office, edit } = made;
  const bank = new MockBank(IBAN, '', 0n);
  const goTo = (date: string) => {
    Object.assign(register, { now: () => Date.parse(`${date}T10:00Z`) });
    bank.today = date;
  };
  goTo('2025-12-03');
  writeCommunity(register, { creditorId: 'AT61ZZZ01234567890', isSmallBusiness: true });
  for (const id of [ANNA, BEN, CLARA, ROOF]) {
    const mandate = id <= BEN && { mandate: `M-${id}`, mandateDate: '2025-01-01' };
    edit(id, { mail: `m${id}@example.org`, iban: id === CLARA ? '' : createIban(id), ...mandate });
  }
  const { receive, send } = await openMailbox(t, office);
  const deliver = (day: string, kwh: readonly number[], version?: string) =>
    community.import(
      ...POINTS.map((point, i) => ({
        day,
        point,
        kwh: { 12: `${kwh[i]}` },
        ...(version && { version }),
      })),
    );
  deliver('2025-11-30', [40, 40, 20, 100]);
  await community.close('2025-11-30');
  return {
    ...made,
    bank,
    goTo,
    deliver,
    send,
    receive,
    read() {
      const file = community.write(bank.writeStatement(), 'xml');
      importStatement(register, { file, currency: 'EUR', homes: new Map() });
    },
    setPrice: (buy: string) =>
      publishTariff(
        register,
        community.actor,
        readTariffFile(community.write(FLAT_TARIFF.replace('0.20', buy), 'toml')),
      ),
    readPage: (id: number) =>
      readOwnBalance({ ...office, member: findMember(register, id) ?? assert.fail() }),
  };
}

test('after a reissue the letter names the debit that is on its way, and the refund', async (t) => {
  const { register, office, bank, goTo, send, setPrice, read, readPage } = await start(t);
  const first = await (await send(1))(ANNA);
  assert.match(first.text, /You used 40\.0 kWh from the community/);
  assert.deepEqual([listSaid(first.text), listSaid(first.page)].flat(), [
    'debit 800 2025-12-17',
    'debit 800 2025-12-17',
  ]);
  assert.match(first.page, /Exempt from VAT under the scheme for small businesses/);
  assert.deepEqual(readPage(ANNA).undated, []);
  const file = createDebitFile(register);
  bank.submit(file.xml);
  goTo('2025-12-07');
  await setPrice('0.12');
  const wish = { run: 1, reason: 'Wrong price' };
  const asked = await reissueDocuments(office, { ...wish, dryRun: true });
  assert.deepEqual(
    asked.waitingFiles.map(({ id }) => id),
    [file.id],
  );

  await reissueDocuments(office, wish);
  const { subject, text, page, pdfs } = await (await send(1))(ANNA);
  assert.equal(subject, `${first.subject} (corrected)`);
  const said = ['orderedDebit 800 2025-12-17', 'refund -320'];
  assert.deepEqual([listSaid(text), listSaid(page), pdfs.length], [said, said, 1]);
  assert.match(page, /You receive 3\.20.*Cancellation 1-0005.*Cancels 1-0001/);
  assert.deepEqual(readAccount(page), { rows: [800n, 480n, -800n], balanceCents: 480n });
  goTo('2025-12-17');
  bank.execute();
  read();
  const refund = bank
    .submit(createPayoutFile(register).xml)
    .find(({ iban }) => iban === createIban(ANNA));
  assert.equal(refund?.cents, -320n);
  assert.deepEqual(listSaid(listNoticeRows(register)[0]?.text), ['orderedPayout -320 2025-12-17']);
});

test('a mail says that the plan has changed if it carries only the older account', async (t) => {
  const { register, office, setPrice } = await start(t);
  await setPrice('0.12');
  await reissueDocuments(office, { run: 1, reason: 'Wrong price' });
  await sealDocuments(office);
  releaseHeld(register);
  const { load } = await openPrinter(office, 1);
  const [original, cancellation] = listDocuments(register, { member: ANNA });
  const pages = [await load(original ?? assert.fail()), await load(cancellation ?? assert.fail())];
  const member = findMember(register, ANNA) ?? assert.fail();
  const plan = openPlans(register)(ANNA);
  const { text } = composeLetter(register, { member, pages, plan, link: undefined });
  assert.match(text, /has changed since the attachment/);
  assert.deepEqual(listSaid(text), ['debit 480 2025-12-17']);
});

test('a letter that is mailed again says that its transfer may have been made', async (t) => {
  const { register, office, send, receive } = await start(t);
  assert.deepEqual(listSaid((await (await send(1))(CLARA)).text), ['transfer 400 2025-12-17']);
  await resendDocument(
    office,
    listDocuments(register, { member: CLARA })[0]?.document.number ?? '',
  );
  const { text } = (await receive()).get(CLARA) ?? assert.fail();
  assert.deepEqual(listSaid(text), ['requested 400 2025-12-17']);
  assert.doesNotMatch(text, /has changed/);
});

test('a reissue that stops the waiting file announces the new debit alone', async (t) => {
  const { register, office, goTo, send, setPrice } = await start(t);
  await send(1);
  const { id } = createDebitFile(register);
  goTo('2025-12-08');
  await setPrice('0.12');
  await reissueDocuments(office, { run: 1, reason: 'Wrong price', stoppedFiles: [id] });
  const { text, page } = await (await send(1))(ANNA);
  assert.deepEqual(listSaid(page), ['debit 480 2025-12-22']);
  assert.match(text, /replaces the debit that we had announced for 17 December 2025 \(8\.00/);
  const { cents, date } = createDebitFile(register);
  assert.deepEqual([cents, date, listNoticeRows(register)], [960n, '2025-12-22', []]);
});

test('nothing is asked for again until a statement shows that it is unpaid', async (t) => {
  const { community, register, office, bank, goTo, deliver, send, read } = await start(t);
  await send(1);
  bank.submit(createDebitFile(register).xml);
  goTo('2026-01-08');
  deliver('2025-12-01', [10, 10, 10, 30]);
  const { statement } = await previewBilling(office, { to: '2025-12-01' });
  assert.deepEqual(statement, { date: undefined, ageDays: 0, isDue: true });
  await community.close('2025-12-01');
  const blind = await send(2);
  const [anna, clara] = [await blind(ANNA), await blind(CLARA)];
  assert.deepEqual(listSaid(anna.page), ['debit 200 2026-01-22', 'orderedDebit 800 2025-12-17']);
  assert.deepEqual(listSaid(clara.page), ['transfer 200 2026-01-22', 'requested 400 2025-12-17']);
  assert.doesNotMatch([anna, clara].map(({ text, page }) => text + page).join(), /open/);

  bank.execute();
  goTo('2026-02-02');
  read();
  deliver('2025-12-02', [10, 10, 10, 30]);
  await community.close('2025-12-02');
  const informed = await send(3);
  assert.deepEqual(listSaid((await informed(CLARA)).page), ['transfer 800 2026-02-16']);
  assert.deepEqual(listSaid((await informed(ANNA)).text), ['debit 400 2026-02-16']);
  assert.equal(createDebitFile(register, { run: 3 }).cents, 800n);
});

test('corrections are part of one verified PDF, which shows the balance', async (t) => {
  const { community, register, office, bank, goTo, deliver, send, read } = await start(t);
  await send(1);
  bank.submit(createDebitFile(register).xml);
  bank.submit(createPayoutFile(register).xml);
  goTo('2025-12-18');
  bank.execute();
  const { reference } = findDocument(register, '1-0003')?.document.payment ?? assert.fail();
  bank.book({ cents: 5000n, name: 'Member 3', iban: createIban(CLARA), text: reference });
  goTo('2026-01-08');
  read();
  deliver('2025-11-30', [40.3, 39.8, 19.9, 100], '2026-01-07T00:00:00Z');
  deliver('2025-12-01', [10, 10, 10, 30]);
  await community.close('2025-12-01');
  const open = await send(2);
  const [anna, clara] = [await open(ANNA), await open(CLARA)];
  assert.deepEqual([anna.pdfs.length, listSaid(anna.page)], [1, ['debit 206 2026-01-22']]);
  assert.deepEqual(readAccount(anna.page)?.rows, [800n, -800n, 200n, 6n]);
  assert.deepEqual([listSaid(clara.text), listSaid(clara.page)].flat(), [
    'credit -4402',
    'credit -4402',
  ]);
  assert.match(clara.page, /Your credit 44\.02.*Your payment of 18 December 2025 .50\.00/);
  assert.equal(bank.submit(createDebitFile(register).xml)[0]?.cents, 206n);

  const { view } = community.node;
  const judge = async (change: (page: Printable) => Partial<Printable>) => {
    const stored = findDocument(register, '2-0001') ?? assert.fail();
    const page = await (await openPrinter(office, 2)).load(stored);
    const bytes = await renderPdf({ ...page, ...change(page) });
    const checked = await verifyPdf(bytes, knownGenesis(view.genesis, view.tip().timeMs));
    if (typeof checked === 'string' || checked.faults.length > 0) return 'invalid';
    return checked.unchecked.map(({ reason }) => reason.split('.').at(-1)).join();
  };
  const verdicts = [
    await judge(() => ({})),
    await judge(() => ({ enclosed: [] })),
    await judge(({ letter }) => ({ letter: letter && { ...letter, date: '2026-01-09' } })),
    await judge(() => ({ letter: undefined, enclosed: undefined })),
    await judge(({ enclosed = [] }) => ({
      enclosed: enclosed.map((one) => ({ ...one, document: { ...one.document, remarks: ['x'] } })),
    })),
  ];
  // A correction that the neighbours' values caused cannot be recomputed by its member.
  assert.deepEqual(verdicts, ['otherShares', 'notEnclosed', 'invalid', 'invalid', 'invalid']);
});

test('the verifier names what a sealed letter asks for beyond its proved documents', async (t) => {
  const { community, register, office } = await start(t);
  const invent = (number: string, change: (letter: Letter) => Partial<Letter>) => {
    const letter = findLetter(register, number) ?? assert.fail();
    const parts = letter.parts.map((part) => ({ ...part, cents: part.cents + 5000n }));
    const data = { ...letter, parts, balanceCents: letter.balanceCents + 5000n };
    const sql = 'UPDATE document_letters SET data = ? WHERE document = ?';
    register.run(sql, writeTaggedJson({ ...data, ...change(data) }), number);
  };
  const add = (number: string) => (letter: Letter) => ({
    documents: [...letter.documents, { number, cents: 5000n, shownIn: number }],
  });
  invent('1-0001', add('1-0099'));
  invent('1-0002', add('1-0002'));
  invent('1-0003', ({ parts, date }) => ({
    parts: [...parts, { kind: 'kept', cents: -5000n, date }],
    balanceCents: 400n,
  }));
  await sealDocuments(office);
  const [printer, { view }] = [await openPrinter(office, 1), community.node];
  const found = [];
  for (const stored of listDocuments(register)) {
    const bytes = await renderPdf(await printer.load(stored));
    const checked = await verifyPdf(bytes, knownGenesis(view.genesis, view.tip().timeMs));
    assert.ok(typeof checked !== 'string');
    const notes = checked.notes.filter(({ reason }) => reason.endsWith('planExceeds'));
    found.push(
      [...checked.faults, ...checked.unchecked, ...notes].map(({ reason }) => reason).join(),
    );
  }
  const reasons = ['notEnclosed', 'otherLetter', 'planExceeds'];
  assert.deepEqual(found, [...reasons.map((reason) => `errors.verify.${reason}`), '']);
});

test('a member is told when the bank is going to do something else', async (t) => {
  const { register, office, bank, goTo, send, read, receive, edit } = await start(t);
  const { reference } = findDocument(register, '1-0001')?.document.payment ?? assert.fail();
  bank.book({ cents: 300n, name: 'Member 1', iban: createIban(ANNA), text: reference });
  read();
  const late = await (await send(1))(ANNA);
  assert.deepEqual(
    [listSaid(late.page), listSaid(late.text)],
    [['debit 800 2025-12-17'], ['debit 500 2025-12-17']],
  );
  assert.match(late.text, /The payment has changed/);

  edit(BEN, { mandate: '' });
  goTo('2025-12-29');
  createDebitFile(register);
  assert.equal((await sendNotices(office)).mailed, 2);
  const notices = await receive();
  assert.deepEqual(listSaid(notices.get(ANNA)?.text), ['orderedDebit 500 2025-12-31']);
  assert.deepEqual(listSaid(notices.get(BEN)?.text), ['requested 800 2025-12-17']);
  assert.deepEqual([listNoticeRows(register), listDebitedWithoutMandate(register)], [[], []]);
  edit(ANNA, { mandate: '' });
  assert.equal(listDebitedWithoutMandate(register)[0]?.id, ANNA);
});

test('the preview points out a price and an amount that are far from the run before', async (t) => {
  const { community, register, office, deliver } = await start(t);
  deliver('2025-12-01', [20, 200, 10, 230]);
  const compare = async () => (await previewBilling(office, { to: '2025-12-01' })).previous;
  const { chargesCents, prices, amounts } = (await compare()) ?? assert.fail();
  assert.deepEqual([chargesCents, prices], [2000n, []]);
  assert.deepEqual(
    amounts.map(({ member, beforeCents, nowCents }) => [member, beforeCents, nowCents]),
    [[BEN, 800n, 4000n]],
  );
  const tariff = FLAT_TARIFF.replace('2025-01-01', '2025-12-01').replace('0.20', '0.02');
  await publishTariff(register, community.actor, readTariffFile(community.write(tariff, 'toml')));
  assert.deepEqual((await compare())?.prices, [{ side: 'charges', before: 2000, now: 200 }]);
});
