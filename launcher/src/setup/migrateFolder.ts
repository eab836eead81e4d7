// Prepares the folder of a node for this release, before the node starts
// (docs/operators/upgrade.md). Each step is atomic and can be repeated, and the last one records
// the release, so a start that is killed at any point is finished by the next.
import { copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'smol-toml';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  findOptionsFile,
  type NodeOptions,
  type Overrides,
  removeRetiredOptions,
} from '../../../node/src/config.js';
import { giveTo, ownerOf } from '../../../node/src/process/owner.js';
import { hasStore } from '../../../node/src/store/stopped.js';
import { programVersion } from '../../../operator/src/installation.js';
import { makeDirectory, replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';

/** Where releases up to 0.10.0, which recorded no release, listened without the option. */
const FORMER_LISTEN = '/ip4/0.0.0.0/tcp/9000';

export interface Migration {
  /** What a read-only node.toml lacks. */
  readonly overrides: Overrides;
  /** For the log. */
  readonly notes: readonly string[];
}

function writeOwned(path: string, text: string, like: string): void {
  const owner = ownerOf(like);
  replaceFile(path, text);
  giveTo(owner, path);
}

/** Rewriting loses the comments, so the earlier file stays beside it. */
function migrateOptions(config: string, isFormer: boolean): Migration {
  const file = parse(readTextFile(config));
  const overrides = isFormer && file.listen === undefined ? { listen: FORMER_LISTEN } : {};
  const changes = [
    ...removeRetiredOptions(file).map((name) => `remove ${name}, which has no effect any more`),
    ...Object.entries(overrides).map(([name, value]) => `add ${name} = "${value}"`),
  ].join('; ');
  if (changes === '') return { overrides: {}, notes: [] };
  const earlier = `${config}.before-${programVersion()}`;
  try {
    copyFileSync(config, earlier);
    writeOwned(config, stringify({ ...file, ...overrides }), config);
    const note = `${config} was updated (${changes}), and the earlier file is ${earlier}`;
    return { overrides: {}, notes: [note] };
  } catch {
    return { overrides, notes: [`${config} cannot be written, so edit it yourself: ${changes}`] };
  }
}

/** `saveRestorePoint` runs first, once for each release, unless the folder is new. */
export async function migrateFolder(
  file: string,
  { dataDir }: NodeOptions,
  saveRestorePoint: () => Promise<void> | undefined,
): Promise<Migration> {
  const mark = join(dataDir, 'release');
  const release = existsSync(mark) ? readTextFile(mark) : undefined;
  const isUpdated = release !== programVersion() && hasStore(dataDir);
  if (isUpdated) await saveRestorePoint();
  const migration = migrateOptions(findOptionsFile(file), isUpdated && release === undefined);
  if (release === programVersion() || 'listen' in migration.overrides) return migration;
  try {
    makeDirectory(dataDir);
    writeOwned(mark, programVersion(), dataDir);
  } catch (error) {
    // The node's start fails for the same disk, and explains it.
    if (!(error instanceof ProtocolError) && !('syscall' in (error as Error))) throw error;
  }
  return migration;
}
