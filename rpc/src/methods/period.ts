// market_period: a delivery period of a market as a whole, and what an account has in it. Its phase
// is decided in state/src/boundary/phase.ts.
import { z } from 'zod';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { hasPassed } from '../../../state/src/boundary/cursor.js';
import {
  hasCleared,
  PHASES,
  phaseOf,
  phasesOf,
  type PeriodState,
  stepsOf,
} from '../../../state/src/boundary/phase.js';
import { periodTimes, tradingPeriod } from '../../../state/src/boundary/timing.js';
import { listClearedTrades } from '../../../state/src/markets/clearing.js';
import { tokensOf } from '../../../state/src/markets/neighbourhood/conduct.js';
import { termsOf } from '../../../state/src/markets/neighbourhood/contracts.js';
import { limitRounds } from '../../../state/src/markets/reputation/rounds.js';
import { orderNow } from '../../../state/src/orderNow.js';
import {
  CLOSED,
  periodGroup,
  PERIODS,
  POSITIONS,
  REFERENCES,
  type TRADES,
} from '../../../state/src/schema.js';
import type { Entry, Table } from '../../../state/src/table.js';
import {
  account,
  accountText,
  count,
  cursor,
  flag,
  hash,
  integer,
  list,
  marketId,
  named,
  next,
  side,
  signed,
  stated,
  text,
} from './forms.js';
import { hideParties } from './anonymous.js';
import { own } from './hide.js';
import { marketConfig, marketView } from './marketConfig.js';
import {
  metered,
  meteredView,
  ownLimits,
  residualSharing,
  showResidualSharing,
} from './metered.js';
import { method } from './method.js';
import { order } from './order.js';
import { pageFrom } from './page.js';
import { findParking, parking } from './parked.js';
import { meanPrice } from './prices.js';
import { checkKept, knownMarket, leavesAt } from './read.js';
import { type PeriodAt, aliasBoard, reputation, reputationView } from './reputation.js';
import { newestVersion } from './settlement.js';
import type { Sight } from './sight.js';
import { signedFor } from './signed.js';
import { verification, verificationOf } from './verification.js';
import type { NodeView } from './view.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

const trade = z.object({
  index: own(integer('index in matching order')),
  seller: own(accountText('the seller')),
  buyer: own(accountText('the buyer')),
  energyWh: integer('traded'),
  price: integer('per kWh'),
  biddingRound: count('round in which the trade was matched'),
  queue: z.enum(['green', 'non-green']),
  auctioneer: text('`neighbourhood` markets: the node at which the auction ran').optional(),
});

const clearing = z.object({
  void: flag('whether the trade was void'),
  price: integer('mean price of all trades, rounded to the tick; null: no trade').nullable(),
  energyWh: integer('total traded energy'),
  tradeCount: count('number of trades'),
  trades: list(trade).describe("one page of trades; only the account's if one is given"),
  rejected: list(z.object({ account: accountText('the bidder'), code: text('why') })),
  ...next,
});

/** Of a neighbourhood: cancelled at `until` unless the account activates it. */
const waitingContract = z.object({
  id: hash('contract id'),
  side,
  counterparty: accountText('the other party'),
  energyWh: integer('energy of the contract'),
  price: integer("price on the account's side"),
  biddingRound: count('round in which the trade was matched'),
  auctioneer: text('the node at which the auction ran'),
  until: integer('chain ms'),
});

const question = z.strictObject({
  market: marketId,
  period: integer('delivery period').optional(),
  account: account('include the order and trades of this account').optional(),
  cursor: cursor.optional(),
});
type Question = z.output<typeof question>;

