// What the state shows of a delivery period to the agent of a home: from leaves with proofs where
// single ones tell it. Lists of contracts are told by a node (watch.ts).
import type { Leaves } from '../../../rpc/src/methods/read.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import type { MarketConfig, Mechanism } from '../../../core/src/markets.js';
import { isSuspect } from '../../../market/src/neighbourhood/conduct.js';
import { hasPassed } from '../../../state/src/boundary/cursor.js';
import {
  hasCleared,
  phaseOf,
  phasesOf,
  type PeriodState,
} from '../../../state/src/boundary/phase.js';
import { CONDUCT } from '../../../state/src/markets/neighbourhood/tables.js';
import { tradesAtOnce } from '../../../state/src/markets/openBook/schedule.js';
import { limitRounds } from '../../../state/src/markets/reputation/rounds.js';
import { PRICES, SEALS } from '../../../state/src/markets/reputation/tables.js';
import { type OrderNow, orderNow } from '../../../state/src/orderNow.js';
import {
  CLOSED,
  type OrderKey,
  PERIODS,
  POSITIONS,
  REFERENCES,
} from '../../../state/src/schema.js';
import type { ReadLeaf } from '../../../state/src/world.js';
import type { PeriodNews, Trade } from '../agent/news.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** Where what an account has in a period stands in single leaves. */
export const ALONE: ReadonlySet<Mechanism> = new Set<Mechanism>([
  'call',
  'two-round',
  'uniform',
  'continuous',
]);

export interface ProvenPeriod {
  readonly news: Omit<PeriodNews, 'height'>;
  /** When the next phase begins by its schedule, chain ms; undefined: none does. */
  readonly nextMs: number | undefined;
}

export function periodOf(
  { read, timeMs }: Pick<Leaves, 'read' | 'timeMs'>,
  market: MarketConfig,
  { period: of, account }: { readonly period: bigint; readonly account: AccountId },
): ProvenPeriod {
  const period = of as PeriodIndex;
  const key = { market: market.id, period };
  const record = read(CLOSED, key) ?? read(PERIODS, key);
  const world = { get: read } as Parameters<typeof hasPassed>[0];
  const isPast: PeriodState['isPast'] = (step) => hasPassed(world, { ...step, ...key });
  const state = { market: limitRounds(read, market, period), period, timeMs, record, isPast };
  const order = orderNow(read, { ...key, account });
  const own = printAccount(account);
  const references =
    hasTrait(market.mechanism, 'publishesReferences') && read(REFERENCES, { ...key, type: '' });
  const prices = hasTrait(market.mechanism, 'hasBiddingRounds') && read(PRICES, market.id);
  const position = tradesAtOnce(market) ? read(POSITIONS, { ...key, account }) : undefined;
  const traded = position && { energyWh: position.tradedWh, money: position.amount };
  const next = phasesOf(state).find(({ start }) => start > timeMs);
  return {
    news: {
      ...key,
      timeMs,
      phase: phaseOf(state),
      sealed: record?.sealed ?? 0,
      revealed: record?.revealed ?? 0,
      isVoid: order.state === 'void' || record?.void === true,
      trades: hasCleared(state) ? tradesOf(order, own) : undefined,
      order: { state: order.state, traded },
      unopened: order.state === 'forfeited' ? [own] : [],
      ...(order.state === 'sealed' && {
        isSealed: true,
        bond: order.bond,
        sealedHash: sealedIn(read, { ...key, account }, order),
      }),
      ...(references && { references }),
      ...(prices &&
        prices.cep !== undefined && { lastPrices: { cep: prices.cep, floor: prices.floor } }),
      ...(isFlagged(read, market, { period, account }) && { isFlagged: true }),
    },
    nextMs: next && Number(next.start),
  };
}

/** Asked only where the home may be auctioneer. */
function isFlagged(read: ReadLeaf, market: MarketConfig, at: Omit<OrderKey, 'market'>): boolean {
  if (!hasTrait(market.mechanism, 'hasAuctioneers') || market.params.edges.length === 0)
    return false;
  const conduct = read(CONDUCT, { market: market.id, account: at.account });
  const flags = conduct && { newest: conduct.newestFlag, bits: conduct.flagBits };
  return flags !== undefined && isSuspect(flags, at.period - 1n, 1);
}

/** Where there are several bidding rounds, each has its own. */
function sealedIn(read: ReadLeaf, key: OrderKey, { hash }: OrderNow): string | undefined {
  const found = hash ?? read(SEALS, { ...key, biddingRound: 1 })?.hash;
  return found && toHex(found);
}

/** As one trade, since its position has their sum. */
function tradesOf({ side, tradedWh, tradedPrice = 0n }: OrderNow, own: string): Trade[] {
  if (tradedWh === undefined || tradedWh === 0n) return [];
  const [seller, buyer] = side === 'sell' ? [own, ''] : ['', own];
  return [{ seller, buyer, energyWh: tradedWh, price: tradedPrice }];
}
