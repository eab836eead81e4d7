// What a member must know about a bill even where it is valid. The notices follow from the chain's
// leaves, so an operator cannot leave one off the page.
import { sharingBillMessages } from '../../../messages/generated/all/sharingBill.js';
import type { Language } from '../../../messages/generated/languages.js';
import { fillMessage } from '../../../messages/src/lookup.js';
import * as v4 from '../templates/v4/notices.js';
import type { BillBooks } from './books.js';

type NoticeKind = keyof (typeof sharingBillMessages)['en']['notices'];

export interface Notice {
  readonly kind: NoticeKind;
  /** The arguments of its message. */
  readonly values: Readonly<Record<string, string>>;
}

type NoticeMessage = string | ((values: Notice['values']) => string);

const fillNotice = ({ kind, values }: Notice, language: Language): string =>
  fillMessage(sharingBillMessages[language].notices[kind] as NoticeMessage, values);

/** For the terminal, with keys, days and numbers as commands take them. */
export const formatNotice = (notice: Notice): string => fillNotice(notice, 'en');

/** For a page, with keys, days and numbers as its language writes them. */
export function localiseNotice({ kind, values }: Notice, language: Language): string {
  const { keyName } = sharingBillMessages[language];
  const nameKey = (key: string): string => keyName({ key });
  return fillNotice({ kind, values: v4.localiseValues(values, { language, nameKey }) }, language);
}

/** The notices of the newest template and of `busbar verify`. Add or remove a notice here. */
export const listNotices = (books: BillBooks): Notice[] => v4.listNotices(books);
