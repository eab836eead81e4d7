// Decides by the evidence whose money a received transfer is, and books it. Evidence that is weak,
// or that disagrees, leaves the entry to the operator (docs/operators/bank.md).
import { memberAccount } from '../ledger/accounts.js';
import type { OpenLedgerItem } from '../ledger/balances.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { bookTopup, payItems, postAssignment } from './assignments.js';
import { type Entry, leaveUnmatched, type Outcome, saveOutcome, savePart } from './entries.js';
import {
  type Candidate,
  type Evidence,
  isPaidByOther,
  listDues,
  scoreClues,
  sumOpen,
} from './evidence.js';
import { isUnreturned, isUnsettled } from './matchOrders.js';
import { listOrders } from './orders.js';
import { listPointsDue } from './pointsDue.js';
import { offerRule } from './rules.js';

/** A reference; the account with a number or the amount; or name, number and amount. */
const MIN_SCORE = 5;

const fits = ({ clues }: Candidate): boolean => clues.has('amount');
const isPayer = ({ clues }: Candidate): boolean => clues.has('account') || clues.has('sender');
const isNamed = ({ clues, quoted }: Candidate): boolean =>
  quoted.length > 0 || clues.has('mention');
const paysPart = ({ quotedOpen }: Candidate, { cents }: Entry): boolean =>
  cents <= sumOpen(quotedOpen);

/** Whether the rival's clues are unexplained if all the money is that of the best candidate. */
function contradicts(rival: Candidate, best: Candidate, entry: Entry): boolean {
  if (rival.quotedOpen.length > 0) return true;
  if (isNamed(rival)) return fits(rival) || !fits(best) || best.quoted.length === 0;
  // The rival is the payer, who may pay for somebody else.
  if (fits(rival)) return !(fits(best) && isPayer(best) && isNamed(best));
  if (fits(best)) return false;
  return !best.clues.has('account') || (!paysPart(best, entry) && sumOpen(rival.open) > 0n);
}

/** Without its text, a debit or a returned payout looks like a member's transfer. */
const mayBeOrder = (register: Register, entry: Entry, { member, clues }: Candidate): boolean =>
  !(clues.has('reference') || (clues.has('number') && clues.has('account'))) &&
  listOrders(
    register,
    'member = ? AND abs(cents) = ? AND NOT isCancelled',
    member,
    entry.cents,
  ).some((order) =>
    order.cents > 0n ? isUnsettled(order) && !entry.isTransfer : isUnreturned(order),
  );

type Share = readonly [Candidate, readonly OpenLedgerItem[]];

/** All whom the text names share the money, with none, one or all of those who use the account. */
function listGroups(candidates: readonly Candidate[]): Candidate[][] {
  const named = candidates.filter(isNamed);
  const payers = candidates.filter((one) => !isNamed(one) && sumOpen(one.open) > 0n);
  const added = [[], ...payers.map((one) => [one]), ...(payers.length > 1 ? [payers] : [])];
  return added.map((some) => [...named, ...some]).filter(({ length }) => length > 1);
}

/** With more combinations than this, one would give the amount by chance. */
const MAX_COMBINATIONS = 200;

/** What the member may have paid, once for each amount: the quoted items, or all; else any due. */
function listShares(member: Candidate, isWhole: boolean): Share[] {
  const { quotedOpen, open } = member;
  const dues = quotedOpen.length > 0 ? [quotedOpen, open] : listDues(open).reverse();
  const byAmount = Map.groupBy(isWhole ? dues.slice(0, 1) : dues, sumOpen);
  byAmount.delete(0n);
  return [...byAmount.values()].map(([items = []]) => [member, items]);
}

/** The ways in which several members' debts add up to the entry. */
const listDivisions = ({ cents }: Entry, candidates: readonly Candidate[]): Share[][] =>
  listGroups(candidates).flatMap((group) => {
    if (scoreClues([...group.flatMap(({ clues }) => [...clues]), 'amount']) < MIN_SCORE) return [];
    const count = group.reduce((product, one) => product * listShares(one, false).length, 1);
    if (count === 0) return [];
    let ways: Share[][] = [[]];
    for (const one of group)
      ways = listShares(one, count > MAX_COMBINATIONS).flatMap((share) =>
        ways.map((way) => [...way, share]),
      );
    return ways.filter((way) => sumOpen(way.flatMap(([, items]) => items)) === cents);
  });

/** Only when an account first pays for a member, so that an offer is not repeated each month. */
function offerPayer(register: Register, entry: Entry, { member, clues }: Candidate): void {
  const earlier = 'SELECT 1 FROM bank_entries WHERE member = ? AND iban = ?';
  if (entry.iban !== '' && !clues.has('account') && !register.get(earlier, member, entry.iban))
    offerRule(register, entry, { kind: 'member', member });
}

function bookShares(register: Register, entry: Entry, shares: readonly Share[]): Outcome {
  for (const [candidate, items] of shares) {
    const cents = sumOpen(items);
    const part = { ...entry, id: savePart(register, entry, cents), cents };
    offerPayer(register, { ...part, cents: 0n }, candidate);
    saveOutcome(register, part.id, payItems(register, part, items as [OpenLedgerItem]));
  }
  return { state: 'split' };
}

function bookForMember(register: Register, entry: Entry, candidate: Candidate): Outcome {
  const { member, quoted, fitting, rule } = candidate;
  const [first, ...more] = quoted.length > 0 ? quoted : fitting;
  if (first !== undefined) return payItems(register, entry, [first, ...more]);
  if (rule?.kind !== 'topup') {
    postAssignment(register, entry, { kind: 'bank', account: memberAccount(member) });
    return { state: 'booked', member };
  }
  const account = findMember(register, member)?.account;
  // The operator may have issued its points when the member announced the payment.
  const isIssued = listPointsDue(register).some((one) => one.member === member && one.cents > 0n);
  return account && !isIssued ? bookTopup(register, entry, account, 1) : leaveUnmatched('unknown');
}

/** Books money that came in, and is no return, no known order and no top-up with its reference. */
export function matchReceipt(register: Register, entry: Entry, evidence: Evidence): Outcome {
  const { candidates } = evidence;
  const [best, ...rivals] = candidates;
  if (best === undefined || candidates.some((one) => mayBeOrder(register, entry, one)))
    return leaveUnmatched('unknown');
  const [shares, ...otherWays] = listDivisions(entry, candidates);
  if (shares !== undefined)
    return otherWays.length > 0 || candidates.some(({ fitting }) => fitting.length > 0)
      ? leaveUnmatched('conflict')
      : bookShares(register, entry, shares);
  if (candidates.filter(({ quotedOpen }) => quotedOpen.length > 0).length > 1)
    return leaveUnmatched('several');
  if (scoreClues(best.clues) < MIN_SCORE) return leaveUnmatched('unknown');
  const isDisputed =
    rivals.some((rival) => contradicts(rival, best, entry)) ||
    (!paysPart(best, entry) && evidence.listOthers().length > 0);
  if (isDisputed) return leaveUnmatched('conflict');
  const cents = isPaidByOther(evidence, best.member) ? 0n : entry.cents;
  offerPayer(register, { ...entry, cents }, best);
  return bookForMember(register, entry, best);
}
