// The register's tables of meters. Their rows are deleted with their member.
import { toHex } from '../../../core/src/bytes.js';
import type { RegisterExtension } from './extension.js';

/** `stored` is the reference that the chain's state holds in place of the number. */
const HASHED_METERS = `
CREATE TABLE hashed_meters (
  stored TEXT PRIMARY KEY, member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE,
  number TEXT NOT NULL, salt BLOB NOT NULL
) STRICT;
`;

/** The newest live reading of each meter, by which replays are refused. */
const LIVE_METERS = `
CREATE TABLE live_meters (
  member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, stored TEXT NOT NULL,
  endMs INTEGER NOT NULL, importWh INTEGER NOT NULL, exportWh INTEGER NOT NULL,
  PRIMARY KEY (member, stored)
) STRICT;
`;

export const METER_TABLES: RegisterExtension = {
  name: 'meters',
  migrations: [HASHED_METERS, LIVE_METERS],
  exportMember: (register, { id }) => ({
    newestReadings: register.all(
      'SELECT endMs, importWh, exportWh FROM live_meters WHERE member = ?',
      id,
    ),
    numbers: register
      .all<{ stored: string; number: string; salt: Uint8Array }>(
        'SELECT stored, number, salt FROM hashed_meters WHERE member = ?',
        id,
      )
      .map(({ stored, number, salt }) => ({ reference: stored, number, salt: toHex(salt) })),
  }),
};
