// A bill as a page in template 3, which differs from template 2 in how one notice writes its count.
// It is released and never changes.
import type { Language } from '../../../../messages/generated/languages.js';
import type { BillBooks } from '../../sharing/books.js';
import { fillNotice } from '../v1/notices.js';
import type { Language as FirstLanguage } from '../v1/page.js';
import { composeBill } from '../v2/bill.js';
import { BILL_WORDS, NOTICES } from '../v2/billWords.js';
import { listNotices, type Notice } from '../v2/notices.js';
import { limitLanguage } from '../v2/page.js';

const ONE_EXPOSED: Readonly<Record<FirstLanguage, string>> = {
  en:
    'In at least one interval, fewer than three members had a value on your side, so ' +
    'the public sums can reveal yours.',
  de:
    'In mindestens einem Intervall hatten weniger als drei Mitglieder auf Ihrer Seite ' +
    'einen Wert. Die öffentlichen Summen können dort Ihren verraten.',
  zh: NOTICES.zh.exposed,
};

function formatNotice({ kind, values }: Notice, language: FirstLanguage): string {
  const sentence = NOTICES[language][kind];
  if (kind !== 'exposed') return fillNotice(sentence, values);
  const count = String(values.count).replace(/\B(?=(\d{3})+$)/g, language === 'de' ? '.' : ',');
  return fillNotice(count === '1' ? ONE_EXPOSED[language] : sentence, { count });
}

export function renderBill(books: BillBooks, asked: Language): string {
  const language = limitLanguage(asked);
  const notices = listNotices(books).map((notice) => formatNotice(notice, language));
  return composeBill(books, { version: 3, language, words: BILL_WORDS[language] }, notices);
}
