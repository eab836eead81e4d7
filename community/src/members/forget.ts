// Makes a chain with a retention forget the accounts of erased members
// (docs/operators/register.md). Erasures and closes try it, and the console every hour.
import { ProtocolError, type ErrorCode } from '../../../core/src/errors.js';
import {
  type Actor,
  accountAt,
  bytesOf,
  submitTx,
  finalTime,
  accountOfPublicKey,
} from '../../../operator/src/signing/submit.js';
import {
  type AccountId,
  type PublicKey,
  parseAccount,
  printAccount,
} from '../../../core/src/ids.js';
import type { Money } from '../../../core/src/amount.js';
import type { Office } from '../register/office.js';
import { accountsOf } from '../../../operator/src/connection/allPages.js';
import { computeUnitsPerCent, postRecentChanges } from '../bank/pointLedger.js';
import { fetchInvitations } from './invitations.js';
import { hashAccount, listErasedHashes } from '../office/erasedAccounts.js';
import { listMembers } from '../register/members.js';
import { findOpenRequests } from '../bank/prepaid.js';
import { hasRetention } from '../register/history.js';

type Centre = Pick<Office, 'register' | 'client' | 'openCentre'>;

const WAIT = { wait: true } as const;

/** Payments are whole cents, so they leave a fraction of one. False if more than that is left. */
async function clearFraction(office: Centre, actor: Actor, account: AccountId): Promise<boolean> {
  const { available = '0', arrears = '0' } = (await accountAt(actor.client, account)) ?? {};
  const amount = (BigInt(available) + BigInt(arrears)) as Money;
  if (amount === 0n || amount >= computeUnitsPerCent(actor.parameters)) return false;
  const fromMs = await finalTime(actor.client);
  const body = { market: '', account, amount, reference: new Uint8Array(0) };
  await submitTx(actor, { kind: arrears === '0' ? 'redeem' : 'issue', body }, WAIT);
  await postRecentChanges(actor.client, office.register, fromMs);
  return true;
}

/** Returns the code with which the chain refuses for now, or undefined once it has forgotten. */
async function forgetAccount(
  office: Centre,
  actor: Actor,
  account: AccountId,
): Promise<ErrorCode | undefined> {
  const body = { market: '', account };
  // A household whose energy is in many certificates takes several transactions.
  for (;;) {
    const found = await accountAt(actor.client, account);
    if (found === undefined) return undefined;
    try {
      await submitTx(actor, { kind: 'forget', body }, WAIT);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      const { code } = error;
      if (code === 'ACCOUNT_NOT_EMPTY' && (await clearFraction(office, actor, account))) continue;
      // A home that still runs would be on each day's roster of verifiers.
      if (code === 'ACCOUNT_IN_USE' && found.status === 'active')
        await submitTx(actor, { kind: 'suspend', body: { reason: '', ...body } }, WAIT);
      return code;
    }
  }
}

/** Returns the accounts that have to wait, each with the reason. */
export async function forgetErased(office: Centre): Promise<ReadonlyMap<string, ErrorCode>> {
  const { register, client } = office;
  const hashes = new Set(listErasedHashes(register));
  const waiting = new Map<string, ErrorCode>();
  if (hashes.size === 0 || !(await hasRetention(client))) return waiting;
  for (const { account } of listMembers(register)) hashes.delete(hashAccount(account));
  const erased = (await accountsOf(client))
    .filter(({ account, role }) => role === 'prosumer' && hashes.has(hashAccount(account)))
    .map(({ account }) => account);
  if (erased.length === 0) return waiting;
  const actor = await office.openCentre();
  for (const { number, home } of await fetchInvitations(client)) {
    const account = home && (await accountOfPublicKey(actor, bytesOf(home) as PublicKey));
    if (account && erased.includes(printAccount(account)))
      await client.call('home_withdraw', { number });
  }
  const { validators } = await client.call('chain_validators', {});
  // A requested payout has left the account, but is still owed.
  const owed = new Set((await findOpenRequests(office)).all.map(({ account }) => account));
  for (const account of erased) {
    // Suspending it would cost a validator its standing.
    const isNeeded = validators.some(({ id, creditOf }) => id === account || creditOf === account);
    const code =
      isNeeded || owed.has(account)
        ? 'ACCOUNT_IN_USE'
        : await forgetAccount(office, actor, parseAccount(account));
    if (code !== undefined) waiting.set(account, code);
  }
  return waiting;
}
