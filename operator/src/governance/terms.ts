// Builds the proposals for new market parameters, a new market, or the end of one, from a delivery
// period on (consensus 8.5).
import { isDeepStrictEqual } from 'node:util';
import { largest, NO_ENERGY, type PeriodIndex } from '../../../core/src/amount.js';
import { checkMarket } from '../../../core/src/checkMarket.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  middlePrice,
  POOL_PARAMS,
  type MarketConfig,
  MARKET_PARAMS,
  PARAM_NAMES,
} from '../../../core/src/markets.js';
import { canCostMoney, findEarliestStartMs } from '../../../core/src/leastNotice.js';
import { hasPool, hasTrait } from '../../../core/src/mechanismTraits.js';
import { findFirstVersion, isVersion, NEWEST_VERSION, supports } from '../../../core/src/rules.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { type Grid, gridOf } from '../../../market/src/grid/tree.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { differencesOf } from '../../../state/src/changes/differences.js';
import { firstFreeMs } from '../../../state/src/changes/markets.js';
import { computeMostOrders } from '../../../state/src/genesis/edges.js';
import { FormatRules } from '../../../state/src/genesis/formatRules.js';
import { readMarket } from '../../../state/src/genesis/markets.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import { pagesOf } from '../connection/allPages.js';
import { configOf, type MarketView } from '../../../client/src/marketConfig.js';
import { hasKind, needKind } from '../connection/rulesOfChain.js';
import { isDated } from '../../../formats/src/table/stamp.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { type Settings, marketJson, type MarketOptions } from '../genesis/genesisMarket.js';
import { createMarketJson, placeMarket } from '../genesis/newMarket.js';
import { addZone, type ZoneOptions } from '../genesis/zone.js';
import { type Actor, chainNow, type NewTx } from '../signing/submit.js';
import { timeText } from './changeList.js';
import { choosePrice, MIDDLE } from './neighbourPrice.js';

/** Validators vote by hand, and people want to know before it happens. */
const NOTICE_MS = 7n * CHAIN_DAY_MS;
/** The time that a default date leaves for the votes of several validators. */
const VOTING_MS = 3n * CHAIN_DAY_MS;
/** The time that a proposal may take to reach a block, including a question at the terminal. */
const SENDING_MS = 600_000n;

export interface TermsOptions extends MarketOptions, ZoneOptions {
  readonly from?: string | undefined;
}

/** The proposal, and the parameters that it would replace. Throws USAGE, GENESIS. */
export async function createTerms(actor: Actor, id: string, options: TermsOptions) {
  const { markets, notice } = await actor.client.call('market_list', {});
  const before = newestOf(markets.find((one) => one.id === id));
  checkParamsSupported(actor, options);
  const config =
    before === undefined ? opened(actor, id, options) : changed(actor, before, options);
  const needsNotice = before?.hasHadMeters === true && canCostMoney(configOf(before), config);
  const period = await firstPeriod(actor, config, {
    after: before?.newestMs,
    from: options.from,
    notice: needsNotice ? notice : undefined,
  });
  const body = { market: id, period, config };
  // The rules say no with a code alone; here is the text that says which parameter it is.
  if (before !== undefined) checkGraph(actor, configOf(before), config);
  if (before !== undefined) await checkMaxOrders(actor, configOf(before), config);
  checkMarket(config);
  const about = aboutOf(actor, { before, config, period });
  if (about.changes === '')
    throw new ExplainedError('USAGE', explain('errors.votes.sameTerms', { market: id }));
  const tx: NewTx<'terms'> = { kind: 'terms', body, about };
  return { tx, before: before && configOf(before) };
}

function checkParamsSupported({ parameters }: Actor, { param = [] }: TermsOptions): void {
  for (const { file, broughtBy } of Object.values(MARKET_PARAMS))
    if (broughtBy > Number(parameters.version) && param.some(([name]) => name === file))
      throw new ExplainedError(
        'GENESIS',
        explain('errors.votes.paramNeedsUpgrade', {
          name: file,
          needed: broughtBy,
          version: parameters.version,
        }),
      );
}

