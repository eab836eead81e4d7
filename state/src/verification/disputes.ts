// dispute and resolve where deliveries are paid when they are settled (market-bilateral V4d): a
// party says that what was counted is wrong, and the regulator answers: it stands, or the registers
// are corrected, which settles the period again. In `reputation` a dispute holds the payment.
import { equalBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { contractKeyOf } from '../../../core/src/listing.js';
import { supports } from '../../../core/src/rules.js';
import { marketOf } from '../chain.js';
import { DELIVERIES, type PeriodKey, periodGroup, type TradeKey, TRADES } from '../schema.js';
import { type CheckContext, isCentre, type TxRule } from '../tx/context.js';
import { DISPUTES } from './tables.js';
import type { World } from '../world.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

type Kind = 'dispute' | 'resolve';

/** The contract, once it is settled. */
function settledTrade({ world, chain }: CheckContext, at: PeriodKey, id: Hash) {
  const key = contractKeyOf(chain.chainId, [at.market], id) as TradeKey | undefined;
  const trade = key && world.get(TRADES, key);
  if (key === undefined || trade === undefined) return 'NOT_FOUND';
  if (key.period !== at.period) return 'WRONG_PERIOD';
  return world.get(DELIVERIES, key) === undefined ? 'WRONG_PHASE' : { key, trade };
}

const isParty = (trade: { seller: AccountId; buyer: AccountId }, id: AccountId): boolean =>
  equalBytes(trade.seller, id) || equalBytes(trade.buyer, id);

const disputeDelivery: TxRule<'dispute'> = (context, { body, sender }) => {
  const { world, timeMs } = context;
  const keys: TradeKey[] = [];
  for (const id of body.contracts) {
    const found = settledTrade(context, body, id);
    if (typeof found === 'string') return found;
    if (!isParty(found.trade, sender)) return 'NOT_ALLOWED';
    if (world.get(DISPUTES, found.key) !== undefined) return 'ALREADY_DISPUTED';
    keys.push(found.key);
  }
  return () => {
    for (const key of keys) world.set(DISPUTES, key, { by: sender, atMs: timeMs });
  };
};

const resolveDelivery: TxRule<'resolve'> = (context, { body }) => {
  const { world } = context;
  if (context.sender.role !== 'regulator' && !isCentre(context)) return 'NOT_ALLOWED';
  const found = settledTrade(context, body, body.contract);
  if (typeof found === 'string') return found;
  if (world.get(DISPUTES, found.key) === undefined) return 'NOT_FOUND';
  // What was counted wrong is corrected by its registers: everybody can compute that again.
  return body.settled ? () => world.delete(DISPUTES, found.key) : 'NOT_SUPPORTED';
};

/** The rule of the market that a transaction names. */
const byMarket =
  <K extends Kind>(signed: TxRule<K>, settled: TxRule<K>): TxRule<K> =>
  (context, tx) => {
    const { chain } = context;
    const isKnown = supports(chain.version, 'verify');
    const market = marketOf(chain, tx.body.market);
    const isOther = market !== undefined && !hasTrait(market.mechanism, 'signsContracts');
    const isSettled = isKnown && isOther && market.params.payment === 'delivered';
    return (isSettled ? settled : signed)(context, tx);
  };

export const disputeIn = (signed: TxRule<'dispute'>): TxRule<'dispute'> =>
  byMarket(signed, disputeDelivery);
export const resolveIn = (signed: TxRule<'resolve'>): TxRule<'resolve'> =>
  byMarket(signed, resolveDelivery);

/** A correction has settled the contracts of an account again: that is the answer. */
export function endDisputes(world: World, at: PeriodKey, id: AccountId): void {
  for (const { key } of world.entries(DISPUTES, periodGroup(at))) {
    const trade = world.get(TRADES, key);
    if (trade !== undefined && isParty(trade, id)) world.delete(DISPUTES, key);
  }
}