export const periodMethods = {
  market_period: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary: "Returns a market's delivery period; by default the one that is accepting orders.",
    params: question,
    result: stated({
      market: marketId,
      mechanism: text("the market's mechanism"),
      parameters: marketConfig,
      period: integer('delivery period'),
      time: integer('time of the final state, chain ms'),
      phase: z.enum(PHASES).describe('phase according to the final state, not the clock'),
      phases: list(
        z.object({
          name: z.enum(PHASES),
          biddingRound: count('present if there is more than one round').optional(),
          start: signed('chain ms'),
          end: signed('chain ms'),
        }),
      ),
      steps: named('when each boundary step is due', signed('chain ms')),
      counts: z.object({
        sealed: count('orders'),
        revealed: count('number of revealed orders'),
        live: count('number of orders that are not cancelled'),
        readings: count('number of meter readings'),
      }),
      void: flag('whether the period is void'),
      parked: parking.describe('only while the period is parked').optional(),
      unwound: z
        .object({ height: integer('height of the block that finished the unwind') })
        .describe('only if the period was unwound: billed at grid prices after a bug')
        .optional(),
      paused: flag('only while the market refuses new orders').optional(),
      order: order.describe("the account's order").optional(),
      tokens: count(
        '`neighbourhood` markets: information tokens that the account has left today',
      ).optional(),
      contracts: list(waitingContract)
        .describe('`neighbourhood` markets: contracts that the account has yet to activate')
        .optional(),
      clearing: clearing.describe('null: not cleared').nullable(),
      references: list(
        z.object({
          type: text('generation type'),
          askMax: integer('highest ask of round 1 that traded').nullable(),
          bidMin: integer('lowest bid of round 1 that traded').nullable(),
        }),
      )
        .describe('`two-round` markets only, between the rounds')
        .optional(),
      reputation: reputation.describe('`reputation` markets only').optional(),
      metered: metered.describe('`metered` markets only').optional(),
      residualSharing: residualSharing.describe('markets with residual sharing only').optional(),
      verification: verification.describe('present while validators verify deliveries').optional(),
      settlement: z.object({
        versions: count('0: not settled yet'),
        settleAt: integer('chain ms'),
      }),
    }),
    run: periodView,
    forHomes(all, sight) {
      const pool = all.residualSharing;
      const whole = pool ? { ...all, residualSharing: ownLimits(pool, sight) } : all;
      const { market, reputation: ranked, metered: shared } = whole;
      if (shared !== undefined) return { ...whole, metered: ownLimits(shared, sight) };
      const answer = whole.clearing
        ? { ...whole, clearing: hideBidders(whole.clearing, market, sight) }
        : whole;
      if (ranked === undefined) return answer;
      const contracts = ranked.contracts.map((one) => signedFor(one, sight));
      const aliased = !sight.trader(market) && { board: aliasBoard(ranked.board, market, sight) };
      return { ...answer, reputation: { ...ranked, ...aliased, contracts } };
    },
    hidden:
      "The same fields are omitted as in `contract_get`, and so are other accounts' `limits`. " +
      "In an anonymous market, other households' trades have no parties or index, and their " +
      'quotes appear under aliases.',
  }),
};

type Clearing = z.output<typeof clearing>;

const hideBidders = (all: Clearing, market: string, sight: Sight): Clearing => ({
  ...all,
  trades: hideParties(all.trades, market, sight),
  rejected: all.rejected.filter((one) => sight.trader(market, one.account)),
});

function periodView(view: NodeView, query: Question) {
  const { account: of } = query;
  const usual = knownMarket(view, query.market);
  const leaves = leavesAt(view);
  const { timeMs, read } = leaves;
  const period = (query.period ?? tradingPeriod(usual, timeMs as ChainMs)) as PeriodIndex;
  const market = knownMarket(view, usual.id, period);
  const world = view.world();
  const key = { market: market.id, period };
  const closed = read(CLOSED, key);
  const record = closed ?? read(PERIODS, key);
  if (record === undefined) checkKept(view, key);
  const isPast: PeriodState['isPast'] = (step) => hasPassed(world, { ...step, ...key });
  const state = { market: limitRounds(read, market, period), period, timeMs, record, isPast };
  const { sealed = 0, revealed = 0, live = 0, readings = 0 } = record ?? {};
  const at = { world, leaves, market, key };
  const pool = { world, read, market, period, account: of, isSettled: closed !== undefined };
  return {
    market: market.id,
    mechanism: market.mechanism,
    parameters: marketView(market),
    period,
    time: timeMs,
    phase: phaseOf(state),
    phases: phasesOf(state),
    steps: stepsOf(state),
    counts: { sealed, revealed, live, readings },
    void: record?.void ?? false,
    ...findParking(world, key),
    ...(of && { order: orderNow(read, { ...key, account: of }), ...neighbourhoodView(at, of) }),
    clearing: hasCleared(state) ? clearingView(at, query) : null,
    ...(record?.status === 'adjust' && { references: referencesView(at) }),
    ...(market.mechanism === 'reputation' && { reputation: reputationView(at, query) }),
    ...(market.mechanism === 'metered' && { metered: meteredView(pool) }),
    ...(market.params.residualSharing && { residualSharing: showResidualSharing(pool) }),
    ...verificationOf(world, key),
    settlement: {
      versions: closed === undefined ? 0 : newestVersion(world, key),
      settleAt: record?.settleAtMs ?? periodTimes(market, period).settle,
    },
    at: leaves.at,
  };
}

