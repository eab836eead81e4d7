// Whom the community pays: its members, and the centres at the other ends of its ties. A centre's
// bank details stay in the register and never reach the chain.
import { z } from 'zod';
import { referencesIn } from '../../../bills/src/payment/reference.js';
import { pointsDueAccount } from '../ledger/accounts.js';
import { selectOpenCents } from '../ledger/balances.js';
import { openItem } from '../ledger/post.js';
import { defineMeta, type Register } from '../register/database.js';
import { findMember, type Member } from '../register/members.js';
import { findPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';

export type Payee = Pick<Member, 'id' | 'number' | 'name' | 'iban' | 'mandate' | 'mandateDate'>;

/** A squaring that has begun, and whose transactions may or may not be final. */
const squaringSchema = z.object({
  /** The number of its payout, which is also its reference on the chain. */
  number: z.string(),
  cents: z.string(),
  /** Chain time before its first transaction. */
  fromMs: z.string(),
});
export type Squaring = Readonly<z.infer<typeof squaringSchema>>;

const tieCentreSchema = z.object({
  name: z.string(),
  iban: z.string(),
  /** Negative: it stands in the place of a member's id in payouts and orders. */
  id: z.number(),
  /** Of this chain's end of the tie. */
  account: z.string(),
  /** What a payment to the other centre quotes. */
  reference: z.string(),
  squaring: squaringSchema.optional(),
});
export type TieCentre = Readonly<z.infer<typeof tieCentreSchema>>;

const META = defineMeta('tieCentres', z.array(tieCentreSchema));

const listCentres = (register: Register): readonly TieCentre[] => register.readMeta(META) ?? [];

export const isCentreId = (id: number): boolean => id < 0;

export const findCentre = (register: Register, account: string): TieCentre | undefined =>
  listCentres(register).find((centre) => centre.account === account);

export function updateCentre(
  register: Register,
  changes: Pick<TieCentre, 'account'> & Partial<Omit<TieCentre, 'id'>>,
): TieCentre {
  return register.transact(() => {
    const others = listCentres(register).filter(({ account }) => account !== changes.account);
    const blank = { id: -1 - others.length, name: '', iban: '', reference: '' };
    const centre = { ...(findCentre(register, changes.account) ?? blank), ...changes };
    register.writeMeta(META, [...others, centre]);
    return centre;
  });
}

/** Only a centre has a `reference`. */
export function findPayee(
  register: Register,
  id: number,
): (Payee & { readonly reference?: string }) | undefined {
  if (!isCentreId(id)) return findMember(register, id);
  const centre = listCentres(register).find((one) => one.id === id);
  return centre && { ...centre, number: '', mandate: '', mandateDate: '' };
}

/** The number of the payout that an entry quotes, or of the unpaid one to the centre it quotes. */
export function findQuotedPayout(
  register: Register,
  { text, cents }: Pick<Transaction, 'text' | 'cents'>,
): string | undefined {
  const quoted = findPayoutReference(text);
  if (quoted !== undefined || cents > 0n) return quoted;
  const references = referencesIn(text);
  const centre = listCentres(register).find(({ reference }) => references.includes(reference));
  const sql = `SELECT number FROM bank_payouts
    WHERE member = ? AND ${selectOpenCents('number')} = ? ORDER BY rowid`;
  return centre && register.get<{ number: string }>(sql, centre.id, cents)?.number;
}

/** Makes a row of `bank_payouts`, whose points are redeemed, an open item. */
export function openPayout(register: Register, item: string): void {
  const sql = 'SELECT member, cents, day FROM bank_payouts WHERE number = ?';
  for (const { member, cents, day } of register.all<Record<'member' | 'cents' | 'day', number>>(
    sql,
    item,
  ))
    openItem(register, {
      item,
      member,
      day,
      kind: 'payout',
      cents: BigInt(cents),
      against: pointsDueAccount(Math.max(member, 0)),
      entryKind: isCentreId(member) ? 'tie' : 'payout',
      source: `payout ${item}`,
    });
}
