// Copies of the folders and files that hold the state of a development chain. Whoever writes them
// must be stopped meanwhile.
import { cpSync, existsSync, lstatSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';

/** A home keeps its socket open while its state is replaced. */
const isSocket = (path: string): boolean => lstatSync(path).isSocket();

function removeFiles(path: string): void {
  if (!existsSync(path) || isSocket(path)) return;
  if (!lstatSync(path).isDirectory()) rmSync(path);
  else for (const name of readdirSync(path)) removeFiles(join(path, name));
}

function copyFiles(from: string, to: string): void {
  if (existsSync(from)) cpSync(from, to, { recursive: true, filter: (path) => !isSocket(path) });
}

/** `Memory` is the state that is in no file. */
export class Snapshots<Memory> {
  readonly #folder = mkdtempSync(join(tmpdir(), 'busbar-snapshots-'));
  readonly #paths: readonly string[];
  readonly #memories = new Map<string, Memory>();

  /** Removes all copies. */
  readonly close = (): void => {
    rmSync(this.#folder, { recursive: true, force: true });
    process.off('exit', this.close);
  };

  constructor(paths: readonly string[]) {
    this.#paths = paths;
    process.once('exit', this.close);
  }

  save(memory: Memory): string {
    const id = String(this.#memories.size + 1);
    for (const [i, path] of this.#paths.entries()) copyFiles(path, this.#locate(id, i));
    this.#memories.set(id, memory);
    return id;
  }

  /** Throws NOT_FOUND. */
  getMemory(id: string): Memory {
    if (this.#memories.has(id)) return this.#memories.get(id) as Memory;
    throw new ProtocolError('NOT_FOUND', 'no snapshot has this id: use one that this run returned');
  }

  restore(id: string): void {
    for (const [i, path] of this.#paths.entries()) {
      removeFiles(path);
      copyFiles(this.#locate(id, i), path);
    }
  }

  #locate(id: string, index: number): string {
    return join(this.#folder, id, String(index));
  }
}