function checkGraph({ parameters }: Actor, before: MarketConfig, after: MarketConfig): void {
  if (isDeepStrictEqual(before.params.edges, after.params.edges)) return;
  if (before.params.edges.length > 0)
    throw new ProtocolError(
      'NOT_SUPPORTED',
      `the trading graph of market ${before.id} cannot change: propose a new market instead`,
    );
  const { version } = parameters;
  if (supports(Number(version), 'addsFirstFeeder')) return;
  const values = { name: 'edges', needed: findFirstVersion('addsFirstFeeder'), version };
  throw new ExplainedError('NOT_SUPPORTED', explain('errors.votes.paramNeedsUpgrade', values));
}

async function fetchGrid({ client }: Actor, market: MarketConfig): Promise<Grid | undefined> {
  if (!looksAtLines(market)) return undefined;
  const pages = await pagesOf((more) => client.call('market_grid', { market: market.id, ...more }));
  const lines = pages.flatMap((page) => page.lines);
  const grid = gridOf(lines.map(({ id, from, to }) => ({ id, from, to, capacityWh: NO_ENERGY })));
  return typeof grid === 'string' ? undefined : grid;
}

async function checkMaxOrders(
  actor: Actor,
  before: MarketConfig,
  after: MarketConfig,
): Promise<void> {
  const { maxOrders } = after.params;
  if (maxOrders === before.params.maxOrders) return;
  const { version } = actor.parameters;
  if (!supports(Number(version), 'changesMaxOrders')) {
    const values = { name: 'maxOrders', needed: findFirstVersion('changesMaxOrders'), version };
    throw new ExplainedError('NOT_SUPPORTED', explain('errors.votes.paramNeedsUpgrade', values));
  }
  const most = computeMostOrders(after, await fetchGrid(actor, after));
  if (maxOrders > most)
    throw new ExplainedError('PARAM_RANGE', explain('errors.votes.maxOrdersRange', { most }));
}

/** Throws UNKNOWN_MARKET, USAGE, and in a dry run MARKET_NOT_EMPTY. */
export async function createClosing(
  actor: Actor,
  id: string,
  options: { readonly from?: string; readonly dryRun?: boolean },
): Promise<NewTx<'closeMarket'>> {
  const { markets } = await actor.client.call('market_list', {});
  const found = newestOf(markets.find((one) => one.id === id));
  if (found === undefined) throw new ProtocolError('UNKNOWN_MARKET', `unknown market ${id}`);
  if (options.dryRun === true && found.homes !== '0')
    throw new ProtocolError(
      'MARKET_NOT_EMPTY',
      `market ${id} still has households (${found.homes}): move them first with busbar meter enrol`,
    );
  const period = await firstPeriod(actor, configOf(found), {
    after: found.newestMs,
    from: options.from,
  });
  const about = { closes: timeText(String(period * BigInt(found.periodMs))) };
  const body = { market: id, period };
  return { kind: 'closeMarket', body, about };
}

/** Withdraws the newest approved change, or all from a time on. Throws UNKNOWN_MARKET, USAGE. */
export async function createWithdrawal(
  actor: Actor,
  id: string,
  options: { readonly from?: string | undefined },
): Promise<NewTx<'withdrawTerms'>> {
  needKind(actor, 'withdrawTerms');
  const { markets } = await actor.client.call('market_list', {});
  const market = markets.find((one) => one.id === id);
  if (market === undefined)
    throw new ExplainedError('UNKNOWN_MARKET', explain('errors.votes.noMarket', { market: id }));
  const all = market.terms;
  const wantedMs =
    options.from === undefined ? BigInt(all.at(-1)?.from ?? 0) : timeIn(options.from);
  // The first entry is in force, or opens the market.
  const index = all.findIndex(({ from }, i) => i > 0 && BigInt(from) >= wantedMs);
  const [kept, first, last] = [all[index - 1], all[index], all.at(-1)];
  if (kept === undefined || first === undefined || last === undefined || kept.closed)
    throw new ExplainedError('USAGE', explain('errors.votes.nothingPlanned', { market: id }));
  const from = timeText(first.from);
  const now = await chainNow(actor);
  if (BigInt(first.from) < firstFreeMs(markets.map(configOf), market, now))
    throw new ExplainedError('USAGE', explain('errors.votes.alreadyTraded', { time: from }));
  const planned = configOf({ ...market, params: last.params });
  const restored = configOf({ ...market, params: kept.params });
  if (planned.params.anonymous !== restored.params.anonymous)
    throw new ExplainedError('USAGE', explain('errors.votes.staysAnonymous', { market: id }));
  const changes = differencesOf(planned, restored, actor.scale.price).join('; ');
  const body = {
    market: id,
    period: (BigInt(first.from) / BigInt(market.periodMs)) as PeriodIndex,
  };
  return { kind: 'withdrawTerms', body, about: { from, changes: changes || 'stays open' } };
}

