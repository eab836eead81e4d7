// The homes of a demo trade on a chain in this process, on a clock of its own: the agents and the
// rules that ship, and nothing that depends on the machine.
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { type MarketConfig, pricedAt } from '../../../core/src/markets.js';
import { present } from '../../../core/src/assert.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import { fetchPeriod, type PeriodNews } from '../../../client/src/agent/news.js';
import { Outbox, type OutboxCounts } from '../../../client/src/agent/outbox.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import { type Billed, billedIn } from '../../../client/src/trading/bill.js';
import { GridProgram } from '../../../operator/src/grid/program.js';
import { keepMs, tradingPeriod } from '../../../state/src/boundary/timing.js';
import { LISTINGS } from '../../../state/src/markets/bilateral/tables.js';
import { extractSourcing } from '../../../client/src/agent/chain.js';
import { readSourcing } from '../../../rpc/src/methods/leaves/account.js';
import { ACCOUNTS, CLOSED, SETTLEMENTS, type Settlement } from '../../../state/src/schema.js';
import { readerOf } from '../../../state/src/world.js';
import { Homes, type HomesOptions, type Standing } from '../demo/homes.js';
import type { Profiles } from '../demo/profiles.js';
import { LoneChain } from './chain.js';
import { found, type Founded, type MarketSetting } from './founding.js';
import { momentsOf } from './moments.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

export interface Trial
  extends Pick<HomesOptions, 'taste' | 'forecast' | 'wrapForecast' | 'strategyOf' | 'tell'> {
  readonly market: MarketSetting;
  /** In periods of the market. */
  readonly profiles: Profiles;
  /** So many periods are settled. */
  readonly onSettled?: ((periods: number) => void) | undefined;
}

export interface SettledPeriod {
  readonly news: PeriodNews;
  /** In the order of the profiles. */
  readonly bills: readonly Billed[];
  readonly lines: readonly Settlement[];
}

export interface Traded {
  readonly market: MarketConfig;
  readonly priceDecimals: number;
  readonly homes: Homes;
  readonly periods: readonly SettledPeriod[];
  /** The number of homes that were suspended at any time. */
  readonly suspended: number;
  /** Each home's credit at the end, in the order of the profiles. */
  readonly credits: readonly number[];
  readonly counts: OutboxCounts;
  /** How often the homes told of what. */
  readonly events: Readonly<Record<string, number>>;
}

/** Chain ms from a transaction to its block. */
const BLOCK_MS = 100;

/**
 * Nobody verifies this chain, so it needs its state tree only to store settled periods compactly.
 * A state of up to so many home-periods does without, which is faster and changes no result.
 */
const MAX_UNPACKED_HOME_PERIODS = 60_000;

const nameOf = (event: AgentEvent): string =>
  event.what === 'quiet' ? `quiet: ${event.why}` : event.what;

