// Names and other text in the character set of SEPA payments.
import anyAscii from 'any-ascii';

const MAX_NAME_CHARS = 70;
const SPELLINGS: Readonly<Record<string, string>> = {
  ä: 'ae',
  ö: 'oe',
  ü: 'ue',
  Ä: 'Ae',
  Ö: 'Oe',
  Ü: 'Ue',
  ß: 'ss',
  æ: 'ae',
  Æ: 'Ae',
  œ: 'oe',
  Œ: 'Oe',
  ø: 'o',
  Ø: 'O',
  ł: 'l',
  Ł: 'L',
  đ: 'd',
  Đ: 'D',
  ı: 'i',
  þ: 'th',
  Þ: 'Th',
  ð: 'd',
  '&': '+',
  '’': "'",
  '–': '-',
};

/**
 * The library goes letter by letter, and reads Cyrillic as Russian. Accounts in the euro area are
 * held under the spellings of Greek and Bulgarian identity cards, which differ from it here.
 */
const NATIONAL_SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/(?<=ο)[υύ]/gu, 'u'],
  [/(?<=[αεη])[υύ](?=[θκξπσςτφχψ]|$)/gu, 'f'],
  [/(?<=[αεη])[υύ]/gu, 'v'],
  [/γ(?=[γξχ])/gu, 'n'],
  [/х/gu, 'h'],
  [/щ/gu, 'sht'],
  [/ъ/gu, 'a'],
  [/ия$/gu, 'ia'],
  [/ь(?=о)/gu, 'y'],
  [/ь/gu, ''],
];

function transliterateWord(word: string): string {
  const lower = word.toLowerCase();
  const latin = anyAscii(NATIONAL_SPELLINGS.reduce((text, rule) => text.replace(...rule), lower));
  if (word === lower) return latin;
  const capitals = word === word.toUpperCase() ? latin.length : 1;
  return latin.slice(0, capitals).toUpperCase() + latin.slice(capitals);
}

/** Writes Greek and Cyrillic in Latin letters. Other scripts have no reliable spelling. */
export const transliterate = (text: string): string =>
  text.normalize('NFC').replace(/[\p{Script=Greek}\p{Script=Cyrillic}]+/gu, transliterateWord);

/**
 * In the Latin character set that every SEPA bank accepts. Other scripts leave nothing. Stored bank
 * files are written again with this function, so its results must not change.
 */
export const toSepaText = (text: string): string =>
  [...text.normalize('NFC')]
    .map((char) => SPELLINGS[char] ?? char)
    .join('')
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/[^A-Za-z0-9/?:().,'+-]+/g, ' ')
    .trim();

/** A name is mandatory, so one without a Latin letter gives way to `fallback`. */
export function toSepaName(name: string, fallback: string): string {
  const text = toSepaText(transliterate(name));
  return (/[A-Za-z]/.test(text) ? text : toSepaText(fallback)).slice(0, MAX_NAME_CHARS).trim();
}
