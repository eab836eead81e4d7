// The settings that a new community has and a chain lacks. `genesis check`, `doctor` and the
// console name them, and proposeSettings.ts proposes those that a vote can give.
import { configOf } from '../../../client/src/marketConfig.js';
import { MAX_ORDERS_PER_MARKET } from '../../../core/src/limits.js';
import {
  defaultOf,
  MARKET_PARAMS,
  type MarketConfig,
  type ParamName,
} from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DEFAULT_CONSENSUS } from '../../../core/src/params.js';
import { findFirstVersion, NEWEST_VERSION, supports } from '../../../core/src/rules.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { takesMostOrders } from '../../../state/src/genesis/markets.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import { listSetupModules, listSetupParams, SETUP_CHAIN } from '../genesis/setupMarket.js';
import { lacksZone } from '../genesis/zone.js';

export interface ChainSettings {
  readonly version: number;
  readonly layout: string | undefined;
  readonly priceDecimals: number;
  readonly maxIdleMs: number;
  readonly checkpointMinutes: number;
  readonly nodeRetentionDays: number;
  readonly noticeDays: number;
  readonly hasFeeder: boolean;
  /** Those that are open, each with the newest parameters that were approved. */
  readonly markets: readonly MarketConfig[];
}

export const readChainSettings = (genesis: Genesis): ChainSettings => ({
  ...genesis.consensus,
  version: genesis.format,
  layout: genesis.layout,
  priceDecimals: genesis.priceDecimals,
  hasFeeder: genesis.feeder.length > 0,
  markets: genesis.markets,
});

export async function fetchChainSettings(client: Pick<RpcClient, 'call'>): Promise<ChainSettings> {
  const [{ version, layout, money, consensus }, { markets, notice }, confirmation, retention] =
    await Promise.all([
      client.call('chain_parameters', {}),
      client.call('market_list', {}),
      client.call('chain_confirmation', {}),
      client.call('chain_retention', {}),
    ]);
  const open = markets.flatMap((market) => {
    const newest = market.terms.at(-1);
    return newest?.closed ? [] : configOf({ ...market, ...(newest && { params: newest.params }) });
  });
  const user = open.find(looksAtLines);
  const grid = user && (await client.call('market_grid', { market: user.id }));
  return {
    version: Number(version),
    layout,
    priceDecimals: Number(money.priceDecimals),
    maxIdleMs: Number(consensus.maxIdleMs),
    checkpointMinutes: Number(confirmation.checkpointMinutes),
    nodeRetentionDays: Number(retention.nodeDays),
    noticeDays: Number(notice?.days ?? 0),
    hasFeeder: grid !== undefined && grid.lines.length > 0,
    markets: open,
  };
}

/** The parameters of each setting of a market. It is missing while the first has its default. */
const MARKET_SETTINGS = {
  anonymous: ['anonymous'],
  estimate: ['estimate'],
  bondByBid: ['bondByBid'],
  residualSharing: ['residualSharing'],
  creditWindows: ['creditWindowMs', 'compensationPeriods', 'mismatchAtPpm', 'mismatchMinWh'],
  minPenalty: ['minPenaltyPpm'],
  poolCounterparty: ['poolCounterparty'],
  netting: ['netting'],
  adaptiveRounds: ['adaptiveRounds'],
  creditOnly: ['creditOnly'],
} as const satisfies Record<string, readonly [ParamName, ...ParamName[]]>;
type MarketSetting = keyof typeof MARKET_SETTINGS;

/** Without credit, penalties and their minimum, residual sharing lets an inflated bid pay. */
const POOL_SETTINGS: readonly MarketSetting[] = [
  ...(['residualSharing', 'creditWindows', 'minPenalty', 'poolCounterparty'] as const),
  'creditOnly',
];

/**
 * How a chain gets each setting, in the order of proposing. `vote`: by a prepared proposal.
 * `retention`: by one that needs its own consent, because it deletes. `choice`: by a proposal that
 * depends on what only the operator knows. `never`: it is fixed when the chain or market begins.
 */
export const SETTING_WAYS = {
  rules: 'vote',
  sheets: 'vote',
  countersigning: 'vote',
  leastNotice: 'vote',
  anonymous: 'vote',
  estimate: 'vote',
  bondByBid: 'vote',
  residualSharing: 'vote',
  creditWindows: 'vote',
  minPenalty: 'vote',
  poolCounterparty: 'vote',
  maxOrders: 'vote',
  retention: 'retention',
  netting: 'choice',
  zone: 'choice',
  feeder: 'choice',
  graph: 'choice',
  modules: 'never',
  creditOnly: 'never',
  adaptiveRounds: 'never',
  priceDecimals: 'never',
  idleBlocks: 'never',
} as const;
export type SettingName = keyof typeof SETTING_WAYS;

export interface MissingSetting {
  readonly name: SettingName;
  /** Empty for a setting of the whole chain. */
  readonly market: string;
  /** The rules version that its proposal needs. */
  readonly version: number;
  /** The parameters to propose, as a genesis file names them. */
  readonly params: readonly (readonly [name: string, value: string])[];
}

const createMissing = (name: SettingName, version = 0, market = ''): MissingSetting => ({
  name,
  market,
  version,
  params: [],
});

