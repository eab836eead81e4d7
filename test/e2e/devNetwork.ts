// `busbar dev` for tests: a network of real processes in a directory of its own, reached over
// JSON-RPC alone; its processes can be killed. It decides nothing about what should be true.
// (interfaces.md "A network to script against")
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { ProtocolError } from '../../core/src/errors.js';
import type { Layout } from '../../core/src/sheets.js';
import { clientOf, type RpcClient } from '../../lab/src/network/client.js';
import { type EndpointFile, nodePaths } from '../../lab/src/network/files.js';
import { type HomeKeys, loadHomes } from '../../lab/src/network/keys.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { networkPaths, readJson } from '../../operator/src/connection/networkPaths.js';
import { foundOlderDev } from '../support/olderDev.js';
import { GENEROUS_MS, ignoreUnreachable, until } from '../support/until.js';

export interface DevOptions {
  /** `step`: the test moves the clock with `control`. */
  readonly rate: number | 'step';
  readonly homes: number;
  /** Another `busbar` than that of this build. */
  readonly program?: string;
  /** No command founds a chain with `tree`; of `more`, it knows the market and the validators. */
  readonly layout?: Layout;
  /** Further words of the command. */
  readonly more?: readonly string[];
  /** Further variables of its environment. */
  readonly env?: Readonly<Record<string, string>>;
}

/** A process that has ended refuses at once; one that is merely starved of CPU is waited for. */
export const CALL_MS = 30_000;
const STOP_MS = 30_000;
const TAIL_LINES = 12;

/** One look at a node. */
export interface Sight {
  readonly height: bigint;
  readonly hash: string;
}

/** Newest final block of a node; undefined while it does not answer. */
export async function sightOf(client: RpcClient): Promise<Sight | undefined> {
  const status = await ignoreUnreachable(() => client.call('node_status', {}));
  return status && { height: BigInt(status.height.final), hash: status.finalHash };
}

/** What is asked of processes that are watched. */
export interface Watched {
  readonly names: readonly string[];
  client(name: string): RpcClient;
}

/** Returns once all of them have a final block of this height. */
export async function reached(
  net: Watched,
  height: bigint,
  { names = net.names, limitMs = GENEROUS_MS } = {},
): Promise<void> {
  await until(
    `height ${height} at ${names.join(', ')}`,
    async () => {
      const sights = await Promise.all(names.map((name) => sightOf(net.client(name))));
      return sights.every((s) => s !== undefined && s.height >= height) ? true : undefined;
    },
    limitMs,
  );
}

export class DevNetwork implements Watched {
  readonly dir = mkdtempSync(join(tmpdir(), 'busbar-e2e-'));
  readonly #options: DevOptions;
  #child: ChildProcess | undefined;
  readonly #onExit = (): void => void this.#child?.kill('SIGTERM');

  constructor(options: DevOptions) {
    this.#options = options;
  }

  get logFile(): string {
    return join(this.dir, 'dev.log');
  }

