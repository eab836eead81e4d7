// Merges the entries that a file has just added with those that report the same money, the best
// evidence first. What may be a repeat gets a twin, and waits.
import { sumCents } from '../../../formats/src/bank/cents.js';
import { createTransaction } from '../../../formats/src/bank/transaction.js';
import type { Register } from '../register/database.js';
import {
  compareReports,
  isBare,
  isLoose,
  isPart,
  MAX_SHIFT_DAYS,
  type Report,
  SCORE,
} from './repeats.js';
import {
  deleteEntry,
  type Entry,
  isRecord,
  listEntries,
  listParts,
  updateEntry,
} from './entries.js';
import { findBatch, findOrderById } from './matchOrders.js';
import { createOverlapTest } from './overlaps.js';
import { findRepeats } from './pairRepeats.js';
import { type Chain, isRefuted } from './statementChain.js';
import { explainSum, findProvisionalTwin, isFree, joinTwins } from './twins.js';
import { discardEntry } from './unpost.js';

type Stored = Entry & Report;

/** Leaves out the parts of a split by hand, and the entries that stand for gaps. */
const IS_REPORT = 'isSplitOff IS NOT 1 AND (statement IS NULL OR dayOpeningCents IS NOT NULL)';

/** Single payments that may make up one booking: by the bank's entry, by file, or by day alone. */
function groupSingles(singles: readonly Stored[], isByDay: boolean): Stored[][] {
  const open = new Map<string, Stored[]>();
  const groups: Stored[][] = [];
  for (const one of singles) {
    if (!isByDay && !isPart(one) && one.batch === undefined) continue;
    const link = isPart(one)
      ? [one.entryId, one.totalCents]
      : [one.cents > 0n, isByDay || one.batch];
    const key = [one.format, one.day, ...link].join(' ');
    const group = open.get(key) ?? [];
    if (group.push(one) === 1) groups.push(group);
    open.set(key, group);
    if (isPart(one) && sumCents(group) === one.totalCents) open.delete(key);
  }
  return groups.filter((group) => group.length > 1);
}

/** The entry that books the sum of a group. One format does not show a payment in both ways. */
function findSum(sums: readonly Stored[], group: readonly Stored[]): Stored | undefined {
  const [first] = group as [Stored];
  const { format, day, entryId, batch } = first;
  const whole = { ...createTransaction(format, day, sumCents(group)), entryId, batch };
  const isOpen = (sum: Stored): boolean =>
    isRecord(sum) || sum.state === 'unconfirmed' || first.state === 'unconfirmed';
  const isById = (sum: Stored): boolean => compareReports(sum, whole) >= SCORE.sameById;
  return sums
    .filter((sum) => isOpen(sum) && (sum.format !== format || isPart(first)))
    .filter((sum) => (sum.day === day ? compareReports(sum, whole) >= SCORE.ask : isById(sum)))
    .sort((a, b) => +isById(b) - +isById(a) || +isFree(b) - +isFree(a))[0];
}

/** A part repeats only a loose entry, and a held entry none of its own statement. */
function isCandidate(added: Stored, known: Stored): boolean {
  if (isLoose(added) || isLoose(known)) return true;
  if (!isRecord(added) || known.parent !== undefined) return false;
  if (isRecord(known)) return added.twin === undefined || added.statement !== known.statement;
  // The operator may have dismissed a CSV row because the statement of its own day lacked it.
  return known.day !== added.day;
}

function loadReports(register: Register, firstDay: number, lastDay: number): Stored[] {
  const where = `day BETWEEN ? AND ? AND ${IS_REPORT} ORDER BY state = 'duplicate', id`;
  const span = [firstDay - MAX_SHIFT_DAYS, lastDay + MAX_SHIFT_DAYS];
  return listEntries(register, where, ...span).map((entry) => {
    const order = findOrderById(register, entry);
    return {
      order: order?.endToEndId,
      batch: findBatch(register, entry) ?? order?.batch,
      ...entry,
    };
  });
}

/** Loads the entries of the days of `added`, and marks those that the other side's table covers. */
function createLoader(register: Register, added: readonly Entry[]): () => Stored[] {
  const ids = new Set(added.map(({ id }) => id));
  const days = added.map(({ day }) => day).sort((a, b) => a - b);
  const own = { firstDay: days[0] ?? 0, lastDay: days.at(-1) ?? 0 };
  const earlier = register.all<typeof own>(
    "SELECT firstDay, lastDay FROM bank_imports WHERE kind = 'table' AND lastDay >= ?",
    own.firstDay,
  );
  const isCovered = ({ id, day }: Entry): boolean =>
    (ids.has(id) ? earlier : [own]).some((span) => span.firstDay <= day && day <= span.lastDay);
  return () =>
    loadReports(register, own.firstDay, own.lastDay).map((one) => ({
      ...one,
      isCovered: isCovered(one),
    }));
}

