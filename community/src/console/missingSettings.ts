// What a new community has and this one lacks: the switches of the register, and the settings that
// each have their own way to change them.
import { resolve } from 'node:path';
import { configOf, type MarketView } from '../../../client/src/marketConfig.js';
import { defaultOf, MARKET_PARAMS, type ParamName } from '../../../core/src/markets.js';
import { SETUP_NOTICE_DAYS } from '../../../core/src/leastNotice.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { findFirstVersion, NEWEST_VERSION, supports } from '../../../core/src/rules.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { loadOptions, type NodeOptions } from '../../../node/src/config.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import { listSetupParams } from '../../../operator/src/genesis/setupMarket.js';
import { MAX_CLOCK_JUMP_DAYS, readIpv6 } from '../office/nodeFile.js';
import { findRecoveryKey } from '../recovery/code.js';
import { fetchHistory } from '../register/history.js';
import type { Office } from '../register/office.js';
import { findSettings, type Settings } from '../register/settings.js';
import { readSetting, SWITCH_NAMES, type SwitchName } from '../register/settingTable.js';

interface Facts extends Office {
  readonly options: NodeOptions;
  readonly chain: Parameters;
  /** Undefined in a prepaid community. */
  readonly sharing: Settings | undefined;
}

/** A view of the console, a command, a proposal to the validators, or a line of node.toml. */
type Way =
  | 'neighbours'
  | 'recovery'
  | 'retention'
  | 'experts'
  | 'command'
  | 'vote'
  | 'market'
  | 'option'
  | 'consoleOption';

export interface OtherSetting {
  /** The release that introduced it. */
  readonly since: string;
  readonly way: Way;
  /** The rules version that it needs. */
  readonly version?: number;
  isMissing(facts: Facts): boolean | undefined | Promise<boolean>;
  /** What the operator types. */
  readonly input?: string | ((facts: Facts) => string);
}

/** It is missing from a market that has the default where `busbar setup` writes another value. */
function defineMarketParam(
  since: string,
  name: ParamName,
  companions: readonly ParamName[] = [],
): OtherSetting {
  const listWanted = (market: MarketView, names: readonly ParamName[]): string[] =>
    Object.entries(listSetupParams(configOf(market).mechanism, NEWEST_VERSION))
      .filter(([key]) => names.some((one) => MARKET_PARAMS[one].file === key))
      .map(([key, value]) => `--param ${key}=${value}`);
  const isLacking = (market: MarketView): boolean => {
    const { mechanism, params } = configOf(market);
    // A vote cannot add the module, without which the parameter has no effect.
    if (name === 'minPenaltyPpm' && !params.penalty) return false;
    return listWanted(market, [name]).length > 0 && params[name] === defaultOf(mechanism, name);
  };
  const formatProposal = (market: MarketView): string =>
    ['busbar market propose', market.id, ...listWanted(market, [name, ...companions])].join(' ');
  return {
    since,
    way: 'market',
    version: MARKET_PARAMS[name].broughtBy,
    isMissing: ({ chain }) => chain.markets.some(isLacking),
    input: ({ chain }) => chain.markets.filter(isLacking).map(formatProposal).join('\n'),
  };
}

