// account_neighbours: with whom a home traded, as sums. From the lines of its receipts, some blocks
// at a time (lines.ts): who asks for a month adds a few answers up.
import { z } from 'zod';
import { compareBytes, keyText } from '../../../core/src/bytes.js';
import { termsOf } from '../../../core/src/marketTerms.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { TIES } from '../../../state/src/ties/tables.js';
import { account, accountText, cursor, integer, list, paged } from './forms.js';
import { refused } from './hide.js';
import { scanLines } from './lines.js';
import { method } from './method.js';
import { andThen } from './read.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { isLineOf } from '../../../core/src/receipt.js';

const SUMS = {
  soldWh: 'contracted or shared energy sold',
  soldFor: 'value of that energy at its agreed prices',
  soldMoney: 'money received for the energy delivered',
  boughtWh: 'contracted or shared energy bought',
  boughtFor: 'value of that energy at its agreed prices',
  boughtMoney: 'money paid for the energy delivered',
} as const;
type Sums = Record<keyof typeof SUMS, bigint>;

const sum = (name: keyof Sums) => integer(SUMS[name]);
const neighbour = z.object({
  account: accountText("the neighbour's account"),
  soldWh: sum('soldWh'),
  soldFor: sum('soldFor'),
  soldMoney: sum('soldMoney'),
  boughtWh: sum('boughtWh'),
  boughtFor: sum('boughtFor'),
  boughtMoney: sum('boughtMoney'),
  shared: z
    .object({
      soldWh: integer('energy sold'),
      soldMoney: integer('money received'),
      boughtWh: integer('energy bought'),
      boughtMoney: integer('money paid, without the network fee'),
    })
    .describe('the part of these sums that went through residual sharing, if any')
    .optional(),
});

export const neighbourMethods = {
  account_neighbours: method({
    scope: 'read',
    household: true,
    summary: "Returns a household's trades summed by neighbour; add up all pages for the totals.",
    params: z.strictObject({
      account: account("the household's account"),
      from: integer('include delivery periods that begin at or after this time, chain ms'),
      to: integer('include delivery periods that begin before this time, chain ms'),
      cursor: cursor.optional(),
    }),
    result: paged({ neighbours: list(neighbour) }),
    run(view, { account: of, from, to, cursor: next }) {
      const sums = new Map<string, Neighbour>();
      const blocks = { from: from > AROUND_MS ? from - AROUND_MS : 0n, to: to + AROUND_MS };
      const query = { ...blocks, ...(next !== undefined && { cursor: next }) };
      const paidPrices: PaidPrices = new Map();
      const scanned = scanLines(view, query, (bytes) => {
        // Lines come newest first, so a settlement comes before the payments that it sums up.
        if (view.chain.terms.length > 0 && PRICED.some((kind) => isLineOf(bytes, kind, of)))
          notePaidPrice(view.chain, paidPrices, readLine(bytes));
        if (!KINDS.some((kind) => isLineOf(bytes, kind, of))) return undefined;
        const deal = dealIn(view.chain, readLine(bytes), { from, to, paidPrices });
        if (deal === undefined) return undefined;
        const name = keyText(deal.with);
        const known = sums.get(name) ?? { id: deal.with, sums: NOTHING };
        const shared = deal.isResidual ? addSums(known.shared ?? NOTHING, deal.sums) : known.shared;
        sums.set(name, { id: known.id, sums: addSums(known.sums, deal.sums), shared });
        return undefined;
      });
      return andThen(scanned, ({ entries: _, ...page }) => {
        // The account of a tie is no neighbour: `account_totals` has what went over it.
        const all = [...sums.values()]
          .filter(({ id }) => view.world().get(TIES, id) === undefined)
          .sort((a, b) => compareBytes(a.id, b.id));
        return {
          neighbours: all.map(showNeighbour),
          ...page,
        };
      });
    },
    forHomes(answer, sight, { account: of }) {
      if (sight.home(printAccount(of))) return answer;
      throw refused('the trades of this account');
    },
    hidden: "A household's token gets only the trades of its own accounts.",
  }),
};

/** Contracts are made before delivery, and paid after it. */
const AROUND_MS = 86_400_000n;
const KINDS = ['trade', 'deal', 'entry'] as const;
const PRICED = ['settlement', 'shared'] as const;
const NOTHING: Sums = {
  ...{ soldWh: 0n, soldFor: 0n, soldMoney: 0n },
  ...{ boughtWh: 0n, boughtFor: 0n, boughtMoney: 0n },
};

interface Deal {
  readonly with: AccountId;
  readonly sums: Partial<Sums>;
  readonly isResidual?: boolean;
}

interface Neighbour {
  readonly id: AccountId;
  readonly sums: Sums;
  readonly shared?: Sums | undefined;
}

