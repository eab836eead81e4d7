// The newest wall time that does not rest on this machine's clock alone: that of a recent block, or
// one that a second source has confirmed (consensus 5.4a). It is kept in the data directory, so
// that commands can judge the clock while the node is off.
import { join } from 'node:path';
import { CLOCK_BEHIND_MS } from '../../../core/src/limits.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { replaceFile } from '../../../platform/src/directory.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { giveTo, ownerOf } from '../process/owner.js';
import { readTextFile } from '../../../platform/src/textFile.js';

/** `jumped`: the clock is too far ahead of the trusted time. `behind`: it is before it. */
export type ClockDoubt = 'jumped' | 'behind';

const locateFile = (dataDir: string): string => join(dataDir, 'clock.json');

/** A file that is missing or damaged confirms nothing. */
export function readTrustedMs(dataDir: string): number | undefined {
  try {
    const { trustedMs } = JSON.parse(readTextFile(locateFile(dataDir)));
    return Number.isSafeInteger(trustedMs) ? trustedMs : undefined;
  } catch {
    return undefined;
  }
}

/** Throws STORE_WRITE. */
export function writeTrustedMs(dataDir: string, trustedMs: number): void {
  replaceFile(locateFile(dataDir), `${JSON.stringify({ trustedMs })}\n`);
  giveTo(ownerOf(dataDir), locateFile(dataDir));
}

/** A prepaid market bills every period that its clock skips, so it tolerates less. */
export const MAX_CLOCK_JUMP_DAYS = { sharing: 45, prepaid: 2 } as const;

/** The option, or its default. A demo chain has none, because its clock jumps on purpose. */
export function findMaxJumpDays(
  { maxClockJumpDays }: { readonly maxClockJumpDays?: number | undefined },
  { demo, markets }: Pick<Genesis, 'demo' | 'markets'>,
): number | undefined {
  if (maxClockJumpDays !== undefined || demo) return maxClockJumpDays;
  const isSharing = markets.every(({ mechanism }) => hasTrait(mechanism, 'publishesBooks'));
  return MAX_CLOCK_JUMP_DAYS[isSharing ? 'sharing' : 'prepaid'];
}

export interface ClockReading {
  readonly nowMs: number;
  readonly trustedMs: number;
  /** Undefined: no jump ahead is doubted. */
  readonly maxJumpDays: number | undefined;
}

export function judgeClock(reading: ClockReading): ClockDoubt | undefined {
  const { nowMs, trustedMs, maxJumpDays = Number.POSITIVE_INFINITY } = reading;
  if (nowMs < trustedMs - CLOCK_BEHIND_MS) return 'behind';
  const hasJumped = nowMs - trustedMs > maxJumpDays * DAY_MS;
  return hasJumped && process.env.BUSBAR_TRUST_CLOCK !== '1' ? 'jumped' : undefined;
}
