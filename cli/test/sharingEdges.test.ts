// Billing runs that the chain would refuse, corrections after erasures, and a supplier's index.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { selectMember } from '../../community/src/office/editMember.js';
import { eraseMember } from '../../community/src/office/erase.js';
import { checkItemCount } from '../../community/src/sharing/freeze.js';
import { listRuns } from '../../community/src/sharing/frozen.js';
import { person } from '../../state/test/harness.js';
import {
  type CommunityOptions,
  HOUR_MS,
  listAmounts,
  SharingCommunity,
} from './sharingCommunity.js';
import { explain } from '../../messages/src/explanation.js';

const [DAY_1, DAY_2] = ['2025-04-01', '2025-04-02'];

async function start(t: TestContext, options: CommunityOptions) {
  const community = await SharingCommunity.start(options);
  t.after(() => community.stop());
  return community;
}

const createNoon = (day: string, kwh: Readonly<Record<string, string>>) =>
  Object.entries(kwh).map(([point, one]) => ({ day, point, kwh: { 12: one } }));

test('a run is not frozen for a market that is closed', async (t) => {
  const community = await start(t, { members: [['roofG'], ['flatC']] });
  const { view } = community.node;
  community.import(...createNoon(DAY_1, { roofG: '1', flatC: '1' }));
  const body = { market: 'share', period: 4n as PeriodIndex };
  const vote = view.test.tx(person('v1'), 'closeMarket', body);
  assert.deepEqual(view.block(view.tip().timeMs + 10n, [vote]).refused, []);
  view.block(BigInt(5 * HOUR_MS));
  await assert.rejects(community.close(DAY_1), { code: 'UNKNOWN_MARKET' });
  assert.deepEqual(listRuns(community.register), []);
});

test('a run beyond the limits of the chain is not frozen', async (t) => {
  const ids = Array.from({ length: 11 }, (_, i) => `plant${i}G`);
  const community = await start(t, { members: [ids] });
  community.import(...ids.map((point) => ({ day: DAY_1, point, kwh: { 12: '999999' } })));
  await assert.rejects(community.close(DAY_1), { code: 'TOO_LARGE', message: /2025-04-01/ });
  assert.deepEqual(listRuns(community.register), []);
  const sources = explain('errors.sharing.counted.sources');
  checkItemCount(32_768, sources);
  assert.throws(() => checkItemCount(32_769, sources), { code: 'TOO_LARGE' });
});

test('after erasures, a correction leaves the intervals alone that did not change', async (t) => {
  const consumers = ['flatC', 'shopC', 'barnC'].map((id) => [{ id, fractionPpm: 300_000n }]);
  const community = await start(t, { members: [['roofG'], ...consumers], key: 'static' });
  const { register } = community;
  community.import(...createNoon(DAY_1, { roofG: '10', flatC: '3', shopC: '10', barnC: '0' }));
  await community.close(DAY_1);
  for (const number of ['M3', 'M4']) eraseMember(register, selectMember(register, number), true);
  community.import(...createNoon(DAY_2, { roofG: '0', flatC: '0' }));
  // More use at night, when nothing is shared.
  const version = '2025-07-01T00:00:00Z';
  community.import({ day: DAY_1, point: 'flatC', kwh: { 2: '1', 12: '3' }, version });
  assert.deepEqual(listAmounts(await community.close(DAY_2)), ['M1 invoice 0', 'M2 invoice 0']);
  assert.deepEqual((await community.audit()).faults, []);
});

test("a supplier's index gives the saving, and its absence stops no bill", async (t) => {
  const community = await start(t, { members: [['roofG'], ['flatC']] });
  const { node } = community;
  community.import(...createNoon(DAY_1, { roofG: '10', flatC: '10' }));
  await community.close(DAY_1);
  await node.json('sharing', 'supplier', 'M2', community.write('buy = { index = "own" }', 'toml'));
  const written = await node.json('sharing', 'bills', '--out', node.file('out'));
  assert.deepEqual(written.withoutSaving, ['1-0002']);
  const prices = `start,CNY/kWh\n${DAY_1}T12:00+02:00,0.3\n${DAY_1}T13:00+02:00,0.3\n`;
  const key = ['--key', node.file('centre.json')];
  await node.json('sharing', 'index', 'own', community.write(prices), ...key);
  assert.equal((await community.verifyBills())[1]?.books.bill.savingCents, '100');
});
