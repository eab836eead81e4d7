// What operators see of a bug in a step (consensus 5b): the RPC methods, `why`, the log, and the
// replay of an exported state, on nodes of one process.
import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { NEWEST_VERSION, VERSIONS } from '../../core/src/rules.js';
import { inspect } from 'node:util';
import { eventsOf } from '../../rpc/src/methods/events.js';
import { TYPED_METHODS } from '../../rpc/src/methods/table.js';
import type { ChainMs, PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { OnWrite } from '../../state/src/containment/supervisor.js';
import { PARKED } from '../../state/src/parking/tables.js';
import { person } from '../../state/test/harness.js';
import { replayNextBlocks, replayParked } from '../src/faults/replay.js';
import { encodeTrailer, loadState, readTrailer } from '../src/faults/replayFile.js';
import { viewOf } from '../src/query/nodeView.js';
import { adviseUpgrade } from '../src/upgrades/advice.js';
import { Cluster, type ClusterOptions, quietLog } from './cluster.js';

const failMark: OnWrite = (unit) => {
  if (unit.kind === 'step' && unit.due.step === 'markReading') throw new TypeError('injected');
};

async function startCluster(t: TestContext, buggy: readonly string[], options: ClusterOptions) {
  const lines: string[] = [];
  const record = (data: object, message: string): void =>
    void lines.push(`${message} ${inspect(data)}`);
  const log = (name: string) =>
    name === 'v1' ? { ...quietLog, info: record, error: record } : quietLog;
  const cluster = new Cluster({ ...options, log });
  t.after(() => cluster.close());
  for (const name of buggy) cluster.bugs.set(name, failMark);
  await cluster.startAll();
  assert.ok(await cluster.reach(1n));
  const openView = (name: string) =>
    viewOf(present(cluster.nodes.get(name), 'a running node'), {
      name,
      roles: [],
      version: '0',
      addressOf: () => '',
    });
  const findCause = (name: string, code: string): string | undefined =>
    openView(name)
      .why()
      .causes.find((cause) => cause.code === code)?.detail;
  // Four periods end, and the step markReading of each is due.
  cluster.skip(4n * 15_000n);
  return { cluster, lines, openView, findCause };
}

const ALL = ['centre', 'standby', 'v1'];

test('consensus 5b.5: parked periods are reported until a vote unwinds them', async (t) => {
  const { cluster, lines, openView, findCause } = await startCluster(t, ALL, { validators: 1 });
  assert.ok(await cluster.until(({ executor }) => executor.world().entries(PARKED).length >= 3));
  cluster.bugs.clear();
  const view = openView('v1');
  const caller = undefined as never;
  const { periods, markets } = await TYPED_METHODS.market_parked.run(view, {}, caller);
  assert.deepEqual(markets, [{ market: 'spot', parked: periods.length, paused: true }]);
  const { period, step, start, height } = present(periods[0], 'a parked period');
  assert.deepEqual([step, start], ['markReading', period * 900_000n]);
  const readPeriod = () =>
    TYPED_METHODS.market_period.run(view, { market: 'spot', period }, caller);
  assert.equal((await readPeriod()).parked?.status, 'parked');
  const events = eventsOf(view, height)?.upTo('account') ?? [];
  assert.ok(events.some(({ data }) => (data as { parked?: boolean }).parked === true));
  assert.match(findCause('v1', 'PERIOD_PARKED') ?? '', /busbar parked retry spot/);
  assert.match(findCause('v1', 'MARKET_PAUSED') ?? '', /takes no new orders/);
  assert.deepEqual([view.degraded(), view.why().notes], [[], undefined]);
  const countLines = (text: string): number => lines.filter((line) => line.includes(text)).length;
  assert.equal(countLines('a period is parked'), periods.length);

  const { file } = await view.snapshot();
  appendFileSync(file, encodeTrailer({ genesis: '{}', timeMs: '0', program: '0' }));
  const at = loadState(file, readTrailer(file).snapshotBytes, cluster.genesis);
  const timeMs = (at.parent.timeMs + 900_000n) as ChainMs;
  for (const remedy of ['retry', 'unwind'] as const) {
    const results = replayParked(at, { remedy, timeMs }).map(({ result }) => result);
    assert.deepEqual(new Set(results), new Set(['succeeds']));
  }
  assert.equal(replayNextBlocks(at, timeMs).result, 'succeeds');
  assert.throws(() => readTrailer(join(cluster.dir, 'none')), { code: 'NOT_FOUND' });
  appendFileSync(file, 'x');
  assert.throws(() => readTrailer(file), { code: 'FILE_FORMAT' });

  const range = { firstPeriod: 0n as PeriodIndex, lastPeriod: 99n as PeriodIndex };
  cluster.skip(15_000n);
  await view.submitTx(cluster.tx(person('v1'), 'unwind', { market: 'spot', ...range }).bytes);
  assert.ok(await cluster.until(({ executor }) => executor.world().entries(PARKED).length === 0));
  const { parked, unwound, paused } = await readPeriod();
  assert.deepEqual([parked, paused, unwound !== undefined], [undefined, undefined, true]);
  assert.equal(countLines("by: 'unwind'"), periods.length);
  assert.equal(countLines('a paused market takes orders again'), 1);
  assert.equal(findCause('v1', 'PERIOD_PARKED'), undefined);
});

test('consensus 5b.3b: both halves of the validators explain the wait', async (t) => {
  const { cluster, findCause } = await startCluster(t, [...ALL, 'v2'], { validators: 4 });
  const explain = (name: string): string => findCause(name, 'STEP_SUCCEEDS') ?? '';
  assert.ok(await cluster.until(() => explain('v1') !== '' && explain('v4') !== ''));
  assert.match(explain('v1'), /markReading.* fails on this node.*different versions/);
  assert.match(explain('v4'), /markReading.* succeeds on this node.*different versions/);
});

const ADVICE = `upgrade it to version ${NEWEST_VERSION}`;

test('consensus 5b.9: version 5 reports OWN_FAULT and advises the upgrade', async (t) => {
  const options = { validators: 1, format: 5 };
  const { cluster, lines, openView, findCause } = await startCluster(t, ALL, options);
  assert.ok(await cluster.until(() => findCause('centre', 'OWN_FAULT') !== undefined));
  assert.match(findCause('centre', 'OWN_FAULT') ?? '', /step markReading.*delete nothing/);
  assert.match(openView('v1').why().notes?.[0]?.detail ?? '', new RegExp(ADVICE));
  assert.equal(lines.filter((line) => line.includes(ADVICE)).length, 1);
});

test('every chain below the newest rules is advised to upgrade, until it has voted', () => {
  for (const version of VERSIONS)
    assert.equal(adviseUpgrade(version)?.includes(ADVICE), version < NEWEST_VERSION || undefined);
  assert.equal(adviseUpgrade(5, NEWEST_VERSION), undefined);
  assert.ok(adviseUpgrade(5, 6));
});
