// The comparison of all bills with the home's own meter, and the patience with estimates.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOUR_MS } from '../../../core/src/time.js';
import {
  compareWithMeter,
  METER_TOLERANCE_WH,
  type MeterCheck,
  watchEstimates,
} from '../../src/audit/meter.js';

const HOUR = BigInt(HOUR_MS);
const prices = { retail: 300n, feedIn: 80n };

/** The meter counts 100 Wh an hour each way. `excessAt` gives what the bills have beyond it. */
function listNotices(hours: bigint, excessAt: (hour: bigint) => readonly [bigint, bigint]) {
  let meter: MeterCheck = { device: 'first' };
  const found = [];
  for (let hour = 0n; hour <= hours; hour++) {
    const own = { importWh: 5000n + 100n * hour, exportWh: 100n * hour };
    const [importWh, exportWh] = excessAt(hour).map((wh) => 100n * hour + wh);
    const figures = { totalImportWh: importWh, totalExportWh: exportWh } as never;
    const newest = { endMs: hour * HOUR, own, isMetered: true, prices };
    const now = { figures, device: 'first', timeMs: hour * HOUR };
    const next = compareWithMeter({ ...meter, newest }, now);
    meter = next.meter;
    found.push(...next.notices.map(({ energyWh, amount }) => [hour, energyWh, amount]));
  }
  return found;
}

test('light-clients 5.2a: energy beyond the meter is one notice, after a day', () => {
  const found = listNotices(80n, (hour) => (hour < 2n ? [0n, 0n] : [4000n, -1000n]));
  assert.deepEqual(found, [[27n, 5000n, 4000n * 300n + 1000n * 80n]]);
});

test('light-clients 5.2a: what is corrected within a day, or is tiny, is no notice', () => {
  assert.deepEqual(
    listNotices(80n, (hour) => [hour % 24n === 0n ? 0n : 4000n, 0n]),
    [],
  );
  assert.deepEqual(
    listNotices(80n, (hour) => [hour === 0n ? 0n : METER_TOLERANCE_WH, 0n]),
    [],
  );
});

test('light-clients 5.2a: small excesses add up to a notice', () => {
  assert.deepEqual(
    listNotices(50n, (hour) => [hour, 0n]),
    [[46n, 46n, 46n * 300n]],
  );
});

test('light-clients 5.2a: an estimate is a warning unless a reading corrects it in a day', () => {
  const { estimates } = watchEstimates(undefined, { estimated: 700n, corrected: 0n }, 0n);
  const watch = (estimated: bigint, corrected: bigint, hours: bigint) =>
    watchEstimates(estimates, { estimated, corrected }, hours * HOUR).notices;
  assert.deepEqual(
    [watch(0n, 0n, 24n), watch(0n, 700n, 25n), watch(900n, 700n, 25n)],
    [[], [], []],
  );
  assert.deepEqual(watch(50n, 100n, 25n), [{ kind: 'estimated', atMs: 0n, amount: 650n }]);
});
