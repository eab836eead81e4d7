// Imports the files of a folder as they arrive. It polls, because file events do not work on
// network shares, and it takes a file only once it has stopped changing.
import { readdirSync, statSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { handOverRegister, type Register } from '../register/database.js';
import { type ImportOptions, type ImportReport, importData } from './importData.js';
import { listPoints } from '../register/points.js';
import { listSavedProfiles, listSpreadFormats } from './savedProfiles.js';
import { readSetting } from '../register/settingTable.js';

/** Names under which browsers, mail and transfer programs write a file before they rename it. */
const UNFINISHED = /^[.~]|\.(part|partial|filepart|crdownload|download|tmp)$|^Thumbs\.db$/i;

/** By path, oldest first; a stamp changes whenever its file does. */
function stampFiles(folder: string): Map<string, string> {
  let names: string[];
  try {
    names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new ProtocolError('NOT_FOUND', `${folder}: cannot watch this as a folder (${code})`);
  }
  const files = names
    .filter((name) => !name.split(sep).some((part) => UNFINISHED.test(part)))
    .sort()
    .flatMap((name) => {
      const stats = statSync(join(folder, name), { throwIfNoEntry: false });
      return stats?.isFile() && stats.size > 0 ? [{ path: join(folder, name), stats }] : [];
    })
    .sort((a, b) => a.stats.mtimeMs - b.stats.mtimeMs);
  return new Map(files.map(({ path, stats }) => [path, `${stats.size} ${stats.ctimeMs}`]));
}

/** Files that are read again when something in the register changes. */
class WaitingFiles {
  readonly paths = new Set<string>();
  #state = '';

  /** Returns and forgets the paths if the state is another than at the previous call. */
  release(state: unknown): string[] {
    const before = this.#state;
    this.#state = JSON.stringify(state);
    const paths = this.#state === before ? [] : [...this.paths];
    for (const path of paths) this.paths.delete(path);
    return paths;
  }
}

/** The file's own path, and that of each archive or folder around it. */
const listEnclosing = ({ name }: { readonly name: string }): string[] =>
  [...`${name}/`.matchAll(/[\\/]/g)].map(({ index }) => name.slice(0, index));

export class FolderWatcher {
  readonly #folder: string;
  #previous: ReadonlyMap<string, string> = new Map();
  readonly #imported = new Map<string, string>();
  /** Files that had unknown points are read again when the register's points change. */
  readonly #withUnknown = new WaitingFiles();
  /** Refused and questioned files are read again when a profile or another answer is saved. */
  readonly #refused = new WaitingFiles();

  constructor(folder: string) {
    this.#folder = resolve(folder);
  }

  /** Imports new files that are unchanged since the previous call; undefined if there are none. */
  poll(register: Register, options: ImportOptions): ImportReport | undefined {
    const points = listPoints(register).map((one) => [
      one.id,
      one.direction,
      one.firstDay,
      one.lastDay,
    ]);
    const asksBeforeImport = readSetting(register, 'asksBeforeImport');
    const asksWhenUnsure = readSetting(register, 'asksWhenUnsure');
    const answers = [
      listSavedProfiles(register),
      listSpreadFormats(register),
      asksBeforeImport,
      asksWhenUnsure,
    ];
    for (const path of [...this.#withUnknown.release(points), ...this.#refused.release(answers)])
      this.#imported.delete(path);
    const stamps = stampFiles(this.#folder);
    const ready = [...stamps].filter(
      ([path, stamp]) => this.#previous.get(path) === stamp && this.#imported.get(path) !== stamp,
    );
    this.#previous = stamps;
    if (ready.length === 0) return undefined;
    const paths = ready.map(([path]) => path);
    const report = importData(register, paths, { ...options, isWatched: true });
    handOverRegister(register.dir);
    const refused = new Set(report.refused.flatMap(listEnclosing));
    const waiting = new Set(report.questioned.map(({ name }) => name));
    const unassigned = new Set(
      report.questioned
        .filter(({ questions }) =>
          questions.some(({ kind }) => kind === 'point' || kind === 'pointNumber'),
        )
        .flatMap(listEnclosing),
    );
    for (const [path, stamp] of ready) {
      this.#imported.set(path, stamp);
      const hasUnknown = report.unknown.length > 0 && !waiting.has(path);
      if (hasUnknown || unassigned.has(path)) this.#withUnknown.paths.add(path);
      if (refused.has(path)) this.#refused.paths.add(path);
    }
    return report;
  }
}
