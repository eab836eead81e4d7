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
import { type Entry, listEntries, saveOutcome } from './entries.js';
import { isIssuedByHand, isIssuedNearby } from './identity.js';
import { hasWithdrawnPayment } from './imports.js';
import type { ImportOptions } from './importStatement.js';
import { formatPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import { openPayout } from './payees.js';
import { listPayouts, type Payout, listPayoutsSince } from './payoutRequests.js';
import { computeUnitsPerCent, postRecentChanges } from './pointLedger.js';
import { listPointsDue } from './pointsDue.js';
import { MAX_SHIFT_DAYS } from './repeats.js';
import { type Audit, type PointChange, submitChanges } from './submitChanges.js';
import { issueTopups, planTopups } from './topups.js';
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

function markIssued({ register }: Office, { id }: Entry): void {
  register.transact(() =>
    register.run("UPDATE bank_entries SET state = 'issued' WHERE id = ?", id),
  );
}

/** Lists a top-up for the operator if its home got as many points by hand, or without a payment. */
function holdTopup(register: Register, { id, member, cents }: Entry, isByHand: boolean): boolean {
  return register.transact(() => {
    const unpaid = listPointsDue(register).find((one) => one.member === (member ?? 0));
    // A withdrawn file may have been read with another amount.
    const leastCents = hasWithdrawnPayment(register, member) ? 1n : cents;
    if (!isByHand && (unpaid?.cents ?? 0n) < leastCents) return false;
    reverseAssignment(register, id);
    saveOutcome(register, id, { state: 'unmatched', reason: 'issued', member });
    return true;
  });
}

/** Lists a top-up for the operator if its issue could be in a block that has expired. */
function holdExpired(register: Register, entry: Entry, keptDay: number): boolean {
  const { id, member, day, reason } = entry;
  if (reason === 'unissued' || day - MAX_SHIFT_DAYS >= keptDay) return false;
  register.transact(() => {
    reverseAssignment(register, id);
    saveOutcome(register, id, { state: 'unmatched', reason: 'expired', member });
  });
  return true;
}

/** Marks the due top-ups that the chain has already, and returns the plan for the others. */
export async function markIssuedTopups(office: Office) {
  // A tie's limit can refuse its payment, which must not hold up those of members.
  const entries = listEntries(office.register, "state = 'due' ORDER BY member IS NULL, day, id");
  if (entries.length === 0) return undefined;
  const actor = await office.openCentre();
  const payments = entries.map((entry) => ({
    entry,
    account: entry.account ?? '',
    position: entry.position,
    isByHand: entry.isByHand === 1,
    amount: entry.cents * computeUnitsPerCent(actor.parameters),
    day: formatDay(entry.day),
    dateCell: '',
  }));
  const plan = await planTopups(actor, payments, { allowsExpired: true });
  const keptDay = await fetchFirstWholeDay(actor.client, 'UTC');
  const issued = plan.found.filter(({ issuedAs }) => issuedAs !== undefined);
  for (const { payment } of issued) markIssued(office, payment.entry);
  const open = plan.found.filter(
    ({ issuedAs, payment }) =>
      issuedAs === undefined && !holdExpired(office.register, payment.entry, keptDay),
  );
  // A command's file, or a withdrawn one, may have given it another day.
  const doubtful = open.filter(
    ({ payment }) =>
      payment.entry.reason !== 'chosen' &&
      payment.entry.reason !== 'unissued' &&
      (isIssuedByHand(payment, plan.audit) ||
        isIssuedNearby(payment, plan.audit, MAX_SHIFT_DAYS) ||
        hasWithdrawnPayment(office.register, payment.entry.member)),
  );
  // Whoever issued them may have had no register, or was interrupted.
  if (issued.length + doubtful.length > 0)
    await postRecentChanges(actor.client, office.register, plan.audit.fromMs);
  const held = doubtful.filter(({ payment }) =>
    holdTopup(office.register, payment.entry, isIssuedByHand(payment, plan.audit)),
  );
  const found = open.filter((one) => !held.includes(one));
  return { actor, plan: { ...plan, found }, openCount: found.length };
}

/** Returns how many were issued now. Throws NOT_READY while a mailed statement is unapproved. */
export async function issueDueTopups(office: Office): Promise<number> {
  const due = await markIssuedTopups(office);
  if (due === undefined) return 0;
  const { actor, plan, openCount } = due;
  checkStatementsApproved(office.register);
  let done = 0;
  await issueTopups({ actor, register: office.register }, plan, ({ entry }) => {
    markIssued(office, entry);
    done++;
    office.onProgress?.('issue', done, openCount);
  });
  // Another process may have issued some of them meanwhile.
  if (done < openCount) await markIssuedTopups(office);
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
