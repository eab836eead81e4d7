// The three home programs of a prepaid community, whose meters post their registers. keepHomes.ts
// records them, and releasedHomes.gate.test.ts continues them.
import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Books } from '../../client/src/audit/books.js';
import { Records } from '../../client/src/audit/records.js';
import { keptIn } from '../../home/src/folder/notebook.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { readSettings, writeSettings } from '../../home/src/folder/settings.js';
import type { HomeStatus } from '../../home/src/run/status.js';
import { loadOptions } from '../../node/src/config.js';
import { openClient } from '../../operator/src/connection/client.js';
import { until } from '../support/until.js';
import { type Community, HOMES, HOUR_MS } from './community.js';
import { MONTH_END_MS } from './founding.js';

export const STREET_ARCHIVE = 'homes/street';
/** The meters count from here. */
export const FIRST_HOUR_MS = MONTH_END_MS - 4 * HOUR_MS;
/** Each home's constant power. The first one feeds in. */
const IMPORT_W = [-300, 100, 400];
const READ_BOOKS_EVERY_MS = 500;

export class Street {
  readonly #community: Community;
  #programs: ChildProcess[] = [];
  #log = '';

  constructor(community: Community) {
    this.#community = community;
  }

  get client() {
    return openClient({ dir: this.#community.dir });
  }

  async start(): Promise<void> {
    const { parent, dir } = this.#community;
    const address = loadOptions(join(dir, 'node.toml')).homes.listen ?? assert.fail();
    this.#programs = HOMES.map((home) => {
      const settings = readSettings(join(parent, home));
      const nodes = settings.nodes.map((node) => ({ ...node, address }));
      writeSettings(join(parent, home), { ...settings, nodes, port: 0 });
      const program = this.#community.launch('home', 'start', '--dir', home);
      for (const stream of [program.stdout, program.stderr])
        stream.on('data', (line) => {
          this.#log += `${home}: ${line}`;
        });
      return program;
    });
    await this.waitFor('the homes', () => this.readStatuses().catch(() => undefined));
  }

  async stop(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.kill() && once(program, 'exit')));
  }

  waitFor<T>(what: string, look: () => T | Promise<T>) {
    return until(() => `${what}\n${this.#log.slice(-4000)}`, look);
  }

  async #ask(home: string, path: string, body: object = {}): Promise<string> {
    const socketPath = homePaths(join(this.#community.parent, home)).socket;
    const sent = request({ socketPath, path, method: 'POST', agent: false });
    const [response] = await once(sent.end(JSON.stringify(body)), 'response');
    const answer = await text(response);
    assert.equal(response.statusCode, 200, answer);
    return answer;
  }

  readStatuses(): Promise<HomeStatus[]> {
    return Promise.all(HOMES.map(async (home) => JSON.parse(await this.#ask(home, '/status'))));
  }

  /** The books of each home's audit. */
  readBooks(): (Books | undefined)[] {
    return HOMES.map((home) => {
      const keep = keptIn(homePaths(join(this.#community.parent, home)).kept);
      return new Records<Books>(keep, 'audit/books').get('');
    });
  }

  /** Moves the clock past the hour that ends at `endMs`, until that hour is settled. */
  async liveUntil(endMs: number): Promise<void> {
    this.#community.setClock(endMs + 3 * 60_000);
    // A value counts once a higher one has followed.
    for (const time of [-2, -1, 0, 1, 2].map((minutes) => endMs + minutes * 60_000))
      for (const [i, home] of HOMES.entries()) {
        const wh = Math.round(((IMPORT_W[i] ?? 0) * (time - FIRST_HOUR_MS)) / HOUR_MS);
        const registers = { importWh: Math.max(0, wh), exportWh: Math.max(0, -wh) };
        await this.#ask(home, '/meter', { time, ...registers });
      }
    for (const { account } of await this.readStatuses())
      await this.waitFor('a reading', async () => {
        const { meter } = await this.client.call('account_get', { account });
        return Number(meter?.endMs) >= endMs;
      });
    const settledMs = endMs + 40 * 60_000;
    this.#community.setClock(settledMs);
    await this.waitFor('a block', async () => (await this.#readTimeMs()) >= settledMs);
  }

  async #readTimeMs(): Promise<number> {
    return Number((await this.client.call('node_status', {})).time);
  }

  /** Waits until the chain has every home's signature of the newest checkpoint. */
  async awaitSignatures(): Promise<void> {
    const { checkpoint } = await this.client.call('chain_confirmation', {});
    for (const { account } of await this.readStatuses())
      await this.waitFor("the neighbours' signatures", async () => {
        const found = await this.client.call('chain_countersignatures', { account });
        return found.height === checkpoint?.height && found.signatures.length === HOMES.length - 1;
      });
  }

  /** Restarts the homes, because a running one audits only every half period. */
  async auditNow(): Promise<void> {
    const timeMs = await this.#readTimeMs();
    await this.stop();
    await this.start();
    await this.waitFor('the audits', async () => {
      await sleep(READ_BOOKS_EVERY_MS);
      return this.readBooks().every((books) => Number(books?.reconciledMs) >= timeMs);
    });
  }
}
