// choose (market-reputation 1.3, 1.6): after the board a node may name partners within its range,
// offer less, or decline. A later choice replaces it; silence means any feasible partner.
import { isAnonymous } from '../../../../core/src/anonymity.js';
import { present } from '../../../../core/src/assert.js';
import { keyText } from '../../../../core/src/bytes.js';
import type { TxOf } from '../../../../core/src/tx.js';
import { refuseChoice } from '../../../../market/src/reputation/choose.js';
import { marketWith } from '../../chain.js';
import { type CheckContext, type TxRule } from '../../tx/context.js';
import { refusePhase } from '../../tx/orders.js';
import { stands } from './quotes.js';
import { BIDDINGS, type Quote, QUOTES } from './tables.js';

type Choose = TxOf<'choose'>;

export const choose: TxRule<'choose'> = (context, tx) => {
  const { body, sender } = tx;
  const { world, chain, timeMs } = context;
  const { period, biddingRound, energyWh, partners, decline } = body;
  const market = marketWith(chain, 'reputation', body);
  if (typeof market === 'string') return market;
  const phase = refusePhase(market, { period, biddingRound, timeMs }, 'choose');
  if (phase !== undefined) return biddingRound === 0 ? 'BAD_ENCODING' : phase;
  const key = { market: body.market, period, account: sender };
  const quote = world.get(QUOTES, key);
  // Without a board nobody has a range.
  const isVoid = world.get(BIDDINGS, body)?.void === true;
  if (quote === undefined || !stands(quote) || isVoid) return 'NO_ORDER';
  // In an anonymous market, a refusal would tell whether a neighbour has a quote.
  const couldDeal = (place: number): boolean =>
    isAnonymous(chain, market.id) || isFeasible(context, tx, { quote, place });
  const named = { ...body, partners: partners.map(keyText) };
  const refusal = refuseChoice(named, { ...quote, couldDeal });
  if (refusal !== undefined) return refusal;
  const choice = { energyWh, partners };
  return () => world.set(QUOTES, key, { ...quote, choice, declinedIn: decline ? biddingRound : 0 });
};

/** Its partner of that place stands on the other side, with ask <= bid. */
function isFeasible(
  { world }: CheckContext,
  { body: { market, period, partners } }: Choose,
  { quote, place }: { readonly quote: Quote; readonly place: number },
): boolean {
  const account = present(partners[place], 'a partner that was named');
  const other = world.get(QUOTES, { market, period, account });
  if (other === undefined || !stands(other) || other.side === quote.side) return false;
  return quote.side === 'buy' ? other.price <= quote.price : quote.price <= other.price;
}
