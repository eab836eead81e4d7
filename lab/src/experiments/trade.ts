// The homes of a demo trade on a chain in this process, on a clock of its own: the agents and the
// rules that ship, and nothing that depends on the machine.
import { setImmediate } from 'node:timers/promises';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { type MarketConfig, pricedAt } from '../../../core/src/markets.js';
import { present } from '../../../core/src/assert.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import { fetchPeriod, type PeriodNews } from '../../../client/src/agent/news.js';
import { Outbox, type OutboxCounts, type Parcel } from '../../../client/src/agent/outbox.js';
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
import { type FaultPlan, Faults } from './faults.js';
import { parseTerms } from '../../../client/src/agent/terms.js';

export interface Trial
  extends FaultPlan,
    Pick<HomesOptions, 'taste' | 'forecast' | 'wrapForecast' | 'strategyOf' | 'tell'> {
  readonly market: MarketSetting;
  /** In periods of the market. */
  readonly profiles: Profiles;
  /** Of every home, as terms.json has them. */
  readonly terms?: object | undefined;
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
/** A substitute that no reading has corrected after so many periods was right. */
const CORRECTION_PERIODS = 8;

/**
 * Nobody verifies this chain, so it needs its state tree only to store settled periods compactly.
 * A state of up to so many home-periods does without, which is faster and changes no result.
 */
const MAX_UNPACKED_HOME_PERIODS = 60_000;

const nameOf = (event: AgentEvent): string =>
  event.what === 'quiet' ? `quiet: ${event.why}` : event.what;

/** Throws GENESIS for parameters that no chain takes. */
export async function trade(trial: Trial): Promise<Traded> {
  const street = new Street(trial);
  while (!street.isSettled) await street.advance();
  return street.result;
}

class Street {
  readonly #trial: Trial;
  readonly #founded: Founded;
  readonly #market: MarketConfig;
  readonly #chain: LoneChain;
  readonly #faults: Faults;
  readonly #outbox: Outbox;
  readonly #homes: Homes;
  readonly #grid: GridProgram;
  readonly #findNextMs: (afterMs: number) => number;
  readonly #events: Record<string, number> = {};
  readonly #periods: SettledPeriod[] = [];
  readonly #everSuspended = new Set<Wallet>();
  /** What homes have sent while they could not reach the centre. */
  readonly #held: Parcel[] = [];
  /** Indexes of periods with a substitute, which a later reading will correct. */
  readonly #estimated = new Set<number>();
  #nowMs: number;

  constructor(trial: Trial) {
    const { profiles, taste } = trial;
    const founded = found(profiles, trial.market, taste.seed);
    const { genesis } = founded;
    const market = present(genesis.markets[0], 'a market');
    const keptPeriods = Math.min(profiles.periods, Number(keepMs(market) / market.periodMs));
    const skipsRoots = profiles.homes.length * keptPeriods <= MAX_UNPACKED_HOME_PERIODS;
    const chain = new LoneChain(genesis, { skipsRoots });
    const faults = new Faults({ ...trial, periodMs: Number(market.periodMs), seed: taste.seed });
    this.#trial = trial;
    this.#founded = founded;
    this.#market = market;
    this.#chain = chain;
    this.#faults = faults;
    this.#nowMs = Number(genesis.chainStartMs);
    this.#findNextMs = momentsOf(market);
    this.#outbox = new Outbox({
      now: () => this.#nowMs,
      submit: async (all) => all.map((bytes) => chain.submit(bytes, this.#nowMs + 1)),
    });
    const wallets = new Map(founded.homes.map((one) => [one.account, one]));
    const terms = parseTerms(trial.terms ?? {}, genesis.priceDecimals);
    this.#homes = new Homes({
      ...trial,
      genesis,
      market,
      wallets: founded.homes,
      hasFixedTerms: true,
      termsOf: () => terms,
      keepOf: () => new MemoryKeep(),
      standingOf: (account) => standingIn(chain, present(wallets.get(account), 'a home')),
      wrapForecast: (forecast, home) =>
        faults.inflateForecast(trial.wrapForecast?.(forecast, home) ?? forecast, home),
      send: (parcel, home) => this.#send(parcel, home),
      tell: (event, home) => {
        this.#events[nameOf(event)] = (this.#events[nameOf(event)] ?? 0) + 1;
        faults.noteEvent(event, home);
        trial.tell?.(event, home);
      },
    });
    this.#grid = new GridProgram({
      market,
      wallet: founded.grid,
      send: (parcel) => this.#outbox.add(parcel),
    });
  }

  get isSettled(): boolean {
    return this.#periods.length >= this.#trial.profiles.periods;
  }

  get result(): Traded {
    const world = this.#chain.world();
    return {
      market: this.#market,
      priceDecimals: this.#founded.genesis.priceDecimals,
      homes: this.#homes,
      periods: this.#periods,
      suspended: this.#everSuspended.size,
      credits: this.#founded.homes.map(
        ({ id }) => present(world.get(ACCOUNTS, id), 'a home').credit,
      ),
      counts: this.#outbox.counts,
      events: this.#events,
    };
  }

  /** Makes a block, lets the homes answer it, and moves the clock to the next event. */
  async advance(): Promise<void> {
    const [chain, homes, outbox] = [this.#chain, this.#homes, this.#outbox];
    const nowMs = ++this.#nowMs;
    const outage = this.#faults.findOutage(nowMs);
    const nextMs = Math.min(this.#findNextMs(nowMs), this.#faults.findRecoveryMs(nowMs));
    if (outage === 'off') {
      homes.turn(nowMs);
      this.#nowMs = nextMs;
      return;
    }
    if (outage === undefined) for (const parcel of this.#held.splice(0)) outbox.add(parcel);
    for (const id of chain.block(nowMs)) outbox.onFinal(id);
    homes.turn(nowMs);
    for (const period of homes.watched(nowMs)) {
      const news = await this.#fetchNews(period);
      homes.see(news, nowMs);
      this.#grid.see(news);
    }
    await outbox.flush(nowMs + 1);
    if (hasTrait(this.#market.mechanism, 'negotiatesContracts'))
      review(chain, this.#founded, nowMs);
    this.#nowMs = chain.hasPending ? nowMs + BLOCK_MS : nextMs;
    await this.#collect();
  }

  #send(parcel: Parcel, home: string): void {
    if (this.#faults.isDropped(parcel, home)) return;
    const isCutOff =
      this.#faults.findOutage(this.#nowMs) !== undefined && home !== this.#founded.homes[0]?.name;
    if (isCutOff) this.#held.push(parcel);
    else this.#outbox.add(parcel);
  }

  #fetchNews(period: bigint): Promise<PeriodNews> {
    const { id: market, mechanism } = this.#market;
    const account = hasTrait(mechanism, 'signsContracts') ? this.#grid.account : undefined;
    return fetchPeriod(this.#chain.client, { market, period, account });
  }

  /** Records the next period once it is settled, and reads earlier estimates again. */
  async #collect(): Promise<void> {
    const [chain, { id: market, periodMs }, { homes }] = [this.#chain, this.#market, this.#founded];
    const first = BigInt(this.#trial.profiles.startMs) / periodMs;
    const next = this.#periods.length;
    const world = chain.world();
    if (!world.get(CLOSED, { market, period: (first + BigInt(next)) as PeriodIndex })) return;
    for (const one of homes) if (standingIn(chain, one)?.barred) this.#everSuspended.add(one);
    for (const index of this.#estimated.add(next)) {
      const period = (first + BigInt(index)) as PeriodIndex;
      const findLine = ({ id: account }: Wallet): Settlement | undefined =>
        world.get(SETTLEMENTS, { market, period, account });
      const lines = homes.flatMap((one) => findLine(one) ?? []);
      const bills = billsOf(chain, this.#founded, period);
      this.#periods[index] = { news: await this.#fetchNews(period), bills, lines };
      this.#homes.settle(period, findLine);
      const mayChange = bills.some(({ isGuess }) => isGuess) && next - index < CORRECTION_PERIODS;
      if (!mayChange) this.#estimated.delete(index);
    }
    this.#trial.onSettled?.(this.#periods.length);
    // A demo goes on serving its pages meanwhile.
    await setImmediate();
  }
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
