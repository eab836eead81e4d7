// What a member owes or is owed in all, and which part of it they must transfer themselves.
import type { MemberContext } from '../register/office.js';
import { type OpenItem, listOpenItems } from '../bank/openItems.js';
import { type PaymentMeans, addressToHolder } from '../../../bills/src/document/model.js';
import { isHeld } from '../bank/holds.js';
import { readCommunity } from '../register/community.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { sumOf } from '../../../core/src/amount.js';

export interface OwnBalance {
  /** Positive where the member pays. */
  readonly cents: bigint;
  /** These three have no sign. Neither they nor `transfer` hold what the treasurer must clarify. */
  readonly debitCents: bigint;
  readonly returnedCents: bigint;
  readonly payoutCents: bigint;
  /** Money that quotes the oldest item goes on to the others. */
  readonly transfer: Pick<OpenItem, 'cents' | 'currency' | 'reference' | 'dueDate'> | undefined;
}

function selectWay(item: OpenItem): PaymentMeans | 'returned' {
  if (isHeld(item) || item.fileCents === 0n) return 'none';
  if (item.cents < 0n) return 'payout';
  if (item.state !== 'inFile' && item.hindrance !== undefined) return 'transfer';
  return item.state === 'returned' ? 'returned' : 'debit';
}

export function readOwnBalance({ register, member }: MemberContext): OwnBalance {
  const items = listOpenItems(register).filter((item) => item.member === member.id);
  const sum = (way: ReturnType<typeof selectWay>): bigint =>
    sumOf(items.map((item) => (selectWay(item) === way ? item.fileCents : 0n)));
  const oldest = items.find((item) => selectWay(item) === 'transfer');
  return {
    cents: sumCents(items),
    debitCents: sum('debit'),
    returnedCents: sum('returned'),
    payoutCents: -sum('payout'),
    transfer: oldest && {
      cents: sum('transfer'),
      currency: oldest.currency,
      reference: oldest.reference,
      dueDate: oldest.dueDate,
    },
  };
}

/** The EPC QR code of the member's transfer; undefined without one, and outside the euro. */
export async function createPaymentCode(context: MemberContext): Promise<string | undefined> {
  const { transfer } = readOwnBalance(context);
  if (transfer === undefined) return undefined;
  const { createEpcPayload } = await import('../invoicePdf/v2/paymentCode.js');
  const [community, { reference }] = [readCommunity(context.register), transfer];
  const request = addressToHolder({
    ...transfer,
    number: reference,
    language: community.language,
    community,
    member: { ...context.member, country: community.country },
    dueCents: transfer.cents,
    payment: { means: 'transfer', reference, mandate: '', mandateDate: '' },
  });
  return createEpcPayload(request);
}
