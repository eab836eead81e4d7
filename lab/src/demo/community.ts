// Homes that trade on a network that is up: their agents, their meters, the grid company where it
// signs, and one watch on the chain for all of them. Who decides how long, and what is shown of it:
// run.ts (a day of the demo), live.ts (until somebody stops it).
import { appendFileSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import { RPC_MAX_BATCH } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { type ChainClock, chainClock } from '../../../client/src/agent/clock.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import { ownForecast } from '../../../client/src/agent/forecast.js';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import { Outbox, type Parcel } from '../../../client/src/agent/outbox.js';
import { Pace } from '../../../client/src/agent/pace.js';
import { sentenceOf } from '../../../client/src/agent/sentences.js';
import { type Wallet, walletOf } from '../../../client/src/agent/wallet.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import { GridProgram, type GridProgramOptions } from '../../../operator/src/grid/program.js';
import { type Clock, systemClock } from '../../../rpc/src/client/clock.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { NodeEndpoint } from '../network/client.js';
import { gridSecret } from '../network/files.js';
import { MARKET_ID } from '../network/genesis.js';
import type { Network } from '../network/network.js';
import { FeederWatch } from './feederWatch.js';
import { describeForesight } from './foresight.js';
import { NewBlocks } from './newBlocks.js';
import { type Cast, Homes, type Standing } from './homes.js';
import { introductions } from './introduce.js';
import { Keepers } from './keepers.js';
import { BidRecord } from './lostBids.js';
import { Notes } from './notes.js';
import { NodePool } from './pool.js';
import type { Profiles } from './profiles.js';
import { dayTime } from './show.js';
import { Signers } from './signers.js';
import { Standings } from './standings.js';
import { TieWatch } from './tieWatch.js';
import { Verifiers } from './verifiers.js';
import { type BlockNews, Watch } from './watch.js';
import { hasTrait, hasPool } from '../../../core/src/mechanismTraits.js';
import { linesOf } from './collect.js';
import { ProtocolError } from '../../../core/src/errors.js';

export interface CommunityOptions {
  readonly network: Network;
  readonly endpoints: readonly NodeEndpoint[];
  /** A stepped clock gives the homes their turns; otherwise the caller does, with `run`. */
  readonly clock?: Clock | undefined;
  readonly profiles: Profiles;
  readonly seed: number;
  /** Foresight: homes know their profiles to within this error. undefined: they forecast. */
  readonly forecastError: number | undefined;
  /** So many homes promise more than they keep. */
  readonly unreliable?: number | undefined;
  /** The home whose profile is that of a meter that is connected the wrong way round. */
  readonly reversed?: string | undefined;
  readonly cast?: Cast | undefined;
  /** The market has ties, or will get them: its homes offer there what they have left. */
  readonly hasTies?: boolean | undefined;
  /** The homes check every period at once, instead of every few. */
  readonly isWatchful?: boolean | undefined;
  /** Wall ms that an empty block took before the start. */
  readonly finalityMs: number | undefined;
  readonly say: (text: string) => void;
  readonly onBlock?: (block: BlockNews) => void;
  /** What the final state shows of a period that somebody watches. */
  readonly onNews: (news: PeriodNews) => void;
}

/** Wall ms between two looks at what is to be sent. */
const TURN_MS = 50;
/** A node that tells of no block is asked all the same so often, wall ms. */
const SILENCE_MS = 1000;
/** Wall ms between two looks at periods that do not hurry. */
const LOOK_BACK_MS = 500;

/** For each home. */
const KEPT_WAITS = 100;
const MAX_LOG_BYTES = 10 << 20;
/** On a stepped clock: chain ms until the next turn if no node has answered. */
const RETRY_MS = 100;
/** On a stepped clock: turns in a period in which the DSO checks its feeder. */
const FEEDER_TURNS = 15;

const { monotonicMs: monotonic } = systemClock;

const createOutbox = (
  { pool, bids }: Pick<Community, 'pool' | 'bids'>,
  now: () => number,
  isStepped: boolean,
): Outbox =>
  new Outbox({
    submit: (bytes) => pool.submit(bytes),
    now,
    stopwatch: monotonic,
    ...bids.outboxHooks,
    ...(isStepped && { batchSize: RPC_MAX_BATCH }),
  });

/** Periods between two checks of a demo's homes. Each check covers all periods since the last. */
const CHECK_STRIDE = 12;

function openSigners(
  { network: { genesis, dir }, say, isWatchful }: CommunityOptions,
  { clock, pool, outbox }: Pick<Community, 'clock' | 'pool' | 'outbox'>,
  verify: VerifySignature,
): Signers | undefined {
  if (genesis.consensus.checkpointMinutes === 0) return undefined;
  const [send, stride] = [(parcel: Parcel) => outbox.add(parcel), isWatchful ? 1 : CHECK_STRIDE];
  return new Signers({ genesis, dir, clock, pool, verify, say, send, stride });
}

/** A cast with a forecast of its own says itself what its homes know. */
function announceForesight({ forecastError, cast, say }: CommunityOptions): void {
  if (forecastError !== undefined && !cast?.wrapForecast) say(describeForesight(forecastError));
}

/** A paper may have further homes, which trade in another market. */
const listOwnHomes = ({ network, profiles }: CommunityOptions): Network['homes'] =>
  network.homes.slice(0, profiles.homes.length);

export class Community {
  readonly clock: ChainClock;
  readonly market: MarketConfig;
  readonly pool: NodePool;
  readonly outbox: Outbox;
  readonly bids = new BidRecord();
  readonly homes: Homes;
  readonly watch: Watch;
  readonly wallets: readonly Wallet[];
  /** What each home tells its owner, for a page. */
  readonly keepers: Keepers;
  /** Where contracts are signed. */
  readonly grid: GridProgram | undefined;
  /** Where the network was given one. */
  readonly feeder: FeederWatch | undefined;
  /** Where households countersign. */
  readonly signers: Signers | undefined;
  afterTurn: (() => Promise<void>) | undefined;
  readonly #log: string;
  readonly #notes: Notes;
  readonly #pace: Pace | undefined;
  readonly #verifiers: Verifiers;
  readonly #standings: Standings;
  readonly #ties: TieWatch | undefined;
  /** Whether standings are requested in every period. */
  readonly #isWatched: boolean;
  readonly #newBlocks: NewBlocks | undefined;
  readonly #detach: (() => void) | undefined;
  readonly #onNews: (news: PeriodNews) => void;
  /** When periods that do not hurry are looked at again, monotonic ms. */
  #backAt = 0;
  /** The newest period whose settlement the homes have seen. */
  #shownPeriod: bigint | undefined;
  /** Period in which the chain was asked how homes stand. */
  #stoodIn: bigint | undefined;
  /** When the chain was asked last, monotonic ms. */
  #askedAt = 0;
  /** The periods whose newest state the homes have seen, on a stepped clock. */
  readonly #seen = new Set<bigint>();

  constructor(options: CommunityOptions) {
    const { network, endpoints, profiles, say, onBlock } = options;
    const { genesis, dir } = network;
    this.market = present(genesis.markets[0], 'a local network has a market');
    const { wallMs, monotonicMs: now, attach } = options.clock ?? systemClock;
    const isStepped = attach !== undefined;
    this.clock = chainClock(genesis, attach && wallMs);
    this.pool = new NodePool(endpoints, { now, isStepped });
    this.outbox = createOutbox(this, now, isStepped);
    const walletOptions = { chainId: genesis.chainId, backend: openCrypto(say) };
    this.signers = openSigners(options, this, walletOptions.backend.verify);
    const wallets = listOwnHomes(options).map((home) => walletOf(home, walletOptions));
    this.wallets = wallets.map((wallet) => this.signers?.add(wallet) ?? wallet);
    const signs = hasTrait(this.market.mechanism, 'signsContracts');
    const owner = signs || network.plan.plantsW !== undefined ? gridSecret(dir) : undefined;
    this.#log = join(dir, 'homes.log');
    this.#notes = new Notes(join(dir, 'homes.notes'));
    const { pace, tell } = isStepped ? {} : sittingOut(options, this.market, this.outbox);
    this.#pace = pace;
    // Homes that know their profiles miss nothing, and keep the credit that they have.
    const { unreliable = 0, forecastError } = options;
    const forecast = forecastError === undefined ? ownForecast : undefined;
    announceForesight(options);
    this.#isWatched = forecast !== undefined || unreliable > 0;
    this.#standings = new Standings(wallets.map(({ account }) => account));
    if (options.hasTies === true) this.#ties = new TieWatch(this.market.id, walletOptions);
    this.keepers = new Keepers({
      ...{ genesis, market: this.market, clock: this.clock, profiles },
      homes: () => this.homes.all,
      ...{ pool: this.pool, outbox: this.outbox, signers: this.signers },
    });
    this.homes = new Homes({
      ...{ genesis, market: this.market, profiles, wallets: this.wallets, forecast },
      ...{ isLate: pace && (() => pace.isLate), ties: this.#ties, ...options.cast },
      standingOf: (account) => this.#findStanding(account),
      keepOf: (home) => this.#notes.of(home),
      taste: { seed: options.seed, error: forecastError ?? 0, unreliable },
      send: (parcel, home) => this.outbox.add(this.bids.track(parcel, home)),
      tell: (event, home) => {
        this.bids.onEvent(event, home);
        this.keepers.note(event, home);
        appendFileSync(this.#log, `${home}  ${sentenceOf(event, genesis)}\n`);
        tell?.(event);
      },
    });
    const dso = owner && {
      market: this.market,
      wallet: walletOf({ name: 'grid', owner, meter: owner }, walletOptions),
      send: (parcel: Parcel) => this.outbox.add(parcel),
    };
    this.feeder = dso && this.#feederWatch(options, dso);
    this.grid = dso && signs ? (this.feeder?.program ?? new GridProgram(dso)) : undefined;
    this.watch = new Watch({
      pool: this.pool,
      clock: this.clock,
      market: MARKET_ID,
      signer: this.grid?.account,
      isStepped,
      onBlock: (block) => {
        onBlock?.(block);
        this.#markFinal(block.txIds);
      },
    });
    this.#verifiers = new Verifiers(this, genesis);
    this.#onNews = options.onNews;
    this.#newBlocks = isStepped ? undefined : new NewBlocks(endpoints);
    this.#detach = attach?.({ takeTurn: (hasNewBlocks) => this.#takeTurn(hasNewBlocks) });
    for (const parcel of introductions(this.wallets, genesis, this.clock.now()))
      this.outbox.add(parcel);
  }

  /** Takes turns in real time, until the chain time `untilMs`. */
  async run(stop: AbortSignal, untilMs = Number.POSITIVE_INFINITY): Promise<void> {
    while (this.clock.now() < untilMs && !stop.aborted) {
      await this.#turn();
      await this.afterTurn?.();
    }
  }

  /** What is due is sent; where there is a block, the chain is looked at. */
  async #turn(): Promise<void> {
    const began = monotonic();
    const newBlocks = present(this.#newBlocks, 'the clock is not stepped');
    this.homes.turn(this.clock.now());
    void this.outbox.flush(this.clock.now());
    if (newBlocks.hasCome() || began - this.#askedAt > SILENCE_MS) {
      this.#askedAt = began;
      await this.#ask();
    }
    await newBlocks.wait(TURN_MS - (monotonic() - began));
  }

  /** Sends all that is due in one request, so that it shares a block. Returns the next deadline. */
  async #takeTurn(hasNewBlocks: boolean): Promise<number> {
    const { homes, outbox, clock, feeder } = this;
    const nowMs = clock.now();
    if (hasNewBlocks) this.#seen.clear();
    homes.turn(nowMs);
    const isInformed = await this.#catchUp(nowMs);
    await feeder?.look(nowMs);
    homes.turn(nowMs);
    await outbox.flush(nowMs);
    await this.afterTurn?.();
    const strideMs = Number(this.market.periodMs) / (feeder === undefined ? 1 : FEEDER_TURNS);
    const dueMs = Math.min(
      isInformed ? (Math.floor(nowMs / strideMs) + 1) * strideMs + 1 : nowMs + RETRY_MS,
      outbox.findDueMs(nowMs, clock.rate),
      ...homes.all.map(({ agent }) => agent.findDueMs(nowMs)),
    );
    return clock.wallAt(dueMs);
  }

  /** Shows the homes each period whose newest state they lack. Returns whether a node answered. */
  async #catchUp(nowMs: number): Promise<boolean> {
    const { homes, watch } = this;
    const watched = homes.watched(nowMs);
    const wanted = watched.length > 0 ? watched : [homes.quietPeriod(nowMs)];
    const unseen = wanted.filter((period) => !this.#seen.has(period));
    if (unseen.length === 0) return true;
    for (const period of unseen) {
      if (!(await this.#lookAt(period))) return false;
      this.#seen.add(period);
    }
    await this.#verifiers.answer(watch.timeMs);
    await this.signers?.turn(watch.timeMs);
    await this.#askStandings();
    await this.#showSettlement();
    await this.#ties?.look(this.pool.reader(), homes, { nowMs, timeMs: watch.timeMs });
    return true;
  }

  /** Leaves behind what only an old day needs: for a community that never ends. */
  tidyUp(): void {
    this.#notes.compact();
    this.bids.clear();
    const { waitsMs, counts } = this.outbox;
    const kept = KEPT_WAITS * this.wallets.length;
    counts.latenciesMs.splice(0, counts.latenciesMs.length - kept);
    const dropped = waitsMs.splice(0, waitsMs.length - kept);
    this.#pace?.forget(dropped.length);
    const size = statSync(this.#log, { throwIfNoEntry: false })?.size ?? 0;
    if (size > MAX_LOG_BYTES) renameSync(this.#log, `${this.#log}.1`);
  }

  /** Counts the homes that were seen suspended, now or earlier in the run. */
  async countSuspended(): Promise<number> {
    await this.#standings.ask(this.pool.reader());
    return this.#standings.everSuspended.size;
  }

  stop(): void {
    this.#newBlocks?.stop();
    this.#detach?.();
  }

  #findStanding(account: string): Standing | undefined {
    const standing = this.#standings.of(account);
    return this.signers?.alarms.has(account)
      ? { credit: FULL_CREDIT, ...standing, barred: 'alarm' }
      : standing;
  }

  #markFinal(txIds: readonly string[]): void {
    this.bids.onFinal(txIds);
    for (const id of txIds) this.outbox.onFinal(id);
  }

  #feederWatch(options: CommunityOptions, dso: GridProgramOptions): FeederWatch | undefined {
    const { network, profiles, seed, reversed, say } = options;
    const { plantsW } = network.plan;
    if (plantsW === undefined) return undefined;
    return new FeederWatch({
      ...{ genesis: network.genesis, market: this.market, homes: this.homes, pool: this.pool },
      ...{ dso, plantsW, profiles, seed, reversed, say },
      log: (text) => appendFileSync(this.#log, `grid  ${text}\n`),
    });
  }

  /** The newest period is looked at with each block, those before it now and then. */
  async #ask(): Promise<void> {
    const { homes, clock } = this;
    const [newest = homes.quietPeriod(clock.now()), ...others] = homes.watched(clock.now());
    await this.#lookAt(newest);
    await this.#verifiers.answer(this.watch.timeMs);
    // The clock does not wait, so the checks must not hold up a reveal.
    void this.signers?.turn(this.watch.timeMs);
    void this.outbox.flush(clock.now());
    await this.#askStandings();
    await this.#showSettlement();
    if (monotonic() < this.#backAt) return;
    this.#backAt = monotonic() + LOOK_BACK_MS;
    void this.feeder?.look(clock.now());
    for (const period of others) await this.#lookAt(period);
    const times = { nowMs: clock.now(), timeMs: this.watch.timeMs };
    await this.#ties?.look(this.pool.reader(), homes, times);
  }

  /** Homes that forecast, or plan devices, learn from each settled period what the pool does. */
  async #showSettlement(): Promise<void> {
    const { homes, market, watch } = this;
    const period = (watch.timeMs - market.params.readingDeadlineMs) / market.periodMs - 1n;
    const isNeeded = this.#isWatched || homes.all.some(({ devices }) => devices !== undefined);
    if (!isNeeded || !hasPool(market) || period === this.#shownPeriod) return;
    if (homes.indexOf(period) === undefined) return;
    const lines = await linesOf(this.pool.reader(), market.id, period).catch((error: unknown) => {
      if (!(error instanceof ProtocolError)) throw error;
      return undefined;
    });
    if (lines === undefined) return;
    const byAccount = new Map(lines.map((line) => [line.account, line]));
    homes.settle(period, ({ account }) => byAccount.get(account));
    this.#shownPeriod = period;
  }

  /** Once a period. */
  async #askStandings(): Promise<void> {
    const coming = this.homes.comingPeriod(this.clock.now());
    const isDue = this.#isWatched && this.#stoodIn !== coming;
    if (!isDue && !this.homes.awaitsPreference) return;
    if (await this.#standings.ask(this.pool.reader())) this.#stoodIn = coming;
  }

  /** Returns whether a node answered. */
  async #lookAt(period: bigint): Promise<boolean> {
    const news = await this.watch.poll(period, (fetched) => {
      const now = this.clock.now();
      this.homes.see(fetched, now);
      this.grid?.see(fetched);
      if (this.#newBlocks !== undefined) void this.outbox.flush(this.clock.now());
    });
    if (news !== undefined) this.#onNews(news);
    return news !== undefined;
  }
}

/** Where bids are sealed: the pace at which they can be opened, and a word where it is too slow. */
function sittingOut(
  { finalityMs, say, network }: CommunityOptions,
  market: MarketConfig,
  outbox: Outbox,
): { readonly pace?: Pace; readonly tell?: (event: AgentEvent) => void } {
  const window = windowOf(market, 1n as PeriodIndex, 'reveal');
  if (window === undefined) return {};
  const { rate } = network.genesis;
  const windowMs = Number(window.endMs - window.startMs) / rate;
  const homes = network.homes.length;
  const pace = new Pace({ windowMs, waits: () => outbox.waitsMs, finalityMs, homes });
  let isSaid = false;
  let lostStartMs: number | undefined;
  return {
    pace,
    tell(event) {
      // Several homes may report the same period, which counts as one loss.
      if (event.what === 'forfeited' && event.startMs !== lostStartMs) {
        lostStartMs = event.startMs;
        pace.lost();
      }
      if (isSaid || event.what !== 'quiet' || event.why !== 'late') return;
      isSaid = true;
      const from = dayTime(event.startMs);
      say(
        `This machine is too busy for --rate ${rate}; try --rate ${pace.slower(rate)}. Homes ` +
          `skip periods in which their bids would be revealed too late, starting with ${from}`,
      );
    },
  };
}
