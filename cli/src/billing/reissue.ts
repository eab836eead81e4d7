// `busbar books reissue`: cancels documents and issues them again, in either kind of community.
import type { Command } from 'commander';
import { logCommand } from '../../../community/src/access/auditLog.js';
import {
  describeReissue,
  type ReissueResult,
  reissueDocuments,
} from '../../../community/src/billing/reissue.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { wholeNumber } from '../../../operator/src/arguments.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { type JsonOption, printLine, printTable } from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { withKey } from '../options/signing.js';
import { openCentre } from '../../../operator/src/signing/submit.js';
import { backUp, FLAGS, sealIssued, useOwnRegister } from '../sharing/commands.js';
import { createProgress, printResult } from '../sharing/printFindings.js';
import type { ReissueWish } from '../../../community/src/billing/reissueCases.js';
import { formatCount } from '../../../core/src/plural.js';

const HELP = `
A member's invoice, self-billing note and corrections for the days of a run are
cancelled together. The new documents have the prices, VAT, name and address
that are in force now, and payments carry over.

Examples:
  $ busbar books reissue 3-0012 --reason "Wrong address" --dir ./net
  $ busbar books reissue --run 3 --dry-run --dir ./net`;

type Options = NodeOptions &
  JsonOption &
  Omit<ReissueWish, 'run'> & { readonly run?: string; readonly all?: true };

export function addReissue(books: Command): void {
  withKey(withNode(books.command('reissue')))
    .description('cancel a document or a whole run, and issue it again')
    .argument('[number]', 'number of the document')
    .option('--run <n>', 'the documents for the days of this run')
    .option('--all', 'also those of the run on which nothing changes')
    .option('--reason <text>', 'why; it is printed on the new documents')
    .option('--no-reissue', 'only cancel; for a document of fees or manual items')
    .option('--allow-gaps', 'count missing values of changed days as 0')
    .option('--allow-provisional', 'bill provisional values of changed days')
    .option('--dry-run', 'show the amounts; store nothing')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(runReissue);
}

function nameFlags(error: unknown): never {
  if (!(error instanceof ProtocolError) || error.data.findings === undefined) throw error;
  const flags = String(error.data.findings).replace(/\w+/g, (kind) => FLAGS[kind] ?? kind);
  throw new ProtocolError(error.code, `${error.message}. To accept them, give ${flags}`);
}

function printRows(rows: ReissueResult['rows']): void {
  printTable('Documents; the member pays a positive amount', rows, [
    { title: 'member', of: ({ memberNumber, name }) => `${memberNumber} ${name}` },
    { title: 'cancelled', of: ({ cancelled }) => cancelled.join(' ') },
    { title: 'was', of: (row) => printFixed(row.cancelledCents, 2), right: true },
    { title: 'new', of: ({ reissued }) => reissued.join(' ') },
    { title: 'is', of: (row) => printFixed(row.newCents, 2), right: true },
  ]);
}

async function runReissue(number: string | undefined, options: Options): Promise<void> {
  const run = options.run === undefined ? undefined : Number(wholeNumber('--run', options.run));
  const wish = { ...options, number, run, includesUnchanged: options.all };
  const report = await useOwnRegister(options, async (register) => {
    const office = { register, client: openClient(options), onProgress: createProgress() };
    const result = await reissueDocuments(office, wish).catch(nameFlags);
    const findings = result.findings.map(({ kind, text }) => ({ kind, text: formatEnglish(text) }));
    if (options.dryRun === true) return { ...result, findings };
    logCommand(register, 'billing_reissue', describeReissue(wish));
    await sealIssued({ ...office, openCentre: () => openCentre(options) });
    return { ...result, findings, backupError: await backUp(register, options) };
  });
  printResult(report, options, () => {
    printRows(report.rows);
    if (report.unchanged > 0)
      printLine(`Unchanged documents stay: ${report.unchanged}. Give --all to reissue them too.`);
    for (const { kind, text } of report.findings)
      printLine(`${kind === 'gap' ? 'Missing' : 'Provisional'} values: ${text}`);
    printLine(
      options.dryRun === true
        ? 'Nothing was stored.'
        : `Issued ${formatCount(report.documents.length, 'document')}. Use the console to send.`,
    );
  });
}
