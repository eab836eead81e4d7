// Trades as the explorer and `busbar block` show them, and the bids of their auction.
import { ProtocolError } from '../../../core/src/errors.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { FindParty, Party } from './parties.js';
import type { ChainSource } from './source.js';

type Block = ResultOf<'chain_block'>;
export type Event = Pick<Block['receipts'][number]['lines'][number], 'kind' | 'account' | 'fields'>;

const MAX_TRADES = 100;
/** With more transactions in a period, its curves are left out. */
const MAX_BID_PAGES = 50;

export interface Trade {
  readonly market: string;
  readonly period: string;
  readonly seller: Party;
  readonly buyer: Party;
  readonly energyWh: bigint;
  readonly price: bigint;
  readonly amount: bigint;
  /** In `reputation`, a match binds only once both parties and the DSO have signed it. */
  readonly needsSignatures: boolean;
}

/** A contract of `reputation` has an event for each of its states, and the first is its match. */
export const isMatch = ({ kind, fields }: Event): boolean =>
  kind === 'trade' || (kind === 'deal' && fields.state === 'PROPOSED');

/** One event for each trade, although both of its parties have one. */
export const listMatches = (receipts: Block['receipts']): Event[] =>
  receipts.flatMap(({ lines }) =>
    lines.filter((one) => isMatch(one) && one.fields.side === 'sell'),
  );

async function describeTrade(findParty: FindParty, event: Event): Promise<Trade> {
  const { kind, account, fields } = event;
  const [own, other] = [await findParty(account), await findParty(String(fields.counterparty))];
  const energyWh = BigInt(fields.energyWh ?? 0);
  // A contract of `reputation` has the mean of two quotes as its price.
  const twice = kind === 'deal' ? BigInt(fields.priceSum ?? 0) : 2n * BigInt(fields.price ?? 0);
  return {
    market: String(fields.market),
    period: String(fields.period),
    seller: fields.side === 'sell' ? own : other,
    buyer: fields.side === 'sell' ? other : own,
    energyWh,
    price: (twice + 1n) / 2n,
    amount: (energyWh * twice) / 2n,
    needsSignatures: kind === 'deal' && fields.state === 'PROPOSED',
  };
}

/** The first MAX_TRADES of them. */
export async function describeTrades(findParty: FindParty, events: readonly Event[]) {
  const trades: Trade[] = [];
  for (const event of events.slice(0, MAX_TRADES))
    trades.push(await describeTrade(findParty, event));
  return { trades, tradeCount: events.length };
}

export interface Quote {
  readonly side: string;
  readonly energyWh: bigint;
  readonly price: bigint;
}

interface Auction {
  readonly market: string;
  readonly period: string;
  /** Chain time of the block that cleared it. */
  readonly time: string;
}

const readQuote = ({ side, energyWh, price }: Readonly<Record<string, unknown>>): Quote => ({
  side: String(side),
  energyWh: BigInt(String(energyWh)),
  price: BigInt(String(price)),
});

/** For a market with several auctions or rounds: the last bid that each account had revealed. */
async function fetchRevealed({ client }: ChainSource, { market, period, time }: Auction) {
  const bids = new Map<unknown, Quote>();
  const asked = { market, period, to: time };
  let cursor: string | undefined;
  for (let pages = 0; pages < MAX_BID_PAGES; pages++) {
    const page = await client.call('market_transactions', { ...asked, ...(cursor && { cursor }) });
    for (const { kind, code, sender, body } of page.transactions)
      if (code === 'OK' && (kind === 'revealBid' || kind === 'revealFor'))
        bids.set(body.account ?? sender, readQuote(body));
    cursor = page.cursor;
    if (cursor === undefined) return [...bids.values()];
  }
  return null;
}

/** The blocks are gone, the token may not read others' bids, or its port lacks the method. */
const isUnavailable = (error: unknown): boolean =>
  error instanceof ProtocolError &&
  (['HISTORY_PRUNED', 'RPC_TOKEN'].includes(error.code) || error.data.isUnknownMethod === true);

/** Offers and then bids, each with the best price first; null if the node cannot give them. */
export async function fetchQuotes(source: ChainSource, auction: Auction): Promise<Quote[] | null> {
  const { market, period } = auction;
  const quotes = await source.client
    .call('market_quotes', { market, period })
    .then(
      (found) => found.quotes?.map(readQuote) ?? null,
      (error: unknown) =>
        error instanceof ProtocolError && error.code === 'WRONG_MECHANISM'
          ? fetchRevealed(source, auction)
          : Promise.reject(error),
    )
    .catch((error: unknown) => (isUnavailable(error) ? null : Promise.reject(error)));
  if (quotes === null) return null;
  const rising = quotes.sort((a, b) => Number(a.price - b.price));
  const select = (wanted: string): Quote[] => rising.filter(({ side }) => side === wanted);
  return [...select('sell'), ...select('buy').reverse()];
}

/** The auction that a transaction cleared, if it is such a step. */
export const findAuction = (
  { kind, body }: Block['transactions'][number],
  { header }: Block,
): Auction | undefined =>
  kind === 'system' && body.step === 'clear' && body.parked === undefined
    ? { market: String(body.market), period: String(body.period), time: header.time }
    : undefined;
