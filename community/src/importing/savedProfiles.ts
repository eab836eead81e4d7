// What a community remembers about its sources of meter data: the mappings that its operator has
// confirmed, and the formats whose long values are spread (docs/operators/importing.md).
import {
  isEnergyRole,
  type MappedColumn,
  type Mapping,
  type Profile,
} from '../../../formats/src/portal/mapping.js';
import { readName } from '../../../formats/src/portal/names.js';
import { createProfile, listMeterProfiles } from '../../../formats/src/portal/profile.js';
import type { Reading } from '../../../formats/src/portal/reading.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain, type Reason } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { removeErasedLayout } from './erasedLayouts.js';
import { MAX_PROFILE_NAME_CHARS, MAX_SAVED_PROFILES } from '../register/limits.js';

export interface SavedProfile {
  readonly name: string;
  readonly savedMs: number;
  readonly profile: Profile;
}

/** Newest first. */
export const listSavedProfiles = (register: Register): SavedProfile[] =>
  register
    .all<Omit<SavedProfile, 'profile'> & { profile: string }>(
      'SELECT * FROM saved_profiles ORDER BY savedMs DESC, rowid DESC',
    )
    .map(({ name, savedMs, profile }) => ({ name, savedMs, profile: JSON.parse(profile) }));

/** Throws NOT_FOUND. */
export function selectSavedProfile(register: Register, name: string): SavedProfile {
  const found = listSavedProfiles(register).find((one) => one.name === name);
  if (found !== undefined) return found;
  throw new ExplainedError('NOT_FOUND', explain('errors.meterImport.noSuchProfile', { name }));
}

/** Throws USAGE. */
export function parseProfileName(text: string): string {
  const name = text.trim();
  if (name !== '' && name.length <= MAX_PROFILE_NAME_CHARS && !/\p{Cc}/u.test(name)) return name;
  const why = explain('errors.meterImport.profileName', { max: MAX_PROFILE_NAME_CHARS });
  throw new ExplainedError('USAGE', why);
}

/** Replaces a profile of the same name. Inside a transaction. Throws TOO_LARGE. */
function saveProfile(register: Register, profile: Profile): void {
  const others = 'SELECT count(*) AS count FROM saved_profiles WHERE name != ?';
  if ((register.get<{ count: number }>(others, profile.name)?.count ?? 0) >= MAX_SAVED_PROFILES) {
    const why = explain('errors.meterImport.tooManyProfiles', { max: MAX_SAVED_PROFILES });
    throw new ExplainedError('TOO_LARGE', why);
  }
  const sql = 'INSERT OR REPLACE INTO saved_profiles VALUES (?, ?, ?)';
  register.run(sql, profile.name, JSON.stringify(profile), register.now());
}

/** Writes into the mapping what the reader has assumed. A unit that a file states still counts. */
function addAssumptions(mapping: Mapping, notes: readonly Explanation[]): Mapping {
  const isNoted = (reason: Reason): boolean => notes.some((note) => note.reason === reason);
  const mayStateUnit = mapping.from?.unit ?? mapping.columns.find(({ holds }) => holds === 'unit');
  const assumesUnit = isNoted('errors.portal.assumedKwh') && mayStateUnit === undefined;
  const columns = mapping.columns.map((column): MappedColumn => {
    const unit = column.unit ?? readName(String(column.title)).unit;
    const isOpen = assumesUnit && isEnergyRole(column.holds) && unit === undefined;
    return isOpen ? { ...column, unit: 'kWh' } : column;
  });
  if (isNoted('errors.portal.assumedStart')) return { ...mapping, columns, stamps: 'start' };
  if (isNoted('errors.portal.assumedEnd')) return { ...mapping, columns, stamps: 'end' };
  return { ...mapping, columns };
}

/** Saves how a file was read as a profile. Inside a transaction. Throws TOO_LARGE. */
export function saveReading(
  register: Register,
  name: string,
  { mapping, profile }: Reading,
  notes: readonly Explanation[],
): void {
  // Where the source states no direction, its next file may be of the other one.
  const known = [...listSavedProfiles(register).map((one) => one.profile), ...listMeterProfiles()];
  const { direction } = known.find((one) => one.name === profile) ?? mapping;
  saveProfile(register, createProfile(name, { ...addAssumptions(mapping, notes), direction }));
  removeErasedLayout(register, mapping);
}

/** The files that it has read keep their values and their mapping. Throws NOT_FOUND. */
export function deleteSavedProfile(register: Register, name: string): void {
  register.transact(() => {
    selectSavedProfile(register, name);
    register.run('DELETE FROM saved_profiles WHERE name = ?', name);
    setSpreading(register, name, false);
  });
}

/** The names of formats and profiles. */
export const listSpreadFormats = (register: Register): string[] =>
  register
    .all<{ name: string }>('SELECT name FROM spread_formats ORDER BY name')
    .map(({ name }) => name);

/** Inside a transaction. */
export function setSpreading(register: Register, name: string, spreads: boolean): void {
  if (spreads) register.run('INSERT OR IGNORE INTO spread_formats VALUES (?)', name);
  else register.run('DELETE FROM spread_formats WHERE name = ?', name);
}
