// The entries that wait for the operator, each with its likeliest targets, and a search for others.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { absCents, haveSameSign } from '../../../formats/src/bank/cents.js';
import { listOpenLedgerItems, type OpenLedgerItem } from '../ledger/balances.js';
import { groupByMember } from '../register/byMember.js';
import type { Register } from '../register/database.js';
import { listMembers, type Member } from '../register/members.js';
import { createRepeatTest } from './agreement.js';
import type { Target } from './decisions.js';
import { type Entry, type EntryReason, IS_WAITING, listEntries, requireEntry } from './entries.js';
import {
  createEvidenceFinder,
  type Evidence,
  listLikelyMembers,
  scoreClues,
  sumOpen,
} from './evidence.js';
import { isOfLostFile } from './lostFiles.js';
import {
  findOrdersOfSum,
  hasOrderId,
  isReturnOf,
  isUnreturned,
  isUnsettled,
} from './matchOrders.js';
import { listOrders, type Order } from './orders.js';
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
  /** What is open of the item, the amount of the order, or a member's balance that fits. */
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

/** By member: the score of the clues other than the amount, which each target has for itself. */
type Scores = ReadonlyMap<number, number>;

const scoreMembers = ({ candidates }: Evidence): Scores =>
  new Map(
    candidates.map(({ member, clues }) => [
      member,
      scoreClues([...clues].filter((clue) => clue !== 'amount')),
    ]),
  );

function rateItems(
  entry: Entry,
  items: readonly OpenLedgerItem[],
  evidence: Evidence,
): Candidate[] {
  const [scores, likely] = [scoreMembers(evidence), listLikelyMembers(evidence)];
  const quoted = evidence.candidates.flatMap(({ quotedOpen }) =>
    quotedOpen.map(({ item }) => item),
  );
  return items.map(({ item: number, label, member, openCents: cents }) => {
    const isEqual = cents === entry.cents && likely.includes(member);
    const score = (scores.get(member) ?? 0) + (quoted.includes(number) ? 1 : 0) + (isEqual ? 2 : 0);
    const fits = haveSameSign(cents, entry.cents) && !entry.isReturn;
    const target = { kind: 'document', number } as const;
    return { target, number: label || number, cents, member, score: fits ? score : 0 };
  });
}

/** The entry is older than the order, or names another one, which a restore may have lost. */
const excludesOrder = (entry: Entry, { day, endToEndId }: Order): boolean =>
  day > entry.day + MAX_SHIFT_DAYS ||
  (hasOrderId(entry) && entry.endToEndId.toUpperCase() !== endToEndId);

/** A payment that arrives beside a debit is taken for a transfer, so its item ranks higher. */
function rateOrders(entry: Entry, orders: readonly Order[], scores: Scores): Candidate[] {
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

function rateAccount(
  entry: Entry,
  { id: member, account }: Member,
  evidence: Evidence,
  open: readonly OpenLedgerItem[],
  offersPoints: boolean,
): Candidate[] {
  const known = scoreMembers(evidence).get(member) ?? 0;
  const { fitting = [] } = evidence.candidates.find((one) => one.member === member) ?? {};
  const isBalance = [fitting, open].some((due) => due.length > 1 && sumOpen(due) === entry.cents);
  if (isBalance && account === '' && !entry.isReturn)
    return [{ target: { kind: 'member', member }, member, score: known + 2, cents: entry.cents }];
  const kinds = [
    ...(account !== '' && entry.cents > 0n ? (['topup'] as const) : []),
    'member' as const,
    ...(account !== '' && offersPoints ? (['points'] as const) : []),
  ];
  return kinds.map((kind) => ({ target: { kind, member }, member, score: Math.min(known, 1) }));
}

/** No known order paid a lost document, and what exceeds an item would be paid back as credit. */
function isSafe(
  entry: Entry,
  { target, member = 0, cents = 0n }: Candidate,
  scores: Scores,
): boolean {
  if (entry.reason === 'expired') return target.kind === 'points';
  if (entry.reason !== 'lost') return true;
  return (
    target.kind === 'document' && scores.has(member) && absCents(cents) >= absCents(entry.cents)
  );
}

/** Puts each member's best target first, and of those the ones that have the entry's amount. */
function leadWithEachMember({ cents }: Entry, ranked: readonly Candidate[]): Candidate[] {
  const leading = [...Map.groupBy(ranked, ({ member }) => member).values()].flatMap(
    ([best]) => best ?? [],
  );
  return [...new Set([...leading.filter((one) => one.cents === cents), ...leading, ...ranked])];
}

const listWaitingFiles = (register: Register): { batch: number }[] =>
  register.all<{ batch: number }>(
    `SELECT DISTINCT batch FROM bank_orders JOIN bank_batches ON id = batch
     WHERE (settledBy IS NULL OR settledBy = 0) AND returnedBy IS NULL AND NOT isCancelled
     ORDER BY batch DESC LIMIT 6`,
  );

/** Returns a function that lists the targets that an entry can have, the likeliest first. */
function createRanking(register: Register) {
  const items = listOpenLedgerItems(register);
  const byMember = groupByMember(items);
  const members = listMembers(register);
  const findEvidence = createEvidenceFinder(register);
  const batches = listWaitingFiles(register);
  const pointsDue = listPointsDue(register);
  const names = new Map(members.map(({ id, name }) => [id, name]));
  const findName = (id: number | undefined): string =>
    id === undefined ? '' : (names.get(id) ?? findPayee(register, id)?.name ?? '');
  return (entry: Entry, search?: string): Suggestion[] => {
    const evidence = findEvidence(entry);
    const scores = scoreMembers(evidence);
    const contains = (text: string): boolean =>
      search !== undefined && text.toLowerCase().includes(search.toLowerCase());
    const likely = listLikelyMembers(evidence);
    const found = members.filter(({ id, name, number }) =>
      search ? contains(`${name} ${number}`) : likely.includes(id),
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
    const holders = pointsDue.filter(({ cents }) => cents === entry.cents).map((one) => one.member);
    if (entry.reason === 'issued') holders.push(entry.member ?? 0);
    const earlier = [...new Set(holders)].map((member): Candidate => {
      const score = scores.has(member) || member === entry.member ? 5 : 1;
      return { target: { kind: 'points', member }, member: member || undefined, score };
    });
    const accounts = found.flatMap((member) => {
      const isEarlier = earlier.some((one) => one.member === member.id);
      return rateAccount(
        entry,
        member,
        evidence,
        byMember.get(member.id) ?? [],
        search !== undefined && !isEarlier,
      );
    });
    const isShown = ({ score, member, number = '', target }: Candidate): boolean =>
      search
        ? target.kind !== 'document' || contains(`${findName(member)} ${number}`)
        : score > 0 || search === '';
    const ranked = [
      rateItems(entry, items, evidence),
      rateOrders(entry, orders, scores),
      files,
      runs,
      earlier,
      accounts,
    ]
      .flat()
      .filter((one) => isShown(one) && (search !== undefined || isSafe(entry, one, scores)))
      .sort((a, b) => b.score - a.score);
    return (entry.reason === 'conflict' ? leadWithEachMember(entry, ranked) : ranked)
      .slice(0, search === undefined ? MAX_SUGGESTIONS : MAX_FOUND)
      .map(({ score: _, member, ...suggestion }) => ({ ...suggestion, name: findName(member) }));
  };
}

export function listUnmatched(register: Register, offset = 0): UnmatchedEntry[] {
  const where = `${IS_WAITING} ORDER BY day, id LIMIT ? OFFSET ?`;
  const entries = listEntries(register, where, MAX_LISTED, offset);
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
