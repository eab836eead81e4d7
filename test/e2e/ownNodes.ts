// A community as its operators run it: each node has a folder of its own, from `busbar init`, and
// a process of its own that nobody starts again but its operator. What operators do while the chain
// runs goes through the program, too. It decides nothing about what should be true.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { present } from '../../core/src/assert.js';
import { ProtocolError } from '../../core/src/errors.js';
import { clientOf, type RpcClient } from '../../lab/src/network/client.js';
import { reservePorts } from '../../operator/src/connection/tcpPorts.js';
import * as genesis from '../../cli/src/commands/genesis.js';
import * as init from '../../cli/src/commands/init.js';
import * as keys from '../../cli/src/commands/keys.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { runCommand } from '../../cli/test/run.js';
import { FOLLOW_CLOCK, writeClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import type { HowBad } from './badNode.js';
import type { Sight } from './devNetwork.js';

type Json = Readonly<Record<string, unknown>>;

export interface Wanted {
  /** The first is the centre, the second one a standby where there are several. */
  readonly centres: readonly string[];
  /** Who begins; a centre may be one of them. */
  readonly validators: readonly string[];
  readonly homes?: number;
  /** Speed of chain time. */
  readonly rate: number;
  /** Parameters of consensus beside those of a quick network. */
  readonly consensus?: Readonly<Record<string, number>>;
}

const QUICK = {
  ...{ minBlockMs: 100, maxIdleMs: 1000, proposeTimeoutMs: 400, voteTimeoutMs: 200, driftMs: 300 },
  // A window of an hour would be over before a command has sent what it signed.
  maxTxWindowMs: 86_400_000,
};
const CALL_MS = 3000;
const COMMAND_MS = 60_000;
/** Chain time starts so long after the files are made, wall ms. */
const LEAD_MS = 3000;
/** 2026-12-01, chain ms. */
const CHAIN_START_MS = 1_796_083_200_000;
const TAIL_LINES = 12;
/** As for all nodes that share one machine (lab/src/network/supervisor.ts). */
const SHARING = ['--v8-pool-size=1', '--max-semi-space-size=32'];

interface Running {
  readonly child: ChildProcess;
  readonly ended: Promise<unknown>;
}

interface Ports {
  readonly p2p: number;
  readonly rpc: number;
  readonly token: string;
}

const compiled = (name: string): string => fileURLToPath(new URL(`${name}.js`, import.meta.url));
const BAD_NODE = compiled('badNode');

export class OwnNodes {
  readonly dir = mkdtempSync(join(tmpdir(), 'busbar-nodes-'));
  readonly #ports = new Map<string, Ports>();
  readonly #running = new Map<string, Running>();
  readonly #onExit = (): void => {
    for (const { child } of this.#running.values()) child.kill('SIGKILL');
  };

  constructor() {
    process.once('exit', this.#onExit);
  }

  file(...names: readonly string[]): string {
    return join(this.dir, ...names);
  }

  config = (name: string): string => this.file(name, 'node.toml');
  key = (name: string): string => this.file(name, 'keys', 'node.json');

  get genesis(): string {
    return this.file('genesis.json');
  }

  /** Folders and genesis file; nothing runs yet. */
  async found(wanted: Wanted): Promise<void> {
    const { centres, validators, homes = 0, rate, consensus } = wanted;
    const names = [...new Set([...centres, ...validators])];
    const [centre = '', standby] = centres;
    const roles = new Map([
      [centre, 'centre'],
      ...(standby ? [[standby, 'standby'] as const] : []),
    ]);
    for (const name of names) await this.#make(name, roles.get(name) ?? 'validator');
    await this.#files('keys', 'new', this.file('grid.json'), '--plain');
    await this.#files(
      ...['genesis', 'new', this.genesis, '--name', 'own', '--currency', 'EUR', '--demo'],
      ...['--feed-in', '0.08', '--retail', '0.30', '--grid', this.file('grid.json')],
      ...['--rate', `${rate}`, '--wall-start', `${Date.now() + LEAD_MS}`],
      ...['--chain-start', `${CHAIN_START_MS}`, '--time', `${CHAIN_START_MS}`],
      ...['--centre', this.key(centre), '--centre-address', this.#address(centre)],
      ...(standby === undefined
        ? []
        : ['--standby', this.key(standby), '--standby-address', this.#address(standby)]),
      ...Object.entries({ ...QUICK, ...consensus }).flatMap(([name, value]) => [
        ...['--consensus', `${name}=${value}`],
      ]),
    );
    for (const name of validators)
      await this.#files(
        ...['genesis', 'add-validator', this.genesis, '--name', name, '--organisation', name],
        ...['--public-key', this.key(name), '--address', this.#address(name)],
      );
    for (let i = 1; i <= homes; i++) {
      const key = this.file(`home-${i}.json`);
      await this.#files('keys', 'new', key, '--plain');
      await this.#files(
        ...['genesis', 'add-account', this.genesis, '--public-key', key, '--balance', '100'],
        ...['--max-import', '17', '--max-export', '17'],
      );
    }
    const text = readFileSync(this.genesis, 'utf8');
    for (const name of names) writeFileSync(this.file(name, 'genesis.json'), text);
  }

  /** The folder of a node that comes later. */
  newcomer = (name: string): Promise<void> => this.#make(name, 'full', '--genesis', this.genesis);

  async #make(name: string, role: string, ...more: readonly string[]): Promise<void> {
    const [p2p = 0, rpc = 0] = await reservePorts(2);
    const { token } = await this.#files(
      ...['init', this.file(name), '--name', name, '--role', role, '--plain', '--homes', 'none'],
      ...['--listen', `/ip4/127.0.0.1/tcp/${p2p}`, '--rpc-port', `${rpc}`, ...more],
    );
    this.#ports.set(name, { p2p, rpc, token: token as string });
  }

  #address = (name: string): string => `/ip4/127.0.0.1/tcp/${this.#portsOf(name).p2p}`;

  #portsOf = (name: string): Ports => present(this.#ports.get(name), `a node ${name}`);

  /** What makes files only: a process for each would take most of the time. */
  async #files(...args: readonly string[]): Promise<Json> {
    const { code, out, message } = await runCommand([genesis, init, keys], [...args, '--json']);
    if (code !== undefined)
      throw new ProtocolError('CHECK_FAILED', `busbar ${args.join(' ')}: ${code} ${message}`);
    return JSON.parse(out) as Json;
  }

  /** A command as an operator types it. Throws CHECK_FAILED with what it said where it failed. */
  async busbar(...args: readonly string[]): Promise<Json> {
    const given = [PROGRAM, ...args, '--json'];
    try {
      const { stdout } = await promisify(execFile)(process.execPath, given, {
        timeout: COMMAND_MS,
      });
      return JSON.parse(stdout) as Json;
    } catch (error) {
      const { stderr = '', message } = error as Error & { readonly stderr?: string };
      throw new ProtocolError('CHECK_FAILED', `busbar ${args.join(' ')}: ${stderr || message}`);
    }
  }

  /** The code with which a command is refused. Throws CHECK_FAILED where it is not. */
  async refusal(...args: readonly string[]): Promise<string> {
    try {
      await this.busbar(...args);
    } catch (error) {
      const [, code] = /busbar: ([A-Z_]+):/.exec((error as Error).message) ?? [];
      if (code !== undefined) return code;
      throw error;
    }
    throw new ProtocolError('CHECK_FAILED', `busbar ${args.join(' ')}: was not refused`);
  }

  /** Sets the clock of its machine so many wall ms ahead: before its start, and while it runs. */
  setClock(name: string, aheadMs: number): void {
    writeClock(this.#clock(name), { aheadMs });
  }

  #clock = (name: string): string => this.file(name, 'clock');

  /** `bad`: a program that does not do what it should. */
  start(name: string, bad?: HowBad): void {
    const log = openSync(this.file(name, 'node.log'), 'a', 0o600);
    const clock = existsSync(this.#clock(name)) && {
      TEST_CLOCK: this.#clock(name),
      NODE_OPTIONS: FOLLOW_CLOCK,
    };
    const program = bad === undefined ? PROGRAM : BAD_NODE;
    const args = [...SHARING, program, 'start', '--config', this.config(name)];
    const child = spawn(process.execPath, args, {
      stdio: ['ignore', log, log],
      env: { ...process.env, ...clock, BAD_NODE: bad },
    });
    closeSync(log);
    const ended = new Promise((resolve) => child.once('exit', resolve));
    this.#running.set(name, { child, ended });
  }

  startAll(names: readonly string[], bad?: HowBad): void {
    for (const name of names) this.start(name, bad);
  }

  /** Ends a process; resolves when it has ended. */
  async stop(name: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const running = this.#running.get(name);
    if (running === undefined) return;
    running.child.kill(signal);
    await running.ended;
    this.#running.delete(name);
  }

  get names(): readonly string[] {
    return [...this.#running.keys()];
  }

  client(name: string): RpcClient {
    const { rpc, token } = this.#portsOf(name);
    return clientOf({ name, url: `http://127.0.0.1:${rpc}`, token }, CALL_MS);
  }

  async sight(name: string): Promise<Sight> {
    const { height, finalHash } = await this.client(name).call('node_status', {});
    return { height: BigInt(height.final), hash: finalHash };
  }

  /** Every running node, or these, has a final block of this height. */
  reach = (height: bigint, names = this.names): Promise<true> =>
    until(`height ${height} at ${names.join(', ')}`, async () => {
      const sights = await Promise.all(names.map((name) => this.sight(name)));
      return sights.every((sight) => sight.height >= height) ? true : undefined;
    });

  /** The last lines of every log, for a failure. */
  tails(): string {
    return [...this.#ports.keys()].map((name) => `== ${name}\n${this.#tailOf(name)}`).join('\n');
  }

  #tailOf(name: string): string {
    try {
      const text = readFileSync(this.file(name, 'node.log'), 'utf8');
      return text.trimEnd().split('\n').slice(-TAIL_LINES).join('\n');
    } catch {
      return '(never started)';
    }
  }

  /** Ends every process. */
  async close(isKept = false): Promise<void> {
    await Promise.all(this.names.map((name) => this.stop(name, 'SIGKILL')));
    process.off('exit', this.#onExit);
    if (!isKept) rmSync(this.dir, { recursive: true, force: true });
  }
}
