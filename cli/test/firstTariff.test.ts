// `busbar setup` publishes one price, which the operator then replaces with the real tariff. That
// is no raise, unless members could rely on the first price or were billed by it.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { verifyDocument } from '../../bills/src/document/verify.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { countFrom } from '../../bills/src/sharing/leaves.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { openPrinter } from '../../community/src/billing/printable.js';
import { reissueDocuments } from '../../community/src/billing/reissue.js';
import { sealDocuments } from '../../community/src/billing/seals.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { releaseHeld } from '../../community/src/invoices/held.js';
import { publishTariff } from '../../community/src/sharing/publishPrices.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { SharingCommunity } from './sharingCommunity.js';

const formatTariff = (buy: string): string =>
  `from = 2025-01-01\n[[group]]\nname = "standard"\nbuy = "${buy}"\nsell = "0.10"\n`;

/** Founded on 3 April at 0.10. It shares 10 kWh on each day from 1 to 5 April. */
async function start(t: TestContext) {
  const community = await SharingCommunity.start({
    members: [['1C'], ['2G']],
    tariff: formatTariff('0.10'),
    currency: 'EUR',
    startMs: BigInt(Date.parse('2025-04-03T10:00Z')),
  });
  t.after(() => community.stop());
  const { register, actor, node } = community;
  const office = { register, client: actor.client, openCentre: async () => actor };
  const days = countFrom(parseDay('2025-04-01'), 5).map(formatDay);
  community.import(
    ...['1C', '2G'].flatMap((point) => days.map((day) => ({ day, point, kwh: { 12: '10' } }))),
  );
  return {
    close: () => community.close('2025-04-05'),
    reissue: () => reissueDocuments(office, { run: 1, reason: 'Wrong price' }),
    async publish(day: string, buy: string) {
      node.view.block(BigInt(Date.parse(day)));
      const tariff = readTariffFile(community.write(formatTariff(buy), 'toml'));
      await publishTariff(register, actor, tariff);
    },
    /** The total of the buyer's newest invoice, and the raise that its verdict names. */
    async verify() {
      assert.equal(await sealDocuments(office), undefined);
      releaseHeld(register);
      const stored = listDocuments(register, { member: 1 }).findLast(
        ({ document }) => document.cancels === undefined,
      );
      const { load } = await openPrinter(office, 1);
      const { cancellation: _, ...inputs } = await load(stored ?? assert.fail());
      const known = knownGenesis(node.view.genesis, BigInt(Date.parse('2026-01-01')));
      const { sums, faults } = verifyDocument({ ...inputs, json: inputs.document }, known);
      assert.deepEqual(faults, []);
      return sums.flatMap(({ totalCents, raisedCents }) => [totalCents, raisedCents]);
    },
  };
}

test('a tariff of the first 14 days is no raise, unless its days were billed', async (t) => {
  const { publish, close, reissue, verify } = await start(t);
  await publish('2025-04-10', '0.12');
  await close();
  assert.deepEqual(await verify(), [600n, 0n]);
  await publish('2025-04-11', '0.15');
  await reissue();
  assert.deepEqual(await verify(), [750n, 150n]);
});

test('a later tariff is a raise only for the days that began with a price', async (t) => {
  const { publish, close, verify } = await start(t);
  await publish('2025-04-18', '0.12');
  await close();
  assert.deepEqual(await verify(), [600n, 40n]);
});