type Notice = NonNullable<ResultOf<'market_list'>['notice']>;
type Listed = ResultOf<'market_list'>['markets'][number];

interface Newest extends Listed {
  /** When its newest terms begin, chain ms. */
  readonly newestMs: bigint;
}

/**
 * On the newest terms that are approved, also where they do not hold yet: what is not named stays
 * as they have it. Prices by the clock are those of no time of day there.
 */
function newestOf(market: Listed | undefined): Newest | undefined {
  const newest = market?.terms.at(-1);
  return (
    market && {
      ...market,
      params: newest?.params ?? market.params,
      newestMs: BigInt(newest?.from ?? 0),
    }
  );
}

const readAs = ({ parameters, scale }: Actor, json: object): MarketConfig => {
  const version = Number(parameters.version);
  const rules = new FormatRules(isVersion(version) ? version : NEWEST_VERSION);
  return readMarket(json, '', {
    rules,
    priceDecimals: scale.price,
    layout: parameters.layout,
  });
};

function opened(actor: Actor, id: string, options: TermsOptions): MarketConfig {
  const { feedIn, retail } = options;
  const needsPrices = !hasTrait(options.mechanism, 'publishesBooks');
  if (needsPrices && (feedIn === undefined || retail === undefined))
    throw new ProtocolError(
      'USAGE',
      `the chain has no market ${id}; a new one needs --feed-in and --retail`,
    );
  if (hasTrait(options.mechanism, 'needsFeeder') && !hasKind(actor.parameters, 'feeder'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      `a running chain needs rules version 6 to open a ${options.mechanism} market: see busbar ` +
        'upgrade --help',
    );
  const chain = { version: Number(actor.parameters.version), priceDecimals: actor.scale.price };
  const market = createMarketJson(id, options, chain);
  // No method shows a feeder that no market uses, so the chain itself refuses a missing one.
  const needsFeeder = hasTrait(market.mechanism, 'needsFeeder');
  return readAs(actor, needsFeeder ? market : placeMarket(market, [], ''));
}

/** The market with the given parameters in place of its own. */
function changed(actor: Actor, view: MarketView, options: TermsOptions): MarketConfig {
  for (const name of ['mechanism', 'periodMs', 'module', 'offset'] as const)
    if (options[name] !== undefined)
      throw new ProtocolError(
        'USAGE',
        `market ${view.id} already exists, so only its parameters can be changed`,
      );
  const own = configOf(view);
  const prices = [
    ...(options.feedIn === undefined ? [] : [['feedIn', options.feedIn] as const]),
    ...(options.retail === undefined ? [] : [['retail', options.retail] as const]),
  ];
  const given = [...addZone(options, own.params), ...prices];
  if (given.length === 0) throw new ExplainedError('USAGE', explain('errors.votes.nothingGiven'));
  const { mechanism } = own;
  if (hasTrait(mechanism, 'publishesBooks'))
    throw new ExplainedError('USAGE', explain('errors.votes.sharingMarket', { market: own.id }));
  // Weekdays that new bands leave out keep these prices.
  const print = (price: bigint): string => printMinimal(price, actor.scale.price);
  const usual = { feedIn: print(own.params.feedIn), retail: print(own.params.retail), mechanism };
  const isSwitched = given.some(([file]) => file === MARKET_PARAMS.residualSharing.file);
  // The pool's parameters can be read only beside the switch that gives them an effect.
  const implied: Settings =
    own.params.residualSharing && !isSwitched ? [[MARKET_PARAMS.residualSharing.file, 'on']] : [];
  const isMiddle = ([file, value]: readonly [string, string]): boolean =>
    (hasPool(own) || isSwitched) && file === 'price' && value === MIDDLE;
  const values = given.filter((one) => !isMiddle(one));
  const read = readAs(actor, marketJson(own.id, { ...usual, param: [...implied, ...values] }));
  const named = PARAM_NAMES.filter((name) =>
    values.some(([file]) => MARKET_PARAMS[name].file === file),
  );
  // A pool that opens or closes takes the defaults of its parameters.
  const isReset = isSwitched && read.params.residualSharing !== own.params.residualSharing;
  const taken = isReset ? [...named, ...POOL_PARAMS] : named;
  const params = { ...own.params, ...Object.fromEntries(taken.map((n) => [n, read.params[n]])) };
  if (!hasPool({ mechanism, params })) return { ...own, params };
  const before = isReset
    ? { ...params, price: middlePrice(params), fixedPrice: false }
    : own.params;
  const request = {
    named,
    wantsMiddle: given.some(isMiddle),
    version: Number(actor.parameters.version),
    priceDecimals: actor.scale.price,
  };
  return { ...own, params: { ...params, ...choosePrice(before, params, request) } };
}

interface Start {
  /** When the newest approved parameters begin, chain ms. */
  readonly after: bigint | undefined;
  readonly from: string | undefined;
  /** Absent where the change needs none. */
  readonly notice?: Notice | undefined;
}

/**
 * The earliest start under the least notice, and a default that leaves time for the votes, because
 * the notice counts from the last of them. Undefined where the chain has no notice.
 */
async function findNoticeStart({ client }: Actor, { days, next }: Notice, nowMs: bigint) {
  if (Number(days) === 0) return undefined;
  const shorter = next && { days: Number(next.days), fromMs: BigInt(next.from) };
  const notice = { days: Number(days), next: shorter };
  const { quorum } = await client.call('chain_changes', { open: true });
  const votingMs = Number(quorum) > 1 ? VOTING_MS : SENDING_MS;
  return {
    days: notice.days,
    earliestMs: findEarliestStartMs(notice, nowMs + SENDING_MS),
    usualMs: findEarliestStartMs(notice, nowMs + votingMs),
  };
}

async function firstPeriod(
  actor: Actor,
  market: MarketConfig,
  { after = 0n, from, notice }: Start,
): Promise<PeriodIndex> {
  const now = await chainNow(actor);
  const { periodMs } = market;
  const free = firstFreeMs(actor.parameters.markets.map(configOf), market, now);
  const soonest = largest(largest(free, now), after) + periodMs;
  const required = notice && (await findNoticeStart(actor, notice, now));
  const usual = largest(now + NOTICE_MS, required?.usualMs ?? 0n);
  const wanted = from === undefined ? largest(soonest, usual) : timeIn(from);
  const roundUp = (ms: bigint): bigint => ((ms + periodMs - 1n) / periodMs) * periodMs;
  if (required && required.earliestMs > soonest && roundUp(wanted) < required.earliestMs) {
    const values = { days: required.days, time: timeText(String(roundUp(required.earliestMs))) };
    throw new ExplainedError('USAGE', explain('errors.votes.shortNotice', values));
  }
  if (wanted < soonest && from !== undefined) {
    const values = { isApproved: after > free, time: timeText(String(soonest)) };
    throw new ExplainedError('USAGE', explain('errors.votes.tooEarly', values));
  }
  return (roundUp(wanted) / periodMs) as PeriodIndex;
}

const ISO_TIME =
  /^\d{4}-\d{2}-\d{2}(?:[T ]\d{2}:\d{2}(?::\d{2}(?:\.\d{1,3})?)?(?:Z|[+-]\d{2}:\d{2})?)?$/;

/** Of a date, or a date with a time of day, by the time zone of this machine; chain ms. */
function timeIn(text: string): bigint {
  // The parser of the language takes 03.04. for the 4th of March, and 30 February for 2 March.
  const isTime = ISO_TIME.test(text) && isDated(text);
  const ms = isTime ? Date.parse(text.length === 10 ? `${text}T00:00` : text) : Number.NaN;
  if (Number.isNaN(ms))
    throw new ProtocolError(
      'USAGE',
      '--from: expected a date or time, such as 2027-01-31, 2027-01-31T06:00 or ' +
        '2027-01-31T06:00+01:00',
    );
  return BigInt(ms);
}

/** What would change, from when on, and for how many homes. */
function aboutOf(actor: Actor, { before, config, period }: Told): Readonly<Record<string, string>> {
  const from = timeText(String(period * config.periodMs));
  if (before === undefined) return { opens: from, mechanism: config.mechanism };
  const changes = differencesOf(configOf(before), config, actor.scale.price).join('; ');
  return { from, homes: before.homes, changes };
}

interface Told {
  readonly before: Newest | undefined;
  readonly config: MarketConfig;
  readonly period: bigint;
}
