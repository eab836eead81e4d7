// The household's copy of a meter number that the chain knows only by its hash (joining 3.2).
import { randomBytes } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { isPlainNumber, METER_SALT_BYTES } from '../../../core/src/meterNumber.js';
import { MAX_HOME_FILE_BYTES } from '../../../core/src/limits.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { writeJsonDurably } from './durable.js';
import { homePaths } from './paths.js';

/**
 * Stores the number with its salt before either is sent. A repeated `home join` uses the same salt,
 * because the operator may be binding the earlier request. A plain number has no salt.
 */
export function keepMeterNumber(dir: string, number: string): { readonly salt?: Uint8Array } {
  const path = homePaths(dir).meterNumber;
  if (isPlainNumber(number)) {
    rmSync(path, { force: true });
    return {};
  }
  const kept = existsSync(path)
    ? parseJson(readTextFile(path, MAX_HOME_FILE_BYTES), path)
    : undefined;
  const keptSalt = String((kept as { readonly salt?: unknown } | undefined)?.salt);
  const salt = fromHex(keptSalt, METER_SALT_BYTES) ?? new Uint8Array(randomBytes(METER_SALT_BYTES));
  writeJsonDurably(path, { number, salt: toHex(salt) });
  return { salt };
}
