// Whom a folder's alerts are about: a home, or a neighbour's node. Both use the same channels. A
// home keeps them in home.json, and a node in machine.json of its folder `alerts`.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { CONDITION_NAMES, CONDITIONS, type Condition } from '../../../client/src/conditions.js';
import type { ConditionName } from '../../../client/src/events.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { makeFolder, readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';
import { readSettings, writeSettings } from '../folder/settings.js';
import { type AlertSettings, alertsForm } from './settings.js';

/** A restart or an update of one machine ends before any of these is sent. */
const NODE_CONDITIONS = {
  chainStopped: { title: 'No blocks arrive', afterMs: MINUTE_MS },
  validatorMissing: { title: 'Validator missing', afterMs: 10 * MINUTE_MS },
  machineFault: { title: 'Fault found', afterMs: 10 * MINUTE_MS },
  voteWanted: { title: 'Vote wanted', afterMs: 0 },
} as const;
export type NodeCondition = keyof typeof NODE_CONDITIONS;
const NODE_CONDITION_NAMES = Object.keys(NODE_CONDITIONS) as readonly NodeCondition[];

export type AlertName = ConditionName | NodeCondition;
export const ALERTS: Readonly<Record<AlertName, Condition>> = { ...CONDITIONS, ...NODE_CONDITIONS };
export const ALERT_NAMES: readonly AlertName[] = [...CONDITION_NAMES, ...NODE_CONDITION_NAMES];

const machineForm = z.object({ name: z.string(), alerts: alertsForm });
const locateMachineFile = (dir: string): string => join(dir, 'machine.json');

export const isNodeFolder = (dir: string): boolean => existsSync(locateMachineFile(dir));

export const listAlertNames = (isNode: boolean): readonly AlertName[] =>
  isNode ? NODE_CONDITION_NAMES : CONDITION_NAMES;

/** Throws NOT_FOUND, FILE_FORMAT. */
export function readOwner(dir: string): { name: string; alerts: AlertSettings } {
  if (!isNodeFolder(dir)) {
    const { name, alerts = {} } = readSettings(dir);
    return { name, alerts };
  }
  const path = locateMachineFile(dir);
  const { data } = machineForm.safeParse(readJsonIfThere(path));
  if (data !== undefined) return data;
  throw new ProtocolError(
    'FILE_FORMAT',
    `${path} is damaged: delete it, and set up the alerts again`,
  );
}

/** Throws STORE_WRITE. */
export function writeChannels(dir: string, alerts: AlertSettings): void {
  if (isNodeFolder(dir)) writeJsonDurably(locateMachineFile(dir), { ...readOwner(dir), alerts });
  else writeSettings(dir, { ...readSettings(dir), alerts });
}

/** Creates a node's folder for alerts, or renames the node in it. Throws STORE_WRITE. */
export function prepareNodeFolder(dir: string, name: string): void {
  const before = isNodeFolder(dir) ? readOwner(dir) : undefined;
  if (before?.name === name) return;
  for (const folder of [homePaths(dir).keys, homePaths(dir).state]) makeFolder(folder);
  writeJsonDurably(locateMachineFile(dir), { alerts: {}, ...before, name });
}
