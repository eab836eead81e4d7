// Text of people: names of organisations, reasons. ASCII is written as any other text; what has
// other letters is written as its UTF-8 bytes, a form that no ASCII text has, so each text has one
// encoding. Whether a chain takes them, its version says (core/rules).
import { utf8ToBytes } from '../bytes.js';
import { type Field, isAscii, MISFIT, str } from './codec.js';
import type { Wire } from './write.js';

/**
 * Control characters, and those that turn the direction of what stands beside them, or that nobody
 * sees: two names that look alike would be two. By number, since versions of Unicode differ. What
 * joins or chooses the forms of letters stays: languages need it.
 */
const UNSEEN = new RegExp(
  [
    '[\\u0000-\\u001f\\u007f-\\u009f\\u00ad\\u034f\\u061c\\u115f\\u1160\\u180e\\u200b',
    '\\u200e\\u200f\\u2028-\\u202e\\u2060-\\u206f\\u3164\\ufeff\\uffa0\\ufff0-\\ufffb]',
    '|\\udb40[\\udc00-\\udc7f]',
  ].join(''),
);

/** Strict: one byte sequence for each text. Written by hand, since pure rooms have no decoder. */
function fromUtf8(bytes: Uint8Array): string | undefined {
  const escaped = Array.from(bytes, (byte) => `%${byte.toString(16).padStart(2, '0')}`).join('');
  try {
    return decodeURIComponent(escaped);
  } catch {
    return undefined;
  }
}

/** How a text stands in canonical bytes. */
export const textWire = (text: string): Wire => (isAscii(text) ? text : utf8ToBytes(text));

/** Text of at most `maxBytes` bytes of UTF-8, in any letters. */
export function label(maxBytes: number): Field<string> {
  const ascii = str(maxBytes);
  return {
    name: `${ascii.name}, any letters`,
    toWire: (text) => (isAscii(text) ? ascii.toWire(text) : textWire(text)),
    fromWire(wire) {
      if (!(wire instanceof Uint8Array)) return ascii.fromWire(wire);
      const text = wire.length <= maxBytes ? fromUtf8(wire) : undefined;
      return text === undefined || isAscii(text) || UNSEEN.test(text) ? MISFIT : text;
    },
  };
}

/** What a chain takes as text of people. */
export type Letters = 'ascii' | 'all';

/** `ascii`: control characters too, as the first version did. */
export const isTextOf = (letters: Letters, text: string): boolean =>
  letters === 'ascii' ? isAscii(text) : !UNSEEN.test(text);
