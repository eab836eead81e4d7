// A question to the person at the keyboard. On stderr, since stdout is for results.
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { ProtocolError } from '../../core/src/errors.js';

/** What was typed; undefined where there is nobody to ask. */
export async function askLine(question: string): Promise<string | undefined> {
  if (!process.stdin.isTTY) return undefined;
  const lines = createInterface({ input: process.stdin, output: process.stderr });
  return new Promise((resolve) => {
    lines.once('close', () => resolve(undefined));
    lines.question(question, (answer) => {
      resolve(answer.trim());
      lines.close();
    });
  });
}

/** Whether the person at the keyboard types `yes`; undefined where there is nobody to ask. */
export async function confirmed(question: string): Promise<boolean | undefined> {
  if (!process.stdin.isTTY) return undefined;
  return (await askLine(question)) === 'yes';
}

/** Asks without showing what is typed. Throws USAGE where the person leaves it (Ctrl-C, Ctrl-D). */
export function askSecret(prompt: string): Promise<string> {
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: process.stdin, output: silent, terminal: true });
  process.stderr.write(prompt);
  return new Promise((resolve, reject) => {
    lines.once('close', () => {
      process.stderr.write('\n');
      reject(new ProtocolError('USAGE', 'no password was entered'));
    });
    lines.question('', (answer) => {
      resolve(answer);
      lines.close();
    });
  });
}
