// A household and its operator, as processes: commands with what they print, and the QR code of an
// invitation as a phone reads it.
import { type ChildProcess, execFile } from 'node:child_process';
import decodeQr from 'qr/decode.js';
import { PROGRAM } from '../../operator/src/installation.js';

export interface Ran {
  readonly code: number;
  readonly out: string;
  readonly said: string;
}

export interface Running {
  readonly child: ChildProcess;
  readonly ended: Promise<Ran>;
  /** What it has said on stderr so far. */
  readonly said: () => string;
}

export function start(cwd: string, ...args: readonly string[]): Running {
  let said = '';
  let child: ChildProcess | undefined;
  const ended = new Promise<Ran>((done) => {
    child = execFile(process.execPath, [PROGRAM, ...args], { cwd }, (error, out, err) =>
      done({ code: error === null ? 0 : Number(error.code ?? 1), out, said: err }),
    );
  });
  child?.stderr?.on('data', (text: string) => (said += text));
  return { child: child as ChildProcess, ended, said: () => said };
}

export const run = (cwd: string, ...args: readonly string[]): Promise<Ran> =>
  start(cwd, ...args).ended;

/** Pixels of a module. */
const SCALE = 4;
/** What is light in the upper and in the lower half of a character. */
const LIGHT: Readonly<Record<string, readonly [boolean, boolean]>> = {
  ' ': [false, false],
  '▀': [true, false],
  '▄': [false, true],
  '█': [true, true],
};

/** The text of the QR code that a command printed. */
export function scanned(out: string): string {
  const lines = out.split('\n').filter((line) => line.length > 20 && /^[ ▀▄█]+$/.test(line));
  const rows = lines.flatMap((line) =>
    [0, 1].map((half) => [...line].map((char) => LIGHT[char]?.[half as 0 | 1] === true)),
  );
  const [width, height] = [SCALE * (rows[0]?.length ?? 0), SCALE * rows.length];
  const data = new Uint8Array(width * height * 4).fill(255);
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++)
      if (rows[Math.floor(y / SCALE)]?.[Math.floor(x / SCALE)] !== true)
        data.fill(0, 4 * (y * width + x), 4 * (y * width + x) + 3);
  return decodeQr({ width, height, data });
}
