// A gateway on a bad day: a real process reads DL/T 645 meters over damaged wires, is killed again
// and again, and loses its node for a while. The chain is the state machine behind the real RPC
// server, without consensus. What the meters showed is noted outside of all that, and held against
// what the gateway believed and what the chain has.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { served } from '../../rpc/src/methods/serve.js';
import { energyIn } from '../../operator/src/arguments.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { BadWire, FAULT_NAMES } from '../../operator/src/meters/faults.js';
import { startSimulator } from '../../operator/src/meters/simulator.js';
import type { Registers } from '../../operator/src/meters/telegrams.js';
import type { ChainMs } from '../../core/src/amount.js';
import { assert, present } from '../../core/src/assert.js';
import { printAccount } from '../../core/src/ids.js';
import { chance } from '../../client/src/agent/draw.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { keptIn } from '../../home/src/folder/notebook.js';
import { STEP_WH } from '../../home/src/meters/formats/dlt645Frame.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { FakeView } from '../../node/test/fakeView.js';
import { createRpcServer } from '../../rpc/src/server/server.js';
import { mostWh } from '../../state/src/boundary/timing.js';
import { METERS, REGISTERS } from '../../state/src/schema.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { terminalPair } from '../terminalPair.js';

export interface BadDay {
  readonly seed: number;
  readonly wires: readonly ('terminal' | 'tcp')[];
  readonly metersPerWire: number;
  /** At least so many come into the chain. */
  readonly readings: number;
  readonly kills: number;
  /** Readings of each meter that are kept while no node answers; one kill falls into that time. */
  readonly offlineReadings: number;
  readonly damagePercent: number;
  /** Wall ms of a period of 15 minutes. */
  readonly periodWallMs: number;
  /** For an answer. */
  readonly waitMs: number;
}

export interface Outcome {
  readonly kills: number;
  /** Frames by what the wires did to them. */
  readonly frames: ReadonlyMap<string, number>;
  /** Values that counted, and readings that are in the chain. */
  readonly values: number;
  readonly readings: number;
  /** Ends of periods that passed unread, over which the chain has spread the energy. */
  readonly spread: number;
  /** Readings that were on the disk and are not in the chain; Wh that it lacks at the end. */
  readonly lost: readonly string[];
  readonly lostWh: bigint;
  /** Values that counted, and that the meter never showed. */
  readonly wrong: readonly string[];
  /** Of a register in the chain from the true one: steps of 10 Wh, and the time of asking. */
  readonly furthestWh: bigint;
  /** Most that a file of the gateway holds of readings before the newest final one. */
  readonly undeleted: number;
}

const BLOCK_MS = 100;
const STUCK_MS = 120_000;
const START = { import: 123_456_780n, export: 7_654_320n };
/** Both registers run, so that both are put to the test. */
const wattsOf = (i: number) => ({ import: BigInt(400 + 90 * i), export: BigInt(150 + 20 * i) });
const LINE = /^\S+ {2}([0-9]+): (shown|kept) (\S+), (\S+) kWh imported, (\S+) kWh exported$/;

interface Heard extends Registers {
  readonly meter: number;
  readonly atMs: number;
}

class Day {
  readonly dir = mkdtempSync(join(tmpdir(), 'busbar-gateway-'));
  readonly names: readonly string[];
  readonly view: FakeView;
  readonly wires: BadWire[] = [];
  readonly shown: Heard[] = [];
  readonly kept: Heard[] = [];
  /** Of each meter, every value of each register that it has answered with. */
  readonly answered: readonly { import: Set<bigint>; export: Set<bigint> }[];
  readonly ends: (() => unknown)[] = [];
  /** Chain ms from which on the meters stand still. */
  stillMs = Number.POSITIVE_INFINITY;
  kills = 0;
  isOffline = false;
  readonly #plan: BadDay;
  readonly #beganMs = Date.now();
  readonly #rate: number;
  #url = '';
  #child: ChildProcess | undefined;
  #said = '';

