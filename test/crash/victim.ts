// One node of a network that dies where it writes (hook.ts), and what is asked of it afterwards:
// its folder opens, no block is missing that it has called final, it comes back and votes, and the
// files of its lives never name two values for one height, round and step.
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../../core/src/assert.js';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { nodePaths } from '../../lab/src/network/files.js';
import { MemoryDevice } from '../../node/test/memoryDevice.js';
import { SignState } from '../../node/src/signer/signState.js';
import { STORE_DIR } from '../../node/src/store/storeDir.js';
import { withStore } from '../../node/src/store/stopped.js';
import { sightOf } from '../e2e/devNetwork.js';
import type { Processes } from '../released/processes.js';
import { until } from '../support/until.js';
import { SIGNED, watchedBy } from './hook.js';

const fault = (why: string): ProtocolError => new ProtocolError('CHECK_FAILED', why);

const LOOK_MS = 25;

export class Victim {
  readonly net: Processes;
  readonly name: string;
  /** Final blocks that it has told of: height and hash. */
  readonly #told = new Map<bigint, string>();
  #isRunning = false;
  #isWatched = true;
  readonly #watch: Promise<void>;

  constructor(net: Processes, name: string) {
    this.net = net;
    this.name = name;
    this.#watch = this.#listen();
  }

  get data(): string {
    return nodePaths(this.net.dir, this.name).data;
  }
  get isRunning(): boolean {
    return this.#isRunning;
  }

  async #listen(): Promise<void> {
    while (this.#isWatched) {
      const sight = this.#isRunning ? await sightOf(this.net.client(this.name)) : undefined;
      if (sight !== undefined) this.#told.set(sight.height, sight.hash);
      await sleep(LOOK_MS);
    }
  }

  async forget(): Promise<void> {
    this.#isWatched = false;
    await this.#watch;
  }

  /** Starts it where it does not run; returns once it votes, or is dead. */
  async live(): Promise<void> {
    if (!this.#isRunning) {
      this.net.launch(this.name, PROGRAM, watchedBy(this.net.dir));
      this.#isRunning = true;
      void this.net.ended(this.name).then(() => {
        this.#isRunning = false;
      });
    }
    await until(`${this.name} votes, or is dead`, async () => {
      if (!this.#isRunning) return true;
      const { degraded } = await this.net.client(this.name).call('node_status', {});
      return degraded.length === 0 ? true : undefined;
    });
  }

  async stop(): Promise<void> {
    if (this.#isRunning) await this.net.stop(this.name);
    this.#isRunning = false;
  }

  /** What a dead process has left is read before the next one can get anything from its peers. */
  async #checkLeft(): Promise<void> {
    const store = join(this.data, STORE_DIR);
    if (this.#isRunning || !existsSync(store)) return;
    const copy = join(this.net.dir, 'left');
    cpSync(store, join(copy, STORE_DIR), { recursive: true });
    try {
      const tip = await withStore(copy, async (opened) => opened.tip()?.height ?? 0n);
      const told = [...this.#told.keys()].reduce((most, h) => (h > most ? h : most), 0n);
      if (tip < told) throw fault(`block ${told} was final, the newest in the folder is ${tip}`);
    } finally {
      rmSync(copy, { recursive: true });
    }
  }

  /** Its folder was emptied on purpose. */
  forgetTold(): void {
    this.#told.clear();
  }

  /** At the height of the others again, with the blocks of which it has told. */
  async comesBack(): Promise<void> {
    await this.#checkLeft();
    checkSigned(this.net.dir);
    await this.live();
    if (!this.#isRunning) throw fault('the next process ended too');
    const others = this.net.names.filter((name) => name !== this.name);
    const sights = await Promise.all(others.map((name) => sightOf(this.net.client(name))));
    const tip = sights.reduce((most, s) => (s && s.height > most ? s.height : most), 0n);
    const client = this.net.client(this.name);
    await until(`${this.name} has block ${tip}`, async () =>
      ((await sightOf(client))?.height ?? 0n) >= tip ? true : undefined,
    );
    const [height, hash] = [...this.#told].reduce((a, b) => (b[0] > a[0] ? b : a), [0n, '']);
    if (height === 0n) return;
    const other = this.net.client(present(others[0], 'another node'));
    const header = await until(`block ${height} is told`, () =>
      other.call('chain_header', { height: `${height}` }),
    );
    if (header.hash !== hash) throw fault(`it told of another block ${height}`);
  }
}

/** How many places there were. Throws where one has two values. */
export function checkSigned(folder: string): number {
  const signed = new Map<string, string>();
  for (const line of readFileSync(join(folder, SIGNED), 'utf8').trim().split('\n')) {
    const [at = '', slot = ''] = line.split(' ');
    const device = new MemoryDevice();
    device.write(Number(at), present(fromHex(slot), 'bytes in hex'));
    const { last } = new SignState(device);
    if (last === undefined) throw fault('a sign-state is unreadable');
    const place = `${last.height}/${last.round}/${last.step}`;
    const digest = toHex(last.digest);
    if ((signed.get(place) ?? digest) !== digest) throw fault(`${place} was signed twice`);
    signed.set(place, digest);
  }
  return signed.size;
}
