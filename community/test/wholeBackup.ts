// A whole backup file of a community as it is now, like `busbar backup FILE` writes it.
import { join } from 'node:path';
import { saveBackup } from '../../node/src/backup/save.js';
import { keyFileOf, loadOptions } from '../../node/src/config.js';
import { findKeptPassword } from '../../operator/src/keys/keystore.js';
import { backUpRegister } from '../src/backups/register.js';
import type { Office } from '../src/register/office.js';
import { DAY_MS } from '../../core/src/time.js';
import { expireBackups } from '../src/backups/expiry.js';

/** Returns `file`. */
export async function keepBackup(dir: string, file: string): Promise<string> {
  const config = join(dir, 'node.toml');
  const password = findKeptPassword(keyFileOf(loadOptions(config)));
  await backUpRegister({ config, file }, (register) =>
    saveBackup(file, { config, password, register, hasBlocks: true }),
  );
  return file;
}

/** Expires backups as if the node kept 400 days, and its history began so many days ago. */
export function expireAfter(office: Office, days: number): Promise<void> {
  const nowMs = office.register.now();
  const [due, firstTime] = [nowMs - 400 * DAY_MS, nowMs - days * DAY_MS];
  const kept = { days: 400, due, hold: { since: nowMs }, firstHeight: 2, firstTime };
  const call = async (method: string, params: object): Promise<unknown> =>
    method === 'chain_retention' ? kept : office.client.callAny(method, params);
  return expireBackups({ ...office, client: { call } as Office['client'] });
}
