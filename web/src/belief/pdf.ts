// Checks an invoice as a PDF in the worker, with the code of `busbar verify`. It is loaded when the
// first one is given.
import { verifyPdf } from '../../../community/src/invoicePdf/redraw.js';
import { magnitude } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Asking, createVerdict, refuseFile } from './billVerdict.js';
import type { BillVerdict } from './messages.js';

export interface PdfTask extends Asking {
  readonly bytes: Uint8Array;
}

/** In place of a verdict: why this page can give none. */
export type PdfRefusal = 'template1' | 'foreign' | 'UNKNOWN_TEMPLATE' | 'RPC_UNREACHABLE';

/** A faulty file is the fault of no node, so nothing is thrown. */
export async function checkPdf({ bytes, ...task }: PdfTask): Promise<BillVerdict | PdfRefusal> {
  try {
    const checked = await verifyPdf(bytes, task.known);
    if (typeof checked === 'string') return checked;
    const { number, member, community, grossCents, currency } = checked.document;
    const total = `${printFixed(magnitude(grossCents), 2)} ${currency}`;
    const payee = [community.holder || community.name, community.iban].filter(Boolean).join(', ');
    const summary = `${number}, ${member.name}: ${total} · ${payee}`;
    return await createVerdict({ ...checked, summary, notices: checked.bill?.notices ?? [] }, task);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    if (error.code === 'UNKNOWN_TEMPLATE' || error.code === 'RPC_UNREACHABLE') return error.code;
    return refuseFile(error);
  }
}
