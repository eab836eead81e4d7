// A member's personal page on a real node: what it gets, and what its check of the books reports
// after the node is restored from an older copy and closes the month differently.
import assert from 'node:assert/strict';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { parse, stringify } from 'smol-toml';
import {
  type DayRows,
  findDirection,
  formatRows,
  HOUR_MS,
} from '../../cli/test/sharingCommunity.js';
import { createFlatPrice } from '../../core/src/sharingTariff.js';
import type { EvccRate } from '../../home/src/signal/evcc.js';
import { startSourceServer } from '../../home/test/sourceServer.js';
import { writeTaggedJson } from '../../rpc/src/protocol/taggedJson.js';
import { formatAmounts } from '../../bills/src/sharing/bill.js';
import { parseAmounts } from '../../bills/src/sharing/revision.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import type { Call } from '../../web/src/member/check/chain.js';
import { checkBooks, type Report, type Visit } from '../../web/src/member/check/check.js';
import {
  describeInvoice,
  dismissFindings,
  keepFindings,
  listOpenFindings,
  type Memory,
  NO_MEMORY,
} from '../../web/src/member/check/memory.js';
import { issueLink, revokeLink } from '../src/access/links.js';
import { startConsoleServer } from '../src/console/server/http.js';
import { closeBilling } from '../src/billing/runs.js';
import { importData } from '../src/importing/importData.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { saveSupplier } from '../src/sharing/invoices.js';
import { publishTariff } from '../src/sharing/publishPrices.js';
import { readTariffFile } from '../../formats/src/prices/tariffFile.js';
import { copyFolder } from '../../test/support/copyFolder.js';
import { until } from '../../test/support/until.js';
import { startTestConsole, type TestConsole } from './console.js';

/** They draw only at night. With them, some sums are public. */
const HEATERS = ['HEATER1', 'HEATER2', 'HEATER3'];
/** The points of the members. The fourth joins later, and never reports. */
const POINTS = ['ONE', 'TWO', 'ROOFG', 'SILENT', ...HEATERS];
const MARCH = ['2025-03-25', '2025-03-31'] as const;
const APRIL = ['2025-04-01', '2025-04-02'] as const;
const APRIL_3_MS = Date.UTC(2025, 3, 2, 22);

let site: TestConsole;
let chain: string;
let token: string;

const call: Call = (name, params) => site.call(name, params, token);

function writeFile(name: string, text: string): string {
  const file = join(site.dir, '..', name);
  writeFileSync(file, text);
  return file;
}

/** At 8:00 the roof covers a third of the use; from 11:00 to 15:00 it has power to spare. */
async function importDays([from, to]: readonly [string, string], morningKwh = '1'): Promise<void> {
  const rows: DayRows[] = [];
  for (let day = parseDay(from); day <= parseDay(to); day++)
    rows.push(
      { day: formatDay(day), point: 'ONE', kwh: { 8: morningKwh, 12: '2', 20: '1' } },
      { day: formatDay(day), point: 'TWO', kwh: { 8: '2' } },
      { day: formatDay(day), point: 'ROOFG', kwh: { 8: '1', 11: '5', 12: '5', 13: '5', 14: '5' } },
      ...HEATERS.map((point) => ({ day: formatDay(day), point, kwh: { 4: '2' } })),
    );
  const file = writeFile(`${from}-${morningKwh}.csv`, formatRows(rows, HOUR_MS));
  await site.useOffice(({ register }) =>
    assert.deepEqual(importData(register, [file]).refused, []),
  );
}

const close = (to: string) =>
  site.useOffice((office) => closeBilling(office, { to, allowNoAddress: true }));

async function visit(memory: Memory, changes: Partial<Visit> = {}, ask = call): Promise<Report> {
  const { member, invoices, isSharing } = await call('member_home', {});
  const own = { chain, memory, member: member.id, invoices: invoices.map(describeInvoice) };
  // Through JSON, as a browser stores it.
  const report = await checkBooks(ask, { ...own, isSharing, nowMs: Date.now(), ...changes });
  return JSON.parse(JSON.stringify(report));
}

