// Opens every commitment of the closed runs and recomputes the books from the imported files to the
// invoices (docs/operators/sharing.md). It believes the node that it asks.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { commitDay, commitInvoice, hashSalted } from '../../../core/src/sharingCommitments.js';
import { allocateShares } from '../../../market/src/sharing/allocate.js';
import {
  computeInvoice,
  findTariff,
  type Invoice,
  type VatStatus,
} from '../../../market/src/sharing/invoice.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';
import { encodeInvoice, formatAmounts, type InvoiceData } from '../../../bills/src/sharing/bill.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import {
  SHARING_DAYS,
  SHARING_RUNS,
  type SharingDay,
} from '../../../state/src/markets/sharing/tables.js';
import { listMembers } from '../register/members.js';
import {
  coversDay,
  listPoints,
  normalisePoint,
  type Point,
  type PointName,
} from '../register/points.js';
import { isRevised } from '../importing/removeValues.js';
import { readFirstKeptDay } from '../register/settings.js';
import { SDAT_TOTALS } from '../../../formats/src/intervals/sdat.js';
import { findKeptHash, listSources } from '../register/sources.js';
import { LIVE_SOURCE, readDay } from '../register/values.js';
import { findDoubleMeters } from './auditMeters.js';
import { exceedsSums, listFalseShares } from './auditShares.js';
import { findSourceFault } from './auditSources.js';
import { findReferenceFaults, findWithheldFaults } from './auditWithheld.js';
import { type Books, fetchPrices, isSameValue, readLeaf } from './books.js';
import { hasSameValues, listUnbilledDays, selectPrices } from './corrections.js';
import { collectPoint, createCalendars, type OnProgress } from './days.js';
import {
  type FrozenPoint,
  type FrozenSums,
  findNewestVersion,
  hasAllDays,
  isSameList,
  isTouched,
  listDays,
  listRuns,
  listVersions,
  type Run,
  readDayPoints,
  readMemberPoints,
  readSums,
} from './frozen.js';
import { groupByDay, listInvoices, type Prices, type StoredInvoice } from './invoices.js';
import {
  computeTotals,
  formatEntry,
  hasLostSalts,
  listSourceHashes,
  runTotals,
} from './publishRun.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import {
  type Adoption,
  explainAdoption,
  findAdoption,
  findFirstCorrectableRun,
} from '../invoices/adoptions.js';
import { addResolutions } from './resolution.js';
import { prepareCorrections } from './memberCorrections.js';
import { listErasedSpans } from './revisions.js';
import { addVatDays } from '../../../bills/src/sharing/revision.js';
import { hasPublishedSums } from './adopt.js';
import { isAbandoned } from './chainRuns.js';
import { listWithheldIntervals, readPublicSums } from './withheld.js';
import { formatCount } from '../../../core/src/plural.js';

export interface AuditReport {
  /** How many of each were opened or recomputed. */
  readonly checked: Record<'runs' | 'days' | 'commitments' | 'invoices' | 'files', number>;
  /** The books are right if there is none. */
  readonly faults: string[];
  /** What could not be checked, and why. */
  readonly unchecked: string[];
}

interface Auditing extends AuditReport {
  readonly books: Books;
  readonly prices: Prices;
  readonly points: readonly Point[];
  readonly members: ReadonlySet<number>;
  /** The numbers of the erased members' invoices. */
  readonly erased: string[];
  readonly findCalendar: (day: number) => LocalDay;
}

const namePoint = ({ id, direction }: PointName): string => `${id} (${direction})`;

function auditShares(audit: Auditing, sums: FrozenSums, points: readonly FrozenPoint[]): void {
  const { key, consumption, generation } = sums;
  const isWhole = points.length === consumption.count + generation.count;
  const [first] = points;
  const rounding = { roundsFromDay: audit.books.settings.roundsFromDay, day: first?.day ?? 0, key };
  const rounded = isWhole ? addResolutions(points, rounding) : points;
  if (first && rounded.some(({ resolution }, i) => resolution !== points[i]?.resolution))
    audit.faults.push(`${formatDay(first.day)}: the values were not rounded to their resolution`);
  if (first && !isWhole && exceedsSums(sums, points))
    audit.faults.push(`${formatDay(first.day)}: the members have more energy than the day's sums`);
  const shares = isWhole ? allocateShares(key, points) : undefined;
  const wrong = shares
    ? points.filter((point, i) => !isSameList(shares[i]?.shared, point.shared))
    : listFalseShares(sums, points);
  for (const point of wrong)
    audit.faults.push(
      `${formatDay(point.day)}: the shares of ${namePoint(point)} do not follow from the key`,
    );
}

interface AuditedDay {
  readonly day: number;
  readonly leaf: SharingDay;
  readonly points: readonly FrozenPoint[];
  /** The points on that day in the retained invoices of erased members. */
  readonly erased: InvoiceData['points'];
}

