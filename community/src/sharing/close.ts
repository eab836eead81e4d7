// Closes a billing run: freezes it in the register, then publishes it (docs/operators/sharing.md).
import { printMinimal } from '../../../core/src/decimal.js';
import { findLocalDay, formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { SHARING_DAYS, type SharingDay } from '../../../state/src/markets/sharing/tables.js';
import { saveRunDocuments } from '../invoices/issue.js';
import { issueLetters } from '../letters/issue.js';
import { awaitCurrentNode } from '../../../operator/src/connection/currentNode.js';
import { markMailsUncertain, takeSeries } from '../invoices/runTable.js';
import {
  checkFirstDay,
  checkNoneLeftOpen,
  parseIssueDay,
  parseSpan,
  type SpanWish,
} from '../invoices/span.js';
import {
  type CloseConsent,
  checkConsent,
  hashIssued,
  listQuestions,
  type Question,
} from '../invoices/closeChecks.js';
import { openNumbering } from '../invoices/numbering.js';
import type { Register } from '../register/database.js';
import { listPoints } from '../register/points.js';
import { readFirstKeptDay, selectDayKey } from '../register/settings.js';
import { accountAt, type Actor } from '../../../operator/src/signing/submit.js';
import { addSupplierIndexes } from './bills.js';
import { checkDate } from '../register/trustedDate.js';
import { type Books, fetchPrices, openBooks, readLeaf } from './books.js';
import { explainFinding, type Finding, type OnProgress } from './days.js';
import { freezeWithDocuments } from './documents.js';
import type { ShareDifference } from '../invoices/rehearsal.js';
import type { RunFindings } from './freeze.js';
import { findUnfinishedRun, listDays, listRuns, type Run } from './frozen.js';
import { listInvoices } from './invoices.js';
import { holdBooks } from './lock.js';
import { listUnexplainedSeals } from './lostSeals.js';
import {
  checkDay,
  computeTotals,
  fetchHashes,
  finishRun,
  formatOwnHashes,
  publishRun,
  refuseOtherBooks,
} from './publishRun.js';
import { inspectSwissMonths } from './swissTotals.js';
import { findFirstOpenDay } from './tables.js';
import { mayWithhold } from './withheld.js';
import { listZeroMeters } from './zeroMeters.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { type Adoption, findAdoption } from '../invoices/adoptions.js';
import { republishRuns } from './abandon.js';
import { adoptFrom } from './adopt.js';
import {
  type ChainRun,
  findClosingDay,
  listChainRuns,
  mayBeSent,
  refuseMissingRun,
} from './chainRuns.js';
import { listFeeLines, sumFeeLines } from '../../../bills/src/document/feeLines.js';

/** Without `month` and `to`, only an interrupted run is finished. */
export interface CloseOptions extends SpanWish, CloseConsent {
  /** The date of the invoices; by default today. */
  readonly date?: string | undefined;
  readonly allowGaps?: boolean | undefined;
  readonly allowProvisional?: boolean | undefined;
  /** Bills shares that differ from those which the DSO booked. */
  readonly allowDifferences?: boolean | undefined;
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
  /** These three are known only to the command that freezes the run. No total counts `fees`. */
  readonly fees?: RunReport['invoices'];
  readonly findings: readonly Finding[];
  readonly differences: readonly ShareDifference[];
  /** About meters that read zero, and about a Swiss month's validation and totals. */
  readonly warnings?: readonly Explanation[];
  /** These two are of a dry run. */
  readonly previewHash?: string;
  readonly questions?: readonly Question[];
  /** The runs that `from` passed over. */
  readonly adopted?: readonly Adoption[];
}

/** Findings that a message names; its data have all. */
export const MAX_NAMED_FINDINGS = 20;

function listFirst<Item>(
  items: readonly Item[],
  explainItem: (item: Item) => Explanation,
): Explanation[] {
  const named = items.slice(0, MAX_NAMED_FINDINGS).map(explainItem);
  const count = items.length - named.length;
  return count > 0 ? [...named, explain('errors.sharing.more', { count })] : named;
}

/** Throws CHECK_FAILED for missing and provisional values that `options` does not accept. */
export function checkFindings(
  findings: readonly Finding[],
  { register, settings }: Books,
  options: CloseOptions,
): void {
  const refused = findings.filter(
    ({ kind }) =>
      (kind === 'gap' && options.allowGaps !== true) ||
      (kind === 'provisional' && options.allowProvisional !== true),
  );
  if (refused.length === 0 || options.dryRun === true) return;
  const kinds = [...new Set(refused.map(({ kind }) => kind))];
  const values = listFirst(refused, (one) =>
    explain('errors.sharing.refusedValues', { kind: one.kind, finding: explainFinding(one) }),
  );
  const needsShares = refused.some(({ kind, first }) => {
    const day = parseDay(first.slice(0, 'YYYY-MM-DD'.length));
    return kind === 'gap' && selectDayKey(register, settings, day) === 'as-delivered';
  });
  throw new ExplainedError(
    'CHECK_FAILED',
    explain('errors.sharing.incompleteValues', { values, needsShares }),
    { findings: kinds.join(' ') },
  );
}

function explainDifference(difference: ShareDifference): Explanation {
  const { member, name, direction, isClosed, from, to } = difference;
  const shares = explain('errors.sharing.difference', {
    member,
    name,
    direction,
    billed: printMinimal(difference.billedMicroKwh, 6),
    booked: printMinimal(difference.bookedMicroKwh, 6),
  });
  if (!isClosed) return shares;
  return from === to
    ? explain('errors.sharing.differenceOnClosedDay', { shares, day: from })
    : explain('errors.sharing.differenceOnClosedDays', { shares, from, to });
}

function checkDifferences(differences: readonly ShareDifference[], options: CloseOptions): void {
  if (differences.length === 0) return;
  if (options.allowDifferences === true || options.dryRun === true) return;
  const named = listFirst(differences, explainDifference);
  const causes = [...new Set(differences.map(({ cause }) => cause))];
  const remedies = causes
    .map((cause) => explain(`errors.sharing.remedies.${cause}`))
    .reduce((first, second) => explain('errors.sharing.twoRemedies', { first, second }));
  throw new ExplainedError(
    'CHECK_FAILED',
    explain('errors.sharing.otherShares', { differences: named, remedies }),
    { findings: 'difference', causes: causes.join(' ') },
  );
}

/** Returns the run's `warnings`. Throws CHECK_FAILED for unvalidated values, unless allowed. */
function checkValues(
  register: Register,
  span: Pick<Run, 'firstDay' | 'lastDay'>,
  { allowProvisional, dryRun }: CloseOptions,
): Pick<RunReport, 'warnings'> {
  const findings = inspectSwissMonths(register, span);
  const questions = findings.flatMap(({ text }) => text ?? []);
  if (findings.some(({ kind }) => kind === 'unvalidated') && !allowProvisional && !dryRun)
    throw new ExplainedError(
      'CHECK_FAILED',
      explain('errors.invoices.unconfirmed', { questions }),
      {
        findings: 'unvalidated',
      },
    );
  const zeros = listZeroMeters(register, span).flatMap(({ text }) => text ?? []);
  const warnings = [...questions, ...zeros];
  return warnings.length > 0 ? { warnings } : {};
}

/** Throws NOT_FOUND where there is nothing to bill, and USAGE. */
export function selectFirstDay(
  register: Register,
  from: string | undefined,
  lastDay: number,
): number {
  const open = findFirstOpenDay(register);
  if ((from ?? open) === undefined || listPoints(register).length === 0)
    throw new ExplainedError('NOT_FOUND', explain('errors.sharing.nothingToBill'));
  const isFirstRun = listRuns(register).length === 0;
  const firstDay = checkFirstDay({ open: open ?? 0, isFirstRun, from, lastDay });
  if (firstDay < readFirstKeptDay(register))
    throw new ExplainedError(
      'USAGE',
      explain('errors.sharing.valuesDeleted', { day: formatDay(firstDay) }),
    );
  return firstDay;
}

/**
 * A register that was restored from an older backup lacks runs that the chain has. It may freeze
 * them again, and this returns the check that it then arrives at what was published.
 */
async function readPublished(books: Books, plan: Pick<Run, 'run' | 'firstDay' | 'lastDay'>) {
  const { register, client, market } = books;
  const { run } = plan;
  const published = await client.call('sharing_run', { market, run: String(run), sumsOnly: true });
  const days = [...new Set([...listDays(plan), ...published.days.map(Number)])];
  const leaves: (SharingDay | undefined)[] = [];
  for (const day of days) leaves.push(await readLeaf(books, SHARING_DAYS, { market, day }));
  const hashes = published.closed === null ? undefined : await fetchHashes(books, run);
  const remedy = hashes === undefined ? 'abandon' : 'adopt';
  return (): void => {
    for (const [i, day] of days.entries()) checkDay(register, { run, day, remedy }, leaves[i]);
    if (hashes !== undefined && hashes !== formatOwnHashes(register, run))
      throw refuseOtherBooks(explain('errors.sharing.items.run', { run }), remedy);
  };
}

/** The closed run on the chain that this close repeats, if any. Throws CONFLICT. */
async function findRepeatedRun(books: Books, lastDay: number): Promise<ChainRun | undefined> {
  const [first] = await listChainRuns(books);
  if (first === undefined) return undefined;
  const isNew = first.run > listRuns(books.register).length;
  if (isNew && first.lastDay === lastDay && mayBeSent(first)) return first;
  throw refuseMissingRun(books, first);
}

/** Naming the day after the chain's runs as the first day says that billing goes on from there. */
async function adoptBefore(books: Books, options: CloseOptions): Promise<Adoption[]> {
  if (options.from === undefined || options.dryRun === true) return [];
  const missing = await listChainRuns(books);
  if (missing[0] === undefined || missing.at(-1)?.lastDay !== parseDay(options.from) - 1) return [];
  // Only `adopt` itself withdraws a run that the register has closed.
  if (missing[0].run <= listRuns(books.register).length) return [];
  return adoptFrom(books, missing[0].run, { onProgress: options.onProgress });
}

/** A frozen run that the chain never takes would block every erasure. */
async function checkMarketOpen({ client, market }: Books): Promise<void> {
  const { markets } = await client.call('market_list', {});
  const found = markets.find(({ id }) => id === market);
  if (found !== undefined && found.terms[0]?.closed !== true) return;
  throw new ExplainedError('UNKNOWN_MARKET', explain('errors.sharing.marketClosed', { market }));
}

/** A correction could repeat a lost reissue. A repeated close corrects only if its run did. */
async function planCorrections(books: Books, repeated: ChainRun | undefined) {
  const defers = (await listUnexplainedSeals(books)).length > 0;
  const skipsCorrections = repeated === undefined ? defers : repeated.corrections === 0;
  return { skipsCorrections, skipsFeeChanges: defers };
}

async function freezeNext(books: Books, actor: Actor, options: CloseOptions, lastDay: number) {
  const { register, settings } = books;
  await checkDate(books);
  const today = findLocalDay(settings.zone, register.now());
  if (lastDay >= today)
    throw new ExplainedError(
      'USAGE',
      explain('errors.sharing.notOver', { day: formatDay(lastDay), zone: settings.zone }),
    );
  const givenDay = parseIssueDay(options.date, { lastDay, today });
  if (!(await accountAt(actor.client, actor.account))?.roles.includes('centre'))
    throw new ExplainedError('NOT_ALLOWED', explain('errors.sharing.notCentre'));
  // After a restore, an outdated node would let a run be frozen that the chain has already.
  if (options.dryRun !== true) await awaitCurrentNode(actor.client);
  const adopted = await adoptBefore(books, options);
  const closed = await findRepeatedRun(books, lastDay);
  const issueDay = givenDay ?? (closed ? await findClosingDay(books, closed) : today);
  const run = listRuns(register).length + 1;
  const from = options.from ?? (closed && formatDay(closed.firstDay));
  const span = { run, firstDay: selectFirstDay(register, from, lastDay), lastDay };
  checkNoneLeftOpen(options, span.firstDay);
  if (closed === undefined) await checkMarketOpen(books);
  if (options.dryRun !== true) await republishRuns(books, actor, options.onProgress);
  const check = await readPublished(books, span);
  const { tariffs, indexes } = await addSupplierIndexes(books, await fetchPrices(books));
  const plan = {
    ...span,
    ...(await planCorrections(books, closed)),
    chainId: actor.chainId,
    withholds: await mayWithhold(books, run),
    onProgress: options.onProgress,
    prices: { tariffs: tariffs.slice(0, closed?.publishedTariffs), indexes },
    checkFindings({ findings, differences }: RunFindings) {
      checkFindings(findings, books, options);
      checkDifferences(differences, options);
    },
  };
  const freeze = (): RunReport => {
    const warned = closed === undefined && checkValues(register, span, options);
    const series = takeSeries(register, { isNewRun: closed === undefined });
    const frozen = freezeWithDocuments(register, {
      ...plan,
      issueDay,
      takeNumber: openNumbering(register, { run, day: issueDay, series }),
    });
    const { findings, differences, issued } = frozen;
    check();
    if (options.dryRun !== true && closed === undefined) checkConsent(frozen, options);
    if (options.dryRun !== true) {
      saveRunDocuments(register, { ...span, day: issueDay, stage: 'frozen' }, issued);
      issueLetters(register);
    }
    frozen.record();
    if (closed !== undefined) markMailsUncertain(register, run);
    const outcome = options.dryRun === true ? 'dry-run' : 'closed';
    return {
      ...reportRun(books, listRuns(register).at(-1) as Run, outcome),
      ...reportFees(issued.flatMap((one) => one.documents)),
      ...warned,
      findings,
      differences,
      ...(options.dryRun === true && {
        previewHash: hashIssued(issued),
        questions: listQuestions(frozen),
      }),
      ...(adopted.length > 0 && { adopted }),
    };
  };
  return options.dryRun === true ? register.rehearse(freeze) : register.transact(freeze);
}

function reportFees(documents: readonly BillingDocument[]): Pick<RunReport, 'fees'> {
  const fees = documents
    .filter((document) => document.source === 'fees' || listFeeLines(document).length > 0)
    .map((document) => ({
      number: document.number,
      kind: document.corrects.length > 0 ? 'correction of fees' : 'fees',
      member: document.member.number,
      name: document.member.name,
      totalCents: document.source === 'fees' ? document.grossCents : sumFeeLines(document),
    }));
  return fees.length > 0 ? { fees } : {};
}

function reportRun(books: Books, run: Run, outcome: RunReport['outcome']): RunReport {
  const { boughtMicroKwh, totalCents, correctionCents } = computeTotals(books, run);
  return {
    run: run.run,
    from: formatDay(run.firstDay),
    to: formatDay(run.lastDay),
    outcome,
    currency: books.settings.currency,
    sharedMicroKwh: boughtMicroKwh,
    totalCents,
    correctionCents,
    findings: [],
    differences: [],
    invoices: listInvoices(books.register, run).map(({ data }) => ({
      number: data.number,
      kind: data.kind,
      member: data.member.number,
      name: data.member.name,
      totalCents: BigInt(data.totalCents),
    })),
  };
}

async function prepareRun(books: Books, actor: Actor, options: CloseOptions): Promise<RunReport> {
  const { lastDay } = parseSpan(options);
  const unfinished = findUnfinishedRun(books.register);
  if (unfinished !== undefined) {
    if (options.dryRun !== true && (lastDay ?? unfinished.lastDay) === unfinished.lastDay) {
      await awaitCurrentNode(actor.client);
      const [published] = await listChainRuns(books);
      if (published?.isReplaced) throw refuseMissingRun(books, published);
      await republishRuns(books, actor, options.onProgress);
      return reportRun(books, unfinished, 'resumed');
    }
    throw new ExplainedError(
      'CONFLICT',
      explain('errors.sharing.interrupted', {
        run: unfinished.run,
        day: formatDay(unfinished.lastDay),
      }),
    );
  }
  if (lastDay === undefined)
    throw new ExplainedError('USAGE', explain('errors.sharing.noneInterrupted'));
  const done = listRuns(books.register).find((run) => run.lastDay === lastDay);
  if (done === undefined) return freezeNext(books, actor, options, lastDay);
  const adoption = findAdoption(books.register, done.run);
  const report = reportRun(books, done, 'unchanged');
  return adoption === undefined ? report : { ...report, adopted: [adoption] };
}

/**
 * Closes the open days up to the one given, or finishes an interrupted close. Throws CHECK_FAILED
 * for gaps, provisional values and shares that differ from the DSO's, NOT_FOUND for missing prices,
 * CONFLICT during another close and where the chain has runs that the register lacks.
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
    await finishRun(books, run);
    return report;
  });
}
