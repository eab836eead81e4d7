// The installed package on arm64, with a real build of Node.js under qemu. Emulation takes about
// twenty times as long, so it starts only once.
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { findCached } from '../release/roots.js';
import { waitFor } from '../release/waiting.js';
import { Installed } from './installed.js';

const skip = !existsSync(findCached('arm64')) && 'qemu is not prepared: npm run test:prepare';
const installed = new Installed();

/** Returns a program that replaces itself with Busbar on the processor of a Raspberry Pi 4. */
function emulate(): string {
  const [root, file] = [findCached('arm64'), join(installed.dir, 'arm64.mjs')];
  const [qemu, node] = ['qemu-aarch64-static', join(root, 'usr/bin/node')];
  const line = [qemu, '-cpu', 'cortex-a72', '-L', root, node, installed.program];
  const args = `[...${JSON.stringify(line)}, ...process.argv.slice(2)]`;
  writeFileSync(file, `process.execve('/usr/bin/${qemu}', ${args}, process.env);`);
  return file;
}

before(() => (skip ? undefined : installed.install()));
after(async () => {
  await installed.stopAll();
  installed.remove();
});

test('on arm64, a community is founded and finalises a block', { skip }, async () => {
  const answers = ['--name', 'Oak', '--country', 'AT', '--market', 'sharing', '--price', '0.12'];
  const place = ['--dir', 'centre', '--host', '127.0.0.1', '--port', '0', '--no-service'];
  const setup = installed.start([emulate(), 'setup', ...answers, ...place, '--json']);
  await waitFor('the report', () => setup.waitFor(/"recoveryCode": ?"/));
  await waitFor('a final block', async () =>
    assert.match(await installed.busbar('status', '--dir', 'centre'), /^final +[1-9]/m),
  );
  await installed.stopAll();
});
