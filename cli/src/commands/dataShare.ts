// `busbar data share PATH...`: allocates interval data by one key, or compares the keys.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  allocateCommunity,
  compareKeys,
  readCommunity,
  type ShareOptions,
} from '../../../lab/src/data/share.js';
import {
  formatShares,
  plotComparison,
  printAllocation,
  printComparison,
} from '../../../lab/src/data/shareReport.js';
import { SHARING_KEYS, type SharingKey } from '../../../market/src/sharing/model.js';
import { oneOf } from '../../../formats/src/portal/options.js';
import { writeText } from '../../../formats/src/files/write.js';
import { type JsonOption, printDiagnostic, printJson } from '../../../platform/src/print.js';
import { addDataOptions } from '../options/data.js';

const HELP = `
Without --key it compares the keys and suggests the best static shares.
See docs/markets/sharing.md.

Examples:
  $ busbar data share report.xlsx --key dynamic --json
  $ busbar data share report.xlsx --key static --shares shares.csv
  $ busbar data share deliveries/ --plot keys.svg --suggest shares.csv`;

interface Options extends ShareOptions, JsonOption {
  readonly key?: SharingKey;
  readonly plot?: string;
  readonly suggest?: string;
}

export function addShareCommand(data: Command): void {
  const share = data
    .command('share')
    .description('allocate interval data by a key of energy sharing, or compare the keys')
    .argument('<path...>', 'files of interval data, or folders or ZIP files of them')
    .option('--key <key>', SHARING_KEYS.join(', '), oneOf('--key', SHARING_KEYS))
    .option('--shares <file>', 'for static: a table point,share, with 0.25 or 25%')
    .option('--ranks <file>', 'for priority: a table point,rank; the lowest is served first')
    .option('--factors <file>', 'a table point,factor for points that take part with under 100%')
    .option('--plot <file>', 'write the comparison of the keys to a new SVG file')
    .option('--suggest <file>', 'write the best static shares to a new CSV file');
  addDataOptions(share)
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(run);
}

function run(paths: string[], { key, plot, suggest, json, ...options }: Options): void {
  if (key !== undefined && (plot ?? suggest) !== undefined)
    throw new ProtocolError('USAGE', '--plot and --suggest compare the keys; leave out --key');
  const community = readCommunity(paths, options, printDiagnostic);
  if (key !== undefined) {
    (json ? printJson : printAllocation)(allocateCommunity(community, key));
    return;
  }
  const comparison = compareKeys(community);
  if (plot !== undefined) writeText(plot, plotComparison(comparison), { flag: 'wx' });
  if (suggest !== undefined) writeText(suggest, formatShares(comparison), { flag: 'wx' });
  (json ? printJson : printComparison)(comparison);
}
