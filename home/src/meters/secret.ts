// Tokens and passwords of devices stand in files of their own: home.json holds no secret.
import { resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { readIfThere } from '../folder/durable.js';

/** The first line of the file. Throws NOT_FOUND, FILE_FORMAT. */
export function secretIn(dir: string, file: string): string {
  const path = resolve(dir, file);
  const text = readIfThere(path);
  if (text !== undefined) return text.split(/\r?\n/)[0] ?? '';
  throw new ProtocolError(
    'NOT_FOUND',
    `${path} is missing: write the meter's secret into this file`,
  );
}
