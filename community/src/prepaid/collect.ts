// What a span of days came to for every home of a community: the difference of two lines with its
// running totals (settlement 9), in each market that it was in. The same lines that its own
// statement proves.
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { Caller } from '../../../bills/src/statement/build.js';
import { added, edgesOf } from '../../../bills/src/statement/compose.js';
import { printCorrection } from '../../../bills/src/statement/corrections.js';
import { figureTexts, type Sum } from '../../../bills/src/statement/figures.js';
import type { Community, CorrectionRow } from '../../../bills/src/statement/form.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { type Parts, printShared, splitFigures } from '../../../bills/src/statement/parts.js';
import { rowsOf, type Span } from '../../../bills/src/statement/span.js';
import {
  addExcess,
  computeGridEnergy,
  type Directions,
  type Excess,
  NO_EXCESS,
  subtractExcess,
} from '../../../core/src/excess.js';
import { largest } from '../../../core/src/amount.js';
import { compareMeterNumbers } from '../../../core/src/meterNumber.js';
import { supports } from '../../../core/src/rules.js';
import {
  addSharedAmounts,
  mapSharedFields,
  NOTHING_SHARED,
  type SharedAmounts,
} from '../../../core/src/shared.js';
import { hasTraded, mapTieFields, type TieSum } from '../../../core/src/tieTotals.js';
import { DAY_MS } from '../../../core/src/time.js';
import { amountsBy, backOf } from '../../../core/src/totals.js';
import { accountsOf, nameOfHome } from '../../../operator/src/connection/allPages.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import type { MeterBook } from '../members/meterBook.js';
import { gapsOf, type Quality, qualityOf } from '../meterChecks/gaps.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { explainExpired } from '../register/history.js';

export interface InMarket {
  readonly market: string;
  readonly sum: Sum;
  /** Of the lines before and after, for `event_proof`; null: nothing was settled before. */
  readonly places: readonly (string | null)[];
  /** The parts of `sum` that went over ties. */
  readonly ties: readonly TieSum[];
  /** The part of `sum` that went through residual sharing; undefined: it never took part. */
  readonly shared?: SharedAmounts | undefined;
  /** Of `sum` over the meter (settlement 12.8); absent: none. */
  readonly excess?: Excess;
}

export interface Member {
  readonly account: string;
  readonly name: string;
  /** From the member register; empty where it has none. */
  readonly address: string;
  /** Of the meter that it has now, or had last. */
  readonly number: string;
  /** What it owes now. */
  readonly arrears: bigint;
  /** Of those of its periods that the node still has. */
  readonly quality: Quality;
  readonly markets: readonly InMarket[];
  readonly sum: Sum;
  /** Of `sum` over the meter (settlement 12.8); absent: none. */
  readonly excess?: Excess | undefined;
  /** `sum` by contract, shared and grid, where its statement has them too. */
  readonly parts?: Parts | undefined;
  /** The corrections of long gaps that `sum` includes. */
  readonly corrections?: readonly CorrectionRow[];
}

export interface Books {
  readonly community: Community;
  readonly span: Span;
  /** Nothing changes in them any more: what is corrected from now on is in the next span. */
  readonly isClosed: boolean;
  /** For whom something was settled, by meter number. */
  readonly members: readonly Member[];
  /** The chain's ends of ties, with their balances of today. */
  readonly ties: ResultOf<'tie_list'>['ties'];
}

export interface BooksWish {
  readonly parameters: Parameters;
  readonly span: Span;
  /** Names and printed numbers from the register. */
  readonly book?: MeterBook;
  /** Books without a member are no error. */
  readonly allowsNone?: boolean;
  readonly onProgress?: (done: number, of: number) => void;
}

type Totals = ResultOf<'account_totals'>;
type Line = Totals['lines'][number] | undefined;

export function sumBetween(older: Line, newer: Line): Sum {
  const grown = (name: Exclude<keyof NonNullable<Line>, 'ties' | 'shared'>): bigint =>
    BigInt(newer?.[name] ?? 0) - BigInt(older?.[name] ?? 0);
  return { ...amountsBy((name) => grown(name) - grown(backOf(name))), periods: grown('periods') };
}

function listTieSums(market: string, older: Line, newer: Line): readonly TieSum[] {
  const sums = (newer?.ties ?? []).map((now) => {
    const before = older?.ties?.find(({ tie }) => tie === now.tie);
    const amounts = mapTieFields((name) => BigInt(now[name]) - BigInt(before?.[name] ?? 0));
    return { market, tie: now.tie, ...amounts };
  });
  return sums.filter(hasTraded);
}

function sumShared(older: Line, newer: Line): SharedAmounts | undefined {
  const now = newer?.shared;
  return now && mapSharedFields((name) => BigInt(now[name]) - BigInt(older?.shared?.[name] ?? 0));
}

const sumExcess = (markets: readonly InMarket[]): Excess =>
  markets.flatMap(({ excess }) => excess ?? []).reduce(addExcess, NO_EXCESS);

