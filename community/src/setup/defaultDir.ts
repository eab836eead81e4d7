// Where `busbar setup` puts a community unless --dir names another place.
import { homedir } from 'node:os';
import { join } from 'node:path';

/** It is not hidden, because sandboxed browsers cannot open files in a hidden folder. */
export const findDefaultDir = (): string => join(homedir(), 'busbar-community');

export const quoteForShell = (path: string): string =>
  /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;

/** The command that starts the community in `dir` again. */
export const formatSetUp = (dir: string): string =>
  dir === findDefaultDir() ? 'busbar setup' : `busbar setup --dir ${quoteForShell(dir)}`;
