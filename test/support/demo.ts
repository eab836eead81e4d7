// Runs `busbar demo` as people do, with all nodes in one process.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { PROGRAM } from '../../operator/src/installation.js';
import { createTempFolder } from './tempFolder.js';

/** Rejects if a check of the demo fails. */
export const runDemoCommand = (args: readonly string[]) =>
  promisify(execFile)(process.execPath, [PROGRAM, 'demo', ...args, '--one-process'], {
    cwd: createTempFolder('demo'),
  });

/** Joins the lines of a printed result, so that a sentence can be matched wherever it wraps. */
export const joinLines = (text: string): string => text.replace(/\s+/g, ' ');
