// Puts errors into words. This module holds no text: a page loads that of its language, and
// Node.js code imports the English of generated/en/errors.ts.
import type { Messages, Values } from '../generated/errors.js';

export type ErrorMessages = Messages;
/** The full key of a message, such as `errors.table.noHeader`. */
export type ErrorKey = keyof Values;
/** The arguments of a message, or undefined if it takes none. */
export type ErrorValues<Key extends ErrorKey> = Values[Key];

/** Returns undefined for a key that this version lacks, as a stored or received one may be. */
export function formatUncheckedMessage(
  messages: ErrorMessages,
  key: string,
  values: Readonly<Record<string, unknown>> = {},
): string | undefined {
  let found: unknown = { errors: messages };
  for (const name of key.split('.')) {
    if (typeof found !== 'object' || found === null || !Object.hasOwn(found, name))
      return undefined;
    found = (found as Readonly<Record<string, unknown>>)[name];
  }
  if (typeof found === 'function') return found(values);
  return typeof found === 'string' ? found : undefined;
}

export function formatMessage<Key extends ErrorKey>(
  messages: ErrorMessages,
  key: Key,
  ...[values]: ErrorValues<Key> extends undefined ? [] : [ErrorValues<Key>]
): string {
  return formatUncheckedMessage(messages, key, values) ?? key;
}
