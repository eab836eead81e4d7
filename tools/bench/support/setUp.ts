// A `sharing` community as `busbar setup` of any built checkout creates it.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ANSWERS =
  '--name Bench --country AT --market sharing --price 0.12 --port 0 --host 127.0.0.1 ' +
  '--no-service --no-open --json';

export const listPoints = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => `AT${String(index).padStart(31, '0')}`);

/** Each point gets a member. The node is stopped afterwards. */
export async function createCommunity(
  build: string,
  dir: string,
  points: readonly string[],
): Promise<void> {
  const program = join(build, 'bin/busbar.js');
  const setup = spawn(process.execPath, [program, 'setup', '--dir', dir, ...ANSWERS.split(' ')], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const exit = once(setup, 'exit');
  await Promise.race([once(setup.stdout, 'data'), exit]);
  setup.kill('SIGINT');
  await exit;
  const list = `${dir}-members.csv`;
  const rows = points.map((point, at) => `Member ${at},${point},consumption\n`);
  writeFileSync(list, `name,point,direction\n${rows.join('')}`);
  execFileSync(process.execPath, [program, 'members', 'import', list, '--dir', dir]);
}
