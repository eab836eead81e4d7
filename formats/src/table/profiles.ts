// The profiles that Busbar ships: one TOML file for each source, in formats/profiles/SUBJECT, with
// a sample beside it (docs/developers/profiles.md).
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { readToml } from '../files/tomlFile.js';

export type Subject = 'meters' | 'prices' | 'members' | 'banks';

export const MAX_PROFILE_BYTES = 256 * 1024;
const MAX_TEXT_CHARS = 500;
const MAX_PATTERNS = 100;

export const createTextSchema = () => z.string().max(MAX_TEXT_CHARS);
export const createPatternsSchema = () =>
  z.union([createTextSchema(), z.array(createTextSchema()).max(MAX_PATTERNS)]);

/** What every shipped profile says about its source, for the manual's table. */
export const createSourceShape = () => ({
  /** The sender and the kind of download. */
  name: createTextSchema().min(1),
  /** An ISO 3166 code, or EU. */
  country: z.string().length(2),
  /** Whether it has read a file that the sender itself wrote. */
  tried: z.boolean(),
});

/** The id is the file's name without its extension. The sample is ID.csv or ID.xlsx. */
export type Shipped<Profile> = Profile & { readonly id: string };

export const locateProfiles = (subject: Subject): string =>
  fileURLToPath(import.meta.resolve(`#profiles/${subject}`));

/** Returns a function that reads the profiles of a subject on its first call. */
export function createProfileLoader<Profile extends object>(
  subject: Subject,
  createSchema: () => z.ZodType<Profile>,
): () => readonly Shipped<Profile>[] {
  let profiles: readonly Shipped<Profile>[] | undefined;
  const load = (): Shipped<Profile>[] => {
    const [folder, schema] = [locateProfiles(subject), createSchema()];
    return readdirSync(folder)
      .filter((name) => name.endsWith('.toml'))
      .sort()
      .map((name) => ({
        ...readToml(join(folder, name), schema, MAX_PROFILE_BYTES),
        id: basename(name, '.toml'),
      }));
  };
  return () => {
    profiles ??= load();
    return profiles;
  };
}
