// A member's balance and payment plan for their page, and the code for what they must transfer.
import type { MemberContext } from '../register/office.js';
import { findCurrency, listOpenItems } from '../bank/openItems.js';
import { addressToHolder } from '../../../bills/src/document/model.js';
import { isTransfer, type PartKind, type PaymentPlan } from '../../../bills/src/document/plan.js';
import { openPlans } from '../letters/plans.js';
import { findAnnouncement } from '../letters/told.js';
import { readCommunity } from '../register/community.js';
import { sumCents } from '../../../formats/src/bank/cents.js';

export interface OwnBalance extends PaymentPlan {
  /** The debit or payout that no letter has announced. Its date is only the earliest possible. */
  readonly undated: readonly PartKind[];
  readonly hasReturn: boolean;
  readonly transfer: { readonly cents: bigint; readonly reference: string } | undefined;
}

export function readOwnBalance({ register, member }: MemberContext): OwnBalance {
  const { firstFile: _, reference, ...plan } = openPlans(register)(member.id);
  const told = plan.parts.map((part) => findAnnouncement(register, member.id, part));
  const cents = sumCents(plan.parts.filter(isTransfer));
  return {
    ...plan,
    parts: plan.parts.map((part, i) => told[i] ?? part),
    undated: plan.parts.flatMap(({ kind }, i) => (told[i] === undefined ? kind : [])),
    hasReturn: listOpenItems(register).some(
      (item) => item.member === member.id && item.state === 'returned' && item.cents > 0n,
    ),
    transfer: reference === undefined || cents === 0n ? undefined : { cents, reference },
  };
}

/** The EPC QR code of the member's transfer; undefined without one, and outside the euro. */
export async function createPaymentCode(context: MemberContext): Promise<string | undefined> {
  const { transfer, date } = readOwnBalance(context);
  if (transfer === undefined) return undefined;
  const { createEpcPayload } = await import('../invoicePdf/v2/paymentCode.js');
  const [community, { reference }] = [readCommunity(context.register), transfer];
  const request = addressToHolder({
    number: reference,
    currency: findCurrency(context.register),
    language: community.language,
    community,
    member: { ...context.member, country: community.country },
    dueDate: date,
    dueCents: transfer.cents,
    payment: { means: 'transfer', reference, mandate: '', mandateDate: '' },
  });
  return createEpcPayload(request);
}