function addSums(known: Sums, more: Partial<Sums>): Sums {
  const sums = { ...known };
  for (const [field, amount] of Object.entries(more)) sums[field as keyof Sums] += amount;
  return sums;
}

function showNeighbour({ id, sums, shared }: Neighbour): z.output<typeof neighbour> {
  const all = { account: printAccount(id), ...sums };
  if (shared === undefined) return all;
  const { soldWh, soldMoney, boughtWh, boughtMoney } = shared;
  return { ...all, shared: { soldWh, soldMoney, boughtWh, boughtMoney } };
}

interface Times {
  readonly from: bigint;
  readonly to: bigint;
  readonly paidPrices: PaidPrices;
}

/** The price per kWh at which the home's energy was settled, by market and period. */
type PaidPrices = Map<string, bigint>;

function notePaidPrice(chain: Chain, prices: PaidPrices, line: NamedLine | undefined): void {
  const { market, period, energyMoney, tradedWh, importWh, exportWh } = line?.fields ?? {};
  if (line?.kind === 'shared') prices.set(`${market}/${period}`, line.fields.price as bigint);
  if (!hasTrait(marketOf(chain, String(market))?.mechanism, 'sharesByMeter')) return;
  if (typeof energyMoney !== 'bigint' || typeof tradedWh !== 'bigint' || tradedWh === 0n) return;
  // Without netting a home can buy and sell in one period. The line then has the net money and the
  // larger of the two energies, and their ratio is not the price.
  const isNetted = termsOf(chain.terms, String(market)).every((one) => one.market.params.netting);
  if (!isNetted && importWh !== 0n && exportWh !== 0n) return;
  prices.set(`${market}/${period}`, (energyMoney < 0n ? -energyMoney : energyMoney) / tradedWh);
}

/**
 * Finds the price of a period's pool. Receipts outlive the terms in the state: for a period whose
 * terms are forgotten, only its settlement gives the price.
 */
function findSharedPrice(
  chain: Chain,
  { id, periodMs }: MarketConfig,
  { period, paidPrices }: { readonly period: bigint; readonly paidPrices: PaidPrices },
): bigint | undefined {
  const isForgotten = (termsOf(chain.terms, id)[0]?.fromMs ?? 0n) > period * periodMs;
  const price = isForgotten
    ? paidPrices.get(`${id}/${period}`)
    : marketOf(chain, id, period)?.params.price;
  return price === 0n ? undefined : price;
}

/** What a line says of a trade with a neighbour; undefined: nothing, or of another time. */
function dealIn(chain: Chain, line: NamedLine | undefined, times: Times): Deal | undefined {
  const { from, to, paidPrices } = times;
  if (line === undefined) return undefined;
  const { market: id, period, counterparty } = line.fields;
  const market = marketOf(chain, String(id));
  const other = counterparty as AccountId;
  if (market === undefined || other.length === 0 || isOfChain(chain, other)) return undefined;
  const beginsAt = BigInt(period as bigint) * market.periodMs;
  if (beginsAt < from || beginsAt >= to) return undefined;
  if (line.kind !== 'entry') return contractIn(line, other);
  const { type, available, locked } = line.fields;
  const isResidual = type === 'shared-energy';
  if (type !== 'energy' && !isResidual) return undefined;
  const money = (available as bigint) + (locked as bigint);
  // All shared energy of a period has one price.
  const price =
    isResidual || hasTrait(market.mechanism, 'sharesByMeter')
      ? findSharedPrice(chain, market, { period: period as bigint, paidPrices })
      : undefined;
  return { with: other, sums: paidFor(money, price), isResidual };
}

function paidFor(money: bigint, price: bigint | undefined): Partial<Sums> {
  const amount = money < 0n ? -money : money;
  const energyWh = price === undefined ? 0n : amount / price;
  const worth = price === undefined ? 0n : amount;
  return money < 0n
    ? { boughtMoney: amount, boughtWh: energyWh, boughtFor: worth }
    : { soldMoney: amount, soldWh: energyWh, soldFor: worth };
}

/** Of a contract of `reputation` there is a line for each of its states: one of them counts. */
function contractIn({ kind, fields }: NamedLine, other: AccountId): Deal | undefined {
  if (kind === 'deal' && fields.state !== 'SETTLED') return undefined;
  const energyWh = (kind === 'deal' ? fields.deliveredWh : fields.energyWh) as bigint;
  const worth =
    kind === 'deal'
      ? (energyWh * (fields.priceSum as bigint)) / 2n
      : energyWh * (fields.price as bigint);
  return {
    with: other,
    sums:
      fields.side === 'sell'
        ? { soldWh: energyWh, soldFor: worth }
        : { boughtWh: energyWh, boughtFor: worth },
  };
}

const isOfChain = ({ system }: Chain, id: AccountId): boolean =>
  Object.values(system).some((own) => compareBytes(own, id) === 0);
