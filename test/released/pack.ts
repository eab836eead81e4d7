// Packs a network that a release stored, as `busbar demo` leaves it, into the folder of that
// release: without what only people read, its options files fit for any folder.
//   busbar demo --dir DIR --json >SUMMARY ...
//   node dist/test/released/pack.js COMMIT DIR SUMMARY [HOME]
// HOME: folder of a home that joined it, of which nothing runs any more.
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { ProtocolError } from '../../core/src/errors.js';
import { HOME, keepArchive } from './stored.js';

const FOR_PEOPLE = /^(report\.html|homes\.(log|notes))$/;

function copyNetwork(from: string, to: string): void {
  for (const name of readdirSync(from).filter((one) => !FOR_PEOPLE.test(one))) {
    cpSync(join(from, name), join(to, name), { recursive: true });
    const config = join(to, name, 'node.toml');
    if (existsSync(config))
      writeFileSync(config, readFileSync(config, 'utf8').replaceAll(from, '@DIR@'));
  }
}

function main([release, network, summary, home]: readonly string[]): void {
  if (release === undefined || network === undefined || summary === undefined)
    throw new ProtocolError('USAGE', 'which release, which network, which summary?');
  const { periods } = JSON.parse(readFileSync(summary, 'utf8')) as {
    periods: { trades: number }[];
  };
  if (periods.some(({ trades }) => trades === 0))
    throw new ProtocolError('USAGE', 'a period has no trade: run the demo as README.md says');
  const parent = mkdtempSync(join(tmpdir(), 'busbar-pack-'));
  try {
    const name = basename(network);
    const dir = join(parent, name);
    mkdirSync(dir);
    copyNetwork(resolve(network), dir);
    copyFileSync(summary, join(dir, 'summary.json'));
    if (home !== undefined) cpSync(home, join(dir, HOME), { recursive: true });
    keepArchive(release, name, { dir: parent, names: [name] });
  } finally {
    rmSync(parent, { recursive: true, force: true });
  }
}

main(process.argv.slice(2));
