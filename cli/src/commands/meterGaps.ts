// `busbar meter gaps`: where the meter of a home was not read, and what that cost.
import type { Command } from 'commander';
import { type PageOptions } from '../../../operator/src/participant/accountPage.js';
import { momentIn, timeOf } from '../../../operator/src/chainTime.js';
import { moneyOf } from '../../../operator/src/connection/client.js';
import {
  describeLongGaps,
  describeStall,
  gapLines,
  gapsOf,
  qualityText,
} from '../../../community/src/meterChecks/gaps.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { withAccount } from '../options/account.js';
import { openNamedAccount } from '../accounts/resolve.js';

interface GapsOptions extends PageOptions {
  readonly from?: string;
  readonly to?: string;
}

const HELP = `
The chain cannot tell why readings were missing: the meter, the home program or its node may have
been off. busbar home log shows which.

Single periods are listed for 30 days, unless the market's parameters set another limit. The older
part of a long gap is shown as one sum, which the next reading corrects at grid prices.

Examples:
  $ busbar meter gaps --dir home
  $ busbar meter gaps bb1... --from 2026-12-22T00:00+01:00 --dir ./net`;

export function registerGaps(meter: Command): void {
  withAccount(meter.command('gaps'))
    .description(
      'show when readings were missing or stalled, what that cost, and what was refunded',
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
  const at = await openNamedAccount(given, options);
  const { from, to } = options;
  const span = {
    ...(from !== undefined && { from: String(momentIn(at, from, 'from')) }),
    ...(to !== undefined && { to: String(momentIn(at, to, 'to')) }),
  };
  const found = await gapsOf(at, span);
  if (options.json === true)
    return printJson({ account: at.page.account, ...found, ...moneyOf(at.parameters) });
  const since = found.since === '0' ? '' : `; records begin at ${timeOf(at, found.since)}`;
  printLine(`${qualityText(found)}${since}`);
  for (const line of describeLongGaps(at, found, span)) printLine(line);
  for (const gap of found.gaps) for (const line of gapLines(at, gap)) printLine(line);
  for (const stall of found.stalls) for (const line of describeStall(at, stall)) printLine(line);
}