const listFindings = ({ memory }: Pick<Report, 'memory'>): string[] =>
  listOpenFindings(memory).map(({ kind, invoice }) => `${kind} ${invoice?.to ?? ''}`.trim());

let tariffYear = 2200;

/** Tariffs for a distant future make blocks that concern no invoice. */
const growBeyond = ({ header }: Memory) =>
  site.useOffice(async ({ register, client, openCentre }) => {
    const centre = await openCentre();
    const readHeight = async () => Number((await client.call('chain_parameters', {})).at.height);
    while ((await readHeight()) <= Number(header?.height)) {
      const group = '[[group]]\nname = "Standard"\nbuy = "0.2"\nsell = "0.1"';
      const file = writeFile('tariff.toml', `from = ${tariffYear++}-01-01\n${group}`);
      await publishTariff(register, centre, readTariffFile(file));
    }
  });

/** Returns a function that puts the copy back. */
async function copySite(): Promise<() => Promise<void>> {
  const copy = `${site.dir}-older`;
  await site.halt();
  copyFolder(site.dir, copy);
  await site.start();
  return async () => {
    await site.halt();
    rmSync(site.dir, { recursive: true });
    renameSync(copy, site.dir);
    await site.start();
  };
}

before(async () => {
  // No block comes by itself, so the test decides how long the chain is.
  site = await startTestConsole({ intervalMinutes: 60, consensus: { maxIdleMs: HOUR_MS } });
  await site.useOffice(async ({ register, client }) => {
    for (const [i, id] of POINTS.entries()) {
      const member = addMember(register, { name: `Member ${i + 1}` }).id;
      const firstDay = id === 'SILENT' ? parseDay('2025-05-01') : undefined;
      savePoint(register, { id, member, firstDay, direction: findDirection(id) });
    }
    token = issueLink(register, 1).token;
    chain = (await client.call('chain_parameters', {})).chainId;
  });
  await importDays(MARCH);
  await close(MARCH[1]);
  await importDays(APRIL);
});
after(() => site.stop());

test('billed days have exact shares, and open days one rounded share for the day', async () => {
  const billed = await call('member_energy', { from: MARCH[1], to: MARCH[1] });
  assert.equal(billed.buckets.length, 24);
  assert.equal(Math.round(billed.buckets[8]?.shared?.importWh ?? 0), 333);
  assert.equal(Math.round(billed.total?.shared?.importWh ?? 0), 2333);
  const open = await call('member_energy', { from: APRIL[0], to: APRIL[0] });
  assert.ok(open.isOpen && open.buckets.every(({ shared }) => shared === undefined));
  assert.deepEqual([open.total?.importWh, open.total?.shared?.importWh], [4000, 2300]);
  const year = await call('member_energy', { from: '2025-01-01', to: '2025-12-31' });
  assert.deepEqual([year.buckets.length, year.total?.importWh], [9, 36_000]);
  const tooLong = call('member_energy', { from: '2024-01-01', to: '2025-12-31' });
  await assert.rejects(tooLong, { code: 'USAGE' });
});

test("a link opens the member's own invoices, prices and hint, and nobody else's", async () => {
  const home = await call('member_home', {});
  const [own = assert.fail()] = home.invoices;
  assert.deepEqual([home.invoices.length, own.grossCents, own.state], [1, 163n, 'open']);
  assert.deepEqual(home.meters, [{ number: 'ONE', direction: 'consumption', lastDay: APRIL[1] }]);
  const prices = home.prices.flatMap((list) => list.prices.map((one) => one.bands[0]?.base));
  assert.deepEqual(prices, [10_000n]);
  const { hint } = await call('member_spare', {});
  assert.deepEqual(hint, { fromHour: 11, untilHour: 15, lastDay: MARCH[1] });
  const { number } = own;
  const pdf = await site.download('member_invoice', { number }, token);
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-');
  const given = writeTaggedJson([home, await call('member_proof', { number })]);
  assert.doesNotMatch(given, /Member [234]|TWO|ROOFG|SILENT/);

  const other = await site.useOffice(({ register }) => issueLink(register, 4).token);
  const { meters, range, invoices } = await site.call('member_home', {}, other);
  assert.deepEqual([meters[0]?.lastDay, range, invoices], [undefined, undefined, []]);
  for (const name of ['member_proof', 'member_invoice'])
    await assert.rejects(site.request(name, { number }, other), { code: 'NOT_FOUND' });
  await site.useOffice(({ register }) => revokeLink(register, 4));
  await assert.rejects(site.call('member_home', {}, other), { code: 'RPC_TOKEN' });
});

