// A network from the files of a release (genesis, keys, options), begun anew: its chain starts now,
// on free ports. Each node is a process of its own, of this build or of another.
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs';

import { assert, present } from '../../core/src/assert.js';
import { ProtocolError } from '../../core/src/errors.js';
import { clientOf, type RpcClient } from '../../lab/src/network/client.js';
import { nodePaths, removeTree } from '../../lab/src/network/files.js';
import { type HomeKeys, loadHomes } from '../../lab/src/network/keys.js';
import type { NetworkPlan } from '../../lab/src/network/plan.js';
import { reservePorts } from '../../operator/src/connection/tcpPorts.js';
import { CALL_MS } from '../e2e/devNetwork.js';
import { networkPaths, readJson } from '../../operator/src/connection/networkPaths.js';
import { until } from '../support/until.js';

/** Chain ms per wall ms: a transaction may take a minute on a busy machine. */
const RATE = 60;

interface Running {
  readonly child: ChildProcess;
  readonly ended: Promise<number | null>;
}

export class Processes {
  readonly dir: string;
  readonly #running = new Map<string, Running>();
  readonly #onExit = (): void => {
    for (const { child } of this.#running.values()) child.kill('SIGKILL');
  };

  private constructor(dir: string) {
    this.dir = dir;
    process.once('exit', this.#onExit);
  }

  /** Takes what a stored network consists of, without its stores. */
  static async begin(dir: string): Promise<Processes> {
    const files = networkPaths(dir);
    const { nodes } = readJson(files.plan) as NetworkPlan;
    const old = nodes.flatMap(({ p2pPort, rpcPort, homePort }) => [
      ...[p2pPort, rpcPort],
      ...(homePort === undefined ? [] : [homePort]),
    ]);
    const fresh = await reservePorts(old.length);
    const replaced = (text: string): string =>
      text.replaceAll(/\b\d{4,5}\b/g, (port) => `${fresh[old.indexOf(Number(port))] ?? port}`);
    for (const { name } of nodes) {
      const { data, config, log } = nodePaths(dir, name);
      for (const path of [data, log]) removeTree(path);
      writeFileSync(config, replaced(readFileSync(config, 'utf8')));
    }
    writeFileSync(files.plan, replaced(readFileSync(files.plan, 'utf8')));
    const genesis = JSON.parse(replaced(readFileSync(files.genesis, 'utf8'))) as {
      clock: { wallStartMs: number; rate: number };
    };
    genesis.clock = { ...genesis.clock, wallStartMs: Date.now(), rate: RATE };
    writeFileSync(files.genesis, JSON.stringify(genesis));
    return new Processes(dir);
  }

  get names(): readonly string[] {
    return (readJson(networkPaths(this.dir).plan) as NetworkPlan).nodes.map(({ name }) => name);
  }

  homes(): readonly HomeKeys[] {
    return loadHomes(readJson(networkPaths(this.dir).homes));
  }

  /** Starts the node of a folder with a program `busbar`; it may end before it answers. */
  launch(name: string, program: string, env = process.env): void {
    const { config, log } = nodePaths(this.dir, name);
    const output = openSync(log, 'a');
    const args = [program, 'start', '--config', config];
    const child = spawn(process.execPath, args, { stdio: ['ignore', output, output], env });
    closeSync(output);
    const ended = new Promise<number | null>((resolve) => child.once('exit', resolve));
    this.#running.set(name, { child, ended });
  }

  /** The same, and waits until it answers. */
  async start(name: string, program: string): Promise<void> {
    this.launch(name, program);
    const { child } = present(this.#running.get(name), 'a process of that name');
    await until(`${name} answers`, () => {
      if (child.exitCode !== null)
        throw new ProtocolError('CHECK_FAILED', `${name} ended: ${this.logOf(name).slice(-2000)}`);
      return this.client(name).call('node_status', {});
    });
  }

  /** Status with which the process ends by itself. */
  ended(name: string): Promise<number | null> {
    return present(this.#running.get(name), 'a process of that name').ended;
  }

  async stop(name: string): Promise<void> {
    const { child, ended } = present(this.#running.get(name), 'a process of that name');
    child.kill('SIGTERM');
    await ended;
    this.#running.delete(name);
  }

  logOf(name: string): string {
    return readFileSync(nodePaths(this.dir, name).log, 'utf8');
  }

  #findEndpoint(name: string): { name: string; url: string; token: string } {
    const { config, tokens } = nodePaths(this.dir, name);
    const port = /^port = (\d+)$/m.exec(readFileSync(config, 'utf8'))?.[1];
    const [{ token }] = readJson(tokens) as [{ token: string }];
    return { name, url: `http://127.0.0.1:${port}`, token };
  }

  client(name: string): RpcClient {
    return clientOf(this.#findEndpoint(name), CALL_MS);
  }

  async readMetrics(name: string): Promise<string> {
    const { url, token } = this.#findEndpoint(name);
    const headers = { authorization: `Bearer ${token}` };
    const response = await fetch(`${url}/metrics`, { headers });
    assert(response.ok, 'the node serves its metrics');
    return response.text();
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.stop(name)));
    process.off('exit', this.#onExit);
  }
}
