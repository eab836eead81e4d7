// Freezes a billing run in the register: its days, invoices and corrections. The caller holds one
// transaction around it, so a run is frozen whole or not at all. Only one day or one member is in
// memory at a time.
import { toHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import {
  MAX_INTERVAL_MICRO_KWH,
  MAX_SHARING_PARTS,
  SHARING_PART_ITEMS,
} from '../../../core/src/limits.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { bindBlinding, deriveBlinding, hashSalted } from '../../../core/src/sharingCommitments.js';
import { allocateShares } from '../../../market/src/sharing/allocate.js';
import { findTariff } from '../../../market/src/sharing/invoice.js';
import type { LocalDay, PointShares } from '../../../market/src/sharing/model.js';
import {
  createInvoiceData,
  type InvoiceData,
  type InvoiceFacts,
} from '../../../bills/src/sharing/bill.js';
import { parseAmounts } from '../../../bills/src/sharing/revision.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { openNumbering } from '../invoices/numbering.js';
import type { Register } from '../register/database.js';
import { type MemberFacts, openMemberFacts } from '../register/memberFacts.js';
import { listMembers, type Member } from '../register/members.js';
import { coversDay, listPoints, type Point } from '../register/points.js';
import {
  findDatedKey,
  findKey,
  readSettings,
  type Settings,
  selectDayKey,
} from '../register/settings.js';
import { findLastSource, findSource } from '../register/sources.js';
import { readDay } from '../register/values.js';
import {
  billMember,
  listTariffNumbers,
  selectGroup,
  selectTerms,
  selectVatDays,
  selectVatStatus,
} from './billMember.js';
import {
  allocateAgain,
  hasSameValues,
  listCorrectedRuns,
  needsCorrection,
  readTouchedDays,
  sumPoints,
  type TouchedDay,
} from './corrections.js';
import {
  collectPoint,
  createCalendars,
  type Finding,
  Findings,
  inspectDeliveredShares,
  type Exposure,
  inspectPartialShares,
  type OnProgress,
} from './days.js';
import { type ComparedDay, ShareComparison } from './dsoShares.js';
import type { ShareDifference } from '../invoices/rehearsal.js';
import {
  type FrozenPoint,
  type FrozenSums,
  listAcceptedShares,
  listDays,
  listRuns,
  listTouchedDays,
  type Run,
  saveAcceptedShares,
  saveDay,
  saveRun,
} from './frozen.js';
import { type MemberDay, type Prices, saveInvoice } from './invoices.js';
import { type Correction, openCorrections } from './memberCorrections.js';
import { countRunTariffs } from './revisions.js';
import { addResolutions, inspectFinerPoints, listDayExposures } from './resolution.js';
import { readIssuer } from './setUp.js';
import { listUnsentMarks } from './unsentMarks.js';
import { saveWithheld } from './withheld.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

const REMARKS = {
  gap: 'Some of your meter values were missing and count as 0.',
  provisional: 'Some of your meter values were provisional.',
};
export type RemarkKind = keyof typeof REMARKS;

/** An invoice or a correction, with what its documents need beyond its canonical data. */
export interface FrozenBill extends Pick<Correction, 'corrected'> {
  readonly member: Member;
  readonly data: InvoiceData;
  readonly days: readonly MemberDay[];
  readonly remarkKinds: readonly RemarkKind[];
}

/** What the operator must know about the days of a run, and about touched closed days. */
export interface RunFindings {
  readonly findings: readonly Finding[];
  readonly differences: readonly ShareDifference[];
}

export interface RunPlan extends Pick<Run, 'run' | 'firstDay' | 'lastDay'> {
  readonly chainId: Hash;
  readonly prices: Prices;
  /** The local day on which the invoices are issued. */
  readonly issueDay: number;
  /** Called when the days are allocated; it throws to refuse them. */
  readonly checkFindings: (found: RunFindings) => void;
  /** Gives the numbers of the documents; by default those of a new run. */
  readonly takeNumber?: () => string;
  /** Keeps the sums that would show a member's values off the chain. */
  readonly withholds?: boolean;
  /** Leaves changed days of earlier runs to the next run. */
  readonly skipsCorrections?: boolean;
  readonly onBill?: (bill: FrozenBill) => void;
  readonly onProgress?: OnProgress | undefined;
}

interface Freezing extends RunPlan {
  readonly register: Register;
  readonly settings: Settings;
  readonly members: ReadonlyMap<number, Member>;
  readonly facts: ReadonlyMap<number, MemberFacts>;
  readonly points: readonly Point[];
  readonly findCalendar: (day: number) => LocalDay;
  readonly findings: Findings;
  readonly comparison: ShareComparison;
  readonly sources: Set<number>;
  readonly exposed: Map<number, number>;
}

/** A frozen run can only be abandoned, so what the chain would refuse must not be frozen. */
export function checkItemCount(count: number, what: Explanation): void {
  const most = MAX_SHARING_PARTS * SHARING_PART_ITEMS;
  if (count <= most) return;
  throw new ExplainedError(
    'TOO_LARGE',
    explain('errors.sharing.tooManyItems', { count, what, most }),
  );
}

function checkSums(day: number, sums: FrozenSums): void {
  for (const direction of DIRECTIONS) {
    const side = { direction, day: formatDay(day) };
    checkItemCount(sums[direction].count, explain('errors.sharing.counted.points', side));
    if (sums[direction].measured.every((sum) => sum <= MAX_INTERVAL_MICRO_KWH)) continue;
    throw new ExplainedError('TOO_LARGE', explain('errors.sharing.tooMuchEnergy', side));
  }
}

/** A run with a difference is frozen only if the operator accepts it. */
function compareShares({ register, comparison }: Freezing, day: ComparedDay): void {
  const differing = comparison.addDay(day);
  for (const [point, shares] of differing) saveAcceptedShares(register, point, shares);
}

/** Returns the intervals to withhold. Where the chain's rules allow none, they become findings. */
function handleExposures(
  { withholds, findings, exposed }: Freezing,
  calendar: LocalDay,
  exposures: readonly Exposure[],
): number[] {
  const byInterval = Map.groupBy(exposures, ({ at }) => at);
  if (withholds === true) return [...byInterval.keys()];
  for (const { at, direction } of exposures)
    findings.add({ kind: 'exposed', point: '', direction }, calendar, at);
  for (const own of byInterval.values())
    for (const member of new Set(own.flatMap(({ members }) => members)))
      exposed.set(member, (exposed.get(member) ?? 0) + 1);
  return [];
}

function freezeDay(freezing: Freezing, day: number): void {
  const { register, chainId, run, findings, sources } = freezing;
  const key = selectDayKey(register, freezing.settings, day);
  const calendar = freezing.findCalendar(day);
  const source = { calendar, key, lookUp: readDay(register, day), findings, sources };
  const rounding = { roundsFromDay: freezing.settings.roundsFromDay, day, key };
  const held = addResolutions(
    freezing.points.flatMap((point) => (coversDay(point, day) ? collectPoint(point, source) : [])),
    rounding,
  );
  inspectFinerPoints(held, rounding, source);
  inspectDeliveredShares(held, source);
  const tariff = findTariff(freezing.prices.tariffs, day);
  const shares = allocateShares(key, held);
  const points = held.map((point, i): FrozenPoint => {
    const member = freezing.members.get(point.member) as Member;
    const { measured, shared } = shares[i] as PointShares;
    const { group } = (freezing.facts.get(member.id) as MemberFacts).findOn(day);
    const values = {
      day,
      key,
      group: selectGroup(tariff, member, group),
      measured,
      shared,
      ...point,
    };
    const context = { chainId, kind: 'day', point: point.id, day, run, values } as const;
    return { blinding: deriveBlinding(member.secret, context), ...values };
  });
  const withheld = handleExposures(freezing, calendar, listDayExposures(points, rounding));
  compareShares(freezing, {
    points,
    lookUp: source.lookUp,
    runKey: findKey(freezing.settings, day),
  });
  const bound = points.map((point) => ({
    ...point,
    blinding: bindBlinding(point, point.blinding, withheld),
  }));
  const sums = sumPoints(key, calendar.clockMinutes.length, bound);
  checkSums(day, sums);
  saveDay(register, { run, day }, { sums, points });
  const secrets = points.map(({ member }) => (freezing.members.get(member) as Member).secret);
  saveWithheld(register, { run, day, intervals: withheld, sums, secrets });
}

type Correcting = Pick<Freezing, 'register' | 'settings' | 'run' | 'findings' | 'sources'>;

/**
 * Stores the new version of a closed day, and returns its points. They pass the checks of an open
 * day, except for values that were billed as they are, and whose gaps were accepted then.
 */
export function correctDay(correcting: Correcting, changed: TouchedDay): FrozenPoint[] {
  const { register, settings, run, findings, sources } = correcting;
  const { day, calendar, key, lookUp, before } = changed;
  const billed = new Map(before.map((point) => [`${point.direction} ${point.id}`, point]));
  for (const point of changed.after) {
    const old = billed.get(`${point.direction} ${point.id}`);
    const isReplaced = old !== undefined && (old.key !== key || !hasSameValues(old, point));
    if (old === undefined || (isReplaced && settings.closedDays === 'correct'))
      collectPoint(point, { calendar, key, lookUp, findings });
  }
  const corrected = allocateAgain(changed);
  saveDay(register, { run, day }, corrected);
  for (const source of changed.sources) sources.add(source);
  return corrected.points;
}

/** Late shares can differ from the billed ones without changing the day, so all are compared. */
function freezeTouchedDays(freezing: Freezing): void {
  const { register, settings, findCalendar, findings } = freezing;
  const versions = listTouchedDays(register);
  let done = 0;
  for (const touched of readTouchedDays(register, findCalendar, versions)) {
    const { day, calendar, key, lookUp, sums, before, billedIn } = touched;
    const isChanged = needsCorrection(touched);
    const points = isChanged ? correctDay(freezing, touched) : before;
    const erasedPoints = sums.consumption.count + sums.generation.count - before.length;
    const source = { calendar, key, lookUp, findings };
    if (!touched.isUnbilled) inspectPartialShares(points, source);
    // Without the erased members' figures, the others cannot add up.
    if (isChanged && erasedPoints === 0) inspectDeliveredShares(points, source);
    const listAccepted = (point: FrozenPoint) => listAcceptedShares(register, point);
    const closed = { erasedPoints, listAccepted };
    const kind = touched.isUnbilled
      ? { runKey: findKey(settings, day) }
      : { runKey: findDatedKey(settings, day) ?? billedIn.key, closed };
    compareShares(freezing, { points, lookUp, ...kind });
    freezing.onProgress?.('checking closed days', ++done, versions.length);
  }
  register.run('UPDATE run_days SET isTouched = 0 WHERE isTouched = 1');
}

/** Whether some of a member's own values were missing or provisional. */
function listRemarkKinds(
  findings: readonly Finding[],
  points: readonly FrozenPoint[],
): RemarkKind[] {
  const own = findings.filter(({ point, direction, first, last }) =>
    points.some((one) => {
      if (one.id !== point || one.direction !== direction) return false;
      const date = formatDay(one.day);
      return first.slice(0, date.length) <= date && date <= last.slice(0, date.length);
    }),
  );
  return (['gap', 'provisional'] as const).filter((kind) => own.some((one) => one.kind === kind));
}

/** What all bills of a run that are issued on one day have in common. */
export function describeRun(
  register: Register,
  { chainId, issueDay }: Pick<RunPlan, 'chainId' | 'issueDay'>,
  { run, firstDay, lastDay }: Run,
) {
  const { market, currency } = readSettings(register);
  const [date, issuer] = [formatDay(issueDay), readIssuer(register)];
  return { chainId: toHex(chainId), market, currency, run, firstDay, lastDay, date, issuer };
}

type BillContent = Pick<InvoiceFacts, 'kind' | 'amounts' | 'remarks' | 'vatDays' | 'revisions'>;

/** Returns the first day of the earliest run that it corrects, or else its own. */
function freezeInvoices(freezing: Freezing, run: Run): number {
  const { register, members } = freezing;
  const common = describeRun(register, freezing, run);
  const { takeNumber = openNumbering(register, { run: run.run, day: freezing.issueDay }) } =
    freezing;
  let count = 0;
  const issue = (bill: Omit<FrozenBill, 'data'>, content: BillContent): void => {
    const { member, days } = bill;
    count++;
    const data = createInvoiceData({ ...common, ...content, days, member, number: takeNumber() });
    const exposedIntervals = data.kind === 'invoice' ? (freezing.exposed.get(member.id) ?? 0) : 0;
    saveInvoice(register, member, { data, exposedIntervals });
    freezing.onBill?.({ ...bill, data });
  };
  const byPoint = new Map<string, Finding[]>();
  for (const finding of freezing.findings.list())
    if (!byPoint.get(finding.point)?.push(finding)) byPoint.set(finding.point, [finding]);
  for (const [i, member] of [...members.values()].entries()) {
    const terms = selectTerms(freezing, member, { tariffs: countRunTariffs(run) });
    const { state, days } = billMember(freezing, { member: member.id, run, asOf: run.run }, terms);
    const points = days.flatMap((day) => day.points);
    const findings = [...new Set(points.map(({ id }) => id))].flatMap(
      (id) => byPoint.get(id) ?? [],
    );
    const remarkKinds = listRemarkKinds(findings, points);
    const remarks = remarkKinds.map(
      (kind) => `${REMARKS[kind]} Later values lead to a correction.`,
    );
    const billed = { ...member, vat: selectVatStatus([state]) };
    if (days.length > 0)
      issue(
        { member: billed, days, remarkKinds, corrected: [] },
        { kind: 'invoice', amounts: parseAmounts(state), remarks, vatDays: selectVatDays(state) },
      );
    freezing.onProgress?.('computing invoices', i + 1, members.size);
  }
  let firstDay = run.firstCorrectedDay;
  const correct = freezing.skipsCorrections === true ? undefined : openCorrections(freezing);
  for (const member of members.values()) {
    const correction = correct?.(member);
    if (correction === undefined) continue;
    const { corrected, amounts, remarks, revisions } = correction;
    const vat = selectVatStatus(revisions.flatMap(({ before, after }) => [before ?? after, after]));
    issue(
      { member: { ...member, vat }, days: [], remarkKinds: [], corrected },
      { kind: 'correction', amounts, remarks, revisions },
    );
    firstDay = Math.min(firstDay, ...corrected.map((one) => one.run.firstDay));
  }
  checkItemCount(count, explain('errors.sharing.counted.invoices'));
  return firstDay;
}

/** Throws NOT_FOUND for a missing tariff, group or price, TOO_LARGE, and as `checkFindings`. */
export function freezeRun(register: Register, plan: RunPlan): RunFindings {
  const settings = readSettings(register);
  const members = new Map(listMembers(register).map((member) => [member.id, member]));
  const freezing: Freezing = {
    ...plan,
    register,
    settings,
    findCalendar: createCalendars(settings),
    members,
    facts: new Map([...members].map(([id, member]) => [id, openMemberFacts(register, member)])),
    comparison: new ShareComparison(members),
    points: listPoints(register),
    findings: new Findings(),
    sources: new Set<number>(),
    exposed: new Map(),
  };
  const days = listDays(plan);
  const tariffs = listTariffNumbers(plan.prices.tariffs, days);
  if (plan.skipsCorrections !== true) freezeTouchedDays(freezing);
  for (const [i, day] of days.entries()) {
    freezeDay(freezing, day);
    plan.onProgress?.('allocating days', i + 1, days.length);
  }
  const found = { findings: freezing.findings.list(), differences: freezing.comparison.list() };
  plan.checkFindings(found);
  const run: Run = {
    run: plan.run,
    firstDay: plan.firstDay,
    lastDay: plan.lastDay,
    key: findKey(settings, plan.firstDay),
    tariffs,
    // The audit takes later files for corrections that are still due.
    lastSource:
      (plan.skipsCorrections ? listRuns(register).at(-1)?.lastSource : findLastSource(register)) ??
      0,
    firstCorrectedDay: listCorrectedRuns(register, plan.run)[0]?.firstDay ?? plan.firstDay,
    isClosed: false,
  };
  saveRun(register, run);
  const hashes = [...freezing.sources]
    .sort((a, b) => a - b)
    .flatMap((id) => findSource(register, id) ?? [])
    .map(({ id, salt, hash }) => ({ source: id, hash: hashSalted(salt, hash) }))
    .concat(plan.skipsCorrections ? [] : listUnsentMarks(register, run.run));
  checkItemCount(hashes.length, explain('errors.sharing.counted.sources'));
  for (const { source, hash } of hashes)
    register.run('INSERT INTO run_sources VALUES (?, ?, ?)', run.run, source, hash);
  saveRun(register, { ...run, firstCorrectedDay: freezeInvoices(freezing, run) });
  return found;
}