async function findPriceToken(link: string): Promise<string> {
  const { lines } = await site.call('member_evcc', {}, link);
  assert.ok(lines.join().includes(`${site.url}api/prices/feedin`) && !lines.join().includes(link));
  return /token: "(.+)"/.exec(lines.join('\n'))?.[1] ?? assert.fail('no token');
}

const getPrices = (url: string, bearer: string): Promise<Response> =>
  fetch(`${url}api/prices/grid`, { headers: { authorization: `Bearer ${bearer}` } });

test("the token for evcc opens only the member's prices, and ends with the link", async () => {
  const link = await site.useOffice(({ register }) => issueLink(register, 2).token);
  const key = await findPriceToken(link);
  assert.equal((await getPrices(site.url, key)).status, 200);
  assert.equal((await site.post('member_home', {}, key)).status, 401);
  for (const other of ['', link, site.token, key.replace(/^2/, '1'), '3.'])
    assert.equal((await getPrices(site.url, other)).status, 401);
  await site.useOffice(({ register }) => {
    revokeLink(register, 2);
    issueLink(register, 2);
  });
  assert.equal((await getPrices(site.url, key)).status, 401);
});

/** A second console on the same register, with a clock that stands on 3 April, 00:00 local time. */
async function startAprilConsole(sources: object) {
  const options = parse(readFileSync(join(site.dir, 'node.toml'), 'utf8'));
  const config = join(site.dir, 'april.toml');
  writeFileSync(config, stringify({ ...options, console: { port: 0, sources } }));
  const logged: string[] = [];
  const server = await startConsoleServer(
    { config, seed: new Uint8Array(32) },
    { now: () => APRIL_3_MS, log: ({ message }) => logged.push(message) },
  );
  return { ...server, logged };
}

test("evcc's prices follow the billed days, the weather and the day-ahead prices", async (t) => {
  const mock = await startSourceServer({
    now: () => APRIL_3_MS,
    findSun: (ms) => (ms < APRIL_3_MS + 24 * HOUR_MS ? 500 : 0),
    findPrice: () => 200,
  });
  const weather = { preset: 'open-meteo', latitude: 48, longitude: 16 };
  const [plain, informed] = [
    await startAprilConsole({ weather: { preset: 'open-meteo', url: mock.url } }),
    await startAprilConsole({
      weather: { ...weather, url: `${mock.url}/v1/forecast` },
      prices: { preset: 'awattar-at', url: `${mock.url}/v1/marketdata` },
    }),
  ];
  t.after(() => Promise.all([plain.close(), informed.close(), mock.close()]));
  assert.match(plain.logged.join(), /console\.sources\.weather\.latitude: .* No source is used/);
  const key = await findPriceToken(token);
  // Of 13:00, 20:00 and 13:00 on the next day. Rounding to 5 cents hides the member's offset.
  // At 13:00 the roof's 5 kW cover about half of a charger's load, and it is this member's turn.
  const listCents = async (url: string): Promise<string> => {
    const response = await getPrices(url, key);
    if (!response.ok) return String(response.status);
    const rates = (await response.json()) as EvccRate[];
    assert.deepEqual([rates.length, rates[0]?.start], [193, '2025-04-02T22:00:00Z']);
    return [13, 20, 37].map((hour) => 5 * Math.round(20 * (rates[4 * hour]?.value ?? 0))).join();
  };
  const setSupplier = (buy?: ReturnType<typeof createFlatPrice>) =>
    site.useOffice(({ register }) => saveSupplier(register, 1, buy && { buy, sell: buy }));
  await setSupplier(createFlatPrice(30_000n));
  assert.equal(await listCents(plain.url), '10,30,10');
  const indexed = { index: 'day-ahead', factorPpm: 1_000_000n };
  await setSupplier(createFlatPrice(20_000n).map((band) => ({ ...band, ...indexed })));
  assert.equal(await listCents(plain.url), '503');
  assert.match(plain.logged.join(), /got no prices/);
  await until('indexed prices', async () => (await listCents(informed.url)) === '10,40,40');
  await setSupplier();
});

