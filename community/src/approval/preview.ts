// All that the approval of a run would do, and the hash that binds an approval to it
// (docs/operators/monthly-approval.md).
import { createHash } from 'node:crypto';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import type { IndexPart } from '../../../market/src/sharing/invoice.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { listUnapproved, type MailedStatement } from '../bank/mailedStatements.js';
import { summariseBank, type Tally } from '../bank/summary.js';
import type { BillingPreview } from '../billing/preview.js';
import { previewBilling } from '../billing/runs.js';
import { POSTS_LETTERS_META } from '../invoices/approvalState.js';
import { findLastEntry } from '../invoices/letterTables.js';
import type { Reader } from '../kinds/kind.js';
import { showMailSettings } from '../register/mailSettings.js';
import { listMembers } from '../register/members.js';
import { findSettings } from '../register/settings.js';
import { openBooks } from '../sharing/books.js';
import { listUnpublished } from '../sharing/fetchedPrices.js';
import { listSlots, type PriceSummary, summarisePrices } from '../sharing/indexComparison.js';

export interface ApprovalPreview {
  /** With the fetched prices. */
  readonly billing: BillingPreview;
  /** The fetched index prices that it publishes. */
  readonly prices: PriceSummary | undefined;
  /** The mailed bank statements that it approves. */
  readonly statements: readonly MailedStatement[];
  /** The top-ups whose points it issues. */
  readonly topups: Tally;
  /** How many members get their letter by mail. */
  readonly mails: number;
  /** The names of those who need it on paper. */
  readonly printed: readonly string[];
  /** Whether the treasurer posted such letters on the day of the last approval. */
  readonly postsLetters: boolean;
  readonly hash: string;
}

const HASH_CHARS = 32;

/** Changes nothing. Throws as `previewBilling`. */
export async function rehearseApproval(
  office: Reader,
  to: string,
): Promise<{ preview: ApprovalPreview; unpublished: IndexPart[] }> {
  const { register, client } = office;
  // These come first, so that whatever arrives during the preview makes it outdated.
  const [lastEntry, statements] = [findLastEntry(register), listUnapproved(register)];
  const billing = await previewBilling(office, { to, usesFetchedPrices: true });
  const unpublished = findSettings(register)
    ? await listUnpublished(await openBooks(register, client), parseDay(to))
    : [];
  const canMail = showMailSettings(register) !== undefined;
  const printed = billing.rows.filter(({ hasMail }) => !(hasMail && canMail));
  const shown = {
    prices: summarisePrices(listSlots(unpublished)),
    statements,
    topups: summariseBank(register).toIssue,
    mails: billing.rows.length - printed.length,
    printed: printed.map(({ name, number }) => name || number),
    postsLetters: register.readMeta(POSTS_LETTERS_META) === true,
  };
  // The hash of the documents leaves out balances, bank details and mail addresses.
  const payees = listMembers(register).map(({ iban, mandate, mail }) => [iban, mandate, mail]);
  const content = writeTaggedJson([billing.hash, billing.obstacles, lastEntry, payees, shown]);
  const hash = createHash('sha256').update(content).digest('hex').slice(0, HASH_CHARS);
  return { preview: { billing, ...shown, hash }, unpublished };
}
