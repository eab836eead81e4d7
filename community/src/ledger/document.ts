// The ledger entry and the item of a document.
import { sumOf } from '../../../core/src/amount.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { BillingDocument, VatBreakdown } from '../../../bills/src/document/model.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { memberAccount } from './accounts.js';
import { appendEntry, type EntryKind, type Line, saveItem } from './entries.js';
import { findItemInUse } from './opening.js';
import { formatTax } from './report.js';

/** What a member is charged for anything but energy is a fee. */
function listRateLines(document: BillingDocument, breakdown: VatBreakdown): Line[] {
  const { category, ratePpm, netCents, vatCents } = breakdown;
  const tax = formatTax(category, ratePpm);
  if (document.side === 'credits')
    return [
      { account: 'purchases', cents: -netCents, tax },
      { account: `inputVat:${ratePpm}`, cents: -vatCents, tax },
    ];
  const fees = document.lines.filter(
    (line) => line.unit !== 'kWh' && formatTax(line.vatCategory, line.vatPpm) === tax,
  );
  const feeCents = sumOf(fees.map((line) => line.netCents));
  return [
    { account: 'sales', cents: feeCents - netCents, tax },
    { account: 'fees', cents: -feeCents, tax },
    { account: `vat:${ratePpm}`, cents: -vatCents, tax },
  ];
}

export interface DocumentPosting {
  readonly member: number;
  readonly document: BillingDocument;
  /** The number of the document that this one cancels. */
  readonly cancels?: string | undefined;
  /** Only its amounts are kept (lostItems.ts). */
  readonly isLost?: boolean;
}

/** Inside the caller's transaction. It does not settle the member's account. Throws CONFLICT. */
export function appendDocument(register: Register, posting: DocumentPosting): void {
  const { member, document, cancels, isLost } = posting;
  const { number: item, dueCents: cents } = document;
  if (!isLost && findItemInUse(register, item) !== undefined)
    throw new ExplainedError(
      'CONFLICT',
      explain('errors.ledger.numberIsOpening', { number: item }),
    );
  const [day, corrects] = [parseDay(document.date), document.corrects.map(({ number }) => number)];
  const kind = document.side === 'charges' ? 'invoice' : 'selfBilling';
  saveItem(register, {
    item,
    member,
    kind: isLost ? 'opening' : kind,
    cents,
    day,
    corrects,
    cancels,
  });
  const change: EntryKind = cancels === undefined ? 'correction' : 'cancellation';
  appendEntry(register, {
    kind: cancels === undefined && corrects.length === 0 ? kind : change,
    source: `document ${item}`,
    day,
    firstDay: parseDay(document.from),
    lastDay: parseDay(document.to),
    lines: [
      { account: memberAccount(member), item, cents },
      { account: 'points', cents: document.prepaidCents },
      ...document.vat.flatMap((breakdown) => listRateLines(document, breakdown)),
    ],
  });
}
