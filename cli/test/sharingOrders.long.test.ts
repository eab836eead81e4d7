// Bills depend neither on the order in which values arrive nor on where a command was interrupted.
// The gate runs: /orders of arrival/
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { toHex } from '../../core/src/bytes.js';
import { readIntervalFiles } from '../../formats/src/intervals/read.js';
import type { IntervalFile } from '../../formats/src/intervals/series.js';
import { Calendar } from '../../community/src/importing/delivery.js';
import { importFile } from '../../community/src/importing/importFile.js';
import { readSettings } from '../../community/src/register/settings.js';
import { fetchPrices, openBooks } from '../../community/src/sharing/books.js';
import { freezeRun } from '../../community/src/sharing/freeze.js';
import { readDayPoints } from '../../community/src/sharing/frozen.js';
import { listInvoices } from '../../community/src/sharing/invoices.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import {
  type DayRows,
  formatRows,
  HOUR_MS,
  listAmounts,
  SharingCommunity,
} from './sharingCommunity.js';
import { assertProperty } from '../../test/property.js';

const members = [['roofG'], ['flatC', 'shopC']];
const LATER = '2025-07-01T00:00:00Z';

test('1,000 orders of arrival, with repeats and replacements, give identical bills', async (t) => {
  const community = await SharingCommunity.start({ members });
  t.after(() => community.stop());
  const { register, actor } = community;
  const date = '2025-04-01';
  const deliveries: readonly Omit<DayRows, 'day'>[] = [
    { point: 'roofG', kwh: { 11: '9', 12: '9' }, quality: 'provisional' },
    { point: 'roofG', kwh: { 11: '3', 12: '7' } },
    { point: 'flatC', kwh: { 11: '8', 12: '1' } },
    { point: 'flatC', kwh: { 11: '2', 12: null }, version: LATER },
    { point: 'shopC', kwh: { 11: '5', 12: null } },
    { point: 'shopC', kwh: { 11: null, 12: '4' }, quality: 'substitute' },
  ];
  // The point of a non-member keeps the register from copying each file to the disk.
  const stranger = { day: date, point: 'strangerC', kwh: {} };
  const paths = deliveries.map((rows) =>
    community.write(formatRows([{ day: date, ...rows }, stranger], HOUR_MS)),
  );
  const files = [...readIntervalFiles(paths)];
  const day = parseDay(date);
  const plan = {
    run: 1,
    firstDay: day,
    lastDay: day,
    issueDay: day + 1,
    chainId: actor.chainId,
    prices: await fetchPrices(await openBooks(register, actor.client)),
    checkFindings: () => undefined,
  };
  const options = { calendar: new Calendar(readSettings(register)), keepUnknown: false };
  // The hash covers all of an invoice, and the blinding all values of a day.
  const bill = (order: readonly IntervalFile[]): string[] =>
    register.rehearse(() => {
      for (const file of order) importFile(register, file, { ...options, readerOptions: '{}' });
      freezeRun(register, plan);
      return [
        ...listInvoices(register, {}).flatMap(({ data, hash }) => [data.totalCents, toHex(hash)]),
        ...readDayPoints(register, { run: 1, day }).map(({ blinding }) => toHex(blinding)),
      ];
    });
  const expected = bill(files);
  // 3 kWh are shared at 11:00, and 5 kWh at 12:00.
  assert.deepEqual([expected[0], expected[2]], ['-80', '160']);
  const orders = fc
    .array(fc.nat(files.length - 1), { maxLength: 3 })
    .map((repeats) => [...files.keys(), ...repeats])
    .chain((all) => fc.shuffledSubarray(all, { minLength: all.length }));
  const isSame = (order: number[]): void =>
    assert.deepEqual(bill(order.map((i) => files[i] as IntervalFile)), expected);
  await assertProperty(fc.property(orders, isSame), { numRuns: 1000 });
});

class Killed extends Error {}

/** Ends the work after its `at`th write or submission. Returns whether the work got that far. */
async function killAt(community: SharingCommunity, at: number, work: () => unknown) {
  const { register, actor } = community;
  const [{ run, exec }, { call }] = [register, actor.client];
  let steps = 0;
  const count = <Result>(result: Result): Result => {
    if (++steps === at) throw new Killed();
    return result;
  };
  register.run = (...args) => count(run.apply(register, args));
  register.exec = (sql) => {
    exec.call(register, sql);
    if (sql === 'COMMIT') count(undefined);
  };
  const client = actor.client as { call: (method: string, params: never) => Promise<unknown> };
  client.call = async (method, params) => {
    const answer = await (call as typeof client.call)(method, params);
    return method === 'tx_submit' ? count(answer) : answer;
  };
  try {
    await work();
    return false;
  } catch (error) {
    if (!(error instanceof Killed)) throw error;
    return true;
  } finally {
    Object.assign(register, { run, exec });
    Object.assign(client, { call });
  }
}

test('a kill after any write or submission of import or close books nothing twice', async (t) => {
  const community = await SharingCommunity.start({ members });
  t.after(() => community.stop());
  const createDay = (at: number, roof: string): DayRows[] =>
    members.flat().map((point) => ({
      day: formatDay(parseDay('2025-04-01') + at),
      point,
      kwh: { 12: point === 'roofG' ? roof : '10' },
    }));
  community.import(...createDay(0, '10'));
  await community.close('2025-04-01');
  let at = 0;
  // Each day is interrupted one step later than the day before, and corrects that day.
  for (let wasKilled = true; wasKilled;) {
    const today = createDay(++at, '10');
    const replaced = createDay(at - 1, '11').map((rows) => ({ ...rows, version: LATER }));
    const importDay = () => community.import(...today, ...replaced);
    const closeDay = () => community.close(today[0]?.day ?? '');
    const importKilled = await killAt(community, at, importDay);
    importDay();
    wasKilled = (await killAt(community, at, closeDay)) || importKilled;
    assert.deepEqual(listAmounts(await closeDay()), [
      ...['M1 invoice -100', 'M2 invoice 200', 'M1 correction -10', 'M2 correction 20'],
    ]);
  }
  assert.ok(at > 25, `only ${at} steps`);
  const { checked, faults, unchecked } = await community.audit();
  assert.deepEqual([faults, unchecked], [[], []]);
  assert.deepEqual([checked.runs, checked.invoices], [at + 1, 4 * at + 2]);
});
