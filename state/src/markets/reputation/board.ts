// closeOrders, markReveal and board of a bidding round (market-reputation 1.3, 1.6, 1.9): what was
// not opened is void, the first bid of the period forfeits its bond; then grades, ranges, flagged
// lines and congestion fees. A bidding round that an outage hit is void by itself (consensus 5a.6).
import { addMoney, least, MAX_AMOUNT, NO_MONEY, subMoney } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import {
  type Board,
  boardOf,
  type StandingQuote,
} from '../../../../market/src/reputation/board.js';
import { matchRound } from '../../../../market/src/reputation/match.js';
import type { Grade } from '../../../../market/src/reputation/reputation.js';
import { type CongestionRules, forecastOf } from '../../../../market/src/grid/congestion.js';
import type { Grid } from '../../../../market/src/grid/tree.js';
import { payArrears } from '../../ledger/arrears.js';
import { done, type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { findGreenRole, selectPeriod } from '../../sources/lookUp.js';
import { revealLateOf } from '../../boundary/timing.js';
import type { OrderKey } from '../../schema.js';
import { orderKey } from '../../settlement/homes.js';
import { returnBond } from '../../tx/locks.js';
import { forfeit, isRevealMissed } from '../sealed.js';
import { checkedGrid, flowsSoFar, gridDataOf, onGrid } from './network.js';
import { gradesNow } from './nodes.js';
import { dropQuote, type QuoteEntry, quotesOf, sealsOf, stands } from './quotes.js';
import {
  type Bidding,
  BIDDINGS,
  type Quote,
  QUOTES,
  type RoundKey,
  type SealedQuote,
  sealGroup,
  SEALS,
} from './tables.js';
import { computeForfeit, measureTurnout, type Turnout } from '../bonds.js';

const roundKey = (step: MarketStep): RoundKey => ({
  ...periodKey(step),
  biddingRound: step.due.biddingRound,
});

const NOTHING: Bidding = { void: false, flowsWh: [], fees: [], flagged: [] };

export const biddingOf = (step: MarketStep): Bidding =>
  step.world.get(BIDDINGS, roundKey(step)) ?? NOTHING;

export function voidRound(step: MarketStep): void {
  step.world.set(BIDDINGS, roundKey(step), { ...biddingOf(step), void: true });
}

/** An agent opens its bid once this step is final (settlement 2.2); nothing else happens. */
export const closeOrders = (): StepResult => done(1);

/** Executed in the last quarter of the reveal window or later: the bidding round is void. */
export function markReveal(step: MarketStep): StepResult {
  const { due, market, timeMs } = step;
  if (step.isExcused || timeMs >= revealLateOf(market, due.period, due.biddingRound))
    voidRound(step);
  return done(1);
}

export function board(step: MarketStep): StepResult {
  const { world, ledger, due } = step;
  const seals = world.entries(SEALS, sealGroup(roundKey(step)));
  const revealed = seals.filter(({ value }) => value.revealed).length;
  // In later rounds earlier quotes stand, so a withheld bid would have had counterparties.
  if (due.biddingRound === 1 && isRevealMissed(step, { sealed: seals.length, revealed }))
    voidRound(step);
  const isVoid = biddingOf(step).void;
  const standing = quotesOf(world, due).flatMap(({ quote }) =>
    stands(quote) ? { side: quote.side, energyWh: quote.restWh } : [],
  );
  const turnout = measureTurnout({ sealed: seals.length, revealed }, standing);
  for (const { key, value } of seals) {
    world.delete(SEALS, key);
    if (!value.revealed) endUnopened(step, key.account, { isVoid, turnout, seal: value });
  }
  const entries = quotesOf(world, due);
  for (const entry of entries) endChoice(step, entry, isVoid);
  if (!isVoid) publish(step);
  payArrears(ledger);
  return done(seals.length + entries.length);
}

interface Unopened {
  readonly isVoid: boolean;
  readonly turnout: Turnout;
  readonly seal: SealedQuote;
}

/** The first bid of the period loses its bond; later ones are void without a forfeit. */
function endUnopened(step: MarketStep, account: AccountId, unopened: Unopened): void {
  const { world, market, due } = step;
  const { isVoid, turnout, seal } = unopened;
  const key = orderKey(step, account);
  const quote = present(world.get(QUOTES, key), 'a seal has its quote');
  const next: Quote = { ...quote, seals: quote.seals - 1 };
  const isFirst = quote.bondRound === due.biddingRound;
  if (isFirst && market.params.bondByBid) {
    const bid = { bond: quote.bond, declared: seal.declared };
    const lost = isVoid ? NO_MONEY : computeForfeit(market, bid, turnout);
    if (lost > 0n) forfeit(step, account, lost);
    const forfeited = addMoney(lost, quote.unrevealed?.forfeited ?? NO_MONEY);
    const unrevealed = { side: seal.declared?.side ?? quote.unrevealed?.side, forfeited };
    // The account's next bid still needs a bond: this one may have cost nothing.
    const rest = { ...next, bond: subMoney(quote.bond, lost), unrevealed };
    world.set(QUOTES, key, giveBondBack(step, key, rest));
    return;
  }
  if (isVoid) {
    world.set(QUOTES, key, isFirst ? giveBondBack(step, key, next) : next);
    return;
  }
  forfeit(step, account, isFirst ? quote.bond : NO_MONEY);
  const ended = { bond: NO_MONEY, bondRound: 0, bonded: true };
  world.set(QUOTES, key, isFirst ? { ...next, ...ended } : next);
}

/** The bond goes on with the next bid that is sealed, or back where there is none. */
function giveBondBack({ world, ledger, market }: MarketStep, key: OrderKey, quote: Quote): Quote {
  const [next] = sealsOf(world, market, key);
  if (next !== undefined) return { ...quote, bondRound: next.key.biddingRound };
  returnBond(ledger, key.account, quote.bond);
  return { ...quote, bond: NO_MONEY, bondRound: 0 };
}

/** Who declined, and sent no new quote, leaves the period (market-reputation 1.3 CHOOSE). */
function endChoice(step: MarketStep, entry: QuoteEntry, isVoid: boolean): void {
  const { biddingRound } = step.due;
  const quote = present(step.world.get(QUOTES, entry.key), 'an entry of the table');
  const declined = quote.declinedIn !== 0 && quote.declinedIn < biddingRound;
  const hasAnswered = quote.revealedIn === biddingRound;
  const next = { ...quote, choice: undefined };
  if (!declined) step.world.set(QUOTES, entry.key, next);
  else if (hasAnswered) step.world.set(QUOTES, entry.key, { ...next, declinedIn: 0 });
  // A void bidding round took nobody's answer.
  else if (isVoid) step.world.set(QUOTES, entry.key, next);
  else dropQuote(step, { key: entry.key, quote: next }, { out: true });
}

/** Quotes of the board in ascending id, as the pure rules see them. */
export interface BoardNow {
  readonly entries: readonly QuoteEntry[];
  readonly quotes: readonly StandingQuote[];
  readonly board: Board;
}

export function boardNow(step: MarketStep): BoardNow {
  const entries = quotesOf(step.world, step.due).filter(({ quote }) => stands(quote));
  const quotes = entries.map(({ key, quote }): StandingQuote => {
    const side = present(quote.side, 'a standing quote has its side');
    const greenRole = findGreenRole(selectPeriod(step), key.account, side);
    return {
      side,
      energyWh: quote.restWh,
      price: quote.price,
      grade: quote.grade as Grade,
      greenRole,
    };
  });
  const { rangeSides } = step.market.params;
  return { entries, quotes, board: boardOf(quotes, rangeSides as 'both' | 'buyers') };
}

function publish(step: MarketStep): void {
  const { world } = step;
  const gradeOf = gradesNow(step);
  for (const { key, quote } of quotesOf(world, step.due))
    if (quote.grade === 0 && stands(quote))
      world.set(QUOTES, key, { ...quote, grade: gradeOf(key.account) });
  const now = boardNow(step);
  now.entries.forEach(({ key, quote }, i) => {
    const range = present(now.board.range[i], 'a range per quote');
    world.set(QUOTES, key, { ...quote, range });
  });
  const grid = checkedGrid(step.chain, step.market, step.due.period);
  const forecast = grid === undefined ? NOTHING : forecastNow(step, grid, now);
  world.set(BIDDINGS, roundKey(step), { ...forecast, void: false });
}

/** Flags and fees by the trades that would come of it if everybody were silent. */
function forecastNow(step: MarketStep, grid: Grid, now: BoardNow): Bidding {
  const { world, market, due } = step;
  const data = gridDataOf(world, market, due.period);
  const base = flowsSoFar(world, grid, { key: due, data });
  const trades = matchRound(now.quotes, now.board).map(({ sell, buy, energyWh }) => {
    return onGrid(grid, { sellNode: nodeAt(now, sell), buyNode: nodeAt(now, buy), energyWh });
  });
  const { cUp, cDown } = data;
  const rules: CongestionRules = { flagAtPpm: market.params.flagAtPpm, cUp, cDown };
  const { flowsWh, flagged, fees } = forecastOf(grid, base, { trades, rules });
  return { void: false, flowsWh, flagged, fees: fees.map((fee) => least<bigint>(fee, MAX_AMOUNT)) };
}

export const nodeAt = ({ entries }: BoardNow, index: number): string =>
  present(entries[index], 'an index of the board').quote.node;