const referencesView = ({ world, key }: PeriodAt) =>
  world.entries(REFERENCES, periodGroup(key)).map(({ key: { type }, value }) => ({
    type,
    askMax: value.askMax ?? null,
    bidMin: value.bidMin ?? null,
  }));

type TradeEntry = typeof TRADES extends Table<infer K, infer V> ? Entry<K, V> : never;

interface TradeSummary extends ReturnType<typeof meanPrice> {
  readonly byParty: ReadonlyMap<string, readonly TradeEntry[]>;
}

/** Every household asks after a clearing, and the state gives the same list until it is written. */
const summaries = new WeakMap<readonly TradeEntry[], TradeSummary>();

function summariseTrades(all: readonly TradeEntry[], market: PeriodAt['market']): TradeSummary {
  const known = summaries.get(all);
  if (known !== undefined) return known;
  const byParty = new Map<string, TradeEntry[]>();
  for (const entry of all)
    for (const party of new Set([keyText(entry.value.seller), keyText(entry.value.buyer)])) {
      const ofParty = byParty.get(party) ?? [];
      ofParty.push(entry);
      byParty.set(party, ofParty);
    }
  const trades = all.map(({ value }) => value);
  const summary = { ...meanPrice(trades, market), byParty };
  summaries.set(all, summary);
  return summary;
}

function clearingView(
  { world, market, key }: PeriodAt,
  { account: of, cursor: from }: Question,
): z.output<typeof clearing> {
  const all = listClearedTrades(world, key);
  const { price, energyWh, byParty } = summariseTrades(all, market);
  const { page, ...more } = pageFrom(of ? (byParty.get(keyText(of)) ?? []) : all, from);
  const cleared = world.entries(POSITIONS, periodGroup(key));
  const auctioneers = new Map(
    hasTrait(market.mechanism, 'hasAuctioneers')
      ? termsOf(world, key).map(({ terms }) => [terms.number, terms.auctioneer])
      : [],
  );
  const auctioneerOf = (index: bigint): { auctioneer?: string } => {
    const auctioneer = auctioneers.get(index);
    return auctioneer === undefined ? {} : { auctioneer };
  };
  return {
    void: cleared.some(({ value }) => value.outcome === 'VOID'),
    price: price ?? null,
    energyWh,
    tradeCount: all.length,
    trades: page.map(({ key: { index }, value: t }) => ({
      index,
      seller: printAccount(t.seller),
      buyer: printAccount(t.buyer),
      energyWh: t.energyWh,
      price: t.price,
      biddingRound: t.biddingRound,
      queue: t.green ? 'green' : 'non-green',
      ...auctioneerOf(index),
    })),
    rejected: cleared
      .filter(({ value }) => value.outcome === 'NOT_REVEALED')
      .map((e) => ({ account: printAccount(e.key.account), code: e.value.outcome })),
    ...more,
  };
}

/** What a neighbourhood tells an account beside its order. */
function neighbourhoodView({ world, leaves, market, key }: PeriodAt, of: AccountId) {
  if (market.mechanism !== 'neighbourhood') return {};
  const { timeMs } = leaves;
  const tokens = tokensOf(world, market, { market: key.market, account: of, timeMs });
  const until = periodTimes(market, key.period).deliveryStart;
  const isOpen = (party: AccountId, activated: boolean): boolean =>
    !activated && equalBytes(party, of);
  const contracts = termsOf(world, key).flatMap(({ key: { id }, terms }) => {
    const { seller, buyer, energyWh, biddingRound, auctioneer, state } = terms;
    const sells = isOpen(seller, terms.sellerActivated);
    if (state !== 'CREATED' || (!sells && !isOpen(buyer, terms.buyerActivated))) return [];
    const [own, other, price] = sells
      ? (['sell', buyer, terms.sellPrice] as const)
      : (['buy', seller, terms.buyPrice] as const);
    const counterparty = printAccount(other);
    return [{ id, side: own, counterparty, energyWh, price, biddingRound, auctioneer, until }];
  });
  return { tokens, contracts };
}
