// activate: a party lists contracts of the interval that it will fulfil (market-neighbourhood 1.1);
// what lacks one of both when the phase ends is cancelled by the step `active`.
import { equalBytes, keyText } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { marketWith } from '../../chain.js';
import type { TxRule } from '../../tx/context.js';
import { refusePhase } from '../../tx/orders.js';
import type { TermsEntry } from './contracts.js';
import { type DealTerms, TERMS } from './tables.js';

const isParty = ({ seller, buyer }: DealTerms, account: AccountId): boolean =>
  equalBytes(seller, account) || equalBytes(buyer, account);

export const activate: TxRule<'activate'> = ({ world, chain, timeMs }, { body, sender }) => {
  const market = marketWith(chain, 'neighbourhood', body);
  if (typeof market === 'string') return market;
  const { period, contracts } = body;
  const phase = refusePhase(market, { period, timeMs }, 'activate');
  if (phase !== undefined) return phase;
  if (contracts.length === 0 || new Set(contracts.map(keyText)).size !== contracts.length)
    return 'BAD_ENCODING';
  const found: TermsEntry[] = [];
  for (const id of contracts) {
    const key = { market: body.market, period, id };
    const terms = world.get(TERMS, key);
    if (terms === undefined) return 'NOT_FOUND';
    if (!isParty(terms, sender)) return 'NOT_ALLOWED';
    found.push({ key, terms });
  }
  return () => {
    for (const { key, terms } of found) {
      const mine = equalBytes(terms.seller, sender) ? 'sellerActivated' : 'buyerActivated';
      world.set(TERMS, key, { ...terms, [mine]: true });
    }
  };
};
