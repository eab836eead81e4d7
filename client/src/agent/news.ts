// What the chain shows of a delivery period, as a node told it: the phase by the final state, and
// what an account has in it. Whoever runs an agent asks for it; many agents may look at one answer.
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { type AuctionNews, fetchAuctions } from './auctionNews.js';
import type { EnergySource } from '../../../core/src/sources.js';
import type { OrderState } from '../../../state/src/orderNow.js';
import type { Bid, BidResult } from './bid.js';
import type { Pair } from './meeting.js';

export interface Trade extends Pair {
  /** Place among the trades of the period, where a right to it may be sold on. */
  readonly index?: bigint;
}

/** Energy of a contract that its buyer offers to others. */
export interface RightNews {
  /** Hex. */
  readonly id: string;
  readonly contract: string;
  /** Absent for a neighbour's right in an anonymous market. */
  readonly account?: string;
  readonly energyWh: bigint;
  readonly price: bigint;
}

/** A contract of a market that has it signed. */
export interface ContractNews {
  /** Hex. */
  readonly id: string;
  readonly seller: string;
  readonly buyer: string;
  readonly energyWh: bigint;
  /** Bid + ask. */
  readonly priceSum: bigint;
  /** Known to the parties; 0 until the period is settled. */
  readonly deliveredWh?: bigint | undefined;
  readonly state: string;
  readonly waits: string | null;
  /** Chain ms until which it waits. */
  readonly deadline: bigint | undefined;
  readonly signed: { readonly buyer: boolean; readonly seller: boolean; readonly grid: boolean };
}

/** A quote that partners are chosen from. */
export interface QuoteNews {
  readonly account: string;
  readonly price: bigint;
  /** What still stands of it. */
  readonly energyWh?: bigint;
  /** How many partners it may name. */
  readonly range: number;
  /** Of a seller, from rules version 6. */
  readonly source?: EnergySource | undefined;
  /** An offer that earns the subsidy. */
  readonly isClean?: boolean | undefined;
  /** Fees per kWh: a pair pays those of the branches that both its quotes list. */
  readonly congested?: readonly { readonly line: string; readonly fee: bigint }[];
}

/** What the newest closed period left for the next one (market-reputation 1.4, 1.8). */
export interface LastPrices {
  readonly cep: bigint;
  /** Bid + ask of its cheapest trade; undefined: it had no trade. */
  readonly floor: bigint | undefined;
}

export interface PeriodNews {
  readonly market: string;
  readonly period: bigint;
  /** Of the final state, chain ms. */
  readonly timeMs: bigint;
  readonly height: bigint;
  readonly phase: string;
  readonly sealed: number;
  readonly revealed: number;
  readonly isVoid: boolean;
  /** Of the account that was asked for, or of everybody; undefined until it is cleared. */
  readonly trades: readonly Trade[] | undefined;
  /** Where nobody bids: what neighbours shared, once that is settled. */
  readonly shared?: { readonly energyWh: bigint; readonly price: bigint };
  /** Accounts whose bids were not opened. */
  readonly unopened: readonly string[];
  /** The state of the account's order, and its trades so far where orders trade at once. */
  readonly order?: { readonly state: OrderState; readonly traded: Bid['traded'] } | undefined;
  /** The bid of the account that was asked for is sealed, and not opened yet. */
  readonly isSealed?: boolean;
  /** Its commitment, hex; of the first bidding round. */
  readonly sealedHash?: string | undefined;
  /** The bond that is locked for that sealed bid. */
  readonly bond?: bigint | undefined;
  /** Why the account's bid took no part in the auction (missedBid.ts). */
  readonly missed?: BidResult;
  /** Between the rounds of two-round. */
  readonly references?: {
    readonly askMax: bigint | undefined;
    readonly bidMin: bigint | undefined;
  };
  /** Where contracts are signed; of the account that was asked for, of all for the grid company. */
  readonly contracts?: readonly ContractNews[];
  /** Between the trade and delivery, where rights are sold on. */
  readonly rights?: readonly RightNews[];
  /** Neighbourhood: the account that was asked for has a flag that still counts. Proven. */
  readonly isFlagged?: boolean | undefined;
  /** While auctioneers may publish their results. */
  readonly auctions?: AuctionNews | undefined;
  /** Per clean kWh, in this period and the next. */
  readonly subsidies?: readonly bigint[];
  /** The most that a buyer pays for line losses, per kWh. */
  readonly maxLossFee?: bigint;
  /** Quotes that stand, best price first. */
  readonly sellers?: readonly QuoteNews[];
  readonly buyers?: readonly QuoteNews[];
  /** Bidding rounds whose boards saw trades push a line above its capacity. */
  readonly overloads?: readonly number[];
  /** How many bidding rounds the period has, where it may have several. */
  readonly biddingRounds?: number | undefined;
  readonly lastPrices?: LastPrices | undefined;
}

