// Ends a process at a point where it writes, as kill -9 does: loaded before its own code (node
// --import), it sees every call by which files come to the disk. It changes none of them, and the
// program knows nothing of it. Each call is a point with a name, such as `sync data/sign-state`; a
// file of orders names the one at which the process dies. Of LevelDB, which calls the system by
// itself, the calls of the program are seen.
import fs, {
  appendFileSync,
  existsSync,
  type PathLike,
  readFileSync,
  renameSync,
  statSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join, relative, resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { Level } from 'level';
import { toHex } from '../../core/src/bytes.js';
import { SPACE } from '../../node/src/store/keys.js';

/** `during`: the call is made, and has not come back. Only calls that take their time have it. */
export type Side = 'before' | 'during' | 'after';

const VARIABLE = 'BUSBAR_WRITE_POINTS';
/** In the folder that the variable names: what to do, and what was seen. */
export const ORDER = 'order';
export const REACHED = 'reached';
export const SIGNED = 'signed';

/** Environment of a process that is watched. `folder`: of the network, its names begin there. */
export const watchedBy = (folder: string): NodeJS.ProcessEnv => ({
  ...process.env,
  [VARIABLE]: folder,
  NODE_OPTIONS: `--import=${import.meta.url}`,
});

type Call = (...args: readonly never[]) => unknown;
const calls = fs as unknown as Record<string, Call>;
const later = fs.promises as unknown as Record<string, Call>;

class Hook {
  readonly #folder: string;
  readonly #names = new Map<number, string>();
  /** A call of Node's own files within another is not another point. */
  #isWithin = false;

  constructor(folder: string) {
    this.#folder = folder;
  }

  install(): void {
    this.#watchOpen();
    for (const [name, verb] of [
      ...[['writeSync', 'write'] as const, ['writeFileSync', 'write'] as const],
      ...[['fsyncSync', 'sync'] as const, ['fdatasyncSync', 'sync'] as const],
      ...[['rmSync', 'remove'] as const, ['mkdirSync', 'make'] as const],
    ])
      this.#watch(name, (at) => `${verb} ${this.#placeOf(at)}`);
    this.#watch('renameSync', (_, to) => `rename to ${this.#placeOf(to)}`);
    this.#watchLater();
    this.#watchLevel();
    syncBuiltinESMExports();
  }

  /** Where it lies in the folder of its node, or of the network. Numbers in names do not matter. */
  #placeOf(at: unknown): string {
    const path = typeof at === 'number' ? (this.#names.get(at) ?? '') : String(at);
    const place = relative(this.#folder, resolve(path))
      .replace(/^(centre|standby|validator-\d+)\//, '')
      // What has its name only once it is whole: one file in it is as good as another.
      .replace(/\.part\/.*/, '.part/*')
      .replace(/\.[0-9a-f]{6,}\.part$/, '.N.part');
    return place === '' ? 'the folder around' : place.replaceAll(/\d+/g, 'N');
  }

  #die(point: string, side: Side): void {
    const order = join(this.#folder, ORDER);
    if (statSync(order, { throwIfNoEntry: false }) === undefined) return;
    if (readFileSync(order, 'utf8') !== `${side} ${point}`) return;
    renameSync(order, `${order}.done`);
    process.kill(process.pid, 'SIGKILL');
  }

  #at(point: string, side: Side): void {
    if (point.includes('..')) return;
    this.#isWithin = true;
    try {
      appendFileSync(join(this.#folder, REACHED), `${side} ${point}\n`);
      this.#die(point, side);
    } finally {
      this.#isWithin = false;
    }
  }

  #watch(name: string, pointOf: (...args: readonly unknown[]) => string): void {
    const call = calls[name] as Call;
    calls[name] = (...args) => {
      if (this.#isWithin || !isChange(name, args[0])) return call(...args);
      const point = pointOf(...args);
      this.#at(point, 'before');
      this.#isWithin = true;
      let result: unknown;
      try {
        result = call(...args);
      } finally {
        this.#isWithin = false;
      }
      if (point.endsWith('/sign-state') && name === 'writeSync') this.#signed(args);
      this.#at(point, 'after');
      return result;
    };
  }

  #signed([, bytes, from, length, at]: readonly unknown[]): void {
    const start = from as number;
    const slot = toHex((bytes as Uint8Array).subarray(start, start + (length as number)));
    this.#isWithin = true;
    appendFileSync(join(this.#folder, SIGNED), `${at} ${slot}\n`);
    this.#isWithin = false;
  }

  #watchOpen(): void {
    const { openSync } = fs;
    fs.openSync = (path: PathLike, flags, mode) => {
      const isNew = !existsSync(path) && String(flags ?? 'r')[0] !== 'r';
      const point = `create ${this.#placeOf(path)}`;
      const isPoint = isNew && !this.#isWithin;
      if (isPoint) this.#at(point, 'before');
      const fd = openSync(path, flags, mode);
      this.#names.set(fd, String(path));
      if (isPoint) this.#at(point, 'after');
      return fd;
    };
  }

  async #during<T>(point: string, call: () => Promise<T>): Promise<T> {
    this.#at(point, 'before');
    const done = call();
    this.#at(point, 'during');
    const result = await done;
    this.#at(point, 'after');
    return result;
  }

  #watchLater(): void {
    const { open, rename, rm } = fs.promises;
    later.open = (async (path: string, ...rest: readonly never[]) => {
      const handle = await open(path, ...rest);
      const { writeFile, sync } = handle;
      const place = this.#placeOf(path);
      handle.writeFile = (...args) =>
        this.#during(`write ${place}`, () => writeFile.apply(handle, args));
      handle.sync = () => this.#during(`sync ${place}`, () => sync.call(handle));
      return handle;
    }) as Call;
    later.rename = ((from: string, to: string) =>
      this.#during(`rename to ${this.#placeOf(to)}`, () => rename(from, to))) as Call;
    later.rm = ((path: string, ...rest: readonly never[]) =>
      existsSync(path)
        ? this.#during(`remove ${this.#placeOf(path)}`, () => rm(path, ...rest))
        : rm(path, ...rest)) as Call;
  }

  #watchLevel(): void {
    const hook = this;
    const level = Level.prototype as unknown as LevelCalls;
    const { _open: open, _chainedBatch: chainedBatch, compactRange } = level;
    level._open = function (options) {
      return hook.#during(`open ${hook.#placeOf(this.location)}`, () => open.call(this, options));
    };
    level.compactRange = function (...args) {
      const point = `compact ${hook.#placeOf(this.location)}`;
      return hook.#during(point, () => compactRange.call(this, ...args));
    };
    level._chainedBatch = function () {
      const batch = chainedBatch.call(this);
      const { _put: put, _write: write } = batch;
      const kinds = new Set<number>();
      batch._put = (key, ...rest) => {
        kinds.add(key[0] ?? 0);
        put.call(batch, key, ...rest);
      };
      batch._write = (options) => {
        const what = KINDS.find(([space]) => kinds.has(space))?.[1] ?? 'dropped';
        const point = `store ${what} in ${hook.#placeOf(this.location)}`;
        return hook.#during(point, () => write.call(batch, options));
      };
      return batch;
    };
  }
}

interface Batch {
  _put(key: Uint8Array, ...rest: readonly unknown[]): void;
  _write(options: object): Promise<void>;
}
interface LevelCalls {
  _open(this: Level, options: object): Promise<void>;
  _chainedBatch(this: Level): Batch;
  compactRange(this: Level, ...args: readonly unknown[]): Promise<void>;
}

/** What a write to the store is about: the first of these that is in it. */
const KINDS: readonly (readonly [space: number, name: string])[] = [
  [SPACE.archived, 'a bundle'],
  [SPACE.tip, 'a block'],
  [SPACE.pruned, 'pruned blocks'],
  [SPACE.bundle, 'dropped receipts'],
  [SPACE.journal, 'transactions'],
  [SPACE.committeeCertificate, 'a committee certificate'],
  [SPACE.whole, 'what is whole'],
  [SPACE.index, 'an index'],
  [SPACE.state, 'a state'],
];

/** To remove what is not there, or make what is, changes nothing. */
function isChange(name: string, at: unknown): boolean {
  if (name === 'rmSync') return existsSync(at as PathLike);
  return name !== 'mkdirSync' || !existsSync(at as PathLike);
}

const folder = process.env[VARIABLE];
if (folder !== undefined && isMainThread) new Hook(folder).install();
