// What a person reads. Words may come from others (names, answers of servers): they stay text, on
// one line, wherever they end up.
import { ALERTS, type AlertName } from './owner.js';

export interface Message {
  /** Name of the home. */
  readonly home: string;
  readonly account: string;
  /** `test`: sent by hand, to see whether it arrives. */
  readonly about: AlertName | 'test';
  readonly isOn: boolean;
  readonly text: string;
  /** Conditions that stand, this one included. */
  readonly standing: readonly AlertName[];
}

const MAX_TEXT = 500;

/** Without line ends and other control characters, nor those that turn the direction of text. */
export const oneLine = (text: string): string =>
  text
    .replace(/[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu, ' ')
    .trim()
    .slice(0, MAX_TEXT);

export function subjectOf({ home, about, isOn }: Message): string {
  const title = about === 'test' ? 'Test alert' : ALERTS[about].title;
  return oneLine(`Busbar ${oneLine(home)}: ${isOn ? '' : 'resolved: '}${title}`);
}

/** For ways that have no subject: the same, and what was noted. */
export function lineOf(message: Message): string {
  const text = oneLine(message.text);
  return `${subjectOf(message)}${text === '' ? '' : `. ${text}`}`;
}
