// What a member must know about a bill even where it is valid. The notices follow from the chain's
// leaves, so an operator cannot leave one off the page.
import { sharingBillMessages } from '../../../messages/generated/all/sharingBill.js';
import type { Language } from '../../../messages/generated/languages.js';
import { fillMessage } from '../../../messages/src/lookup.js';
import * as v1 from '../templates/v1/notices.js';
import * as v4 from '../templates/v4/notices.js';
import type { BillBooks, BookPoint } from './books.js';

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

const dropWithheld = (point: BookPoint): BookPoint => ({
  ...point,
  measured: point.measured.map((value, at) => (point.references.has(at) ? 0n : value)),
});

/** The notices of the newest template and of `busbar verify`. Add or remove a notice here. */
export function listNotices(books: BillBooks): Notice[] {
  const notices = v4.listNotices(books);
  const count = books.days.reduce(
    (sum, { points }) => sum + new Set(points.flatMap((one) => [...one.references.keys()])).size,
    0,
  );
  if (count === 0) return notices;
  // A value whose sum is withheld is not exposed.
  const days = books.days.map((day) => ({ ...day, points: day.points.map(dropWithheld) }));
  return [
    ...notices.filter(({ kind }) => kind !== 'exposed'),
    ...v1.listNotices({ ...books, days }).filter(({ kind }) => kind === 'exposed'),
    { kind: 'withheld', values: { count: String(count) } },
  ];
}
