// What single events say about a household's trades with its neighbours, and the sums of such
// facts. Receipts and the node's bill index give the same facts, so both lead to the same sums.
import { compareBytes, keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { termsOf } from '../../../core/src/marketTerms.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { isLineOf } from '../../../core/src/receipt.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { entryType } from './show.js';
import type { TradeFact } from './tradeKinds.js';

type Terms = Pick<Chain, 'markets' | 'terms' | 'system'>;

const ANYBODY = new Uint8Array(0);

const isPooled = (market: MarketConfig | undefined): boolean =>
  hasTrait(market?.mechanism, 'sharesByMeter');

/** Decides without decoding the line. */
function mayHaveFact(chain: Terms, bytes: Uint8Array, account: Uint8Array): boolean {
  if (isLineOf(bytes, 'entry', account)) {
    const type = entryType(bytes);
    return type === 'energy' || type === 'shared-energy';
  }
  if (isLineOf(bytes, 'settlement', account)) return chain.markets.some(isPooled);
  return (
    isLineOf(bytes, 'trade', account) ||
    isLineOf(bytes, 'deal', account) ||
    isLineOf(bytes, 'shared', account)
  );
}

/** Undefined if the event has no such fact, or is not of `account`. */
export function readTradeFact(
  chain: Terms,
  bytes: Uint8Array,
  account: Uint8Array = ANYBODY,
): { readonly account: AccountId; readonly fact: TradeFact } | undefined {
  const line = mayHaveFact(chain, bytes, account) ? readLine(bytes) : undefined;
  if (line === undefined) return undefined;
  const market = marketOf(chain, String(line.fields.market));
  const neighbour = line.fields.counterparty as AccountId | undefined;
  if (market === undefined || (neighbour && !isNeighbour(chain, neighbour))) return undefined;
  const found = neighbour ? readDeal(line) : readPrice(line, market);
  if (found === undefined) return undefined;
  const { kind, amount, worth = 0n } = found;
  const period = BigInt(line.fields.period as bigint);
  const fact = { kind, market: market.id, period, amount, neighbour, worth };
  return { account: line.account, fact };
}

const isNeighbour = ({ system }: Terms, id: AccountId): boolean =>
  id.length > 0 && Object.values(system).every((own) => compareBytes(own, id) !== 0);

type Reading = Pick<TradeFact, 'kind' | 'amount'> & { readonly worth?: bigint };

function readPrice({ kind, fields }: NamedLine, market: MarketConfig): Reading | undefined {
  if (kind === 'shared') return { kind: 'price', amount: fields.price as bigint };
  const { energyMoney, tradedWh, importWh, exportWh } = fields;
  if (typeof energyMoney !== 'bigint' || typeof tradedWh !== 'bigint') return undefined;
  if (!isPooled(market) || tradedWh === 0n) return undefined;
  // Without netting a home can buy and sell in one period. The line then has the net money and the
  // larger of the two energies, and their ratio is not the price.
  return {
    kind: importWh !== 0n && exportWh !== 0n ? 'nettedPrice' : 'price',
    amount: (energyMoney < 0n ? -energyMoney : energyMoney) / tradedWh,
  };
}

function readDeal({ kind, fields }: NamedLine): Reading | undefined {
  if (kind === 'entry') {
    const money = (fields.available as bigint) + (fields.locked as bigint);
    const isShared = fields.type === 'shared-energy';
    return money < 0n
      ? { kind: isShared ? 'paidShared' : 'paid', amount: -money }
      : { kind: isShared ? 'receivedShared' : 'received', amount: money };
  }
  // A contract of `reputation` has a line for each of its states, of which one counts.
  if (kind === 'deal' && fields.state !== 'SETTLED') return undefined;
  const amount = (kind === 'deal' ? fields.deliveredWh : fields.energyWh) as bigint;
  const worth =
    kind === 'deal'
      ? (amount * (fields.priceSum as bigint)) / 2n
      : amount * (fields.price as bigint);
  return { kind: fields.side === 'sell' ? 'sold' : 'bought', amount, worth };
}

interface Side {
  energyWh: bigint;
  worth: bigint;
  money: bigint;
}

interface Sides {
  readonly sold: Side;
  readonly bought: Side;
}

export interface NeighbourSums {
  readonly id: AccountId;
  readonly all: Sides;
  /** The part that went through residual sharing. */
  shared: Sides | undefined;
}

const createSides = (): Sides => ({
  sold: { energyWh: 0n, worth: 0n, money: 0n },
  bought: { energyWh: 0n, worth: 0n, money: 0n },
});

function addPayment(side: Side, money: bigint, price: bigint | undefined): void {
  side.money += money;
  if (price === undefined || price === 0n) return;
  side.energyWh += money / price;
  side.worth += money;
}

/** The prices of shared energy. */
export class PoolPrices {
  readonly #chain: Terms;
  /** By market and period. */
  readonly #paidPrices = new Map<string, bigint>();

  constructor(chain: Terms) {
    this.#chain = chain;
  }

  note({ kind, market, period, amount }: TradeFact): void {
    const terms = termsOf(this.#chain.terms, market);
    if (terms.length > 0 && (kind === 'price' || terms.every((one) => one.market.params.netting)))
      this.#paidPrices.set(`${market}/${period}`, amount);
  }

  /**
   * Finds the price of a period's pool. Receipts outlive the terms in the state: for a period whose
   * terms are forgotten, only its settlement gives the price.
   */
  find({ id, periodMs }: MarketConfig, period: bigint): bigint | undefined {
    const isForgotten = (termsOf(this.#chain.terms, id)[0]?.fromMs ?? 0n) > period * periodMs;
    return isForgotten
      ? this.#paidPrices.get(`${id}/${period}`)
      : marketOf(this.#chain, id, period)?.params.price;
  }
}

/** Sums by neighbour over the delivery periods that begin in a span of chain time. */
export class TradeSums {
  readonly #chain: Terms;
  readonly #span: { readonly from: bigint; readonly to: bigint };
  readonly #neighbours = new Map<string, NeighbourSums>();
  readonly #prices: PoolPrices;

  constructor(chain: Terms, span: { readonly from: bigint; readonly to: bigint }) {
    this.#chain = chain;
    this.#span = span;
    this.#prices = new PoolPrices(chain);
  }

  /** Add the newest fact first, so that a settlement comes before the payments that it sums up. */
  add(fact: TradeFact): void {
    const { kind, amount, neighbour } = fact;
    const market = marketOf(this.#chain, fact.market);
    const beginsMs = fact.period * (market?.periodMs ?? 0n);
    if (market === undefined || beginsMs < this.#span.from || beginsMs >= this.#span.to) return;
    if (neighbour === undefined) {
      this.#prices.note(fact);
      return;
    }
    const sums = this.#findOrAdd(neighbour);
    if (kind === 'sold' || kind === 'bought') {
      sums.all[kind].energyWh += amount;
      sums.all[kind].worth += fact.worth;
      return;
    }
    const side = kind === 'paid' || kind === 'paidShared' ? 'bought' : 'sold';
    const isShared = kind === 'paidShared' || kind === 'receivedShared';
    // All shared energy of a period has one price.
    const price = isShared || isPooled(market) ? this.#prices.find(market, fact.period) : undefined;
    addPayment(sums.all[side], amount, price);
    if (!isShared) return;
    sums.shared ??= createSides();
    addPayment(sums.shared[side], amount, price);
  }

  /** By ascending account. */
  list(): readonly NeighbourSums[] {
    return [...this.#neighbours.values()].sort((a, b) => compareBytes(a.id, b.id));
  }

  #findOrAdd(id: AccountId): NeighbourSums {
    const name = keyText(id);
    const sums = this.#neighbours.get(name) ?? { id, all: createSides(), shared: undefined };
    this.#neighbours.set(name, sums);
    return sums;
  }
}
