// Closes a billing run: freezes it in the register, then publishes it (docs/operators/sharing.md).
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_RUN_DAYS } from '../../../core/src/limits.js';
import { computeDate } from '../../../market/src/sharing/dates.js';
import { findLocalDay, formatDay, parseDay } from '../../../rpc/src/sharing/calendar.js';
import { SHARING_DAYS, SHARING_RUNS } from '../../../state/src/markets/sharing/tables.js';
import type { Register } from '../register/database.js';
import { listPoints } from '../register/points.js';
import { readFirstKeptDay } from '../register/settings.js';
import { accountAt, type Actor, bytesOf } from '../signing/submit.js';
import { type Books, fetchPrices, openBooks, readLeaf } from './books.js';
import { describeFinding, type Finding, type OnProgress } from './days.js';
import { freezeRun, type RunPlan } from './freeze.js';
import { findUnfinishedRun, listDays, listRuns, type Run, saveRun } from './frozen.js';
import { listInvoices } from './invoices.js';
import { holdBooks } from './lock.js';
import { checkDay, computeTotals, publishRun, refuseOtherBooks } from './publishRun.js';
import { findFirstOpenDay } from './tables.js';

/** Without `month` and `to`, only an interrupted run is finished. */
export interface CloseOptions {
  /** As 2026-04. */
  readonly month?: string | undefined;
  /** The last day, as 2026-04-30. */
  readonly to?: string | undefined;
  /** The first day of the first run; by default the first day with values. */
  readonly from?: string | undefined;
  /** The date of the invoices; by default today. */
  readonly date?: string | undefined;
  readonly allowGaps?: boolean | undefined;
  readonly allowProvisional?: boolean | undefined;
  /** Computes everything, and neither stores nor sends anything. */
  readonly dryRun?: boolean | undefined;
  readonly onProgress?: OnProgress | undefined;
}

export interface RunReport {
  readonly run: number;
  readonly from: string;
  readonly to: string;
  /** `resumed`: an interrupted close was finished. `unchanged`: the run had been closed before. */
  readonly outcome: 'closed' | 'resumed' | 'unchanged' | 'dry-run';
  readonly currency: string;
  readonly sharedMicroKwh: bigint;
  /** Positive: the members pay. */
  readonly totalCents: bigint;
  readonly correctionCents: bigint;
  readonly invoices: readonly {
    readonly number: string;
    readonly kind: string;
    readonly member: string;
    readonly name: string;
    readonly totalCents: bigint;
  }[];
  /** Known only to the command that freezes the run. */
  readonly findings: readonly Finding[];
}

/** Findings that a message names; its data have all. */
export const MAX_NAMED_FINDINGS = 20;

function checkFindings(findings: readonly Finding[], options: CloseOptions): void {
  const refused = findings.filter(
    ({ kind }) =>
      (kind === 'gap' && options.allowGaps !== true) ||
      (kind === 'provisional' && options.allowProvisional !== true),
  );
  if (refused.length === 0 || options.dryRun === true) return;
  const flags = new Set(refused.map(({ kind }) => `--allow-${kind === 'gap' ? 'gaps' : kind}`));
  const named = refused
    .slice(0, MAX_NAMED_FINDINGS)
    .map((one) => `${one.kind === 'gap' ? 'missing' : one.kind} at ${describeFinding(one)}`);
  const more = refused.length - named.length;
  if (more > 0) named.push(`and ${more} more, which \`busbar sharing status --json\` lists`);
  throw new ProtocolError(
    'CHECK_FAILED',
    `nothing was closed, because values are ${named.join('; ')}. Import the final values, close ` +
      'fewer days with --to DAY, or ' +
      `close with ${[...flags].join(' ')} and let a later run correct them`,
  );
}

function parseSpan({ month, to }: CloseOptions): { start?: number; lastDay?: number } {
  if (month !== undefined && to !== undefined)
    throw new ProtocolError('USAGE', 'give --month or --to, not both');
  if (month === undefined) return to === undefined ? {} : { lastDay: parseDay(to) };
  if (!/^\d{4}-(0[1-9]|1[0-2])$/.test(month))
    throw new ProtocolError('USAGE', `--month: expected a month such as 2026-04, not "${month}"`);
  const start = parseDay(`${month}-01`);
  return { start, lastDay: start + computeDate(start).daysInMonth - 1 };
}

function selectFirstDay({ register }: Books, options: CloseOptions, lastDay: number): number {
  const open = findFirstOpenDay(register);
  const firstDay = options.from === undefined ? open : parseDay(options.from);
  if (firstDay === undefined || listPoints(register).length === 0)
    throw new ProtocolError(
      'NOT_FOUND',
      'there is nothing to bill: import members and meter values',
    );
  const isFirstRun = listRuns(register).length === 0;
  const refuse = (why: string): never => {
    throw new ProtocolError('USAGE', why);
  };
  const first = formatDay(firstDay);
  if (!isFirstRun && firstDay !== open)
    refuse(`--from: runs leave no day out, so the next begins on ${formatDay(open ?? 0)}`);
  if (firstDay > lastDay) refuse(`the first open day is ${first}, after ${formatDay(lastDay)}`);
  if (firstDay < (parseSpan(options).start ?? firstDay))
    refuse(
      `the days from ${first} are still open: close them first, or take them in with --to ` +
        `${formatDay(lastDay)}${isFirstRun ? ', or leave them out with --from DAY' : ''}`,
    );
  if (firstDay < readFirstKeptDay(register)) refuse(`retention has deleted the values of ${first}`);
  if (lastDay - firstDay >= MAX_RUN_DAYS) refuse(`a run has at most ${MAX_RUN_DAYS} days`);
  return firstDay;
}

