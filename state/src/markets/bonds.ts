// The bond of a sealed bid, and the part of it that an unrevealed bid forfeits (settlement 2.1,
// 2.7). With `bondByBid`, both follow what withholding the reveal can gain (decision 0072).
import { largest, least, type Money, NO_MONEY } from '../../../core/src/amount.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { BodyOf, Side } from '../../../core/src/tx.js';
import type { Declaration, Position } from '../tables/periods.js';
import { type Connection, limitOf } from '../tx/locks.js';
import { SIDES } from '../../../market/src/tally/pool.js';

/** The most by which one Wh outside a contract can be better than one within it. */
function computeRate({ params }: MarketConfig, side: Side): bigint {
  const { bondByBid, residualSharing, retail, feedIn, price } = params;
  if (!bondByBid || !residualSharing) return retail - feedIn;
  return least(retail - feedIn, largest(0n, side === 'buy' ? retail - price : price - feedIn));
}

/** Without a declaration, this is the largest bond that the connection can need. */
export function computeBond(
  market: MarketConfig,
  connection: Connection,
  declared?: Declaration,
): Money {
  const bonds = (declared ? [declared.side] : SIDES).map((side) => {
    const mostWh = limitOf(connection, market, side);
    const wh = declared && market.params.bondByBid ? least(declared.energyWh, mostWh) : mostWh;
    return (wh * computeRate(market, side)) as Money;
  });
  return bonds.reduce(largest);
}

/** Reads the optional side and energy limit of a bid whose energy is sealed (settlement 2.7a). */
export function readDeclaration(
  { params }: MarketConfig,
  { side, energyWh }: BodyOf<'sealBid'>,
): Declaration | ErrorCode | undefined {
  if (side === undefined && energyWh === undefined) return undefined;
  if (side === undefined || energyWh === undefined || !params.bondByBid) return 'BAD_ENCODING';
  return energyWh === 0n || energyWh < params.minOrderWh ? 'DUST' : { side, energyWh };
}

export const fitsDeclaration = (bid: Declaration, declared: Declaration | undefined): boolean =>
  declared === undefined || (bid.side === declared.side && bid.energyWh <= declared.energyWh);

/** What a reveal phase has brought. */
export interface Turnout {
  readonly sealed: number;
  readonly revealed: number;
  /** The energy of the bids that can trade. */
  readonly openWh: Readonly<Record<Side, bigint>>;
}

export function measureTurnout(
  { sealed, revealed }: Pick<Turnout, 'sealed' | 'revealed'>,
  bids: readonly { readonly side: Side | undefined; readonly energyWh: bigint }[],
): Turnout {
  const openWh = { buy: 0n, sell: 0n };
  for (const { side, energyWh } of bids) if (side !== undefined) openWh[side] += energyWh;
  return { sealed, revealed, openWh };
}

/** No single bidder can bring this about (settlement 2.7c). */
const isCommonFailure = ({ sealed, revealed }: Turnout): boolean =>
  sealed - revealed >= Math.max(2, revealed);

export function computeForfeit(
  market: MarketConfig,
  { bond, declared }: { readonly bond: Money; readonly declared?: Declaration | undefined },
  turnout: Turnout,
): Money {
  if (!market.params.bondByBid) return bond;
  if (bond === 0n || isCommonFailure(turnout)) return NO_MONEY;
  const gains = (declared ? [declared.side] : SIDES).map((side) => {
    // All three energies are valued at the rate, as the bond is.
    const rate = computeRate(market, side);
    const opposite = rate * turnout.openWh[side === 'buy' ? 'sell' : 'buy'];
    const rivals = market.params.residualSharing ? rate * turnout.openWh[side] : 0n;
    const wanted = bond + rivals;
    return ((bond * least(opposite, wanted) + wanted - 1n) / wanted) as Money;
  });
  return gains.reduce(largest);
}

/** What a position's bid has forfeited. Without `bondByBid`, the position does not record it. */
export function findForfeited(
  market: MarketConfig,
  owner: Connection | undefined,
  position: Position | undefined,
): Money {
  if (position?.forfeited !== undefined) return position.forfeited;
  if (owner === undefined || position?.outcome !== 'NOT_REVEALED') return NO_MONEY;
  return computeBond(market, owner, { side: position.side, energyWh: position.declaredWh });
}
