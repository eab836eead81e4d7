// The meters that have lately left the home's market, which the home announces to its owner. The
// state does not say whose they were, so each explains one neighbour who stopped signing at about
// that time (confirmation 9.3).
import { MAX_KNOWN_NEIGHBOURS } from '../../../core/src/countersigningLimits.js';
import type { AccountId } from '../../../core/src/ids.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { meterOf } from '../../../rpc/src/methods/leaves/account.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import type { Keep } from '../agent/keep.js';
import { Records } from '../audit/records.js';
import { readMeters } from '../terms/snapshot.js';

export interface MeterCounts {
  readonly market: string;
  readonly enrolled: number;
  /** All that have ever left; 0 before rules version 9. */
  readonly left: number;
}

interface Stored extends MeterCounts {
  /** When the home saw each departure that explains nobody yet, in chain ms. */
  readonly timesMs: readonly bigint[];
}

/** A household switches its home off some days before or after the operator ends its meter. */
const MATCHED_WITHIN_MS = 7n * CHAIN_DAY_MS;

export function readMeterCounts(leaves: Leaves, account: AccountId): MeterCounts {
  const market = meterOf(leaves.read, account)?.meter.market ?? '';
  if (market === '') return { market, enrolled: 0, left: 0 };
  const { count, left } = readMeters(leaves, market);
  return { market, enrolled: count, left: Number(left.meters) };
}

export class Departures {
  readonly #stored: Records<Stored>;

  constructor(keep: Keep) {
    this.#stored = new Records(keep, 'confirm/departures');
  }

  note(counts: MeterCounts, nowMs: bigint): void {
    const old = this.#stored.get('');
    if (old?.market !== counts.market) {
      this.#stored.put('', { timesMs: [], ...counts });
      return;
    }
    const recent = old.timesMs.filter((atMs) => nowMs - atMs <= MATCHED_WITHIN_MS);
    const isSame = old.enrolled === counts.enrolled && old.left === counts.left;
    if (isSame && recent.length === old.timesMs.length) return;
    const count = Math.max(counts.left - old.left, old.enrolled - counts.enrolled);
    const added = Array.from({ length: Math.min(count, MAX_KNOWN_NEIGHBOURS) }, () => nowMs);
    const timesMs = [...recent, ...added].slice(-MAX_KNOWN_NEIGHBOURS);
    this.#stored.put('', { timesMs, ...counts });
  }

  /** Uses up a departure that explains a neighbour who was last seen at that time, if any does. */
  take(lastSeenMs: bigint): boolean {
    const stored = this.#stored.get('');
    const [oldest, ...timesMs] = stored?.timesMs ?? [];
    if (!stored || oldest === undefined || oldest - lastSeenMs > MATCHED_WITHIN_MS) return false;
    this.#stored.put('', { ...stored, timesMs });
    return true;
  }
}
