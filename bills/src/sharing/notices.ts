// What a member must know about a bill even where it is valid. The notices follow from the chain's
// leaves, so an operator cannot leave one off the page.
import { sharingBillMessages } from '../../../messages/generated/all/sharingBill.js';
import type { Language } from '../../../messages/generated/languages.js';
import { fillMessage } from '../../../messages/src/lookup.js';
import * as v2 from '../templates/v2/notices.js';
import type { BillBooks } from './books.js';

type NoticeKind = keyof (typeof sharingBillMessages)['en']['notices'];

export interface Notice {
  readonly kind: NoticeKind;
  /** The arguments of its message. */
  readonly values: Readonly<Record<string, string>>;
}

type NoticeMessage = string | ((values: Notice['values']) => string);

export const formatNotice = ({ kind, values }: Notice, language: Language = 'en'): string =>
  fillMessage(sharingBillMessages[language].notices[kind] as NoticeMessage, values);

/** The notices of the newest template and of `busbar verify`. Add or remove a notice here. */
export const listNotices = (books: BillBooks): Notice[] => v2.listNotices(books);
