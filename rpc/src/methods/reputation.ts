// What a market of reputation shows of a period beyond other markets: board, flags, fees, and the
// bids and contracts of an account.
import { z } from 'zod';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { computeAlias, isAnonymous } from '../../../core/src/anonymity.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { tradingPeriod } from '../../../state/src/boundary/timing.js';
import { contractsOf } from '../../../state/src/markets/reputation/contracts.js';
import { wheelingOf } from '../../../state/src/markets/reputation/network.js';
import { quotesOf, sealsOf, stands } from '../../../state/src/markets/reputation/quotes.js';
import { BIDDINGS, type Contract, PRICES } from '../../../state/src/markets/reputation/tables.js';
import {
  ACCOUNTS,
  CLOSED,
  periodGroup,
  type PeriodKey,
  PERIODS,
} from '../../../state/src/schema.js';
import { supports } from '../../../core/src/rules.js';
import { findSource } from '../../../state/src/sources/lookUp.js';
import type { World } from '../../../state/src/world.js';
import {
  accountText,
  count,
  energySource,
  flag,
  hash,
  integer,
  list,
  next,
  text,
} from './forms.js';
import { compareByPrice } from './anonymous.js';
import {
  createQuotePricer,
  lineFee,
  quotePrices,
  showLossFee,
  showSubsidies,
  subsidies,
} from './gridPrices.js';
import { signedContract } from './leaves/schemas.js';
import { pageFrom } from './page.js';
import type { Leaves } from './read.js';
import type { Sight } from './sight.js';
import { signedView } from './leaves/signed.js';

const quote = z.object({
  account: accountText('the quoting account, or its alias'),
  alias: accountText('anonymous markets: names this quote in `choose`').optional(),
  energyWh: integer('energy still open'),
  price: integer('per kWh'),
  grade: count(
    "percentile from the top of the ranking; 0 before the account's first bidding round",
  ),
  range: count('number of partners allowed in this bidding round'),
  source: energySource.optional(),
  ...quotePrices,
});

export const reputation = z.object({
  board: z
    .object({ buyers: list(quote), sellers: list(quote) })
    .describe('open quotes, best price first'),
  rounds: list(
    z.object({
      biddingRound: count('round number'),
      void: flag('whether the round was void'),
      flags: list(text('ids')).describe('branches near their capacity'),
      fees: list(lineFee),
    }),
  ),
  ...subsidies,
  wheeling: integer("the period's network fee (P_T) per kWh"),
  maxLossFee: integer('highest fee for line losses of any pair, per kWh; absent: none').optional(),
  floor: integer(
    'floor price of the last closed period; returned only for the newest periods',
  ).nullable(),
  cep: integer('equilibrium price; returned only for the newest periods').nullable(),
  cepAlarm: flag('whether `cep` has changed sharply'),
  seals: list(
    z.object({
      biddingRound: count('round to which the bid applies'),
      id: hash('transaction id'),
      hash: hash('hash of the sealed bid'),
      revealed: flag('whether the bid is revealed'),
    }),
  ).describe('sealed bids of the account'),
  contracts: list(signedContract).describe("the account's contracts, in matching order"),
  ...next,
});

export interface PeriodAt {
  readonly world: World;
  readonly leaves: Leaves;
  readonly market: MarketConfig;
  readonly key: PeriodKey;
}

export function reputationView(
  at: PeriodAt,
  { account, cursor }: { readonly account?: AccountId; readonly cursor?: string },
): z.output<typeof reputation> {
  const { world, leaves, market, key } = at;
  const prices = isNewest(at) ? world.get(PRICES, market.id) : undefined;
  const all = contractsOf(world, key);
  const own = all.filter(({ contract }) => account && concerns(leaves, contract, account));
  const { page, ...more } = pageFrom(own, cursor);
  return {
    board: boardView(at),
    ...showSubsidies(at),
    ...showLossFee(at),
    rounds: roundsView(at),
    wheeling: all[0]?.contract.wheeling ?? wheelingOf(world, market, key.period),
    floor: prices?.floor ?? null,
    cep: prices?.cep ?? null,
    cepAlarm: prices?.isAlarm ?? false,
    seals: account === undefined ? [] : sealsView(at, account),
    contracts: page.map((one) => signedView(leaves, one.key.id, one.contract)),
    ...more,
  };
}

