// The default port of JSON-RPC is also node_exporter's. No test here opens that port.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { loadOptions } from '../../node/src/config.js';
import { openFor } from '../../node/src/process/opening.js';
import { portFindings } from '../../operator/src/doctor/ports.js';
import * as init from '../src/commands/init.js';
import { runCommand } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-exporter-'));
after(() => rmSync(dir, { recursive: true }));

const createClash = (port: number): Error =>
  Object.assign(new Error('listen EADDRINUSE'), { code: 'EADDRINUSE', port });

test('init, doctor and start name node_exporter for the default port alone', async (t) => {
  t.mock.method(Server.prototype, 'listen', function (this: Server, { port }: { port: number }) {
    this.emit('error', createClash(port));
  });
  for (const [name, more, port] of [
    ['usual', [], 9100],
    ['other', ['--rpc-port', '9400'], 9400],
  ] as const) {
    const args = ['init', join(dir, name), '--name', name, '--plain', ...more];
    const { out } = await runCommand([init], args);
    const options = loadOptions(join(dir, name, 'node.toml'));
    assert.equal(options.rpc.port, port);
    const advice = (await portFindings(options)).map(({ next }) => next).join();
    const refusal = await openFor('rpc.port', () => Promise.reject(createClash(port))).catch(
      String,
    );
    for (const text of [out, advice, refusal])
      assert.equal(text.includes('node_exporter'), port === 9100, text);
  }
});
