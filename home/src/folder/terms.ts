// terms.json: on which terms the home trades, in the words and numbers of its owner. Without the
// file it trades whenever that is better than the grid.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { readJsonIfThere, writeJsonDurably } from './durable.js';
import { homePaths } from './paths.js';

/** In the currency of the community, per kWh; null: whatever is better than the grid. */
const limit = z
  .string()
  .regex(/^(0|[1-9][0-9]{0,8})(\.[0-9]{1,6})?$/, 'expected a price per kWh, such as 0.15')
  .nullable()
  .default(null);

export const termsForm = z.strictObject({
  sellFrom: limit,
  buyUpTo: limit,
  /** Buys from green sellers or from the grid. */
  onlyGreen: z.boolean().default(false),
  /** Buys from green sellers first. Absent until set, so that earlier releases read the file. */
  preferGreen: z.boolean().optional(),
  /** Does not trade over ties. Absent until set, for the same reason. */
  onlyLocal: z.boolean().optional(),
  paused: z.boolean().default(false),
  /** Money that trading leaves on the account. */
  reserve: z
    .string()
    .regex(/^(0|[1-9][0-9]{0,8})(\.[0-9]{1,9})?$/, 'expected an amount, such as 5')
    .default('0'),
});

export type WrittenTerms = z.output<typeof termsForm>;

/** Throws FILE_FORMAT. */
export const readTerms = (dir: string): WrittenTerms => readTermsFile(homePaths(dir).terms);

/** Throws FILE_FORMAT. */
export function readTermsFile(path: string): WrittenTerms {
  const parsed = termsForm.safeParse(readJsonIfThere(path) ?? {});
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const field = issue?.path.join('.') ?? '';
  throw new ProtocolError(
    'FILE_FORMAT',
    `${path}: ${field}: ${issue?.message ?? 'invalid trading preferences'}`,
    {
      path,
      field,
    },
  );
}

/** Changes some and keeps the rest. Throws AMOUNT_GRAMMAR, FILE_FORMAT, STORE_WRITE. */
export function changeTerms(dir: string, changes: Partial<WrittenTerms>): WrittenTerms {
  const parsed = termsForm.safeParse({ ...readTerms(dir), ...changes });
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const field = String(issue?.path[0] ?? 'terms');
    throw new ProtocolError('AMOUNT_GRAMMAR', `${field}: ${issue?.message ?? 'invalid'}`, {
      field,
    });
  }
  writeJsonDurably(homePaths(dir).terms, parsed.data);
  return parsed.data;
}
