// Merges the entries that a file has just added with those that report the same money. Two
// statements are compared by their balances. Any other report can only explain an entry, as that
// entry or as its parts; it never stands for a second one. What may be a repeat gets a twin.
import { sumCents } from '../../../formats/src/bank/cents.js';
import type { Register } from '../register/database.js';
import { readSetting } from '../register/settingTable.js';
import {
  deleteEntry,
  type Entry,
  isRecord,
  listEntries,
  listParts,
  requireEntry,
  saveOutcome,
  updateEntry,
} from './entries.js';
import { findBatch, findOrderById } from './matchOrders.js';
import { findOverlap, saveRepeat } from './overlaps.js';
import {
  agree,
  differ,
  findRepeats,
  fitsDay,
  hasId,
  haveLikeDetails,
  isBare,
  isDatedOtherwise,
  MAX_SHIFT_DAYS,
  mayBeSame,
  type Pairing,
  shareBankId,
  sharePayersId,
  shareReference,
  type Test,
} from './repeats.js';
import { absorbRepeat, confirmEntry, isFree } from './twins.js';
import { discardEntry, reverseAssignment, reverseMoney } from './unpost.js';

interface Report extends Entry {
  /** The end-to-end id of the community's order that it names; otherwise empty. */
  readonly order: string;
  /** The bank file that it, or its order, names. */
  readonly batch: number | undefined;
}

/** Leaves out the parts of a split by hand, and the entries that stand for gaps. */
const IS_REPORT = 'isSplitOff IS NOT 1 AND (statement IS NULL OR dayOpeningCents IS NOT NULL)';

const isPart = ({ cents, totalCents }: Entry): boolean => cents !== totalCents;
const isLoose = (one: Entry): boolean =>
  one.parent === undefined && !isRecord(one) && one.state !== 'duplicate';

/** A member's transfer has the amount, IBAN and often the reference of their debit. */
function isTransferBeside(order: Report, other: Report): boolean {
  if (order.order === '' || other.order !== '' || other.text === order.text) return false;
  if (other.format === 'csv') return isPart(order) && !shareReference(order, other);
  return other.iban !== '' && other.mandate === '';
}

const isOtherSum = (part: Report, other: Report): boolean =>
  isPart(part) && isBare(other) && part.totalCents !== other.totalCents;

/** A statement shows all of its day, so it has a known payment even if it gives it another id. */
const isCompatible: Test<Report> = (a, b) =>
  (isRecord(a) || a.parent !== undefined ? haveLikeDetails(a, b) : mayBeSame(a, b)) &&
  !differ(a.order, b.order);

const shareOrder: Test<Report> = (a, b) =>
  agree(a.order, b.order) &&
  Math.abs(a.day - b.day) <= (a.format === b.format ? 0 : MAX_SHIFT_DAYS);

const BY_ID: Pairing<Report> = {
  isSame: (a, b) => (shareBankId(a, b) || shareOrder(a, b)) && isCompatible(a, b),
  takesFirst: true,
};

const mayBeOne: Test<Report> = (a, b) =>
  isCompatible(a, b) &&
  (a.batch ?? b.batch) === (b.batch ?? a.batch) &&
  ![isTransferBeside, isOtherSum].some((test) => test(a, b) || test(b, a));

/** A statement's balance checks a pair. Without one, more than day and amount must agree. */
function isSupported(a: Report, b: Report, asks: boolean): boolean {
  if (!(isLoose(a) && isLoose(b)) || (a.batch !== undefined && a.batch === b.batch)) return true;
  // An erasure has left nothing else to compare.
  if (b.reason === 'erased') return true;
  const showsWholeDay = [a, b].some(({ format }) => format !== '054');
  const isOnePayer = agree(a.iban, b.iban) || (!asks && agree(a.name, b.name));
  return sharePayersId(a, b) || (showsWholeDay && isOnePayer);
}

function mayRepeat(a: Report, b: Report): boolean {
  if (isLoose(a) && isLoose(b) && fitsDay(a, b)) return true;
  return isDatedOtherwise(a, b) && a.order + b.order === '' && !(isRecord(a) && isRecord(b));
}

