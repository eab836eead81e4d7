// `busbar prune`: drops the transactions of old blocks of a node that is stopped, all at once. One
// that runs does it by itself where its options say so.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { hasStore, pruneStopped } from '../../../node/src/store/stopped.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { readGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { formatCount } from '../../../core/src/plural.js';

interface PruneFlags {
  readonly dir?: string;
  readonly config?: string;
  readonly days?: string;
  readonly json?: boolean;
}

const HELP = `
The node must be stopped. To let a running node prune a little every day, add this to its node.toml:
  pruneAfterDays = 400

Balances, bills, statements and all proofs are kept; only the transactions themselves are deleted,
permanently. With [retentionDays] in node.toml, old events and bills are deleted too. Keep at least
two nodes in the community that have all blocks. To let data expire on all nodes, and only once they
are invoiced, see busbar retention.

Example:
  $ busbar prune --days 400 --dir /var/lib/busbar/node`;

export function register(program: Command): void {
  program
    .command('prune')
    .addOption(new Option('--dir <dir>', "the node's directory, with node.toml").env('BUSBAR_DIR'))
    .option('--config <file>', "the node's configuration file (TOML)")
    .option('--days <n>', 'number of days of blocks to keep; default: pruneAfterDays in node.toml')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(prune);
}

function daysOf(given: string | undefined, option: number | undefined): number {
  if (given === undefined && option !== undefined) return option;
  if (given !== undefined && /^[1-9]\d{0,4}$/.test(given)) return Number(given);
  throw new ProtocolError(
    'USAGE',
    'give the number of days of blocks to keep with --days N, where N is 1 or more',
  );
}

/** So often it is told how far it is, ms. */
const TELL_MS = 1000;

async function prune({ dir, config, days, json }: PruneFlags): Promise<void> {
  const path = config ?? (dir === undefined ? undefined : join(dir, 'node.toml'));
  if (path === undefined || !existsSync(path))
    throw new ProtocolError(
      'USAGE',
      'no node was named: give --dir DIR, the directory that contains its node.toml',
    );
  const { dataDir, genesis, pruneAfterDays, retentionDays } = loadOptions(path);
  const kept = daysOf(days, pruneAfterDays);
  if (!hasStore(dataDir)) throw new ProtocolError('NOT_READY', `${dataDir} has no blocks yet`);
  const { chainId } = readGenesis(readGenesisJson(genesis ?? join(dataDir, 'genesis.json')));
  let toldAt = performance.now();
  const done = await pruneStopped(dataDir, {
    ...{ chainId, days: kept, retentionDays },
    onBlocks(blocks) {
      if (performance.now() - toldAt < TELL_MS) return;
      toldAt = performance.now();
      printDiagnostic(`pruned ${formatCount(blocks, 'block')}`);
    },
  });
  const { blocks, firstBlock, bytesBefore, bytes } = done;
  if (json === true) return printJson({ ...done, firstBlock: `${firstBlock}` });
  const MB = (size: number): string => `${(size / 1e6).toFixed(1)} MB`;
  printLine(
    `pruned     ${formatCount(blocks, 'block')}; blocks from ${firstBlock} on are complete`,
  );
  printLine(`store      ${MB(bytes)}, previously ${MB(bytesBefore)}`);
}
