// `busbar statement`: what a household used, sold and paid in a span of time, as a page to print, a
// table or JSON, each figure with its proof.
import type { Command } from 'commander';
import { fetchStatement } from '../../../bills/src/statement/fetch.js';
import { findJournalRange } from '../../../bills/src/statement/balance.js';
import { checkStatement } from '../../../bills/src/statement/check.js';
import { describeCorrection } from '../../../bills/src/statement/correctionText.js';
import { edgesOf } from '../../../bills/src/statement/compose.js';
import type { Statement } from '../../../bills/src/statement/form.js';
import { sealOf } from '../../../bills/src/statement/page.js';
import { limitToMeter, STAGES, splitSum } from '../../../bills/src/statement/parts.js';
import { spanWritten } from '../../../bills/src/statement/dates.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { localText, rowsOf } from '../../../bills/src/statement/span.js';
import { largest } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { messages } from '../../../messages/generated/en/statement.js';
import { LANGUAGES } from '../../../messages/generated/languages.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import { type AccountAt, type PageOptions } from '../../../operator/src/participant/accountPage.js';
import { homeOf } from '../../../operator/src/connection/client.js';
import { gapsOf, qualityText } from '../../../community/src/meterChecks/gaps.js';
import { ownGenesisIfThere } from '../../../operator/src/connection/ownGenesis.js';
import { omitWhoTold } from '../../../operator/src/connection/ownHome.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import {
  type LanguageOption,
  languageOf,
  type SpanOptions,
} from '../../../operator/src/connection/spanOptions.js';
import { formOf, writeStatement } from '../../../operator/src/files/statementFile.js';
import { printStatementBalance } from '../printing/statementBalance.js';
import { withAccount } from '../options/account.js';
import { withSpan } from '../options/billing.js';
import { findSpan } from '../billing/span.js';
import { openNamedAccount } from '../accounts/resolve.js';

interface StatementOptions extends PageOptions, SpanOptions, LanguageOption {
  readonly neighbours: boolean;
  readonly balance: boolean;
  readonly genesis?: string;
  readonly out?: readonly string[];
}

const HELP = `
A single day is listed by hour, a longer range by day, and more than two months by month. Write an
.html file for printing, a .csv file for spreadsheets, or a .json file for programs. "busbar verify"
checks .html and .json files offline.

Examples:
  $ busbar statement --dir home --month 2026-12 --out december.html
  $ busbar statement --dir home --from 2026-12-01 --to 2026-12-15 --language de --out bill.csv`;

export function register(program: Command): void {
  withSpan(withAccount(program.command('statement')))
    .option(
      '--language <language>',
      `language of the files: ${LANGUAGES.join(', ')}; default: this machine's language`,
    )
    .option('--no-neighbours', 'omit the list of trading partners, which takes longest to collect')
    .option('--no-balance', 'omit the balance, top-ups, payouts and transfers')
    .option(
      '--genesis <file>',
      "genesis file with which to verify the statement; default: the node's or home's own",
    )
    .option('--out <files...>', 'write .html, .csv or .json files')
    .addHelpText('after', HELP)
    .action(statement);
}

async function statement(given: string | undefined, options: StatementOptions): Promise<void> {
  const { out = [], json } = options;
  for (const file of out) formOf(file);
  const language = languageOf(options);
  const account = await openNamedAccount(given, options);
  const { client, parameters, page } = account;
  const span = await findSpan(options, parameters);
  const home = given === undefined && options.key === undefined ? homeOf(options) : undefined;
  const name = home && readSettings(home).name;
  const wish = { account: page.account, name, span, withNeighbours: options.neighbours };
  const built = await fetchStatement(client, { ...wish, withBalance: options.balance });
  const seal = sealFor(built, options);
  for (const file of out) writeStatement(file, { statement: built, language, seal });
  if (json === true) return printJson(built);
  printStatement(built);
  printStatementBalance(built);
  await printQuality(account, built);
  omitWhoTold(options);
  if (built.proof.marks.length === 0)
    return printDiagnostic(
      "not verified: these figures are the node's own report, because the chain kept no " +
        'running totals at that time',
    );
  if (seal === undefined)
    return printDiagnostic("not verified: give the chain's genesis file with --genesis FILE");
  const at = localText(span.zone, Number(seal.timeMs + BigInt(built.community.aheadMs)));
  const by = `${seal.signers} ${seal.signers === 1 ? 'validator' : 'validators'}`;
  printLine(`proved       block ${seal.height} of ${at}, signed by ${by}`);
  if (built.balance !== undefined && (await hasUnprovedEntry(client, built, seal.height)))
    printLine(
      'not listed   the newest booking has no proof until the next block: try again shortly',
    );
}