function splitMarkets(markets: readonly InMarket[], community: Community): Parts | undefined {
  const each = markets.flatMap(({ shared }) => shared ?? []);
  if (each.length < markets.length) return undefined;
  const decimals = Number(community.moneyDecimals);
  const shared = { ...each.reduce(addSharedAmounts, NOTHING_SHARED), ...sumExcess(markets) };
  return splitFigures(
    { community },
    figureTexts(added(markets.map(({ sum }) => sum)), decimals),
    printShared(shared, decimals),
  );
}

/** Before rules version 7, this is negative if the household traded more than flowed. */
export const computeGridWh = ({ sum, excess }: Pick<Member, 'sum' | 'excess'>): Directions =>
  computeGridEnergy({ ...sum, ...excess });

export const listMemberTies = ({ markets }: Pick<Member, 'markets'>): readonly TieSum[] =>
  markets.flatMap(({ ties }) => ties);

/** In each of its markets. */
async function totalsOf(node: Caller, account: string, at: string[], anyMarket: string) {
  const first = await node.call('account_totals', { account, at, market: anyMarket });
  if (BigInt(at[0] ?? 0) < BigInt(first.since ?? 0))
    throw new ExplainedError('NOT_SUPPORTED', explain('errors.prepaid.totalsBeginLater'));
  const all: Totals[] = [];
  for (const market of first.markets)
    all.push(
      market === anyMarket ? first : await node.call('account_totals', { account, at, market }),
    );
  return all;
}

/** Throws NOT_FOUND where nothing was settled, NOT_SUPPORTED, and what the node refuses. */
export async function collectBooks(node: Caller, wish: BooksWish): Promise<Books> {
  const { parameters, span, book, onProgress } = wish;
  const version = Number(parameters.version);
  if (!supports(version, 'keepsTotals'))
    throw new ExplainedError('NOT_SUPPORTED', explain('errors.prepaid.noTotals'));
  const { community } = toldBy(parameters);
  const edges = edgesOf(rowsOf(span), community);
  const [fromMs, toMs] = [largest(edges[0] ?? 0n, 0n), largest(edges.at(-1) ?? 0n, 0n)];
  const tipMs = BigInt((await node.call('node_status', {})).time ?? 0);
  const homes = (await accountsOf(node)).filter(({ role }) => role === 'prosumer');
  const members: Member[] = [];
  const [closed, inUse] = [new Set<string>(), new Set<string>()];
  for (const [done, home] of homes.entries()) {
    const { account } = home;
    onProgress?.(done, homes.length);
    const at = [String(fromMs), String(toMs)];
    const markets: InMarket[] = [];
    const found = await totalsOf(node, account, at, parameters.markets[0]?.id ?? '').catch(
      (error: unknown) => explainExpired(node, span.zone, error),
    );
    for (const { market, lines } of found) {
      const [older, newer] = lines;
      if (older?.place === newer?.place) continue;
      const places = lines.map((line) => line?.place ?? null);
      const ties = listTieSums(market, older, newer);
      const shared = sumShared(older, newer);
      const excess = subtractExcess(newer?.shared, older?.shared);
      markets.push({ market, sum: sumBetween(older, newer), places, ties, shared, excess });
      if (newer?.closed === true) closed.add(market);
    }
    if (markets.length === 0) continue;
    const { meter, arrears } = await node.call('account_get', { account });
    inUse.add(meter?.market ?? '');
    const times = { from: String(fromMs), to: String(toMs) };
    members.push({
      quality: qualityOf(await gapsOf({ client: node, page: { account } }, times)),
      ...{ account, name: book?.findName(account) || nameOfHome(home) },
      address: book?.findAddress(account) ?? '',
      number: book?.printNumber(meter?.number ?? '') ?? meter?.number ?? '',
      ...{ arrears: BigInt(arrears ?? 0), markets, sum: added(markets.map(({ sum }) => sum)) },
      excess: sumExcess(markets),
      parts: splitMarkets(markets, community),
      corrections: found
        .flatMap(({ corrections = [] }) => corrections)
        .map((one) => printCorrection(one, { community, span })),
    });
  }
  if (members.length === 0 && wish.allowsNone !== true)
    throw new ExplainedError(
      'NOT_FOUND',
      explain('errors.prepaid.nothingSettled', { from: span.from, to: span.to }),
    );
  members.sort((a, b) => compareMeterNumbers(a.number, b.number));
  // The last line of who has left is never closed: those of the others tell. Of a market that all
  // have left, the time does.
  const isOver = ({ market }: InMarket): boolean =>
    closed.has(market) || (!inUse.has(market) && tipMs > toMs + BigInt(DAY_MS));
  const isClosed = members.every(({ markets }) => markets.every(isOver));
  const ties = supports(version, 'tie') ? (await node.call('tie_list', {})).ties : [];
  return { community, span, isClosed, members, ties };
}
