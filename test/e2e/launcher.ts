// A real `busbar run` on loopback, and requests to it from this or "another" machine.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type IncomingHttpHeaders, type IncomingMessage, request as sendPlain } from 'node:http';
import { request as sendTls } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { PROGRAM } from '../../operator/src/installation.js';
import { until } from '../support/until.js';

/** The launcher takes only 127.0.0.1 for its own machine. macOS has no other loopback address. */
export const OTHER_MACHINE = '127.0.0.2';
export const noOtherMachine =
  process.platform !== 'linux' && 'only Linux has further loopback addresses';

export interface Request {
  /** Makes it a POST. An object is sent as JSON. */
  readonly body?: object;
  readonly method?: string;
  readonly token?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly from?: string;
  readonly isPlain?: boolean;
  readonly port?: number;
}

export interface Reply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  readonly json: ReturnType<typeof JSON.parse>;
}

export class TestLauncher {
  readonly dir: string;
  /** Of the present process. */
  log = '';
  port = 0;
  /** Of the browser that `signIn` has signed in. */
  token = '';
  #child: ChildProcess | undefined;

  readonly #program: string;

  constructor(dir: string, program: string = PROGRAM) {
    this.#program = program;
    this.dir = dir;
  }

  get url(): string {
    return `https://127.0.0.1:${this.port}/`;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get exitCode(): number | undefined {
    return this.#child?.exitCode ?? undefined;
  }

  get ingressPort(): number {
    return Number(/reaches it on port (\d+)/.exec(this.log)?.[1]);
  }

  async start(args: readonly string[] = [], env: NodeJS.ProcessEnv = {}): Promise<void> {
    const isDefault = env.HOME !== undefined && this.dir === join(env.HOME, 'busbar');
    const folder = isDefault ? [] : ['--dir', this.dir];
    const line = ['run', ...folder, '--host', '127.0.0.1', '--port', '0', ...args];
    const child = spawn(process.execPath, [this.#program, ...line], {
      env: { ...process.env, ...env },
    });
    this.#child = child;
    this.log = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (part) => {
        this.log += part;
      });
    this.port = Number((await this.waitForLog(/localhost:(\d+)\/start\/.*fingerprint/s))[1]);
  }

  waitForLog(pattern: RegExp): Promise<RegExpExecArray> {
    const describe = (): string => `${pattern} in:\n${this.log}`;
    return until(describe, () => {
      const found = pattern.exec(this.log);
      return found ?? (this.#child?.stdout?.closed ? assert.fail(describe()) : undefined);
    });
  }

  async waitForStatus(status: string): Promise<void> {
    const isReached = async () => (await this.request('health')).json.status === status;
    await until(() => `status ${status}:\n${this.log}`, isReached);
  }

  /** Returns the exit status. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null | undefined> {
    const child = this.#child;
    if (child?.kill(signal)) await once(child, 'close');
    return child?.exitCode;
  }

  /** Over TLS from another machine by default, and checks the certificate. */
  async request(path: string, given: Request = {}): Promise<Reply> {
    const { body, token, from = OTHER_MACHINE, port = this.port } = given;
    const isFile = body instanceof Uint8Array;
    const options = {
      host: '127.0.0.1',
      port,
      path: `/${path}`,
      method: given.method ?? (body === undefined ? 'GET' : 'POST'),
      localAddress: from,
      agent: false,
      servername: '',
      ca: readFileSync(join(this.dir, 'access', 'certificate.pem')),
      headers: {
        connection: 'keep-alive',
        ...(body && { 'content-type': `application/${isFile ? 'octet-stream' : 'json'}` }),
        ...(token !== undefined && { authorization: `Bearer ${token}` }),
        ...given.headers,
      },
    };
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      (given.isPlain ? sendPlain : sendTls)(options, resolve)
        .on('error', reject)
        .end(isFile ? body : JSON.stringify(body)),
    );
    const { statusCode: status = 0, headers } = response;
    const answer = await text(response);
    const isJson = answer !== '' && headers['content-type']?.startsWith('application/json');
    return { status, headers, text: answer, json: isJson ? JSON.parse(answer) : undefined };
  }

  /** A request of the first-start page, by default from the signed-in browser. */
  async call(name: string, body: object = {}, given: Request = {}): Promise<Reply['json']> {
    return (await this.request(`start/api/${name}`, { body, token: this.token, ...given })).json;
  }

  /** The newest code in the log. */
  async readCode(): Promise<string> {
    return (await this.waitForLog(/.*Sign-in code: (\S+)/s))[1] ?? '';
  }

  async signIn(): Promise<void> {
    this.token = (await this.call('claim', { code: await this.readCode() })).token;
  }
}
