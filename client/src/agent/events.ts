// What an agent did and why, as data. Words for people: sentences.ts.
import type { Side } from '../../../core/src/tx.js';

/** Why a home offers nothing and asks for nothing in a period. */
export type QuietReason =
  /** Its owner has paused it. */
  | 'paused'
  /** Its owner wants no trade in that period. */
  | 'owner'
  /** The chain lets the account open nothing new. */
  | 'suspended'
  | 'arrears'
  /** An aggregator bids for it. */
  | 'mandate'
  /** It has found a fault, which its owner has not accepted yet. */
  | 'alarm'
  /** Its meter has not counted long enough. */
  | 'unknown'
  /** Too little is over or needed, or it is not sure enough. */
  | 'nothing'
  /** Nobody trades at the prices of its owner. */
  | 'terms'
  /** Its bid would not be above the lowest price of the period before. */
  | 'floor'
  /** Shared energy will probably cover the home's need. */
  | 'pool'
  /** The market does not let it choose green sellers. */
  | 'green'
  /** Too little free money for what it would lock. */
  | 'money'
  /** The network is too slow to open a sealed bid in time. */
  | 'late';

/** Energies in Wh, prices in base units per kWh, money in base units. */
export type Happening =
  | { readonly what: 'bid'; readonly side: Side; readonly energyWh: bigint; readonly price: bigint }
  /** A new price for what earlier bidding rounds left. */
  | {
      readonly what: 'quote';
      readonly biddingRound: number;
      readonly side: Side;
      readonly energyWh: bigint;
      readonly price: bigint;
    }
  /** A partner that did not fulfil its contract was rated as bad. */
  | { readonly what: 'badRating'; readonly energyWh: bigint; readonly deliveredWh: bigint }
  | {
      readonly what: 'quiet';
      readonly why: QuietReason;
      /** What it would have bid. */
      readonly wanted?: { readonly side: Side; readonly energyWh: bigint } | undefined;
    }
  | {
      readonly what: 'traded';
      readonly side: Side;
      readonly energyWh: bigint;
      /** On average. */
      readonly price: bigint;
      /** More than with the grid alone. */
      readonly gain: bigint;
      /** More than the home expected without a bid, from the pool and the grid. */
      readonly bidGain?: bigint | undefined;
      /** What of the bid found nobody, and is not offered to other regions. */
      readonly restWh: bigint;
    }
  | { readonly what: 'untraded'; readonly side: Side; readonly energyWh: bigint }
  /** The bid never reached the market. */
  | { readonly what: 'notSent'; readonly side: Side; readonly energyWh: bigint }
  /** Where nobody bids: what came of a settled period. 0 Wh: nothing was shared. */
  | {
      readonly what: 'shared';
      readonly side: Side;
      readonly energyWh: bigint;
      /** What a seller also bought in the period; only without netting. */
      readonly boughtWh?: bigint;
      readonly price: bigint;
      /** More than with the grid alone. */
      readonly gain: bigint;
    }
  /** Where nobody bids: what holds from that delivery on; undefined: with the grid alone. */
  | {
      readonly what: 'limits';
      readonly sellFrom: bigint | undefined;
      readonly buyUpTo: bigint | undefined;
    }
  /** Sells on what it bought and will not need, or takes what another home sells on. */
  | {
      readonly what: 'right';
      readonly side: Side;
      readonly energyWh: bigint;
      readonly price: bigint;
    }
  /** What the neighbours left is offered to other regions. A buyer's price includes the fee. */
  | {
      readonly what: 'tieOffer';
      readonly side: Side;
      readonly energyWh: bigint;
      readonly price: bigint;
    }
  /** What came of that offer, with the fields of `traded`. 0 Wh: nothing. */
  | {
      readonly what: 'tieTraded';
      readonly side: Side;
      readonly energyWh: bigint;
      readonly price: bigint;
      readonly gain: bigint;
      readonly restWh: bigint;
    }
  /** The market did not take place; everything locked is free again. */
  | { readonly what: 'void' }
  /** A sealed bid was not opened in time. */
  | {
      readonly what: 'forfeited';
      /** This program sent the opening: it was on, and no block had it in time. */
      readonly wasSent: boolean;
      /** What the chain took of its bond; undefined: not known. */
      readonly amount?: bigint | undefined;
    }
  /** The chain shows a sealed bid whose opening is not on this disk. */
  | { readonly what: 'lostOpening' }
  /** As auctioneer it made so many contracts in a round, and published them. */
  | { readonly what: 'auction'; readonly node: string; readonly contracts: number }
  /** As auctioneer it came to other contracts than its node tells, and published nothing. */
  | { readonly what: 'auctionDiffers'; readonly node: string }
  | { readonly what: 'refused'; readonly kind: string; readonly code: string }
  /** What one of the member's programs did, with its name. */
  | {
      readonly what: 'programOrder';
      readonly program: string;
      readonly side: Side;
      readonly energyWh: bigint;
      readonly price: bigint;
    }
  | { readonly what: 'programCancel'; readonly program: string }
  /** It concerns no period or market: `startMs` is its own time. */
  | {
      readonly what: 'programTransfer';
      readonly program: string;
      readonly to: string;
      readonly amount: bigint;
    }
  /** A file of the owner failed; the built-in one took its place. */
  | { readonly what: 'ownFile'; readonly which: 'forecast' | 'strategy'; readonly why: string };

export type AgentEvent = Happening & {
  /** When it was noticed, and the start of the delivery that it is about, chain ms. */
  readonly atMs: number;
  readonly startMs: number;
  readonly market: string;
  /** Energy without a contract is shared before it goes to the grid (settlement 12). */
  readonly isResidualShared?: true;
};

const FOR_A_PERSON: ReadonlySet<AgentEvent['what']> = new Set([
  'forfeited',
  'lostOpening',
  'ownFile',
]);

/** Whether somebody has to do something about it. */
export const needsPerson = (event: AgentEvent): boolean =>
  FOR_A_PERSON.has(event.what) ||
  (event.what === 'quiet' && ['money', 'arrears', 'suspended'].includes(event.why));