/** In the order in which to turn them on. Each has its texts under `errors.settings.NAME`. */
export const OTHER_SETTINGS = {
  recoveryCode: {
    since: '0.8.0',
    way: 'recovery',
    isMissing: ({ register }) => findRecoveryKey(register) === undefined,
  },
  ipv6: {
    since: '0.9.0',
    way: 'neighbours',
    isMissing: ({ config }) => readIpv6(config) === false,
  },
  maxClockJumpDays: {
    since: '0.8.0',
    way: 'option',
    isMissing: ({ options }) => options.maxClockJumpDays === undefined,
    input: ({ sharing }) =>
      `maxClockJumpDays = ${MAX_CLOCK_JUMP_DAYS[sharing ? 'sharing' : 'prepaid']}`,
  },
  continuousBackups: {
    since: '0.8.0',
    way: 'consoleOption',
    isMissing: ({ options }) => options.console?.continuousBackups !== true,
    input: 'continuousBackups = true',
  },
  rounding: {
    since: '0.8.0',
    way: 'experts',
    isMissing: ({ sharing }) => sharing && sharing.roundsFromDay === undefined,
  },
  closedDays: {
    since: '0.8.0',
    way: 'command',
    isMissing: ({ sharing }) => sharing && sharing.closedDays === undefined,
    input: 'busbar sharing init --closed-days correct',
  },
  deliveredShares: {
    since: '0.8.0',
    way: 'command',
    isMissing: ({ sharing }) => sharing && sharing.onDifference === undefined,
    input: ({ sharing }) =>
      sharing?.key === 'as-delivered'
        ? 'busbar sharing init --on-difference stop'
        : `busbar sharing init --key as-delivered --fallback-key ${sharing?.key} ` +
          '--on-difference stop',
  },
  rules: {
    since: '0.10.0',
    way: 'vote',
    isMissing: ({ chain }) => Number(chain.version) < NEWEST_VERSION,
    input: ({ chain }) =>
      `busbar upgrade ${supports(Number(chain.version), 'upgrade') ? 'propose' : 'prepare'}`,
  },
  sheets: {
    since: '0.7.0',
    way: 'vote',
    version: findFirstVersion('layout'),
    isMissing: ({ chain }) => chain.layout !== 'sheets',
    input: 'busbar upgrade layout sheets',
  },
  countersigning: {
    since: '0.9.0',
    way: 'vote',
    version: findFirstVersion('countersigning'),
    isMissing: async ({ client, chain }) =>
      !supports(Number(chain.version), 'countersigning') ||
      Number((await client.call('chain_confirmation', {})).checkpointMinutes) === 0,
    input: 'busbar validator countersign on',
  },
  retention: {
    since: '0.9.0',
    way: 'retention',
    version: findFirstVersion('retention'),
    isMissing: async ({ client }) => (await fetchHistory(client)).nodeDays === 0,
  },
  leastNotice: {
    since: '0.10.0',
    way: 'vote',
    version: findFirstVersion('leastNotice'),
    isMissing: async ({ client, chain }) =>
      chain.markets.some(takesMeters) &&
      Number((await client.call('market_list', {})).notice?.days ?? 0) === 0,
    input: `busbar market notice ${SETUP_NOTICE_DAYS}`,
  },
  netting: defineMarketParam('0.7.0', 'netting'),
  estimate: defineMarketParam('0.8.0', 'estimate'),
  residualSharing: defineMarketParam('0.8.0', 'residualSharing', [
    'creditWindowMs',
    'compensationPeriods',
    'mismatchAtPpm',
    'mismatchMinWh',
  ]),
  minPenalty: defineMarketParam('0.9.0', 'minPenaltyPpm'),
  bondByBid: defineMarketParam('0.9.0', 'bondByBid'),
  poolCounterparty: defineMarketParam('0.10.0', 'poolCounterparty'),
} satisfies Record<string, OtherSetting>;

type OtherName = keyof typeof OTHER_SETTINGS;
export const OTHER_NAMES = Object.keys(OTHER_SETTINGS) as readonly OtherName[];

export interface ExplainedSetting<Name> {
  readonly name: Name;
  readonly title: Explanation;
  readonly effect: Explanation;
}

export function explainSetting<Name extends SwitchName | OtherName>(
  name: Name,
): ExplainedSetting<Name> {
  const key: SwitchName | OtherName = name;
  return {
    name,
    title: explain(`errors.settings.${key}.title`),
    effect: explain(`errors.settings.${key}.effect`),
  };
}

interface MissingSetting extends ExplainedSetting<OtherName> {
  readonly steps: readonly Explanation[];
  /** The commands to run, or the line to add. */
  readonly input: string | undefined;
}

export interface MissingSettings {
  /** Those that are off. `billing_setSchedule` turns them on. */
  readonly switches: readonly ExplainedSetting<SwitchName>[];
  readonly others: readonly MissingSetting[];
}

function explainWay(way: Way, { config }: Facts): Explanation {
  if (way === 'option' || way === 'consoleOption')
    return explain(`errors.settingSteps.${way}`, { file: resolve(config) });
  return explain(`errors.settingSteps.${way}`);
}

async function explainMissing(name: OtherName, facts: Facts): Promise<MissingSetting> {
  const { way, input, version = 0 }: OtherSetting = OTHER_SETTINGS[name];
  const setting = explainSetting(name);
  if (name === 'rules') {
    const { rules, height } = await facts.client.call('node_status', {});
    // A second proposal would replace the approved one, and so postpone the upgrade.
    if (rules.next !== null && Number(rules.next.version) === NEWEST_VERSION) {
      const blocks = Number(rules.next.height) - Number(height.final);
      const steps = [explain('errors.settingSteps.approved', { blocks })];
      return { ...setting, steps, input: undefined };
    }
  }
  const steps = [explainWay(way, facts)];
  if (version > Number(facts.chain.version))
    steps.unshift(explain('errors.settingSteps.upgrade', { version }));
  return { ...setting, steps, input: typeof input === 'function' ? input(facts) : input };
}

export async function listMissingSettings(office: Office): Promise<MissingSettings> {
  const { register, client, config } = office;
  const chain = await client.call('chain_parameters', {});
  const facts = { ...office, chain, options: loadOptions(config), sharing: findSettings(register) };
  const others: MissingSetting[] = [];
  for (const name of OTHER_NAMES)
    if (await OTHER_SETTINGS[name].isMissing(facts)) others.push(await explainMissing(name, facts));
  const switches = SWITCH_NAMES.filter((name) => !readSetting(register, name)).map(explainSetting);
  return { switches, others };
}
