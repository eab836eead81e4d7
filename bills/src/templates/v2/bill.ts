// A bill as a page in template 2. It is released and never changes.
import type { Language } from '../../../../messages/generated/languages.js';
import { splitBill } from '../../document/fromBill.js';
import type { BillBooks } from '../../sharing/books.js';
import { embedded } from '../../statement/markup.js';
import * as v1 from '../v1/bill.js';
import { fillNotice } from '../v1/notices.js';
import { renderHeader } from '../v1/page.js';
import { BILL_WORDS, NOTICES, type BillWords } from './billWords.js';
import { listNotices } from './notices.js';
import { type Edition, limitLanguage, passToSections, renderFrame } from './page.js';
import { renderDocumentList } from './summary.js';

export function composeBill(
  books: BillBooks,
  edition: Edition<BillWords>,
  notices: readonly string[],
): string {
  const { language, words } = edition;
  const { bill } = books;
  const { invoice } = bill;
  const view: v1.View = { books, invoice, language: passToSections(language), words };
  const parts = splitBill(invoice);
  const isSummary = parts.length > 1;
  const ownTitle = invoice.kind === 'correction' ? words.correction : words.invoice;
  const title = isSummary ? words.summary.title : ownTitle;
  const numbers = isSummary ? parts.map(({ number }) => number).join(', ') : invoice.number;
  return renderFrame(edition, `${title} ${numbers}`, [
    renderHeader(invoice.issuer.name, title),
    v1.renderParties(isSummary ? { ...view, invoice: { ...invoice, number: '' } } : view),
    v1.renderTotal(view),
    ...(isSummary ? [renderDocumentList(parts, invoice.currency, edition)] : []),
    v1.renderLines(view),
    v1.renderChart(view),
    v1.renderPoints(view),
    v1.renderNotes(view, notices),
    v1.renderChecking(view),
    embedded(bill),
  ]);
}

export function renderBill(books: BillBooks, asked: Language): string {
  const language = limitLanguage(asked);
  const words = BILL_WORDS[language];
  const notices = listNotices(books).map(({ kind, values }) =>
    fillNotice(NOTICES[language][kind], values),
  );
  return composeBill(books, { version: 2, language, words }, notices);
}
