// What an agent did and why, in plain words: a sentence for each of its events. Times of day are
// in UTC, like the timestamps of the log that these sentences go into.
import { divHalfAway } from '../../../core/src/amount.js';
import { MONEY_MORE, printFixed, printMinimal } from '../../../core/src/decimal.js';
import type { Bid } from './bid.js';
import type { AgentEvent, QuietReason } from './events.js';

/** How the community writes money. */
export interface Writing {
  readonly currency: string;
  /** Of prices. */
  readonly priceDecimals: number;
}

const REASONS: { readonly [W in QuietReason]: string } = {
  paused: 'trading is paused',
  owner: 'you chose not to trade in this period',
  suspended: 'the community has suspended this home, so it may not place new orders',
  mandate: 'an aggregator bids for this home',
  alarm: 'this home has found a fault, and bids again once you dismiss the alarm',
  arrears: 'this home owes money; it may trade again once that is paid',
  unknown: 'the meter has not recorded enough data for a forecast yet',
  nothing: 'the expected surplus or demand is too small',
  terms:
    'nobody would trade within your price limits: the grid offers the neighbours a better price',
  pool: 'shared energy will probably cover its need',
  floor:
    "the market's floor price excludes it: a bid must be above the last period's lowest price, " +
    'so raise your maximum buying price to take part',
  green: 'your trading preferences allow only green sellers, and this market cannot select them',
  money: 'the available balance does not cover the money that a bid would lock',
  late: 'the network is too slow: a sealed bid might be revealed too late',
};

const LOST_OPENING =
  'the home program cannot reveal a sealed bid of this account, so its bond is at risk: ' +
  'check whether another program trades with the same key or a file is missing';

/** Explains refusals that a bug in the network's program causes, and not the home. */
const REFUSALS: Readonly<Record<string, string>> = {
  PERIOD_PARKED:
    ': a software fault has put this period on hold until the operator resolves it; ' +
    'no money is lost',
  MARKET_PAUSED:
    ': the market takes no new orders until the operator has resolved a software fault; no money ' +
    'is lost',
  EXECUTION_FAULT: ': it hit a software fault and had no effect; tell the operator',
};

export const describeRefusal = (kind: string, code: string): string =>
  `the chain refused the ${kind} (${code})${REFUSALS[code] ?? ''}`;

export const QUIET_REASONS = Object.keys(REASONS) as readonly QuietReason[];

/** The word for each outcome of a bid. The events keep the names that programs know. */
const OUTCOME_WORDS: Partial<Record<AgentEvent['what'], string>> = {
  notSent: 'not sent',
  void: 'void',
  untraded: 'unmatched',
  traded: 'filled',
  forfeited: 'forfeited',
};

export function sentenceOf(event: AgentEvent, writing: Writing): string {
  if ('program' in event) return describeProgram(event, writing);
  const time = new Date(event.startMs).toISOString().slice(11, 16);
  const word = OUTCOME_WORDS[event.what];
  return `For ${time} UTC: ${word === undefined ? '' : `${word}: `}${said(event, writing)}.`;
}

type ProgramEvent = Extract<AgentEvent, { program: string }>;

function describeProgram(event: ProgramEvent, { currency, priceDecimals }: Writing): string {
  const program = `the program "${event.program}"`;
  if (event.what === 'programTransfer') {
    const amount = printMinimal(event.amount, priceDecimals + MONEY_MORE);
    return `${program} requested a transfer of ${amount} ${currency} to ${event.to}`;
  }
  const period = `For ${new Date(event.startMs).toISOString().slice(11, 16)} UTC`;
  if (event.what === 'programCancel') return `${period}: ${program} cancelled its order.`;
  const price = `${printFixed(event.price, priceDecimals)} ${currency} per kWh`;
  const order = `an order to ${event.side} ${kWh(event.energyWh)} at ${price}`;
  return `${period}: ${program} placed ${order}.`;
}

type TradeEvent = Extract<AgentEvent, { what: 'traded' | 'tieTraded' }>;

/** Compares a trade with the grid's price. A loss is worded as one, without a minus sign. */
function describeTradeGain({ side, gain }: TradeEvent, writing: Writing): string {
  const [isSale, isLoss] = [side === 'sell', gain < 0n];
  const amount = moneyText(isLoss ? -gain : gain, writing);
  const direction = isSale === isLoss ? 'less' : 'more';
  return `${amount} ${direction} than the grid ${isSale ? 'pays' : 'charges'}`;
}

/** Without a pool, the comparison with the grid already is that with not bidding. */
function describeBidGain(event: TradeEvent, writing: Writing): string {
  if (event.what !== 'traded' || event.bidGain === undefined || !event.isResidualShared) return '';
  const { bidGain } = event;
  if (bidGain === 0n) return ' and the same as expected without a bid';
  const amount = moneyText(bidGain < 0n ? -bidGain : bidGain, writing);
  return bidGain > 0n
    ? ` and ${amount} better than expected without a bid`
    : ` but ${amount} worse than expected without a bid, because sharing has a better price`;
}

function describeForfeit(
  { wasSent, amount }: Extract<AgentEvent, { what: 'forfeited' }>,
  writing: Writing,
): string {
  const cause = wasSent
    ? 'the network or this computer was too slow'
    : 'the home program was not running or could not reach a node';
  const text = `the sealed bid was not revealed in time, because ${cause}`;
  if (amount === undefined) return `${text}; the bill shows what that cost`;
  return `${text}; that cost ${moneyText(amount, writing)}`;
}

