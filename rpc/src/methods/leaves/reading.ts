// Registers of a meter, and how settlement took its periods: meter_readings without a node
// (light-clients 4.3).
import { type ChainMs, largest, type PeriodIndex } from '../../../../core/src/amount.js';
import { type AccountId, parseAccount, printAccount } from '../../../../core/src/ids.js';
import { RPC_PAGE } from '../../../../core/src/limits.js';
import { marketOf } from '../../../../state/src/chain.js';
import { listEnrolments } from '../../../../state/src/meters/enrolments.js';
import type { Enrolment } from '../../../../state/src/meters/tables.js';
import {
  ACCOUNTS,
  type Meter,
  METER_NUMBERS,
  METERS,
  OLD_SETTLEMENTS,
  REGISTERS,
  SETTLEMENTS,
} from '../../../../state/src/schema.js';
import type { ReadLeaf } from '../../../../state/src/world.js';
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
  const spans = listEnrolments({ chain: leaves.chain, world: { get: read } }, id);
  const markets = new Set(spans.map(({ market }) => market).reverse());
  for (const endMs of endsOf(leaves, spans, range)) {
    const found = read(REGISTERS, { meter: id, endMs: endMs as ChainMs });
    const keyHolder = endMs >= heldSinceMs ? holder : 'unknown';
    if (found !== undefined) readings.push({ endMs, ...found, keyHolder });
    const settled = settledAt(leaves, { meter, markets }, endMs);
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

/** Ends of periods, newest first, each of the market that the meter was in at the time. */
function* endsOf(
  { chain, timeMs }: Leaves,
  spans: readonly Enrolment[],
  { from = 0n, to }: Omit<ReadingQuestion, 'meter'>,
): Iterable<bigint> {
  const newestFirst = [...spans].reverse();
  let lastMs = to !== undefined && to <= timeMs ? to - 1n : timeMs;
  for (let i = 0; i < RPC_PAGE && lastMs >= 0n; i++) {
    const begun = newestFirst.find(({ fromMs }) => fromMs <= lastMs);
    const market = marketOf(chain, (begun ?? spans[0])?.market ?? '');
    if (market === undefined) return;
    const endMs = largest(lastMs - (lastMs % market.periodMs), begun?.fromMs ?? 0n);
    if (endMs < from) return;
    yield endMs;
    lastMs = endMs - 1n;
  }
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

function settledAt(
  { read, chain }: Leaves,
  { meter, markets }: { readonly meter: Meter; readonly markets: Iterable<string> },
  endMs: bigint,
): ReadPeriod | undefined {
  for (const id of markets) {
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