async function auditCommitments(audit: Auditing, { day, leaf, points, erased }: AuditedDay) {
  const { client, market } = audit.books;
  const { parts } = await client.call('sharing_day', { market, day: String(day) });
  const published = new Set(parts.flatMap(({ commitments }) => commitments));
  const date = formatDay(day);
  const withheld = listWithheldIntervals(audit.books.register, { run: leaf.run, day });
  for (const point of points)
    if (!published.delete(toHex(commitDay(point, point.blinding, withheld))))
      audit.faults.push(`${date}: the values of ${namePoint(point)} open no published commitment`);
  audit.checked.commitments += points.length;
  for (const direction of DIRECTIONS) {
    const known = [...points, ...erased].filter((point) => point.direction === direction).length;
    if (known !== leaf[direction].count)
      audit.faults.push(
        `${date}: the chain has ${formatCount(leaf[direction].count, 'point')} of ${direction}, ` +
          `the register ${known}`,
      );
  }
}

/** Compares the newest version of a day with the values in force. True if a correction is due. */
function auditValues(audit: Auditing, { day, leaf }: Pick<AuditedDay, 'day' | 'leaf'>): boolean {
  const { register } = audit.books;
  if (leaf.run < findFirstCorrectableRun(register)) return false;
  const lastSource = listRuns(register).at(-1)?.lastSource ?? 0;
  const version = findNewestVersion(register, day);
  const billed = readDayPoints(register, version);
  const awaitsRevision = isRevised(register, version) && isTouched(register, day);
  const source = {
    calendar: audit.findCalendar(day),
    key: billed[0]?.key ?? leaf.key,
    lookUp: readDay(register, day),
  };
  let isPending = false;
  for (const point of billed) {
    const sources = new Set<number>();
    if (hasSameValues(point, collectPoint(point, { ...source, sources }))) continue;
    if (awaitsRevision || [...sources].some((id) => id > lastSource || id === LIVE_SOURCE))
      isPending = true;
    else
      audit.faults.push(
        `${formatDay(day)}: ${namePoint(point)} was not billed with the imported values`,
      );
  }
  const date = formatDay(day);
  const erased = listErasedSpans(register, leaf.run).filter(
    ({ from, to }) => from <= date && date <= to,
  );
  const names = new Set(
    [...billed, ...erased].map(({ id, direction }) => `${direction} ${normalisePoint(id)}`),
  );
  for (const point of audit.points.filter((one) => coversDay(one, day)))
    if (
      !names.has(`${point.direction} ${normalisePoint(point.id)}`) &&
      source.lookUp(point, 'metered')
    ) {
      if (point.firstDay !== undefined && isTouched(register, day)) isPending = true;
      else
        audit.faults.push(
          `${formatDay(day)}: ${namePoint(point)} has values but was left out; if it joined ` +
            'later, give it a first day',
        );
    }
  return isPending;
}

async function auditDay(audit: Auditing, run: Run, at: Pick<AuditedDay, 'day' | 'erased'>) {
  const { books, faults } = audit;
  const { register, market } = books;
  const version = { run: run.run, day: at.day };
  const leaf = await readLeaf(books, SHARING_DAYS, { market, day: at.day });
  const [sums, shown] = [readSums(register, version), readPublicSums(register, version)];
  const isSame = leaf && shown && isSameValue(SHARING_DAYS.value, leaf, { run: run.run, ...shown });
  if (!sums || !isSame) {
    faults.push(`${formatDay(at.day)}: the sums on the chain are not those of the register`);
    return false;
  }
  const audited = { ...at, leaf, points: readDayPoints(register, version) };
  await auditCommitments(audit, audited);
  auditShares(audit, sums, audited.points);
  faults.push(...findWithheldFaults(books, { ...version, sums, points: audited.points }));
  audit.checked.days++;
  return auditValues(audit, audited);
}

const hasAmounts = (data: InvoiceData, amounts: Invoice): boolean =>
  equalBytes(encodeInvoice(data), encodeInvoice({ ...data, ...formatAmounts(amounts) }));

