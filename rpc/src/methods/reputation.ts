// What a market of reputation shows of a period beyond other markets: board, flags, fees, and the
// bids and contracts of an account.
import { z } from 'zod';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { tradingPeriod } from '../../../state/src/boundary/timing.js';
import { contractsOf } from '../../../state/src/markets/reputation/contracts.js';
import { wheelingOf } from '../../../state/src/markets/reputation/network.js';
import {
  type QuoteEntry,
  quotesOf,
  sealsOf,
  stands,
} from '../../../state/src/markets/reputation/quotes.js';
import { BIDDINGS, type Contract, PRICES } from '../../../state/src/markets/reputation/tables.js';
import {
  ACCOUNTS,
  CLOSED,
  periodGroup,
  type PeriodKey,
  PERIODS,
} from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { accountText, count, flag, hash, integer, list, next, text } from './forms.js';
import { signedContract } from './leaves/schemas.js';
import { pageFrom } from './page.js';
import type { Leaves } from './read.js';
import { signedView } from './leaves/signed.js';

const quote = z.object({
  account: accountText('whose quote it is'),
  energyWh: integer('what still stands of it'),
  price: integer('per kWh'),
  grade: count('percent from the top of the ranking; 0 before its first board'),
  range: count('partners that it may have in this bidding round'),
});

export const reputation = z.object({
  board: z
    .object({ buyers: list(quote), sellers: list(quote) })
    .describe('standing quotes, best price first'),
  rounds: list(
    z.object({
      biddingRound: count('its number'),
      void: flag('whether it was void'),
      flags: list(text('ids')).describe('lines near their capacity'),
      fees: list(z.object({ line: text('id of the line'), fee: integer('per kWh pushed') })),
    }),
  ),
  wheeling: integer('P_T per kWh of the period'),
  floor: integer('of the last closed period, told of the newest periods alone').nullable(),
  cep: integer('equilibrium price; likewise').nullable(),
  cepAlarm: flag('whether `cep` has moved far'),
  seals: list(
    z.object({
      biddingRound: count('in which it counts'),
      id: hash('id of its transaction'),
      hash: hash('its commitment'),
      revealed: flag('whether it is opened'),
    }),
  ).describe('sealed bids of the account'),
  contracts: list(signedContract).describe('of the account, in the order of matching'),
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
    board: boardView(quotesOf(world, key).filter((entry) => stands(entry.quote))),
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

function boardView(entries: readonly QuoteEntry[]) {
  const side = (name: 'sell' | 'buy') =>
    entries
      .filter((entry) => entry.quote.side === name)
      .sort((a, b) => (a.quote.price < b.quote.price === (name === 'sell') ? -1 : 1))
      .slice(0, RPC_PAGE)
      .map(({ key, quote: { restWh, price, grade, range } }) => ({
        ...{ account: printAccount(key.account), energyWh: restWh, price, grade, range },
      }));
  return { buyers: side('buy'), sellers: side('sell') };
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
