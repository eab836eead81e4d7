// Which notices a bill has in template 4, and how it writes their values. It is released and never
// changes.
import type { Language } from '../../../../messages/generated/languages.js';
import type { BillBooks } from '../../sharing/books.js';
import { formatDay } from '../../sharing/calendar.js';
import { readTariffs } from '../../sharing/leaves.js';
import { dayWritten, timeWritten } from '../../statement/dates.js';
import { written } from '../../statement/numbers.js';
import * as v2 from '../v2/notices.js';

type Values = v2.Notice['values'];

interface Wording {
  readonly language: Language;
  readonly nameKey: (key: string) => string;
}

function localiseValue(name: string, value: string, { language, nameKey }: Wording): string {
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
  return [nameKey(key), ...share.map(localiseNumbers)].join(', ');
}

/** Writes keys, days and numbers as the language does. */
export const localiseValues = (values: Values, wording: Wording): Values =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, localiseValue(name, value, wording)]),
  );

export function listNotices(books: BillBooks): v2.Notice[] {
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