test('another amount, another chain or a withheld proof gets no seal', async () => {
  const first = await visit(NO_MEMORY);
  assert.deepEqual([first.state, Object.values(first.seals)], ['done', ['proved']]);
  const invoices = first.memory.invoices.map((one) => ({ ...one, grossCents: '164' }));
  const dearer = await visit(NO_MEMORY, { invoices });
  assert.deepEqual(Object.values(dearer.seals), ['broken']);
  assert.deepEqual(listFindings(dearer), [`invalid ${MARCH[1]}`]);
  assert.deepEqual(listFindings(await visit(first.memory, { invoices })), [`changed ${MARCH[1]}`]);

  const moved = await visit({ ...first.memory, chain: 'ab'.repeat(32) });
  assert.deepEqual([listFindings(moved), moved.seals], [['otherChain'], {}]);
  assert.deepEqual(moved.memory.invoices, first.memory.invoices);
  const misnamed = await visit(NO_MEMORY, { chain: 'ab'.repeat(32) });
  assert.deepEqual(listFindings(misnamed), ['otherChain']);

  const withhold: Call = (name, params) =>
    name === 'member_headers' ? Promise.reject(new Error('refused')) : call(name, params);
  const refused = await visit(first.memory, {}, withhold);
  assert.deepEqual(refused, { state: 'failed', memory: first.memory, seals: {} });
});

test('a reissue that is neither in a run nor recomputed gets no seal', async () => {
  const poseAsReissue = (async (name, params) => {
    if (name !== 'member_proof') return call(name, params);
    const { proof } = await call('member_proof', params as { number: string });
    const bill = proof?.kind === 'bill' ? proof.bill : assert.fail();
    const after = { ...formatAmounts(parseAmounts(bill.invoice)), points: bill.invoice.points };
    const state = { ...after, tariffs: '1', vatDays: [], hasOtherShares: 'true' };
    const revisions = [{ run: bill.invoice.run, after: state }];
    const invoice = { ...bill.invoice, kind: 'reissue', revisions };
    return { proof: { kind: 'bill', bill: { ...bill, invoice, values: [] } } };
  }) as Call;
  assert.deepEqual(Object.values((await visit(NO_MEMORY, {}, poseAsReissue)).seals), ['unproved']);
});

test('an invoice may disappear only after the shortest retention, the oldest first', async () => {
  const { memory } = await visit(NO_MEMORY);
  const [own = assert.fail()] = memory.invoices;
  const year = Number(own.date.slice(0, 4));
  const listAt = async (nowMs: number, known = memory, invoices = memory.invoices.slice(1)) =>
    listFindings(await visit(known, { invoices, nowMs }));
  assert.deepEqual(await listAt(Date.UTC(year + 1, 11, 1)), [`vanished ${MARCH[1]}`]);
  assert.deepEqual(await listAt(Date.UTC(year + 2, 0, 1)), []);
  const later = { ...own, number: 'LATER', date: `${year + 1}-01-01` };
  const both = { ...memory, invoices: [own, later] };
  assert.deepEqual(await listAt(Date.UTC(year + 9, 0), both, [own]), [`vanished ${MARCH[1]}`]);
});

