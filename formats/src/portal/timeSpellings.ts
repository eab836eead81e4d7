// Rewrites the rarer spellings of a time into those of table/stamp.ts. They are too loose to tell
// times from other cells everywhere, so only the columns of meter data's times use them.
import { DAY_MS } from '../../../core/src/time.js';

const OFFSETS: Readonly<Record<string, string>> = {
  PST: '-08',
  PDT: '-07',
  MST: '-07',
  MDT: '-06',
  EST: '-05',
  EDT: '-04',
  JST: '+09',
  KST: '+09',
  AEST: '+10',
  AEDT: '+11',
  NZST: '+12',
  NZDT: '+13',
};
const EXCEL_DAYS_TO_1970 = 25_569;

/** What a spreadsheet or a database adds to a date. */
export const MIDNIGHT = /[ T](0?0:00(:00)?|12:00(:00)? ?AM)$/;

/** "1 PM", "13时", "13h" and "13-14" become times of day with minutes. */
export const respellClock = (text: string): string =>
  text
    .replace(/^(\d\d?)[时時点시] ?(\d\d)[分분]?$/, '$1:$2')
    .replace(/^(\d\d?) ?(?:[时時点시h]|Uhr)$/, '$1:00')
    .replace(/^(\d\d?) ?([ap]m)$/i, '$1:00 $2')
    .replace(/^(\d\d?) ?[-\u2013] ?(\d\d?)$/, '$1:00 - $2:00')
    .replace(/ ?[～〜] ?/, ' - ');

/** Includes C's "Thu Apr  2 00:15:02 2026", and seconds since 1970 with a fraction. */
export const respellStamp = (text: string): string =>
  text
    .replace(/^\p{L}{2,3} (\p{L}{3}) +(\d\d?) ([\d:]{8})( [A-Z]{3,4})? (\d{4})$/u, '$2 $1 $5 $3$4')
    .replace(/^(1\d{9})[.,]\d+$/, '$1')
    .replace(
      /^(\d{1,4}[-./]\d\d?[-./]\d{2,4}|\d{8}|\d\d[A-Za-z]{3}\d{2,4})[-:/](?=\d\d?\D?\d\d)/,
      '$1 ',
    )
    .replace(/^(\d\d) (\d\d) (\d{4})(?= \d\d?:\d\d)/, '$1/$2/$3')
    .replace(/日(?=\d)/, '日 ')
    .replace(/^(\S{8,})[ T_](\d\d)-(\d\d)-(\d\d)$/, '$1 $2:$3:$4')
    .replace(/^(\S{8,})[ T](\d\d)(\d\d)$/, '$1 $2:$3')
    .replace(/^(\S{8,})[ T](\d\d?)$/, '$1 $2:00')
    .replace(/(?<=^\S{8,} ).+/, respellClock)
    .replace(/[A-Z]{3,4}$/, (name) => OFFSETS[name] ?? name);

/** A spreadsheet's number of days, from 1982 to 2064, to the nearest minute. */
export function respellDayNumber(text: string): string {
  if (!/^[345]\d{4}([.,]\d+)?$/.test(text)) return text;
  const ms = (Number(text.replace(',', '.')) - EXCEL_DAYS_TO_1970) * DAY_MS;
  return new Date(ms + 30_000).toISOString().slice(0, 16);
}
