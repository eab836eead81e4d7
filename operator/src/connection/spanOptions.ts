// The days that a statement or the books are about, and the language of their reader, as commands
// take them.
import { localText, monthOf, type Span } from '../../../bills/src/statement/span.js';
import { type Language, LANGUAGES } from '../../../bills/src/statement/words.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Parameters } from './client.js';
import { isRealTime, parseClock } from '../../../client/src/agent/clock.js';
import { getTimeZone } from '../../../client/src/timeZone.js';

export interface SpanOptions {
  readonly month?: string;
  readonly day?: string;
  readonly from?: string;
  readonly to?: string;
  readonly zone?: string | undefined;
}

export interface LanguageOption {
  readonly language?: string | undefined;
}

/** Throws USAGE. */
export function languageOf({ language }: LanguageOption): Language {
  const { LC_ALL, LANG } = process.env;
  const wanted = language ?? (LC_ALL || LANG || '').slice(0, 2);
  const found = LANGUAGES.find((one) => one === wanted);
  if (found !== undefined || language === undefined) return found ?? 'en';
  throw new ProtocolError('USAGE', `--language: expected one of ${LANGUAGES.join(', ')}`);
}

/** Throws USAGE. */
export function spanOf(options: SpanOptions, { clock }: Parameters): Span {
  const { month, day, from, to } = options;
  const kinds = [month, day, from ?? to].filter((one) => one !== undefined);
  if (kinds.length > 1)
    throw new ProtocolError('USAGE', 'give one of --month, --day, or --from with --to');
  // A chain that runs faster than life has days of its own.
  const time = parseClock(clock);
  const zone = options.zone ?? getTimeZone({ clock: time });
  const today = localText(zone, isRealTime(time) ? Date.now() : time.now()).slice(0, 10);
  if (day !== undefined) return { from: day, to: day, zone };
  if (to !== undefined && from === undefined)
    throw new ProtocolError('USAGE', '--to also needs the first day: give --from');
  if (from !== undefined) return { from, to: to ?? today, zone };
  return { ...monthOf(month ?? today.slice(0, 7)), zone };
}