/** Only a later block proves an event, so the balance ends before the entries from `height` on. */
async function hasUnprovedEntry(
  client: AccountAt['client'],
  statement: Statement,
  height: bigint,
): Promise<boolean> {
  const { fromMs, toMs } = findJournalRange(statement);
  const span = { from: String(largest(fromMs, 0n)), to: String(toMs) };
  const page = await client
    .call('account_journal', { account: statement.account, ...span })
    .catch((error: unknown) => {
      // The blocks may have expired, and then none of them is the newest.
      if (error instanceof ProtocolError) return undefined;
      throw error;
    });
  return BigInt(page?.entries[0]?.height ?? 0) >= height;
}

/** undefined: no genesis file is there, or no proof. Throws BAD_PROOF where the node told wrong. */
function sealFor(built: Statement, options: StatementOptions) {
  const known = built.proof.marks.length === 0 ? undefined : ownGenesisIfThere(options);
  if (known === undefined) return undefined;
  const checked = checkStatement(built, known.statement);
  const [fault] = checked.faults;
  if (fault === undefined) return sealOf(checked);
  const { field, says, proved } = fault;
  throw new ProtocolError(
    'BAD_PROOF',
    `the node reported ${field} as ${says}, but its proofs show ${proved}: do not rely on ` +
      "this node's figures, and query another node",
  );
}

function printStatement(statement: Statement): void {
  const { span, sum, community, netting, ties = [] } = statement;
  const { currency } = community;
  const money = (text: string): string => `${written(text.replace('-', ''), 2, 'en')} ${currency}`;
  const kwh = (text: string): string => `${written(text, 1, 'en')} kWh`;
  const word = sum.total.startsWith('-') ? 'you pay' : 'you get';
  const than = sum.saved.startsWith('-') ? 'worse' : 'better';
  printLine(`Statement for ${spanWritten('en', span.from, span.to)} (times in ${span.zone})`);
  printLine(
    `${word}      ${money(sum.total)}, ${money(sum.saved)} ${than} than with the grid alone`,
  );
  const whom = netting === 'off' ? 'the community' : 'neighbours';
  const { boughtKwh: fromKwh, soldKwh: toKwh } = limitToMeter(sum, statement.shared?.sum);
  printLine(`used         ${kwh(sum.importKwh)}, including ${kwh(fromKwh)} from ${whom}`);
  printLine(`fed in       ${kwh(sum.exportKwh)}, including ${kwh(toKwh)} to ${whom}`);
  for (const { tie, boughtKwh, boughtMoney, fees, soldKwh, soldMoney } of ties)
    printLine(
      `of these     over the tie ${tie}: bought ${kwh(boughtKwh)} for ${money(boughtMoney)} plus ` +
        `${money(fees)} in fees, sold ${kwh(soldKwh)} for ${money(soldMoney)}`,
    );
  if (netting === 'off')
    printLine('             the community includes your own home: netting is off');
  for (const row of statement.corrections ?? [])
    printLine(`corrected    ${describeCorrection('en', row, currency)}`);
  const parts = splitSum(statement);
  if (parts !== undefined)
    for (const stage of STAGES) {
      const [bought, sold] = [parts.bought[stage], parts.sold[stage]];
      printLine(
        `${messages.parts.stages[stage].toLowerCase().padEnd(12)} bought ${kwh(bought.kwh)} for ` +
          `${money(bought.money)}, sold ${kwh(sold.kwh)} for ${money(sold.money)}`,
      );
    }
}

/** Running totals do not say it: it is the word of the node, for the periods that it still has. */
async function printQuality(account: AccountAt, { span, community }: Statement): Promise<void> {
  const edges = edgesOf(rowsOf(span), community).map((ms) => String(ms < 0n ? 0n : ms));
  const [from = '0', to = '0'] = [edges[0], edges.at(-1)];
  const found = await gapsOf(account, { from, to }).catch((error: unknown) => {
    // The statement is complete without this line, and may be one that the home has saved.
    if (!(error instanceof ProtocolError)) throw error;
    if (error.code !== 'NOT_FOUND') printLine(`readings     not known: ${error.message}`);
  });
  if (found === undefined || BigInt(found.since) >= BigInt(to)) return;
  const sinceMs = Number(BigInt(found.since) + BigInt(community.aheadMs));
  const since = BigInt(found.since) > BigInt(from) ? ` since ${localText(span.zone, sinceMs)}` : '';
  const more = found.gaps.length + found.stalls.length > 0 ? '; see busbar meter gaps' : '';
  printLine(
    `readings     ${qualityText(found)}${since} (reported by the node, not verified)${more}`,
  );
}
