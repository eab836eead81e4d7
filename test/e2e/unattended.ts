// A `reputation` market that runs with nobody typing: a node, `busbar grid run` and some
// `busbar home start`, each in its own process. A test and tools/bench/reputationDay.ts use it.
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { accountIdOf, printAccount } from '../../core/src/ids.js';
import { HOUR_MS } from '../../core/src/time.js';
import { writeKeys } from '../../home/src/folder/keys.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { writeSettings } from '../../home/src/folder/settings.js';
import { gridSecret, publicKeyIn, writeNodeFiles } from '../../lab/src/network/files.js';
import { MARKET_ID } from '../../lab/src/network/genesis.js';
import { loadHomes } from '../../lab/src/network/keys.js';
import { makeNetwork } from '../../lab/src/network/local.js';
import { homesAddress } from '../../lab/src/network/plan.js';
import { openClient } from '../../operator/src/connection/client.js';
import { networkPaths, readJson } from '../../operator/src/connection/networkPaths.js';
import type { ResultOf, RpcClient } from '../../rpc/src/client/typedClient.js';
import { until } from '../support/until.js';
import { type Running, start } from './household.js';

export interface UnattendedHome {
  /** Of its simulated meter. */
  readonly roofKw: number;
  /** Further files of its folder, by name. */
  readonly files?: Readonly<Record<string, string>>;
}

export interface UnattendedOptions {
  readonly homes: readonly UnattendedHome[];
  readonly rate: number;
  /** The hour of the day, UTC, in which the chain starts. */
  readonly hour: number;
}

/** The programs start this far into the first hour, so that they are up when the next begins. */
const LEAD_MS = 30 * 60_000;

export class UnattendedMarket {
  readonly dir = mkdtempSync(join(tmpdir(), 'busbar-unattended-'));
  readonly #centreDir = join(this.dir, 'centre');
  readonly #programs = new Map<string, Running>();
  #client: RpcClient | undefined;
  #grid = '';
  readonly homeAccounts: string[] = [];
  /** The delivery period in which the chain starts. */
  firstPeriod = 0;

  async start({ homes, rate, hour }: UnattendedOptions): Promise<void> {
    const { dir } = this;
    const chainStartMs = Date.UTC(2026, 5, 1, hour);
    this.firstPeriod = chainStartMs / HOUR_MS;
    const { plan, genesis } = await makeNetwork(
      dir,
      {
        kind: 'dev',
        market: 'reputation',
        rate,
        homes: homes.length,
        validators: 1,
        centresValidate: true,
      },
      {
        // A home's first bid depends on its key.
        isRepeatable: true,
        names: homes.map((_, i) => `home-${i + 1}`),
        green: (i) => homes[i]?.roofKw !== 0,
        retail: '0.30',
        feedIn: '0.08',
        currency: 'EUR',
        params: { cepFactors: true },
        rate,
        chainStartMs,
        wallStartMs: Date.now() - Math.floor(LEAD_MS / rate),
      },
    );
    writeNodeFiles(dir, plan, 'info');
    this.#run('node', 'start', '--dir', this.#centreDir);
    const { publicKey } = gridSecret(dir);
    this.#grid = printAccount(accountIdOf(genesis.chainId, publicKey));
    this.#client = openClient({ dir: this.#centreDir });
    await until('the node answers', () => this.fetchPeriod());
    const address = homesAddress(present(plan.nodes[0], 'the centre'));
    const nodes = [{ name: 'centre', publicKey: toHex(publicKeyIn(dir, 'centre')), address }];
    const paths = networkPaths(dir);
    loadHomes(readJson(paths.homes)).forEach(({ name, owner, meter }, i) => {
      const folder = join(dir, name);
      this.homeAccounts.push(printAccount(accountIdOf(genesis.chainId, owner.publicKey)));
      const { roofKw, files = {} } = present(homes[i], 'a home for each key');
      writeKeys(folder, { owner: owner.seed, meter: meter.seed }, undefined);
      copyFileSync(paths.genesis, homePaths(folder).genesis);
      writeSettings(folder, {
        format: 1,
        name,
        port: 0,
        nodes,
        chainId: toHex(genesis.chainId),
        meter: { kind: 'simulated', seed: i + 1, roofKw },
      });
      for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
      this.#run(name, 'home', 'start', '--dir', folder, '--no-open');
    });
    this.#run('grid', 'grid', 'run', '--key', paths.gridKey, '--dir', this.#centreDir);
  }

  get client(): RpcClient {
    return present(this.#client, 'a started market');
  }

  /** With all its contracts; by default the period that takes bids. Throws if a program ended. */
  fetchPeriod(period?: number, account: string = this.#grid): Promise<ResultOf<'market_period'>> {
    for (const [name, { child, said }] of this.#programs)
      if (child.exitCode !== null)
        throw new ProtocolError('CHECK_FAILED', `${name} ended with ${child.exitCode}: ${said()}`);
    return this.client.call('market_period', {
      market: MARKET_ID,
      account,
      ...(period !== undefined && { period: String(period) }),
    });
  }

  /** The log of a home, counted from 1. */
  readLog(home: number): string {
    return readFileSync(homePaths(join(this.dir, `home-${home}`)).log, 'utf8');
  }

  async close(): Promise<void> {
    const programs = [...this.#programs.values()];
    for (const { child } of programs) child.kill('SIGTERM');
    await Promise.all(programs.map(({ ended }) => ended));
    rmSync(this.dir, { recursive: true, force: true });
  }

  #run(name: string, ...args: readonly string[]): void {
    this.#programs.set(name, start(this.dir, ...args));
  }
}
