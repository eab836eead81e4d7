// Backups, and whether members can reach their pages. No route returns a backup: it holds the key.
import { z } from 'zod';
import { backUpCommunity, listBackups } from '../../backups/backUp.js';
import { checkReach } from '../../office/reach.js';
import { defineAction, defineQuery } from '../route.js';

const none = z.strictObject({});

export const backupsRoutes = {
  backups_list: defineQuery({
    params: none,
    run(office) {
      const { backups, ...place } = listBackups(office);
      const nowMs = office.register.now();
      const aged = backups.map((one) => ({ ...one, ageMs: Math.max(0, nowMs - one.madeMs) }));
      return { ...place, backups: aged };
    },
  }),
  backups_create: defineAction({
    params: none,
    isLong: true,
    describe: () => '',
    run: backUpCommunity,
  }),
  backups_reach: defineQuery({ params: none, run: checkReach }),
};
