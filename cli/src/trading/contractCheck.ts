// Whether the terms of a negotiated contract could be listed, asked before a party signs them: the
// other one would only hear it from the chain. The rules are the chain's (state, bilateral/terms);
// what depends on the other contracts of a period is looked at when it is listed.
import { equalBytes } from '../../../core/src/bytes.js';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Side } from '../../../core/src/tx.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { refuseOwnSide, refuseTime } from '../../../client/src/agent/listing.js';
import { checkAmounts, refuseParty } from '../../../state/src/markets/bilateral/terms.js';
import { limitsIn } from './bidCheck.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { fetchMarketFor } from '../../../operator/src/participant/marketNow.js';
import { accountAt, chainNow, type Actor } from '../../../operator/src/signing/submit.js';

/** The token of a home is not told the connection and the money of others. */
type AccountView = Partial<ResultOf<'account_get'>> & Pick<ResultOf<'account_get'>, 'roles'>;

const standingOf = (found: AccountView | undefined) =>
  found && {
    role: found.roles[0] ?? '',
    suspended: found.status === 'suspended',
    owes: (found.arrears ?? '0') !== '0',
  };

/** The own side: what the connection carries and what is free for the locks of all periods. */
async function refuseOwn(
  actor: Actor,
  market: MarketConfig,
  { terms, side, own }: { terms: ListingTerms; side: Side; own: AccountView },
): Promise<ErrorCode | undefined> {
  const { connection, available, market: enrolled } = own;
  if (!connection || available === undefined) return undefined;
  const names = [market.id, ...market.params.beside];
  const id = names.find((one) => one === enrolled);
  // It may be enrolled by the time of the delivery.
  if (id === undefined) return undefined;
  const settler = await fetchMarketFor(actor, { market: id, period: terms.period });
  return refuseOwnSide(market, terms, {
    ...{ side, connection: limitsIn(connection), free: BigInt(available) },
    settler: configOf(settler),
  });
}

/** Throws the code that the listing would be refused with. */
export async function checkProposal(
  actor: Actor,
  market: MarketConfig,
  terms: ListingTerms,
): Promise<void> {
  const isSeller = equalBytes(terms.seller, actor.account);
  const other = isSeller ? terms.buyer : terms.seller;
  const own = await accountAt(actor.client, actor.account);
  const isSelf = equalBytes(terms.seller, terms.buyer);
  const code: ErrorCode | undefined =
    (isSelf ? 'SELF_TRADE' : undefined) ??
    refuseParty(standingOf(own)) ??
    refuseParty(standingOf(await accountAt(actor.client, other))) ??
    checkAmounts(market, terms) ??
    refuseTime(market, terms, await chainNow(actor)) ??
    (own && (await refuseOwn(actor, market, { terms, side: isSeller ? 'sell' : 'buy', own })));
  if (code !== undefined)
    throw new ProtocolError(
      code,
      'the contract was not signed, because the chain would refuse to list it: ' +
        `${CODES[code].meaning}`,
    );
}
