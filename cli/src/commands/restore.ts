// `busbar restore`: the folder of a node out of its backup.
import { join } from 'node:path';
import type { Command } from 'commander';
import { readOptionalCode } from '../../../community/src/recovery/code.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { restoreBackup } from '../../../node/src/backup/restore.js';
import { hasStore } from '../../../node/src/store/stopped.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { isRegisterSound, restoreRegister } from '../../../community/src/backups/register.js';
import { type Imported, importSnapshot } from '../snapshot/snapshotFile.js';
import { printRestoreEvent } from '../setup/restoreMessages.js';

interface RestoreOptions {
  readonly dir: string;
  readonly trust?: string;
  readonly erasures?: string;
  readonly recoveryCode?: string;
  readonly json?: boolean;
}

const HELP = `
Make sure that the old node never runs again: only one process may use a key. The restored node
signs nothing until the chain has advanced by a few blocks, because the backup does not record what
the old node signed after it was made.

Example:
  $ busbar restore node.backup --dir /var/lib/busbar/node
  $ busbar start --config /var/lib/busbar/node/node.toml`;

export function register(program: Command): void {
  program
    .command('restore')
    .argument('<file>', 'file written by `busbar backup`')
    .requiredOption('--dir <dir>', 'directory to create; it must be empty or not exist')
    .option(
      '--trust <height:hash>',
      'block of the saved state, taken from a node that you trust; needed only if none of the ' +
        'validators in the genesis file remain',
    )
    .option('--erasures <file>', "the register's newest erasures.txt; its members are erased again")
    .option('--recovery-code <code>', 'opens an encrypted backup')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(restore);
}

/** Without it the node is as good, and gets all blocks from the others. */
const beginWith =
  (trust: string | undefined) =>
  async (folder: string, snapshot: string): Promise<Imported | undefined> => {
    try {
      return await importSnapshot(snapshot, loadOptions(join(folder, 'node.toml')), trust);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      printDiagnostic(
        `the state in the backup could not be used, and was skipped: ${error.code}: ` +
          `${error.message}`,
      );
      return undefined;
    }
  };

async function restore(file: string, options: RestoreOptions): Promise<void> {
  const { dir, trust, erasures, json } = options;
  const onProgress = (height: bigint): void => printRestoreEvent({ kind: 'executed', height });
  const backup = {
    file,
    keys: readOptionalCode(options.recoveryCode),
    isRegisterSound,
    onProgress,
  };
  const { password, state } = await restoreBackup(backup, dir, beginWith(trust), async (folder) => {
    const erasureLists = await restoreRegister(folder, { file, erasures });
    if (erasureLists !== undefined) printRestoreEvent({ kind: 'register', file, erasureLists });
  });
  const config = join(dir, 'node.toml');
  if (json === true)
    return printJson({ config, password: password ?? null, height: state?.height ?? null });
  printLine(`options    ${config}`);
  if (password !== undefined) printLine(`password   ${password}`);
  if (state !== undefined) printLine(`blocks     the node starts at height ${state.height}`);
  else if (hasStore(join(dir, 'data')))
    printLine(
      'blocks     included; a community on one machine is restored with busbar run instead',
    );
  else printLine('blocks     none: the node will download them from its peers');
  printLine('next       make sure that the old node stays off, then start the restored node');
}
