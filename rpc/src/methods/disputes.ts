// contract_disputes and account_deliveries: paid contracts of which a party says that something
// else was delivered, and those of which it could say so (settlement 10).
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { CLOSED, type PeriodKey, SETTLEMENTS } from '../../../state/src/schema.js';
import { DISPUTES } from '../../../state/src/verification/tables.js';
import {
  computeDealId,
  disputeState,
  findDisputeState,
  isPair,
  listAllDeals,
} from './deliveries.js';
import { accountText, cursor, flag, hash, integer, list, marketId, paged, side } from './forms.js';
import { method } from './method.js';
import { newestFirst, pageFrom, pageOfPeriods, periodsOf } from './page.js';
import { atTip, knownMarket } from './read.js';
import type { NodeView } from './view.js';

const dispute = z.object({
  id: hash('contract id'),
  market: marketId,
  period: integer('delivery period'),
  by: accountText('the party that disputes the contract'),
  time: integer('time of the dispute, chain ms'),
});

const delivery = z.object({
  id: hash('id of the contract or pair'),
  market: marketId,
  period: integer('delivery period'),
  side,
  counterparty: accountText('the other party: a household, or the account `pool:energy`'),
  energyWh: integer('energy of the contract or pair'),
  dispute: disputeState,
  shared: flag('present for a pair of residual sharing').optional(),
  isPool: flag('present if the other party is the pool').optional(),
});

function listDeliveries(
  view: NodeView,
  at: PeriodKey,
  account: AccountId,
): readonly z.output<typeof delivery>[] {
  const world = view.world();
  const line = world.get(SETTLEMENTS, { ...at, account });
  if (line === undefined || (line.tradedWh === 0n && line.shared === undefined)) return [];
  const state = { world, chain: view.chain, market: knownMarket(view, at.market, at.period) };
  return listAllDeals(state, at)
    .filter(({ seller, buyer }) => equalBytes(seller, account) || equalBytes(buyer, account))
    .map((deal) => {
      const isSeller = equalBytes(deal.seller, account);
      const other = isSeller ? deal.buyer : deal.seller;
      return {
        ...{ id: computeDealId(state, deal.key), ...at, energyWh: deal.energyWh },
        side: isSeller ? 'sell' : 'buy',
        counterparty: printAccount(other),
        dispute: findDisputeState(state, deal),
        ...(line.shared && isPair(world, deal.key) && { shared: true }),
        ...(equalBytes(other, view.chain.system.pool) && { isPool: true }),
      };
    });
}

export const disputeMethods = {
  account_deliveries: method({
    scope: 'read',
    household: true,
    summary:
      "Lists an account's contracts and pairs of settled periods in all markets, newest period " +
      'first, and says which can be disputed.',
    params: z.strictObject(periodsOf),
    result: paged({ deliveries: list(delivery) }),
    run(view, { account, ...past }) {
      const keys = view
        .world()
        .entries(CLOSED)
        .map(({ key }) => key);
      const { page: deliveries, ...next } = pageOfPeriods(newestFirst(keys, past), (key) =>
        listDeliveries(view, key, account),
      );
      return { deliveries, ...next, at: atTip(view) };
    },
    forHomes: (answer, sight, { account }) =>
      sight.home(printAccount(account)) ? answer : { deliveries: [], at: answer.at },
    hidden: "A household's token gets no deliveries of other households.",
  }),
  contract_disputes: method({
    scope: 'read',
    household: true,
    summary: 'Lists settled contracts with an unresolved dispute.',
    params: z.strictObject({ cursor: cursor.optional() }),
    result: paged({ disputes: list(dispute) }),
    run(view, { cursor: from }) {
      const world = view.world();
      const all = world.entries(DISPUTES);
      const { page, ...next } = pageFrom(all, from);
      const disputes = page.map(({ key, value: { by, atMs: time } }) => {
        const { market, period } = key;
        const state = { world, chain: view.chain, market: knownMarket(view, market) };
        const id = computeDealId(state, key);
        return { id, market, period, by: printAccount(by), time };
      });
      return { disputes, ...next, at: atTip(view) };
    },
    forHomes: (answer, sight) => ({
      ...answer,
      disputes: answer.disputes.filter(({ by }) => sight.home(by)),
    }),
    hidden: "A household's token gets only its own disputes.",
  }),
};