/** Later periods that are looked at; of an older one no prices are told. */
const MAX_LOOKS = 1000n;

/** The state has the prices after the newest closed period: they are none of those before it. */
function isNewest({ world, leaves, market, key }: PeriodAt): boolean {
  const open = tradingPeriod(market, leaves.timeMs as ChainMs);
  if (open - key.period > MAX_LOOKS) return false;
  for (let period = key.period + 1n; period <= open; period++) {
    const later = { market: market.id, period: period as PeriodIndex };
    const record = world.get(CLOSED, later) ?? world.get(PERIODS, later);
    const isClosed = record?.status === 'cleared' || record?.status === 'settled';
    if (isClosed && record.sealed > 0) return false;
  }
  return true;
}

const sealsView = ({ world, market, key }: PeriodAt, account: AccountId) =>
  sealsOf(world, market, { ...key, account }).map(({ key: { biddingRound }, seal }) => {
    const { id, hash: commitment, revealed } = seal;
    return { biddingRound, id, hash: commitment, revealed };
  });

/** The grid company signs every contract, and the regulator ends its dispute. */
const concerns = (
  { read, chain }: Leaves,
  { seller, buyer }: Contract,
  account: AccountId,
): boolean =>
  [seller, buyer, chain.system.grid].some((party) => equalBytes(party, account)) ||
  read(ACCOUNTS, account)?.role === 'regulator';

function boardView(at: PeriodAt) {
  const entries = quotesOf(at.world, at.key).filter((entry) => stands(entry.quote));
  const showPrices = createQuotePricer(at);
  const hasSources = supports(at.leaves.chain.version, 'source');
  const inPeriod = { world: at.world, market: at.market, period: at.key.period };
  const hasAliases = isAnonymous(at.leaves.chain, at.market.id);
  const side = (name: 'sell' | 'buy') =>
    entries
      .filter((entry) => entry.quote.side === name)
      .sort((a, b) => (a.quote.price < b.quote.price === (name === 'sell') ? -1 : 1))
      .slice(0, RPC_PAGE)
      .map((entry) => {
        const { restWh: energyWh, price, grade, range } = entry.quote;
        const account = printAccount(entry.key.account);
        const source = name === 'sell' &&
          hasSources && { source: findSource(inPeriod, entry.key.account) };
        const alias = hasAliases && { alias: printAccount(computeAlias(entry.quote.id)) };
        return {
          account,
          energyWh,
          price,
          grade,
          range,
          ...alias,
          ...source,
          ...showPrices(entry),
        };
      });
  return { buyers: side('buy'), sellers: side('sell') };
}

type Board = z.output<typeof reputation>['board'];

/** A neighbour's quote stands under its alias, so that it can still be chosen. */
export function aliasBoard(board: Board, market: string, sight: Sight): Board {
  const rename = (quotes: Board['sellers']) =>
    quotes
      .map((one) =>
        sight.trader(market, one.account) ? one : { ...one, account: one.alias ?? '' },
      )
      .sort((a, b) => compareByPrice(a, b) || ((a.alias ?? '') < (b.alias ?? '') ? -1 : 1));
  return { buyers: rename(board.buyers).reverse(), sellers: rename(board.sellers) };
}

function roundsView({ world, leaves, market, key }: PeriodAt) {
  const names = leaves.chain.grids.get(market.id)?.lines.map(({ id }) => id) ?? [];
  return world.entries(BIDDINGS, periodGroup(key)).map(({ key: at, value }) => ({
    biddingRound: at.biddingRound,
    void: value.void,
    flags: value.flagged.map((line) => names[line] ?? ''),
    fees: value.fees.flatMap((fee, line) => (fee > 0n ? [{ line: names[line] ?? '', fee }] : [])),
  }));
}
