// Checks a member's bill of energy sharing in the worker. It is loaded when the first one is given.
import { ProtocolError } from '../../../core/src/errors.js';
import { listAudits } from '../../../bills/src/document/audits.js';
import { type FoundBill, findBill, verifyBill } from '../../../bills/src/sharing/verify.js';
import { printFixed } from '../../../core/src/decimal.js';
import { type Asking, createVerdict, refuseFile } from './billVerdict.js';
import type { BillVerdict } from './messages.js';
import { explain } from '../../../messages/src/explanation.js';

/** undefined: the text is no bill. A faulty file is the fault of no node, so nothing is thrown. */
export async function checkBillText(
  text: string,
  asking: Asking,
): Promise<BillVerdict | undefined> {
  let found: FoundBill | undefined;
  try {
    found = findBill(text);
    if (found === undefined) return undefined;
    const checked = verifyBill(found, asking.known);
    const { books, unchecked, notices, booking } = checked;
    const { number, member, from, to, totalCents, currency } = books.bill.invoice;
    const total = `${printFixed(BigInt(totalCents), 2)} ${currency}`;
    const summary = `${number}, ${member.name}, ${from} \u2013 ${to}: ${total}`;
    const faults = checked.faults.map(({ explanation }) => explanation);
    const anchor = { way: checked, booking };
    const audits = listAudits(books.leaves, anchor);
    const all = {
      summary,
      faults,
      unchecked,
      limits: [],
      sums: [],
      notes: [],
      notices,
      anchor,
      audits,
    };
    return await createVerdict(all, asking);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return refuseFile(found === undefined ? explain('errors.bills.cutOff') : error);
  }
}
