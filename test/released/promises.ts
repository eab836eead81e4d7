// What the reference pages promise to a program that was written against them, as facts: a name,
// its value, and how the value may change. Compared between two releases (interfaces.md "what
// stands here stays").
import { type Row, type Section, sectionsOf } from './pages.js';

/**
 * same: not at all. grows: a list that may get more entries. begins: more only after those that
 * are there, which keep their places. widens: a range A..B that may become larger.
 */
type Change = 'same' | 'grows' | 'begins' | 'widens';

export interface Fact {
  readonly value: string;
  readonly may: Change;
}
export type Facts = Map<string, Fact>;

const listOf = (value: string): readonly string[] => (value === '' ? [] : value.split(', '));

function isWider(old: string, now: string): boolean {
  const [least = '', most = ''] = old.split('..');
  const [from = '', to = ''] = now.split('..');
  const reachesDown = from === '' || (least !== '' && BigInt(from) <= BigInt(least));
  return reachesDown && (to === '' || (most !== '' && BigInt(to) >= BigInt(most)));
}

/** ASCII, as released, keeps its bytes; other letters stand on chains of a later format alone. */
const ANY_LETTERS = ', any letters';

/** A required argument may become optional, because every old call still gives it. */
const isKept = (old: string, now: string | undefined): boolean =>
  now === old || now === old.replace(/^one(?! or none)/, 'one or none');

function keeps({ value, may }: Fact, now: string): boolean {
  if (value === now || `${value}${ANY_LETTERS}` === now) return true;
  const [old, present] = [listOf(value), listOf(now)];
  if (may === 'grows') return old.every((one) => present.includes(one));
  if (may === 'begins') return old.every((one, i) => isKept(one, present[i]));
  const isRange = /^-?\d*\.\.-?\d*$/;
  return may === 'widens' && isRange.test(value) && isRange.test(now) && isWider(value, now);
}

/**
 * What `now` no longer holds of `old`, by name. A name that begins with "asks for" is a demand on
 * the program: there may be fewer, and new ones only of what is new itself.
 */
export function broken(old: Facts, now: Facts): readonly string[] {
  const gone = [...old].flatMap(([name, fact]) => {
    if (name.startsWith(DEMAND)) return [];
    const found = now.get(name);
    if (found === undefined) return [`${name}: gone`];
    return keeps(fact, found.value) ? [] : [`${name}: ${fact.value} became ${found.value}`];
  });
  const demanded = [...now].flatMap(([name, { value: of }]) =>
    name.startsWith(DEMAND) && !old.has(name) && old.has(of) ? [`${name}: new`] : [],
  );
  return [...gone, ...demanded];
}
const DEMAND = 'asks for';

class Reader {
  readonly facts: Facts = new Map();

  add(name: string, value = '', may: Change = 'same'): void {
    this.facts.set(name, { value, may });
  }

  /** `of`: what has to be used to meet the demand. */
  demand(name: string, of: string): void {
    this.add(`${DEMAND} ${name}`, of);
  }
}

type Read = (out: Reader, sections: readonly Section[]) => void;

/** Options in the help of a command; what follows a name on the next lines is its description. */
const OPTION = /^ {2}(?:-\w, )?(--[\w-]+)(?: ([<[][^ ]+[>\]]))?/;

/** The section that describes the options which the help of a command only names. */
const SHARED_SECTION = 'Shared options';

const splitHelpLines = (text: string): readonly string[] =>
  text.replaceAll(/\n {10,}/g, ' ').split('\n');

/** Returns a command's help lines, with each shared option that it names replaced by its entry. */
function expandSharedOptions(text: string, sharedText: string): readonly string[] {
  const [list = '', names = ''] = /^Shared options.*:\n((?: {2}.*\n)+)/m.exec(text) ?? [];
  const taken = names.trim().split(/,\s+/);
  const shared = splitHelpLines(sharedText).filter((line) =>
    taken.includes(OPTION.exec(line)?.[1] ?? 'no option'),
  );
  return [...splitHelpLines(text.replace(list, '')), ...shared];
}

