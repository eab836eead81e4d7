// offer_list and right_list: what is on offer before two have found each other, by the time of the
// newest final block.
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import { ACCOUNT_ID_BYTES, type AccountId, printAccount } from '../../../core/src/ids.js';
import { contractIdOf } from '../../../core/src/listing.js';
import { supports } from '../../../core/src/rules.js';
import type { Side } from '../../../core/src/tx.js';
import { marketOf } from '../../../state/src/chain.js';
import { findGreenRole, findSource } from '../../../state/src/sources/lookUp.js';
import { offerGroup, OFFERS, RIGHTS } from '../../../state/src/markets/bilateral/tables.js';
import {
  account,
  accountText,
  bytes,
  energySource,
  greenRole,
  hash,
  integer,
  list,
  marketId,
  paged,
  side,
} from './forms.js';
import { hideAccount } from './anonymous.js';
import { createPartnerFinder, hideAuthor, hideKeyOrder } from './anonymousOffers.js';
import { own } from './hide.js';
import { method } from './method.js';
import { pageAfter } from './page.js';
import { atTip } from './read.js';
import type { NodeView } from './view.js';

const filter = {
  market: marketId.optional(),
  period: integer('only offers for this delivery period').optional(),
  account: account('only offers of this account').optional(),
};
/** The last of the page before: an account with the id of its offer, or the id of a right. */
const cursor = (length: number) =>
  bytes('cursor returned with the previous page', length).optional();

const offer = z.object({
  id: hash('transaction id'),
  account: own(accountText('the account that offers or requests energy')),
  market: marketId,
  side,
  energyWh: integer('energy per period'),
  price: integer('null: negotiable').nullable(),
  firstPeriod: integer('first delivery period'),
  lastPeriod: integer('last delivery period'),
  until: integer('end of the offer, chain ms'),
  source: energySource.optional(),
  greenRole: greenRole.optional(),
  pairedWith: list(accountText('account id'))
    .describe("anonymous markets: the accounts with which a home program's offer is paired")
    .optional(),
});

const right = z.object({
  id: hash('transaction id'),
  contract: hash('contract whose energy is offered'),
  account: own(accountText("the contract's buyer, who offers the energy")),
  market: marketId,
  period: integer('delivery period'),
  energyWh: integer('energy on offer'),
  price: integer('asking price'),
  until: integer('end of the offer, chain ms'),
});

/** An open request shows whether its buyer wants green energy: sellers have to know. */
function describeSourcing(
  view: NodeView,
  by: AccountId,
  of: { readonly market: string; readonly side: Side; readonly period: bigint },
): Pick<z.output<typeof offer>, 'source' | 'greenRole'> {
  const market = marketOf(view.chain, of.market);
  if (market === undefined || !supports(view.chain.version, 'source')) return {};
  const at = { world: view.world(), market, period: of.period };
  const role = findGreenRole(at, by, of.side);
  return {
    ...(of.side === 'sell' && { source: findSource(at, by) }),
    ...(role && { greenRole: role }),
  };
}

export const offerMethods = {
  offer_list: method({
    scope: 'read',
    household: true,
    summary: 'Lists open offers and requests in `bilateral` markets.',
    params: z.strictObject({
      ...filter,
      cursor: cursor(ACCOUNT_ID_BYTES + HASH_BYTES),
      side: side.describe('sell: offers; buy: requests').optional(),
    }),
    result: paged({ offers: list(offer) }),
    run(view, { market, period, side: wanted, account: of, cursor: after }) {
      const { timeMs } = view.tip();
      const standing = view
        .world()
        .entries(OFFERS, of && offerGroup(of))
        .filter(({ value }) => value.until > timeMs)
        .filter(({ value }) => market === undefined || value.market === market)
        .filter(({ value }) => wanted === undefined || value.side === wanted)
        .filter(({ value: { firstPeriod, lastPeriod } }) => {
          return period === undefined || (firstPeriod <= period && period <= lastPeriod);
        });
      const { page, ...next } = pageAfter(hideKeyOrder(view, standing), after);
      const findPartners = createPartnerFinder(view);
      const offers = page.map(({ key, value: { price, ...rest } }) => ({
        ...{ id: key.id, account: printAccount(key.account) },
        ...{ ...rest, price: price ?? null },
        ...describeSourcing(view, key.account, { ...rest, period: period ?? rest.lastPeriod }),
        ...findPartners(key.id, rest),
      }));
      return { offers, ...next, at: atTip(view) };
    },
    forHomes: (answer, sight) => ({
      ...answer,
      offers: answer.offers.map((one) => hideAuthor(one, sight)),
    }),
    hidden:
      "In an anonymous market, a household's token gets the `account` of another home program's " +
      'offer only if that offer is paired with its own.',
  }),
  right_list: method({
    scope: 'read',
    household: true,
    summary: 'Lists contracted energy that its buyers offer for resale.',
    params: z.strictObject({ ...filter, cursor: cursor(HASH_BYTES) }),
    result: paged({ rights: list(right) }),
    run(view, { market, period, account: of, cursor: after }) {
      const { timeMs } = view.tip();
      const standing = view
        .world()
        .entries(RIGHTS)
        .filter(({ value }) => value.until > timeMs)
        .filter(({ value }) => market === undefined || value.market === market)
        .filter(({ value }) => period === undefined || value.period === period)
        .filter(({ value }) => of === undefined || equalBytes(value.by, of));
      const { page, ...next } = pageAfter(standing, after);
      const rights = page.map(({ key, value: { by, index: _, ...rest } }) => ({
        id: key.id,
        contract: contractIdOf(view.chain.chainId, key),
        account: printAccount(by),
        ...rest,
      }));
      return { rights, ...next, at: atTip(view) };
    },
    forHomes: (answer, sight) => ({
      ...answer,
      rights: answer.rights.map((one) => hideAccount(one, one.market, sight)),
    }),
    hidden: "In an anonymous market, a household's token gets no `account` of other households.",
  }),
};
