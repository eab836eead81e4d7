// Options, logs, metrics, clocks.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { until } from '../../test/support/until.js';
import { createNodeClock } from '../src/clock.js';
import { SteppedClock } from '../src/stepping/steppedClock.js';
import { checkOptions, loadOptions } from '../src/config.js';
import { createLogger } from '../src/health/log.js';
import { createMetrics, METRICS, watchLoopLag } from '../src/health/metrics.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-config-'));
after(() => rmSync(dir, { recursive: true }));

const base = { name: 'ann', dataDir: '/var/lib/busbar' };

const refusesOption = (option: string) => (error: unknown) =>
  error instanceof ProtocolError && error.code === 'CONFIG' && error.data['option'] === option;

test('defaults, file and overrides: the command line stands before the file', () => {
  const path = join(dir, 'node.toml');
  writeFileSync(
    path,
    ['name = "ben"', 'dataDir = "/data"', 'role = "validator"', '[rpc]', 'port = 9200'].join('\n'),
  );
  const options = loadOptions(path, { name: 'cleo', rpc: { host: '::1' }, logLevel: undefined });
  assert.equal(options.name, 'cleo');
  assert.equal(options.role, 'validator');
  assert.deepEqual(options.rpc, { host: '::1', port: 9200 });
  assert.equal(options.logLevel, 'info');
  assert.equal(loadOptions(undefined, base).keys.allowPlain, false);
});

test('frozen all the way down', () => {
  const options = checkOptions(base, { peers: [] });
  for (const part of [options, options.rpc, options.peers, options.keys])
    assert.ok(Object.isFrozen(part));
});

test('a refusal names its option', () => {
  const cases: [object, string][] = [
    [{ role: 'king' }, 'role'],
    [{ rpc: { port: 70_000 } }, 'rpc.port'],
    [{ rpc: { prot: 1 } }, 'rpc.prot'],
    [{ nmae: 'x' }, 'nmae'],
    [{ name: '' }, 'name'],
    [{ peers: [{ publicKey: 'ab', address: '/ip4/1.2.3.4/tcp/1' }] }, 'peers.0.publicKey'],
    [{ peers: [{ publicKey: 'ab'.repeat(32), address: '1.2.3.4:1' }] }, 'peers.0.address'],
    [{ verifyWorkers: -1 }, 'verifyWorkers'],
    [{ listen: 'tcp://x' }, 'listen'],
  ];
  for (const [bad, option] of cases)
    assert.throws(() => checkOptions(base, bad as never), refusesOption(option), option);
  assert.throws(() => checkOptions({ name: 'x' }), refusesOption('dataDir'));
  assert.throws(() => loadOptions(join(dir, 'none.toml')), refusesOption('file'));
  const path = join(dir, 'bad.toml');
  writeFileSync(path, 'name = \n');
  assert.throws(() => loadOptions(path), refusesOption('file'));
});

test('a log line is one JSON object with level, time and fields; bigints as text', () => {
  const lines: string[] = [];
  const destination = { write: (line: string) => void lines.push(line) };
  const log = createLogger({ name: 'ann', level: 'info', destination });
  log.debug('not written');
  log.child({ room: 'net' }).info('block', { height: 7n, txs: 3, code: undefined });
  log.error('refused', { option: 'x', code: 'CONFIG', error: 'why' });
  assert.equal(lines.length, 2);
  const [first, second] = lines.map((line) => JSON.parse(line) as Record<string, unknown>);
  assert.match(String(first?.['time']), /^\d{4}-\d\d-\d\dT/);
  assert.equal(first?.['level'], 'info');
  assert.deepEqual([first?.['room'], first?.['height'], first?.['node']], ['net', '7', 'ann']);
  assert.deepEqual([second?.['code'], second?.['option']], ['CONFIG', 'x']);
  assert.ok(!log.writes('debug') && log.writes('warn'));
});

test('metrics: every row is exposed, with help and unit in its name', async () => {
  const metrics = createMetrics('ann');
  metrics.count('busbar_tx_refused_total', 2, { code: 'EXPIRED' });
  metrics.took('busbar_finality_seconds', 42);
  metrics.beforeScrape(() => metrics.set('busbar_height', 9));
  const text = await metrics.expose();
  assert.match(text, /busbar_tx_refused_total\{.*code="EXPIRED".*\} 2/);
  assert.match(text, /busbar_height\{node="ann"\} 9/);
  assert.match(text, /busbar_finality_seconds_bucket\{.*le="0.05".*\} 1/);
  assert.match(text, /busbar_finality_seconds_bucket\{.*le="0.02".*\} 0/);
  for (const [name, row] of Object.entries(METRICS)) {
    assert.ok(text.includes(`# TYPE ${name} ${row.type}`), name);
    assert.ok(row.help.endsWith('.'), name);
    if (row.type === 'counter') assert.match(name, /_total$/);
  }
});

test('loop lag: a busy loop is seen', async () => {
  const lags: number[] = [];
  const stop = watchLoopLag((lag) => lags.push(lag), 10);
  const endMs = performance.now() + 60;
  while (performance.now() < endMs);
  await until('a measured lag', () => lags.length > 0);
  stop();
  assert.ok((lags[0] ?? 0) >= 40);
});

test('chain clock: rate and start, waits rounded up, never negative', () => {
  const clock = new SteppedClock(1_000_000);
  const genesis = { demo: true, wallStartMs: 1_000_000n, chainStartMs: 5_000n, rate: 360 };
  const { chainNowMs } = createNodeClock(genesis as Parameters<typeof createNodeClock>[0], clock);
  assert.equal(chainNowMs(), 5_000n);
  clock.moveTo(1_000_010.7);
  assert.equal(chainNowMs(), 8_600n);
  clock.moveTo(0);
  assert.equal(chainNowMs(), 0n);
});

test('options of earlier releases have no effect, and no port opens by itself', () => {
  const retired = { pruneAfterDays: 90, retentionDays: { events: 90 } };
  assert.deepEqual(checkOptions({ ...base, ...retired }), checkOptions(base));
  assert.equal(checkOptions({ name: 'node', dataDir: 'data' }).listen, 'none');
});
