// Checks a PDF that cannot be drawn again. One of release 0.7.0 embeds no inputs, so its e-invoice
// is compared with its proof and its text is searched. A later PDF gets here only if changed.
import {
  type CheckedDocument,
  createSelfTrust,
  type Trust,
} from '../../../bills/src/document/verify.js';
import { isBill, readBill } from '../../../bills/src/sharing/bill.js';
import { verifyBill } from '../../../bills/src/sharing/verify.js';
import { checkStatement } from '../../../bills/src/statement/check.js';
import { readStatement } from '../../../bills/src/statement/form.js';
import { type Claims, readClaims, readTotals } from '../../../community/src/invoicePdf/claims.js';
import {
  compareWithBill,
  compareWithStatement,
  compareWithText,
  quote,
} from '../../../community/src/invoicePdf/compare.js';
import { readInvoicePdf } from '../../../community/src/invoicePdf/read.js';
import { supports } from '../../../core/src/rules.js';
import { explain } from '../../../messages/src/explanation.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';

export interface PdfReport extends CheckedDocument {
  readonly document: Pick<BillingDocument, 'number' | 'currency' | 'grossCents' | 'dueCents'> &
    Partial<Pick<BillingDocument, 'community' | 'member' | 'cancels' | 'replaces'>>;
  /** Of a PDF that could not be drawn again: what its text and e-invoice gave. */
  readonly undrawn?: {
    readonly faults: readonly string[];
    readonly unproved: readonly string[];
    readonly account: string;
  };
}

function checkProof(proof: unknown, claims: Claims, trust: Trust | undefined) {
  if (isBill(proof)) {
    const bill = verifyBill({ json: proof }, trust ?? createSelfTrust(readBill(proof).proof));
    return {
      bill,
      anchor: { way: bill, booking: bill.booking },
      faults: bill.faults.map(({ explanation }) => explanation),
      unchecked: bill.unchecked,
      compared: compareWithBill(claims, bill.books.bill.invoice),
    };
  }
  const statement = checkStatement(proof, trust ?? createSelfTrust(readStatement(proof).proof));
  return {
    statement,
    anchor: { way: statement },
    faults: statement.faults.map(({ row = '', field, proved }) =>
      explain('errors.verify.otherFigure', { field: `${row} ${field}`.trim(), proved }),
    ),
    unchecked: [],
    compared: compareWithStatement(claims, statement.proved),
  };
}

/** Throws FILE_FORMAT, UNKNOWN_TEMPLATE, TOO_LARGE, and what `verifyBill` throws. */
export async function checkUndrawnPdf(
  file: string,
  bytes: Uint8Array,
  trust: Trust | undefined,
): Promise<PdfReport> {
  const { eInvoice, proof, others, text, template } = await readInvoicePdf(file, bytes);
  const claims = readClaims(eInvoice);
  const { compared, ...checked } = checkProof(proof, claims, trust);
  const report = {
    ...checked,
    document: readTotals(claims),
    limits: [],
    audits: [],
    sums: [],
    notes: [],
  };
  // Release 0.7.0 knew no chain that seals, so a forger cannot pass a page off as one of its.
  if (template > 1 || supports(checked.anchor.way.header.version, 'sealDocuments'))
    return { ...report, faults: [...report.faults, explain('errors.verify.savedAgain')] };
  const page = compareWithText(claims, text, compared.account);
  const files = others.map((name) => `the attachment ${quote([name])}`);
  const undrawn = {
    faults: [...compared.faults, ...page.faults],
    unproved: [...page.unproved, ...files, ...compared.unproved],
    account: compared.account ?? claims.account.join(),
  };
  return { ...report, undrawn };
}