function auditAmounts(audit: Auditing, run: Run, invoices: readonly StoredInvoice[]): void {
  const { books, prices, findCalendar, faults } = audit;
  const { register } = books;
  const stored = new Map(invoices.map((one) => [`${one.member} ${one.isCorrection}`, one.data]));
  const computeCorrection = prepareCorrections({ register, run: run.run, prices, findCalendar });
  const canCorrect = run.firstCorrectedDay >= readFirstKeptDay(register);
  if (!canCorrect) audit.unchecked.push(`run ${run.run}: it corrects days that are deleted`);
  for (const { id, number } of listMembers(register)) {
    const compare = (kind: string, amounts: Invoice | undefined): void => {
      const data = stored.get(`${id} ${kind === 'correction'}`);
      if (data === undefined && amounts !== undefined)
        faults.push(`run ${run.run}: member ${number} has no ${kind}, but should have one`);
      if (data !== undefined && (amounts === undefined || !hasAmounts(data, amounts)))
        faults.push(`${kind} ${data.number} does not follow from the shares and the tariff`);
    };
    const plain = groupByDay(readMemberPoints(register, id, { run }), findCalendar);
    const days = addVatDays(plain, stored.get(`${id} false`)?.vatDays);
    const vat = (stored.get(`${id} false`)?.member.vat ?? 'private') as VatStatus;
    const input = { ...selectPrices(prices, run), days, vat };
    compare('invoice', days.length > 0 ? computeInvoice(input) : undefined);
    if (canCorrect) compare('correction', computeCorrection(id)?.amounts);
  }
}

async function auditSeals(audit: Auditing, run: Run, invoices: readonly StoredInvoice[]) {
  const { client, market, register } = audit.books;
  const chain = await client.call('sharing_run', { market, run: String(run.run) });
  const entries = new Set(
    chain.invoices.flatMap((part) =>
      part.entries.map((one) => `${one.commitment} ${one.hash} ${one.isCorrection}`),
    ),
  );
  for (const { data, blinding, isCorrection } of invoices) {
    const opening = {
      boughtMicroKwh: isCorrection ? 0n : BigInt(data.boughtMicroKwh),
      soldMicroKwh: isCorrection ? 0n : BigInt(data.soldMicroKwh),
      totalCents: BigInt(data.totalCents),
    };
    const [commitment, hash] = [
      commitInvoice(opening, blinding),
      hashSalted(blinding, encodeInvoice(data)),
    ];
    if (!entries.delete(formatEntry({ commitment, hash, isCorrection })))
      audit.faults.push(`${data.kind} ${data.number} is not the one on the chain`);
  }
  audit.checked.invoices += invoices.length;
  const sources = new Map(listSources(register).map((source) => [source.id, source]));
  const own = listSourceHashes(register, run.run).map(({ source, hash }) => {
    if (source < 0) return toHex(hash);
    const found = sources.get(source);
    return found && toHex(hashSalted(found.salt, found.hash));
  });
  const published = chain.sources.flatMap(({ hashes }) => hashes);
  if (hasLostSalts(register, run.run))
    audit.unchecked.push(`run ${run.run}: the salts of its source files were lost in a restore`);
  else if (hasAllDays(register, run) && own.sort().join() !== published.sort().join())
    audit.faults.push(`run ${run.run}: the source files are not those whose hashes were published`);
}

async function auditDays(audit: Auditing, run: Run, onProgress?: OnProgress): Promise<void> {
  const { register } = audit.books;
  const name = `run ${run.run}`;
  const erased = listInvoices(register, run).filter(({ member }) => !audit.members.has(member));
  const spans = erased.flatMap(({ data }) => data.points);
  const days = listDays(run).filter((day) => day >= readFirstKeptDay(register));
  const pending: string[] = [];
  for (const [i, day] of days.entries()) {
    const date = formatDay(day);
    const held = spans.filter(({ from, to }) => from <= date && date <= to);
    if (await auditDay(audit, run, { day, erased: held })) pending.push(date);
    onProgress?.(`auditing the days of ${name}`, i + 1, days.length);
  }
  for (const version of listVersions(register, run.run).filter(({ day }) => day < run.firstDay)) {
    const sums = readSums(register, version);
    if (sums !== undefined) auditShares(audit, sums, readDayPoints(register, version));
  }
  if (pending.length > 0)
    audit.unchecked.push(
      `${name}: values replaced since await their correction (${pending.join(', ')})`,
    );
  audit.erased.push(...erased.map(({ data }) => data.number));
}

/** Its commitments cannot be opened, but recomputed days must still give the published sums. */
async function auditAdoptedRun(audit: Auditing, run: Run, adoption: Adoption): Promise<void> {
  const { books, faults, unchecked } = audit;
  const { register, market } = books;
  const name = `run ${run.run}`;
  const notes = explainAdoption(adoption).map(formatEnglish).join(' ');
  unchecked.push(`${name}: its commitments stay closed. ${notes}`);
  const unbilled = listUnbilledDays(register);
  const pending: string[] = [];
  for (const day of hasAllDays(register, run) ? listDays(run) : []) {
    const leaf = await readLeaf(books, SHARING_DAYS, { market, day });
    if (leaf === undefined || (adoption.kind === 'lost' && !hasPublishedSums(register, day, leaf)))
      faults.push(`${formatDay(day)}: the sums on the chain are not those of the register`);
    else if (unbilled.includes(day) || auditValues(audit, { day, leaf }))
      pending.push(formatDay(day));
  }
  if (pending.length > 0)
    unchecked.push(`${name}: days await a correction (${pending.join(', ')})`);
}

