// What the modules that tools/messages generates from the catalogues have in common.
import type { Language } from '../generated/languages.js';

/** A top-level table of the catalogues, which is loaded as a whole and in one language. */
export type Part<Messages> = Readonly<
  Record<Language, () => Promise<{ readonly messages: Messages }>>
>;

type Values = Readonly<Record<string, unknown>>;
type Compiled = ((values?: Values) => string) | { readonly [key: string]: Compiled };

/** Compiled messages join their pieces with `+`, which would add two adjacent numbers. */
const convertToText = (values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));

/** A message without arguments becomes a string; `$english` holds one that is not translated. */
export function unwrapMessages(compiled: Compiled): unknown {
  if (typeof compiled === 'function')
    return compiled.length === 0 ? compiled() : (values: Values) => compiled(convertToText(values));
  if (compiled.$english !== undefined) return unwrapMessages(compiled.$english);
  return Object.fromEntries(
    Object.entries(compiled).map(([key, inner]) => [key, unwrapMessages(inner)]),
  );
}
