// Why an amount cannot go into a file for the bank.
import { isInSepa } from '../../../formats/src/bank/iban.js';
import { type Mandate, openMandates } from '../mandates/mandate.js';
import type { Member } from '../register/members.js';
import type { PaymentMeans } from '../../../bills/src/document/model.js';
import type { Register } from '../register/database.js';
import { readCommunity, findToday } from '../register/community.js';

/** `ownAddress`: the community's address is the one that is missing. */
type AccountHindrance =
  | ('currency' | 'erased' | 'iban' | 'notSepa' | 'address' | 'ownAddress')
  | ('mandate' | 'suspended' | 'revoked' | 'lapsed' | 'closed');

/**
 * `transfer`: the invoice or a reminder asked for a transfer, so a debit may come on top of one.
 * `owes`: the member has a debt that no file collects. `netted`: a set-off will settle all of it.
 * `outdated`: a pending file holds a document of the member that was cancelled or settled since.
 * `unassigned`: a bank entry that waits to be assigned may be the member's.
 * `unsent`: the member has not been given the invoice that announces the debit.
 */
export type Hindrance =
  AccountHindrance | ('transfer' | 'owes' | 'netted' | 'outdated' | 'unassigned' | 'unsent');

/** `cents` is positive where the member pays. An erased member has no `mandate`. */
export function findHindrance(
  { cents, currency }: { readonly cents: bigint; readonly currency: string },
  mandate: Mandate | undefined,
): AccountHindrance | undefined {
  if (currency !== 'EUR') return 'currency';
  if (mandate === undefined) return 'erased';
  const { iban, state, needsAddress } = mandate;
  if (iban === '') return 'iban';
  if (!isInSepa(iban)) return 'notSepa';
  if (cents > 0n && state !== 'active') return state === 'none' ? 'mandate' : state;
  if (cents < 0n && mandate.closedCode !== '') return 'closed';
  // A tie's centre has no address here, and a transfer needs only that of its sender.
  if (needsAddress && mandate.address === undefined && mandate.member > 0) return 'address';
  if (needsAddress && cents < 0n && mandate.communityAddress === undefined) return 'ownAddress';
  return undefined;
}

const REISSUED_WHILE_REMINDED = `SELECT 1 FROM reminders JOIN reminder_items ON reminder = id
  JOIN ledger_items ON cancels = reminder_items.item
  WHERE reminders.member = ?1 AND dueDay >= ?2 AND ledger_items.day = ?2`;

/** A debit is announced only if a debit file can take it. */
export function selectMeans(
  register: Register,
  member: Member,
  amount: { readonly cents: bigint; readonly currency: string },
): PaymentMeans {
  if (amount.cents <= 0n) return amount.cents === 0n ? 'none' : 'payout';
  // The reminder has asked for a transfer, so a debit could come on top of one.
  const isReminded = register.get(REISSUED_WHILE_REMINDED, member.id, findToday(register));
  if (isReminded) return 'transfer';
  const hindrance = findHindrance(amount, openMandates(register)(member));
  return hindrance === undefined && readCommunity(register).creditorId !== ''
    ? 'debit'
    : 'transfer';
}
