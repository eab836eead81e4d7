// What a member calls a metering point, such as "Heat pump". The next holder does not inherit it.
import { type Point, normalisePoint } from './points.js';
import type { Register } from './database.js';
import type { RegisterExtension } from './extension.js';

export const MAX_POINT_NAME_CHARS = 60;

/** Returns the empty string for a point without a name. */
export type PointNames = (id: string) => string;

const listNames = (register: Register, member: number): Record<'point' | 'name', string>[] =>
  register.all('SELECT point, name FROM point_names WHERE member = ?', member);

export function openPointNames(register: Register, member: number): PointNames {
  const names = new Map(listNames(register, member).map(({ point, name }) => [point, name]));
  return (id) => names.get(normalisePoint(id)) ?? '';
}

/** Inside the caller's transaction. */
export function savePointName(
  register: Register,
  { member, id }: Pick<Point, 'member' | 'id'>,
  name: string,
): void {
  const text = name.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  register.run(
    'INSERT OR REPLACE INTO point_names VALUES (?, ?, ?)',
    member,
    normalisePoint(id),
    text,
  );
}

export const POINT_NAMES: RegisterExtension = {
  name: 'pointNames',
  migrations: [
    `CREATE TABLE point_names (
       member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, point TEXT NOT NULL,
       name TEXT NOT NULL, PRIMARY KEY (member, point)
     ) STRICT`,
  ],
  exportMember: (register, { id }) => listNames(register, id),
};
