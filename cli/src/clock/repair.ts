// `busbar clock repair`: shows which blocks are dated in the future, annuls them, and reports.
import { dirname } from 'node:path';
import { checkToday, confirmDate } from '../../../community/src/register/trustedDate.js';
import { quoteForShell } from '../../../launcher/src/setup/defaultDir.js';
import type { Annulment } from '../../../core/src/annulment.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { previewRepair, type Repaired, repairChain } from '../../../node/src/repair/repair.js';
import { type JsonOption, printJson, printLine } from '../../../platform/src/print.js';
import { describeStart } from '../../../operator/src/startAdvice.js';
import { createProgressPrinter } from '../printing/progress.js';

export interface RepairOptions extends JsonOption {
  readonly today?: string;
  readonly blocks?: string;
}
const MAX_LISTED = 20;

const formatCode = ({ firstHeight, lastHeight, timeMs }: Annulment): string =>
  `${firstHeight}-${lastHeight}-${timeMs}`;

function parseCode(code: string): Annulment {
  const [, first, last, time] = /^(\d{1,15})-(\d{1,15})-(\d{1,15})$/.exec(code) ?? [];
  if (first === undefined || last === undefined || time === undefined)
    throw new ProtocolError('USAGE', "--blocks: copy the code that the centre's repair printed");
  return { firstHeight: BigInt(first), lastHeight: BigInt(last), timeMs: BigInt(time) };
}

function printRepaired({ annulment, transactions, oldFolder }: Repaired, config: string): void {
  const failed = transactions.filter(({ code }) => code !== 'OK');
  printLine(`Annulled the date of blocks ${annulment.firstHeight} to ${annulment.lastHeight}.`);
  if (transactions.length > 0)
    printLine(
      `Their transactions: ${transactions.length - failed.length} kept, ${failed.length} not.`,
    );
  for (const { id, kind, code } of failed.slice(0, MAX_LISTED))
    printLine(`  not kept: ${kind} ${id} (${code})`);
  if (failed.length > MAX_LISTED) printLine('  The explorer shows the others in those blocks.');
  if (oldFolder !== undefined) printLine(`The old store and genesis file are in ${oldFolder}.`);
  const command = loadOptions(config).console === undefined ? 'start' : 'setup';
  const dir = dirname(config);
  const own = `its service, or busbar ${command} --dir ${quoteForShell(dir)}`;
  printLine(`Start the node again with ${describeStart(dir, own)}`);
  printLine(
    'If the community has other nodes, stop each one, and run this before it starts again:',
  );
  printLine(`  busbar clock repair --blocks ${formatCode(annulment)}`);
}

async function refuseWithPreview(config: string): Promise<void> {
  const found = await previewRepair(loadOptions(config));
  const what =
    found === undefined
      ? 'no further block is dated after'
      : `blocks ${found.firstHeight} to ${found.lastHeight} are dated after`;
  throw new ProtocolError(
    'USAGE',
    `${what} this machine's clock, and nothing was changed. To repair the chain, confirm ` +
      "today's date from a calendar: busbar clock repair --today YYYY-MM-DD",
  );
}

export async function runRepair(config: string, options: RepairOptions): Promise<void> {
  const { today, blocks } = options;
  if (today === undefined && blocks === undefined) return refuseWithPreview(config);
  // With a clock that is behind, good blocks would seem to be in the future.
  if (today !== undefined) checkToday(today, Date.now());
  const annulment = blocks === undefined ? undefined : parseCode(blocks);
  const report = createProgressPrinter();
  const onProgress = (done: number, total: number): void =>
    report(`Executing the blocks again: ${done} of ${total}`);
  const repaired = await repairChain(loadOptions(config), { annulment, onProgress });
  if (today !== undefined) confirmDate(config, today, Date.now());
  if (options.json === true)
    printJson({
      blocks: repaired === undefined ? null : formatCode(repaired.annulment),
      transactions: repaired?.transactions ?? [],
      oldFolder: repaired?.oldFolder ?? null,
    });
  else if (repaired === undefined) printLine('No block is dated in the future: nothing to repair.');
  else printRepaired(repaired, config);
}
