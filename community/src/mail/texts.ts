// The treasurer's own wording of mails, for each language. Amounts, dates and bank details stay
// generated, because they announce a debit (docs/operators/invoices.md).
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import type { Language } from '../../../messages/generated/languages.js';
import { defineMeta, type MetaKey, type Register } from '../register/database.js';
import { explain } from '../../../messages/src/explanation.js';
import { mailMessages } from '../../../messages/generated/all/mail.js';

const TEXT_NAMES = ['subject', 'opening', 'reminder', 'closing'] as const;
export const MAX_MAIL_TEXT_CHARS = 2000;

/** `reminder` is an added paragraph of reminders, and `closing` ends them too. */
export type MailTexts = Readonly<Record<(typeof TEXT_NAMES)[number], string>>;

const MARKS = { name: '{name}', community: '{community}', period: '{period}' };
const MARK = /\{(\p{L}+)\}/gu;

const ownTextsSchema = z.partialRecord(z.enum(TEXT_NAMES), z.string());
const createKey = (language: Language): MetaKey<Partial<MailTexts>> =>
  defineMeta(`mailTexts ${language}`, ownTextsSchema);

function createDefaults(language: Language): MailTexts {
  const [words, { name, community, period: days }] = [mailMessages[language], MARKS];
  return {
    subject: words.subject({ community, days }),
    opening: `${words.greeting({ name })}\n\n${words.attached({ days })}`,
    reminder: '',
    closing: `${words.closing}\n${community}`,
  };
}

export const readMailTexts = (register: Register, language: Language): MailTexts => ({
  ...createDefaults(language),
  ...register.readMeta(createKey(language)),
});

/** An empty text restores the default. Throws USAGE for an unknown placeholder. */
export function writeMailTexts(register: Register, language: Language, texts: MailTexts): void {
  const defaults = createDefaults(language);
  const own = TEXT_NAMES.flatMap((field) => {
    const text = texts[field].replaceAll('\r\n', '\n').trim();
    // A reminder can cover several periods.
    const known = [
      MARKS.name,
      MARKS.community,
      ...(field === 'subject' || field === 'opening' ? [MARKS.period] : []),
    ];
    const mark = text.match(MARK)?.find((one) => !known.includes(one));
    if (mark !== undefined)
      throw new ExplainedError(
        'USAGE',
        explain('errors.mail.unknownMark', { mark, known: known.join(', ') }),
      );
    return text === '' || text === defaults[field] ? [] : [[field, text]];
  });
  register.transact(() => register.writeMeta(createKey(language), Object.fromEntries(own)));
}

export function fillMailTexts(
  register: Register,
  language: Language,
  values: typeof MARKS,
): MailTexts {
  const filled = Object.entries(readMailTexts(register, language)).map(([field, text]) => [
    field,
    text.replace(MARK, (_, mark: keyof typeof MARKS) => values[mark]),
  ]);
  return Object.fromEntries(filled);
}
