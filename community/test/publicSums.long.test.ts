// What the published sums of real closes show of a member with a participation factor, a fixed
// fraction or a finer meter.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { type TestContext, test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { verifyBill } from '../../bills/src/sharing/verify.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { type CommunityOptions, SharingCommunity } from '../../cli/test/sharingCommunity.js';
import { findNewestVersion, readDayPoints } from '../src/sharing/frozen.js';
import { readSettings, writeSettings } from '../src/register/settings.js';

const nameDay = (n: number): string => `2025-04-0${n}`;
const HOMES = Array.from({ length: 16 }, (_, i) => `home${i}C`);

/** From 20 to 619 Wh. */
const drawWh = (...of: readonly unknown[]): number =>
  20 + (createHash('sha256').update(of.join()).digest().readUInt32BE() % 600);

const createRows = (
  day: string,
  point: string,
  findWh = (at: number) => drawWh(day, point, at),
) => ({
  day,
  point,
  kwh: Object.fromEntries(
    Array.from({ length: 96 }, (_, at) => [at, (findWh(at) / 1000).toFixed(6)]),
  ),
});

async function start(t: TestContext, options: CommunityOptions): Promise<SharingCommunity> {
  const community = await SharingCommunity.start(options);
  t.after(() => community.stop());
  return community;
}

async function fetchSums({ actor }: SharingCommunity, date: string) {
  const day = String(parseDay(date));
  const { accepted } = await actor.client.call('sharing_day', { market: 'share', day });
  return accepted?.consumption ?? assert.fail(date);
}

/** The part of the first home's values that follows from the digits below 1 Wh. */
async function recoverValues(community: SharingCommunity, day: string, percent: number) {
  const { measured } = await fetchSums(community, day);
  const hits = measured.filter((sum, at) => {
    let wh = 0;
    while (wh < 1000 && (wh * Math.round(percent * 10)) % 1000 !== Number(sum) % 1000) wh++;
    return wh === drawWh(day, HOMES[0], at);
  });
  return (100 * hits.length) / measured.length;
}

/** With one roof, later rules would withhold every sum. */
const SHARING_DEFAULTS = { key: 'as-delivered', fallbackKey: 'dynamic', format: 9 };

async function startFactors(t: TestContext, percents: readonly number[]) {
  const own = percents.map((percent, i) => {
    const day = parseDay(nameDay(i + 1));
    const factorPpm = BigInt(Math.round(percent * 10_000));
    return { id: 'home0C', factorPpm, firstDay: day, lastDay: day };
  });
  const members = [own, ...HOMES.slice(1).map((id) => [id]), ['roofG']];
  const community = await start(t, { members, intervalMs: 900_000, ...SHARING_DEFAULTS });
  const points = [...HOMES, 'roofG'];
  community.import(...own.flatMap((_, i) => points.map((id) => createRows(nameDay(i + 1), id))));
  return community;
}

test("with setup's defaults, the sums show no value of a member with a factor", async (t) => {
  const percents = [33, 33.3, 50, 80];
  const community = await startFactors(t, percents);
  const { findings } = await community.close(nameDay(4));
  assert.ok(!findings.some(({ kind }) => kind === 'finer'));
  for (const [i, percent] of percents.entries()) {
    const recovered = await recoverValues(community, nameDay(i + 1), percent);
    t.diagnostic(`factor ${percent} %: ${recovered.toFixed(1)} % recovered`);
    assert.equal(recovered, 0);
    const { measured, shared } = await fetchSums(community, nameDay(i + 1));
    assert.ok([...measured, ...shared].every((sum) => BigInt(sum) % 1000n === 0n));
  }
  assert.deepEqual((await community.audit()).faults, []);
});

test('rounding begins on an open day; closed days stay as they are, also corrected', async (t) => {
  const community = await startFactors(t, [33.3, 33.3]);
  const { register } = community;
  // As the migration leaves a register whose first day an earlier release has closed.
  writeSettings(register, { ...readSettings(register), roundsFromDay: parseDay(nameDay(2)) });
  await community.close(nameDay(1));
  const recovered = await recoverValues(community, nameDay(1), 33.3);
  t.diagnostic(`without rounding, factor 33.3 %: ${recovered.toFixed(1)} % recovered`);
  assert.equal(recovered, 100);
  await community.close(nameDay(2));
  assert.equal(await recoverValues(community, nameDay(2), 33.3), 0);
  const version = '2025-07-01T00:00:00Z';
  community.import(
    ...[1, 2].map((n) => ({ ...createRows(nameDay(n), 'home0C', () => 7), version })),
  );
  await community.close(nameDay(3), { allowGaps: true });
  const measured = [1, 2].map((n) => {
    const points = readDayPoints(register, findNewestVersion(register, parseDay(nameDay(n))));
    return points.find(({ id }) => id === 'home0C')?.measured[0];
  });
  assert.deepEqual(measured, [2331n, 2000n]);
  assert.deepEqual((await community.audit()).faults, []);
});

