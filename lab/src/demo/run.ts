// One run of the demo on a network that is up: homes trade until the last delivery is settled, then
// the chain is asked for what it came to. Who makes the network: commands/demo.ts.
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import { quantile } from '../../../client/src/agent/quantile.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { hasNetting } from '../../../core/src/gridOnly.js';
import { formatCount } from '../../../core/src/plural.js';
import { MARKET_ID } from '../network/genesis.js';
import { defaultRateOf } from '../network/plan.js';
import type { Stepper } from '../stepping/stepper.js';
import { auctioneersOf } from './auctioneers.js';
import { collect } from './collect.js';
import { Community, type CommunityOptions } from './community.js';
import { deviceLinesOf } from './deviceLines.js';
import { dutiesOf } from './duty.js';
import { withReversed } from './feederMeter.js';
import { feederSummary } from './feederSummary.js';
import { simulateGridAlone } from './gridAlone.js';
import { topUpDaily } from './live.js';
import { type Deal, dealsOf, placesOf } from './places.js';
import type { Progress } from './progress.js';
import { RunRecord } from './record.js';
import { createMoneyFormat, dayTime, kWh } from './show.js';
import { soldIn } from './sold.js';
import { summarise } from './summarise.js';
import type { OfPlaces, Summary } from './summary.js';
import { collectVerification } from './verifiers.js';
import { computePeaks } from './peaks.js';
import { computeBeyondSharing, isComparable } from './beyondSharing.js';
import { ownForecast } from '../../../client/src/agent/forecast.js';

export interface DemoOptions
  extends Omit<CommunityOptions, 'clock' | 'say' | 'onBlock' | 'onNews'> {
  /** Computes the day as fast as it can; undefined: the chain has a rate. */
  readonly stepper: Stepper | undefined;
  readonly progress: Pick<Progress, 'show' | 'say' | 'end'>;
  /** Aborted: the run ends where it stands, without a summary. */
  readonly stop: AbortSignal;
  /** The homes are there. */
  readonly onHomes?: (community: Community) => void;
  /** The state of a period that a home watches, at each new block. */
  readonly onPeriod?: ((news: PeriodNews) => void) | undefined;
  readonly onSummary: (summary: Summary) => unknown;
  /** Whether the homes then go on with the same day, until they are told to stop. */
  readonly goesOn: boolean;
}

/** Wall ms that the last settlement may be late. */
const COLLECT_MS = 30_000;
/** The same on a stepped clock, where only a fault reaches the limit. */
const STEPPED_COLLECT_MS = 300_000;
/** Chain ms by which a stepped clock advances while a settlement is missing. */
const COLLECT_STEP_MS = 300_000;
const RECENT = 60;
/** Times that the homes look for the last checkpoint and its signatures, within half a period. */
const CONFIRM_TURNS = 4;

interface Run {
  readonly options: DemoOptions;
  readonly community: Community;
  readonly record: RunRecord;
}

export async function runDemo(options: DemoOptions): Promise<void> {
  const { network, stepper, progress, stop } = options;
  const beganMs = Date.now();
  const record = new RunRecord();
  const profiles = { ...options.profiles };
  let [isShown, isOver] = [true, false];
  const community: Community = new Community({
    ...options,
    clock: stepper?.clock,
    profiles,
    say: (text) => progress.say(text),
    onBlock(block) {
      if (!isOver) record.onBlock(block);
    },
    onNews(news) {
      options.onPeriod?.(news);
      if (!isShown) return;
      const isOwn = community.homes.indexOf(news.period) !== undefined;
      if (isOwn && record.onNews(news)) showCleared({ options, community, record }, news);
    },
  });
  options.onHomes?.(community);
  const { clock, market, grid } = community;
  const { readingDeadlineMs, receiptMs } = market.params;
  const endMs = profiles.startMs + profiles.periods * Number(market.periodMs);
  const lastMs = endMs + Number(grid === undefined ? readingDeadlineMs : receiptMs);
  try {
    if (stepper === undefined) {
      await untilChain(clock, Number(network.genesis.chainStartMs), stop);
      await community.run(stop, lastMs);
    } else await stepper.advanceTo(lastMs + 1, { stop });
    isShown = false;
    await confirmDay(community, options);
    progress.end();
    if (!stop.aborted)
      await options.onSummary(
        await compare(await finish({ options, community, record }, beganMs), options),
      );
    isOver = true;
    if (options.goesOn && !stop.aborted) {
      profiles.repeats = true;
      topUpDaily(community, { network, say: (text) => progress.say(text) });
      await (stepper?.run(stop, defaultRateOf(market.mechanism)) ?? community.run(stop));
    }
  } finally {
    // Otherwise its subscription reconnects for ever, and a failed demo never exits.
    community.stop();
  }
}