const commands: Read = (out, sections) => {
  const sharedText = sections.find(({ title }) => title === SHARED_SECTION)?.text ?? '';
  for (const { title, text } of sections.slice(1)) {
    if (title === SHARED_SECTION) continue;
    out.add(title);
    const usage = /^Usage: .*$/m.exec(text)?.[0] ?? '';
    const places = usage.match(/[<[][^ ]+[>\]]/g)?.filter((word) => word !== '[options]') ?? [];
    out.add(`${title}: arguments`, places.map(formOfPlace).join(', '), 'begins');
    for (const place of places.filter((word) => word.startsWith('<')))
      out.demand(`an argument ${place} of ${title}`, title);
    for (const line of expandSharedOptions(text, sharedText)) {
      const [, name, value = ''] = OPTION.exec(line) ?? [];
      if (name === undefined) continue;
      out.add(`${title} ${name}`, value.slice(0, 1));
      const usual = /\(default: (.*?)\)/.exec(line)?.[1];
      if (usual !== undefined) out.add(`${title} ${name}: default`, usual);
    }
  }
};
/** Names of arguments are for people; that one may be left out, or given many times, is not. */
const formOfPlace = (word: string): string =>
  (word.startsWith('<') ? 'one' : 'one or none') + (word.includes('...') ? ' and more' : '');

/** Names in the words about a result, up to the next sentence: what stands alone between marks. */
function fieldsOf(text: string): readonly string[] {
  const all = /Result: ([\s\S]*?)\.?\n*$/.exec(text)?.[1] ?? '';
  const [words = ''] = all.split(/\. (?=[A-Z])/);
  const bare = words.replaceAll(/"[^"]*"/g, '').replaceAll(/\([^()[\]{}]*\)/g, '');
  const alone = bare.split(/[,;:{}[\]()]|\. | and /).map((part) => part.trim());
  return [...new Set(alone.filter((part) => /^[a-z][a-z\d]*$/i.test(part) && part !== 'null'))];
}

/** Of words, as "sell, buy"; more may be taken later. */
const isChoice = (form: string): boolean => /^(list of )?[\w-]+(, [\w-]+)+$/.test(form);

const methods: Read = (out, sections) => {
  for (const { title, text, rows } of sections.slice(1)) {
    out.add(title, /Scope: `(\w+)`/.exec(text)?.[1]);
    for (const { param, form, needed } of rows) {
      if (param === undefined) continue;
      out.add(`${title}(${param})`, form, isChoice(form ?? '') ? 'grows' : 'same');
      if (needed === 'yes') out.demand(`${title}(${param})`, title);
    }
    for (const field of fieldsOf(text)) out.add(`${title}: result ${field}`);
  }
};

/** Only the stable methods have tables of parameters and results. */
const consoleMethods: Read = (out, subjects) => {
  const sections = subjects.flatMap(({ text }) => sectionsOf(text.replaceAll('\n### ', '\n## ')));
  for (const { title, text, rows } of sections) {
    const [, scope, returns] = /Scope: (.*)\. Returns: (.*)\./.exec(text) ?? [];
    if (returns === undefined) continue;
    out.add(title, scope);
    out.add(`${title}: result`, returns);
    for (const { param, result, form = '', needed, always } of rows) {
      const name = param === undefined ? `${title}: result ${result}` : `${title}(${param})`;
      const [kind, choices] = /^(list of |strings by |)(.*)$/.exec(form)?.slice(1) ?? [];
      out.add(name, choices, 'grows');
      if (kind !== '') out.add(`${name}: form`, kind);
      if (always === 'yes') out.add(`${name}: always present`);
      const parent = /^(.*?)(\[\])?\.\w+$/.exec(param ?? '')?.[1];
      if (needed === 'yes') out.demand(name, parent === undefined ? title : `${title}(${parent})`);
    }
  }
};

const errors: Read = (out, sections) => {
  for (const row of sections.flatMap(({ rows }) => rows))
    out.add(`code ${row.code}`, row['who can mend it']);
};

const options: Read = (out, sections) => {
  for (const { option = '', default: usual } of sections.flatMap(({ rows }) => rows)) {
    const isNeeded = usual === 'needed';
    out.add(`option ${option}`, isNeeded ? '' : usual);
    // The file as a whole, or the table that it stands in.
    const table = /^(.*)\[\]\./.exec(option)?.[1];
    if (isNeeded) out.demand(`option ${option}`, `option ${table ?? 'name'}`);
  }
};

const metrics: Read = (out, sections) => {
  for (const { metric, type, labels } of sections.flatMap(({ rows }) => rows)) {
    out.add(`metric ${metric}`, type);
    out.add(`metric ${metric}: labels`, labels, 'grows');
  }
};

/** Fields of canonical bytes: their order is part of them. Words of a choice may become more. */
function fields(out: Reader, name: string, rows: readonly Row[]): void {
  // Each nested record is a list of its own in the bytes, and may grow at its end.
  const paths = rows.map(({ field = '' }) => field);
  const findRecord = (path: string): string => path.replace(/\.?[^.]*$/, '');
  for (const record of new Set(['', ...paths.map(findRecord)])) {
    const own = paths.filter((path) => findRecord(path) === record);
    out.add(`${name}: fields${record && ` of ${record}`}`, own.join(', '), 'begins');
  }
  for (const { field, type = '' } of rows) {
    const isChoice = type.includes('one of ');
    out.add(`${name}.${field}`, type, isChoice ? 'grows' : 'same');
  }
}