/** The operator is asked about these. */
const DOUBTFUL: Pairing<Report> = {
  isSame: (a, b) => a.bankAccount === b.bankAccount && mayRepeat(a, b) && mayBeOne(a, b),
  takesFirst: true,
};

/** Single payments that may make up one booking: by the bank's entry, by file, or by day alone. */
function groupSingles(singles: readonly Report[], isByDay: boolean): Report[][] {
  const open = new Map<string, Report[]>();
  const groups: Report[][] = [];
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

function isSumOf(sum: Report, group: readonly Report[]): boolean {
  const [first] = group as [Report];
  const isNew = [sum, first].some(({ state }) => state === 'unconfirmed');
  const isOtherEntry = !isPart(first) || (!isRecord(sum) && differ(sum.entryId, first.entryId));
  if (!(isNew || isRecord(sum)) || (sum.format === first.format && isOtherEntry)) return false;
  const isOtherFile = (sum.batch ?? first.batch) !== (first.batch ?? sum.batch);
  return !isOtherFile && (sum.day === first.day || hasId('entryId', sum, first));
}

class Merger {
  /** The entries that new ones have turned out to repeat. */
  readonly repeated = new Map<number, number>();
  readonly #register: Register;
  readonly #added: ReadonlySet<number>;
  readonly #days: readonly [number, number];
  /** The entries that are settled for this file. */
  readonly #used = new Set<number>();

  constructor(register: Register, added: ReadonlySet<number>, days: readonly [number, number]) {
    this.#register = register;
    this.#added = added;
    this.#days = [days[0] - MAX_SHIFT_DAYS, days[1] + MAX_SHIFT_DAYS];
  }

  mergeRecords(account: number): void {
    const records = this.#load().filter((one) => isRecord(one) && one.bankAccount === account);
    const [added, known] = this.#divide(records);
    const { repeats, twins } = findOverlap(this.#register, added, known);
    for (const [one, other] of repeats) {
      saveRepeat(this.#register, one, other);
      this.#merge(one, other);
    }
    for (const [one, other] of twins) this.#hold(one, other);
  }

  /** Holds the added entries that are still left, but resemble a known one. */
  findTwins(): void {
    const isLeft = (one: Report): boolean => one.parent === undefined && !this.#used.has(one.id);
    const [added, known] = this.#divide(this.#load().filter(isLeft));
    for (const [one, other] of findRepeats(added, known, DOUBTFUL)) this.#hold(one, other);
  }

  /** A statement's entry repeats only provisional ones; any other may repeat every entry. */
  mergePairs(pairing: Pairing<Report>, isOfStatement: boolean): void {
    for (const areParts of [false, true]) {
      const [added, known] = this.#divide(this.#load().filter(({ id }) => !this.#used.has(id)));
      const reported = added.filter(({ parent }) => (parent !== undefined) === areParts);
      const candidates = isOfStatement || areParts ? known.filter(isLoose) : known;
      for (const [one, other] of findRepeats(reported, candidates, pairing))
        if (one.parent === undefined) this.#merge(one, other);
        else this.#replacePart(one, other, one.parent);
    }
  }

  mergeGroups(isByDay: boolean): void {
    const all = this.#load();
    const sums = new Set(
      all.filter((one) => one.parent === undefined && !isPart(one) && isBare(one)),
    );
    const singles = all.filter((one) => isLoose(one) && !(isByDay && this.#used.has(one.id)));
    for (const group of groupSingles(singles, isByDay)) {
      const [first] = group as [Report];
      const cents = sumCents(group);
      const rank = (one: Report): number => 2 * +hasId('entryId', one, first) + +isFree(one);
      const [sum] = [...sums]
        .filter((one) => one.cents === cents && one.state !== 'duplicate' && isSumOf(one, group))
        .filter((one) => !isByDay || isRecord(one))
        .sort((a, b) => rank(b) - rank(a));
      if (sum === undefined) continue;
      for (const one of [sum, ...group]) {
        sums.delete(one);
        this.#used.add(one.id);
      }
      const isProvisional = sum.state === 'unconfirmed' && !isRecord(sum);
      if (isProvisional) deleteEntry(this.#register, sum.id);
      else this.#explain(sum, group);
    }
  }

  #load(): Report[] {
    const register = this.#register;
    const where = `day BETWEEN ? AND ? AND ${IS_REPORT} ORDER BY state = 'duplicate', id`;
    return listEntries(register, where, ...this.#days).map((entry) => {
      const order = findOrderById(register, entry);
      const batch = findBatch(register, entry) ?? order?.batch;
      return { order: order?.endToEndId ?? '', batch, ...entry };
    });
  }

  #divide(all: readonly Report[]): [added: Report[], known: Report[]] {
    const isAdded = ({ id }: Entry): boolean => this.#added.has(id);
    return [all.filter(isAdded), all.filter((one) => !isAdded(one))];
  }

  #merge(added: Entry, known: Entry): void {
    const register = this.#register;
    if (isRecord(added) && !isRecord(known)) confirmEntry(register, known, added);
    const parts = listParts(register, added.id);
    if (parts.length > 0) this.#explain(known, parts);
    this.#absorb(added, known);
  }

  /** A known payment is one of the parts of a new entry. */
  #replacePart(added: Entry, known: Entry, parent: number): void {
    this.#adopt(requireEntry(this.#register, parent), known);
    this.#used.add(parent);
    this.#absorb(added, known);
  }

  /** It is assigned or dismissed as a whole, so it loses its parts. */
  #hold({ id }: Entry, twin: Entry): void {
    for (const part of listParts(this.#register, id)) discardEntry(this.#register, part);
    updateEntry(this.#register, id, { twin: twin.id });
  }

  #absorb(added: Entry, known: Entry): void {
    absorbRepeat(this.#register, added, known);
    this.repeated.set(added.id, known.id);
    this.#used.add(known.id);
  }

  /** Gives a sum its parts, unless it has been assigned or divided already. */
  #explain(sum: Entry, parts: readonly Entry[]): void {
    const register = this.#register;
    const own = listParts(register, sum.id);
    if (!isFree(sum) || own.some(({ state }) => state !== 'unconfirmed')) {
      for (const part of parts) discardEntry(register, part);
      return;
    }
    for (const part of own) deleteEntry(register, part.id);
    for (const part of parts) this.#adopt(sum, part);
    updateEntry(register, sum.id, { twin: undefined });
    if (sum.state === 'unconfirmed') return;
    reverseAssignment(register, sum.id);
    saveOutcome(register, sum.id, { state: 'split' });
  }

  /** A part that is posted stays so, unless its sum is posted too or is on another account. */
  #adopt(sum: Entry, part: Entry): void {
    const { id, bankAccount, state } = sum;
    if (state !== 'unconfirmed' || bankAccount !== part.bankAccount)
      reverseMoney(this.#register, part.id);
    updateEntry(this.#register, part.id, { parent: id, bankAccount });
  }
}

/** Returns the ids of added entries that are deleted as repeats, each with the one it repeated. */
export function mergeReports(
  register: Register,
  added: readonly Entry[],
): ReadonlyMap<number, number> {
  const [first] = added;
  if (first === undefined) return new Map();
  const days = added.map(({ day }) => day).sort((a, b) => a - b);
  const ids = new Set(added.map(({ id }) => id));
  const merger = new Merger(register, ids, [days[0] ?? 0, days.at(-1) ?? 0]);
  if (isRecord(first)) merger.mergeRecords(first.bankAccount);
  merger.mergePairs(BY_ID, isRecord(first));
  merger.mergeGroups(false);
  const asks = readSetting(register, 'asksWhenUnsure');
  const isSame: Test<Report> = (a, b) => fitsDay(a, b) && mayBeOne(a, b) && isSupported(a, b, asks);
  merger.mergePairs({ isSame, takesFirst: !asks }, isRecord(first));
  merger.mergeGroups(true);
  merger.findTwins();
  return merger.repeated;
}
