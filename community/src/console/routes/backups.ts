// Backups, and whether members can reach their pages. A backup holds the centre's key, so no token
// may move or download it.
import { z } from 'zod';
import { loadOptions } from '../../../../node/src/config.js';
import { backUpCommunity, listBackups, writeDownload } from '../../backups/backUp.js';
import { acceptFolder } from '../../backups/claim.js';
import { listDisks, setBackupFolder } from '../../backups/folder.js';
import { checkBackupFolder } from '../../backups/folderAccess.js';
import { findOffsiteBackup } from '../../backups/offsite.js';
import { isInFuture } from '../../backups/rotation.js';
import { formatLocalUrl } from '../../office/open.js';
import { checkReach } from '../../office/reach.js';
import { readEncryption, requireEncryption, startEncrypting } from '../../recovery/encryption.js';
import { listHeldCopies } from '../../recovery/status.js';
import { defineAction, defineQuery, FileDownload } from '../route.js';

const none = z.strictObject({});
const code = z.string().max(100);

export const backupsRoutes = {
  backups_list: defineQuery({
    summary: 'Lists the backups, and says whether the continuous backup is up to date.',
    scope: 'settings',
    isStable: true,
    params: none,
    run(office) {
      const { backups, ...place } = listBackups(office);
      const copies = listHeldCopies(office.config);
      const nowMs = office.register.now();
      const aged = backups.map((one) => ({
        ...one,
        ageMs: Math.max(0, nowMs - one.madeMs),
        isInFuture: isInFuture(one, nowMs),
      }));
      return {
        ...place,
        backups: aged,
        encryption: readEncryption(office),
        /** The newest backup that has left this computer. */
        offsite: findOffsiteBackup(office.register, { backups, ...place }, copies),
      };
    },
  }),
  backups_create: defineAction({
    summary: "Makes and checks a backup in the community's folder of backups.",
    scope: 'settings',
    isStable: true,
    params: z.strictObject({
      isNewDisk: z
        .boolean()
        .optional()
        .describe('Accepts an empty disk in place of the missing one.'),
    }),
    isLong: true,
    describe: () => '',
    run(office, { isNewDisk }) {
      // Only an empty disk: to take the folder from another machine, the operator chooses it again.
      if (isNewDisk && listBackups(office).continuous.problem?.kind === 'missing')
        acceptFolder(office.config);
      return backUpCommunity(office, { isChecked: true });
    },
  }),
  backups_disks: defineQuery({
    summary: 'Lists the other disks to which this machine can write backups.',
    scope: 'page',
    params: none,
    run: ({ register }) => listDisks(register.dir),
  }),
  backups_setFolder: defineAction({
    summary: 'Changes the folder of backups, and makes an encrypted backup there.',
    scope: 'page',
    params: z.strictObject({ folder: z.string().trim().max(1000), code: code.optional() }),
    isLong: true,
    needsPassword: true,
    describe: () => '',
    async run(office, { folder, code }) {
      checkBackupFolder(folder);
      await requireEncryption(office, code);
      setBackupFolder(office.config, folder);
      return backUpCommunity(office);
    },
  }),
  backups_setEncryption: defineAction({
    summary: 'Encrypts the backups under the recovery code.',
    scope: 'page',
    params: z.strictObject({ code }),
    isLong: true,
    needsPassword: true,
    describe: () => 'on',
    async run(office, { code }) {
      await startEncrypting(office, code);
      return backUpCommunity(office);
    },
  }),
  backups_download: defineAction({
    summary: 'Returns a whole backup, encrypted under the recovery code.',
    scope: 'page',
    params: none,
    isLong: true,
    needsPassword: true,
    describe: () => '',
    async run(office) {
      const { name, file } = await writeDownload(office);
      return new FileDownload(name, 'application/octet-stream', file);
    },
  }),
  backups_reach: defineQuery({
    summary: "Tests whether the members' pages answer at the public address.",
    scope: 'settings',
    params: none,
    run: async (office) => ({
      ...(await checkReach(office)),
      localUrl: formatLocalUrl(loadOptions(office.config)),
    }),
  }),
};