/** A clock with a rate would run on during the comparison, and the homes would miss their bids. */
async function compare(summary: Summary, options: DemoOptions): Promise<Summary> {
  const { stepper, progress, profiles, seed, forecastError } = options;
  if (stepper === undefined || !isComparable(summary)) return summary;
  progress.say('For comparison, the homes now repeat these hours with sharing alone');
  const taste = { seed, error: forecastError ?? 0 };
  const forecast = forecastError === undefined ? ownForecast : undefined;
  return {
    ...summary,
    beyondSharing: await computeBeyondSharing(summary, { profiles, taste, forecast }),
  };
}

/** Goes on to the checkpoint after the last settlement, and until the homes' signatures are in. */
async function confirmDay(community: Community, { stepper, stop }: DemoOptions): Promise<void> {
  const { signers, clock, market } = community;
  if (signers === undefined) return;
  const periodMs = Number(market.periodMs);
  const advanceTo = (ms: number) =>
    stepper?.advanceTo(ms, { stop, endsWithBlock: true }) ?? community.run(stop, ms);
  const checkpointMs = Math.ceil(clock.now() / periodMs) * periodMs;
  for (let turn = 1; turn <= CONFIRM_TURNS && !stop.aborted; turn++) {
    await advanceTo(
      Math.max(checkpointMs + (turn * periodMs) / (2 * CONFIRM_TURNS), clock.now() + 1),
    );
    await signers.check();
    await community.outbox.flush(clock.now());
    const { settled, confirmed, failure } = signers.confirmation;
    if (confirmed === settled && failure === undefined) return;
  }
}

function showCleared(run: Run, news: PeriodNews): void {
  const { options, record } = run;
  const { homes, watch, outbox, market } = run.community;
  const { profiles, progress } = options;
  const index = homes.indexOf(news.period);
  if (index === undefined) return;
  const startMs = Number(news.period) * Number(market.periodMs);
  const { priceDecimals, currency } = options.network.genesis;
  if ([...record.periods.values()].find((one) => soldIn(one).energyWh > 0n) === news)
    progress.say(firstAuction(news, startMs, { priceDecimals, currency }));
  progress.show({
    done: index + 1,
    of: profiles.periods,
    startMs,
    news,
    height: watch.height,
    priceDecimals,
    currency,
    finalityMs: quantile(outbox.counts.latenciesMs.slice(-RECENT), 0.5),
  });
}

function firstAuction(news: PeriodNews, startMs: number, writing: Writing): string {
  const { sealed, trades = [], shared } = news;
  const { energyWh, price } = soldIn(news);
  const at = price === undefined ? '' : ` at ${createMoneyFormat(writing).price(price)}`;
  const from = dayTime(startMs);
  if (shared !== undefined) return `First energy shared, from ${from}: ${kWh(energyWh)} kWh${at}`;
  // What two agree on is no bid.
  const bids = sealed === 0 ? '' : `${formatCount(sealed, 'bid')}, `;
  const what = `${bids}${formatCount(trades.length, 'trade')}, ${kWh(energyWh)} kWh${at}`;
  return `First trades, for delivery from ${from}: ${what}`;
}

async function untilChain(clock: ChainClock, chainMs: number, stop: AbortSignal): Promise<void> {
  const wait = clock.wallAt(chainMs) - Date.now();
  if (wait <= 0 || stop.aborted) return;
  await sleep(wait, undefined, { signal: stop }).catch(() => undefined);
}

