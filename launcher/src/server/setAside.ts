// Folders of roles that were set aside, so that the first start can ask again. None is deleted.
import { existsSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { Folders, Role } from './folders.js';

const NAME = /^(community|home)\.set-aside-(\d{1,9})$/;

export interface SetAside {
  readonly folder: string;
  /** A community's backups, unless it kept them elsewhere. */
  readonly backups?: string;
}

/** They are numbered, because a machine without a battery may start with a wrong clock. */
function findNewest({ dir }: Folders) {
  const found = readdirSync(dir).flatMap((name) => {
    const [, kind, number] = NAME.exec(name) ?? [];
    if (kind === undefined) return [];
    return { folder: join(dir, name), kind: kind as 'community' | 'home', number: Number(number) };
  });
  return found.sort((a, b) => b.number - a.number)[0];
}

export const locateRole = (folders: Folders, role: Role): string =>
  role === 'home' ? folders.home : folders.community;

export function findSetAside(folders: Folders): SetAside | undefined {
  const { folder } = findNewest(folders) ?? {};
  if (folder === undefined) return undefined;
  const backups = join(folder, 'backups');
  return { folder, ...(existsSync(backups) && { backups }) };
}

/** Returns the folder's new path. */
export function renameRole(folders: Folders, role: Role): string {
  const from = locateRole(folders, role);
  const to = `${from}.set-aside-${(findNewest(folders)?.number ?? 0) + 1}`;
  renameSync(from, to);
  return to;
}

/** For the folder of an unfinished choice. Its keys are kept: their account may hold money. */
export function renameUnused(folder: string): void {
  if (existsSync(folder)) renameSync(folder, `${folder}.unused-${Date.now()}`);
}

/** Only the newest can return, because an older one may have been restored and run since. */
export function putBackNewest(folders: Folders): void {
  const newest = findNewest(folders);
  if (newest === undefined) return;
  renameUnused(folders[newest.kind]);
  renameSync(newest.folder, folders[newest.kind]);
}
