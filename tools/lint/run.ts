// The two actions of `npm run lint`: lint the files that are not exempt, and update the exemption
// list after files were moved or deleted. The rules themselves are set in biome.json.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import {
  type Exemption,
  followMoves,
  formatExemptions,
  LIST_PATH,
  parseExemptions,
  UPDATE_COMMAND,
  validateExemptions,
} from './exemptions.js';
import { listEndedExemptions, listFiles, listMoves, listUnstagedDeletions } from './git.js';

const BIOME = createRequire(import.meta.url).resolve('@biomejs/biome/bin/biome');
const LINTABLE = /\.(tsx?|[cm]?js|json|css)$/;

export interface Outcome {
  readonly ok: boolean;
  readonly output: string;
}

const readExemptions = (root: string): Exemption[] =>
  parseExemptions(readFileSync(join(root, LIST_PATH), 'utf8'));

/** Validates the list against `digest`, then lints every other file. A warning is a failure. */
export function lintCheckout(root: string, digest: string): Outcome {
  const list = readExemptions(root);
  const files = listFiles(root);
  const ended = new Set(listEndedExemptions(root));
  const problems = validateExemptions(list, { files: new Set(files), digest, ended });
  if (problems.length > 0) return { ok: false, output: problems.join('\n') };

  const exempt = new Set(list.map(({ current }) => current));
  const paths = files.filter((path) => LINTABLE.test(path) && !exempt.has(path));
  // Without a path, Biome would lint everything.
  if (paths.length === 0) return { ok: true, output: 'lint: every file is exempt' };
  const options = ['--error-on-warnings', '--no-errors-on-unmatched', '--max-diagnostics=none'];
  const biome = spawnSync(process.execPath, [BIOME, 'lint', ...options, '--', ...paths], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  return { ok: biome.status === 0, output: `${biome.stderr}${biome.stdout}`.trimEnd() };
}

/** Rewrites the list from the renames and deletions that git has seen since the commit `since`. */
export function updateExemptions(root: string, since: string): Outcome {
  const before = readExemptions(root);
  const unstaged = new Set(listUnstagedDeletions(root));
  const unclear = before.find(({ current }) => current !== undefined && unstaged.has(current));
  if (unclear !== undefined)
    return {
      ok: false,
      output:
        `Git cannot tell whether ${unclear.current} was moved or deleted. ` +
        `Stage the change with \`git add\`, then run \`${UPDATE_COMMAND}\` again.`,
    };

  const after = followMoves(before, listMoves(root, since), new Set(listFiles(root)));
  writeFileSync(join(root, LIST_PATH), formatExemptions(after));
  const changed = after.filter(({ current }, index) => current !== before[index]?.current);
  return { ok: true, output: `${formatExemptions(changed)}lint: ${changed.length} lines updated` };
}
