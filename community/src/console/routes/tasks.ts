// The tasks that give an older community the settings of a new one.
import { z } from 'zod';
import { NEWEST_VERSION } from '../../../../core/src/rules.js';
import { listUnreadyPrograms } from '../../../../operator/src/governance/readiness.js';
import { MAX_MEMBER_ROWS } from '../../register/limits.js';
import { listMembers } from '../../register/members.js';
import { findSettings } from '../../register/settings.js';
import { openBooks } from '../../sharing/books.js';
import { previewClosedDays } from '../../sharing/closedDays.js';
import { defineAction, defineQuery } from '../route.js';
import { confirmTasks, listTasks } from '../tasks.js';

export const taskRoutes = {
  settings_missing: defineQuery({
    summary: 'Lists the settings that a new community has and this one lacks, as tasks.',
    scope: 'settings',
    params: z.strictObject({}),
    run: listTasks,
  }),
  settings_previewTasks: defineQuery({
    summary: 'Lists what would stop under the newest rules, and what the next run would correct.',
    scope: 'billing',
    params: z.strictObject({}),
    isLong: true,
    async run({ register, client, onProgress }) {
      const { version } = await client.call('chain_parameters', {});
      const programs =
        Number(version) < NEWEST_VERSION ? await listUnreadyPrograms(client, NEWEST_VERSION) : [];
      const members = new Map(listMembers(register).map(({ account, name }) => [account, name]));
      const unready = programs.map(({ name }) => ({ id: name, name: members.get(name) ?? name }));
      const keepsDays = findSettings(register)?.closedDays === 'keep';
      const books = keepsDays ? await openBooks(register, client) : undefined;
      return { unready, corrections: books && (await previewClosedDays(books, onProgress)) };
    },
  }),
  settings_confirmTasks: defineAction({
    summary: 'Does or proposes every task that deletes nothing.',
    scope: 'settings',
    params: z.strictObject({
      mayStop: z
        .array(z.string().max(100))
        .max(MAX_MEMBER_ROWS)
        .default([])
        .describe('The `id` of each `unready` program for which the newest rules do not wait.'),
    }),
    isLong: true,
    needsPassword: true,
    describe: () => '',
    run: (office, { mayStop }) => confirmTasks(office, mayStop),
  }),
};
