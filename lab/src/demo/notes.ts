// What the homes of a demo must not forget, in one file: a demo that is killed goes on with the
// bids that it had sealed. It need not outlive a power cut, so nothing waits for the disk.
import {
  appendFileSync,
  existsSync,
  readFileSync,
  renameSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import type { Keep } from '../../../client/src/agent/keep.js';

type Line = readonly [home: string, name: string, value: string | null];

export class Notes {
  readonly #path: string;
  readonly #values = new Map<string, Map<string, string>>();

  constructor(path: string) {
    this.#path = path;
    const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
    const whole = text.slice(0, text.lastIndexOf('\n') + 1);
    // The last line may be half a one: nothing was sent that followed from it.
    if (whole !== text) truncateSync(path, Buffer.byteLength(whole));
    for (const line of whole.split('\n').slice(0, -1)) this.#take(JSON.parse(line) as Line);
  }

  of(home: string): Keep {
    const write = (name: string, value: string | null): void => {
      const line: Line = [home, name, value];
      appendFileSync(this.#path, `${JSON.stringify(line)}\n`);
      this.#take(line);
    };
    return {
      entries: () => [...(this.#values.get(home) ?? [])],
      put: write,
      drop(names) {
        for (const name of names) write(name, null);
      },
    };
  }

  /** The file anew, without what was dropped. */
  compact(): void {
    const lines = [...this.#values].flatMap(([home, values]) =>
      [...values].map(([name, value]) => `${JSON.stringify([home, name, value])}\n`),
    );
    writeFileSync(`${this.#path}.next`, lines.join(''));
    renameSync(`${this.#path}.next`, this.#path);
  }

  #take([home, name, value]: Line): void {
    const values = this.#values.get(home) ?? new Map<string, string>();
    this.#values.set(home, values);
    if (value === null) values.delete(name);
    else values.set(name, value);
  }
}