/** Homes may promise each other what their meters then do not count. */
const isGuessed = ({ forecastError, unreliable = 0, reversed, cast }: DemoOptions): boolean =>
  forecastError === undefined || unreliable > 0 || reversed !== undefined || cast !== undefined;

/** What the feeder carried, and what the auctioneers did. */
async function placesIn(
  { community, record }: Run,
  periods: ReadonlyMap<bigint, PeriodNews>,
): Promise<OfPlaces> {
  const { pool, market, grid, feeder, homes, wallets, clock } = community;
  const { edges } = market.params;
  if (feeder === undefined && edges.length === 0) return {};
  await feeder?.look(clock.now());
  const node = pool.reader();
  const places = await placesOf(node, wallets);
  const deals = new Map<bigint, readonly Deal[]>();
  const asked = { market: market.id, ...(grid && { account: grid.account }) };
  for (const period of homes.periods)
    deals.set(period, await dealsOf(node, { ...asked, period: String(period) }, places));
  const held = new Map([...deals].filter(([period]) => periods.get(period)?.isVoid !== true));
  const { bids, results } = record;
  const of = { periodMs: Number(market.periodMs), isReputation: grid !== undefined };
  return {
    feeder: feeder && (await feederSummary({ ...of, node, feeder, places, deals })),
    auctioneers: auctioneersOf({ edges, places, deals: held, bids, results }),
  };
}

async function finish(run: Run, beganMs: number): Promise<Summary> {
  const { options, record } = run;
  const { pool, homes, watch, outbox, clock, market, grid, wallets } = run.community;
  const { network, endpoints, profiles, stepper, stop } = options;
  const { genesis } = network;
  const accounts = wallets.map(({ account }) => account);
  const { periods } = homes;
  const chainMs = clock.now() - Number(genesis.chainStartMs);
  const wallMs = stepper === undefined ? chainMs / genesis.rate : Date.now() - beganMs;
  const seen = record.periods;
  const collected = await collect({
    pool,
    endpoints,
    market: MARKET_ID,
    signer: grid?.account,
    hasOtherGrants: market.params.edges.length > 0 || market.params.grantCleanKwh > 0n,
    periods,
    accounts,
    seen,
    limitMs: stepper === undefined ? COLLECT_MS : STEPPED_COLLECT_MS,
    advance: stepper && (() => stepper.advanceTo(stepper.nowMs + COLLECT_STEP_MS, { stop })),
  });
  // The blocks of the last settlement are counted too.
  await watch.poll(homes.comingPeriod(clock.now()));
  const duties = await dutiesOf({
    ...{ client: pool.reader(), genesis, market: MARKET_ID, periods },
    ...{ periodMs: Number(market.periodMs), height: collected.height },
    names: profiles.homes.map(({ name }) => name),
  });
  const { retail, feedIn } = market.params;
  const devices = deviceLinesOf(homes.all, { to: profiles.periods });
  const alone = simulateGridAlone(homes, market);
  return summarise({
    ...{ profiles: homes.metered, duties, devices },
    verification: await collectVerification(pool.reader(), { genesis, market: MARKET_ID, periods }),
    confirmation: await run.community.signers?.confirmRun(periods),
    peaks: computePeaks(homes.metered, alone, Number(market.periodMs)),
    alone,
    lived: withReversed(homes.metered, options.reversed),
    ...(await placesIn(run, collected.periods)),
    periods,
    periodMs: Number(market.periodMs),
    accounts,
    collected,
    record,
    counts: outbox.counts,
    bids: run.community.bids,
    unreliable: options.unreliable,
    currency: genesis.currency,
    retail,
    feedIn,
    payment: market.params.payment,
    mechanism: market.mechanism,
    isNetted: hasNetting(market),
    startBalances: genesis.accounts.map(({ balance }) => balance),
    rate: Math.round(chainMs / wallMs),
    priceDecimals: genesis.priceDecimals,
    wallSeconds: wallMs / 1000,
    forecastError: options.forecastError,
    suspended: await run.community.countSuspended(),
    isGuessed: isGuessed(options) || devices.length > 0,
    bidsOf: (period) => homes.biddersIn(period),
  });
}
