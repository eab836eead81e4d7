// A real community on one node, in a process of its own, with the console's server and an operator
// who is signed in:
//
//   const site = await startTestConsole({ market: 'metered' });   // default: sharing
//   await site.call('session', {});                                // typed, waits for long work
//   await page.goto(`${site.url}console/`), after page.addInitScript(site.signInScript)
//   await site.useOffice(({ register }) => ...);                   // direct access
//   await site.stop();
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readTaggedJson, writeTaggedJson } from '../../rpc/src/protocol/taggedJson.js';
import { until } from '../../test/support/until.js';
import { createSignUpLink } from '../src/access/operators.js';
import type { Office } from '../src/register/office.js';
import type { ParamsOf, ResultOf, RouteName } from '../src/console/routeTable.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { openOffice } from '../src/office/open.js';
import {
  createCommunity,
  finishSetUp,
  type NewCommunity,
} from '../../launcher/src/setup/create.js';
import { ANY_PORTS, findFreePorts } from '../../launcher/src/setup/ports.js';

export const OPERATOR = { name: 'operator 1', password: 'a long test password' };
const START_MS = 120_000;

export class TestConsole {
  readonly dir: string;
  readonly url: string;
  token = '';
  /** What the node has logged. */
  log = '';
  #node: ChildProcess | undefined;

  constructor(dir: string, url: string) {
    this.dir = dir;
    this.url = url;
  }

  get pid(): number | undefined {
    return this.#node?.pid;
  }

  get isRunning(): boolean {
    return this.#node?.exitCode === null && this.#node.signalCode === null;
  }

  get signInScript(): string {
    return `localStorage.setItem('busbar.console ' + location.pathname, '${this.token}')`;
  }

  useOffice<Result>(work: (office: Office) => Result | Promise<Result>): Promise<Result> {
    return openOffice({ dir: this.dir }, work);
  }

  /** Also after `halt`. */
  async start(): Promise<void> {
    const node = spawn(process.execPath, [PROGRAM, 'start', '--dir', this.dir]);
    this.#node = node;
    for (const stream of [node.stdout, node.stderr])
      stream.on('data', (text) => {
        this.log += text;
      });
    const isUp = async () => (await fetch(`${this.url}api/ping`).catch(() => undefined))?.ok;
    const describe = (): string => `a console:\n${this.log}`;
    await until(
      describe,
      () => (node.exitCode === null ? isUp() : assert.fail(describe())),
      START_MS,
    );
    await this.useOffice(finishSetUp);
    await this.signUp();
  }

  /** Also after a jump of the clock has ended the session. */
  async signUp(): Promise<void> {
    const link = await this.useOffice(({ register }) => createSignUpLink(register, this.url));
    const response = await this.post('signUp', { ...OPERATOR, code: link.split('=')[1] });
    this.token = ((await response.json()) as { token: string }).token;
  }

  /** A session does not outlast a restart, or a jump of the clock. */
  async signIn(): Promise<void> {
    const response = await this.request('signIn', OPERATOR);
    this.token = ((await response.json()) as { token: string }).token;
  }

  /** Encrypts the backups under a new recovery code, which it returns, and moves them. */
  async moveBackups(folder: string): Promise<string> {
    mkdirSync(folder, { recursive: true });
    const { code } = await this.call('recovery_newCode', {});
    await this.call('backups_setFolder', { folder, code });
    return code;
  }

  /** Stops the node and keeps its folder. */
  async halt(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const node = this.#node;
    if (node?.kill(signal)) await once(node, 'exit');
  }

  async stop(): Promise<void> {
    await this.halt('SIGKILL');
    rmSync(join(this.dir, '..'), { recursive: true, force: true });
  }

  /** One request, as it is answered. */
  post(name: string, params: unknown, token = this.token): Promise<Response> {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const body = writeTaggedJson(params);
    return fetch(`${this.url}api/${name}`, { method: 'POST', headers, body });
  }

  /** Confirms the password where needed and waits for long work. A failure throws, with `code`. */
  async request(name: string, params: unknown, token = this.token): Promise<Response> {
    let response = await this.post(name, params, token);
    while (response.status === 202) {
      const { job } = (await response.json()) as { job: string };
      response = await this.post('job', { job }, token);
    }
    if (response.ok) return response;
    const { code, message, explanation } = (await response.json()) as Record<string, unknown>;
    if (code !== 'PASSWORD_NEEDED')
      throw Object.assign(new Error(`${name}: ${message}`), { code, explanation });
    await this.request('confirm', { password: OPERATOR.password }, token);
    return this.request(name, params, token);
  }

  /** `token`: of a member's link; by default the operator's session. */
  async call<Name extends RouteName>(name: Name, params: ParamsOf<Name>, token = this.token) {
    return readTaggedJson(await (await this.request(name, params, token)).text()) as ResultOf<Name>;
  }

  async download<Name extends RouteName>(name: Name, params: ParamsOf<Name>, token = this.token) {
    return Buffer.from(await (await this.request(name, params, token)).arrayBuffer());
  }

  /** Returns the id of the upload. */
  async upload(name: string, body: string | Uint8Array): Promise<string> {
    const type = 'application/octet-stream';
    const headers = { authorization: `Bearer ${this.token}`, 'content-type': type };
    const url = `${this.url}api/upload?${new URLSearchParams({ name })}`;
    const response = await fetch(url, { method: 'POST', headers, body: Buffer.from(body) });
    assert.ok(response.ok, `the upload got status ${response.status}`);
    return ((await response.json()) as { id: string }).id;
  }
}

export async function startTestConsole(given: Partial<NewCommunity> = {}): Promise<TestConsole> {
  const dir = join(mkdtempSync(join(tmpdir(), 'busbar-console-')), 'community');
  const { market = 'sharing' } = given;
  const prices =
    market === 'sharing'
      ? { price: '0.10', from: '2020-01-01' }
      : { feedIn: '0.08', retail: '0.30' };
  const ports = await findFreePorts(ANY_PORTS);
  await createCommunity({
    dir,
    name: 'Test Community',
    country: 'AT',
    zone: 'Europe/Vienna',
    market,
    ...prices,
    language: 'en',
    ports,
    host: '127.0.0.1',
    ...given,
  });
  const site = new TestConsole(dir, `http://127.0.0.1:${ports.console}/`);
  await site.start().catch(async (error) => {
    await site.stop();
    throw error;
  });
  return site;
}
