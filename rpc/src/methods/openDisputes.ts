// The open disputes of all markets, with what it takes to decide them (settlement 10, 11).
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { keepMs } from '../../../state/src/boundary/timing.js';
import { DELIVERY_PERIODS } from '../../../state/src/markets/reputation/tables.js';
import { ACCOUNTS, DELIVERIES, type PeriodKey, SETTLEMENTS } from '../../../state/src/schema.js';
import { DISPUTES } from '../../../state/src/verification/tables.js';
import { countVerdicts, type Votes } from '../../../state/src/verification/votes.js';
import {
  computeDealId,
  type Deal,
  findDisputeState,
  listAllDeals,
  type MarketState,
} from './deliveries.js';
import { accountText, count, flag, hash, integer, marketId } from './forms.js';
import { knownMarket } from './read.js';
import type { NodeView } from './view.js';

const party = z.object({
  account: accountText('the household'),
  meter: accountText('its present meter; null: it has none').nullable(),
  meteredWh: integer("the seller's export or the buyer's import in the period"),
  isSubstitute: flag('the reading was missing, and the settlement used a substitute value'),
  isPool: flag('present for `pool:energy`, which has no meter').optional(),
});

export const openDispute = z.object({
  id: hash('id of the contract or pair'),
  market: marketId,
  period: integer('delivery period'),
  end: integer('end of the period, chain ms'),
  by: accountText('the party that disputes; null: not recorded for a held payment').nullable(),
  holdsPayment: flag('the payment is held, and `resolve` can refund it'),
  deadline: integer('time at which the settlement stands without a decision, chain ms'),
  energyWh: integer('energy of the contract or pair'),
  deliveredWh: integer('energy counted as delivered; null: the market records none').nullable(),
  verifiers: z
    .object({ fulfilled: count('ballots for it'), short: count('ballots against it') })
    .nullable()
    .describe('how its verifiers voted; null: it was settled unverified'),
  seller: party,
  buyer: party,
});
type OpenDispute = z.output<typeof openDispute>;

function describeDispute(state: MarketState, deal: Deal, votes: Votes | undefined): OpenDispute {
  const { world, market } = state;
  const { key, energyWh } = deal;
  const at = { market: key.market, period: key.period };
  const describeParty = (account: AccountId, register: 'importWh' | 'exportWh') => {
    const meter = world.get(ACCOUNTS, account)?.partner;
    const line = world.get(SETTLEMENTS, { ...at, account });
    return {
      account: printAccount(account),
      meter: meter === undefined ? null : printAccount(meter),
      meteredWh: line?.[register] ?? 0n,
      isSubstitute: line?.quality === 'substitute',
      ...(equalBytes(account, state.chain.system.pool) && { isPool: true }),
    };
  };
  const by = world.get(DISPUTES, key)?.by;
  const end = (key.period + 1n) * market.periodMs;
  const newest = state.chain.markets.find(({ id }) => id === market.id) ?? market;
  const holdsPayment = deal.signed?.state === 'DISPUTED';
  const deadline = holdsPayment
    ? (world.get(DELIVERY_PERIODS, at)?.receiptMs ?? end) + newest.params.disputeMs
    : end + keepMs(newest);
  return {
    id: computeDealId(state, key),
    ...at,
    end,
    holdsPayment,
    deadline,
    energyWh,
    by: by === undefined ? null : printAccount(by),
    deliveredWh: world.get(DELIVERIES, key)?.deliveredWh ?? null,
    verifiers: votes ?? null,
    seller: describeParty(deal.seller, 'exportWh'),
    buyer: describeParty(deal.buyer, 'importWh'),
  };
}

/** Earliest deadline first. */
export function listOpenDisputes(view: NodeView, markets: readonly MarketConfig[]): OpenDispute[] {
  const world = view.world();
  const held = world.entries(DELIVERY_PERIODS).filter(({ value }) => value.disputed > 0);
  const keys = [...held, ...world.entries(DISPUTES)].map(({ key }) => key);
  const found = markets.flatMap(({ id }) => {
    const periods = new Set(keys.filter((key) => key.market === id).map((key) => key.period));
    return [...periods].flatMap((period) => {
      const at: PeriodKey = { market: id, period };
      const state = { world, chain: view.chain, market: knownMarket(view, id, period) };
      const votes = countVerdicts(world, at);
      return listAllDeals(state, at)
        .filter((deal) => findDisputeState(state, deal) === 'open')
        .map((deal) => describeDispute(state, deal, votes.get(deal.key.index)));
    });
  });
  return found.sort((a, b) => Number(a.deadline - b.deadline));
}
