// Which meters the preview names for reading zero, and which it leaves alone.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { createCommunity, formatCurve } from '../../cli/test/importCommunity.js';
import { DAY_MS } from '../../core/src/time.js';
import { importData } from '../src/importing/importData.js';
import { listZeroFindings } from '../src/invoices/zeroDays.js';
import { listZeroMeters } from '../src/sharing/zeroMeters.js';
import { PrepaidSite } from './prepaidSite.js';

/** One digit for each day's energy, or a dash for missing values. */
type Home = { readonly consumption?: string; readonly generation?: string };

function find(month: string, homes: readonly Home[], zone = 'Europe/Zurich'): string {
  const firstDay = parseDay(`2026-${month}-01`);
  const registers = homes.flatMap((home, member) =>
    (['consumption', 'generation'] as const).flatMap((direction) => {
      const days = [...(home[direction] ?? '')].flatMap((digit, i) =>
        digit === '-' ? [] : [[firstDay + i, { energy: BigInt(digit), intervals: 96 }] as const],
      );
      return home[direction] ? { member, name: '', point: '', direction, days: new Map(days) } : [];
    }),
  );
  return listZeroFindings(registers, { zone, firstDay })
    .map(({ member, direction, intervals }) => `${member} ${direction} ${intervals / 96}`)
    .join();
}

test('consumption is named after two days, unless the home supplies itself', () => {
  for (const [home, expected] of [
    [{ consumption: '5500550005' }, '0 consumption 5'],
    [{ consumption: '0000000000', generation: '0000000000' }, '0 consumption 10'],
    [{ consumption: '5505050-05' }, ''],
    [{ consumption: '5550055555', generation: '3330033333' }, '0 consumption 2'],
    [{ consumption: '1000000001', generation: '3333000333' }, ''],
    [{ consumption: '1000000001', generation: '3300000003' }, '0 consumption 7'],
    [{ consumption: '0000000000', generation: '9000000009' }, ''],
  ] as const)
    assert.equal(find('01', [home]), expected, JSON.stringify(home));
});

test('generation is not named for snow, a battery or a home without PV', () => {
  const plant = { generation: '9900009999' };
  const battery = { consumption: '1111111111', generation: '3000000333' };
  const dead = { ...battery, generation: '3000000003' };
  for (const [month, homes, expected] of [
    ['06', [plant], '0 generation 4'],
    ['06', [{ generation: '0000000000' }], '0 generation 10'],
    ['06', [{ generation: '9900999999' }], ''],
    ['01', [plant], ''],
    ['01', [plant, { generation: '9911019999' }], ''],
    ['01', [plant, { generation: '9971589999' }], '0 generation 3'],
    ['06', [battery], ''],
    ['06', [dead], '0 generation 8'],
    ['01', [dead, { generation: '9999999999' }], ''],
    ['06', [{ consumption: '5555555555', generation: '0000000000' }], ''],
  ] as const)
    assert.equal(find(month, homes), expected, `${month} ${JSON.stringify(homes)}`);
  assert.equal(find('01', [plant], 'Australia/Sydney'), '0 generation 4');
});

test("a table's zeros are named also where they began before the run", (t) => {
  const { register, write } = createCommunity(t);
  const files = [
    formatCurve({ day: '2026-05-28', days: 3, kwh: () => 0.1 }),
    formatCurve({ day: '2026-05-31', days: 2, kwh: () => 0 }),
    formatCurve({ day: '2026-06-02', days: 2, kwh: () => 0.2 }),
  ].map((text, i) => write(`${i}.csv`, text));
  assert.deepEqual(importData(register, files).refused, []);
  const list = (from: string) =>
    listZeroMeters(register, { firstDay: parseDay(from), lastDay: parseDay('2026-06-10') }).map(
      ({ name, point, from: first, to }) => [name, point, first, to],
    );
  assert.deepEqual(list('2026-06-01'), [['Member 1', 'P1', '2026-05-31', '2026-06-01']]);
  assert.deepEqual(list('2026-06-02'), []);
});

test('a prepaid preview names a meter that stands still, and not a silent one', async (t) => {
  const site = await PrepaidSite.start({ day: '2026-03-01' });
  t.after(() => site.stop());
  const [, stuck, silent] = await Array.fromAsync(['Ann', 'Bob', 'Cy'], (one) => site.addHome(one));
  site.passPeriods(4 * 24 + 2, (id, endMs) => {
    const isLater = endMs > parseDay('2026-03-03') * DAY_MS;
    if (id === silent) return isLater ? undefined : { exportWh: 10n };
    return { importWh: id === stuck && isLater ? 0n : 100n };
  });
  const { findings } = await site.call('billing_preview', { to: '2026-03-04' });
  assert.deepEqual(
    findings.filter(({ kind }) => kind === 'zero').map(({ name, from, to }) => [name, from, to]),
    [['Bob', '2026-03-03', '2026-03-04']],
  );
});
