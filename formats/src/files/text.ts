// The text of a file that another program wrote: UTF-8, UTF-16 with or without its mark, or a code
// page. A file that is no text is refused with what to do.
import { isUtf8 } from 'node:buffer';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { chooseCodePage, decodeCodePage, type EncodingHint, sampleWords } from './codePage.js';
import { createFileError } from './fileError.js';

export interface FileText {
  readonly text: string;
  /** What was guessed about the bytes, for people; undefined: nothing. */
  readonly note?: Explanation;
}

const NOT_TEXT: readonly (readonly [Explanation, readonly number[]])[] = [
  [explain('errors.files.isArchive'), [0x50, 0x4b, 0x03, 0x04]],
  [explain('errors.files.isOldExcel'), [0xd0, 0xcf, 0x11, 0xe0]],
  [explain('errors.files.isCompressed'), [0x1f, 0x8b]],
  [explain('errors.files.isPdf'), [0x25, 0x50, 0x44, 0x46]],
];

const starts = (bytes: Uint8Array, mark: readonly number[]): boolean =>
  mark.every((byte, i) => bytes[i] === byte);

/** With one kind of line ends, as an editor shows them. Throws FILE_FORMAT for what is no text. */
export function decodeText(bytes: Uint8Array, file: string, hint: EncodingHint = {}): FileText {
  const decoded = decode(bytes, file, hint);
  const { text } = decoded;
  return text.includes('\r') ? { ...decoded, text: text.replace(/\r\n?/g, '\n') } : decoded;
}

function decode(bytes: Uint8Array, file: string, hint: EncodingHint): FileText {
  const found = NOT_TEXT.find(([, mark]) => starts(bytes, mark));
  if (found !== undefined) throw createFileError({ file }, found[0]);
  const wide = utf16Of(bytes);
  if (wide !== undefined) return { text: new TextDecoder(wide).decode(bytes) };
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes) };
  } catch {
    const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    const words = sampleWords(buffer);
    if (isMostlyUtf8(words)) refuseBrokenCharacter(buffer, file);
    const page = chooseCodePage(buffer, words, hint);
    const text = decodeCodePage(buffer, page);
    return { text, note: explain('errors.files.readAsCodePage', { page }) };
  }
}

/** UTF-8 with a broken character in it is no other code page: its other names would be misread. */
function isMostlyUtf8(words: Buffer): boolean {
  const text = words.toString();
  return (text.match(/[\u0080-\ufffc]/g)?.length ?? 0) > (text.match(/\ufffd/g)?.length ?? 0);
}

function refuseBrokenCharacter(bytes: Buffer, file: string): never {
  const text = bytes.toString();
  const line = text.slice(0, text.indexOf('\ufffd')).split('\n').length;
  throw createFileError({ file, line }, explain('errors.files.brokenCharacter'));
}

/** By its mark, or by the zero that every second byte of plain letters then is. */
function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (starts(bytes, [0xff, 0xfe])) return 'utf-16le';
  if (starts(bytes, [0xfe, 0xff])) return 'utf-16be';
  if (bytes.length < 4) return undefined;
  if (bytes[0] !== 0 && bytes[1] === 0 && bytes[3] === 0) return 'utf-16le';
  return bytes[0] === 0 && bytes[1] !== 0 && bytes[2] === 0 ? 'utf-16be' : undefined;
}

/**
 * For a file in a code page: the texts that release 0.7.0 may have taken it for, as UTF-8.
 * That release garbled some names, and the sources that it stored must still pass the audit.
 */
export function recodeAsReleased(bytes: Uint8Array): Uint8Array[] {
  const isText = !NOT_TEXT.some(([, mark]) => starts(bytes, mark));
  if (!isText || utf16Of(bytes) !== undefined || isUtf8(bytes)) return [];
  const buffer = Buffer.from(bytes);
  const latin1 = buffer.toString('latin1');
  const hasPairsOnly = !/[\x80-\xff]/.test(latin1.replace(/[\x80-\xff]{2}/g, ''));
  if (hasPairsOnly) return [Buffer.from(new TextDecoder('gb18030').decode(bytes))];
  // Some versions of Node.js decode Windows-1252 as Latin-1, and the import may have run on one.
  const texts = new Set([decodeCodePage(buffer, 'windows-1252'), latin1]);
  return [...texts].map((text) => Buffer.from(text));
}
