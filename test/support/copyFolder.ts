// A process that closes a file loses all its locks on that file, those of SQLite too
// (https://sqlite.org/howtocorrupt.html, 2.2). A test therefore lets another process copy a folder
// with a register.
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';

export function copyFolder(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  execFileSync('cp', ['-pR', `${from}/.`, to]);
}
