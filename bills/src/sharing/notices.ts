// What a member must know about a bill even where it is valid. The notices follow from the chain's
// leaves, so an operator cannot leave one off the page.
import { sharingBillMessages } from '../../../messages/generated/all/sharingBill.js';
import type { Language } from '../../../messages/generated/languages.js';
import { fillMessage } from '../../../messages/src/lookup.js';
import { dayWritten, timeWritten } from '../statement/dates.js';
import { written } from '../statement/numbers.js';
import * as v2 from '../templates/v2/notices.js';
import type { BillBooks } from './books.js';
import { formatDay } from './calendar.js';
import { readTariffs } from './leaves.js';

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

function localiseValue(name: string, value: string, language: Language): string {
  const localiseNumbers = (text: string): string =>
    text.replace(/-?\d+(?:\.(\d+))?/g, (number: string, decimals = '') =>
      written(number, decimals.length, language),
    );
  if (/^(billed|expected|percent|before|now)$/.test(name)) return localiseNumbers(value);
  if (/^(from|to|published)$/.test(name)) return dayWritten(language, value);
  if (name === 'first' && value !== '') return timeWritten(language, value);
  if (name !== 'key') return value;
  // A fixed share follows the key, as in "static, 12.5 %".
  const [key = '', ...share] = value.split(', ');
  return [sharingBillMessages[language].keyName({ key }), ...share.map(localiseNumbers)].join(', ');
}

/** For a page, with keys, days and numbers as its language writes them. */
export function localiseNotice({ kind, values }: Notice, language: Language): string {
  const entries = Object.entries(values).map(([name, value]) => [
    name,
    localiseValue(name, value, language),
  ]);
  return fillNotice({ kind, values: Object.fromEntries(entries) }, language);
}

/** The notices of the newest template and of `busbar verify`. Add or remove a notice here. */
export function listNotices(books: BillBooks): Notice[] {
  const { kind, revisions } = books.bill.invoice;
  const notices = v2.listNotices(books);
  if (kind === 'correction') return notices;
  const count = revisions?.[0]?.after.tariffs;
  const [first, ...later] = readTariffs(books.leaves, books.key, count ? Number(count) : undefined);
  // `setup` dates the first tariff back, which raises no price.
  const isKept = first !== undefined && later.every(({ fromDay }) => fromDay !== first.fromDay);
  const from = isKept ? formatDay(first.fromDay) : '';
  return notices.filter((one) => one.kind !== 'retroactiveTariff' || one.values.from !== from);
}
