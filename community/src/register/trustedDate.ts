// Whether the community may act on today's date, and the operator's confirmation of that date
// (docs/operators/clock.md).
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  findMaxJumpDays,
  judgeClock,
  MAX_CLOCK_JUMP_DAYS,
  readTrustedMs,
  writeTrustedMs,
} from '../../../node/src/clockGuard/trustedTime.js';
import { loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import type { Register } from './database.js';
import type { Office } from './office.js';
import { RETENTION_DAY_META } from './settings.js';

export function findNode({ dir }: Register): NodeOptions | undefined {
  const config = [dir, join(dir, 'centre')].map((at) => join(at, 'node.toml')).find(existsSync);
  return config === undefined ? undefined : loadOptions(config);
}

/** Nothing may be deleted for its age unless this holds. It works while the node is off. */
export function isDateTrusted(register: Register): boolean {
  const [node, nowMs] = [findNode(register), register.now()];
  const hasChain = node && existsSync(node.genesis ?? join(node.dataDir, 'genesis.json'));
  const maxJumpDays = hasChain
    ? findMaxJumpDays(node, readOwnGenesis(node))
    : MAX_CLOCK_JUMP_DAYS.sharing;
  if (maxJumpDays === undefined) return true;
  // A restored node has no record until it has started.
  const lastDay = register.readMeta(RETENTION_DAY_META);
  const trustedMs =
    (node && readTrustedMs(node.dataDir)) ?? (lastDay === undefined ? nowMs : lastDay * DAY_MS);
  return judgeClock({ nowMs, trustedMs, maxJumpDays }) === undefined;
}

/** The first block after a confirmation takes about a second; a longer wait has another cause. */
const RESUME_MS = 60_000;

/**
 * Whether the node waits for its clock, or has only just been told the date and has no block of
 * that date yet. `status` is the result of `node_status`.
 */
export function isWaitingForDate(
  register: Register,
  status: { readonly degraded: readonly string[]; readonly time?: string | undefined },
): boolean {
  const node = findNode(register);
  if (node === undefined) return false;
  if (status.degraded.some(isClockCode)) return true;
  const trustedMs = readTrustedMs(node.dataDir) ?? 0;
  return trustedMs - Number(status.time) > DAY_MS && register.now() - trustedMs < RESUME_MS;
}

export const isClockCode = (code: string): boolean =>
  code === 'CLOCK_UNCONFIRMED' || code === 'CHAIN_AHEAD';

/** Comes before an invoice or a bank file is dated. Throws CLOCK_UNCONFIRMED, CHAIN_AHEAD. */
export async function checkDate(office: Pick<Office, 'register' | 'client'>): Promise<void> {
  const { register, client } = office;
  const { degraded } = await client.call('node_status', {});
  const day = formatDay(Math.floor(register.now() / DAY_MS));
  if (degraded.includes('CLOCK_UNCONFIRMED'))
    throw new ExplainedError('CLOCK_UNCONFIRMED', explain('errors.clock.unconfirmed', { day }));
  if (degraded.includes('CHAIN_AHEAD'))
    throw new ExplainedError('CHAIN_AHEAD', explain('errors.clock.chainAhead', { day }));
}

/** `day` is today as the operator knows it, in any time zone. Throws CLOCK_OFF. */
export function checkToday(day: string, nowMs: number): void {
  const today = Math.floor(nowMs / DAY_MS);
  if (Math.abs(parseDay(day) - today) > 1)
    throw new ExplainedError(
      'CLOCK_OFF',
      explain('errors.clock.otherDay', { day, shown: formatDay(today) }),
    );
}

/** Throws CLOCK_OFF, STORE_WRITE. */
export function confirmDate(config: string, day: string, nowMs: number): void {
  checkToday(day, nowMs);
  writeTrustedMs(loadOptions(config).dataDir, nowMs);
}
