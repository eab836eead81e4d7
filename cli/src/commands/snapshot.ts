// `busbar snapshot export|import`: the newest state of a chain in a file, for a node that begins
// anew and would take days to get all blocks.
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import type { NodeOptions as NodeFile } from '../../../node/src/config.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import type { KeyOptions } from '../../../operator/src/keys/keystore.js';
import { checkReplaceable } from '../../../formats/src/files/overwrite.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import {
  exportSnapshot,
  fetchSnapshot,
  type Imported,
  importSnapshot,
  optionsIn,
} from '../snapshot/snapshotFile.js';
import { withNode } from '../options/node.js';
import { withPassword } from '../options/signing.js';

interface ExportOptions extends NodeOptions {
  readonly json?: boolean;
}

interface ImportOptions {
  readonly dir?: string;
  readonly config?: string;
  readonly trust?: string;
  readonly json?: boolean;
}

const EXPORT_HELP = `
You can export a snapshot while the node is running. The file contains the households' data, so
protect it as you protect the node's directory.

Example:
  $ busbar snapshot export lindenhof.snapshot --dir /var/lib/busbar/node`;

const IMPORT_HELP = `
The node must be stopped, have its genesis file, and have no blocks yet. Every part of the snapshot
is first verified against the signatures of the validators in the genesis file; if that fails,
nothing is written. The node will not have the blocks before the snapshot, and downloads later
blocks from its peers.

Example:
  $ busbar snapshot import lindenhof.snapshot --dir /var/lib/busbar/node
  $ busbar start --config /var/lib/busbar/node/node.toml`;

const FETCH_HELP = `
The node must be stopped, have its genesis file and key, and have no blocks yet. The command asks
the chain's other nodes in turn, and verifies every part as "busbar snapshot import" does.

Example:
  $ busbar snapshot fetch --dir /var/lib/busbar/node --password-file /etc/busbar/node.password`;

const TRUST =
  'block of the snapshot, taken from a node that you trust; needed only if none of the ' +
  'validators in the genesis file remain';

const dirOption = (): Option =>
  new Option('--dir <dir>', "the node's directory, with node.toml").env('BUSBAR_DIR');

export function register(program: Command): void {
  const snapshot = program.command('snapshot');
  withNode(snapshot.command('export'))
    .description("write a snapshot of a node's newest state to a file")
    .argument('<file>', 'snapshot file to write')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', EXPORT_HELP)
    .action(save);
  withPassword(snapshot.command('fetch'))
    .description('initialise an empty node with a snapshot downloaded from another node')
    .addOption(dirOption())
    .option('--config <file>', "the node's configuration file (TOML)")
    .option('--trust <height:hash>', TRUST)
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', FETCH_HELP)
    .action(fetchState);
  snapshot
    .command('import')
    .description('initialise an empty node from a snapshot file')
    .argument('<file>', 'file written by `snapshot export`')
    .addOption(dirOption())
    .option('--config <file>', "the node's configuration file (TOML)")
    .option('--trust <height:hash>', TRUST)
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', IMPORT_HELP)
    .action(load);
}

async function save(file: string, options: ExportOptions): Promise<void> {
  checkReplaceable(file, 'snapshot');
  const saved = await exportSnapshot(file, options);
  if (options.json === true) return printJson({ file, ...saved });
  printLine(`block      ${saved.height}:${saved.hash}`);
  printLine(`file       ${file}, ${Math.ceil(Number(saved.bytes) / 1000)} kB`);
}

async function nodeIn(options: ImportOptions): Promise<NodeFile> {
  const own = await optionsIn(options);
  if (own !== undefined) return own;
  throw new ProtocolError(
    'USAGE',
    'no node was named: give --dir DIR, the directory that contains its node.toml',
  );
}

async function load(snapshot: string, options: ImportOptions): Promise<void> {
  const own = await nodeIn(options);
  tell(own, await importSnapshot(snapshot, own, options.trust), options);
}

async function fetchState(options: ImportOptions & KeyOptions): Promise<void> {
  const own = await nodeIn(options);
  tell(own, await fetchSnapshot(own, options), options);
}

function tell(own: NodeFile, loaded: Imported, options: ImportOptions): void {
  if (options.json === true) return printJson(loaded);
  printLine(
    `${own.name} will start from block ${loaded.height}:${loaded.hash}; start the node now`,
  );
  if (loaded.doubtful)
    printLine(
      "the node's record of signatures is older than the snapshot, so it will resume voting a " +
        'few blocks after it starts',
    );
}
