// Compares a settled period with what the home itself has signed: its readings and its bids
// (light-clients 5.2).
import { largest, least, sumOf } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { hasRights } from '../../../state/src/markets/bilateral/sellOn.js';
import { findRegisterRange } from '../../../state/src/meters/periods.js';
import { factsOf } from '../../../state/src/meters/registers.js';
import { REGISTERS, type Settlement } from '../../../state/src/schema.js';
import { meteredOf } from '../../../state/src/tx/reading.js';
import { findPeriodVersion } from '../../../state/src/versions/versions.js';
import type { World } from '../../../state/src/world.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import {
  compareExactly,
  compareWithLimit,
  type Difference,
  type Notice,
  type Report,
} from './difference.js';
import type { OwnOrders, OwnReading } from './ownNotes.js';
import { type SettledPeriod, sumContracts } from './record.js';

export interface OwnPeriod {
  readonly start?: OwnReading | undefined;
  readonly end?: OwnReading | undefined;
  /** A node reports that a centre has corrected one of the two readings. */
  readonly isOverruled?: boolean;
  /** The node's changes do not reach the header yet, so a later correction is not known. */
  readonly isBehind?: boolean;
  readonly orders?: OwnOrders | undefined;
}

interface Energy {
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

const compareEnergy = (expected: Energy, record: Settlement): Difference[] => [
  ...compareExactly('importWh', expected.importWh, record.importWh),
  ...compareExactly('exportWh', expected.exportWh, record.exportWh),
];

export const markOwn = (differences: readonly Difference[]): Difference[] =>
  differences.map((one) => ({ ...one, isByOwnNotes: true }));

/** Undefined after a rollover, or if the home has not signed exactly one value for each end. */
function computeOwnEnergy({ start, end }: OwnPeriod): Energy | undefined {
  if (start === undefined || end === undefined || start.isAmbiguous || end.isAmbiguous)
    return undefined;
  const [importWh, exportWh] = [end.importWh - start.importWh, end.exportWh - start.exportWh];
  return importWh < 0n || exportWh < 0n ? undefined : { importWh, exportWh };
}

interface Metered {
  readonly meter: AccountId;
  readonly period: PeriodIndex;
  readonly own: OwnPeriod;
}

export function checkEnergy(
  { read, chain }: Leaves,
  { market, record }: SettledPeriod,
  { meter, period, own }: Metered,
): Partial<Report> {
  // These functions only get single leaves.
  const world = { get: read } as World;
  const range = findRegisterRange({ chain, world }, meter, { market, period });
  const counted = meteredOf({ world }, meter, range);
  const { replacedMs } = factsOf(world, meter);
  const startMs = period * market.periodMs;
  const isRead = [range.startMs, range.endMs].every(
    (endMs) => (read(REGISTERS, { meter, endMs: endMs as never })?.sequence ?? 0n) > 0n,
  );
  const show = ([first]: readonly Difference[]): Notice[] =>
    first ? [{ kind: 'overruled', startMs, ownWh: first.expected, billedWh: first.found }] : [];
  const ownEnergy = computeOwnEnergy(own);
  if (record.quality === 'substitute')
    return {
      omissions: ['meter'],
      notices: ownEnergy ? show(compareEnergy(ownEnergy, record)) : [],
    };
  // Under older rules, a correction that names another market leaves the record as it is.
  const followsRegisters = supports(findPeriodVersion(chain, market, period), 'correctsByMeter');
  const differences = counted && followsRegisters ? compareEnergy(counted, record) : [];
  if (differences.length > 0) return { differences };
  const signed = range.startMs === startMs && isRead ? ownEnergy : undefined;
  if (signed === undefined) return { omissions: ['meter'] };
  const changed = markOwn(compareEnergy(signed, record));
  const isOverruled = own.isOverruled === true || (own.isBehind === true && record.version > 1);
  const isLawful = isOverruled || counted?.spread === true || replacedMs >= startMs;
  return isLawful ? { notices: show(changed) } : { differences: changed };
}

/** A household trades no more than it has bid, and at no worse a price. */
export function checkBids(settled: SettledPeriod, orders: OwnOrders | undefined): Partial<Report> {
  const { market, position, contracts } = settled;
  if (contracts.length === 0) return {};
  const isNegotiated = contracts.every((one) => one.isNegotiated);
  if (
    orders === undefined ||
    !(isNegotiated || orders.ids.includes(toHex(position?.order ?? new Uint8Array(0))))
  )
    return { omissions: ['order'] };
  const mayAddUp =
    contracts.some((one) => one.isNegotiated) ||
    hasTrait(market.mechanism, 'tradesAtOnce') ||
    hasTrait(market.mechanism, 'hasBiddingRounds');
  const differences = (['buy', 'sell'] as const).flatMap((side) => {
    const bids = orders.bids.filter((one) => one.side === side);
    const traded = contracts.filter((one) => one.side === side);
    const energies = bids.map(({ energyWh }) => energyWh);
    const limitWh = mayAddUp ? sumOf(energies) : energies.reduce((a, b) => largest(a, b), 0n);
    const tradedWh = sumContracts(traded, (one) => one.energyWh);
    const found = orders.unlimited.includes('energy')
      ? []
      : compareWithLimit('tradedWh', limitWh, tradedWh);
    if (orders.unlimited.includes('price') || bids.length === 0) return found;
    const limit = bids
      .map(({ price }) => price)
      .reduce((a, b) => (side === 'buy' ? largest(a, b) : least(a, b)));
    const worse = traded.find(({ priceTwice, isResold }) =>
      side === 'buy' ? priceTwice > 2n * limit && !isResold : priceTwice < 2n * limit,
    );
    if (worse === undefined) return found;
    const price = side === 'buy' ? (worse.priceTwice + 1n) / 2n : worse.priceTwice / 2n;
    return [...found, { subject: 'price', expected: limit, found: price, isLimit: true } as const];
  });
  // Taking a resold contract lifts the limits above, even if the chain refused it.
  const isResold =
    contracts.some((one) => one.isResold && one.side === 'buy') ||
    (hasRights(market) && orders.unlimited.includes('energy'));
  return { differences: markOwn(differences), omissions: isResold ? ['order'] : [] };
}
