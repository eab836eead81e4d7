// The entries that wait for the operator, each with its likeliest targets, and a search for others.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { sumOf } from '../../../core/src/amount.js';
import { absCents, haveSameSign } from '../../../formats/src/bank/cents.js';
import { listOpenLedgerItems, type OpenLedgerItem } from '../ledger/balances.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { createRepeatTest } from './agreement.js';
import type { Target } from './decisions.js';
import { type Entry, type EntryReason, IS_WAITING, listEntries, requireEntry } from './entries.js';
import { isOfLostFile } from './lostFiles.js';
import {
  findOrdersOfSum,
  hasOrderId,
  isReturnOf,
  isUnreturned,
  isUnsettled,
} from './matchOrders.js';
import { listOrders, type Order } from './orders.js';
import { createPartyFinder, type Parties } from './parties.js';
import { findPayee } from './payees.js';
import { listPointsDue } from './pointsDue.js';
import { MAX_SHIFT_DAYS } from './repeats.js';
import { listFittingRuns } from './runOrders.js';

export interface Suggestion {
  readonly target: Target;
  /** The member's; empty for a file or run. */
  readonly name: string;
  /** Of the item or the order. */
  readonly number?: string;
  /** What is open of the item, or the amount of the order. */
  readonly cents?: bigint;
}

export interface UnmatchedEntry extends Pick<Entry, 'id' | 'cents' | 'name' | 'iban' | 'text'> {
  readonly date: string;
  readonly reason: EntryReason | 'notOnStatement' | 'lostFile';
  /** It may repeat another entry, and can be dismissed. */
  readonly mayBeRepeat: boolean;
  /** The entry from which the operator split it. */
  readonly splitFrom: number | undefined;
  readonly suggestions: readonly Suggestion[];
}

interface Candidate extends Omit<Suggestion, 'name'> {
  readonly member?: number;
  readonly score: number;
}

/** The oldest are shown first, and the others as these are dealt with. */
const MAX_LISTED = 100;
const MAX_SUGGESTIONS = 3;
const MAX_FOUND = 12;

function rateItems(entry: Entry, items: readonly OpenLedgerItem[], parties: Parties): Candidate[] {
  const { scores, quoted, onlyEqual } = parties;
  return items.map((open) => {
    const { item: number, member, openCents: cents } = open;
    const isEqual = cents === entry.cents && (open === onlyEqual || scores.has(member));
    const score = (quoted.includes(open) ? 8 : 0) + (scores.get(member) ?? 0) + (isEqual ? 2 : 0);
    const fits = haveSameSign(cents, entry.cents) && !entry.isReturn;
    const target = { kind: 'document', number } as const;
    return { target, number: open.label || number, cents, member, score: fits ? score : 0 };
  });
}

/** Whether the entry is the sum of the member's several open items. */
function paysBalance(entry: Entry, items: readonly OpenLedgerItem[], member: number): boolean {
  const open = items.filter((one) => one.member === member).map(({ openCents }) => openCents);
  return open.length > 1 && !entry.isReturn && sumOf(open) === entry.cents;
}

/** The entry is older than the order, or names another one, which a restore may have lost. */
const excludesOrder = (entry: Entry, { day, endToEndId }: Order): boolean =>
  day > entry.day + MAX_SHIFT_DAYS ||
  (hasOrderId(entry) && entry.endToEndId.toUpperCase() !== endToEndId);

/** A payment that arrives beside a debit is taken for a transfer, so its item ranks higher. */
function rateOrders(entry: Entry, orders: readonly Order[], { scores }: Parties): Candidate[] {
  return orders.flatMap((order) => {
    const { endToEndId, item: number, cents, member } = order;
    const isBack = isUnreturned(order) && isReturnOf(entry.cents, cents);
    const isExecution = cents === entry.cents && isUnsettled(order) && !entry.isReturn;
    if (!isBack && !isExecution) return [];
    const isLikely = isBack ? entry.isReturn || entry.cents === -cents : cents < 0n;
    const bonus = isLikely ? 2 + Number(isExecution || entry.cents === -cents) : -2;
    const fits = scores.has(member) && !(isBack && excludesOrder(entry, order));
    const score = fits ? (scores.get(member) ?? 0) + bonus : 0;
    return { target: { kind: 'order', endToEndId } as const, number, cents, member, score };
  });
}

/** No known order paid a lost document, and what exceeds an item would be paid back as credit. */
function isSafe(
  entry: Entry,
  { target, member = 0, cents = 0n }: Candidate,
  { scores }: Parties,
): boolean {
  if (entry.reason === 'expired') return target.kind === 'points';
  if (entry.reason !== 'lost') return true;
  return (
    target.kind === 'document' && scores.has(member) && absCents(cents) >= absCents(entry.cents)
  );
}

