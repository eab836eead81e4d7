// The tasks that give an older community the settings of a new one.
import { z } from 'zod';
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
    summary: 'Lists the corrections that the next run would issue once the tasks are confirmed.',
    scope: 'billing',
    params: z.strictObject({}),
    isLong: true,
    async run({ register, client, onProgress }) {
      if (findSettings(register)?.closedDays !== 'keep') return { corrections: undefined };
      const books = await openBooks(register, client);
      return { corrections: await previewClosedDays(books, onProgress) };
    },
  }),
  settings_confirmTasks: defineAction({
    summary: 'Does or proposes every task that deletes nothing.',
    scope: 'settings',
    params: z.strictObject({}),
    isLong: true,
    needsPassword: true,
    describe: () => '',
    run: confirmTasks,
  }),
};
