// The chain's side of a prepaid market's bank account: points for top-ups, and redemptions for
// payouts. Each is first recorded in the register and then sent under a reference that the chain
// is searched for, so work that was interrupted is finished by repeating it.
import { parseAccount } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { referenceOf } from '../../../bills/src/payment/reference.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { accountsOf } from '../../../operator/src/connection/allPages.js';
import type { Office } from '../register/office.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { type Actor, bytesOf } from '../../../operator/src/signing/submit.js';
import { findEarlierIssue } from './earlierIssues.js';
import { type Entry, listEntries, type Outcome, saveOutcome, updateEntry } from './entries.js';
import { type HomePayment, identifyPayments, isIssuedByHand, listBankIssues } from './identity.js';
import { hasWithdrawnPayment } from './imports.js';
import type { ImportOptions } from './importStatement.js';
import { formatPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import { openPayout } from './payees.js';
import { listPayouts, type Payout, listPayoutsSince } from './payoutRequests.js';
import { computeUnitsPerCent, postRecentChanges } from './pointLedger.js';
import { listPointsDue } from './pointsDue.js';
import { MAX_SHIFT_DAYS } from './repeats.js';
import { type Audit, type PointChange, submitChanges, type Teller } from './submitChanges.js';
import { issueTopups, readIssueHistory } from './topups.js';
import { type Tally, tally } from './summary.js';
import { checkStatementsApproved } from './mailedStatements.js';
import { matchWaitingEntries } from './match.js';
import { reverseAssignment } from './unpost.js';
import { fetchFirstWholeDay } from '../register/history.js';

/** What `importStatement` needs to know of the chain. */
export async function readChainFacts(client: RpcClient): Promise<Omit<ImportOptions, 'file'>> {
  const { money, markets } = await client.call('chain_parameters', {});
  const isPrepaid = markets.some(({ mechanism }) => !hasTrait(mechanism, 'publishesBooks'));
  const { ties } = await client.call('tie_list', {});
  // The payment that squares a tie is a top-up of the tie's account.
  const accounts = [...(isPrepaid ? await accountsOf(client) : []), ...ties];
  const homes = new Map(
    accounts.map(({ account }) => [referenceOf(parseAccount(account)), account]),
  );
  return { currency: money.currency, homes };
}

function markIssued(register: Register, { id }: Entry): void {
  register.transact(() =>
    register.run("UPDATE bank_entries SET state = 'issued' WHERE id = ?", id),
  );
}

export type Cashier = Teller & { readonly register: Register };

/** What the chain says about these due top-ups. Throws HISTORY_PRUNED. */
export async function readTopupFacts({ actor, register }: Cashier, entries: readonly Entry[]) {
  const days = entries.map(({ day }) => formatDay(day));
  const audit = await readIssueHistory(actor, days, { allowsExpired: true });
  // The ledger has to show whether a withdrawn file has left points without a payment.
  if (entries.some(({ member }) => hasWithdrawnPayment(register, member)))
    await postRecentChanges(actor.client, register, audit.fromMs);
  return {
    audit,
    keptDay: await fetchFirstWholeDay(actor.client, 'UTC'),
    issues: { all: listBankIssues(audit), unitsPerCent: computeUnitsPerCent(actor.parameters) },
  };
}

interface TopupFacts extends Awaited<ReturnType<typeof readTopupFacts>> {
  /** How the file spells the date of an entry, by its id. */
  readonly dateCells?: ReadonlyMap<number, string>;
}

type Doubt = Required<Pick<Outcome, 'reason'>> & Pick<Entry, 'twin'>;

/** Why a top-up that the chain lacks under its own reference may have become points even so. */
function findDoubt(
  register: Register,
  payment: HomePayment & { readonly entry: Entry },
  facts: TopupFacts,
): Doubt | undefined {
  const { entry } = payment;
  const { reason, day, member } = entry;
  if (reason === 'unissued') return undefined;
  if (day - MAX_SHIFT_DAYS < facts.keptDay) return { reason: 'expired' };
  if (reason === 'chosen') return undefined;
  const earlier = findEarlierIssue(register, entry, facts.issues);
  if (earlier?.known !== undefined) return { reason: 'repeat', twin: earlier.known.id };
  // A withdrawn file may have been read with any other day or amount.
  const isUnpaid =
    hasWithdrawnPayment(register, member) &&
    listPointsDue(register).some((one) => one.member === (member ?? 0) && one.cents > 0n);
  const isIssued = earlier !== undefined || isUnpaid || isIssuedByHand(payment, facts.audit);
  return isIssued ? { reason: 'issued' } : undefined;
}

/**
 * Inside the caller's transaction. Marks the due top-ups that the chain has already, and lists the
 * doubtful ones for the operator. The plan has all but these.
 */
export function planTopups(register: Register, entries: readonly Entry[], facts: TopupFacts) {
  const payments = entries.map((entry) => ({
    entry,
    account: entry.account ?? '',
    position: entry.position,
    isByHand: entry.isByHand === 1,
    amount: entry.cents * facts.issues.unitsPerCent,
    day: formatDay(entry.day),
    dateCell: facts.dateCells?.get(entry.id) ?? '',
  }));
  const found = identifyPayments(payments, facts.audit).filter(({ payment, issuedAs }) => {
    const { entry } = payment;
    if (issuedAs !== undefined) markIssued(register, entry);
    const doubt = issuedAs === undefined ? findDoubt(register, payment, facts) : undefined;
    if (doubt === undefined) return true;
    const { reason, twin } = doubt;
    reverseAssignment(register, entry.id);
    updateEntry(register, entry.id, { twin });
    saveOutcome(register, entry.id, { state: 'unmatched', reason, member: entry.member });
    return false;
  });
  const openCount = found.filter(({ issuedAs }) => issuedAs === undefined).length;
  return { audit: facts.audit, found, openCount, hasEarlier: openCount < entries.length };
}

export type DuePlan = ReturnType<typeof planTopups>;

/** Whoever issued the earlier top-ups may have had no register, or was interrupted. */
export async function postEarlierIssues(
  { actor, register }: Cashier,
  plan: DuePlan,
): Promise<void> {
  if (plan.hasEarlier) await postRecentChanges(actor.client, register, plan.audit.fromMs);
}

/** Marks the due top-ups that the chain has already, and returns the plan for the others. */
export async function markIssuedTopups({ register, openCentre }: Office) {
  // A tie's limit can refuse its payment, which must not hold up those of members.
  const entries = listEntries(register, "state = 'due' ORDER BY member IS NULL, day, id");
  if (entries.length === 0) return undefined;
  const cashier = { actor: await openCentre(), register };
  const facts = await readTopupFacts(cashier, entries);
  const plan = register.transact(() => planTopups(register, entries, facts));
  await postEarlierIssues(cashier, plan);
  return { cashier, plan };
}

/** Throws NOT_READY while a mailed statement is unapproved. */
export async function issuePlanned(
  cashier: Cashier,
  plan: DuePlan,
  onIssued: (entry: Entry) => void,
): Promise<void> {
  checkStatementsApproved(cashier.register);
  await issueTopups(cashier, plan, ({ entry }) => {
    markIssued(cashier.register, entry);
    onIssued(entry);
  });
}

/** Returns how many were issued now. Throws as `issuePlanned`. */
export async function issueDueTopups(office: Office): Promise<number> {
  const due = await markIssuedTopups(office);
  if (due === undefined) return 0;
  const { cashier, plan } = due;
  let done = 0;
  await issuePlanned(cashier, plan, () => {
    done++;
    office.onProgress?.('issue', done, plan.openCount);
  });
  // Another process may have issued some of them meanwhile.
  if (done < plan.openCount) await markIssuedTopups(office);
  return done;
}

export interface MemberPayout extends Omit<Payout, 'home' | 'timeMs'> {
  readonly member: number;
  /** Negative. */
  readonly cents: bigint;
}

/**
 * The members' requests that are not yet among the open items, nor listed by the command. `all`
 * also has those of erased members.
 */
export async function findOpenRequests(
  { register, openCentre }: Pick<Office, 'register' | 'openCentre'>,
  sinceMs?: bigint,
) {
  const actor = await openCentre();
  const { audit, payouts } = await (sinceMs === undefined
    ? listPayouts(actor)
    : listPayoutsSince(actor, sinceMs));
  const members = new Map(listMembers(register).map(({ account, id }) => [account, id]));
  const all = payouts.flatMap(({ home: { account }, ...payout }) => {
    const sql = 'SELECT isRedeemed FROM bank_payouts WHERE number = ?';
    const recorded = register.get<{ isRedeemed: number }>(sql, payout.number);
    const member = members.get(account);
    const cents = -(payout.change.amount / computeUnitsPerCent(actor.parameters));
    const isOpen = recorded === undefined ? !payout.isRedeemed : recorded.isRedeemed === 0;
    return isOpen && cents !== 0n ? [{ ...payout, account, member, cents }] : [];
  });
  const open = all.flatMap(({ member, ...one }) =>
    member === undefined ? [] : [{ ...one, member }],
  );
  return { actor, audit, open, all };
}

export const countPayoutRequests = async (office: Office): Promise<Tally> =>
  tally((await findOpenRequests(office)).open);

interface OpenPayouts {
  readonly actor: Actor;
  readonly audit: Audit;
  readonly open: readonly MemberPayout[];
}

/**
 * Redeems the points of payouts, which makes them open items for a payout file. `backUp` runs
 * before that: a restored register would take a redemption that it lacks as paid.
 */
export async function redeemForTransfer(
  register: Register,
  { actor, audit, open }: OpenPayouts,
  backUp: () => Promise<unknown>,
): Promise<void> {
  const [day, { currency }] = [findToday(register), actor.parameters.money];
  register.transact(() => {
    const sql = `INSERT OR IGNORE INTO bank_payouts (number, member, cents, day, currency)
      VALUES (?, ?, ?, ?, ?)`;
    for (const { number, member, cents } of open)
      register.run(sql, number, member, cents, day, currency);
  });
  await backUp();
  const markRedeemed = ({ reference }: PointChange): void => {
    const sql = 'UPDATE bank_payouts SET isRedeemed = 1 WHERE number = ? AND NOT isRedeemed';
    const item = formatPayoutReference(bytesOf(reference));
    register.transact(() => {
      if (register.run(sql, item).changes > 0) openPayout(register, item);
    });
  };
  const redeemed = open.filter(({ isRedeemed }) => isRedeemed);
  for (const { change } of redeemed) markRedeemed(change);
  if (redeemed.length > 0) await postRecentChanges(actor.client, register, audit.fromMs);
  const changes = open.filter(({ isRedeemed }) => !isRedeemed).map(({ change }) => change);
  await submitChanges({ actor, register }, changes, { audit, onFinal: markRedeemed });
  matchWaitingEntries(register);
}

export async function acceptPayoutRequests(
  office: Office,
  backUp: () => Promise<unknown>,
): Promise<Tally> {
  const requests = await findOpenRequests(office);
  await redeemForTransfer(office.register, requests, backUp);
  return tally(requests.open);
}
