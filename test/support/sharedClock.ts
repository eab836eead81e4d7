// A false wall clock for the test's process and every Node.js process below it. It serves tests of
// wrong clocks, and of chains from `busbar setup`, which cannot be stepped.
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DAY_MS } from '../../core/src/time.js';
import { type ClockSetting, computeNowMs, readClock, readRealMs } from './followClock.js';
import { createTempFolder } from './tempFolder.js';

/** The option of Node.js that makes a process follow the file in TEST_CLOCK. */
export const FOLLOW_CLOCK = `--import=${new URL('followClock.js', import.meta.url)}`;

/** Replaces the file in one step, because other processes read it at any moment. */
export function writeClock(file: string, setting: ClockSetting): void {
  writeFileSync(`${file}.next`, JSON.stringify(setting));
  renameSync(`${file}.next`, file);
}

export class SharedClock {
  readonly #file: string;
  readonly #trust: '0' | '1';

  /**
   * Joins the clock of the parent process if it has one. Changes `Date.now` and the environment for
   * the rest of this process, so a file that shares its process with others must not create one.
   * A new clock starts `behindMs` in the past. Nodes take its jumps for real time, unless
   * `isTrusted` is false: then they wait for a second source, as after a wrong date.
   */
  constructor(behindMs = 0, { isTrusted = process.env.BUSBAR_TRUST_CLOCK !== '0' } = {}) {
    this.#trust = isTrusted ? '1' : '0';
    process.env.BUSBAR_TRUST_CLOCK = this.#trust;
    this.#file = process.env.TEST_CLOCK ?? createClock(-behindMs);
    Date.now = (): number => computeNowMs(readClock(this.#file), readRealMs());
  }

  /** For a child process that does not inherit the environment. */
  get env(): Readonly<Record<string, string>> {
    return { TEST_CLOCK: this.#file, NODE_OPTIONS: FOLLOW_CLOCK, BUSBAR_TRUST_CLOCK: this.#trust };
  }

  /** A command's options for yesterday and today. Its default, this month, may have just begun. */
  formatRecentDays(): string[] {
    const format = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
    return ['--from', format(Date.now() - DAY_MS), '--to', format(Date.now()), '--zone', 'UTC'];
  }

  /** Moves the clock forwards, never back. A clock that was held stays held. */
  jumpTo(wallMs: number): void {
    const { heldAtMs } = readClock(this.#file);
    if (wallMs <= Date.now()) return;
    writeClock(this.#file, {
      aheadMs: wallMs - readRealMs(),
      heldAtMs: heldAtMs === undefined ? undefined : Math.max(heldAtMs, wallMs),
    });
  }

  /** Sets the clock, also back, to so much ahead of the real one. */
  setAhead(aheadMs: number): void {
    writeClock(this.#file, { aheadMs });
  }

  /** Lets the clock run from where it is until it shows `wallMs`, and holds it there. */
  holdAt(wallMs: number | undefined): void {
    const [setting, realMs] = [readClock(this.#file), readRealMs()];
    const nowMs = computeNowMs(setting, realMs);
    const heldAtMs = wallMs === undefined ? undefined : Math.max(wallMs, nowMs);
    writeClock(this.#file, { ...setting, aheadMs: nowMs - realMs, heldAtMs });
  }

  release(): void {
    this.holdAt(undefined);
  }
}

function createClock(aheadMs: number): string {
  const file = join(createTempFolder('clock'), 'clock.json');
  writeClock(file, { aheadMs });
  process.env.TEST_CLOCK = file;
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} ${FOLLOW_CLOCK}`;
  return file;
}
