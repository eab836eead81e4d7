// What the agent must not forget (agent/keep.ts): openings of sealed bids, signed transactions, the
// registers of the meter. One file of JSON lines, [name, value] or [name] for what is dropped; the
// newest line of a name counts. It is written anew when most of it is outdated.
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Keep, MemoryKeep } from '../../../client/src/agent/keep.js';
import { appendDurably, writeDurably, writeFailed } from './durable.js';

/** Lines beyond those that count before the file is written anew. */
const SPARE_LINES = 1000;

type Line = readonly [name: string, value?: string];
const textOf = (line: Line): string => `${JSON.stringify(line)}\n`;

export class Notebook implements Keep {
  readonly #path: string;
  readonly #values = new Map<string, string>();
  #lines = 0;
  #bytes = 0;

  /** Throws STORE_DAMAGED where more than the last line does not read. */
  constructor(path: string) {
    this.#path = path;
    this.#read();
  }

  entries(): Iterable<readonly [string, string]> {
    return this.#values.entries();
  }

  /** Throws STORE_WRITE: then it is not kept, and nothing may follow from it. */
  put(name: string, value: string): void {
    this.#append([[name, value]], appendDurably);
    this.#values.set(name, value);
    this.#tidyUp(1);
  }

  drop(names: readonly string[]): void {
    const there = names.filter((name) => this.#values.delete(name));
    if (there.length === 0) return;
    this.#append(
      there.map((name) => [name]),
      appendFileSync,
    );
    this.#tidyUp(there.length);
  }

  #append(lines: readonly Line[], append: (path: string, text: string) => void): void {
    const text = lines.map(textOf).join('');
    try {
      append(this.#path, text);
      this.#bytes += Buffer.byteLength(text);
    } catch (cause) {
      // A disk that is full may have taken half a line.
      if (existsSync(this.#path)) truncateSync(this.#path, this.#bytes);
      throw cause instanceof ProtocolError ? cause : writeFailed(this.#path, cause);
    }
  }

  #tidyUp(added: number): void {
    this.#lines += added;
    if (this.#lines <= this.#values.size + SPARE_LINES) return;
    const text = [...this.#values].map(textOf).join('');
    writeDurably(this.#path, text);
    this.#bytes = Buffer.byteLength(text);
    this.#lines = this.#values.size;
  }

  #read(): void {
    const { lines, bytes, whole } = linesIn(this.#path);
    // A line that was being written when the power went was never waited for: it does not count.
    if (whole < bytes) truncateSync(this.#path, whole);
    for (const [name, value] of lines)
      if (value === undefined) this.#values.delete(name);
      else this.#values.set(name, value);
    this.#lines = lines.length;
    this.#bytes = whole;
  }
}

/** For commands beside the program, which may be writing: the file stays as it is. */
export function keptIn(path: string): Keep {
  const keep = new MemoryKeep();
  for (const [name, value] of linesIn(path).lines)
    if (value === undefined) keep.drop([name]);
    else keep.put(name, value);
  return keep;
}

interface Written {
  readonly lines: readonly Line[];
  readonly bytes: number;
  /** Bytes of whole lines. */
  readonly whole: number;
}

/** Throws STORE_DAMAGED. */
function linesIn(path: string): Written {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT')
      return { lines: [], bytes: 0, whole: 0 };
    throw damaged(path, (error as Error).message);
  }
  const whole = bytes.lastIndexOf('\n') + 1;
  const texts = bytes.toString('utf8', 0, whole).split('\n').slice(0, -1);
  const lines = texts.map((text, i) => {
    const line = parse(text);
    if (line?.[0] === undefined) throw damaged(path, `line ${i + 1} is damaged`);
    return line;
  });
  return { lines, bytes: bytes.length, whole };
}

function damaged(path: string, why: string): ProtocolError {
  const way =
    'Keep a copy of the file, delete that line and start again; the data on that line will be lost';
  return new ProtocolError('STORE_DAMAGED', `${path}: ${why}. ${way}`, { path });
}

function parse(line: string): Line | undefined {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch {
    return undefined;
  }
  const isLine =
    Array.isArray(json) && json.length <= 2 && json.every((e) => typeof e === 'string');
  return isLine ? (json as unknown as Line) : undefined;
}
