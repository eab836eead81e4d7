// The price and energy in an event of the topic `market`. Every token gets these events, so they
// tell no more than `market_prices` and `market_period` do: no party, and no home's metered energy.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { marketOf } from '../../../state/src/chain.js';
import { CLOSED, periodGroup, type PeriodKey, SETTLEMENTS } from '../../../state/src/schema.js';
import type { LineView } from './leaves/schemas.js';
import { communityOf } from './metered.js';
import { meanPrice } from './prices.js';
import type { TransactionView } from './show.js';
import type { NodeView } from './view.js';

interface Traded {
  readonly price: bigint | null;
  readonly energyWh: bigint;
}

/** Counts the buyers' side. A contract of `reputation` has an event for each of its states. */
function sumTrades(market: MarketConfig, lines: readonly LineView[]): Traded {
  const purchases = lines.flatMap(({ kind, fields }) => {
    const isFirm = kind === 'trade' || (kind === 'deal' && fields.state === 'ACTIVE');
    if (!isFirm || fields.side !== 'buy' || fields.market !== market.id) return [];
    const price = kind === 'trade' ? (fields.price as bigint) : (fields.priceSum as bigint) / 2n;
    return [{ energyWh: fields.energyWh as bigint, price }];
  });
  const { price = null, energyWh } = meanPrice(purchases, market);
  return { price, energyWh };
}

/**
 * A large period is settled in parts, and the sum of one part could be the energy of a single home.
 * The total therefore comes from the state, with the part that settles the last home.
 */
function findShared(view: NodeView, key: PeriodKey, lines: readonly LineView[]) {
  const settled = lines.filter(({ kind }) => kind === 'settlement');
  const [world, market] = [view.world(), marketOf(view.chain, key.market, key.period)];
  if (settled.length === 0 || market === undefined || !world.get(CLOSED, key)) return undefined;
  const last = world.entries(SETTLEMENTS, periodGroup(key)).at(-1)?.key.account;
  if (last === undefined || settled.at(-1)?.account !== printAccount(last)) return undefined;
  const { sharedWh } = communityOf(world, market, key.period);
  return { price: sharedWh > 0n ? market.params.price : null, energyWh: sharedWh };
}

/** `lines` are those of the transaction's receipt. Undefined: the event has no price. */
export function findTraded(
  view: NodeView,
  { market: id, period, step, parked }: TransactionView['body'],
  lines: readonly LineView[],
): Traded | undefined {
  const isClearing = step === 'clear' && parked !== true;
  if (lines.length === 0 && !isClearing) return undefined;
  const key = { market: id as string, period: period as PeriodIndex };
  const ofPeriod = typeof period === 'bigint' && marketOf(view.chain, key.market, period);
  const market = ofPeriod || marketOf(view.chain, key.market);
  if (market === undefined) return undefined;
  if (hasTrait(market.mechanism, 'sharesByMeter'))
    return step === 'settle' ? findShared(view, key, lines) : undefined;
  // A listing makes a contract in each of its periods, and the event names only the first.
  const traded = sumTrades(
    market,
    lines.filter(({ fields }) => fields.period === period),
  );
  return isClearing || traded.energyWh > 0n ? traded : undefined;
}
