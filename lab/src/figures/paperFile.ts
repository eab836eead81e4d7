// The inputs and printed values of the papers, as the package ships them, or a file in their place.
import { parseJson } from '../../../core/src/jsonText.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_MARKET_FILE_BYTES } from '../../../core/src/limits.js';
import { decodeText } from '../../../formats/src/files/text.js';
import { readBytes } from '../../../formats/src/files/read.js';

/** Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT. */
export function objectIn(file: string): Readonly<Record<string, unknown>> {
  const json = parseJson(decodeText(readBytes(file, MAX_MARKET_FILE_BYTES), file).text, file);
  if (typeof json === 'object' && json !== null && !Array.isArray(json)) return { ...json };
  throw new ProtocolError('FILE_FORMAT', `${file}: expected one JSON object`, { file });
}

/** A document of `busbar market` with other parameters; those that are undefined stay. */
export function withParams(file: string, params: Readonly<Record<string, unknown>>) {
  const document = objectIn(file);
  const given = Object.entries(params).filter(([, value]) => value !== undefined);
  return { ...document, params: { ...(document.params as object), ...Object.fromEntries(given) } };
}
