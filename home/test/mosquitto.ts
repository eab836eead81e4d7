// A real mosquitto on a free loopback port.
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { publish, stayConnected } from '../src/alerts/mqttClient.js';

const PROGRAM = ['mosquitto', '/usr/sbin/mosquitto'].find(
  (name) => spawnSync(name, ['-h']).error === undefined,
);
export const NEEDS_MOSQUITTO = { skip: PROGRAM === undefined && 'mosquitto is not installed' };

export function createFolder(t: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-mqtt-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** Returns HOST:PORT. `files` maps settings that name a file, such as acl_file, to its content. */
export async function startMosquitto(
  t: TestContext,
  files: Readonly<Record<string, string>> = {},
): Promise<string> {
  const [dir, port] = [createFolder(t), await reservePort()];
  const lines = [`user ${userInfo().username}`, `listener ${port} 127.0.0.1`];
  for (const [setting, content] of Object.entries(files)) {
    writeFileSync(join(dir, setting), content, { mode: 0o600 });
    lines.push(`${setting} ${join(dir, setting)}`);
  }
  writeFileSync(join(dir, 'conf'), [...lines, 'allow_anonymous true', ''].join('\n'));
  const child = spawn(PROGRAM ?? '', ['-c', join(dir, 'conf')]);
  t.after(() => void child.kill('SIGKILL'));
  let log = '';
  const isRunning = await new Promise<boolean>((resolve) => {
    child.once('close', () => resolve(false));
    child.stderr.on('data', (part: Buffer) => {
      log += part.toString();
      if (/ running$/m.test(log)) resolve(true);
    });
  });
  if (isRunning) return `127.0.0.1:${port}`;
  throw new TypeError(`mosquitto did not start: ${log}`);
}

export const ANONYMOUS = { user: undefined, password: undefined, timeoutMs: 60_000 };

/** Returns a function that publishes as another program would. */
export const createSender =
  (server: string) =>
  (topic: string, payload: string, retain = false): Promise<void> =>
    publish({ ...ANONYMOUS, server }, [{ topic, payload, retain }]);

/** Returns a function that lists what has been published on a topic, oldest first. */
export async function watchTopics(
  t: TestContext,
  server: string,
): Promise<(topic: string) => string[]> {
  const got: { topic: string; text: string }[] = [];
  await new Promise<void>((onReady, onTrouble) => {
    const client = stayConnected({
      ...ANONYMOUS,
      server,
      topics: ['#'],
      onReady,
      onTrouble,
      hear: (topic, bytes) => got.push({ topic, text: String(bytes) }),
    });
    t.after(() => client.close());
  });
  return (topic) => got.filter((one) => one.topic === topic).map(({ text }) => text);
}
