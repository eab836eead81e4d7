// Faults of release 0.7.0 that the drill has to find. Each is put back by an edit of the bundle,
// which only the processes in the drill's mount namespace see.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const BUNDLE = fileURLToPath(new URL('../../bundle/cli', import.meta.url));

export const FAULTS: Readonly<Record<string, readonly [sound: RegExp, broken: string]>> = {
  'clock-ahead': [/return this.#needs.maxClockJumpDays !== void 0/, 'return false'],
  'silent-meter': [/"squaresGaps",\n/, '\n'],
  'restore-blocks-billing': [/billing_adopt: defineAction/, 'billing_none: defineAction'],
  'payout-after-restore': [/logs(\.map\(\(chain\) => \(after\) => readLog)/, '[]$1'],
  'failed-but-booked': [/listFolders\d*\(keyFolder\).flatMap\(readFolder\d*\)/, '[]'],
  'four-need-the-centre': [/(hear\(peer\) \{)(\s+const \{ key, address \})/, '$1 return;$2'],
  'ready-while-halted': [/= port\d*.unready\(\)/, '= void 0'],
};

/** Returns the one file of the bundle that a fault changes, and its text with the fault. */
export function applyFault(name: string): { file: string; text: string } {
  const names = Object.keys(FAULTS).join(', ');
  const [sound, broken] = FAULTS[name] ?? assert.fail(`choose a fault among ${names}`);
  const [found, ...others] = readdirSync(BUNDLE)
    .filter((file) => file.endsWith('.js'))
    .map((file) => ({ file: join(BUNDLE, file), text: readFileSync(join(BUNDLE, file), 'utf8') }))
    .filter(({ text }) => sound.test(text));
  assert.ok(found !== undefined && others.length === 0, `${name} has no single place: ${sound}`);
  return { file: found.file, text: found.text.replace(sound, broken) };
}

export function plantFault(name: string, root: string): void {
  const { file, text } = applyFault(name);
  writeFileSync(join(root, 'fault.js'), text);
  execFileSync('mount', ['--bind', join(root, 'fault.js'), file]);
}
