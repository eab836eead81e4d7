// Registers of a meter, and how settlement took its periods: meter_readings without a node
// (light-clients 4.3).
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { type AccountId, parseAccount, printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { marketOf } from '../../../state/src/chain.js';
import {
  ACCOUNTS,
  type Meter,
  METER_NUMBERS,
  METERS,
  OLD_SETTLEMENTS,
  REGISTERS,
  SETTLEMENTS,
} from '../../../state/src/schema.js';
import type { ReadLeaf } from '../../../state/src/world.js';
import { type Leaves, notHere } from '../read.js';
import { factsOf } from './account.js';
import type { ReadingQuestion, ReadPeriod, ReadRegisters } from './schemas.js';

function findMeter(read: ReadLeaf, name: string): { id: AccountId; meter: Meter } {
  const id = name.startsWith('bb1')
    ? parseAccount(name)
    : (read(METER_NUMBERS, name)?.account ?? notHere('the meter'));
  const own = read(METERS, id);
  if (own !== undefined) return { id, meter: own };
  const partner = read(ACCOUNTS, id)?.partner ?? notHere('the meter');
  return { id: partner, meter: read(METERS, partner) ?? notHere('the meter') };
}

/** The newest periods of the range, at most a page of them. */
export function readingsOf(leaves: Leaves, { meter: name, ...range }: ReadingQuestion) {
  const { read } = leaves;
  const { id, meter } = findMeter(read, name);
  const { keyHolder: holder, heldSinceMs } = factsOf(leaves, id);
  const readings: ReadRegisters[] = [];
  const periods: ReadPeriod[] = [];
  for (const endMs of endsOf(leaves, meter, range)) {
    const found = read(REGISTERS, { meter: id, endMs: endMs as ChainMs });
    const keyHolder = endMs >= heldSinceMs ? holder : 'unknown';
    if (found !== undefined) readings.push({ endMs, ...found, keyHolder });
    const settled = settledAt(leaves, meter, endMs);
    if (settled !== undefined) periods.push(settled);
  }
  return {
    meter: printAccount(id),
    participant: printAccount(meter.participant),
    readings: readings.reverse(),
    periods: periods.reverse(),
    corrections: periods.flatMap((of) => replacedIn(read, meter, of)),
  };
}

/** Ends of periods, newest first. */
function* endsOf(
  { chain, timeMs }: Leaves,
  meter: Meter,
  { from = 0n, to }: Omit<ReadingQuestion, 'meter'>,
): Iterable<bigint> {
  const market = marketOf(chain, meter.market) ?? marketOf(chain, meter.previousMarket);
  if (market === undefined) return;
  const { periodMs } = market;
  const last = to !== undefined && to <= timeMs ? to - 1n : timeMs;
  let endMs = (last / periodMs) * periodMs;
  for (let i = 0; i < RPC_PAGE && endMs >= from && endMs >= 0n; i++, endMs -= periodMs) yield endMs;
}

/** The lines of a period that corrections replaced, oldest first. */
function replacedIn(read: ReadLeaf, meter: Meter, { market, period: of }: ReadPeriod) {
  const key = { market, period: of as PeriodIndex, account: meter.participant };
  const newest = read(SETTLEMENTS, key)?.version ?? 1;
  return Array.from({ length: newest - 1 }, (_, i) => BigInt(i + 1)).flatMap((version) => {
    const line = read(OLD_SETTLEMENTS, { ...key, version });
    if (line === undefined) return [];
    const { importWh, exportWh } = line;
    return [{ market, period: of, version, importWh, exportWh }];
  });
}

function settledAt({ read, chain }: Leaves, meter: Meter, endMs: bigint): ReadPeriod | undefined {
  for (const id of [meter.market, meter.previousMarket]) {
    const market = marketOf(chain, id);
    if (market === undefined || endMs === 0n || endMs % market.periodMs !== 0n) continue;
    const of = (endMs / market.periodMs - 1n) as PeriodIndex;
    const line = read(SETTLEMENTS, { market: id, period: of, account: meter.participant });
    if (line === undefined) continue;
    const { quality, importWh, exportWh } = line;
    return { market: id, period: of, endMs, quality, importWh, exportWh };
  }
  return undefined;
}
