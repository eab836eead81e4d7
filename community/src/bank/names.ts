// Finds the names of members and of their accounts' holders in what a bank reports.
import { toSepaText, transliterate } from '../../../formats/src/bank/sepaText.js';
import type { Register } from '../register/database.js';

/** In capitals, and spelt as banks spell them. */
export const splitWords = (text: string): string[] =>
  (toSepaText(transliterate(text)) || text).toUpperCase().match(/[\p{L}\p{N}]+(?:-\d+)*/gu) ?? [];

interface Name {
  readonly member: number;
  readonly words: readonly string[];
}

function indexNames(register: Register): Map<string | undefined, Name[]> {
  const sql =
    'SELECT id AS member, name FROM members UNION SELECT member, name FROM mandate_holders';
  const rows = register.all<{ member: number; name: string }>(sql);
  const names = rows.map(({ member, name }) => ({ member, words: splitWords(name) }));
  return Map.groupBy(names, ({ words }) => words.at(-1));
}

const isPartOf = (short: Name, long: Name): boolean =>
  short.words.length < long.words.length && short.words.every((word) => long.words.includes(word));

/** Returns a search for the members whose name's words are all in a text, in any order. */
export function createNameSearch(register: Register): (text: string) => number[] {
  let byLastWord: ReturnType<typeof indexNames> | undefined;
  return (text) => {
    byLastWord ??= indexNames(register);
    const said = new Set(splitWords(text));
    const found = [...said]
      .flatMap((word) => byLastWord?.get(word) ?? [])
      .filter(({ words }) => words.every((word) => said.has(word)));
    const whole = found.filter((name) => !found.some((other) => isPartOf(name, other)));
    return whole.map(({ member }) => member);
  };
}
