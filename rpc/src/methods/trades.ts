// account_trades: a household's trades in one form for every market, each with the event that
// records it. It reads receipts, so it reaches as far back as the node's blocks.
import { z } from 'zod';
import { divHalfAway } from '../../../core/src/amount.js';
import type { Receipt } from '../../../core/src/block.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { isLineOf } from '../../../core/src/receipt.js';
import type { Side } from '../../../core/src/tx.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { account, accountText, integer, list, marketId, paged, side, signed } from './forms.js';
import { refused } from './hide.js';
import { type LineAt, lineAt, linesOf, scanLines } from './lines.js';
import { method } from './method.js';
import { andThen } from './read.js';
import { PoolPrices, readTradeFact } from './tradeFacts.js';

const KINDS = ['trade', 'deal', 'tie', 'shared', 'settlement'] as const;

const trade = lineAt.extend({
  kind: z.enum(KINDS).describe('kind of the event at `place`: see lines.md'),
  market: marketId,
  period: integer('delivery period'),
  start: integer('start of that period, chain ms'),
  side,
  counterparty: accountText('null: energy that was shared, or traded over a tie').nullable(),
  energyWh: integer('energy agreed or shared'),
  price: signed('per kWh; rounded where it is the mean of two quotes'),
  amount: signed('value of the energy at that price, without fees'),
});
type Trade = z.output<typeof trade>;

export const tradeMethods = {
  account_trades: method({
    scope: 'read',
    household: true,
    summary: "Lists a household's trades in all markets, newest first.",
    params: z.strictObject({ account: account("the household's account"), ...linesOf }),
    result: paged({ trades: list(trade) }),
    run(view, { account: owner, ...query }) {
      const page = scanLines(view, query, (bytes, at, receipt) => {
        const line = KINDS.some((kind) => isLineOf(bytes, kind, owner)) && readLine(bytes);
        const trades = line ? readTrades(line, { chain: view.chain, at, receipt }) : [];
        return trades.length === 0 ? undefined : { trades, ...at };
      });
      return andThen(page, ({ entries, ...rest }) => ({
        trades: entries.flatMap(({ trades }) => trades),
        ...rest,
      }));
    },
    forHomes(answer, sight, { account: owner }) {
      if (sight.meter(printAccount(owner))) return answer;
      throw refused('the trades of this account');
    },
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
};

interface Source {
  readonly chain: Chain;
  readonly at: LineAt;
  readonly receipt: Receipt;
}

type Part = readonly [side: Side, energyWh: bigint, amount: bigint];

const readInteger = ({ fields }: NamedLine, name: string): bigint => BigInt(fields[name] as bigint);

function readTrades(line: NamedLine, source: Source): Trade[] {
  const market = marketOf(source.chain, String(line.fields.market));
  if (market === undefined) return [];
  const period = readInteger(line, 'period');
  const other = line.fields.counterparty as AccountId | undefined;
  return readParts(line, market, source)
    .filter(([, energyWh]) => energyWh > 0n)
    .map(([side, energyWh, amount]) => ({
      ...source.at,
      kind: line.kind as Trade['kind'],
      market: market.id,
      period,
      start: period * market.periodMs,
      side,
      counterparty: other === undefined ? null : printAccount(other),
      energyWh,
      price: divHalfAway(amount, energyWh),
      amount,
    }));
}

const listSides = (soldWh: bigint, boughtWh: bigint, price: bigint): Part[] => [
  ['sell', soldWh, soldWh * price],
  ['buy', boughtWh, boughtWh * price],
];

function readParts(line: NamedLine, market: MarketConfig, source: Source): Part[] {
  const { kind, fields } = line;
  const read = (name: string): bigint => readInteger(line, name);
  const side = fields.side as Side;
  if (kind === 'trade') return [[side, read('energyWh'), read('energyWh') * read('price')]];
  // A contract of `reputation` or over a tie has an event for each state, of which one is firm.
  if (kind === 'deal') {
    const amount = (read('energyWh') * read('priceSum')) / 2n;
    return fields.state === 'ACTIVE' ? [[side, read('energyWh'), amount]] : [];
  }
  if (kind === 'tie') {
    if (fields.event !== 'sold' && fields.event !== 'bought') return [];
    return [[fields.event === 'sold' ? 'sell' : 'buy', read('energyWh'), read('amount')]];
  }
  // A correction repeats these events, but never changes what was shared.
  if (read('version') > 1n) return [];
  if (kind === 'shared') return listSides(read('soldWh'), read('boughtWh'), read('price'));
  const largerWh = read('tradedWh');
  if (!hasTrait(market.mechanism, 'sharesByMeter') || largerWh === 0n) return [];
  // Without netting a home can sell and buy in one period. The event then has the larger part and
  // the net money (market-metered 4).
  const price = findPoolPrice(market, read('period'), source);
  if (price === 0n) return [[side, largerWh, 0n]];
  const netSoldWh = read('energyMoney') / price;
  const soldWh = side === 'sell' ? largerWh : largerWh + netSoldWh;
  return listSides(soldWh, soldWh - netSoldWh, price);
}

/** All homes of a period get one price, so any settlement of the receipt may give it. */
function findPoolPrice(market: MarketConfig, period: bigint, { chain, receipt }: Source): bigint {
  const prices = new PoolPrices(chain);
  for (const bytes of receipt.lines) {
    if (prices.find(market, period) !== undefined) break;
    const fact = readTradeFact(chain, bytes)?.fact;
    if (fact !== undefined && fact.neighbour === undefined) prices.note(fact);
  }
  const price = prices.find(market, period);
  if (price !== undefined) return price;
  throw new ProtocolError(
    'HISTORY_PRUNED',
    `the chain no longer keeps the price of period ${period}: ask for later trades`,
    { period: String(period) },
  );
}
