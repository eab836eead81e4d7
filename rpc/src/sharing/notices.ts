// What a member must know about a bill even where it is valid. The notices follow from the chain's
// leaves, so an operator cannot leave one off the page.
import type { Language } from '../statement/words.js';
import * as v1 from '../templates/v1/notices.js';
import type { BillBooks } from './books.js';
import { BILL_WORDS, type NoticeKind } from './words.js';

export interface Notice {
  readonly kind: NoticeKind;
  /** What its sentence in words.ts names. */
  readonly values: Readonly<Record<string, string>>;
}

export const formatNotice = ({ kind, values }: Notice, language: Language = 'en'): string =>
  v1.fillNotice(BILL_WORDS[language].notices[kind], values);

/** The notices of the newest template and of `busbar verify`. Add or remove a notice here. */
export const listNotices = (books: BillBooks): Notice[] => v1.listNotices(books);