  constructor(plan: BadDay) {
    this.#plan = plan;
    this.#rate = Math.round(Number(PERIOD) / plan.periodWallMs);
    this.names = Array.from({ length: plan.wires.length * plan.metersPerWire }, (_, i) => `h${i}`);
    this.answered = this.names.map(() => ({ import: new Set(), export: new Set() }));
    const clock = { wallStartMs: this.#beganMs, chainStartMs: 0, rate: this.#rate };
    // On so fast a clock the usual hour would be over before a busy machine has sent anything.
    const consensus = { maxTxWindowMs: 86_400_000 };
    const genesis = testGenesis(this.names, { clock, consensus }) as {
      accounts: { meter: object }[];
    };
    for (const { meter } of genesis.accounts)
      Object.assign(meter, { import: '123456.78', export: '7654.32' });
    this.view = new FakeView(genesis);
  }

  readonly now = (): number => (Date.now() - this.#beganMs) * this.#rate;

  truth(meter: number, atMs: number): Registers {
    const ms = BigInt(Math.max(0, Math.min(atMs, this.stillMs)));
    const at = (side: 'import' | 'export'): bigint =>
      START[side] + (mostWh(wattsOf(meter)[side], ms) / STEP_WH) * STEP_WH;
    return { importWh: at('import'), exportWh: at('export') };
  }

  idOf = (meter: number) => this.view.test.id(person(`${this.names[meter]} meter`));

  async setUp(): Promise<void> {
    const accounts = this.names.map((name) => printAccount(this.view.test.id(person(name))));
    const tokens = [{ token: 'T', scopes: ['read', 'trade'] as const, accounts }];
    const server = await createRpcServer({ ...served(this.view), tokens });
    this.#url = await server.listen();
    // The port stays ours, so that no other program gets it meanwhile.
    server.app.server.prependListener(
      'request',
      ({ socket }) => this.isOffline && socket.destroy(),
    );
    const blocks = setInterval(() => {
      if (BigInt(this.now()) > this.view.tip().timeMs) this.view.block(BigInt(this.now()));
    }, BLOCK_MS);
    this.ends.push(
      () => server.close(),
      () => clearInterval(blocks),
    );
    const meters: object[] = [];
    for (const kind of this.#plan.wires) meters.push(...(await this.#wire(kind, meters.length)));
    writeFileSync(join(this.dir, 'gateway.json'), JSON.stringify({ meters }));
  }

  async #wire(kind: 'terminal' | 'tcp', first: number): Promise<readonly object[]> {
    const { seed, damagePercent: percent, metersPerWire, periodWallMs, waitMs } = this.#plan;
    const pair = kind === 'terminal' ? await terminalPair() : undefined;
    const wire = new BadWire({ percent, faults: FAULT_NAMES, seed: seed * 1000 + first });
    const own = Array.from({ length: metersPerWire }, (_, i) => first + i);
    const simulator = await startSimulator({
      ...{ kind: 'dlt645', port: pair?.ends[0] ?? 'tcp://127.0.0.1:0', baud: 2400, bits: '8E1' },
      ...{ wire, everyMs: 0 },
      addresses: own.map((i) => `${i}`.padStart(12, '0')) as [string],
      shows: (address) => {
        const shows = this.truth(Number(address), this.now());
        this.answered[Number(address)]?.import.add(shows.importWh);
        this.answered[Number(address)]?.export.add(shows.exportWh);
        return shows;
      },
    });
    this.wires.push(wire);
    this.ends.push(() => pair?.close(), simulator.close);
    return own.map((i) => {
      const { seed: secret, key: publicKey } = person(`${this.names[i]} meter`);
      writeKeyFile(join(this.dir, `${i}.json`), { kind: 'ed25519', secret, publicKey }, 'plain');
      const port = pair?.ends[1] ?? simulator.port;
      const timing = { waitMs, everySeconds: periodWallMs / 2000 };
      const meter = { kind: 'dlt645', port, address: `${i}`, ...timing };
      return { name: `${i}`, key: `${i}.json`, meter };
    });
  }

  start(): void {
    const flags = ['--rpc', this.#url, '--token', 'T', '--details'];
    const args = [PROGRAM, 'meter', 'gateway', join(this.dir, 'gateway.json'), ...flags];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#child = child;
    createInterface({ input: child.stdout }).on('line', (line) => {
      const [, meter, what, at = '', drawn, fedIn] = LINE.exec(line) ?? [];
      if (what === undefined) this.#said = `${this.#said}\n${line}`.slice(-2000);
      else
        this[what as 'shown' | 'kept'].push({
          ...{ meter: Number(meter), atMs: Date.parse(at) },
          ...{ importWh: energyIn(drawn), exportWh: energyIn(fedIn) },
        });
    });
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined || child.exitCode !== null) return;
    child.kill(signal);
    await once(child, 'close');
  }

  async killAndStart(): Promise<void> {
    await pause(chance(this.#plan.seed, 'kill', this.kills++) * this.#plan.periodWallMs);
    await this.end('SIGKILL');
    this.start();
  }

  async until(what: string, progress: () => number, goal: number): Promise<void> {
    for (let best = -1, sinceMs = Date.now(); progress() < goal; await pause(20)) {
      if (progress() > best) [best, sinceMs] = [progress(), Date.now()];
      const goesOn = this.#child?.exitCode === null && Date.now() - sinceMs < STUCK_MS;
      assert(goesOn, `waiting for ${what} in vain; the gateway said:${this.#said}`);
    }
  }
}

export async function goThroughBadDay(plan: BadDay): Promise<Outcome> {
  const day = new Day(plan);
  try {
    await day.setUp();
    day.start();
    const kept = (): number => day.kept.length;
    const ofSlowest = (since: number) => (): number =>
      Math.min(
        ...day.names.map((_, i) => day.kept.slice(since).filter((k) => k.meter === i).length),
      );
    await day.until('a first reading of each meter', ofSlowest(0), 1);
    for (let kill = 1; kill <= plan.kills; kill++) {
      const share = (plan.readings - kept()) / (plan.kills - kill + 2);
      await day.until('readings', kept, kept() + Math.max(1, share));
      day.isOffline = kill === Math.ceil(plan.kills / 2);
      await day.killAndStart();
      if (!day.isOffline) continue;
      await day.until('readings without a node', ofSlowest(kept()), plan.offlineReadings);
      day.isOffline = false;
    }
    await day.until('readings', kept, plan.readings);
    day.stillMs = day.now();
    // The first end after that may lie between a value that moved and one that stood still.
    await day.until('the last readings', ofSlowest(kept()), 3);
    const lastMs = day.names.map((_, i) => day.kept.findLast((one) => one.meter === i)?.atMs ?? 0);
    const behindMs = (): number =>
      lastMs.reduce((sum, ms, i) => sum + Math.max(0, ms - Number(onChain(day, i).endMs)), 0);
    await day.until(
      'the chain',
      () => Number.MAX_SAFE_INTEGER - behindMs(),
      Number.MAX_SAFE_INTEGER,
    );
    await day.end('SIGTERM');
    return outcomeOf(day, lastMs);
  } finally {
    await day.end('SIGKILL');
    for (const end of day.ends.reverse()) await end();
    rmSync(day.dir, { recursive: true, force: true });
  }
}

const onChain = (day: Day, meter: number) =>
  present(day.view.world().get(METERS, day.idOf(meter)), 'a bound meter');

const textOf = ({ meter, atMs, importWh, exportWh }: Heard): string =>
  `meter ${meter} at ${atMs}: ${importWh} and ${exportWh} Wh`;

/** How far two pairs of registers are apart, import and export each. */
const distances = (a: Registers, b: Registers): readonly bigint[] =>
  [a.importWh - b.importWh, a.exportWh - b.exportWh].map((wh) => (wh < 0n ? -wh : wh));

function outcomeOf(day: Day, lastMs: readonly number[]): Outcome {
  const world = day.view.world();
  const registersAt = (meter: number, atMs: number) =>
    world.get(REGISTERS, { meter: day.idOf(meter), endMs: BigInt(atMs) as ChainMs });
  const wrong = day.shown.filter(({ meter, importWh, exportWh }) => {
    const answered = present(day.answered[meter], 'a meter');
    return !answered.import.has(importWh) || !answered.export.has(exportWh);
  });
  const lost = day.kept.filter(({ meter, atMs, importWh, exportWh }) => {
    const found = registersAt(meter, atMs);
    const isSame = found?.importWh === importWh && found.exportWh === exportWh && !found.spread;
    return !isSame && atMs <= (lastMs[meter] ?? 0);
  });
  let [readings, spread, lostWh, furthestWh] = [0, 0, 0n, 0n];
  for (const meter of day.names.keys()) {
    const last = onChain(day, meter);
    for (const wh of distances(day.truth(meter, day.stillMs), last)) lostWh += wh;
    for (let atMs = Number(PERIOD); atMs <= last.endMs; atMs += Number(PERIOD)) {
      const found = present(registersAt(meter, atMs), 'registers at each end');
      if (found.spread) spread++;
      else readings++;
      for (const wh of distances(day.truth(meter, atMs), found))
        if (wh > furthestWh) furthestWh = wh;
    }
  }
  const frames = new Map<string, number>();
  for (const [name, count] of day.wires.flatMap(({ counts }) => [...counts]))
    frames.set(name, (frames.get(name) ?? 0) + count);
  return {
    ...{ kills: day.kills, frames, values: day.shown.length, readings, spread, lostWh, furthestWh },
    ...{ lost: lost.map(textOf), wrong: wrong.map(textOf), undeleted: undeletedOf(day) },
  };
}

function undeletedOf(day: Day): number {
  const state = join(day.dir, 'gateway.json.state');
  const oldestFinalMs = Math.min(...day.names.map((_, i) => Number(onChain(day, i).endMs)));
  const counts = readdirSync(state)
    .filter((name) => name.endsWith('.jsonl'))
    .map((name) => new MeterPast(keptIn(join(state, name))).since(0))
    .map((kept) => kept.filter(({ endMs }) => endMs < oldestFinalMs).length);
  return Math.max(...counts);
}
