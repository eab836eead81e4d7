// Changing how a running home reads its meter: a failed change loses nothing.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { HomeEvents } from '../../client/src/events.js';
import { homePaths } from '../src/folder/paths.js';
import { changeSettings, readSettings, writeSettings } from '../src/folder/settings.js';
import { readFirstValue } from '../src/meters/firstValue.js';
import { secretIn } from '../src/meters/secret.js';
import { Gauge, type GaugeOptions } from '../src/run/gauge.js';
import { Setup } from '../src/setup/setup.js';

async function openSetup(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-setup-'));
  t.after(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, 'state'));
  const nodes = [{ name: 'centre', publicKey: '0'.repeat(64), address: '' }];
  writeSettings(dir, { format: 1, name: 'Home 1', chainId: '0'.repeat(64), nodes });
  const server = createServer((_, response) => response.end('1.5'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const keep = new MemoryKeep();
  const gauge = new Gauge({
    dir,
    keep,
    past: new MeterPast(keep),
    events: new HomeEvents(),
    settings: { kind: 'post' },
    market: () => undefined,
    onChain: () => undefined,
    home: { clock: { now: Date.now } } as GaugeOptions['home'],
  });
  const setup = new Setup({
    dir,
    gauge,
    signal: new AbortController().signal,
    applySettings: async (changes) => changeSettings(dir, changes),
  });
  const change = async (secret?: string): Promise<void> => {
    const { id } = await setup.my_meter_try({ meter: { kind: 'poll', import: { url } }, secret });
    while ((await setup.my_meter({})).trial?.state === 'running') await sleep(5);
    await setup.my_meter_save({ id });
  };
  return { dir, change };
}

test('a change that cannot be saved keeps the old secret; a saved one removes it', async (t) => {
  const { dir, change } = await openSetup(t);
  const readSecret = (): string => {
    const { meter } = readSettings(dir);
    return secretIn(dir, (meter.kind === 'poll' && meter.tokenFile) || 'none');
  };
  await change('first');
  const path = homePaths(dir).settings;
  const written = readFileSync(path);
  writeFileSync(path, '{"format":');
  await assert.rejects(change('second'), { code: 'FILE_FORMAT' });
  writeFileSync(path, written);
  assert.equal(readSecret(), 'first');
  await change('third');
  assert.equal(readSecret(), 'third');
  await change();
  assert.deepEqual(readdirSync(join(dir, 'state')), []);
});

test('a test that was cancelled before it began does not wait for the meter', async () => {
  const options = { dir: '.', seconds: 1, advice: '', signal: AbortSignal.abort() };
  await assert.rejects(
    readFirstValue({ kind: 'post' }, { ...options, needs: 'import' }),
    /cancelled/,
  );
});
