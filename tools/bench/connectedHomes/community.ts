// A centre and the process of its homes on one clock, which skips the time in which both are idle.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { present } from '../../../core/src/assert.js';
import { DEFAULT_PERIOD_MS } from '../../../core/src/markets.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { MARKET_ID } from '../../../lab/src/network/genesis.js';
import { type RunningCommand, startCommand } from '../load/command.js';
import { Centre, type Founded } from './centre.js';
import { type Control, createControl } from './control.js';
import type { HomesCommands } from './homesProcess.js';

export const PERIOD_MS = DEFAULT_PERIOD_MS.call;
/** Simulated meters repeat after a week, so every run has the same weather. */
const WEEK_MS = 7 * DAY_MS;
/** The sun shines, bidding has closed, and the fourth period from here has a checkpoint. */
const START_MS = 11 * HOUR_MS + 5 * MINUTE_MS;
/** A centre accepts 16 handshakes a second. */
const START_EVERY_MS = 66;
const POLL_MS = 200;
/** A skip ends this long before something is due, so that an idle block comes first. */
const LEAD_MS = 500;
/** Homes take a turn and read their meters once a second. */
const QUIET_MS = 1200;
/** A meter's value at the end of a period counts only once later values have confirmed it. */
const CONFIRM_MS = 4000;
/** Less than this in a poll is keep-alives. */
const IDLE_BYTES_PER_HOME = 4;
const IDLE_CPU_SHARE = 0.2;

export const readMainThreadMs = (pid: number): number =>
  Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, 'utf8'), 10) / 1e6;

/** Resolves after one poll, with whether the main thread of the process was idle in it. */
export async function checkIdle(pid: number): Promise<boolean> {
  const beforeMs = readMainThreadMs(pid);
  await sleep(POLL_MS);
  return readMainThreadMs(pid) - beforeMs < IDLE_CPU_SHARE * POLL_MS;
}

const createFolder = (parent: string): string => mkdtempSync(join(parent, 'busbar-homes-'));

export class Community {
  readonly centre: Centre;
  readonly homes: Control<HomesCommands>;
  readonly #build: string;
  readonly #centreDir = createFolder(tmpdir());
  /** In memory, because a home that waits for the disk would hold up all others. */
  readonly #homesDir = createFolder('/dev/shm');
  readonly #socket = join(this.#homesDir, 'homes.sock');
  #offsetMs: number;
  #process: RunningCommand | undefined;
  #size = 0;
  /** From the start of a period. */
  #stepsMs: readonly number[] = [];

  constructor(build: string, hasCheckpoint: boolean) {
    this.#build = build;
    this.#offsetMs = WEEK_MS - (Date.now() % WEEK_MS) + START_MS + (hasCheckpoint ? 0 : HOUR_MS);
    const getOffsetMs = (): number => this.#offsetMs;
    this.centre = new Centre({ build, dir: this.#centreDir, getOffsetMs });
    this.homes = createControl(this.#socket);
    process.once('exit', this.#removeFolders);
  }

  get nowMs(): number {
    return Date.now() + this.#offsetMs;
  }

  get homesPid(): number {
    return present(this.#process, 'the homes run').pid;
  }

  /** Starts the process of the homes, still without any. */
  async open(): Promise<void> {
    const query = { market: MARKET_ID, period: '1' };
    const { steps } = await this.centre.openClient().call('market_period', query);
    this.#stepsMs = [0, ...Object.values(steps).map((atMs) => Number(atMs) % PERIOD_MS)];
    const file = fileURLToPath(new URL('homesProcess.js', import.meta.url));
    const flags = [
      '--expose-gc',
      '--max-old-space-size=12000',
      '--max-semi-space-size=256',
      '--single-threaded-gc',
    ];
    const args = [...flags, file, this.#build, this.#socket, `${this.#offsetMs}`];
    this.#process = await startCommand(args, /ready/, { core: 1 });
    // An unhandled rejection ends the benchmark.
    void this.#process.failed.then();
  }

  async startHomes(plans: Founded['plans'], onStart: (count: number) => void): Promise<void> {
    for (const plan of plans) {
      const dir = join(this.#homesDir, `${plan.index}`);
      await Promise.all([this.homes('start', { ...plan, dir }), sleep(START_EVERY_MS)]);
      onStart(++this.#size);
    }
  }

  /** Returns shortly before `endMs`. */
  async runUntil(endMs: number): Promise<void> {
    while (this.nowMs < endMs - LEAD_MS) {
      const dueMs = await this.#waitForQuiet(endMs - LEAD_MS);
      const ms = Math.floor(Math.min(dueMs, endMs) - LEAD_MS - this.nowMs);
      if (ms <= 0) continue;
      this.#offsetMs += ms;
      await Promise.all([this.centre.control('skip', ms), this.homes('skip', ms)]);
    }
  }

  /** Returns the next moment at which something is due, or `limitMs` if that has come. */
  async #waitForQuiet(limitMs: number): Promise<number> {
    let [activeMs, lastBytes] = [this.nowMs, 0];
    while (this.nowMs < limitMs) {
      const fromMs = this.nowMs;
      const isIdle = await checkIdle(this.centre.pid);
      const { downBytes, upBytes, open, awaited, dueMs } = await this.homes('readState');
      const isSilent = downBytes + upBytes - lastBytes <= IDLE_BYTES_PER_HOME * this.#size;
      lastBytes = downBytes + upBytes;
      const { nowMs } = this;
      const nextMs = Math.min(dueMs, this.#findNextStep(fromMs));
      const isWaiting = awaited > 0 || open < this.#size || nextMs <= nowMs;
      if (!isIdle || !isSilent || isWaiting) activeMs = nowMs;
      const isQuiet = nowMs - activeMs >= QUIET_MS && nowMs % PERIOD_MS >= CONFIRM_MS;
      if (isQuiet && nextMs - nowMs > LEAD_MS) return nextMs;
    }
    return limitMs;
  }

  #findNextStep(fromMs: number): number {
    const waitsMs = this.#stepsMs.map((ms) => PERIOD_MS - ((fromMs - ms) % PERIOD_MS));
    return fromMs + Math.min(...waitsMs);
  }

  async stopHomes(): Promise<void> {
    await this.#process?.stop();
  }

  async close(): Promise<void> {
    await this.centre.stop();
    process.off('exit', this.#removeFolders);
    this.#removeFolders();
  }

  readonly #removeFolders = (): void => {
    for (const dir of [this.#centreDir, this.#homesDir])
      rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
  };
}
