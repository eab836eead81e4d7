// Scores the evidence that a bank entry is a member's. Booking, suggestions and the holds on bank
// files all use it (docs/operators/bank.md).
import { sumOf } from '../../../core/src/amount.js';
import { listOpenLedgerItems, type OpenLedgerItem } from '../ledger/balances.js';
import type { Item } from '../ledger/entries.js';
import { groupByMember } from '../register/byMember.js';
import type { Register } from '../register/database.js';
import type { Entry } from './entries.js';
import { findOrderById, listReturnable } from './matchOrders.js';
import { createNameSearch } from './names.js';
import { createNumberFinder, listAccountHolders, listReferencedItems } from './quotedItems.js';
import { listPayerRules, type Rule } from './rules.js';

/** References have check digits. Numbers are easily mistyped, and names are not unique. */
const WEIGHTS = {
  reference: 5,
  /** The member's account or mandate, or a payer who was remembered for the member. */
  account: 3,
  number: 2,
  amount: 2,
  /** The member's name, as that of the payer or only in the text. */
  sender: 1,
  mention: 1,
};
export type Clue = keyof typeof WEIGHTS;

export const scoreClues = (clues: Iterable<Clue>): number =>
  [...clues].reduce((score, clue) => score + WEIGHTS[clue], 0);

export interface Candidate {
  readonly member: number;
  readonly clues: ReadonlySet<Clue>;
  /** The member's items that the text names, also settled ones. */
  readonly quoted: readonly Item[];
  /** Those of them that are open. */
  readonly quotedOpen: readonly OpenLedgerItem[];
  /** All that is open now and was issued by the entry's day, oldest first. */
  readonly open: readonly OpenLedgerItem[];
  /** The items that add up to the entry. Empty also if only a rule expects its amount. */
  readonly fitting: readonly OpenLedgerItem[];
  readonly rule: Rule | undefined;
}

export interface Evidence {
  /** The members who have a clue other than the amount, the likeliest first. */
  readonly candidates: readonly Candidate[];
  /** If the amount fits none of them: up to two other members who owe it, or its surplus. */
  listOthers(): number[];
}

export type EvidenceFinder = (entry: Entry) => Evidence;

export const sumOpen = (items: readonly OpenLedgerItem[]): bigint =>
  sumOf(items.map(({ openCents }) => openCents));

/** What people pay: one item, or the balance that one of their letters showed, oldest first. */
export const listDues = (open: readonly OpenLedgerItem[]): OpenLedgerItem[][] => [
  ...open.map((item) => [item]),
  ...open.slice(1).map((_, at) => open.slice(0, at + 2)),
];

/** A top-up has no fixed amount, and a standing order repeats its amount. */
const expectsAmount = (rule: Rule | undefined, { cents }: Entry): boolean =>
  rule?.kind === 'topup' || rule?.cents === cents;

type Facts = Pick<Candidate, 'member' | 'quoted' | 'rule'>;

function assess(register: Register, entry: Entry, facts: Facts, found: Clue[]): Candidate {
  const all = listOpenLedgerItems(register, { member: facts.member });
  const quotedOpen = facts.quoted.flatMap(({ item }) => all.filter((one) => one.item === item));
  const open = all.filter(({ day }) => day <= entry.day);
  const fitting = [quotedOpen, ...listDues(open)].find((due) => sumOpen(due) === entry.cents) ?? [];
  const fits = fitting.length > 0 || expectsAmount(facts.rule, entry);
  return {
    ...facts,
    clues: new Set(fits ? [...found, 'amount'] : found),
    quotedOpen,
    open,
    fitting,
  };
}

type Debtor = Pick<Item, 'member' | 'day'>;

function indexDebtors(register: Register): Map<bigint, Set<Debtor>> {
  const byMember = groupByMember(listOpenLedgerItems(register));
  const dues = [...byMember.values()].flatMap(listDues);
  const byAmount = [...Map.groupBy(dues, sumOpen)];
  return new Map(
    byAmount.map(([cents, all]) => [cents, new Set(all.flatMap((due) => due.at(-1) ?? []))]),
  );
}

/** A finder keeps the members' names and debts from their first use, so it serves one operation. */
export function createEvidenceFinder(register: Register): EvidenceFinder {
  const [searchNames, findNumbered] = [createNameSearch(register), createNumberFinder(register)];
  let debtors: Map<bigint, Set<Debtor>> | undefined;

  function listOthers({ cents, day }: Entry, candidates: readonly Candidate[]): number[] {
    if (candidates.some(({ clues }) => clues.has('amount'))) return [];
    debtors ??= indexDebtors(register);
    const owed = candidates.flatMap(({ quotedOpen, open }) => [quotedOpen, open].map(sumOpen));
    const rests = [cents, ...owed.filter((own) => own < cents).map((own) => cents - own)];
    const others = new Set<number>();
    for (const rest of rests)
      for (const debtor of debtors.get(rest) ?? []) {
        const { member } = debtor;
        if (others.size > 1) break;
        if (debtor.day > day || candidates.some((one) => one.member === member)) continue;
        // An earlier entry of the same file may have paid the debt.
        const dues = listDues(listOpenLedgerItems(register, { member }));
        if (dues.some((due) => sumOpen(due) === rest)) others.add(member);
        else debtors.get(rest)?.delete(debtor);
      }
    return [...others];
  }

  return (entry) => {
    const rules = listPayerRules(register, entry);
    const orders = [findOrderById(register, entry) ?? [], listReturnable(register, entry)].flat();
    const account = [
      ...listAccountHolders(register, entry.iban),
      ...[...orders, ...rules].flatMap(({ member }) => member ?? []),
    ];
    const sender = searchNames(entry.name);
    // A table without a column of names has the payer's in its text.
    const payers = entry.name === '' ? account : sender;
    const mention = searchNames(entry.text).filter((member) => !payers.includes(member));
    const referenced = listReferencedItems(register, entry);
    const numbered = findNumbered(entry, [...account, ...sender, ...mention], referenced);
    const [reference = [], number = []] = [referenced, numbered].map((items) =>
      items.map(({ member }) => member),
    );
    const found = Object.entries({ reference, account, number, sender, mention });
    const items = [...new Map([...referenced, ...numbered].map((one) => [one.item, one])).values()];
    const candidates = [...new Set(found.flatMap(([, members]) => members))]
      .map((member) => {
        const quoted = items.filter((item) => item.member === member);
        const rule = rules.find((one) => one.member === member);
        const clues = found.flatMap(([clue, all]) => (all.includes(member) ? (clue as Clue) : []));
        return assess(register, entry, { member, quoted, rule }, clues);
      })
      .sort((a, b) => scoreClues(b.clues) - scoreClues(a.clues));
    return { candidates, listOthers: () => listOthers(entry, candidates) };
  };
}

/** The candidates, and the member whom only the amount indicates if there is just one. */
export function listLikelyMembers({ candidates, listOthers }: Evidence): number[] {
  const others = listOthers();
  return [...candidates.map(({ member }) => member), ...(others.length === 1 ? others : [])];
}

/** Whether another member has paid, whose next payment of that amount may be their own. */
export const isPaidByOther = ({ candidates }: Evidence, member: number | undefined): boolean =>
  candidates.some(
    ({ clues, rule, ...one }) =>
      one.member !== member &&
      (clues.has('sender') || (clues.has('account') && rule === undefined)),
  );
