// What a new community has and this one's folder lacks. It needs no node, so `doctor` lists it too.
import { explain } from '../../../messages/src/explanation.js';
import { findRecoveryKey } from '../recovery/code.js';
import { needsEncryption } from '../recovery/encryption.js';
import type { Office } from '../register/office.js';
import { findSettings } from '../register/settings.js';

type Folder = Pick<Office, 'register' | 'config'>;

const IS_MISSING = {
  encryption: needsEncryption,
  recoveryCode: ({ register }: Folder) => findRecoveryKey(register) === undefined,
  closedDays: ({ register }: Folder) => findSettings(register)?.closedDays === 'keep',
};
export type FolderTask = keyof typeof IS_MISSING;
export const FOLDER_TASKS = Object.keys(IS_MISSING) as readonly FolderTask[];

export const explainFolderTask = (name: FolderTask) => ({
  name,
  title: explain(`errors.settings.${name}.title`),
  effect: explain(`errors.settings.${name}.effect`),
});

export const listFolderTasks = (folder: Folder) =>
  FOLDER_TASKS.filter((name) => IS_MISSING[name](folder)).map(explainFolderTask);
