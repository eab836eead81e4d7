// `busbar meter list|compare`: which meters are silent, and which have counted something else than
// the grid company says.
import type { Command } from 'commander';
import { added } from '../../../bills/src/statement/compose.js';
import type { Sum } from '../../../bills/src/statement/figures.js';
import { largest } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { normaliseMeterNumber } from '../../../core/src/meterNumber.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Member } from '../../../community/src/prepaid/collect.js';
import { BILLED_WH, isBeyond } from '../../../community/src/prepaid/gridBill.js';
import { type BooksOptions, openBooks, titleOf, toleranceIn } from '../billing/open.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import {
  ENERGY_DECIMALS,
  type NodeOptions,
  openClient,
} from '../../../operator/src/connection/client.js';
import { STALL_ADVICE } from '../../../community/src/meterChecks/gaps.js';
import {
  type CompanyCount,
  readCompanyFile,
} from '../../../community/src/meterChecks/companyFile.js';
import {
  fetchStalls,
  metersOf,
  type NamedMeter,
} from '../../../community/src/meterChecks/meters.js';
import { readMeterBook } from '../../../community/src/members/meterBook.js';
import { SIGNERS } from '../../../operator/src/meters/words.js';
import {
  type JsonOption,
  printFound,
  printJson,
  printLine,
  ReportedFailure,
} from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { missedBy } from '../../../community/src/members/meterBinding.js';
import { withBooks, withTolerance } from '../options/billing.js';
import { formatCount } from '../../../core/src/plural.js';

interface ListOptions extends NodeOptions, JsonOption {
  readonly silent?: boolean;
}

interface CompareOptions extends BooksOptions {
  readonly tolerance: string;
}

const COMPARE_HELP = `
FILE is a CSV or XLSX table with one row for each meter: its number, and the kWh imported and
exported during those days (not its register values). Columns are recognised by their names, such as
meter, import and export.

Example:
  $ busbar meter compare december.csv --month 2026-12 --dir ./net`;

export function registerChecks(meter: Command): void {
  withNode(meter.command('list'))
    .description(
      'list all meters, with silent ones first, and mark those that stalled in the last week',
    )
    .option('--silent', 'list only meters whose reading was missing when a period was settled')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar meter list --silent --dir ./net')
    .action(list);
  withTolerance(withBooks(meter.command('compare')))
    .description("compare the meter readings on the chain with the DSO's figures")
    .argument('<file>', "the DSO's figures (CSV or XLSX)")
    .addHelpText('after', COMPARE_HELP)
    .action(compare);
}

const kWh = (wh: bigint): string => printFixed(wh, ENERGY_DECIMALS);

const STALL_DAYS = 7;

async function list(options: ListOptions): Promise<void> {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  const nowMs = BigInt((await client.call('node_status', {})).time ?? 0);
  const all = (await metersOf(client, readMeterBook(options)))
    .map((meter) => ({ ...meter, missed: String(missedBy(meter, parameters, nowMs)) }))
    .sort((a, b) => Number(b.missed) - Number(a.missed));
  const silent = all.filter(({ missed }) => missed !== '0');
  const from = String(largest(nowMs - BigInt(STALL_DAYS * DAY_MS), 0n));
  const meters = [];
  for (const meter of options.silent === true ? silent : all) {
    const stalls = await fetchStalls(client, meter.participant, { from });
    const stalled = stalls.reduce((sum, { periods }) => sum + Number(periods), 0);
    meters.push({ ...meter, stalled: String(stalled) });
  }
  const stalledCount = meters.filter(({ stalled }) => stalled !== '0').length;
  if (options.json === true) return printJson({ meters });
  printFound(options.silent === true ? 'Silent meters' : 'Meters', meters, [
    { title: 'home', of: ({ home }) => home },
    { title: 'number', of: ({ number = '' }) => number },
    { title: 'market', of: ({ market }) => market },
    { title: 'signed by', of: ({ keyHolder }) => SIGNERS[keyHolder] },
    { title: 'read until', of: ({ endMs }) => timeOf({ parameters }, endMs) },
    { title: 'periods missed', of: ({ missed }) => (missed === '0' ? '' : missed), right: true },
    { title: 'stalled', of: ({ stalled }) => (stalled === '0' ? '' : stalled), right: true },
  ]);
  if (stalledCount > 0)
    printLine(
      `${stalledCount} of ${formatCount(all.length, 'meter')} stood still and then jumped in the ` +
        `last ${STALL_DAYS} days (busbar meter gaps shows when): ${STALL_ADVICE}`,
    );
  if (silent.length > 0)
    printLine(
      `${silent.length} of ${formatCount(all.length, 'meter')} ` +
        `${silent.length === 1 ? 'sends' : 'send'} no readings. ` +
        'Missing readings are estimated for billing. A meter that shows 0, or less than its ' +
        'newest reading, also counts as ' +
        'silent: the log of its home program or gateway gives the remedy',
    );
}

