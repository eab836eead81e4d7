// Loaded into a process before its program (`node --import`): `Date.now` then follows the file that
// TEST_CLOCK names (sharedClock.ts). The shipped program has no such facility. Monotonic time and
// `new Date()` stay real.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import './preload.js';

export interface ClockSetting {
  /** How far the clock is ahead of the real one. */
  readonly aheadMs: number;
  /** The clock stands still once it shows this time. */
  readonly heldAtMs?: number | undefined;
}

export const readRealMs = Date.now.bind(Date);

export const readClock = (file: string): ClockSetting => JSON.parse(readFileSync(file, 'utf8'));

/** Returns the setting that the file has now, or its last one after the test has removed it. */
function watchSetting(file: string): () => ClockSetting {
  let setting: ClockSetting = { aheadMs: 0 };
  let readAtMs = 0;
  return () => {
    if (readAtMs === readRealMs()) return setting;
    readAtMs = readRealMs();
    try {
      setting = readClock(file);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
    return setting;
  };
}

export const computeNowMs = ({ aheadMs, heldAtMs }: ClockSetting, realMs: number): number =>
  Math.min(realMs + aheadMs, heldAtMs ?? Number.POSITIVE_INFINITY);

/** Each clock file stands for another computer, which was switched on at another time. */
function shiftUptime(file: string): void {
  const readReal = os.uptime;
  os.uptime = (): number =>
    readReal() + createHash('sha256').update(file).digest().readUIntBE(0, 3);
  syncBuiltinESMExports();
}

if (process.env.TEST_CLOCK !== undefined) {
  shiftUptime(process.env.TEST_CLOCK);
  const readSetting = watchSetting(process.env.TEST_CLOCK);
  Date.now = (): number => computeNowMs(readSetting(), readRealMs());
}
