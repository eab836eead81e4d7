// Compiles the catalogues into TypeScript modules. Each top-level table of a catalogue is a part,
// which a program loads as a whole and in one language. For each part there are:
//   PART.ts            its types, and functions that load it in one language
//   LANGUAGE/PART.ts   its messages in that language
//   all/PART.ts        its messages in all languages, for code that cannot wait for an import
import { createRequire } from 'node:module';
import type MessageFormatClass from '@messageformat/core';
import {
  CatalogueError,
  findArguments,
  listMessages,
  readCatalogue,
  readLanguages,
  type Table,
} from './catalogue.js';

// The library is a CommonJS module whose declarations describe an ES module.
const require = createRequire(import.meta.url);
const MessageFormat: typeof MessageFormatClass.default = require('@messageformat/core');
const compileModule: (
  format: MessageFormatClass.default,
  table: Table,
) => string = require('@messageformat/core/compile-module.js');

/** Holds an untranslated message, which keeps English plural rules; see messages/src/part.ts. */
const FALLBACK = '$english';
const quote = JSON.stringify;

function checkMessages(language: string, catalogue: Table, english: Table): void {
  const originals = listMessages(english);
  const format = new MessageFormat(language);
  for (const [key, message] of listMessages(catalogue)) {
    const fail = (advice: string): never => {
      throw new CatalogueError(`${language}.toml: ${key}: ${advice}`);
    };
    const original = originals.get(key) ?? fail('en.toml has no such key; correct or remove it');
    try {
      format.compile(message);
    } catch (error) {
      fail((error as Error).message);
    }
    const known = findArguments(original);
    for (const name of findArguments(message).keys())
      if (!known.has(name)) fail(`the English message has no argument {${name}}`);
  }
}

function printArguments(message: string): string | undefined {
  const fields = [...findArguments(message)].map(
    ([name, type]) => `readonly ${quote(name)}: ${type}`,
  );
  return fields.length === 0 ? undefined : `{ ${fields.join('; ')} }`;
}

function printType(value: string | Table): string {
  if (typeof value === 'string') {
    const values = printArguments(value);
    return values === undefined ? 'string' : `(values: ${values}) => string`;
  }
  const fields = Object.entries(value).map(
    ([key, inner]) => `readonly ${quote(key)}: ${printType(inner)};\n`,
  );
  return `{\n${fields.join('')}}`;
}

function fillGaps(english: Table, translated: Table | undefined): Table {
  return Object.fromEntries(
    Object.entries(english).map(([key, original]) => {
      const own = translated?.[key];
      if (typeof original === 'string') return [key, own ?? { [FALLBACK]: original }];
      return [key, fillGaps(original, own as Table | undefined)];
    }),
  );
}

function printMessages(part: string, language: string, table: Table): string {
  const format = new MessageFormat([language, 'en'], {
    localeCodeFromKey: (key) => (key === FALLBACK ? 'en' : null),
  });
  return `// @ts-nocheck
import { unwrapMessages } from '../../src/part.js';
import type { Messages } from '../${part}.js';
${compileModule(format, table).replace(/^export default /m, 'const compiled = ')};
export const messages: Messages = /* @__PURE__ */ unwrapMessages(compiled);
`;
}

function printPart(part: string, languages: readonly string[], english: Table): string {
  const values = [...listMessages(english, `${part}.`)].map(
    ([key, message]) => `${quote(key)}: ${printArguments(message) ?? 'undefined'};\n`,
  );
  const loaders = languages.map(
    (language) => `${quote(language)}: () => import('./${language}/${part}.js'),\n`,
  );
  return `import type { Part } from '../src/part.js';
export interface Messages ${printType(english)}
export interface Values {\n${values.join('')}}
export const ${part}Part: Part<Messages> = {\n${loaders.join('')}};
`;
}

function printAllLanguages(part: string, languages: readonly string[]): string {
  const imports = languages.map(
    (language, index) => `import { messages as m${index} } from '../${language}/${part}.js';\n`,
  );
  const fields = languages.map((language, index) => `${quote(language)}: m${index}`);
  return `import type { Language } from '../languages.js';
import type { Messages } from '../${part}.js';
${imports.join('')}
export const ${part}Messages: Readonly<Record<Language, Messages>> = { ${fields.join(', ')} };
`;
}

function printLanguages(catalogues: ReadonlyMap<string, Table>): string {
  const names = [...catalogues].map(([language, catalogue]) => [
    language,
    listMessages(catalogue).get('language.name') ?? language,
  ]);
  return `export const LANGUAGES = ${quote([...catalogues.keys()])} as const;
export type Language = (typeof LANGUAGES)[number];
export const LANGUAGE_NAMES: Readonly<Record<Language, string>> =
  ${quote(Object.fromEntries(names))};
`;
}

/** Returns the text of each generated file by its path in `generated/`. */
export function compileCatalogues(folder: string): ReadonlyMap<string, string> {
  const languages = readLanguages(folder);
  const english = readCatalogue(folder, 'en');
  const catalogues = new Map(languages.map((one) => [one, readCatalogue(folder, one)]));
  for (const [language, catalogue] of catalogues) checkMessages(language, catalogue, english);
  const files = new Map([['languages.ts', printLanguages(catalogues)]]);
  for (const [part, original] of Object.entries(english as Readonly<Record<string, Table>>)) {
    files.set(`${part}.ts`, printPart(part, languages, original));
    files.set(`all/${part}.ts`, printAllLanguages(part, languages));
    for (const [language, catalogue] of catalogues) {
      const table = fillGaps(original, catalogue[part] as Table | undefined);
      files.set(`${language}/${part}.ts`, printMessages(part, language, table));
    }
  }
  return files;
}
