// Whether the households have confirmed the periods of a billing run (confirmation 10).
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { largest } from '../../../core/src/amount.js';
import { MIN_ROSTER } from '../../../core/src/countersigningLimits.js';
import { supports } from '../../../core/src/rules.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import type { Office } from '../register/office.js';

/** With two of twenty homes off, a few periods always stay unconfirmed. */
const CONFIRMED_PERCENT = 90;

/** A run of more days is judged by its last ones. */
const MAX_DAYS = 3660;

export interface RunConfirmation {
  readonly settled: number;
  readonly confirmed: number;
  /** Whether a close should still wait, because more signatures may come. */
  readonly isAwaited: boolean;
}

interface Days {
  readonly firstDay: number;
  readonly lastDay: number;
  readonly zone: string;
}

/**
 * Returns undefined if the run is confirmed, or if households do not countersign. The chain counts
 * by UTC days, so the days with the run's dates stand for its local days.
 */
export async function findUnconfirmed(
  client: Office['client'],
  { firstDay, lastDay, zone }: Days,
): Promise<RunConfirmation | undefined> {
  const parameters = await client.call('chain_parameters', {});
  if (!supports(Number(parameters.version), 'countersign')) return undefined;
  const aheadMs = BigInt(toldBy(parameters).community.aheadMs);
  const formatNoon = (day: number): string =>
    `${largest(BigInt(day) * CHAIN_DAY_MS + CHAIN_DAY_MS / 2n - aheadMs, 0n)}`;
  const from = formatNoon(Math.max(firstDay, lastDay - MAX_DAYS));
  const found = await client.call('chain_confirmation', { from, to: formatNoon(lastDay) });
  const [settled, confirmed] = [Number(found.settled), Number(found.confirmed)];
  if (100 * confirmed >= CONFIRMED_PERCENT * settled) return undefined;
  const tipMs = BigInt((await client.call('node_status', {})).time ?? 0) + aheadMs;
  const isRecent = findLocalDay(zone, Number(tipMs)) <= lastDay + 1;
  return { settled, confirmed, isAwaited: isRecent && Number(found.candidates) >= MIN_ROSTER };
}
