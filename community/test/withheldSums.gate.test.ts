// The chain has no sum to which fewer than three members contribute, and bills still verify.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Bill } from '../../bills/src/sharing/bill.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { verifyBill } from '../../bills/src/sharing/verify.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import {
  type CommunityOptions,
  FLAT_TARIFF,
  listAmounts,
  SharingCommunity,
  ZONE,
} from '../../cli/test/sharingCommunity.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { fetchSharingBooks } from '../../home/src/signal/published.js';
import { publishTariff } from '../src/sharing/publishPrices.js';

const HOMES = ['aC', 'bC', 'cC', 'dC'];
const nameDay = (n: number): string => `2025-04-0${n}`;

/** All homes draw at 2, 11 and 12 o'clock, and two at 3. The one roof feeds in at 11 and 12. */
function listRows(day: string, key: string) {
  const homes = HOMES.map((point, i) => {
    const kwh = { 2: `0.${i + 1}`, 3: i < 2 ? '0.7' : '0', 11: `1.${i}07`, 12: `0.3${i}1` };
    return { day, point, kwh };
  });
  // What the grid operator's dynamic key gives, in whole Wh.
  const shares = homes.map(({ point, kwh }) => {
    const limited = Math.floor((1000 * Number(kwh[11]) * 2.345) / 4.628) / 1000;
    return { day, point, quantity: 'shared', kwh: { 11: limited.toFixed(3), 12: kwh[12] } };
  });
  const roof = { day, point: 'roofG', kwh: { 11: '2.345', 12: '6.789' } };
  return [...homes, roof, ...(key === 'as-delivered' ? shares : [])];
}

async function start(t: TestContext, options: Partial<CommunityOptions> = {}, days = 1) {
  const fractionPpm = options.key === 'static' ? 250_000n : 0n;
  const members = [...HOMES.map((id, rank) => [{ id, fractionPpm, rank }]), ['roofG']];
  const community = await SharingCommunity.start({ members, ...options });
  t.after(() => community.stop());
  for (let n = 1; n <= days; n++) community.import(...listRows(nameDay(n), options.key ?? ''));
  return community;
}

async function listPublicHours({ actor }: SharingCommunity): Promise<number[]> {
  const day = String(parseDay(nameDay(1)));
  const { accepted } = await actor.client.call('sharing_day', { market: 'share', day });
  const { consumption, generation } = accepted ?? assert.fail('no day');
  const lists = [consumption.measured, consumption.shared, generation.measured, generation.shared];
  return [...consumption.measured.keys()].filter((at) => lists.some((sums) => sums[at] !== '0'));
}

function listFaults({ node: { view } }: SharingCommunity, json: Bill): string[] {
  const { faults } = verifyBill({ json }, knownGenesis(view.genesis, view.tip().timeMs));
  return faults.map(({ explanation }) => explanation.reason);
}

for (const key of ['dynamic', 'static', 'priority', 'as-delivered'])
  test(`${key}: one roof and two homes stay off the chain, and amounts are equal`, async (t) => {
    const [older, community] = [await start(t, { key, format: 9 }), await start(t, { key })];
    const question = { code: 'CHECK_FAILED', message: /fewer than three members.*version 10/ };
    await assert.rejects(older.close(nameDay(1), { allowExposure: false }), question);
    const expected = listAmounts(await older.close(nameDay(1)));
    assert.deepEqual(await listPublicHours(older), [2, 3, 11, 12]);

    const report = await community.close(nameDay(1), { allowExposure: false });
    assert.deepEqual([listAmounts(report), await listPublicHours(community)], [expected, [2]]);
    assert.deepEqual((await community.audit()).faults, []);
    const bills = await community.verifyBills();
    assert.deepEqual(
      bills.map(({ books }) => books.bill.withheld?.map(({ direction }) => direction).join()),
      [...HOMES.map(() => 'consumption'), 'generation'],
    );
    for (const { notices, unchecked } of bills) {
      const kinds = notices.map(({ kind }) => kind);
      assert.ok(kinds.includes('withheld') && !kinds.includes('exposed'), kinds.join());
      assert.equal(unchecked.length, key === 'priority' ? 1 : 0);
    }
  });

test('a bill with other references, or other values in a withheld interval, fails', async (t) => {
  const community = await start(t);
  await community.close(nameDay(1));
  const { bill } = (await community.verifyBills())[0]?.books ?? assert.fail('no bill');
  const change = (from: string, to: string, json = bill): Bill => {
    assert.ok(JSON.stringify(json).includes(from), from);
    return JSON.parse(JSON.stringify(json).replace(from, to));
  };
  assert.deepEqual(listFaults(community, change('11:5066', '11:5076')), [
    'errors.bills.otherReferences',
    'errors.bills.inInterval',
  ]);
  const otherValue = change(' 700000 ', ' 900000 ');
  assert.deepEqual(listFaults(community, otherValue), ['errors.bills.noCommitment']);
  assert.ok(listFaults(community, { ...bill, withheld: [] }).includes('errors.bills.noCommitment'));

  const tariff = community.write(FLAT_TARIFF.replace('0.20', '0.15'), 'toml');
  await publishTariff(community.register, community.actor, readTariffFile(tariff));
  community.import(...listRows(nameDay(2), ''));
  await community.close(nameDay(2));
  const correction = (await community.verifyBills()).find(
    ({ books }) => books.bill.invoice.kind === 'correction',
  );
  assert.deepEqual(correction?.unchecked, []);
  const forged = change(' 700000 ', ' 900000 ', correction.books.bill);
  assert.deepEqual(listFaults(community, forged), ['errors.bills.noCommitment']);
});

test('the audit finds references that do not follow from the values', async (t) => {
  const community = await start(t);
  await community.close(nameDay(1));
  community.register.run("UPDATE run_withheld SET entries = replace(entries, '11:5066', '11:9')");
  assert.match(String((await community.audit()).faults), /published,.*do not follow from/);
});

test("a home's signal still finds the hours with power to spare", async (t) => {
  const community = await start(t, {}, 7);
  await community.close(nameDay(7));
  const { past } = await fetchSharingBooks(community.actor.client, { market: 'share', zone: ZONE });
  const parts = past.hours.slice(10, 13).map(({ supplyWh, demandWh }) => supplyWh / demandWh);
  assert.deepEqual(parts, [0, 0.5, 2]);
});