  /** Starts, or goes on from the directory; resolves once every process answers. */
  async up(): Promise<void> {
    const { rate, homes, program = PROGRAM, more = [] } = this.#options;
    const size = [...(rate === 'step' ? ['--step'] : ['--rate', `${rate}`]), '--homes', `${homes}`];
    if (this.#options.layout === 'tree' && !existsSync(networkPaths(this.dir).plan))
      await this.#foundOnTree();
    const args = [program, 'dev', '--dir', this.dir, ...size, ...more];
    const log = openSync(this.logFile, 'a');
    const child = spawn(process.execPath, args, {
      stdio: ['ignore', log, log],
      env: { ...process.env, ...this.#options.env },
    });
    closeSync(log);
    this.#child = child;
    process.once('exit', this.#onExit);
    await until('the network answers', () => {
      if (child.exitCode !== null)
        throw new ProtocolError('CHECK_FAILED', `busbar dev ended with ${child.exitCode}`);
      const isServing = rate !== 'step' || existsSync(networkPaths(this.dir).control);
      return isServing && this.nodes().length > 0 ? true : undefined;
    });
  }

  async #foundOnTree(): Promise<void> {
    const { rate, homes, more = [] } = this.#options;
    const { values } = parseArgs({
      args: [...more],
      options: { market: { type: 'string' }, 'centres-validate': { type: 'boolean' } },
    });
    const clock = rate === 'step' ? { step: true } : { rate };
    const { market, 'centres-validate': centresValidate } = values;
    await foundOlderDev(this.dir, { ...clock, homes, market, centresValidate });
  }

  /** Calls a method of the stepped clock. */
  control(method: `dev_${string}`, params: object): Promise<Record<string, string>> {
    const { rpc, token } = readJson(networkPaths(this.dir).control) as EndpointFile;
    const { call } = clientOf({ name: 'control', url: rpc, token }, 10 * CALL_MS);
    return call(method as never, params as never);
  }

  /** Where the processes answer now, with their pids; empty until all answer. */
  nodes(): readonly EndpointFile[] {
    const { endpoints } = networkPaths(this.dir);
    return (readJson(endpoints) as readonly EndpointFile[] | undefined) ?? [];
  }

  get names(): readonly string[] {
    return this.nodes().map(({ name }) => name);
  }

  node(name: string): EndpointFile {
    const found = this.nodes().find((node) => node.name === name);
    if (found === undefined) throw new ProtocolError('NOT_FOUND', `no node ${name}`);
    return found;
  }

  client(name: string): RpcClient {
    const { rpc, token } = this.node(name);
    return clientOf({ name, url: rpc, token }, CALL_MS);
  }

  clients(): readonly RpcClient[] {
    return this.names.map((name) => this.client(name));
  }

  homes(): readonly HomeKeys[] {
    return loadHomes(readJson(networkPaths(this.dir).homes));
  }

  sight(name: string): Promise<Sight | undefined> {
    return sightOf(this.client(name));
  }

  /** Greatest final height among the nodes that answer. */
  async tip(names: readonly string[] = this.names): Promise<bigint> {
    const sights = await Promise.all(names.map((name) => this.sight(name)));
    return sights.reduce((most, s) => (s !== undefined && s.height > most ? s.height : most), 0n);
  }

  reach(height: bigint, names = this.names, limitMs = GENEROUS_MS): Promise<void> {
    return reached(this, height, { names, limitMs });
  }

  /** kill -9; gives the pid that ended. */
  kill(name: string): number {
    const { pid } = this.node(name);
    process.kill(pid, 'SIGKILL');
    return pid;
  }

  /** Wall moment (performance.now) at which the process after `oldPid` was seen started. */
  async restarted(name: string, oldPid: number): Promise<number> {
    return until(`${name} is started again`, () => {
      const found = this.nodes().find((node) => node.name === name);
      return found !== undefined && found.pid !== 0 && found.pid !== oldPid
        ? performance.now()
        : undefined;
    });
  }

  /** Stops the processes as SIGTERM does; the directory stays. */
  async down(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    process.off('exit', this.#onExit);
    if (child === undefined || child.exitCode !== null) return;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGTERM');
    const limit = sleep(STOP_MS, 'late', { ref: false });
    if ((await Promise.race([ended, limit])) === 'late') child.kill('SIGKILL');
  }

  /** The last lines of every log, for a failure. */
  tails(): string {
    const files = [this.logFile, ...this.names.map((name) => nodePaths(this.dir, name).log)];
    return files.map((file) => `== ${file}\n${tailOf(file)}`).join('\n');
  }

  async close(): Promise<void> {
    await this.down();
    rmSync(this.dir, { recursive: true, force: true });
  }
}

function tailOf(file: string): string {
  try {
    return readFileSync(file, 'utf8').trimEnd().split('\n').slice(-TAIL_LINES).join('\n');
  } catch {
    return '(no such file)';
  }
}

/** Runs the body of a test; a failure is told with what the nodes wrote last. */
export const reporting =
  (net: DevNetwork) =>
  (body: (t: TestContext) => Promise<void>) =>
  async (t: TestContext): Promise<void> => {
    try {
      await body(t);
    } catch (error) {
      t.diagnostic(net.tails());
      throw error;
    }
  };