interface Pair {
  readonly member: Member;
  /** Of all homes that had its meter in those days: one may have moved out, the next one in. */
  readonly sum: Sum;
  readonly meter: NamedMeter | undefined;
  readonly theirs: CompanyCount | undefined;
}

function compared({ member, sum, meter, theirs }: Pair, ppm: bigint) {
  const least = largest(BILLED_WH, BigInt(meter?.resolutionWh ?? 0));
  const side = (name: keyof CompanyCount) => {
    const [ours, company] = [sum[name], theirs?.[name]];
    const differs = company !== undefined && isBeyond(ours, company, { ppm, least });
    return { chain: kWh(ours), company: company === undefined ? null : kWh(company), differs };
  };
  const [importKwh, exportKwh] = [side('importWh'), side('exportWh')];
  // A home without a roof needs no figure for what it fed in.
  const isTold = (['importWh', 'exportWh'] as const).every(
    (name) => theirs !== undefined && (theirs[name] !== undefined || sum[name] <= least),
  );
  const differs = importKwh.differs || exportKwh.differs;
  return {
    ...{ account: member.account, home: member.name || member.account, number: member.number },
    ...{ keyHolder: meter?.keyHolder ?? 'unknown', importKwh, exportKwh },
    result: differs ? 'differs' : isTold ? 'agrees' : 'not in the file',
  };
}

async function compare(file: string, options: CompareOptions): Promise<void> {
  const ppm = toleranceIn(options.tolerance);
  const counts = readCompanyFile(file);
  const { client, books } = await openBooks(options);
  const meters = new Map((await metersOf(client)).map((one) => [one.participant, one]));
  const ours = new Map<string, readonly Sum[]>();
  for (const { number, sum } of books.members) {
    const key = normaliseMeterNumber(number);
    ours.set(key, [...(ours.get(key) ?? []), sum]);
  }
  const rows = books.members.map((member) => {
    const key = normaliseMeterNumber(member.number);
    const [sum, theirs] = [added(ours.get(key) ?? []), counts.get(key)];
    return compared({ member, sum, meter: meters.get(member.account), theirs }, ppm);
  });
  const unknown = [...counts.keys()].filter((number) => !ours.has(number));
  const wrong = rows.filter(({ result }) => result !== 'agrees');
  if (options.json === true)
    printJson({ span: books.span, closed: books.isClosed, meters: rows, unknown });
  else {
    printLine(
      `${rows.length - wrong.length} of ${formatCount(rows.length, 'meter')} ` +
        `${rows.length - wrong.length === 1 ? 'agrees' : 'agree'} in ${titleOf(books)}`,
    );
    printFound('Meters that do not agree (kWh)', wrong, [
      { title: 'home', of: ({ home }) => home },
      { title: 'number', of: ({ number }) => number },
      { title: 'signed by', of: ({ keyHolder }) => SIGNERS[keyHolder] },
      { title: 'import', of: ({ importKwh }) => importKwh.chain, right: true },
      { title: 'DSO import', of: ({ importKwh }) => importKwh.company ?? '', right: true },
      { title: 'export', of: ({ exportKwh }) => exportKwh.chain, right: true },
      { title: 'DSO export', of: ({ exportKwh }) => exportKwh.company ?? '', right: true },
      { title: '', of: ({ result }) => result },
    ]);
    if (unknown.length > 0)
      printLine(`meters in the file that belong to no household: ${unknown.join(', ')}`);
  }
  if (wrong.length === 0) return;
  const next = 'view their readings with busbar meter show, and correct them with busbar correct';
  const what =
    `${wrong.length} of ${formatCount(rows.length, 'meter')} ` +
    `${wrong.length === 1 ? 'differs or is' : 'differ or are'} not in the file`;
  throw new ReportedFailure('CHECK_FAILED', `${what}: ${next}`);
}