export interface PeriodOf {
  readonly market: string;
  readonly period: bigint;
  /** Whose order, trades and contracts are wanted; undefined: the trades of everybody. */
  readonly account?: string | undefined;
}

/** Phases in which more contracts may come. */
const DEALING: ReadonlySet<string> = new Set([
  ...['before', 'declare', 'closing', 'reveal', 'choose', 'clearing', 'sign'],
]);
const NO_DEAL: ReadonlySet<string> = new Set(['PROPOSED', 'CANCELLED']);

type PeriodView = ResultOf<'market_period'>;
export type Caller = Pick<RpcClient, 'call'>;

interface Query {
  readonly market: string;
  readonly period: string;
  readonly account?: string;
}

function sealedIn({ order, reputation }: PeriodView): string | undefined {
  const first = reputation?.seals.find(({ biddingRound }) => biddingRound === '1');
  return first?.hash ?? order?.hash;
}

/** All pages of them; undefined where no contract is signed. */
async function contractsOf(
  client: Caller,
  query: Query,
  view: PeriodView,
): Promise<readonly ContractNews[] | undefined> {
  if (view.reputation === undefined) return undefined;
  const found: ContractNews[] = [];
  let page: PeriodView['reputation'] = view.reputation;
  while (page !== undefined) {
    for (const one of page.contracts)
      found.push({
        ...one,
        energyWh: BigInt(one.energyWh),
        priceSum: BigInt(one.priceSum),
        deliveredWh: one.deliveredWh === undefined ? undefined : BigInt(one.deliveredWh),
        deadline: one.deadline === null ? undefined : BigInt(one.deadline),
      });
    if (page.cursor === undefined) break;
    const next: PeriodView = await client.call('market_period', { ...query, cursor: page.cursor });
    page = next.reputation;
  }
  return found;
}

/** Contracts that were made, at the mean of both quotes. */
const dealsOf = (contracts: readonly ContractNews[]): readonly Trade[] =>
  contracts
    .filter(({ state }) => !NO_DEAL.has(state))
    .map(({ priceSum, ...deal }) => ({ ...deal, price: priceSum / 2n }));

/** A period as one node has it, with all pages. */
export async function fetchPeriod(
  client: Caller,
  { market, period, account }: PeriodOf,
): Promise<PeriodNews> {
  const query = { market, period: String(period), ...(account !== undefined && { account }) };
  const view = await client.call('market_period', query);
  const trades: Trade[] = [];
  let page = view.clearing;
  while (page !== null) {
    for (const { seller, buyer, energyWh, price, index } of page.trades)
      trades.push({
        ...{ seller, buyer, index: BigInt(index) },
        energyWh: BigInt(energyWh),
        price: BigInt(price),
      });
    if (page.cursor === undefined) break;
    page = (await client.call('market_period', { ...query, cursor: page.cursor })).clearing;
  }
  const contracts = await contractsOf(client, query, view);
  const made = contracts && !DEALING.has(view.phase) ? dealsOf(contracts) : undefined;
  const shared = sharedOf(view);
  const matched = view.clearing === null && shared === undefined ? undefined : trades;
  const isSoldOn = SOLD_ON[view.mechanism] === view.phase && matched !== undefined;
  const board = view.reputation?.board;
  return {
    market,
    period,
    phase: view.phase,
    sealed: Number(view.counts.sealed),
    revealed: Number(view.counts.revealed),
    isVoid: view.void,
    trades: contracts === undefined ? matched : made,
    ...(shared && { shared }),
    ...(contracts !== undefined && { contracts }),
    ...(isSoldOn && { rights: await rightsOf(client, query) }),
    ...(hasAuctions(view) && { auctions: await fetchAuctions(client, query) }),
    ...(view.reputation && { subsidies: readSubsidies(view.reputation) }),
    ...(board && { sellers: quotesOf(board.sellers), buyers: quotesOf(board.buyers) }),
    ...(view.reputation && readRounds(view.reputation, view.phases)),
    unopened: view.clearing?.rejected.map(({ account: of }) => of) ?? [],
    ...(view.order && { order: { state: view.order.state, traded: undefined } }),
    ...(view.order?.state === 'sealed' && { isSealed: true, sealedHash: sealedIn(view) }),
    ...(view.references !== undefined && { references: referencesOf(view.references) }),
    timeMs: BigInt(view.time),
    height: BigInt(view.at.height),
  };
}

