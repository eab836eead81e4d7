// Reads a household's contracts of one period from proved leaves. A node names their indexes; if it
// leaves one out, the others do not add up to the settlement record.
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Side } from '../../../core/src/fields.js';
import { contractFees } from '../../../market/src/settle/fees.js';
import { halfCost } from '../../../market/src/settle/rules.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { CONTRACTS } from '../../../state/src/markets/bilateral/tables.js';
import { contractId } from '../../../state/src/markets/neighbourhood/contracts.js';
import { TERMS } from '../../../state/src/markets/neighbourhood/tables.js';
import { signedId } from '../../../state/src/markets/reputation/contracts.js';
import { CONTRACTS as SIGNED } from '../../../state/src/markets/reputation/tables.js';
import { DELIVERIES, TRADES, type TradeKey } from '../../../state/src/schema.js';

/** One contract, from the household's side. */
export interface OwnContract {
  readonly side: Side;
  readonly energyWh: bigint;
  /** Twice the price, so that the mean of two quotes is whole. */
  readonly priceTwice: bigint;
  readonly isNegotiated: boolean;
  /** The block that made it from a listing, or 0. */
  readonly madeHeight: bigint;
  readonly isReplacement: boolean;
  /** Its first buyer has sold it on. It keeps its price, and a transfer settled the difference. */
  readonly isResold: boolean;
  readonly deliveredWh: bigint;
  /** For the delivered energy at the contract's price; income is positive. */
  readonly energyMoney: bigint;
  readonly fees: bigint;
  readonly subsidy: bigint;
  /** Its money moves only when the delivery is confirmed (market-reputation 1.10). */
  readonly isUnpaid: boolean;
}

interface Terms {
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly energyWh: bigint;
  readonly sellTwice: bigint;
  readonly buyTwice: bigint;
  readonly wheeling: bigint;
  readonly deliveredWh?: bigint;
  readonly kind?: string;
  readonly place?: bigint;
  readonly isResold?: boolean;
  readonly congestion?: bigint;
  readonly subsidy?: bigint;
  readonly isUnpaid?: boolean;
}

function readSigned({ read, chain }: Leaves, key: TradeKey): Terms | undefined {
  const contract = read(SIGNED, { ...key, id: signedId(chain, key, key.index) });
  if (contract === undefined || ['PROPOSED', 'CANCELLED'].includes(contract.state))
    return undefined;
  const isUnpaid = ['ACTIVE', 'DELIVERED', 'DISPUTED'].includes(contract.state);
  return { ...contract, sellTwice: contract.priceSum, buyTwice: contract.priceSum, isUnpaid };
}

function readTerms(leaves: Leaves, market: MarketConfig, key: TradeKey): Terms | undefined {
  if (hasTrait(market.mechanism, 'signsContracts')) return readSigned(leaves, key);
  const { read, chain } = leaves;
  const trade = read(TRADES, key);
  if (trade === undefined) return undefined;
  const own = hasTrait(market.mechanism, 'hasAuctioneers')
    ? read(TERMS, { ...key, id: contractId(chain, key, key.index) })
    : undefined;
  const origin = read(CONTRACTS, key);
  return {
    ...trade,
    sellTwice: 2n * (own?.sellPrice ?? trade.price),
    buyTwice: 2n * trade.price,
    wheeling: wheelingOf(market),
    kind: origin?.kind ?? 'trade',
    place: origin?.place ?? 0n,
    isResold: origin?.after !== undefined,
  };
}

function describeContract(terms: Terms, side: Side, deliveredWh: bigint): OwnContract {
  const { energyWh, kind = 'trade', congestion, subsidy = 0n, isUnpaid = false } = terms;
  const isSeller = side === 'sell';
  const priceTwice = isSeller ? terms.sellTwice : terms.buyTwice;
  const rules = { wheeling: terms.wheeling, handling: 0n } as Parameters<typeof contractFees>[2];
  const fees = contractFees({ congestion, bothWheel: kind !== 'trade' }, deliveredWh, rules);
  return {
    side,
    energyWh,
    priceTwice,
    deliveredWh,
    isUnpaid,
    isNegotiated: kind !== 'trade',
    madeHeight: terms.isResold ? 0n : (terms.place ?? 0n) >> 32n,
    isReplacement: kind === 'replacement',
    isResold: terms.isResold === true,
    energyMoney: (isSeller ? 1n : -1n) * halfCost(deliveredWh, priceTwice),
    fees: isSeller ? fees.wheelingSeller : fees.wheelingBuyer + fees.congestion,
    subsidy: isSeller ? subsidy : 0n,
  };
}

/** `market` has the parameters of the period. Keys of other households' contracts are ignored. */
export function readContracts(
  leaves: Leaves,
  market: MarketConfig,
  { account, keys }: { readonly account: AccountId; readonly keys: readonly TradeKey[] },
): OwnContract[] {
  return keys.flatMap((key) => {
    const terms = readTerms(leaves, market, key);
    if (terms === undefined || terms.energyWh === 0n) return [];
    const isSeller = equalBytes(terms.seller, account);
    if (!isSeller && !equalBytes(terms.buyer, account)) return [];
    const deliveredWh = terms.deliveredWh ?? leaves.read(DELIVERIES, key)?.deliveredWh ?? 0n;
    return [describeContract(terms, isSeller ? 'sell' : 'buy', deliveredWh)];
  });
}
