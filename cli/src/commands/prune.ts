// `busbar prune`: drops the transactions of old blocks of a node that is stopped, all at once. One
// that runs does it by itself where its options say so.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { hasStore, pruneStopped } from '../../../node/src/store/stopped.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { readGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import { printDiagnostic, printJson, printLine } from '../../../operator/src/print.js';

interface PruneFlags {
  readonly dir?: string;
  readonly config?: string;
  readonly days?: string;
  readonly json?: boolean;
}

const HELP = `
The node must be stopped. To prune while it runs, a little every day, write into its node.toml:
  pruneAfterDays = 400

Balances, bills, statements and all proofs stay. Gone for good are the transactions themselves. Keep
at least two nodes of a community that have all blocks.

Example:
  $ busbar prune --days 400 --dir /var/lib/busbar/node`;

export function register(program: Command): void {
  program
    .command('prune')
    .description('drop the transactions of old blocks of a node, to save space')
    .option('--dir <dir>', 'directory of the node, with its node.toml')
    .option('--config <file>', 'options file of the node (TOML)')
    .option('--days <n>', 'keep blocks of so many days; default: pruneAfterDays of the options')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(prune);
}

function daysOf(given: string | undefined, option: number | undefined): number {
  if (given === undefined && option !== undefined) return option;
  if (given !== undefined && /^[1-9]\d{0,4}$/.test(given)) return Number(given);
  throw new ProtocolError('USAGE', 'blocks of how many days are to stay? Give --days N, 1 or more');
}

/** So often it is told how far it is, ms. */
const TELL_MS = 1000;

async function prune({ dir, config, days, json }: PruneFlags): Promise<void> {
  const path = config ?? (dir === undefined ? undefined : join(dir, 'node.toml'));
  if (path === undefined || !existsSync(path))
    throw new ProtocolError('USAGE', 'which node? Give --dir DIR with its node.toml');
  const { dataDir, genesis, pruneAfterDays } = loadOptions(path);
  const kept = daysOf(days, pruneAfterDays);
  if (!hasStore(dataDir)) throw new ProtocolError('NOT_READY', `${dataDir} has no blocks yet`);
  const { chainId } = readGenesis(readGenesisJson(genesis ?? join(dataDir, 'genesis.json')));
  let toldAt = performance.now();
  const done = await pruneStopped(dataDir, {
    ...{ chainId, days: kept },
    onBlocks(blocks) {
      if (performance.now() - toldAt < TELL_MS) return;
      toldAt = performance.now();
      printDiagnostic(`pruned ${blocks} blocks`);
    },
  });
  const { blocks, firstBlock, bytesBefore, bytes } = done;
  if (json === true) return printJson({ ...done, firstBlock: `${firstBlock}` });
  const MB = (size: number): string => `${(size / 1e6).toFixed(1)} MB`;
  printLine(`pruned     ${blocks} blocks; all from ${firstBlock} on are whole`);
  printLine(`store      ${MB(bytes)}, before ${MB(bytesBefore)}`);
}
