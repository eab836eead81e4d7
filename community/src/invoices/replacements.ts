// A register that was lost may have billed the days that its restored backup bills now. Members
// then get two documents for them, so the second says that it replaces the first.
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import type { Register } from '../register/database.js';
import { findRestoreDay } from '../register/restoreHold.js';
import type { Issued } from './issue.js';

/** `lastDay` is that of the run. PDF and mail both give a document's reason. */
export function noteReplacements(
  register: Register,
  lastDay: number,
  issued: readonly Issued[],
): readonly Issued[] {
  if (lastDay >= (findRestoreDay(register) ?? -Infinity)) return issued;
  const addReason = (document: BillingDocument): BillingDocument => ({
    ...document,
    reason: invoiceMessages[document.language].replacesEarlier,
  });
  // A correction does not replace the invoice of its days.
  return issued.map((one) =>
    one.isCorrection ? one : { ...one, documents: one.documents.map(addReason) },
  );
}
