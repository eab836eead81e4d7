// `busbar market propose|close`: other terms for a market, a new market, or the end of one, from a
// delivery period on. The validators decide (consensus 8.5): `busbar changes` has what they say.
import type { Command } from 'commander';
import { largest, type PeriodIndex } from '../../../core/src/amount.js';
import { checkMarket } from '../../../core/src/checkMarket.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type MarketConfig, MARKET_PARAMS, PARAM_NAMES } from '../../../core/src/markets.js';
import { isVersion, NEWEST_VERSION } from '../../../core/src/rules.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { firstFreeMs } from '../../../state/src/changes/markets.js';
import { FormatRules } from '../../../state/src/genesis/formatRules.js';
import { readMarket } from '../../../state/src/genesis/markets.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { differencesOf } from '../../../state/src/changes/differences.js';
import { timeText } from '../../../operator/src/governance/changeList.js';
import { isDated } from '../../../operator/src/data/stamp.js';
import {
  createMarketJson,
  marketJson,
  type MarketOptions,
  setting,
} from '../../../operator/src/genesis/genesisMarket.js';
import { configOf } from '../../../operator/src/connection/marketConfig.js';
import type { MarketView } from '../../../operator/src/connection/marketNow.js';
import { choosePrice, MIDDLE } from '../../../operator/src/governance/neighbourPrice.js';
import {
  openNode,
  previewAndPropose,
  type PreviewOptions,
} from '../../../operator/src/governance/proposal.js';
import { chainNow, type Actor } from '../../../operator/src/signing/submit.js';
import { withPreview } from '../options/signing.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** Validators vote by hand, and people want to know before it happens. */
const NOTICE_MS = 7n * CHAIN_DAY_MS;

const PROPOSE_HELP = `
Parameters that you do not name keep their values. In a metered market, a price at the midpoint of
the retail and feed-in prices stays at the midpoint; --param price=middle returns to the midpoint
from a fixed price. Periods that are already open for trading keep their parameters. By default a
bilateral market is open about 32 days ahead, so its new parameters cannot apply sooner.

The command first shows the changes; with --ask it sends them only after you type yes. A trading
centre or a validator can propose; on its machine, --config or --dir finds its key. The validators
then decide: "busbar changes" shows their votes, "busbar approve" casts a vote, and "busbar
withdraw" withdraws the proposal.

Examples:
  $ busbar market propose spot --param retail=0.32 --from 2027-01-01 --dir ./net
  $ busbar market propose spot --param tariffs=06:00/0.34/0.08,22:00/0.24/0.08 \\
      --param utcOffset=+01:00 --param summerTime=eu --dir ./net
  $ busbar market propose street --mechanism uniform --feed-in 0.08 --retail 0.30 --dir ./net`;

const CLOSE_HELP = `
First move all households to another market with "busbar meter enrol".

Example:
  $ busbar market close street --dir ./net`;

interface ProposeOptions extends PreviewOptions, MarketOptions {
  readonly from?: string;
}

export function registerTerms(market: Command): void {
  withPreview(market.command('propose'))
    .description('propose new market parameters, or a new market, to the validators')
    .argument(
      '<market>',
      'id of the market; an id that the chain does not have yet opens a new market',
    )
    .option('--param <name=value>', 'market parameter; can be repeated', setting('--param'))
    .option(
      '--from <time>',
      "when the change applies, in this machine's time zone unless you give an offset; " +
        'default: in seven days, or as soon as possible after that',
    )
    .option('--mechanism <name>', 'mechanism of a new market')
    .option(
      '--feed-in <price>',
      'feed-in price: what the grid pays for energy, in currency per kWh',
    )
    .option(
      '--retail <price>',
      'retail price: what the grid charges for energy, in currency per kWh',
    )
    .option('--period-ms <ms>', "length of a new market's delivery period, in ms of chain time")
    .option(
      '--module <name=on>',
      'switch a module of a new market on or off; can be repeated',
      setting('--module'),
    )
    .option(
      '--offset <name=ms>',
      'end of a trading phase of a new market; can be repeated',
      setting('--offset'),
    )
    .addHelpText('after', PROPOSE_HELP)
    .action(propose);
  withPreview(market.command('close'))
    .description('propose to the validators that an empty market is closed')
    .argument('<market>', 'id of the market')
    .option(
      '--from <time>',
      "when the market closes, in this machine's time zone unless you give an offset; default: " +
        'in seven days, or as soon as possible after that',
    )
    .addHelpText('after', CLOSE_HELP)
    .action(close);
}

