// Runs a real server on loopback for a test, from a private folder and never as root.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { identityFor } from '../../home/src/phones/certificate.js';
import { createTempFolder } from './tempFolder.js';
import { until } from './until.js';

export const HOST = '127.0.0.1';

interface Account {
  readonly uid: number;
  readonly gid: number;
  readonly user: string;
  readonly group: string;
}

/** A server never runs as root, so one configuration serves every user. */
function findServerAccount(): Account {
  const user = process.getuid?.() === 0 ? 'nobody' : userInfo().username;
  const read = (option: string): string =>
    spawnSync('id', [option, user], { encoding: 'utf8' }).stdout.trim();
  return { uid: Number(read('-u')), gid: Number(read('-g')), user, group: read('-gn') };
}

/** The private folder of a server, and the account that owns it and runs the server. */
export class ServerFolder {
  readonly account: Account = findServerAccount();
  readonly path: string;

  constructor(name: string) {
    this.path = this.#handOver(createTempFolder(name));
  }

  #handOver(path: string): string {
    if (process.getuid?.() === 0) chownSync(path, this.account.uid, this.account.gid);
    return path;
  }

  createFolder(name: string): string {
    mkdirSync(join(this.path, name));
    return this.#handOver(join(this.path, name));
  }

  /** The server never sees a part of the file. */
  write(name: string, content: string | Uint8Array): string {
    const draft = join(this.path, 'draft');
    writeFileSync(draft, content);
    renameSync(this.#handOver(draft), join(this.path, name));
    return join(this.path, name);
  }

  /** Writes key.pem and certificate.pem, and returns the certificate. */
  async createCertificate(): Promise<string> {
    // TLS checks it by the real time, whatever a test has done to `Date.now`.
    const nowMs = Math.round(performance.timeOrigin + performance.now());
    const options = { names: [HOST, 'localhost'], nowMs };
    const { key, cert } = await identityFor(join(this.path, 'identity.pem'), options);
    this.write('key.pem', key);
    this.write('certificate.pem', cert);
    return cert;
  }

  /** Runs a server until the returned function is called, or this process ends in any way. */
  async start(command: readonly string[], isReady: () => Promise<boolean>) {
    // The system closes the pipe even if this process is killed. The shell then kills the process
    // group, which `detached` has made for the server alone.
    // The standard input is redirected because vsftpd writes its errors there.
    const script = 'exec 3<&0; (read -r line <&3; kill -s KILL 0) & exec "$@" <&2 3<&-';
    const { uid, gid } = this.account;
    const child = spawn('sh', ['-c', script, 'sh', ...command], {
      cwd: this.path,
      detached: true,
      ...(process.getuid?.() === 0 && { uid, gid }),
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        output = `${output}${chunk}`.slice(-4000);
      });
    const closed = once(child, 'close');
    const handles = [child, ...([child.stdin, child.stdout, child.stderr] as Socket[])];
    const stop = async (): Promise<void> => {
      for (const handle of handles) handle.ref();
      child.stdin.destroy();
      await closed;
    };
    // A test that fails before it stops the server must still be able to exit.
    for (const handle of handles) handle.unref();
    await until(
      () => `${command[0]} answers: ${output}`,
      () => {
        assert.equal(child.exitCode ?? child.signalCode, null, `${command[0]} ended: ${output}`);
        return isReady();
      },
    );
    return stop;
  }
}
