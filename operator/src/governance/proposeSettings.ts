// Prepares the proposals that give a running chain the settings of a new community.
import { NEWEST_VERSION, supports } from '../../../core/src/rules.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { SETUP_CHAIN } from '../genesis/setupMarket.js';
import type { Actor, NewTx } from '../signing/submit.js';
import { changesOf } from './changeList.js';
import {
  explainRemedy,
  fetchChainSettings,
  listMissingSettings,
  type MissingSetting,
  SETTING_WAYS,
  type SettingName,
} from './missingSettings.js';
import { listUnreadyPrograms } from './readiness.js';
import { createTerms } from './terms.js';
import { planHeight } from './upgradeHeight.js';

const { checkpointMinutes, noticeDays } = SETUP_CHAIN.consensus;

/** The proposals that are the same on every chain. */
export const SETTING_PROPOSALS = {
  sheets: { kind: 'layout', body: { market: '', layout: SETUP_CHAIN.layout } },
  countersigning: { kind: 'countersigning', body: { market: '', minutes: checkpointMinutes } },
  leastNotice: { kind: 'leastNotice', body: { market: '', days: noticeDays } },
} as const;

const KINDS: Partial<Record<SettingName, string>> = {
  rules: 'upgrade',
  sheets: 'layout',
  countersigning: 'countersigning',
  leastNotice: 'leastNotice',
  retention: 'retention',
};

/**
 * `ready`: it can be proposed now. `waiting`: once the rules or the programs are newer.
 * `underWay`: a proposal is open, or approved for later. `byHand`: no proposal can be prepared.
 */
export type SettingState = 'ready' | 'waiting' | 'underWay' | 'byHand';

export interface PlannedSetting extends MissingSetting {
  readonly state: SettingState;
  /** Absent while it is ready. */
  readonly status?: Explanation;
}

export async function planSettings(client: Pick<RpcClient, 'call'>): Promise<PlannedSetting[]> {
  const chain = await fetchChainSettings(client);
  const missing = listMissingSettings(chain);
  if (missing.length === 0) return [];
  const open = await changesOf(client, { open: true });
  const { rules, height } = await client.call('node_status', {});
  const plan = (setting: MissingSetting): Pick<PlannedSetting, 'state' | 'status'> => {
    const { name, market, version } = setting;
    // A second proposal would replace the approved one, and so postpone the upgrade.
    if (name === 'rules' && Number(rules.next?.version) === NEWEST_VERSION) {
      const blocks = Number(rules.next?.height) - Number(height.final);
      return { state: 'underWay', status: explain('errors.settingSteps.approved', { blocks }) };
    }
    const way = SETTING_WAYS[name];
    if (way === 'choice' || way === 'never' || !supports(chain.version, 'upgrade'))
      return { state: 'byHand', status: explainRemedy(setting, chain.version) };
    if (version > chain.version)
      return { state: 'waiting', status: explain('errors.settingSteps.upgrade', { version }) };
    if (name === 'maxOrders' && chain.layout !== SETUP_CHAIN.layout)
      return { state: 'waiting', status: explain('errors.settingSteps.sheets') };
    // Proposals for one subject compete: the first that is approved ends the others.
    const kind = KINDS[name] ?? 'terms';
    return open.some((change) => change.kind === kind && (change.body.market ?? '') === market)
      ? { state: 'underWay', status: explain('errors.settingSteps.proposed') }
      : { state: 'ready' };
  };
  return missing.map((setting) => ({ ...setting, ...plan(setting) }));
}

/** The rules wait while a machine or home would stop, unless the operator has accepted that. */
export async function holdRules(
  client: Pick<RpcClient, 'call'>,
  planned: readonly PlannedSetting[],
  accepted: readonly string[] = [],
): Promise<readonly PlannedSetting[]> {
  const rules = planned.find(({ name, state }) => name === 'rules' && state === 'ready');
  const unready = rules === undefined ? [] : await listUnreadyPrograms(client, NEWEST_VERSION);
  const count = unready.filter(({ name }) => !accepted.includes(name)).length;
  const status = explain('errors.settingSteps.unready', { count });
  return planned.map((one) =>
    one === rules && count > 0 ? { ...one, state: 'waiting', status } : one,
  );
}

export interface SettingsProposal {
  readonly settings: readonly MissingSetting[];
  /** Call it just before sending, because a proposal depends on those before it. */
  create(
    actor: Actor,
  ): Promise<NewTx<'upgrade' | 'layout' | 'countersigning' | 'leastNotice' | 'terms'>>;
}

async function createUpgrade({ client, parameters }: Actor): Promise<NewTx<'upgrade'>> {
  const { validators } = await client.call('chain_validators', {});
  // Nobody else has to vote.
  const hours = validators.length === 1 && !parameters.demo ? 1n : undefined;
  const { height } = await planHeight(client, { wanted: undefined, hours, demo: parameters.demo });
  const about = { version: `${NEWEST_VERSION}`, height: `${height}` };
  return { kind: 'upgrade', body: { market: '', version: NEWEST_VERSION, height }, about };
}

/** Joins the settings that are ready and delete nothing into proposals, one for each market. */
export function listProposals(planned: readonly PlannedSetting[]): SettingsProposal[] {
  const ready = planned.filter(
    ({ name, state }) => state === 'ready' && SETTING_WAYS[name] === 'vote',
  );
  const groups = Map.groupBy(ready, ({ name, market }) => (market === '' ? name : `in ${market}`));
  return [...groups.values()].map((settings) => ({
    settings,
    async create(actor) {
      const [{ name, market }] = settings as [PlannedSetting];
      if (name === 'rules') return createUpgrade(actor);
      if (market === '') return SETTING_PROPOSALS[name as keyof typeof SETTING_PROPOSALS];
      const param = settings.flatMap(({ params }) => params);
      return (await createTerms(actor, market, { param })).tx;
    },
  }));
}
