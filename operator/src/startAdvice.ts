// How to start a node or a home again. In a folder of `busbar run`, the role's own command would
// run it without its pages at port 9500, and lock the package's service out.
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

/** Whether `busbar run` has run the node or home in this folder. */
export function belongsToRun(roleDir: string): boolean {
  const dir = resolve(roleDir);
  const holders = ['community', 'home'].includes(basename(dir)) ? [dir, dirname(dir)] : [dir];
  return holders.some((holder) => existsSync(join(holder, 'access', 'certificate.pem')));
}

/** Completes "start it with ...". `command` applies to any folder but one of `busbar run`. */
export const describeStart = (roleDir: string, command: string): string =>
  belongsToRun(roleDir) ? 'busbar run, or the service or container that runs it' : command;
