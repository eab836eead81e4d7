// A bill as a page in template 4, which differs from template 3 in its notices. It is released and
// never changes.
import type { Language } from '../../../../messages/generated/languages.js';
import type { BillBooks } from '../../sharing/books.js';
import { fillNotice } from '../v1/notices.js';
import type { Language as FirstLanguage } from '../v1/page.js';
import { composeBill } from '../v2/bill.js';
import { BILL_WORDS, NOTICES } from '../v2/billWords.js';
import type { Notice } from '../v2/notices.js';
import { limitLanguage } from '../v2/page.js';
import { listNotices, localiseValues } from './notices.js';
import { KEY_NAMES } from './words.js';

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
  const [sentence, names] = [NOTICES[language][kind], KEY_NAMES[language]];
  const nameKey = (key: string): string =>
    names[key === 'dynamic' || key === 'static' || key === 'priority' ? key : 'other'];
  if (kind !== 'exposed')
    return fillNotice(sentence, localiseValues(values, { language, nameKey }));
  const count = String(values.count).replace(/\B(?=(\d{3})+$)/g, language === 'de' ? '.' : ',');
  return fillNotice(count === '1' ? ONE_EXPOSED[language] : sentence, { count });
}

export function renderBill(books: BillBooks, asked: Language): string {
  const language = limitLanguage(asked);
  const notices = listNotices(books).map((notice) => formatNotice(notice, language));
  return composeBill(books, { version: 4, language, words: BILL_WORDS[language] }, notices);
}
