// `busbar meter try`, `simulate` and `gateway` as a person uses them, and a gateway's bad day.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { type TestContext, test } from 'node:test';
import { person, testGenesis } from '../../state/test/harness.js';
import { goThroughBadDay } from '../../test/crash/gateway.js';
import { noTerminals } from '../../test/terminalPair.js';
import * as meter from '../src/commands/meter.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { startGateway } from '../../operator/src/meters/gateway.js';
import { TestNode } from './testNode.js';
import { SEEDS } from '../../test/seed.js';

const node = await TestNode.start({
  genesis: testGenesis(['ann']),
  modules: [meter],
  keys: ['bob'],
});
const simulator = spawn(process.execPath, [
  ...[PROGRAM, 'meter', 'simulate', 'dlt645', '--port', 'tcp://127.0.0.1:0', '--address', '161'],
  ...['--import', '1206.42', '--export', '3', '--power', '0'],
]);
const [greeting] = (await once(createInterface({ input: simulator.stdout }), 'line')) as [string];
const port = greeting.split(' ').at(-1) ?? '';
test.after(async () => {
  simulator.kill('SIGTERM');
  await Promise.all([once(simulator, 'exit'), node.stop()]);
});

function saved(name: string, json: object): string {
  const text = JSON.stringify(json, null, 2).replaceAll('\n', '\r\n');
  writeFileSync(node.file(name), `\uFEFF${text}`);
  return node.file(name);
}

test('try shows the registers, and settings that work from a file too', async () => {
  const { out } = await node.run(['meter', 'try', 'dlt645', '--port', port]);
  assert.match(out, /number 000000000161.*\nimport {2}1206.42 kWh\nexport {2}3 kWh\n/);
  const home = JSON.parse(`{${out.trimEnd().split('\n').at(-1)}}`) as object;
  const again = await node.run(['meter', 'try', saved('home.json', home), '--json']);
  const { importWh, exportWh, meter: settings } = JSON.parse(again.out) as Record<string, unknown>;
  assert.deepEqual([importWh, exportWh, settings], ['1206420', '3000', { kind: 'dlt645', port }]);
});

const absent = saved('absent.json', { kind: 'dlt645', port, address: '7', waitMs: 20 });
const gateway = (name: string, ...meters: readonly object[]) => [
  ...['gateway', saved(name, { meters }), '--dir', node.dir],
];
const entry = { key: 'bob.json', meter: { kind: 'dlt645', port } };
const REFUSED: readonly (readonly [line: readonly string[], code: string, why: RegExp])[] = [
  [['try', absent], 'METER_FAULT', /no meter responds.*swap the wires/],
  [['try', 'p1', '--port', port, '--seconds', '1'], 'METER_FAULT', /no value in 1 s/],
  [['try', 'dlt'], 'USAGE', /expected one of dlt645, /],
  [['try', 'sml'], 'USAGE', /needs --port/],
  [['try', 'sml', '--port', 'ttyUSB0'], 'USAGE', /^--port: expected a serial device/],
  [
    ['try', 'sml', '--port', port, '--address', '1'],
    'USAGE',
    /--address does not apply to this kind/,
  ],
  [
    ['try', absent, '--baud', '1200'],
    'USAGE',
    /--baud cannot be combined with a settings file: put the setting into/,
  ],
  [['simulate', 'p1', '--port', port], 'METER_FAULT', /choose another port/],
  [['simulate', 'p1', '--port', port, '--faults', 'rain'], 'USAGE', /one or more of noise, half/],
  [gateway('twice.json', entry, entry), 'KEY_FILE', /another meter uses this key/],
  [gateway('post.json', { ...entry, meter: { kind: 'post' } }), 'FILE_FORMAT', /meters.0.meter: /],
  [
    gateway('map.json', { ...entry, meter: { kind: 'modbus', port, map: 'none.json' } }),
    'NOT_FOUND',
    /none.json is missing/,
  ],
];
test('what cannot work is refused with what to do', async () => {
  for (const [line, expected, why] of REFUSED) {
    const { code, message } = await node.run(['meter', ...line]);
    assert.equal(code, expected, message);
    assert.match(message, why);
  }
});

test('a gateway names a key that is not bound, and runs once for its file', async () => {
  const line = gateway('unbound.json', entry);
  let onWarning: (text: string) => void = () => undefined;
  const warned = new Promise<string>((done) => {
    onWarning = done;
  });
  const running = await startGateway(node.file('unbound.json'), {
    dir: node.dir,
    say: (_, text) => void (/readings cannot be submitted yet/.test(text) && onWarning(text)),
  });
  try {
    assert.match(
      await warned,
      /^bob.json: readings cannot be submitted yet: UNKNOWN_METER: bb1.* busbar meter bind/,
    );
    assert.equal((await node.run(['meter', ...line])).code, 'STORE_LOCKED');
  } finally {
    await running.close();
  }
});

test('a gateway signs for the meter whose lost key its own has replaced', async () => {
  const { view } = node;
  const [centre, id] = [person('centre'), (name: string) => view.test.id(person(name))];
  const last = { importWh: 0n as never, exportWh: 0n as never };
  const key = { market: '', account: id('ann meter'), publicKey: person('bob').key };
  // Without a binding it says for which account it waits.
  view.block(view.tip().timeMs + 1n, [
    view.test.tx(centre, 'replaceKey', key),
    view.test.tx(centre, 'unbindMeter', { market: '', participant: id('ann'), ...last }),
  ]);
  gateway('heir.json', entry);
  let onWarning: (text: string) => void = () => undefined;
  const warned = new Promise<string>((done) => {
    onWarning = done;
  });
  const running = await startGateway(node.file('heir.json'), {
    dir: node.dir,
    say: (_, text) => void (/readings cannot be submitted yet/.test(text) && onWarning(text)),
  });
  const said = await warned;
  await running.close();
  assert.ok(said.includes(node.idOf('ann meter')), said);
});

async function checkBadDay(t: TestContext, seed: number): Promise<void> {
  t.diagnostic(`seed ${seed}${noTerminals ? `; TCP alone: ${noTerminals}` : ''}`);
  const { lost, lostWh, wrong, readings, undeleted } = await goThroughBadDay({
    ...{ seed, wires: [noTerminals ? 'tcp' : 'terminal', 'tcp'], metersPerWire: 1 },
    ...{ readings: 20, kills: 3, offlineReadings: 5, damagePercent: 20 },
    ...{ periodWallMs: 300, waitMs: 100 },
  });
  assert.deepEqual({ lost, lostWh, wrong }, { lost: [], lostWh: 0n, wrong: [] }, `seed ${seed}`);
  assert.ok(readings >= 20, `seed ${seed}: ${readings} readings`);
  // The gateway may have been stopped before it saw that its last reading is final.
  assert.ok(undeleted <= 1, `seed ${seed}: ${undeleted} final readings are kept`);
}

// The days mostly wait, so they run at the same time.
test('damaged frames, kills and hours without a node: nothing lost, no wrong value', async (t) => {
  await Promise.all(SEEDS.map((seed) => checkBadDay(t, seed)));
});
