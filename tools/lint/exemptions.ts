// The list of files that the linter skips: those that existed when linting began. Every such file
// keeps one line for good, under its original path. A digest of the original paths rejects any
// added line, so the check needs no git history.
import { createHash } from 'node:crypto';

export const LIST_PATH = 'tools/lint/exempt.txt';
export const UPDATE_COMMAND = 'npm run lint -- --update';

export interface Exemption {
  readonly original: string;
  /** The file's path today; undefined once the file is deleted or has lost its exemption. */
  readonly current: string | undefined;
}

const ARROW = ' -> ';
const NONE = 'none';

/** Parses lines of the forms `PATH`, `PATH -> NEW_PATH` and `PATH -> none`. */
export function parseExemptions(text: string): Exemption[] {
  return text
    .split(/\r?\n/)
    .filter((line) => line !== '')
    .map((line) => {
      const [original = '', current = original] = line.split(ARROW);
      return { original, current: current === NONE ? undefined : current };
    });
}

export function formatExemptions(list: readonly Exemption[]): string {
  return list
    .map(({ original, current }) =>
      current === original ? `${original}\n` : `${original}${ARROW}${current ?? NONE}\n`,
    )
    .join('');
}

export function hashOriginalPaths(list: readonly Exemption[]): string {
  return createHash('sha256')
    .update(list.map(({ original }) => original).join('\n'))
    .digest('hex');
}

export interface Checkout {
  readonly files: ReadonlySet<string>;
  /** The expected result of `hashOriginalPaths`. */
  readonly digest: string;
  /** Original paths whose exemption was ended by a commit; empty without git history. */
  readonly ended: ReadonlySet<string>;
}

/** Returns one message for each problem of the list. */
export function validateExemptions(list: readonly Exemption[], checkout: Checkout): string[] {
  const problems: string[] = [];
  if (hashOriginalPaths(list) !== checkout.digest)
    problems.push(
      'a line was added, removed or renamed. New files cannot be exempt: restore the list and ' +
        `fix their findings. After moving or deleting files, run \`${UPDATE_COMMAND}\`.`,
    );
  for (const { original, current } of list) {
    if (current === undefined) continue;
    if (!checkout.files.has(current))
      problems.push(`${current} no longer exists. Run \`${UPDATE_COMMAND}\`.`);
    else if (checkout.ended.has(original))
      problems.push(`the exemption of ${original} has ended. Set its line back to "${NONE}".`);
  }
  return problems.map((problem) => `${LIST_PATH}: ${problem}`);
}

/** A file's move from one path to another, or its deletion if `to` is undefined. */
export interface Move {
  readonly from: string;
  readonly to: string | undefined;
}

/** Follows each missing file through `moves` (oldest first); a deletion ends its exemption. */
export function followMoves(
  list: readonly Exemption[],
  moves: readonly Move[],
  files: ReadonlySet<string>,
): Exemption[] {
  return list.map(({ original, current }) => {
    if (current === undefined || files.has(current)) return { original, current };
    let path: string | undefined = current;
    for (const { from, to } of moves) if (from === path) path = to;
    return { original, current: path !== undefined && files.has(path) ? path : undefined };
  });
}