async function auditRun(audit: Auditing, run: Run, onProgress?: OnProgress): Promise<void> {
  const { books, faults, unchecked } = audit;
  const { register, market } = books;
  const name = `run ${run.run}`;
  const leaf = await readLeaf(books, SHARING_RUNS, { market, run: run.run });
  if (leaf === undefined) return void faults.push(`${name} is not on the chain`);
  const adoption = findAdoption(register, run.run);
  if (adoption !== undefined) return auditAdoptedRun(audit, run, adoption);
  if (isAbandoned(leaf))
    return void unchecked.push(
      `${name}: the chain has lost its commitments and marks it abandoned`,
    );
  if (run.run < findFirstCorrectableRun(register))
    unchecked.push(`${name}: a lost run may have corrected it, so later values were not compared`);
  const invoices = listInvoices(register, run);
  const isKept = run.firstDay >= readFirstKeptDay(register);
  if (!isKept && invoices.length === 0) return void unchecked.push(`${name}: deleted by retention`);
  const totals = computeTotals(books, run);
  const sources = hasLostSalts(register, run.run) ? leaf.sources : totals.sources;
  if (!isSameValue(runTotals, leaf, { ...totals, sources }))
    faults.push(`${name}: the totals on the chain are not those of the register's invoices`);
  const tariffs = audit.prices.tariffs.slice(0, leaf.publishedTariffs);
  const due = new Set(listDays(run).map((day) => tariffs.indexOf(findTariff(tariffs, day)) + 1));
  if (due.size !== run.tariffs.length || !run.tariffs.every((number) => due.has(number)))
    faults.push(`${name} was not billed with the tariff versions that held on its days`);
  await auditSeals(audit, run, invoices);
  faults.push(...(await findReferenceFaults(books, run)));
  await auditDays(audit, run, onProgress);
  faults.push(...findDoubleMeters(register, run));
  if (isKept) auditAmounts(audit, run, invoices);
  else unchecked.push(`${name}: retention has deleted values, so its invoices were not recomputed`);
  audit.checked.runs++;
}

function auditSources(audit: Auditing, onProgress?: OnProgress): void {
  const { register } = audit.books;
  // Totals are never billed.
  const sources = listSources(register).filter(
    ({ withdrawnMs, isStored, format }) =>
      (withdrawnMs === undefined || isStored === 1) && format !== SDAT_TOTALS,
  );
  const stored = sources.filter((source) => findKeptHash(source) !== undefined);
  for (const [i, source] of stored.entries()) {
    const fault = findSourceFault(register, source);
    if (fault !== undefined) audit.faults.push(`${source.name || `import ${source.id}`}: ${fault}`);
    audit.checked.files++;
    onProgress?.('reading the source files', i + 1, stored.length);
  }
  const extracts = stored.filter(({ isStored }) => isStored === 0).length;
  if (extracts > 0)
    audit.unchecked.push(
      `${extracts} of ${sources.length} source files held values of erased members, so their ` +
        'extracts were read instead, whose hashes are not on the chain',
    );
  if (stored.length < sources.length)
    audit.unchecked.push(
      `${sources.length - stored.length} of ${sources.length} source files are not kept (after ` +
        'an erasure, retention, or because they held data of non-members), so their values were ' +
        'not read again',
    );
}

export async function auditBooks(books: Books, onProgress?: OnProgress): Promise<AuditReport> {
  const { register, client, market } = books;
  const audit: Auditing = {
    books,
    faults: [],
    unchecked: [],
    erased: [],
    prices: await fetchPrices(books),
    checked: { runs: 0, days: 0, commitments: 0, invoices: 0, files: 0 },
    points: listPoints(register),
    members: new Set(listMembers(register).map(({ id }) => id)),
    findCalendar: createCalendars(books.settings),
  };
  const runs = listRuns(register);
  const published = Number((await client.call('sharing_books', { market })).runs);
  if (published > runs.length)
    audit.faults.push(
      `the chain has ${published} closed runs, the register only ${runs.length}: ` +
        'close them again, or run busbar sharing adopt',
    );
  for (const run of runs) {
    if (run.isClosed || run.run <= published) await auditRun(audit, run, onProgress);
    else audit.unchecked.push(`run ${run.run}: its close was interrupted`);
  }
  if (audit.erased.length > 0)
    audit.unchecked.push(
      `the values behind ${audit.erased.join(', ')} are erased, so their commitments stay closed ` +
        "and their energy is taken from the public sums; the others' shares and invoices were " +
        'recomputed',
    );
  auditSources(audit, onProgress);
  const { checked, faults, unchecked } = audit;
  return { checked, faults, unchecked };
}