const SHARED_OR_GRID = 'shared with neighbours or traded with the grid';

function describeTrade(event: TradeEvent, price: string, writing: Writing): string {
  const { what, side, energyWh, restWh } = event;
  const fate = event.isResidualShared ? SHARED_OR_GRID : 'traded with the grid';
  if (what === 'tieTraded' && energyWh === 0n)
    return `no other region took the offer, so the ${kWh(restWh)} are ${fate}`;
  const [did, to] = side === 'sell' ? ['sold', 'to'] : ['bought', 'from'];
  const where = what === 'tieTraded' ? ` ${to} another region` : '';
  const gain = describeTradeGain(event, writing) + describeBidGain(event, writing);
  const rest = restWh > 0n ? `; the other ${kWh(restWh)} are ${fate}` : '';
  return `the home ${did} ${kWh(energyWh)}${where} at ${price}, ${gain}${rest}`;
}

const describeBid = ({ side, energyWh }: Bid, price: string): string =>
  side === 'sell'
    ? `the home offers ${kWh(energyWh)} at ${price} or more`
    : `the home bids for ${kWh(energyWh)} at ${price} or less`;

const describeBadRating = (event: Extract<AgentEvent, { what: 'badRating' }>): string =>
  `the home rates a partner as bad, because only ${kWh(event.deliveredWh)} of their contract ` +
  `for ${kWh(event.energyWh)} were delivered`;

function said(event: Exclude<AgentEvent, ProgramEvent>, writing: Writing): string {
  const { currency, priceDecimals } = writing;
  const price = (value: bigint): string =>
    `${printFixed(value, priceDecimals)} ${currency} per kWh`;
  switch (event.what) {
    case 'bid':
      return describeBid(event, price(event.price));
    case 'quote':
      return `in round ${event.biddingRound}, ${describeBid(event, price(event.price))}`;
    case 'badRating':
      return describeBadRating(event);
    case 'quiet':
      return `no bid, because ${REASONS[event.why]}`;
    case 'traded':
    case 'tieTraded':
      return describeTrade(event, price(event.price), writing);
    case 'tieOffer':
      return `in other regions, ${describeBid(event, price(event.price))}`;
    case 'untraded':
      if (event.isResidualShared)
        return `no bid matched the home's ${kWh(event.energyWh)}, so they are ${SHARED_OR_GRID}`;
      return event.side === 'sell'
        ? `nobody bought the ${kWh(event.energyWh)} on offer, so the energy goes to the grid`
        : `nobody sold the ${kWh(event.energyWh)} needed, so the grid supplies the energy`;
    case 'shared': {
      if (event.energyWh === 0n) return 'the home shared no energy with neighbours';
      const to = event.boughtWh === undefined ? 'to' : `to and bought ${kWh(event.boughtWh)} from`;
      const did = event.side === 'sell' ? ['sold', to] : ['bought', 'from'];
      const isLoss = event.gain < 0n;
      const gain = moneyText(isLoss ? -event.gain : event.gain, writing);
      return (
        `the home ${did[0]} ${kWh(event.energyWh)} ${did[1]} neighbours at ` +
        `${price(event.price)}, ${gain} ${isLoss ? 'worse' : 'better'} than with the grid alone` +
        (isLoss ? ', because a reading was corrected after the energy was shared' : '')
      );
    }
    case 'limits': {
      const { sellFrom, buyUpTo } = event;
      const sells = sellFrom === undefined ? 'only to the grid' : `at ${price(sellFrom)} or more`;
      const buys = buyUpTo === undefined ? 'only from the grid' : `at ${price(buyUpTo)} or less`;
      const scope = 'from this period on, apart from any orders and contracts';
      return `${scope}, the home sells ${sells} and buys ${buys}`;
    }
    case 'right':
      return event.side === 'sell'
        ? `the home offers to resell ${kWh(event.energyWh)} at ${price(event.price)}`
        : `the home buys ${kWh(event.energyWh)} resold by a neighbour at ${price(event.price)}`;
    case 'void':
      return 'the market set the bid aside after an outage or a late reveal; that cost nothing';
    case 'notSent':
      return `the bid for ${kWh(event.energyWh)} never reached the market, and cost nothing`;
    case 'forfeited':
      return describeForfeit(event, writing);
    case 'lostOpening':
      return LOST_OPENING;
    case 'auction':
      return `the home published the auction of bus ${event.node}; contracts: ${event.contracts}`;
    case 'auctionDiffers':
      return (
        `as auctioneer of bus ${event.node}, this home computed different contracts ` +
        'than the node reported and published nothing; if that happens again, tell the operator'
      );
    case 'refused':
      return describeRefusal(event.kind, event.code);
    case 'ownFile':
      return `your custom ${event.which} failed (${event.why}), so the built-in one was used`;
  }
}

const kWh = (wh: bigint): string => `${printMinimal(wh, 3)} kWh`;

/** To a thousandth, since a period is worth a few cents. Less than that is written in full. */
export function moneyText(money: bigint, { currency, priceDecimals }: Writing): string {
  const unit = 10n ** BigInt(priceDecimals + MONEY_MORE - 3);
  if (money > 0n && money < unit)
    return `${printMinimal(money, priceDecimals + MONEY_MORE)} ${currency}`;
  return `${printFixed(divHalfAway(money, unit), 3)} ${currency}`;
}