function listMissingParams({ id, mechanism, params }: MarketConfig, hasModules: boolean) {
  const wanted = listSetupParams(mechanism, NEWEST_VERSION);
  const needsPool = MARKET_PARAMS.residualSharing.file in wanted;
  return (Object.keys(MARKET_SETTINGS) as MarketSetting[]).flatMap((name): MissingSetting[] => {
    const names: readonly ParamName[] = MARKET_SETTINGS[name];
    const [first] = MARKET_SETTINGS[name];
    if (!(MARKET_PARAMS[first].file in wanted) || params[first] !== defaultOf(mechanism, first))
      return [];
    const isOfPool = needsPool && POOL_SETTINGS.includes(name);
    if (isOfPool && !hasModules && !params.residualSharing) return [];
    const needed = isOfPool ? [...names, 'minPenaltyPpm' as const] : names;
    const version = Math.max(...needed.map((one) => MARKET_PARAMS[one].broughtBy));
    const files: readonly string[] = names.map((one) => MARKET_PARAMS[one].file);
    const given = Object.entries(wanted).filter(([file]) => files.includes(file));
    return [
      { name, market: id, version, params: given.map(([file, value]) => [file, `${value}`]) },
    ];
  });
}

function listMissingOfMarket(market: MarketConfig, hasFeeder: boolean): MissingSetting[] {
  const { id, mechanism, params } = market;
  const modules = Object.keys(listSetupModules(mechanism, NEWEST_VERSION));
  const hasModules = modules.every((name) => params[name as ParamName] === true);
  const hasAuctions = hasTrait(mechanism, 'hasAuctioneers') && params.pricing !== 'internal';
  const lacks = {
    modules: !hasModules,
    zone: lacksZone(params),
    feeder: hasTrait(mechanism, 'needsFeeder') && params.security && !hasFeeder,
    graph: hasAuctions && params.edges.length === 0,
  };
  const hasFewOrders =
    takesMostOrders(mechanism) && params.maxOrders === defaultOf(mechanism, 'maxOrders');
  const moreOrders: MissingSetting = {
    ...createMissing('maxOrders', findFirstVersion('changesMaxOrders'), id),
    params: [['maxOrders', `${MAX_ORDERS_PER_MARKET}`]],
  };
  return [
    ...listMissingParams(market, hasModules),
    ...(hasFewOrders ? [moreOrders] : []),
    ...Object.entries(lacks).flatMap(([name, isMissing]) =>
      isMissing ? createMissing(name as SettingName, 0, id) : [],
    ),
  ];
}

/** In the order of `SETTING_WAYS`. */
export function listMissingSettings(chain: ChainSettings): MissingSetting[] {
  const { version, markets } = chain;
  const ofChain = [
    version < NEWEST_VERSION && createMissing('rules'),
    chain.layout !== SETUP_CHAIN.layout && createMissing('sheets', findFirstVersion('layout')),
    chain.checkpointMinutes === 0 &&
      createMissing('countersigning', findFirstVersion('countersigning')),
    chain.noticeDays === 0 && createMissing('leastNotice', findFirstVersion('leastNotice')),
    chain.nodeRetentionDays === 0 && createMissing('retention', findFirstVersion('retention')),
    chain.priceDecimals < SETUP_CHAIN.priceDecimals && createMissing('priceDecimals'),
    // Any other value was the founders' choice.
    chain.maxIdleMs === DEFAULT_CONSENSUS.maxIdleMs && createMissing('idleBlocks'),
  ].filter((one) => one !== false);
  const order: readonly string[] = Object.keys(SETTING_WAYS);
  return [...ofChain, ...markets.flatMap((one) => listMissingOfMarket(one, chain.hasFeeder))].sort(
    (a, b) => order.indexOf(a.name) - order.indexOf(b.name),
  );
}

/** A task stands until it is done. The others are only named. */
export const isTask = ({ name }: Pick<MissingSetting, 'name'>): boolean =>
  SETTING_WAYS[name] === 'vote' || SETTING_WAYS[name] === 'retention';

export interface ExplainedSetting {
  readonly title: Explanation;
  readonly effect: Explanation;
}

export function explainSetting({
  name,
  market = '',
}: Pick<MissingSetting, 'name'> & { readonly market?: string }): ExplainedSetting {
  const title = explain(`errors.settings.${name}.title`);
  return {
    title: market === '' ? title : explain('errors.settingSteps.inMarket', { title, market }),
    effect: explain(`errors.settings.${name}.effect`),
  };
}

/** What to do about it in a terminal, on a chain of that rules version. */
export function explainRemedy({ name, market }: MissingSetting, version: number): Explanation {
  const way = SETTING_WAYS[name];
  if (way === 'never') return explain('errors.settingSteps.never');
  const choices: Partial<Record<SettingName, string>> = {
    netting: `market propose ${market} --param netting=false`,
    zone: `market propose ${market} --zone ZONE`,
    feeder: 'grid feeder FILE',
    graph: `market propose ${market} --param edges=A:B,B:C`,
    retention: 'retention propose',
  };
  const isByFile = !supports(version, 'upgrade');
  const command = isByFile ? 'upgrade prepare' : (choices[name] ?? 'upgrade settings');
  return explain('errors.settingSteps.command', { command: `busbar ${command}` });
}
