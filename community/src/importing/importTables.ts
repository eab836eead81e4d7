// The register's tables about imports, and their part in erasure and retention.
import type { Register } from '../register/database.js';
import { addErasedLayouts } from './erasedLayouts.js';
import type { RegisterExtension } from '../register/extension.js';
import { findLastClosedDay } from '../register/memberFacts.js';
import { listMailAddresses, type Member } from '../register/members.js';
import { listMemberPoints, normalisePoint } from '../register/points.js';
import {
  deleteSavedProfile,
  listSavedProfiles,
  listSpreadFormats,
  setSpreading,
} from './savedProfiles.js';
import { DROP_SOURCES, listSources, parseReading } from '../register/sources.js';

// `withdrawn_points` lets erasure and retention find a source that no longer has values.
// `night_generation` holds the points of which a source has brought generation at night.
// `revised_days` holds the version of each closed day that a known source has changed since.
const FIRST_SCHEMA = `
ALTER TABLE sources ADD COLUMN reading TEXT;
ALTER TABLE sources ADD COLUMN withdrawnMs INTEGER;
CREATE TABLE saved_profiles (
  name TEXT PRIMARY KEY, profile TEXT NOT NULL, savedMs INTEGER NOT NULL
) STRICT;
CREATE TABLE spread_formats (name TEXT PRIMARY KEY) STRICT;
CREATE TABLE withdrawn_points (
  source INTEGER NOT NULL, point TEXT NOT NULL, firstDay INTEGER NOT NULL,
  PRIMARY KEY (source, point)
) STRICT;
CREATE TABLE night_generation (
  point TEXT NOT NULL, source INTEGER NOT NULL, PRIMARY KEY (point, source)
) STRICT;
CREATE TABLE revised_days (day INTEGER PRIMARY KEY, run INTEGER NOT NULL) STRICT;
`;

/** Holds members' details from before and after the last list, so that it can be withdrawn. */
export const LAST_LIST_NAME = 'lastMemberList';

/** A shorter part of a name, such as "van", would match titles by chance. */
const MIN_NAME_PART_CHARS = 4;

/** Each Chinese character counts as a word. */
const splitWords = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];

/** Keys of a mapping whose values come from Busbar's own lists, or are numbers. */
const FIXED_KEYS =
  /^(holds|unit|quantity|part|direction|rows|multiplier|stamps|dates|zone|offset)$/;
/** Keys whose values are names, so that one word of a member's name counts. */
const NAME_KEYS = /^(name|home|point)$/;

function listTexts(value: unknown, key = ''): { key: string; words: string[] }[] {
  if (typeof value === 'string')
    return FIXED_KEYS.test(key) ? [] : [{ key, words: splitWords(value) }];
  if (Array.isArray(value)) return value.flatMap((one) => listTexts(one, key));
  return Object.entries(value ?? {}).flatMap(([inner, one]) => listTexts(one, inner));
}

/**
 * Returns a test of whether a value names the member or one of their points. One word of a name,
 * such as "Strom", may also be a word of an ordinary title.
 */
function createMentionTest(register: Register, member: Member): (value: object) => boolean {
  const join = (words: readonly string[]): string => ` ${words.join(' ')} `;
  const name = splitWords(member.name);
  const parts = name.filter(({ length }) => length >= MIN_NAME_PART_CHARS);
  const ids = listMemberPoints(register, member.id).flatMap(({ id }) => [id, normalisePoint(id)]);
  const phrases = [member.name, ...listMailAddresses(member), member.iban, ...ids]
    .map((text) => join(splitWords(text)))
    .filter((phrase) => phrase.trim() !== '');
  return (value) =>
    listTexts(value).some(({ key, words }) => {
      if (phrases.some((phrase) => join(words).includes(phrase))) return true;
      if (!parts.some((part) => words.includes(part))) return false;
      const hasWholeName = name.every((word) => words.includes(word));
      return hasWholeName || words.length === 1 || NAME_KEYS.test(key);
    });
}

function eraseProfiles(register: Register, mentions: (value: object) => boolean): void {
  for (const { name, profile } of listSavedProfiles(register)) {
    if (!mentions(profile)) continue;
    // A profile may have patterns, where the files that it has read have the titles themselves.
    const readings = listSources(register).map(parseReading);
    const mappings = readings.flatMap((one) => (one.profile === name && one.mapping) || []);
    addErasedLayouts(register, [profile, ...mappings]);
    deleteSavedProfile(register, name);
  }
  for (const name of listSpreadFormats(register))
    if (mentions({ name })) setSpreading(register, name, false);
}

