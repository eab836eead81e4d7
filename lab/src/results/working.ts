// How far long work is, on stderr: one line that is rewritten on a terminal, elsewhere a line now
// and then. Work that is over within a second says nothing.
import { printDiagnostic } from '../../../platform/src/print.js';

const QUIET_MS = 1000;
const EVERY_MS = { terminal: 100, file: 10_000 };

export class Working {
  /** undefined: no work is under way. */
  #nextMs: number | undefined;
  #isOpen = false;

  /** Cheap enough for every step. */
  show(what: string, done: number, of: number): void {
    const now = performance.now();
    this.#nextMs ??= now + QUIET_MS;
    if (now < this.#nextMs) return;
    const { isTTY, columns } = process.stderr;
    this.#nextMs = now + (isTTY ? EVERY_MS.terminal : EVERY_MS.file);
    const line = `${what}: ${done} of ${of}`;
    if (isTTY) process.stderr.write(`\r\u001b[2K${line.slice(0, columns - 1)}`);
    else printDiagnostic(line);
    this.#isOpen = isTTY;
  }

  end(): void {
    if (this.#isOpen) process.stderr.write('\r\u001b[2K');
    this.#isOpen = false;
    this.#nextMs = undefined;
  }
}