/** Throws GENESIS for parameters that no chain takes. */
export async function trade(trial: Trial): Promise<Traded> {
  const { profiles, taste } = trial;
  const founded = found(profiles, trial.market, taste.seed);
  const { genesis } = founded;
  const market = present(genesis.markets[0], 'a market');
  const keptPeriods = Math.min(profiles.periods, Number(keepMs(market) / market.periodMs));
  const skipsRoots = profiles.homes.length * keptPeriods <= MAX_UNPACKED_HOME_PERIODS;
  const chain = new LoneChain(genesis, { skipsRoots });
  let nowMs = Number(genesis.chainStartMs);
  const outbox = new Outbox({
    now: () => nowMs,
    submit: async (all) => all.map((bytes) => chain.submit(bytes, nowMs + 1)),
  });
  const events: Record<string, number> = {};
  const wallets = new Map(founded.homes.map((one) => [one.account, one]));
  const homes = new Homes({
    ...{ ...trial, genesis, market, wallets: founded.homes },
    hasFixedTerms: true,
    keepOf: () => new MemoryKeep(),
    standingOf: (account) => standingIn(chain, present(wallets.get(account), 'a home')),
    send: (parcel) => outbox.add(parcel),
    tell(event, home) {
      events[nameOf(event)] = (events[nameOf(event)] ?? 0) + 1;
      trial.tell?.(event, home);
    },
  });
  const grid = new GridProgram({
    market,
    wallet: founded.grid,
    send: (parcel) => outbox.add(parcel),
  });
  const account = hasTrait(market.mechanism, 'signsContracts') ? grid.account : undefined;
  const look = (period: bigint) =>
    fetchPeriod(chain.client, { market: market.id, period, account });
  const [periods, first] = [[] as SettledPeriod[], BigInt(profiles.startMs) / market.periodMs];
  const everSuspended = new Set<Wallet>();
  const nextAfter = momentsOf(market);
  while (periods.length < profiles.periods) {
    const final = chain.block(nowMs + 1);
    nowMs += 1;
    for (const id of final) outbox.onFinal(id);
    homes.turn(nowMs);
    for (const period of homes.watched(nowMs)) {
      const news = await look(period);
      homes.see(news, nowMs);
      grid.see(news);
    }
    await outbox.flush(nowMs + 1);
    if (hasTrait(market.mechanism, 'negotiatesContracts')) review(chain, founded, nowMs);
    nowMs = chain.hasPending ? nowMs + BLOCK_MS : nextAfter(nowMs);
    const period = (first + BigInt(periods.length)) as PeriodIndex;
    if (chain.world().get(CLOSED, { market: market.id, period }) === undefined) continue;
    const world = chain.world();
    const findLine = ({ id }: Wallet): Settlement | undefined =>
      world.get(SETTLEMENTS, { market: market.id, period, account: id });
    const lines = founded.homes.flatMap((one) => findLine(one) ?? []);
    for (const one of founded.homes) if (standingIn(chain, one)?.barred) everSuspended.add(one);
    const bills = billsOf(chain, founded, period);
    periods.push({ news: await look(period), bills, lines });
    homes.settle(period, findLine);
    trial.onSettled?.(periods.length);
  }
  const credits = founded.homes.map(
    ({ id }) => present(chain.world().get(ACCOUNTS, id), 'a home').credit,
  );
  const [{ priceDecimals }, { counts }, suspended] = [genesis, outbox, everSuspended.size];
  return { market, priceDecimals, homes, periods, suspended, credits, counts, events };
}

function standingIn(chain: LoneChain, { id }: Wallet): Standing | undefined {
  const world = chain.world();
  const account = world.get(ACCOUNTS, id);
  const sourcing = extractSourcing(
    readSourcing({ read: readerOf(world), chain: chain.chain }, id, account),
  );
  const barred = account?.status === 'suspended' ? 'suspended' : undefined;
  return account && { credit: account.credit, barred, sourcing };
}

function billsOf(chain: LoneChain, { genesis, homes }: Founded, period: bigint): Billed[] {
  const usual = present(genesis.markets[0], 'a market');
  const market = pricedAt(usual, period * usual.periodMs);
  const read = readerOf(chain.world());
  return homes.map(({ id: account }) =>
    present(
      billedIn({ read, chain: chain.chain }, market, { period, account }),
      'every meter is settled',
    ),
  );
}

const BALLOT_MS = 3_600_000n;

/** The committee of a bilateral market is one validator here, who finds nothing wrong. */
function review(chain: LoneChain, { validator, genesis }: Founded, nowMs: number): void {
  const window = { from: BigInt(nowMs), until: BigInt(nowMs) + BALLOT_MS };
  const usual = present(genesis.markets[0], 'a market');
  // Ballots are taken for the period whose listings closed last, and homes list for the next one.
  const closed = tradingPeriod(usual, BigInt(nowMs) as ChainMs);
  const listings = [closed, closed + 1n].flatMap((period) =>
    chain.world().entries(LISTINGS, String(period * usual.periodMs)),
  );
  for (const { key, value } of listings) {
    const { market, period, state, ballots } = value;
    if (state !== 'LISTED' || ballots.length > 0) continue;
    const vote = { phase: 'A', contract: key.id, bits: 1, readings: undefined } as const;
    const body = { market, period, ...vote };
    chain.submit(validator.sign({ kind: 'ballot', body, name: '' }, window).bytes, nowMs + 1);
  }
}