/** `added` are entries of one statement, notification or export. */
function createMerger(register: Register, added: readonly Entry[]) {
  const ids = new Set(added.map(({ id }) => id));
  const load = createLoader(register, added);
  const findOverlap =
    added[0] && isRecord(added[0]) ? createOverlapTest(register, added[0]) : undefined;
  const repeated = new Map<number, number>();
  const settled = new Set<number>();

  function compare(a: Stored, b: Stored): number {
    if (!isCandidate(a, b)) return SCORE.different;
    const overlap = isRecord(a) && isRecord(b) ? findOverlap?.(a, b) : undefined;
    const score = compareReports(a, b, overlap);
    return a.bankAccount === b.bankAccount || score >= SCORE.same ? score : SCORE.different;
  }

  function findPairs(least: number, areParts: boolean): Map<Stored, Stored> {
    const all = load().filter(({ id }) => !settled.has(id));
    const fresh = all.filter(
      ({ id, parent }) => ids.has(id) && (parent !== undefined) === areParts,
    );
    const known = all.filter(({ id }) => !ids.has(id));
    // Ids and balances prove a repeat, whichever of several equal candidates is taken.
    const takesFirst = least !== SCORE.same;
    return findRepeats(fresh, known, { compare, least, takesFirst });
  }

  function mergePairs(least: number): void {
    for (const areParts of [false, true])
      for (const [one, known] of findPairs(least, areParts)) {
        joinTwins(register, one, known);
        repeated.set(one.id, known.id);
        settled.add(known.id).add(one.parent ?? one.id);
      }
  }

  function mergeGroups(isByDay: boolean): void {
    const all = load();
    const singles = all.filter((one) => isLoose(one) && !(isByDay && settled.has(one.id)));
    // Payments that merely add up to a sum do not replace the parts that it has just got.
    const explained = new Set(all.filter(({ id }) => settled.has(id)).map(({ parent }) => parent));
    let sums = all
      .filter((one) => one.parent === undefined && one.state !== 'duplicate')
      .filter((one) => !isPart(one) && isBare(one))
      .filter((one) => !isByDay || (isRecord(one) && !explained.has(one.id)));
    for (const group of groupSingles(singles, isByDay)) {
      const sum = findSum(sums, group);
      if (sum === undefined) continue;
      sums = sums.filter((one) => one !== sum && !group.includes(one));
      for (const { id } of [sum, ...group]) settled.add(id);
      if (sum.state === 'unconfirmed' && !isRecord(sum)) deleteEntry(register, sum.id);
      else explainSum(register, sum, group);
    }
  }

  /** A held entry is assigned or dismissed as a whole, so it loses its parts. */
  function holdTwins(): void {
    for (const [one, twin] of findPairs(SCORE.ask, false)) {
      // After a tie with a statement, the statement's entries are money and the other one is not.
      if (isRecord(one) !== isRecord(twin) && compare(one, twin) >= SCORE.same) continue;
      for (const part of listParts(register, one.id)) discardEntry(register, part);
      updateEntry(register, one.id, { twin: twin.id });
    }
  }

  return { repeated, mergePairs, mergeGroups, holdTwins };
}

/** Returns the ids of added entries that are deleted as repeats, each with the one it repeated. */
export function mergeReports(register: Register, added: readonly Entry[]): Map<number, number> {
  if (added.length === 0) return new Map();
  const { repeated, mergePairs, mergeGroups, holdTwins } = createMerger(register, added);
  if (added.some(isRecord)) mergePairs(SCORE.sameByBalances);
  mergePairs(SCORE.sameById);
  mergeGroups(false);
  mergePairs(SCORE.same);
  mergeGroups(true);
  holdTwins();
  return repeated;
}

/** Removes the held entries that later statements have shown to be repeats. */
export function resolveTwins(register: Register, account: number, chain: Chain): void {
  const where = `twin IS NOT NULL AND state IN ('unconfirmed', 'unmatched')
    AND statement > 0 AND bankAccount = ? ORDER BY id`;
  for (const entry of listEntries(register, where, account)) {
    const twin = findProvisionalTwin(register, entry);
    if (twin !== undefined && isRefuted(twin, chain)) joinTwins(register, entry, twin);
  }
  const held = listEntries(register, where, account);
  for (const id of new Set(held.map(({ statement }) => statement))) {
    const own = held.filter(({ statement }) => statement === id);
    createMerger(register, own).mergePairs(SCORE.sameByBalances);
  }
}
