// Where `busbar run` and `busbar setup` keep their data unless --dir names another place.
import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** The folder of the Debian package's service, and the home directory of its user. */
export const PACKAGE_DIR = '/var/lib/busbar';

/** The folder of `busbar run` unless --dir names another. */
export const findRunDir = (): string =>
  homedir() === PACKAGE_DIR ? PACKAGE_DIR : join(homedir(), 'busbar');

/** The volume of the container and of the add-on. */
const CONTAINER_DIR = '/data';

const isRunDir = (dir: string): boolean => existsSync(join(dir, 'access', 'certificate.pem'));
const isOwn = (dir: string): boolean => statSync(dir).uid === process.getuid?.();

/**
 * The folder in which `busbar run` has run: the user's, or else a package's. Even root gets only
 * its own, because the service could not read the files that root would leave there.
 */
export function findInstalledDir(
  packageDirs: readonly string[] = [PACKAGE_DIR, CONTAINER_DIR],
): string {
  const usual = findRunDir();
  if (existsSync(usual)) return usual;
  // A mounted volume may belong to root, but `busbar run` itself creates `access`.
  return packageDirs.find((dir) => isRunDir(dir) && isOwn(join(dir, 'access'))) ?? usual;
}

/** A package's folder that belongs to another user. */
export function findForeignDir(): string | undefined {
  if (existsSync(PACKAGE_DIR) && statSync(PACKAGE_DIR).uid !== 0 && !isOwn(PACKAGE_DIR))
    return PACKAGE_DIR;
  const isForeign = isRunDir(CONTAINER_DIR) && !isOwn(join(CONTAINER_DIR, 'access'));
  return isForeign ? CONTAINER_DIR : undefined;
}

export function findDefaultDir(): string {
  // It is not hidden, because sandboxed browsers cannot open files in a hidden folder.
  const usual = join(homedir(), 'busbar-community');
  const chosen = join(findInstalledDir(), 'community');
  return existsSync(join(chosen, 'node.toml')) && !existsSync(usual) ? chosen : usual;
}

export const quoteForShell = (path: string): string =>
  /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;

/** The command that starts the community in `dir` again. */
export const formatSetUp = (dir: string): string =>
  dir === findDefaultDir() ? 'busbar setup' : `busbar setup --dir ${quoteForShell(dir)}`;
