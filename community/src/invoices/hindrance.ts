// Why an amount cannot go into a file for the bank.
import { isSEPACountry } from 'ibantools';
import type { Member } from '../register/members.js';

/**
 * `transfer`: the invoice asked for a transfer, so a debit may come on top of one. `unpaid`: a
 * credit note takes back what the member has not paid.
 */
export type Hindrance =
  | ('currency' | 'erased' | 'iban' | 'notSepa' | 'mandate')
  | ('transfer' | 'unpaid');

const MANDATE = /^(?!\/)(?!.*\/\/)[A-Za-z0-9+?/:().,' -]{1,35}(?<!\/)$/;

/** `cents` is positive where the member pays, and `today` is written as 2026-04-30. */
export function findHindrance(
  { cents, currency }: { readonly cents: bigint; readonly currency: string },
  member: Pick<Member, 'iban' | 'mandate' | 'mandateDate'> | undefined,
  today: string,
): Hindrance | undefined {
  if (currency !== 'EUR') return 'currency';
  if (member === undefined) return 'erased';
  if (member.iban === '') return 'iban';
  if (!isSEPACountry(member.iban.slice(0, 2))) return 'notSepa';
  const { mandate, mandateDate } = member;
  const hasMandate = MANDATE.test(mandate) && mandateDate !== '' && mandateDate <= today;
  return cents > 0n && !hasMandate ? 'mandate' : undefined;
}