/** Returns a function that lists the targets that an entry can have, the likeliest first. */
function createRanking(register: Register) {
  const items = listOpenLedgerItems(register);
  const members = listMembers(register);
  const findParties = createPartyFinder(register, items);
  const batches = register.all<{ batch: number }>(
    `SELECT DISTINCT batch FROM bank_orders JOIN bank_batches ON id = batch
     WHERE (settledBy IS NULL OR settledBy = 0) AND returnedBy IS NULL AND NOT isCancelled
     ORDER BY batch DESC LIMIT 6`,
  );
  const pointsDue = listPointsDue(register);
  const names = new Map(members.map(({ id, name }) => [id, name]));
  const findName = (id: number | undefined): string =>
    id === undefined ? '' : (names.get(id) ?? findPayee(register, id)?.name ?? '');
  return (entry: Entry, search?: string): Suggestion[] => {
    const parties = findParties(entry);
    const contains = (text: string): boolean =>
      search !== undefined && text.toLowerCase().includes(search.toLowerCase());
    const found = members.filter(({ id, name, number }) =>
      search ? contains(`${name} ${number}`) : parties.scores.has(id),
    );
    const orders = listOrders(
      register,
      `NOT isCancelled AND (member IN (SELECT value FROM json_each(?)) OR item = upper(?))`,
      ...[JSON.stringify(found.slice(0, MAX_FOUND).map(({ id }) => id)), search],
    ).reverse();
    const files = (entry.iban === '' ? batches : [])
      .filter(({ batch }) => findOrdersOfSum(register, batch, entry.cents))
      .map(({ batch }): Candidate => ({ target: { kind: 'batch', batch }, score: 5 }));
    const runs = (isOfLostFile(register, entry) ? listFittingRuns(register, entry) : []).map(
      (run): Candidate => ({ target: { kind: 'run', run }, score: 5 }),
    );
    // Assigning such an entry as a top-up would issue its points a second time.
    const earlier = pointsDue
      .filter(({ cents }) => cents === entry.cents)
      .map(({ member }): Candidate => {
        const score = parties.scores.has(member) || member === entry.member ? 5 : 1;
        return { target: { kind: 'points', member }, member: member || undefined, score };
      });
    const accounts = found.flatMap(({ id: member, account }): Candidate[] => {
      const known = parties.scores.get(member) ?? 0;
      const isWhole = known > 0 && account === '' && paysBalance(entry, items, member);
      const score = isWhole ? known + 2 : Math.min(known, 1);
      const kinds = [
        ...(account !== '' && entry.cents > 0n ? (['topup'] as const) : []),
        'member' as const,
        ...(account !== '' && search !== undefined && !earlier.some((one) => one.member === member)
          ? (['points'] as const)
          : []),
      ];
      return kinds.map((kind) => ({ target: { kind, member }, member, score }));
    });
    const isShown = ({ score, member, number = '', target }: Candidate): boolean =>
      search
        ? target.kind !== 'document' || contains(`${findName(member)} ${number}`)
        : score > 0 || search === '';
    return [
      rateItems(entry, items, parties),
      rateOrders(entry, orders, parties),
      files,
      runs,
      earlier,
      accounts,
    ]
      .flat()
      .filter((one) => isShown(one) && (search !== undefined || isSafe(entry, one, parties)))
      .sort((a, b) => b.score - a.score)
      .slice(0, search === undefined ? MAX_SUGGESTIONS : MAX_FOUND)
      .map(({ score: _, member, ...suggestion }) => ({ ...suggestion, name: findName(member) }));
  };
}

export function listUnmatched(register: Register): UnmatchedEntry[] {
  const entries = listEntries(register, `${IS_WAITING} ORDER BY day, id LIMIT ?`, MAX_LISTED);
  if (entries.length === 0) return [];
  const rankTargets = createRanking(register);
  const mayBeRepeat = createRepeatTest(register);
  return entries.map((entry) => {
    const { id, cents, name, iban, text, state, parent } = entry;
    const reason = isOfLostFile(register, entry) ? 'lostFile' : (entry.reason ?? 'unknown');
    return {
      id,
      cents,
      name,
      iban,
      text,
      date: formatDay(entry.day),
      reason: state === 'unconfirmed' ? 'notOnStatement' : reason,
      mayBeRepeat: mayBeRepeat(entry),
      splitFrom: entry.isSplitOff ? parent : undefined,
      suggestions: state === 'unconfirmed' ? [] : rankTargets(entry),
    };
  });
}

/** The targets of an entry that contain `search` in a name or number. Throws NOT_FOUND. */
export const searchTargets = (register: Register, id: number, search: string): Suggestion[] =>
  createRanking(register)(requireEntry(register, id), search);
