// A community for tests of the program: a chain in this process whose clock runs or is stepped,
// nodes that serve homes, honest or not, and folders of homes as `busbar home join` leaves them.
// On a stepped clock, homes are linked in memory and skip disk syncs, as in `busbar/testing`.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { served } from '../../rpc/src/methods/serve.js';
import { toHex } from '../../core/src/bytes.js';
import { PROOF_HEIGHTS } from '../../core/src/limits.js';
import { HomePort } from '../../node/src/homes/homePort.js';
import { type HomeListener, type Homes, openHomes } from '../../node/src/homes/homes.js';
import { createScratchFolder, type ScratchFolder } from '../../platform/src/scratch.js';
import { quietLog, uncounted } from '../../node/test/cluster.js';
import { FakeView } from '../../node/test/fakeView.js';
import type { Methods } from '../../rpc/src/server/method.js';
import { PERIOD, person, REAL, testGenesis } from '../../state/test/harness.js';
import { present } from '../../core/src/assert.js';
import { describeSteppedChain, stepView } from '../../node/test/steppedView.js';
import type { Stepper } from '../../lab/src/stepping/stepper.js';
import { createLocalHost, type FindListener } from '../../lab/src/testing/localHost.js';
import { type Look, until } from '../../test/support/until.js';
import { writeKeys } from '../src/folder/keys.js';
import { homePaths } from '../src/folder/paths.js';
import { writeSettings } from '../src/folder/settings.js';
import type { HomeNode } from '../../client/src/nodes.js';
import { type Program, type ProgramOptions, startHome } from '../src/run/program.js';

/** What a node makes of its honest answers; `genesis` is that of the chain. */
export type Lie = (honest: Methods, genesis: object) => Methods;

export interface CommunityOptions {
  readonly homes: readonly string[];
  /** `step`: the clock stands still, and the homes rest, except in `advanceUntil`. */
  readonly rate: number | 'step';
  /** Stepped homes use sockets and sync their files, as those on a running clock do. */
  readonly hasRealIo?: boolean;
  /** Where a stepped chain begins. */
  readonly startMs?: number;
  /** Of the market, chain ms. */
  readonly offsets?: object;
  /** Of the genesis file. */
  readonly change?: object;
  /** Takes transactions with any signature, for a benchmark's many homes. */
  readonly isUnsigned?: boolean;
  /** By the names of the nodes; undefined: honest. */
  readonly nodes: Readonly<Record<string, Lie | undefined>>;
}

const PREFIX = 'busbar-home-';
const LISTEN = '/ip4/127.0.0.1/tcp/0';
/** Wall ms between two looks at whether there is something for a block. */
const BLOCK_MS = 40;
/** Chain ms between two checks of `advanceUntil`; no phase is shorter. */
const STEP_MS = 60_000;
const OFFSETS = { close: 300_000, clear: 600_000, pay: 780_000 };
/** A chain begins in the middle of a day. */
const START_MS = 86_400_000n * 20_000n + 43_200_000n;

export class Community {
  readonly view: FakeView;
  readonly dir: string;
  /** Of the first node. As `view.homes` it answers what joining and recovering ask. */
  homePort: HomePort | undefined;
  /** How many connections have subscribed to events. */
  subscribers = 0;
  /** While this is set, a stepped chain makes no blocks, and its nodes still respond. */
  isHalted = false;
  readonly #genesis: object;
  readonly #nodes: HomeNode[] = [];
  /** By the addresses of the nodes. */
  readonly #listeners = new Map<string, HomeListener>();
  readonly #scratch: ScratchFolder | undefined;
  readonly #ends: (() => Promise<void>)[] = [];
  readonly #rate: number;
  readonly #wallStartMs = Date.now();
  readonly #timer: NodeJS.Timeout | undefined;
  readonly #stepper: Stepper | undefined;

  private constructor({
    homes,
    rate,
    change = {},
    offsets = OFFSETS,
    isUnsigned,
    hasRealIo = rate !== 'step',
    startMs = Number(START_MS),
  }: CommunityOptions) {
    this.#scratch = hasRealIo ? undefined : createScratchFolder(PREFIX);
    this.dir = this.#scratch?.path ?? mkdtempSync(join(tmpdir(), PREFIX));
    this.#rate = rate === 'step' ? 1 : rate;
    const clock = { wallStartMs: this.#wallStartMs, chainStartMs: Number(START_MS), rate };
    const times =
      rate === 'step'
        ? describeSteppedChain(startMs)
        : { time: Number(START_MS), clock, consensus: { maxIdleMs: 1000 } };
    const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: Number(PERIOD) };
    const markets = [{ id: 'spot', mechanism: 'call', params, offsets }];
    this.#genesis = testGenesis(homes, { ...times, markets, ...change });
    this.view = new FakeView(
      this.#genesis,
      isUnsigned ? { signing: { ...REAL, verify: () => true }, statesKept: PROOF_HEIGHTS } : {},
    );
    if (rate === 'step') this.#stepper = stepView(this.view, undefined, () => this.isHalted);
    else this.#timer = setInterval(() => this.view.block(this.nowMs), BLOCK_MS);
  }

