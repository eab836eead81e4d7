// The tasks of a community's folder in a terminal: `doctor` names them, and `upgrade settings`
// does the one that needs no recovery code. An unfinished restore comes before all of them.
import { dirname } from 'node:path';
import { isRestoreUnfinished } from '../../../community/src/backups/claim.js';
import { isRegisterCurrent, useRegister } from '../../../community/src/office/openRegister.js';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import { listFolderTasks } from '../../../community/src/console/folderTasks.js';
import { findSettings } from '../../../community/src/register/settings.js';
import { openBooks } from '../../../community/src/sharing/books.js';
import { correctClosedDays, previewClosedDays } from '../../../community/src/sharing/closedDays.js';
import { printFixed } from '../../../core/src/decimal.js';
import { formatCount } from '../../../core/src/plural.js';
import { loadOptions } from '../../../node/src/config.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import { type Finding, fault } from '../../../operator/src/doctor/finding.js';
import { createSettingFinding } from '../../../operator/src/doctor/settings.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

const SKIPS_UPKEEP = { skipsUpkeep: true };

/** A register that is not migrated yet stays unopened, so that nothing changes. */
function findCurrentRegister(options: NodeOptions): string | undefined {
  const dir = findRegisterDir(options);
  return dir !== undefined && isRegisterCurrent(dir) ? dir : undefined;
}

export async function listTaskFindings(config: string): Promise<Finding[]> {
  const own = dirname(config);
  if (isRestoreUnfinished(own))
    return [fault('files', 'a restore is unfinished', `finish it: busbar setup --dir ${own}`)];
  const dir = findCurrentRegister({ config });
  if (dir === undefined) return [];
  const tasks = await useRegister(
    dir,
    (register) => listFolderTasks({ register, config }),
    SKIPS_UPKEEP,
  );
  const hasConsole = loadOptions(config).console !== undefined;
  return tasks.flatMap((task) => {
    if (task.name === 'closedDays')
      return createSettingFinding(task, 'Run: busbar upgrade settings');
    if (hasConsole) return createSettingFinding(task, 'Open the console, and go to Settings.');
    const next = 'Run: busbar backup FILE --recovery-code CODE';
    return task.name === 'encryption' ? createSettingFinding(task, next) : [];
  });
}

export interface ClosedDaysTask {
  /** What the next run would then correct. */
  readonly preview: readonly string[];
  carryOut(): Promise<void>;
}

/** Undefined unless the node has a register that keeps closed days as they were billed. */
export async function prepareClosedDays(
  options: NodeOptions,
  client: RpcClient,
): Promise<ClosedDaysTask | undefined> {
  const dir = findCurrentRegister(options);
  if (dir === undefined) return undefined;
  return useRegister(dir, async (register) => {
    const settings = findSettings(register);
    if (settings?.closedDays !== 'keep') return undefined;
    const corrections = await previewClosedDays(await openBooks(register, client));
    const preview = [
      `The next run would issue ${formatCount(corrections.length, 'correction')}.`,
      ...corrections.map(
        ({ name, cents }) => `${name}: ${printFixed(cents, 2)} ${settings.currency}`,
      ),
    ];
    return { preview, carryOut: () => useRegister(dir, correctClosedDays) };
  });
}