/**
 * A register that was restored from an older backup lacks runs that the chain has. It may freeze
 * them again, and this returns the check that it then arrives at what was published.
 */
async function readPublished(books: Books, plan: Pick<Run, 'run' | 'firstDay' | 'lastDay'>) {
  const { register, client, market } = books;
  const { run } = plan;
  const closed = await readLeaf(books, SHARING_RUNS, { market, run });
  const published = await client.call('sharing_run', { market, run: String(run) });
  const days = [...new Set([...listDays(plan), ...published.days.map(Number)])];
  const leaves = [];
  for (const day of days) leaves.push(await readLeaf(books, SHARING_DAYS, { market, day }));
  const hashes = published.invoices.flatMap(({ entries }) =>
    entries.map(({ hash }) => bytesOf(hash)),
  );
  const check = (found: readonly Parameters<typeof checkDay>[2][]) => (): void => {
    for (const [i, day] of days.entries()) checkDay(register, { run, day }, found[i]);
    if (closed === undefined) return;
    const own = listInvoices(register, { run }).map(({ hash }) => hash);
    const [a, b] = [own, hashes].map((all) => all.map(String).sort().join());
    if (a !== b) throw refuseOtherBooks(`run ${run}`);
  };
  return { closed, check: check(leaves) };
}

/** A frozen run that the chain never takes would block every erasure. */
async function checkMarketOpen({ client, market }: Books): Promise<void> {
  const { markets } = await client.call('market_list', {});
  const found = markets.find(({ id }) => id === market);
  if (found !== undefined && found.terms?.[0]?.closed !== true) return;
  const why = `the market ${market} is closed, so the chain takes no further run`;
  throw new ProtocolError('UNKNOWN_MARKET', why);
}

async function freezeNext(books: Books, actor: Actor, options: CloseOptions, lastDay: number) {
  const { register, settings } = books;
  const today = findLocalDay(settings.zone, register.now());
  if (lastDay >= today)
    throw new ProtocolError('USAGE', `${formatDay(lastDay)} is not over yet in ${settings.zone}`);
  const issueDay = options.date === undefined ? today : parseDay(options.date);
  if (issueDay < lastDay || issueDay > today)
    throw new ProtocolError('USAGE', "--date: expected a day from the run's last day until today");
  const run = listRuns(register).length + 1;
  const span = { run, firstDay: selectFirstDay(books, options, lastDay), lastDay };
  if (!(await accountAt(actor.client, actor.account))?.roles.includes('centre'))
    throw new ProtocolError('NOT_ALLOWED', 'only a trading centre closes runs: give its --key');
  const { closed, check } = await readPublished(books, span);
  if (closed === undefined) await checkMarketOpen(books);
  const { tariffs, indexes } = await fetchPrices(books);
  const plan: Omit<RunPlan, 'issueDay'> = {
    ...{ ...span, chainId: actor.chainId, onProgress: options.onProgress },
    prices: { tariffs: tariffs.slice(0, closed?.publishedTariffs), indexes },
    checkFindings: (findings) => checkFindings(findings, options),
  };
  const freeze = (): RunReport => {
    const findings = freezeRun(register, { ...plan, issueDay });
    check();
    const outcome = options.dryRun === true ? 'dry-run' : 'closed';
    return { ...reportRun(books, listRuns(register).at(-1) as Run, outcome), findings };
  };
  return options.dryRun === true ? register.rehearse(freeze) : register.transact(freeze);
}

function reportRun(books: Books, run: Run, outcome: RunReport['outcome']): RunReport {
  const { boughtMicroKwh, totalCents, correctionCents } = computeTotals(books, run);
  return {
    ...{ run: run.run, from: formatDay(run.firstDay), to: formatDay(run.lastDay), outcome },
    ...{ currency: books.settings.currency, sharedMicroKwh: boughtMicroKwh },
    ...{ totalCents, correctionCents, findings: [] },
    invoices: listInvoices(books.register, run).map(({ data }) => ({
      ...{ number: data.number, kind: data.kind, member: data.member.number },
      ...{ name: data.member.name, totalCents: BigInt(data.totalCents) },
    })),
  };
}

async function prepareRun(books: Books, actor: Actor, options: CloseOptions): Promise<RunReport> {
  const { lastDay } = parseSpan(options);
  const unfinished = findUnfinishedRun(books.register);
  if (unfinished !== undefined) {
    if (options.dryRun !== true && (lastDay ?? unfinished.lastDay) === unfinished.lastDay)
      return reportRun(books, unfinished, 'resumed');
    const what = `run ${unfinished.run}, to ${formatDay(unfinished.lastDay)}, was interrupted`;
    throw new ProtocolError('CONFLICT', `${what}: finish it first with \`busbar sharing close\``);
  }
  if (lastDay === undefined)
    throw new ProtocolError('USAGE', 'no run is interrupted: give --month YYYY-MM or --to DAY');
  const done = listRuns(books.register).find((run) => run.lastDay === lastDay);
  return done ? reportRun(books, done, 'unchanged') : freezeNext(books, actor, options, lastDay);
}

/**
 * Closes the open days up to the one given, or finishes an interrupted close. Throws CHECK_FAILED
 * for gaps and provisional values, NOT_FOUND for missing prices, CONFLICT during another close.
 */
export function closeRun(
  register: Register,
  actor: Actor,
  options: CloseOptions,
): Promise<RunReport> {
  return holdBooks(register, async () => {
    const books = await openBooks(register, actor.client);
    const report = await prepareRun(books, actor, options);
    const run = findUnfinishedRun(register);
    if (run === undefined) return report;
    await publishRun(books, actor, { run, onProgress: options.onProgress });
    register.transact(() => saveRun(register, { ...run, isClosed: true }));
    return report;
  });
}