const transactions: Read = (out, sections) => {
  out.add('roles', /Roles: (.*)\./.exec(sections[0]?.text ?? '')?.[1], 'begins');
  for (const { title, rows } of sections.slice(1)) fields(out, `transaction ${title}`, rows);
};

const state: Read = (out, sections) => {
  for (const { title, rows } of sections.slice(1)) fields(out, `state ${title}`, rows);
};

const lines: Read = (out, sections) => {
  for (const row of sections.flatMap(({ rows }) => rows))
    out.add(`line ${row.kind} ${row.name}`, row.fields, 'begins');
};

/** "call: 1; uniform: 2", or one value for all. */
function byMechanism(text: string, mechanisms: readonly string[]): readonly [string, string][] {
  const parts = text.split('; ').map((part) => part.split(': '));
  if (parts[0]?.length === 2)
    return parts.map(([mechanism = '', value = '']) => [mechanism, value]);
  return mechanisms.map((mechanism) => [mechanism, text]);
}

/** What depends on the format of the genesis file: a table with a column for each. */
interface Formats {
  readonly names: readonly string[];
  readonly rows: readonly Row[];
}

function formatsOf(rows: readonly Row[]): Formats {
  const differing = rows.filter((row) => 'format 1' in row);
  const names = Object.keys(differing[0] ?? {}).filter((title) => title.startsWith('format '));
  return { names: names.length === 0 ? ['format 1'] : names, rows: differing };
}

const parameters: Read = (out, sections) => {
  const rows = sections.flatMap((section) => section.rows);
  const mechanisms = rows.flatMap((row) => (PERIOD in row ? [row.mechanism ?? ''] : []));
  const formats = formatsOf(rows);
  for (const row of rows) {
    if (row.least !== undefined) {
      out.add(`parameter ${row.parameter}: range`, `${row.least}..${row.most}`, 'widens');
      defaults(out, `parameter ${row.parameter}`, { row, formats, mechanisms: [] });
    } else if (row.offset !== undefined)
      out.add(`offset ${row.offset} of ${row.mechanism}`, row.default);
    else if (row['in files'] !== undefined) marketParameter(out, row, { formats, mechanisms });
    else if (PERIOD in row) out.add(`mechanism ${row.mechanism}`, row[PERIOD]);
  }
};
const PERIOD = 'period, chain ms';

interface Around {
  readonly formats: Formats;
  readonly mechanisms: readonly string[];
}

function marketParameter(out: Reader, row: Row, { formats, mechanisms: all }: Around): void {
  const name = `${row['part of']} ${row['in files']}`;
  out.add(name, row['in the state']);
  out.add(`${name}: unit`, row.unit);
  const isRange = (row.range ?? '').includes('..');
  out.add(`${name}: range`, row.range, isRange ? 'widens' : 'grows');
  const mechanisms = row.mechanisms === 'all' ? all : listOf(row.mechanisms ?? '');
  defaults(out, name, { row, formats, mechanisms });
}

/** A file of a released format makes the same chain for good. */
function defaults(
  out: Reader,
  name: string,
  { row, formats, mechanisms }: Around & { readonly row: Row },
): void {
  const own = row.parameter ?? row['in files'];
  const differing = formats.rows.find(({ parameter }) => parameter === own);
  for (const format of formats.names) {
    const usual = differing?.[format] ?? row.default ?? '';
    if (mechanisms.length === 0) out.add(`${name} by ${format}`, usual);
    for (const [mechanism, value] of byMechanism(usual, mechanisms))
      out.add(`${name} of ${mechanism} by ${format}`, value);
  }
}

const READERS: Readonly<Record<string, Read>> = {
  'cli.md': commands,
  'rpc.md': methods,
  'console.md': consoleMethods,
  'errors.md': errors,
  'options.md': options,
  'metrics.md': metrics,
  'transactions.md': transactions,
  'state.md': state,
  'lines.md': lines,
  'parameters.md': parameters,
};

/** Pages with promises; the others (limits, misprints) tell. */
export const PAGES = Object.keys(READERS);

export function factsOf(page: string, text: string): Facts {
  const out = new Reader();
  READERS[page]?.(out, sectionsOf(text));
  return out.facts;
}
