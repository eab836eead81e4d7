// Decides what each column of a member list holds, and remembers what the operator confirmed.
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { findMemberProfile, type MemberProfile } from '../../../formats/src/members/profile.js';
import { compilePatterns, normaliseTitle } from '../../../formats/src/table/titles.js';
import { defineMeta, type Register } from '../register/database.js';
import { MAX_SAVED_MAPPINGS } from '../register/limits.js';
import { FIELDS, type Field, findField } from '../register/memberFields.js';

export interface ListColumn<Own extends string = never> {
  readonly index: number;
  /** Unique: the second column called Street is `Street (2)`. */
  readonly title: string;
  /** Names a column without a title in the reader's language. */
  readonly label?: Explanation;
  /** Null where the column is left out. */
  readonly field: Field | Own | null;
  /** Whether the operator or a profile decided. */
  readonly isDecided: boolean;
}

/** It holds titles only as hashes, because the first row of a list without titles is a person. */
const savedMappingSchema = z.object({
  header: z.string(),
  fields: z.record(z.string(), z.enum(FIELDS).nullable()),
});
export type SavedMapping = Readonly<z.infer<typeof savedMappingSchema>>;

export interface ColumnRules<Own extends string = never> {
  /** By title in lower case; null leaves a column out. */
  readonly chosen?: ReadonlyMap<string, Field | null>;
  readonly saved?: readonly SavedMapping[] | undefined;
  /** The titles that mean something of their own to the caller. */
  readonly findOwnField?: (title: string) => Field | Own | undefined;
}

export interface Mapping<Own extends string = never> {
  readonly columns: readonly ListColumn<Own>[];
  readonly profile: MemberProfile | undefined;
  /** Identifies lists with these titles, in any order. */
  readonly header: string;
  readonly isRemembered: boolean;
}

const hashText = (text: string): string =>
  createHash('sha256').update(text.toLowerCase()).digest('hex').slice(0, 16);

export const nameColumn = (column: Pick<ListColumn, 'title' | 'label'>): string | Explanation =>
  column.label ?? column.title;

function nameColumns(cells: readonly string[]): Pick<ListColumn, 'index' | 'title' | 'label'>[] {
  const counts = new Map<string, number>();
  return cells.map((cell, index) => {
    const label = explain('errors.members.untitledColumn', { number: index + 1 });
    if (cell === '') return { index, title: formatEnglish(label), label };
    const count = (counts.get(cell.toLowerCase()) ?? 0) + 1;
    counts.set(cell.toLowerCase(), count);
    return { index, title: count === 1 ? cell : `${cell} (${count})` };
  });
}

/** A field for a column; null leaves the column out, and undefined decides nothing. */
type Claim<Own> = readonly [index: number, field: Field | Own | null | undefined];

function listProfileClaims(cells: readonly string[], profile: MemberProfile): Claim<never>[] {
  const names = cells.map(normaliseTitle);
  const isUnused = compilePatterns(profile.unused);
  const taken = FIELDS.flatMap((field) =>
    [profile.columns[field] ?? []]
      .flat()
      .map((pattern): Claim<never> => [names.findIndex(compilePatterns(pattern)), field]),
  );
  return [
    ...taken,
    ...names.map((name, i): Claim<never> => [i, isUnused(name) ? null : undefined]),
  ];
}

function listCommonClaims(cells: readonly string[]): Claim<never>[] {
  const found = cells.map(findField);
  // A meter's serial number often stands beside the metering point, which the DSO's files name.
  const hasPoint = cells.some((cell, i) => /point$/i.test(found[i] ?? '') && !isSerialTitle(cell));
  return cells.map((cell, i) => [i, hasPoint && isSerialTitle(cell) ? undefined : found[i]]);
}

export const isSerialTitle = (title: string): boolean =>
  /^(z(ä|ae)hler|meter(?!ing)|compteur|电表)/i.test(title);

/** The operator's choice comes first, then a saved mapping, a profile and the common titles. */
export function mapColumns<Own extends string = never>(
  cells: readonly string[],
  { chosen, saved, findOwnField }: ColumnRules<Own>,
): Mapping<Own> {
  const named = nameColumns(cells);
  const header = hashText(cells.filter(Boolean).map(normaliseTitle).sort().join('\n'));
  const remembered = saved?.find((mapping) => mapping.header === header);
  const profile = findMemberProfile(cells);
  const fields = new Map<number, Field | Own | null>();
  const taken = new Set<Field | Own | null>();
  const grant = (claims: readonly Claim<Own>[]): void => {
    for (const [index, field] of claims) {
      if (index < 0 || field === undefined || fields.has(index) || taken.has(field)) continue;
      fields.set(index, field);
      if (field !== null) taken.add(field);
    }
  };
  grant(named.map(({ index, title }) => [index, chosen?.get(title.toLowerCase())]));
  grant(cells.map((cell, i) => [i, chosen?.get(cell.toLowerCase()) === null ? null : undefined]));
  if (remembered !== undefined)
    grant(named.map(({ index, title }) => [index, remembered.fields[hashText(title)]]));
  if (profile !== undefined) grant(listProfileClaims(cells, profile));
  const decided = new Set(fields.keys());
  grant(cells.map((cell, i) => [i, findOwnField?.(cell)]));
  grant(listCommonClaims(cells));
  const columns = named.map((column) => ({
    field: fields.get(column.index) ?? null,
    isDecided: decided.has(column.index),
    ...column,
  }));
  return { columns, profile, header, isRemembered: remembered !== undefined };
}

const META = defineMeta('memberColumns', z.array(savedMappingSchema));

export const listSavedMappings = (register: Register): SavedMapping[] =>
  register.readMeta(META) ?? [];

/** Replaces the mapping of lists with the same titles. Inside a transaction. */
export function saveMapping(
  register: Register,
  { header, columns }: Pick<Mapping, 'header' | 'columns'>,
): void {
  const fields = Object.fromEntries(columns.map(({ title, field }) => [hashText(title), field]));
  const others = listSavedMappings(register).filter((mapping) => mapping.header !== header);
  register.writeMeta(META, [{ header, fields }, ...others].slice(0, MAX_SAVED_MAPPINGS));
}
