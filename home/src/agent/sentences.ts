// What an agent did and why, in plain words: a sentence for each of its events. Times of day are
// those of the machine, since a household reads them.
import { divHalfAway } from '../../../core/src/amount.js';
import { MONEY_MORE, printFixed, printMinimal } from '../../../core/src/decimal.js';
import type { AgentEvent, QuietReason } from './events.js';

/** How the community writes money. */
export interface Writing {
  readonly currency: string;
  /** Of prices. */
  readonly priceDecimals: number;
  /** Name of a time zone; absent: that of the machine. */
  readonly timeZone?: string;
}

const REASONS: { readonly [W in QuietReason]: string } = {
  paused: 'trading is paused',
  owner: 'you want none then',
  suspended: 'the community has suspended this home, so it may open nothing new',
  arrears: 'this home owes money; it may trade again once that is paid',
  unknown: 'it is not known yet what will be over or needed: the meter has not counted long enough',
  nothing: 'too little is over or needed',
  terms: 'nobody would trade at your limits: the grid is better for the neighbours',
  green: 'this market does not let a home choose green sellers, and your terms ask for them',
  money: 'too little money is free for what a bid would lock',
  late: 'the network is too slow: a sealed bid might be opened too late',
};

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

export function sentenceOf(event: AgentEvent, writing: Writing): string {
  const time = new Intl.DateTimeFormat('en-GB', {
    ...{ hour: '2-digit', minute: '2-digit' },
    timeZone: writing.timeZone,
  }).format(event.startMs);
  return `For ${time}: ${said(event, writing)}.`;
}

/** Compares a trade with the grid's price. A loss is worded as one, without a minus sign. */
function describeTradeGain(
  { side, gain }: Extract<AgentEvent, { what: 'traded' }>,
  writing: Writing,
): string {
  const [isSale, isLoss] = [side === 'sell', gain < 0n];
  const amount = moneyText(isLoss ? -gain : gain, writing);
  const direction = isSale === isLoss ? 'less' : 'more';
  return `${amount} ${direction} than the grid ${isSale ? 'pays' : 'charges'}`;
}

function said(event: AgentEvent, writing: Writing): string {
  const { currency, priceDecimals } = writing;
  const price = (value: bigint): string =>
    `${printFixed(value, priceDecimals)} ${currency} per kWh`;
  switch (event.what) {
    case 'bid':
      return event.side === 'sell'
        ? `offers ${kWh(event.energyWh)} from ${price(event.price)}`
        : `asks for ${kWh(event.energyWh)} up to ${price(event.price)}`;
    case 'quiet':
      return `no bid, because ${REASONS[event.why]}`;
    case 'traded': {
      const gain = describeTradeGain(event, writing);
      const rest =
        event.restWh > 0n ? `; the grid takes care of the other ${kWh(event.restWh)}` : '';
      const did = event.side === 'sell' ? 'sold' : 'bought';
      return `${did} ${kWh(event.energyWh)} at ${price(event.price)}, ${gain}${rest}`;
    }
    case 'untraded':
      return event.side === 'sell'
        ? `nobody bought the ${kWh(event.energyWh)} on offer; the grid takes them`
        : `nobody sold the ${kWh(event.energyWh)} asked for; the grid delivers them`;
    case 'shared': {
      if (event.energyWh === 0n) return 'shared nothing with neighbours';
      const to = event.boughtWh === undefined ? 'to' : `to and bought ${kWh(event.boughtWh)} from`;
      const did = event.side === 'sell' ? ['sold', to] : ['bought', 'from'];
      const isLoss = event.gain < 0n;
      const gain = moneyText(isLoss ? -event.gain : event.gain, writing);
      return (
        `${did[0]} ${kWh(event.energyWh)} ${did[1]} neighbours at ${price(event.price)}, ` +
        `${gain} ${isLoss ? 'worse' : 'better'} than with the grid alone`
      );
    }
    case 'limits': {
      const { sellFrom, buyUpTo } = event;
      const sells = sellFrom === undefined ? 'to the grid alone' : `from ${price(sellFrom)}`;
      const buys = buyUpTo === undefined ? 'from the grid alone' : `up to ${price(buyUpTo)}`;
      return `from then on it sells ${sells}, and buys ${buys}`;
    }
    case 'right':
      return event.side === 'sell'
        ? `offers ${kWh(event.energyWh)} that it bought and will not need, at ${price(event.price)}`
        : `takes ${kWh(event.energyWh)} that another home will not need, at ${price(event.price)}`;
    case 'void':
      return 'the market did not take place; what was locked is free again';
    case 'forfeited':
      return (
        'a sealed bid was not opened in time, and its bond is lost: ' +
        (event.wasSent
          ? 'the network or this computer was too slow'
          : 'this program was off then, or reached no node')
      );
    case 'lostOpening':
      return (
        'the chain has a sealed bid of this home that this program cannot open, so its bond will ' +
        'be lost: does another program trade with the same key, or is a file missing?'
      );
    case 'auction':
      return `published the auction of ${event.node}; contracts: ${event.contracts}`;
    case 'auctionDiffers':
      return (
        `as auctioneer of ${event.node} this home found other contracts than the node told, and ` +
        'published nothing; if that happens again, tell the operator'
      );
    case 'refused':
      return describeRefusal(event.kind, event.code);
    case 'ownFile':
      return `your ${event.which} failed (${event.why}); the built-in one decided`;
  }
}

const kWh = (wh: bigint): string => `${printMinimal(wh, 3)} kWh`;

/** To a thousandth: a period is worth a few cents. */
function moneyText(money: bigint, { currency, priceDecimals }: Writing): string {
  const unit = 10n ** BigInt(priceDecimals + MONEY_MORE - 3);
  return `${printFixed(divHalfAway(money, unit), 3)} ${currency}`;
}
