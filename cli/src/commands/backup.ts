// `busbar backup`: what a node has that no other could give it, in one file.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { saveBackup } from '../../../node/src/backup/save.js';
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { isDemoNode } from '../../../node/src/process/genesisFile.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import {
  findKeptPassword,
  firstLineOf,
  type KeyOptions,
} from '../../../operator/src/keys/keystore.js';
import { checkReplaceable } from '../../../formats/src/files/overwrite.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { backUpRegister } from '../../../community/src/backups/register.js';
import { hasRegister, useRegister } from '../../../community/src/office/openRegister.js';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import {
  isEncrypted,
  listWholeFiles,
  requireEncryption,
} from '../../../community/src/recovery/encryption.js';
import { exportSnapshot } from '../snapshot/snapshotFile.js';
import { withNode } from '../options/node.js';
import { withPassword } from '../options/signing.js';

interface BackupOptions extends NodeOptions, KeyOptions {
  readonly state?: boolean;
  readonly recoveryCode?: string;
  readonly json?: boolean;
}

const HELP = `
The backup contains the node's key, configuration and tokens, the genesis file, upgrade approvals,
invitations and the member register. You can make it while the node is running. A backup with a
register is encrypted under the recovery code. With --password-file it also contains the key's
password, so anybody who can read the backup can use the key.

The backup contains no blocks, because a restored node downloads them from its peers. With --state,
the restored node starts from the saved state and downloads only later blocks. The backup of a
community with a console always contains its blocks and its password.

Example:
  $ busbar backup node.backup --dir /var/lib/busbar/node`;

export function register(program: Command): void {
  withPassword(withNode(program.command('backup')))
    .argument('<file>', 'file to write; only you will be able to read it')
    .option('--state', 'include the newest state of the chain')
    .option('--recovery-code <code>', 'encrypts the backups of a member register; needed once')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(backup);
}

/** Whole files that an earlier release has written go on until the operator has typed the code. */
async function checkEncryption(config: string, code: string | undefined): Promise<void> {
  const dir = findRegisterDir({ config });
  if (dir === undefined || !hasRegister(dir) || isDemoNode(loadOptions(config))) return;
  await useRegister(dir, async (register) => {
    if (isEncrypted(config)) return;
    const goesOn = listWholeFiles(register).length > 0;
    if (code !== undefined || !goesOn) return requireEncryption({ config, register }, code);
    printDiagnostic('This backup is not encrypted. Give --recovery-code once to encrypt all.');
  });
}

async function backup(file: string, options: BackupOptions): Promise<void> {
  checkReplaceable(file, 'backup');
  const config =
    options.config ?? (options.dir === undefined ? '' : join(options.dir, 'node.toml'));
  if (!existsSync(config))
    throw new ProtocolError(
      'USAGE',
      'no node was named: give --dir DIR, the directory that contains its node.toml',
    );
  const node = loadOptions(config);
  await checkEncryption(config, options.recoveryCode);
  // A centre with a console may be the only node, and nobody has ever seen its password.
  const hasBlocks = node.console !== undefined;
  const kept = hasBlocks ? findKeptPassword(keyFileOf(node)) : undefined;
  const password = options.passwordFile === undefined ? kept : firstLineOf(options.passwordFile);
  const snapshot = options.state === true && !hasBlocks ? `${file}.state` : undefined;
  try {
    const state = snapshot === undefined ? null : await exportSnapshot(snapshot, options);
    const files = await backUpRegister({ config, file }, (register) =>
      saveBackup(file, { config, password, snapshot, register, hasBlocks }),
    );
    if (options.json === true) return printJson({ file, files, state });
    const shown = new Set(
      files.map((name) =>
        name.replace(/^register\/.*/, 'member register').replace(/^data\/store.*/, 'blocks'),
      ),
    );
    printLine(`file       ${file}: ${[...shown].join(', ')}`);
    if (state !== null) printLine(`state      at block ${state.height}`);
    if (password === undefined)
      printLine(
        "password   not included: keep the key's password separately, or give --password-file",
      );
  } finally {
    if (snapshot !== undefined) rmSync(snapshot, { force: true });
  }
}
