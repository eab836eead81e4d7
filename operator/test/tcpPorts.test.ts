import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { reservePort, reservePorts } from '../src/connection/tcpPorts.js';

const MODULE = new URL('../src/connection/tcpPorts.js', import.meta.url);

/** Reserves ports in a process whose search is made to begin at `first`. */
async function reserveElsewhere(first: number, count: number) {
  const program = `
    import crypto from 'node:crypto';
    import { syncBuiltinESMExports } from 'node:module';
    crypto.randomInt = () => ${first} - 10_081;
    syncBuiltinESMExports();
    const { reservePorts } = await import(${JSON.stringify(MODULE)});
    console.log(JSON.stringify(await reservePorts(${count})));`;
  const args = ['--input-type=module', '-e', program];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as number[];
}

test('another process gets no reserved port, although nothing listens there yet', async () => {
  const own = await reservePorts(8);
  const others = await reserveElsewhere(Math.min(...own), 8);
  assert.equal(new Set([...own, ...others]).size, 16);
});

test('a reserved port can be bound', async (t) => {
  const server = createServer().listen(await reservePort(), '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
});

test('a port on which a server listens is passed over, also without a reservation', async (t) => {
  const [port = 0] = await reserveElsewhere(await reservePort(), 1);
  const server = createServer().listen(port, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  assert.notDeepEqual(await reserveElsewhere(port, 1), [port]);
});
