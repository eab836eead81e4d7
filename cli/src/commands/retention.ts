// `busbar retention`: shows how long nodes keep households' data, and proposes other periods.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { SETUP_RETENTION } from '../../../core/src/retention.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { confirmProposal, propose } from '../governance/proposal.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { openNodeFor } from '../governance/confirmation.js';
import { withNode } from '../options/node.js';
import { withSubmit } from '../options/signing.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { explainRetention, checkPeriods } from '../../../community/src/console/retention.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { formatCount } from '../../../core/src/plural.js';
import { submitAndPrint } from '../printing/submit.js';

interface ProposeFlags extends SubmitOptions {
  readonly centreDays: string;
  readonly nodeDays: string;
  readonly yes?: boolean;
}

const INVOICED_HELP = `
No node deletes a day that is not invoiced. A community with a console reports its invoiced days by
itself. Use this command only if you bill in another way.

Example:
  $ busbar retention invoiced 2027-03-31 --config node.toml`;

export function register(program: Command): void {
  const retention = program.command('retention');
  withNode(retention.command('show', { isDefault: true }))
    .description("show the retention periods, and where this node's history begins")
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar retention show --config node.toml')
    .action(showRetention);
  withSubmit(retention.command('propose'))
    .description('propose after how many days nodes delete transactions and events')
    .option('--centre-days <n>', 'on a centre; 0: never', `${SETUP_RETENTION.centreDays}`)
    .option('--node-days <n>', 'on other nodes; 0: never', `${SETUP_RETENTION.nodeDays}`)
    .option('--yes', 'do not ask for confirmation')
    .addHelpText(
      'after',
      '\nExample:\n  $ busbar retention propose --centre-days 400 --node-days 45',
    )
    .action(proposeRetention);
  withSubmit(retention.command('invoiced'))
    .description('tell all nodes up to which day everything is invoiced')
    .argument('<day>', 'YYYY-MM-DD in UTC; a far future day if no invoice needs the blocks')
    .addHelpText('after', INVOICED_HELP)
    .action(markInvoiced);
}

const HOLDS = {
  invoices: 'are not invoiced: close them, or see busbar retention invoiced --help',
  parked: 'have a parked period: see busbar parked',
  disputed: 'have a disputed period, which the regulator has to decide',
  open: 'have periods that can still be settled or corrected',
} as const;

const formatDate = (ms: number): string => formatDay(Math.floor(ms / DAY_MS));
const describeDays = (days: string): string =>
  days === '0' ? 'for good' : `for ${formatCount(days, 'day')}`;

async function showRetention(options: NodeOptions & { readonly json?: boolean }): Promise<void> {
  const found = await openClient(options).call('chain_retention', {});
  if (options.json === true) return printJson(found);
  const { centreDays, nodeDays, firstHeight, firstTime, hold, due } = found;
  printLine(
    `The centre keeps transactions and events ${describeDays(centreDays)}, and other nodes ` +
      `${describeDays(nodeDays)}.`,
  );
  printLine(`This node has them from ${formatDate(Number(firstTime))} (block ${firstHeight}) on.`);
  const sinceMs = Math.max(Number(hold.since), Number(firstTime));
  if (hold.reason === 'vote')
    printLine('Nothing is deleted in the week after a vote, so a second vote can still undo it.');
  else if (sinceMs < Number(due))
    printLine(
      `Deletion waits, because the days from ${formatDate(sinceMs)} ${HOLDS[hold.reason]}.`,
    );
  if (nodeDays === '0') printLine('To let them expire: busbar retention propose');
}

function parseDays(flag: string, text: string): number {
  if (/^\d{1,5}$/.test(text)) return Number(text);
  throw new ProtocolError('USAGE', `${flag}: give a number of days, or 0 to delete nothing`);
}

async function proposeRetention(options: ProposeFlags): Promise<void> {
  const centreDays = parseDays('--centre-days', options.centreDays);
  const nodeDays = parseDays('--node-days', options.nodeDays);
  const actor = await openNodeFor(options, 'retention');
  const body = { market: '', centreDays, nodeDays };
  await checkPeriods(actor, body);
  const { time } = await actor.client.call('node_status', {});
  await confirmProposal(formatEnglish(explainRetention(body, Number(time))), options);
  const about = { centreDays: `${centreDays}`, nodeDays: `${nodeDays}` };
  await propose(actor, { kind: 'retention', body, about }, options);
}

async function markInvoiced(day: string, options: SubmitOptions): Promise<void> {
  const body = { market: '', untilMs: BigInt((parseDay(day) + 1) * DAY_MS) };
  const actor = await openNodeFor(options, 'markInvoiced');
  await submitAndPrint(actor, { kind: 'markInvoiced', body, about: { day } }, options);
}
