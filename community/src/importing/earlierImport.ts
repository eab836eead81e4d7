// Decides which earlier import a file repeats. Its bytes do not suffice: two empty flats get equal
// files from a portal that names no metering point (docs/operators/importing.md).
import { basename } from 'node:path';
import type { Register } from '../register/database.js';
import { normalisePoint } from '../register/points.js';
import { listSourcesOfHash, parseReading, type Source } from '../register/sources.js';

export interface Arrival {
  readonly name: string;
  readonly hash: Uint8Array;
  /** As the operator gave it. */
  readonly point?: string | undefined;
  /** The operator named the file itself, and not its folder or archive. */
  readonly isNamed?: boolean;
}

export interface EarlierImports {
  /** The import of this very file. */
  readonly known: Source | undefined;
  /** Where there is none: the import of an equal file, whose values stay with another point. */
  readonly equal: Source | undefined;
}

export function findEarlierImports(register: Register, file: Arrival): EarlierImports {
  const { name, point, isNamed = false } = file;
  const sources = listSourcesOfHash(register, file.hash);
  const sql = 'SELECT 1 FROM deliveries WHERE source = ? AND point = coalesce(?, point) LIMIT 1';
  const hasValues = ({ id }: Source, of?: string): boolean =>
    register.get(sql, id, of && normalisePoint(of)) !== undefined;
  const mayBeOfOtherPoint = (source: Source): boolean => {
    const wasAssigned = parseReading(source).point !== undefined;
    const isOpen = wasAssigned || (point !== undefined && isNamed);
    return isOpen && hasValues(source);
  };
  const known =
    sources.find((source) => basename(source.name) === basename(name)) ??
    sources.find((source) => point !== undefined && hasValues(source, point)) ??
    sources.find((source) => !mayBeOfOtherPoint(source));
  return { known, equal: known === undefined ? sources[0] : undefined };
}
