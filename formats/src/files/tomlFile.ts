// A TOML file that people write, however their editor saved it, held to its form.
import { parse, TomlError } from 'smol-toml';
import type { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeText } from './text.js';
import { readBytes } from './read.js';

/** Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT with the place. */
export function readToml<Form extends z.ZodType>(
  file: string,
  form: Form,
  maxBytes: number,
): z.output<Form> {
  const refuse = (why: string): never => {
    throw new ProtocolError('FILE_FORMAT', `${file}: ${why}`, { file });
  };
  let table: unknown;
  try {
    table = parse(decodeText(readBytes(file, maxBytes), file).text);
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    refuse(`line ${error.line}: ${error.message.split('\n')[0]}`);
  }
  const found = form.safeParse(table);
  if (found.success) return found.data;
  const [issue] = found.error.issues;
  const place = issue?.path.map((at) => (typeof at === 'number' ? `number ${at + 1}` : String(at)));
  return refuse([place?.join(' '), issue?.message].filter(Boolean).join(': '));
}
