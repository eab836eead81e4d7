// Says where in a file a refusal or a note applies.
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

export type FilePlace =
  { readonly file: string } | { readonly file: string; readonly line: number };

export const explainInFile = (place: FilePlace, why: Explanation): Explanation =>
  'line' in place
    ? explain('errors.files.atLine', { file: place.file, line: place.line, why })
    : explain('errors.files.inFile', { file: place.file, why });

/** The place is also the error's data. */
export const createFileError = (
  place: FilePlace,
  why: Explanation,
  code: ErrorCode = 'FILE_FORMAT',
): ExplainedError => new ExplainedError(code, explainInFile(place, why), place);

/** Returns a FILE_FORMAT error in place of throwing it. */
export function attempt<T>(read: () => T): T | ProtocolError {
  try {
    return read();
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'FILE_FORMAT') return error;
    throw error;
  }
}

/** An explanation and all that are nested in it. */
export const listCauses = (explanation: Explanation): Explanation[] => [
  explanation,
  ...Object.values(explanation.values).flatMap((value) =>
    typeof value === 'object' ? [value].flat().flatMap(listCauses) : [],
  ),
];

/** The cause alone, for a page that shows the file's name beside it. */
export function omitFileName(explanation: Explanation): Explanation {
  const { reason, values } = explanation;
  if (reason === 'errors.files.inFile') return values.why as Explanation;
  return reason === 'errors.files.atLine'
    ? { reason: 'errors.members.inLine', values: { line: values.line ?? 0, why: values.why ?? '' } }
    : explanation;
}
