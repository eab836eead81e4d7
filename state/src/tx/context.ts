// What a transaction rule sees, and the shape of a rule: it gives a code, or the writes. One file
// per kind beside this one, or in the folder of its market.
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import type { VerifyBeacon } from '../../../core/src/beaconKey.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import type { Tx, TxKind, TxOf } from '../../../core/src/tx.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { periodTimes } from '../boundary/timing.js';
import { FORMER_CENTRES, STOOD_IN } from '../centres/tables.js';
import { type Chain, marketOf } from '../chain.js';
import type { Ledger } from '../ledger/ledger.js';
import { type Account, ACCOUNTS, CREDITS, METERS, type Meter, NETWORK } from '../schema.js';
import type { World } from '../world.js';
import { equalBytes } from '../../../core/src/bytes.js';

/** Whether the signature of a transaction verifies under a key; the shell has a fast one. */
export type VerifyTx = (key: PublicKey, tx: Tx) => boolean;

export interface CheckContext {
  readonly chain: Chain;
  readonly world: World;
  /** Time of the block, or the time at which a node asks. */
  readonly timeMs: ChainMs;
  readonly sender: Account;
  readonly verify: VerifyTx;
  readonly verifyBeacon: VerifyBeacon;
  /** A node asks before it has verified the signature, and will not write: costly checks wait. */
  readonly isScreening?: boolean | undefined;
}

export interface ApplyContext extends CheckContext {
  readonly ledger: Ledger;
  /** Place in the chain: height x 2^32 + index in the block. */
  readonly place: bigint;
}

/** What a transaction does. Called at once or never: it may use what the rule has read. */
export type Writes = (context: ApplyContext) => void;

/** Why a transaction is refused in this place, or what it writes; it changes nothing by itself. */
export type TxRule<K extends TxKind> = (context: CheckContext, tx: TxOf<K>) => ErrorCode | Writes;

/** Centre transactions are signed by the key of a centre in office (consensus 6.2b). */
export function isCentre(context: CheckContext): boolean {
  const network = context.world.get(NETWORK, '');
  const { sender } = context;
  return (
    sender.role === 'centre' &&
    (network?.centres.some((c) => equalBytes(c.publicKey, sender.publicKey)) ?? false) &&
    context.world.get(STOOD_IN, sender.publicKey)?.cause !== 'evidence'
  );
}

/** Households' payouts lie on its account, so only a centre moves them (consensus 8.5o). */
export const isFormerCentre = ({ world }: Pick<CheckContext, 'world'>, id: AccountId): boolean =>
  world.get(FORMER_CENTRES, id) !== undefined;

export const accountOf = (context: CheckContext, id: AccountId): Account | undefined =>
  context.world.get(ACCOUNTS, id);

/** The meter of a participant, if it has one. */
export function meterOf(world: World, account: Account): (Meter & { id: AccountId }) | undefined {
  if (account.partner === undefined || account.role === 'meter') return undefined;
  const meter = world.get(METERS, account.partner);
  return meter && { id: account.partner, ...meter };
}

/** Chain time from which the meter is in its present market, or in none any more. */
export const enrolledFromMs = (chain: Chain, meter: Meter): bigint =>
  meter.fromPeriod * (marketOf(chain, meter.market)?.periodMs ?? 1n);

/** Its last period is known; until then it stays with its market (meters-and-grid "Meters"). */
export const isUnbound = ({
  market,
  fromPeriod,
}: {
  market: string;
  fromPeriod: bigint;
}): boolean => market === '' && fromPeriod > 0n;

/** In which market the meter is enrolled at a time. */
export const marketOfMeter = (chain: Chain, meter: Meter, timeMs: bigint): string =>
  timeMs >= enrolledFromMs(chain, meter) ? meter.market : meter.previousMarket;

/**
 * Whether the market settles the meter for a delivery period: it is enrolled there for all of it
 * (settlement 1.5). Compared by time, since markets count their periods differently.
 */
export function isEnrolled(
  chain: Chain,
  meter: Meter,
  at: { readonly market: MarketConfig; readonly period: PeriodIndex },
): boolean {
  const { deliveryStart, deliveryEnd } = periodTimes(at.market, at.period);
  const fromMs = enrolledFromMs(chain, meter);
  if (at.market.id === meter.market) return deliveryStart >= fromMs;
  return at.market.id === meter.previousMarket && deliveryEnd <= fromMs;
}

/** Suspended, or its admission has run out. */
export const isSuspended = (account: Account, timeMs: bigint): boolean =>
  account.status === 'suspended' || (account.expiresMs !== 0n && timeMs >= account.expiresMs);

/** Whether low credit is the only reason for an account's suspension (market-bilateral G5). */
export function isSuspendedForCredit(
  { world, timeMs }: { readonly world: Pick<World, 'get'>; readonly timeMs: bigint },
  id: AccountId,
): boolean {
  const account = world.get(ACCOUNTS, id);
  if (account === undefined || (world.get(CREDITS, id)?.readmitMs ?? 0n) === 0n) return false;
  return account.status === 'suspended' && !isSuspended({ ...account, status: 'active' }, timeMs);
}
