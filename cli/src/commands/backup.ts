// `busbar backup`: what a node has that no other could give it, in one file.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { saveBackup } from '../../../node/src/backup/save.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import { firstLineOf, type KeyOptions } from '../../../operator/src/signing/keystore.js';
import { checkReplaceable } from '../../../operator/src/files/overwrite.js';
import { printJson, printLine } from '../../../operator/src/print.js';
import { exportSnapshot } from '../../../operator/src/snapshot/snapshotFile.js';
import { withNode } from '../options/node.js';
import { withPassword } from '../options/signing.js';

interface BackupOptions extends NodeOptions, KeyOptions {
  readonly state?: boolean;
  readonly json?: boolean;
}

const HELP = `
In the file are the key of the node, its options and tokens, the genesis file, approvals of
upgrades and invitations. The node may run. With --password-file the password of the key is in it,
too: who has the file then has the key.

Blocks are not in it, since the other nodes have them. With --state a restored node need not get
them all: it begins with the newest state.

Example:
  $ busbar backup node.backup --dir /var/lib/busbar/node \\
      --password-file /etc/busbar/node.password`;

export function register(program: Command): void {
  withPassword(withNode(program.command('backup')))
    .description('save the files needed to restore a node')
    .argument('<file>', 'where to write it; only you can read it')
    .option('--state', 'with the newest state of the chain')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(backup);
}

async function backup(file: string, options: BackupOptions): Promise<void> {
  checkReplaceable(file, 'backup');
  const config =
    options.config ?? (options.dir === undefined ? '' : join(options.dir, 'node.toml'));
  if (!existsSync(config))
    throw new ProtocolError('USAGE', 'which node? Give --dir DIR with its node.toml');
  const password =
    options.passwordFile === undefined ? undefined : firstLineOf(options.passwordFile);
  const snapshot = options.state === true ? `${file}.state` : undefined;
  try {
    const state = snapshot === undefined ? null : await exportSnapshot(snapshot, options);
    const files = await saveBackup(file, { config, password, snapshot });
    if (options.json === true) return printJson({ file, files, state });
    printLine(`file       ${file}: ${files.join(', ')}`);
    if (state !== null) printLine(`state      of block ${state.height}`);
    if (password === undefined)
      printLine('password   not in it: keep the password of the key, too, or give --password-file');
  } finally {
    if (snapshot !== undefined) rmSync(snapshot, { force: true });
  }
}