const FEW = ['aC', 'bC', 'cC', 'dC', 'roofG'];

for (const key of ['static', 'dynamic'])
  test(`${key}: rounded shares verify, and a finer meter is rounded and named`, async (t) => {
    const members = FEW.map((id, i) => [
      { id, fractionPpm: i < 4 ? 123_457n : 0n, factorPpm: i % 4 === 0 ? 333_000n : 1_000_000n },
    ]);
    const community = await start(t, { ...SHARING_DEFAULTS, members, key, intervalMs: 900_000 });
    const day = nameDay(1);
    const findWh = (id: string) => (at: number) => drawWh(id, at) + (id === 'bC' ? 0.125 : 0);
    community.import(...FEW.map((id) => createRows(day, id, findWh(id))));
    const { findings } = await community.close(day);
    const finer = findings.filter(({ kind }) => kind === 'finer');
    assert.deepEqual(
      finer.map(({ point, intervals }) => [point, intervals]),
      [['bC', 96]],
    );
    const { measured, shared } = await fetchSums(community, day);
    assert.ok([...measured, ...shared].every((sum) => BigInt(sum) % 1000n === 0n));
    assert.deepEqual((await community.audit()).faults, []);
    const { bill } = (await community.verifyBills())[0]?.books ?? assert.fail('no bill');
    const values = bill.values.map((one) => ({ ...one, resolution: '10000' }));
    const { view } = community.node;
    const known = knownGenesis(view.genesis, view.tip().timeMs);
    const { faults } = verifyBill({ json: { ...bill, values } }, known);
    assert.match(JSON.stringify(faults), /noCommitment.*otherRounding/);
  });

for (const key of ['as-delivered', 'dynamic'])
  test(`${key}: rounding is no difference from the DSO's shares`, async (t) => {
    const members = FEW.map((id) => [{ id, factorPpm: id === 'dC' ? 1_000_000n : 333_000n }]);
    const community = await start(t, { ...SHARING_DEFAULTS, members, key, intervalMs: 900_000 });
    const day = nameDay(1);
    const measure = (id: string, at: number): number => drawWh(id, at) * (id === 'dC' ? 1 : 0.333);
    const consumers = FEW.slice(0, 4);
    const findShare = (id: string, at: number): number => {
      const total = consumers.reduce((sum, one) => sum + measure(one, at), 0);
      const share = measure(id, at) * Math.min(1, measure('roofG', at) / total);
      return Math.floor(share * 1000) / 1000;
    };
    community.import(
      ...FEW.map((id) => createRows(day, id, (at) => drawWh(id, at))),
      ...consumers.map((id) => ({
        ...createRows(day, id, (at) => findShare(id, at)),
        quantity: 'shared',
      })),
    );
    const { findings, differences } = await community.close(day);
    assert.deepEqual([findings.filter(({ kind }) => kind !== 'exposed'), differences], [[], []]);
    const bills = await community.verifyBills();
    if (key === 'dynamic') return;
    for (const point of readDayPoints(community.register, { run: 1, day: parseDay(day) }))
      if (point.direction === 'consumption') assert.deepEqual(point.shared, point.delivered);
    assert.doesNotMatch(JSON.stringify(bills.map(({ notices }) => notices)), /differ/i);
  });

test("a sum is withheld where the DSO's share of one member is finer than the rest", async (t) => {
  const roofs = ['aG', 'bG', 'cG'];
  const homes = FEW.slice(0, 4);
  const members = [...homes, ...roofs].map((id) => [{ id }]);
  const community = await start(t, { key: 'as-delivered', members, intervalMs: 900_000 });
  const day = nameDay(1);
  const findShare = (id: string, at: number): number => (id === 'aC' && at === 0 ? 33.633 : 101);
  community.import(
    ...homes.map((id) => createRows(day, id, () => 101)),
    ...roofs.map((id) => createRows(day, id, () => 5001)),
    ...homes.map((id) => ({
      ...createRows(day, id, (at) => findShare(id, at)),
      quantity: 'shared',
    })),
  );
  await community.close(day);
  assert.equal((await fetchSums(community, day)).shared[0], '0');
});
