// A release with a bug in the settlement, for the tests of parked periods.
import assert from 'node:assert/strict';
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shipped } from '../../operator/src/installation.js';

export const BUG = 'injected into the settlement';
const SETTLE_HOMES = /^function settleHomes\(.*\) \{$/m;

/** Installs a copy of this build in which the billing of homes throws; returns its program. */
export function installBuggyCopy(dir: string): string {
  for (const path of ['package.json', 'bin', 'dist/bundle'])
    cpSync(shipped(path), join(dir, path), { recursive: true });
  for (const path of ['node_modules', 'native', 'formats'].filter((name) =>
    existsSync(shipped(name)),
  ))
    symlinkSync(shipped(path), join(dir, path));
  const folder = join(dir, 'dist/bundle/cli');
  const files = readdirSync(folder)
    .filter((name) => name.endsWith('.js'))
    .map((name) => ({ file: join(folder, name), text: readFileSync(join(folder, name), 'utf8') }))
    .filter(({ text }) => SETTLE_HOMES.test(text));
  assert.ok(files.length > 0, 'the bundle has the function settleHomes');
  for (const { file, text } of files)
    writeFileSync(file, text.replace(SETTLE_HOMES, `$& throw new TypeError('${BUG}');`));
  return join(dir, 'bin/busbar.js');
}