async function propose(id: string, options: ProposeOptions): Promise<void> {
  const actor = await openNode(options);
  const { markets } = await actor.client.call('market_list', {});
  const before = newestOf(markets.find((one) => one.id === id));
  checkParamsSupported(actor, options);
  const config =
    before === undefined ? opened(actor, id, options) : changed(actor, before, options);
  const period = await firstPeriod(actor, config, { after: before?.newestMs, from: options.from });
  const body = { market: id, period, config };
  // The rules say no with a code alone; here is the text that says which parameter it is.
  checkMarket(config);
  const about = aboutOf(actor, { before, config, period });
  if (about.changes === '')
    throw new ProtocolError(
      'USAGE',
      `nothing would change: market ${id} already has these parameters`,
    );
  await previewAndPropose(actor, { kind: 'terms', body, about }, options);
}

function checkParamsSupported({ parameters }: Actor, { param = [] }: ProposeOptions): void {
  for (const { file, broughtBy } of Object.values(MARKET_PARAMS))
    if (broughtBy > Number(parameters.version) && param.some(([name]) => name === file))
      throw new ProtocolError(
        'GENESIS',
        `${file} requires rules version ${broughtBy}, but the chain follows version ` +
          `${parameters.version}: upgrade it first with busbar upgrade propose`,
      );
}

async function close(id: string, options: PreviewOptions & { from?: string }): Promise<void> {
  const actor = await openNode(options);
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
  await previewAndPropose(actor, { kind: 'closeMarket', body, about }, options);
}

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
  const newest = market?.terms?.at(-1);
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
  return readMarket(json, '', { rules, priceDecimals: scale.price });
};

function opened(actor: Actor, id: string, options: ProposeOptions): MarketConfig {
  const { feedIn, retail } = options;
  const needsPrices = !hasTrait(options.mechanism, 'publishesBooks');
  if (needsPrices && (feedIn === undefined || retail === undefined))
    throw new ProtocolError(
      'USAGE',
      `the chain has no market ${id}; a new one needs --feed-in and --retail`,
    );
  const version = Number(actor.parameters.version);
  return readAs(actor, createMarketJson(id, options, version));
}

/** The market with the given parameters in place of its own. */
function changed(actor: Actor, view: MarketView, options: ProposeOptions): MarketConfig {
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
  const given = [...(options.param ?? []), ...prices];
  if (given.length === 0) throw new ProtocolError('USAGE', 'nothing to change: give --param');
  const { mechanism } = own;
  if (hasTrait(mechanism, 'publishesBooks'))
    throw new ProtocolError('USAGE', `${own.id} has no parameters: use busbar sharing tariff`);
  // Weekdays that new bands leave out keep these prices.
  const print = (price: bigint): string => printMinimal(price, actor.scale.price);
  const usual = { feedIn: print(own.params.feedIn), retail: print(own.params.retail), mechanism };
  const isMiddle = ([file, value]: readonly [string, string]): boolean =>
    hasTrait(mechanism, 'sharesByMeter') && file === 'price' && value === MIDDLE;
  const values = given.filter((one) => !isMiddle(one));
  const read = readAs(actor, marketJson(own.id, { ...usual, param: values }));
  const named = PARAM_NAMES.filter((name) =>
    values.some(([file]) => MARKET_PARAMS[name].file === file),
  );
  const params = { ...own.params, ...Object.fromEntries(named.map((n) => [n, read.params[n]])) };
  if (!hasTrait(mechanism, 'sharesByMeter')) return { ...own, params };
  const request = {
    named,
    wantsMiddle: given.some(isMiddle),
    version: Number(actor.parameters.version),
    priceDecimals: actor.scale.price,
  };
  return { ...own, params: { ...params, ...choosePrice(own.params, params, request) } };
}

async function firstPeriod(
  actor: Actor,
  market: MarketConfig,
  { after = 0n, from }: { readonly after: bigint | undefined; readonly from: string | undefined },
): Promise<PeriodIndex> {
  const now = await chainNow(actor);
  const { periodMs } = market;
  const free = firstFreeMs(actor.parameters.markets.map(configOf), market, now);
  const soonest = largest(largest(free, now), after) + periodMs;
  const wanted = from === undefined ? largest(soonest, now + NOTICE_MS) : timeIn(from);
  if (wanted < soonest && from !== undefined) {
    const why =
      after > free ? 'other parameters are already approved for' : 'trading is already open for';
    const text = `--from is too early: ${why} periods before ${timeText(String(soonest))}`;
    throw new ProtocolError('USAGE', text);
  }
  return ((wanted + periodMs - 1n) / periodMs) as PeriodIndex;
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