  static async open(options: CommunityOptions): Promise<Community> {
    const community = new Community(options);
    for (const [name, lie] of Object.entries(options.nodes)) await community.#serve(name, lie);
    return community;
  }

  /** Chain ms; always later than the last block, even if the clock has not moved since. */
  get nowMs(): bigint {
    const elapsedMs = (Date.now() - this.#wallStartMs) * this.#rate;
    const byClock = BigInt(this.#stepper?.nowMs ?? Number(START_MS) + elapsedMs);
    const { timeMs } = this.view.tip();
    return (byClock > timeMs ? byClock : timeMs) + 1n;
  }

  /** Wall ms of a delivery period. */
  get periodMs(): number {
    return Number(PERIOD) / this.#rate;
  }

  /** Lets the homes and the chain do all that is due within so many chain ms. */
  advanceBy(ms: number): Promise<void> {
    const stepper = present(this.#stepper, 'the community is stepped');
    return stepper.advanceTo(stepper.nowMs + ms, { endsWithBlock: true });
  }

  /** As `until`, with a step of the clock after each check that fails. */
  advanceUntil<T>(what: string | (() => string), look: Look<T>, stepMs = STEP_MS): Promise<T> {
    return until(what, async () => {
      const found = await look();
      if (found === undefined || found === false) await this.advanceBy(stepMs);
      return found;
    });
  }

  async #serve(name: string, lie: Lie = (honest) => honest): Promise<void> {
    const { methods, port: plain } = served(this.view);
    const onFinal: typeof plain.onFinal = (listener) => {
      this.subscribers++;
      return plain.onFinal(listener);
    };
    const port = { ...plain, onFinal };
    const facts = { name, dataDir: this.dir, publicKey: person(name).key, others: () => [] };
    const place = {
      address: undefined,
      peerAddress: undefined,
      listen: LISTEN,
      genesis: this.view.genesis,
    };
    const homePort = new HomePort({ ...facts, ...place, world: () => this.view.world() });
    const homes: Homes = await openHomes({
      port: homePort,
      seed: person(name).seed,
      listen: LISTEN,
      answers: { methods: lie(methods, this.#genesis), port },
      world: () => this.view.world(),
      log: quietLog,
      counters: uncounted,
    });
    this.homePort ??= homePort;
    this.#listeners.set(homes.address, homes.listener);
    this.#ends.push(() => homes.close());
    this.#nodes.push({ name, publicKey: toHex(person(name).key), address: homes.address });
  }

  /** The folder of a home. `profile`: kWh that it uses and makes in each quarter of an hour. */
  folder(name: string, profile: { readonly uses: number; readonly makes: number }): string {
    const dir = join(this.dir, name);
    const [owner, meter] = [person(name).seed, person(`${name} meter`).seed];
    writeKeys(dir, { owner, meter }, undefined);
    writeFileSync(homePaths(dir).genesis, JSON.stringify(this.#genesis));
    const line = `${profile.uses},${profile.makes}`;
    const lines = ['load_kwh,pv_kwh', ...Array.from({ length: 96 }, () => line)];
    writeFileSync(join(dir, 'day.csv'), lines.join('\n'));
    writeSettings(dir, {
      ...{ format: 1, name, port: 0 },
      chainId: toHex(this.view.chain.chainId),
      nodes: this.#nodes.map((node) => ({ ...node })),
      meter: { kind: 'simulated', profile: 'day.csv' },
    });
    return dir;
  }

  async start(
    dir: string,
    lines: string[] = [],
    more: Partial<ProgramOptions> = {},
  ): Promise<Program> {
    const findListener: FindListener = ({ address }) => this.#listeners.get(address);
    const program = await startHome({
      dir,
      clock: this.#stepper?.clock,
      echo: ({ text }) => lines.push(text),
      createHost: this.#scratch && ((seed) => createLocalHost(seed, findListener)),
      ...more,
    });
    this.#ends.unshift(() => program.close());
    return program;
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#stepper?.stop();
    for (const end of this.#ends) await end();
    if (this.#scratch !== undefined) this.#scratch.remove();
    else rmSync(this.dir, { recursive: true, force: true });
  }
}
