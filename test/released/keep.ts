// Keeps what a release promises; run on the build of that release, whose stored networks lie in its
// folder already: the reference pages, the answers about those networks, and the program, small.
//   node dist/test/released/keep.js COMMIT [version|reference|program|answers|commands|statements]
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { assert, present } from '../../core/src/assert.js';
import { ProtocolError } from '../../core/src/errors.js';
import { LANGUAGES } from '../../bills/src/statement/words.js';
import {
  byProgram,
  type Commands,
  folderLines,
  offlineLines,
  onlineLines,
  type Printed,
  printedBy,
  writeFiles,
} from './commands.js';
import { StoredNetwork } from './opened.js';
import { PAGES } from './promises.js';
import { type Asked, askAll } from './questions.js';
import {
  ASKED,
  fileOf,
  keepAnswers,
  keepArchive,
  keepCommands,
  networksOf,
  PROGRAM,
  unpackNetwork,
  unpackProgram,
  VERSION_FILE,
} from './stored.js';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const BUNDLE = 'dist/bundle/cli';

async function answers(release: string, name: string, dir: string): Promise<readonly Asked[]> {
  const net = new StoredNetwork(unpackNetwork(release, name, dir));
  try {
    return await askAll(net, (await net.open(ASKED)).client);
  } finally {
    await net.close();
  }
}

/** The bundle as it is started, without its maps; libraries with native code stay outside. */
async function packProgram(release: string, dir: string): Promise<void> {
  const parts = readdirSync(join(ROOT, BUNDLE)).filter((name) => name.endsWith('.js'));
  await build({
    entryPoints: parts.map((name) => join(ROOT, BUNDLE, name)),
    outdir: join(dir, BUNDLE),
    minify: true,
    logLevel: 'warning',
  });
  mkdirSync(join(dir, 'bin'));
  for (const name of ['package.json', 'bin/busbar.js']) cpSync(join(ROOT, name), join(dir, name));
  cpSync(join(ROOT, 'formats/profiles'), join(dir, 'formats/profiles'), { recursive: true });
  keepArchive(release, PROGRAM, { dir, names: ['package.json', 'bin', 'dist', 'formats'] });
}

async function packAnswers(release: string, dir: string): Promise<void> {
  const all: Record<string, readonly Asked[]> = {};
  for (const name of networksOf(release)) all[name] = await answers(release, name, dir);
  keepAnswers(release, all);
}

const exampleFiles = (): Commands['files'] =>
  Object.fromEntries(
    readdirSync(join(ROOT, 'examples'), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.json'))
      .sort()
      .map((name) => [name, readFileSync(join(ROOT, 'examples', name), 'utf8')]),
  );

/** By the packed program of the release, so that the build that runs does not matter. */
async function packCommands(release: string, dir: string): Promise<void> {
  const program = unpackProgram(release);
  const files = exampleFiles();
  writeFiles(dir, files);
  const offline = await printedBy(byProgram(program, dir), offlineLines(Object.keys(files)));
  const online: Record<string, readonly Printed[]> = {};
  for (const name of networksOf(release)) {
    const net = new StoredNetwork(unpackNetwork(release, name, dir));
    try {
      const node = await net.open(ASKED);
      online[name] = [
        ...(await printedBy(byProgram(program, net.dir), folderLines)),
        ...(await printedBy(byProgram(program, net.dir, node), onlineLines(net))),
      ];
    } finally {
      await net.close();
    }
  }
  keepCommands(release, { files, offline, online });
}

/** A statement of the stored day, for another home in each language. */
async function packStatements(release: string, dir: string): Promise<void> {
  const program = unpackProgram(release);
  mkdirSync(fileOf(release, 'documents'), { recursive: true });
  for (const name of networksOf(release)) {
    const net = new StoredNetwork(unpackNetwork(release, name, dir));
    const names = ['genesis.json'];
    try {
      // A statement waits for a new block, so all nodes run.
      await Promise.all(net.names.map((one) => net.open(one)));
      const node = present(net.nodes.get(ASKED), 'the node that is asked');
      const { time } = await node.client.call('node_status', {});
      const day = ['--day', new Date(Number(time)).toISOString().slice(0, 10), '--zone', 'UTC'];
      for (const [i, language] of LANGUAGES.entries()) {
        const { account } = present(net.summary.homes[i], 'a home for each language');
        const files = [`statement-${language}.html`, ...(i === 0 ? ['statement.json'] : [])];
        const out = ['--language', language, '--out', ...files.map((file) => `DIR/${file}`)];
        const args = ['statement', account, ...day, '--genesis', 'DIR/genesis.json', ...out];
        const printed = await byProgram(program, net.dir, node)(args);
        assert(typeof printed !== 'string', `the release writes a statement, not ${printed}`);
        names.push(...files);
      }
    } finally {
      await net.close();
    }
    keepArchive(release, `documents/${name}`, { dir: net.dir, names });
  }
}

async function packReference(release: string): Promise<void> {
  // `types.ts` reads the names of the home's methods from home.md.
  for (const page of [...PAGES, 'home.md'])
    cpSync(join(ROOT, 'docs/reference', page), fileOf(release, 'reference', page));
}

async function writeVersion(release: string): Promise<void> {
  const text = readFileSync(join(ROOT, 'package.json'), 'utf8');
  const { version } = JSON.parse(text) as { readonly version: string };
  writeFileSync(fileOf(release, VERSION_FILE), `${version}\n`);
}

const PARTS: Readonly<Record<string, (release: string, dir: string) => Promise<void>>> = {
  version: writeVersion,
  reference: packReference,
  program: packProgram,
  answers: packAnswers,
  commands: packCommands,
  statements: packStatements,
};

async function main([release, ...names]: readonly string[]): Promise<void> {
  if (release === undefined) throw new ProtocolError('USAGE', 'which release? its commit');
  for (const [name, pack] of Object.entries(PARTS)) {
    if (names.length > 0 && !names.includes(name)) continue;
    const dir = mkdtempSync(join(tmpdir(), 'busbar-keep-'));
    try {
      await pack(release, dir);
    } finally {
      rmSync(dir, { recursive: true, force: true });
    }
  }
}

await main(process.argv.slice(2));