test('what another tab has found is kept', async () => {
  const { memory } = await visit({ ...NO_MEMORY, chain: 'ab'.repeat(32) });
  assert.deepEqual(listFindings({ memory: keepFindings(NO_MEMORY, memory) }), ['otherChain']);
  assert.deepEqual(listFindings({ memory: keepFindings(dismissFindings(memory), memory) }), []);
});

test('a restore that leaves every invoice proved is noted, and raises no alarm', async () => {
  const restore = await copySite();
  await growBeyond((await visit(NO_MEMORY)).memory);
  const { memory } = await visit(NO_MEMORY);
  await restore();
  const listEnds = (report: Report) => report.memory.findings.map(({ end }) => end);
  const shorter = await visit(memory);
  assert.deepEqual(listEnds(shorter), ['harmless']);
  await growBeyond(memory);
  assert.deepEqual(listEnds(await visit(shorter.memory)), ['harmless']);
  assert.deepEqual(listEnds(await visit(memory)), ['harmless']);

  const withhold: Call = (name, params) =>
    name === 'member_proof' ? Promise.reject(new Error('refused')) : call(name, params);
  assert.deepEqual(listFindings(await visit(memory, {}, withhold)), ['altered']);
  assert.deepEqual(listFindings(await visit(memory, { isSharing: false })), ['altered']);
});

test('a restored and altered history is reported, also once it is longer again', async () => {
  const headers = await call('member_headers', {});
  const march = await visit(NO_MEMORY);
  const restore = await copySite();
  await close(APRIL[1]);
  const april = await visit(march.memory);
  assert.deepEqual([listFindings(april), Object.values(april.seals)], [[], ['proved', 'proved']]);

  // A node that was only behind ends the report by catching up.
  const lag = ((name, params) =>
    name === 'member_headers' ? headers : call(name, params)) as Call;
  const behind = await visit(april.memory, { invoices: [], member: 0 }, lag);
  assert.deepEqual(listFindings(behind), ['shorter']);
  assert.deepEqual(listFindings(await visit(behind.memory)), []);

  await restore();
  const shorter = await visit(april.memory);
  assert.deepEqual(listFindings(shorter), [`vanished ${APRIL[1]}`, 'shorter']);
  assert.deepEqual(shorter.memory.header, april.memory.header);

  // The new value of 31 March also brings a correction.
  await importDays([MARCH[1], APRIL[1]], '9');
  const { total } = await call('member_energy', { from: APRIL[0], to: APRIL[0] });
  assert.equal(total?.shared?.importWh, 2800, 'a new value replaces the cached shares');
  await close(APRIL[1]);
  await growBeyond(april.memory);
  // This browser never saw the shorter chain.
  const altered = await visit(april.memory);
  assert.deepEqual(listFindings(altered), [`changed ${APRIL[1]}`, 'altered']);
  assert.deepEqual(Object.values(altered.seals).sort(), ['broken', 'proved', 'proved']);
  assert.deepEqual(listFindings(await visit(altered.memory)), listFindings(altered));
  assert.deepEqual(listFindings(await visit(march.memory)), [], 'March is in both histories');
  const accepted = await visit(dismissFindings(altered.memory));
  assert.deepEqual([listFindings(accepted), accepted.memory.findings.length], [[], 2]);
  assert.deepEqual(Object.values(accepted.seals), ['proved', 'proved', 'proved']);
});

test("an open day shows no share until everybody's values are there", async () => {
  const day = '2025-04-03';
  const readShare = async (point: string, kwh: string) => {
    const file = writeFile(`${point}.csv`, formatRows([{ day, point, kwh: { 8: kwh } }], HOUR_MS));
    await site.useOffice(({ register }) => importData(register, [file]));
    return (await call('member_energy', { from: day, to: day })).total?.shared?.importWh;
  };
  assert.equal(await readShare('ONE', '1'), undefined);
  assert.equal(await readShare('ROOFG', '1'), undefined);
  for (const heater of HEATERS) assert.equal(await readShare(heater, '0'), undefined);
  assert.equal(await readShare('TWO', '3'), 300);
});
