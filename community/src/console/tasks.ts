// The tasks that give an older community the settings of a new one. One confirmation does those
// that delete nothing; a background job makes each proposal once the chain's rules allow it.
import { z } from 'zod';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import {
  explainSetting,
  isTask,
  type MissingSetting,
  SETTING_WAYS,
  type SettingName,
} from '../../../operator/src/governance/missingSettings.js';
import {
  holdRules,
  listProposals,
  planSettings,
} from '../../../operator/src/governance/proposeSettings.js';
import { submitTx } from '../../../operator/src/signing/submit.js';
import { type FolderTask, listFolderTasks } from './folderTasks.js';
import { readCommunity } from '../register/community.js';
import { defineMeta, type Register } from '../register/database.js';
import type { Office } from '../register/office.js';
import { findSettings } from '../register/settings.js';
import { correctClosedDays } from '../sharing/closedDays.js';

/** The settings that the operator has confirmed, and that are not proposed yet. */
const CONFIRMED_META = defineMeta('confirmedSettings', z.array(z.string()));

/** The machines and homes of which the operator has accepted that they stop under newer rules. */
const STOPPING_META = defineMeta('acceptedStops', z.array(z.string()));

const identify = ({ name, market }: MissingSetting): string => `${name} ${market}`;
const readConfirmed = (register: Register): string[] => register.readMeta(CONFIRMED_META) ?? [];
const writeConfirmed = (register: Register, ids: string[]): void =>
  register.transact(() => register.writeMeta(CONFIRMED_META, ids));

export const hasConfirmedTasks = (register: Register): boolean =>
  readConfirmed(register).length > 0;

export interface Task {
  readonly name: SettingName | FolderTask;
  readonly title: Explanation;
  readonly effect: Explanation;
  /** What it waits for, or how it is done by hand. */
  readonly status?: Explanation | undefined;
  /**
   * What the operator can do now. `confirm`: the one confirmation includes it. Absent while it
   * waits for something else.
   */
  readonly action?: 'confirm' | 'retention' | 'encryption' | 'recoveryCode' | undefined;
}

export interface Tasks {
  readonly tasks: readonly Task[];
  /** Differences that no prepared proposal removes. */
  readonly others: readonly Task[];
}

export async function listTasks(office: Office): Promise<Tasks> {
  const { register, client } = office;
  const { demo } = await client.call('chain_parameters', {});
  if (demo) return { tasks: [], others: [] };
  const confirmed = readConfirmed(register);
  const isUtc = readCommunity(register).zone === 'UTC';
  const planned = (await planSettings(client)).filter(({ name }) => name !== 'zone' || !isUtc);
  const ofChain = planned.map((setting): Task => {
    const { name, state, status } = setting;
    const task = { name, ...explainSetting(setting), status };
    if (state === 'underWay' || state === 'byHand') return task;
    if (name === 'retention') return state === 'ready' ? { ...task, action: 'retention' } : task;
    if (!confirmed.includes(identify(setting))) return { ...task, action: 'confirm' };
    const confirmation = explain('errors.settingSteps.confirmed', { isRules: name === 'rules' });
    // The operator may still accept that some programs stop.
    return { ...task, status: confirmation, ...(name === 'rules' && { action: 'confirm' }) };
  });
  const ofFolder = listFolderTasks(office).map(
    (task): Task => ({ ...task, action: task.name === 'closedDays' ? 'confirm' : task.name }),
  );
  const isStanding = ({ name }: Task): boolean => isTask({ name: name as SettingName });
  return {
    tasks: [...ofFolder, ...ofChain.filter(isStanding)],
    others: ofChain.filter((task) => !isStanding(task)),
  };
}

/** Proposes the confirmed settings that are ready. Returns how many still wait. */
export async function continueTasks(office: Office): Promise<number> {
  const { register, client } = office;
  const planned = (await planSettings(client)).filter(
    (setting) =>
      setting.state !== 'byHand' &&
      // An open proposal for a market may be about something else.
      (setting.state !== 'underWay' || setting.market !== '') &&
      readConfirmed(register).includes(identify(setting)),
  );
  let left = planned.map(identify);
  const held = await holdRules(client, planned, register.readMeta(STOPPING_META));
  for (const { settings, create } of listProposals(held)) {
    const actor = await office.openCentre();
    await submitTx(actor, await create(actor), { wait: true });
    left = left.filter((id) => !settings.map(identify).includes(id));
    writeConfirmed(register, left);
  }
  if (left.length < readConfirmed(register).length) writeConfirmed(register, left);
  return left.length;
}

/** Does every task that deletes nothing, or notes it for `continueTasks`. */
export async function confirmTasks(office: Office, mayStop: string[]): Promise<void> {
  const { register, client } = office;
  if (findSettings(register)?.closedDays === 'keep') correctClosedDays(register);
  const planned = await planSettings(client);
  const open = planned.filter(
    ({ name, state }) =>
      SETTING_WAYS[name] === 'vote' && (state === 'ready' || state === 'waiting'),
  );
  register.transact(() => {
    register.writeMeta(STOPPING_META, mayStop);
    writeConfirmed(register, open.map(identify));
  });
  await continueTasks(office);
}
