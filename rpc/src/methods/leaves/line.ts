// A line of a receipt as people read it: accounts printed, fields by their names.
import { present } from '../../../../core/src/assert.js';
import { type AccountId, printAccount } from '../../../../core/src/ids.js';
import { type LineValue, readLine } from '../../../../core/src/line.js';
import type { LineView } from './schemas.js';

/** Fields of lines and bodies that hold an account. */
const ACCOUNT_FIELDS = new Set([
  'account',
  'participant',
  'to',
  'counterparty',
  'seller',
  'buyer',
  'meter',
  'validator',
  'centre',
  'creditOf',
]);

export const shownField = <T>(name: string, value: T): T | string => {
  if ((name === 'partners' || name === 'accounts' || name === 'meters') && Array.isArray(value))
    return value.map(printAccount) as T;
  if (!ACCOUNT_FIELDS.has(name) || !(value instanceof Uint8Array)) return value;
  return value.length === 0 ? '' : printAccount(value as Uint8Array as AccountId);
};

/** A line of a stored receipt. */
export function showLine(bytes: Uint8Array): LineView {
  const line = present(readLine(bytes), 'a stored line is of a known kind');
  const fields: Record<string, LineValue> = {};
  for (const [name, value] of Object.entries(line.fields)) fields[name] = shownField(name, value);
  return { ...line, account: printAccount(line.account), fields };
}
