// `busbar meter gaps`: where the meter of a home was not read, and what that cost.
import type { Command } from 'commander';
import { openAccount, type PageOptions } from '../../../operator/src/participant/accountPage.js';
import { momentIn, timeOf } from '../../../operator/src/chainTime.js';
import { moneyOf } from '../../../operator/src/connection/client.js';
import {
  describeStall,
  gapLines,
  gapsOf,
  qualityText,
} from '../../../community/src/meterChecks/gaps.js';
import { printJson, printLine } from '../../../operator/src/print.js';
import { withAccount } from '../options/account.js';

interface GapsOptions extends PageOptions {
  readonly from?: string;
  readonly to?: string;
}

const HELP = `
The list goes back as far as periods can be corrected: 30 days, unless the market's parameters set
another limit.

Examples:
  $ busbar meter gaps --dir home
  $ busbar meter gaps bb1... --from 2026-12-22T00:00+01:00 --dir ./net`;

export function registerGaps(meter: Command): void {
  withAccount(meter.command('gaps'))
    .description(
      'show when a meter sent no readings or stalled, what that cost, and what was refunded',
    )
    .option(
      '--from <time>',
      'start of the range, such as 2026-12-22T00:00+01:00, or in ms of chain time',
    )
    .option('--to <time>', 'end of the range (exclusive)')
    .addHelpText('after', HELP)
    .action(gaps);
}

async function gaps(given: string | undefined, options: GapsOptions): Promise<void> {
  const at = await openAccount(given, options);
  const { from, to } = options;
  const found = await gapsOf(at, {
    ...(from !== undefined && { from: String(momentIn(at, from, 'from')) }),
    ...(to !== undefined && { to: String(momentIn(at, to, 'to')) }),
  });
  if (options.json === true)
    return printJson({ account: at.page.account, ...found, ...moneyOf(at.parameters) });
  const since = found.since === '0' ? '' : `; records begin at ${timeOf(at, found.since)}`;
  printLine(`${qualityText(found)}${since}`);
  for (const gap of found.gaps) for (const line of gapLines(at, gap)) printLine(line);
  for (const stall of found.stalls) for (const line of describeStall(at, stall)) printLine(line);
}
