// A year of twelve members, with late values and a reissue: one PDF for each consumer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { importStatement } from '../src/bank/importStatement.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { reissueDocuments } from '../src/billing/reissue.js';
import { listDocuments } from '../src/invoices/documents.js';
import { listNoticeRows } from '../src/mail/notices.js';
import { writeCommunity } from '../src/register/community.js';
import { publishTariff } from '../src/sharing/publishPrices.js';
import { createIban } from './bankAccount.js';
import { startCommunity } from './billedCommunity.js';
import { openMailbox } from './mailbox.js';
import { MockBank } from './mockBank.js';
import { readAnnouncements } from './readLetters.js';

/** Member 10 is a business, member 11 buys and sells, and member 12 only sells. */
const MEMBERS = [...Array.from({ length: 10 }, (_, i) => [`${i + 1}C`]), ['11C', '11G'], ['12G']];
const [BUSINESS, PROSUMER] = [10, 11];

const writeTariff = (from: string, buy: string) =>
  `from = ${from}\nvat = "20"\n[[group]]\nname = "standard"\nbuy = "${buy}"\nsell = "0.10"\n`;
const formatDate = (month: number, day: number) =>
  new Date(Date.UTC(2025, month - 1, day)).toISOString().slice(0, 10);

/** The roofs never have enough, so one changed meter moves every consumer's share. */
const createValues = (day: string, first: number, version: string) =>
  MEMBERS.flat().map((point, i) => {
    const kwh = point.endsWith('G') ? 200 : i === 0 ? first : 50 + 7 * i;
    return { day, point, version: `${version}T00:00:00Z`, kwh: { 12: `${kwh}` } };
  });

test('each consumer gets one PDF a run, and the bank books the amount on it', async (t) => {
  const options = { members: MEMBERS, tariff: writeTariff('2025-01-01', '0.20'), currency: 'EUR' };
  const { community, register, office, edit } = await startCommunity(t, options);
  const bank = new MockBank('AT611904300234573201', '', 0n);
  const goTo = (date: string) => {
    Object.assign(register, { now: () => Date.parse(`${date}T10:00Z`) });
    bank.today = date;
  };
  writeCommunity(register, { creditorId: 'AT61ZZZ01234567890' });
  for (let id = 1; id <= MEMBERS.length; id++) {
    const mandate = { iban: createIban(id), mandate: `M-${id}`, mandateDate: '2025-01-01' };
    edit(id, {
      mail: `m${id}@example.org`,
      vatId: id === BUSINESS ? 'ATU13585627' : '',
      ...mandate,
    });
  }
  const { send } = await openMailbox(t, office);
  for (let run = 1; run <= 12; run++) {
    goTo(formatDate(run + 1, 3));
    const file = community.write(bank.writeStatement(), 'xml');
    importStatement(register, { file, currency: 'EUR', homes: new Map() });
    const isLate = run % 4 === 0;
    if (isLate) community.import(...createValues(formatDate(run, 0), 90, bank.today));
    community.import(...createValues(formatDate(run + 1, 0), 50, bank.today));
    await community.close(formatDate(run + 1, 0), { allowGaps: true });
    if (run === 6) {
      await send(run);
      const tariff = community.write(writeTariff('2025-06-01', '0.18'), 'toml');
      await publishTariff(register, community.actor, readTariffFile(tariff));
      await reissueDocuments(office, { run, reason: 'Wrong price', allowGaps: true });
    }
    const open = await send(run);
    const orders = [createDebitFile, createPayoutFile].flatMap((create) =>
      bank.submit(create(register, { run }).xml),
    );
    // The reissue changes nothing for the member who only sells.
    for (let id = 1; id <= (run === 6 ? PROSUMER : MEMBERS.length); id++) {
      const { pdfs, page } = await open(id);
      const hasTwo = id === PROSUMER || (id === BUSINESS && (isLate || run === 6));
      assert.equal(pdfs.length, hasTwo ? 2 : 1, `the PDFs of ${id} in run ${run}`);
      const own = orders.filter(({ iban }) => iban === createIban(id));
      const [said, booked] = [readAnnouncements(page), own].map((all) =>
        all.map((one) => one.cents),
      );
      assert.deepEqual(said, booked, `the amount of ${id} in run ${run}`);
    }
    assert.deepEqual(listNoticeRows(register), []);
    goTo(formatDate(run + 1, 27));
    bank.execute();
  }
  const changes = listDocuments(register).filter(({ document }) => document.corrects.length > 0);
  assert.ok(changes.length > 40, `only ${changes.length} corrections and cancellations`);
});
