// A bill as an invoice to print and to keep, in the newest template. The page embeds the bill and
// follows from it alone, so `verifyBill` writes it again to find text that was changed.
import type { Language } from '../../../messages/generated/languages.js';
import * as v1 from '../templates/v1/bill.js';
import * as v2 from '../templates/v2/bill.js';
import { limitLanguage } from '../templates/v2/page.js';
import * as v3 from '../templates/v3/bill.js';
import * as v4 from '../templates/v4/bill.js';
import { NEWEST_TEMPLATE, type TemplateVersion } from '../templates/versions.js';
import type { Bill } from './bill.js';
import { type BillBooks, openBooks } from './books.js';
import { localiseNotice, listNotices } from './notices.js';
import { BILL_WORDS } from './words.js';

/** Throws BAD_PROOF for a bill that lacks the leaves of its run, days or tariffs. */
export const renderBill = (bill: Bill, language: Language = 'en'): string =>
  renderBooks(openBooks(bill), language);

function renderBooks(books: BillBooks, language: Language): string {
  const notices = listNotices(books).map((notice) => localiseNotice(notice, language));
  const words = BILL_WORDS[language];
  return v2.composeBill(books, { version: NEWEST_TEMPLATE, language, words }, notices);
}

export const BILL_TEMPLATES: Readonly<Record<TemplateVersion, typeof renderBooks>> = {
  1: (books, language) => v1.renderBill(books, limitLanguage(language)),
  2: v2.renderBill,
  3: v3.renderBill,
  4: v4.renderBill,
  5: renderBooks,
};
