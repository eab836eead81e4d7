// The keys that a DSO gives out for a meter's encrypted port, from a private file.
import { resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { secretAt } from '../alerts/settings.js';
import type { MeterKeys } from './formats/dlmsCipher.js';

const FORM =
  "write the meter's key (32 hex digits) on the first line of this file, followed by its " +
  'authentication key if you have one';

/** Throws KEY_FILE. */
export function readMeterKeys(dir: string, file: string): MeterKeys {
  const path = resolve(dir, file);
  // Letters from DSOs print a key in groups.
  const digits = secretAt(path, FORM).replaceAll(/\s/g, '');
  const [, encryption, authentication] = /^([0-9a-f]{32})([0-9a-f]{32})?$/i.exec(digits) ?? [];
  if (encryption === undefined) throw new ProtocolError('KEY_FILE', `${path}: ${FORM}`, { path });
  return {
    encryption: Buffer.from(encryption, 'hex'),
    authentication: authentication === undefined ? undefined : Buffer.from(authentication, 'hex'),
  };
}
