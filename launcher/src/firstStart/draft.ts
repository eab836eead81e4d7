// The unfinished choice of a first start. It is kept on disk, so that it survives a restart.
import { existsSync, rmSync } from 'node:fs';
import { z } from 'zod';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import type { Folders } from '../server/folders.js';

const wattHours = z.string().regex(/^\d{1,20}$/);

const draft = z.discriminatedUnion('task', [
  z.object({
    task: z.literal('found'),
    /** Set once the folder is written, until the founder has checked the answers. */
    review: z
      .object({
        name: z.string(),
        market: z.string(),
        currency: z.string(),
        zone: z.string(),
        intervalMinutes: z.number(),
        prices: z.partialRecord(z.enum(['retail', 'feedIn', 'price']), z.string().optional()),
        homesAddress: z.string(),
        recoveryCode: z.string().nullable(),
        /** It is used once the founder has typed the code. */
        backups: z.string().optional(),
      })
      .optional(),
    isConfirmed: z.boolean().optional(),
  }),
  z.object({
    task: z.literal('join'),
    invitation: z.string(),
    number: z.string(),
    importWh: wattHours,
    exportWh: wattHours,
    readMs: z.number(),
  }),
  z.object({ task: z.literal('neighbour'), invitation: z.string() }),
  z.object({ task: z.literal('restoreHome') }),
  z.object({
    task: z.literal('restoreCommunity'),
    source: z.string(),
    homesHost: z.string().nullable().optional(),
    hadNeighbours: z.boolean().optional(),
  }),
  /** The file could not be read. */
  z.object({ task: z.literal('unknown') }),
]);

export type Draft = z.output<typeof draft>;
export type Task = Draft['task'];
export type DraftOf<Name extends Task> = Extract<Draft, { task: Name }>;

export function findDraft(folders: Folders): Draft | undefined {
  if (!existsSync(folders.draft)) return undefined;
  try {
    return draft.parse(JSON.parse(readTextFile(folders.draft)));
  } catch {
    return { task: 'unknown' };
  }
}

/** It can hold an invitation or a recovery code, so only its owner may read the file. */
export const writeDraft = (folders: Folders, value: Draft): void =>
  replaceFile(folders.draft, JSON.stringify(value));

export const removeDraft = (folders: Folders): void => rmSync(folders.draft, { force: true });
