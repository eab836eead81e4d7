// What identifies a bank payment on the chain, and whether it was issued already. A payment is its
// account, its amount and the reference "bank YYYY-MM-DD N": the Nth such payment of that day.
// Release 0.6.0 wrote some dates as the file spelled them, such as "bank 05/06/2026 1".
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { DAY_MS } from '../../../core/src/time.js';
import { MAX_ZONE_OFFSET_MS, parseDay } from '../../../formats/src/bank/date.js';
import { formatKey, type PointChange } from './submitChanges.js';

export interface HomePayment {
  readonly account: string;
  /** Base units. */
  readonly amount: bigint;
  /** YYYY-MM-DD. */
  readonly day: string;
  /** The date as the file spells it. */
  readonly dateCell: string;
  /** Its N, where the register has counted it; otherwise the order of the list decides. */
  readonly position?: number | undefined;
  /** Assigned by the operator. Its reference is "bank YYYY-MM-DD manual N". */
  readonly isByHand?: boolean;
}

export interface IdentifiedPayment<P> {
  readonly payment: P;
  readonly change: PointChange;
  /** The reference of the issue that the chain has for it; undefined: there is none. */
  readonly issuedAs: string | undefined;
}

export interface IssueHistory {
  /** Chain time of each issue, by `formatKey`. */
  readonly times: ReadonlyMap<string, bigint>;
  readonly toChainTime: (wallMs: number) => bigint;
}

/** A bank may show a payment some days before its booking date, and 0.6.0 issued it then. */
const MAX_EARLY_ISSUE_MS = 14 * DAY_MS;
/** How long before its date the issue of a payment is looked for: 0.6.0 took future dates. */
export const SEARCH_MARGIN_MS = 35 * DAY_MS;
/** A payment is normally issued within this time. */
const USUAL_DELAY_MS = 62 * DAY_MS;

/** The earliest wall time at which an issue with another spelling can be for a payment of `day`. */
function findEarliestIssue(day: string): number {
  const [year, month, dayOfMonth] = day.split('-');
  const gapMs = parseDay(day) - parseDay(`${year}-${dayOfMonth}-${month}`);
  // "02/01" issued on 30 January is the payment of 2 January, not an early one of 1 February.
  const hasLikelierDay = gapMs > 0 && gapMs < USUAL_DELAY_MS;
  return parseDay(day) - (hasLikelierDay ? MAX_ZONE_OFFSET_MS : MAX_EARLY_ISSUE_MS);
}

/** The day that 0.6.0 put into the reference for a date cell that does not begin with the year. */
function spellAsReleased(cell: string): string | undefined {
  const [, a, mark, b = '', c = ''] = /^(\d{1,2})([-./年])(\d{1,2})[-./月](\d+)/.exec(cell) ?? [];
  if (a === undefined) return undefined;
  const [first, second] = [a.padStart(2, '0'), b.padStart(2, '0')];
  const year = c.length === 2 ? `20${c}` : c;
  return mark === '.' ? `${year}-${second}-${first}` : `${first}/${second}/${year}`;
}

/** What 0.6.0 made of a day in each spelling that identifies it, or it and one other day. */
function listReleasedSpellings(day: string): readonly string[] {
  const [year = '', mm = '', dd = ''] = day.split('-');
  const cells = [`${dd}/${mm}/${year}`, `${mm}/${dd}/${year}`, `${year.slice(2)}/${mm}/${dd}`];
  // With dots and a day up to 12, the result would be the proper reference of another day.
  if (dd > '12') cells.push(`${mm}.${dd}.${year}`);
  return cells.flatMap((cell) => spellAsReleased(cell) ?? []);
}

/** Closest first. Every payment is tried with one kind of spelling before any with the next. */
const SPELLINGS: readonly ((payment: HomePayment) => readonly string[])[] = [
  ({ day }) => [day],
  ({ dateCell }) => [spellAsReleased(dateCell) ?? []].flat(),
  ({ day }) => listReleasedSpellings(day),
];

export interface BankIssue extends Pick<HomePayment, 'account' | 'amount' | 'day'> {
  readonly position: number;
}

/** The issues for payments that quoted their household's reference. */
export const listBankIssues = ({ times }: Pick<IssueHistory, 'times'>): BankIssue[] =>
  [...times.keys()].flatMap((key) => {
    const [kind, account = '', amount = '', reference = ''] = key.split(' ');
    const text = Buffer.from(reference, 'hex').toString();
    const [, day, position] = /^bank (\d{4}-\d\d-\d\d) (\d{1,9})$/.exec(text) ?? [];
    if (kind !== 'issue' || day === undefined) return [];
    return { account, amount: BigInt(amount), day, position: Number(position) };
  });

/** The operator may credit a transfer when the member announces it, or after seeing it online. */
const BY_HAND_WITHIN_MS = 10 * DAY_MS;

/** Whether the account got that amount at about that time, and not for a bank's entry. */
export function isIssuedByHand(payment: HomePayment, history: IssueHistory): boolean {
  const prefix = formatKey({ kind: 'issue', ...payment, reference: '' });
  const ofBank = prefix + toHex(utf8ToBytes('bank '));
  const fromMs = history.toChainTime(parseDay(payment.day) - BY_HAND_WITHIN_MS);
  const untilMs = history.toChainTime(parseDay(payment.day) + DAY_MS + BY_HAND_WITHIN_MS);
  for (const [key, ms] of history.times)
    if (key.startsWith(prefix) && !key.startsWith(ofBank) && fromMs <= ms && ms <= untilMs)
      return true;
  return false;
}

/** Gives each payment its issue, and matches each issue on the chain to one payment at most. */
export function identifyPayments<P extends HomePayment>(
  payments: readonly P[],
  history: IssueHistory,
): readonly IdentifiedPayment<P>[] {
  const counts = new Map<string, number>();
  const numbered = payments.map((payment) => {
    const { account, amount, day } = payment;
    const group = [account, amount, day].join(' ');
    const number = payment.position ?? (counts.get(group) ?? 0) + 1;
    counts.set(group, number);
    const formatReference = (spelling: string): string =>
      `bank ${spelling} ${payment.isByHand ? 'manual ' : ''}${number}`;
    return { payment, formatReference, issuedAs: undefined as string | undefined };
  });
  const unmatched = new Map(history.times);
  for (const listSpellings of SPELLINGS)
    for (const entry of numbered) {
      const { payment, formatReference } = entry;
      const earliest = history.toChainTime(findEarliestIssue(payment.day));
      const ownSpellings = [payment.day, spellAsReleased(payment.dateCell)];
      for (const spelling of entry.issuedAs === undefined ? listSpellings(payment) : []) {
        const text = formatReference(spelling);
        const reference = toHex(utf8ToBytes(text));
        const key = formatKey({ kind: 'issue', ...payment, reference });
        const time = unmatched.get(key);
        if (time === undefined || (!ownSpellings.includes(spelling) && time < earliest)) continue;
        unmatched.delete(key);
        entry.issuedAs = text;
        break;
      }
    }
  return numbered.map(({ payment, formatReference, issuedAs }) => {
    const { account, amount, day } = payment;
    const reference = toHex(utf8ToBytes(formatReference(day)));
    return { payment, change: { kind: 'issue', account, amount, reference }, issuedAs };
  });
}