/** Without a graph nobody is an auctioneer. */
const hasAuctions = ({ phase, clearing, parameters }: PeriodView): boolean =>
  phase === 'activate' &&
  Number(clearing?.tradeCount) > 0 &&
  (parameters.params.edges as readonly unknown[] | undefined)?.[0] !== undefined;

/** Markets and phases in which rights are sold on, beside the book of a continuous one. */
const SOLD_ON: Readonly<Record<string, string>> = {
  bilateral: 'confirm',
  'two-round': 'matched',
  uniform: 'matched',
};

async function rightsOf(client: Caller, { market, period }: Query): Promise<readonly RightNews[]> {
  const { rights } = await client.call('right_list', { market, period });
  return rights.map(({ energyWh, price, ...right }) => ({
    ...right,
    energyWh: BigInt(energyWh),
    price: BigInt(price),
  }));
}

type Board = NonNullable<PeriodView['reputation']>['board'];

const readSubsidies = ({
  subsidy,
  nextSubsidy,
}: NonNullable<PeriodView['reputation']>): readonly bigint[] => [subsidy, nextSubsidy].map(BigInt);

const quotesOf = (quotes: Board['sellers']): readonly QuoteNews[] =>
  quotes.map(({ account, price, energyWh, range, source, clean, congested }) => ({
    ...{ account, price: BigInt(price), energyWh: BigInt(energyWh) },
    range: Number(range),
    source,
    isClean: clean,
    congested: congested.map(({ line, fee }) => ({ line, fee: BigInt(fee) })),
  }));

const overloadsOf = ({ rounds }: NonNullable<PeriodView['reputation']>): readonly number[] =>
  rounds.filter(({ fees }) => fees.length > 0).map(({ biddingRound }) => Number(biddingRound));

function readRounds(
  reputation: NonNullable<PeriodView['reputation']>,
  phases: PeriodView['phases'],
): Pick<PeriodNews, 'overloads' | 'biddingRounds' | 'lastPrices' | 'maxLossFee'> {
  const { cep, floor, maxLossFee } = reputation;
  return {
    overloads: overloadsOf(reputation),
    ...(maxLossFee !== undefined && { maxLossFee: BigInt(maxLossFee) }),
    biddingRounds: phases.filter(({ name }) => name === 'reveal').length,
    ...(cep !== null && {
      lastPrices: { cep: BigInt(cep), floor: floor === null ? undefined : BigInt(floor) },
    }),
  };
}

function sharedOf({ metered }: PeriodView): PeriodNews['shared'] {
  if (metered === undefined || metered.community === null) return undefined;
  return { energyWh: BigInt(metered.community.sharedWh), price: BigInt(metered.price) };
}

type References = NonNullable<ResultOf<'market_period'>['references']>;

/** Of the one book that homes trade in. */
function referencesOf([one]: References) {
  const price = (text: string | null | undefined): bigint | undefined =>
    text === null || text === undefined ? undefined : BigInt(text);
  return { askMax: price(one?.askMax), bidMin: price(one?.bidMin) };
}
