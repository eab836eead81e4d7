// The layouts whose profile an erasure has deleted. Their titles alone may give other values than
// the profile did, and may name the member, so only a hash of them is kept.
import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { Mapping } from '../../../formats/src/portal/mapping.js';
import { createProfile } from '../../../formats/src/portal/profile.js';
import { normaliseTitle } from '../../../formats/src/table/titles.js';
import { defineMeta, type Register } from '../register/database.js';

const META = defineMeta('erasedLayouts', z.array(z.string()));

/** The same for other metering points in the titles, and for another order of the columns. */
function hashLayout(mapping: Mapping): string {
  const titles = createProfile('', mapping).columns.flatMap(
    ({ title }) => normaliseTitle(String(title)) || [],
  );
  return createHash('sha256').update(JSON.stringify(titles.sort())).digest('hex');
}

const listHashes = (register: Register): string[] => register.readMeta(META) ?? [];

export function isErasedLayout(register: Register, mapping: Mapping): boolean {
  const hashes = listHashes(register);
  return hashes.length > 0 && hashes.includes(hashLayout(mapping));
}

/** Inside a transaction. */
export function addErasedLayouts(register: Register, mappings: readonly Mapping[]): void {
  register.writeMeta(META, [...new Set([...listHashes(register), ...mappings.map(hashLayout)])]);
}

/** Inside a transaction. */
export function removeErasedLayout(register: Register, mapping: Mapping): void {
  const hash = hashLayout(mapping);
  const others = listHashes(register).filter((one) => one !== hash);
  register.writeMeta(META, others);
}
