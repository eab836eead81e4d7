// `busbar snapshot export|import`: the newest state of a chain in a file, for a node that begins
// anew and would take days to get all blocks.
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import type { NodeOptions as NodeFile } from '../../../node/src/config.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import type { KeyOptions } from '../../../operator/src/signing/keystore.js';
import { checkReplaceable } from '../../../operator/src/files/overwrite.js';
import { printJson, printLine } from '../../../operator/src/print.js';
import {
  exportSnapshot,
  fetchSnapshot,
  type Imported,
  importSnapshot,
  optionsIn,
} from '../../../operator/src/snapshot/snapshotFile.js';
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
The node may run, and goes on. The file tells what homes do: keep it as you keep the node's folder.

Example:
  $ busbar snapshot export lindenhof.snapshot --dir /var/lib/busbar/node`;

const IMPORT_HELP = `
The node must be stopped, without blocks, and have its genesis file. Every part of the snapshot is
checked first: the validators of the genesis file have signed it, or nothing is written. Blocks from
before it are not in it; the node gets those after it from the others.

Example:
  $ busbar snapshot import lindenhof.snapshot --dir /var/lib/busbar/node
  $ busbar start --config /var/lib/busbar/node/node.toml`;

const FETCH_HELP = `
The node must be stopped, without blocks, and have its genesis file and its key. It asks the other
nodes of the chain, one after the other, and checks every part as with \`snapshot import\`.

Example:
  $ busbar snapshot fetch --dir /var/lib/busbar/node --password-file /etc/busbar/node.password`;

const TRUST =
  'the block of the snapshot, as a node that you trust has it; needed only where none of the ' +
  'validators of the genesis file are left';

const dirOption = (): Option =>
  new Option('--dir <dir>', 'directory of the node, with its node.toml').env('BUSBAR_DIR');

export function register(program: Command): void {
  const snapshot = program
    .command('snapshot')
    .description('let a new node begin with the newest state instead of the first block');
  withNode(snapshot.command('export'))
    .description('write the newest state of a node to a file')
    .argument('<file>', 'where to write it')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', EXPORT_HELP)
    .action(save);
  withPassword(snapshot.command('fetch'))
    .description('begin a node without blocks with the newest state of another')
    .addOption(dirOption())
    .option('--config <file>', 'options file of the node (TOML)')
    .option('--trust <height:hash>', TRUST)
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', FETCH_HELP)
    .action(fetchState);
  snapshot
    .command('import')
    .description('begin a node without blocks with a snapshot')
    .argument('<file>', 'what `snapshot export` has written')
    .addOption(dirOption())
    .option('--config <file>', 'options file of the node (TOML)')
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
  throw new ProtocolError('USAGE', 'which node? Give --dir DIR with its node.toml');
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
  printLine(`${own.name} begins with block ${loaded.height}:${loaded.hash}; start it now`);
  if (loaded.doubtful)
    printLine('its record of signatures was older: it votes again a few blocks after its start');
}