function eraseMember(register: Register, member: Member): string[] {
  const mentions = createMentionTest(register, member);
  eraseProfiles(register, mentions);
  register.run('DELETE FROM meta WHERE name = ?', LAST_LIST_NAME);
  for (const source of listSources(register)) {
    const { profile, mapping, point, sheet } = parseReading(source);
    const forgetProfile = "UPDATE sources SET reading = json_remove(reading, '$.profile')";
    if (mentions({ name: profile })) register.run(`${forgetProfile} WHERE id = ?`, source.id);
    // Where a copy exists, erasure searches that.
    if (source.isStored === 0 && mentions({ mapping, point, sheet }))
      register.run(`${DROP_SOURCES} WHERE id = ?`, source.id);
  }
  const ofMember = 'point IN (SELECT point FROM points WHERE member = ?)';
  dropWithdrawn(register, ofMember, member.id);
  register.run(`DELETE FROM night_generation WHERE ${ofMember}`, member.id);
  // The totals less the others' values would be the member's.
  register.run(
    `DELETE FROM dso_totals WHERE EXISTS (SELECT 1 FROM points WHERE member = ?
       AND day BETWEEN coalesce(firstDay, day) AND coalesce(lastDay, day))`,
    member.id,
  );
  return [];
}

function dropWithdrawn(register: Register, where: string, value: number): void {
  const found = `(SELECT source FROM withdrawn_points WHERE ${where})`;
  register.run(`${DROP_SOURCES} WHERE id IN ${found}`, value);
  register.run(`DELETE FROM withdrawn_points WHERE source IN ${found}`, value);
}

/** Equal files may be imports of different points. Only a new table can drop a constraint. */
const EQUAL_SOURCES = `
CREATE TABLE new_sources (
  id INTEGER PRIMARY KEY AUTOINCREMENT, hash BLOB NOT NULL, salt BLOB NOT NULL,
  name TEXT NOT NULL, format TEXT NOT NULL, options TEXT NOT NULL, importedMs INTEGER NOT NULL,
  isStored INTEGER NOT NULL, reading TEXT, withdrawnMs INTEGER, extract BLOB
) STRICT;
UPDATE sqlite_sequence SET name = 'new_sources' WHERE name = 'sources';
INSERT INTO new_sources SELECT * FROM sources;
DROP TABLE sources;
ALTER TABLE new_sources RENAME TO sources;
CREATE INDEX sources_by_hash ON sources (hash);
`;

/** A Swiss grid operator's totals of a community, by day. `data` is as in `deliveries`. */
const DSO_TOTALS = `
CREATE TABLE dso_totals (
  day INTEGER NOT NULL, community TEXT NOT NULL, direction TEXT NOT NULL, quantity TEXT NOT NULL,
  source INTEGER NOT NULL, versionMs INTEGER NOT NULL, data BLOB NOT NULL,
  UNIQUE (day, community, direction, quantity, source)
) STRICT;
CREATE INDEX dso_totals_by_source ON dso_totals (source, day);
`;

export const IMPORT_TABLES: RegisterExtension = {
  name: 'imports',
  migrations: [
    FIRST_SCHEMA,
    'ALTER TABLE sources ADD COLUMN extract BLOB;',
    EQUAL_SOURCES,
    DSO_TOTALS,
  ],
  eraseMember,
  applyRetention(register, { valuesBeforeDay }) {
    register.run(
      "DELETE FROM meta WHERE name = ? AND coalesce(value ->> 'closedDay', -1) < ?",
      LAST_LIST_NAME,
      findLastClosedDay(register),
    );
    dropWithdrawn(register, 'firstDay < ?', valuesBeforeDay);
    register.run('DELETE FROM dso_totals WHERE day < ?', valuesBeforeDay);
    register.run('DELETE FROM revised_days WHERE day < ?', valuesBeforeDay);
    register.run(
      `DELETE FROM night_generation WHERE NOT EXISTS
       (SELECT 1 FROM deliveries WHERE point = night_generation.point AND day >= ?)`,
      valuesBeforeDay,
    );
  },
};
