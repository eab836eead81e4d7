// Every command finds the data of `busbar run`, whichever role that has and however it is named.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { Command } from 'commander';
import { findInstalledDir } from '../../launcher/src/setup/defaultDir.js';
import { followRunFolders } from '../src/options/runFolder.js';

const program = new Command('busbar').exitOverride();
const COMMANDS = join(import.meta.dirname, '..', 'src', 'commands');
for (const name of readdirSync(COMMANDS).filter((file) => file.endsWith('.js')))
  (await import(join(COMMANDS, name))).register?.(program);

let chosen: string | undefined;
let advice = '';
followRunFolders(program, (text) => {
  advice = text;
});

/** By their words. Each keeps its options and hooks, but only reports its folder. */
const commands = new Map<string, Command>();
const hasOption = (command: Command, flag: string): boolean =>
  command.options.some(({ long }) => long === flag);
function collect(parent: Command, path: readonly string[]): void {
  for (const command of parent.commands) {
    const words = [...path, command.name()];
    for (const option of command.options) option.makeOptionMandatory(false);
    for (const argument of command.registeredArguments) argument.argOptional();
    command.action(() => {
      chosen = command.optsWithGlobals().dir;
    });
    commands.set(words.join(' '), command);
    collect(command, words);
  }
}
collect(program, []);

async function choose(words: string, ...more: readonly string[]): Promise<string | undefined> {
  [chosen, advice] = [undefined, ''];
  await program.parseAsync([...words.split(' '), ...more], { from: 'user' });
  return chosen;
}

const START_DIR = process.cwd();
let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'busbar-run-folder-'));
  process.env.HOME = root;
  delete process.env.BUSBAR_DIR;
  process.chdir(root);
});
afterEach(() => {
  process.chdir(START_DIR);
  rmSync(root, { recursive: true });
});

/** Returns the file's folder. */
function createFile(path: string, text = ''): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return join(root, dirname(path));
}

function install(outer: string, role: string): string {
  createFile(`${outer}/access/certificate.pem`);
  if (role === 'home') return createFile(`${outer}/home/home.json`);
  return createFile(`${outer}/community/node.toml`, role === 'community' ? '[console]' : '[votes]');
}

const CREATING = ['run', 'demo', 'dev', 'restore', 'home join', 'home recover'];
const WITH_OWN_DEFAULT = ['setup', 'verify'];

function listCommandsFor(role: string): string[] {
  const isFor = (words: string, command: Command): boolean =>
    words.startsWith('home ')
      ? role === 'home'
      : role !== 'home' || words === 'doctor' || hasOption(command, '--rpc');
  return [...commands]
    .filter(([words, command]) => hasOption(command, '--dir') && isFor(words, command))
    .map(([words]) => words)
    .filter((words) => !CREATING.includes(words));
}

for (const role of ['community', 'neighbour', 'home'])
  test(`every command finds a ${role} by --dir, by BUSBAR_DIR and by default`, async () => {
    const all = listCommandsFor(role);
    assert.ok(all.length > 100);
    const [outer, inner] = [join(root, 'outer'), install('outer', role)];
    for (const words of all) assert.equal(await choose(words, '--dir', outer), inner, words);
    const plain = all.filter((words) => !WITH_OWN_DEFAULT.includes(words));
    process.env.BUSBAR_DIR = outer;
    for (const words of plain) assert.equal(await choose(words), inner, words);
    delete process.env.BUSBAR_DIR;
    const usual = install('busbar', role);
    // A container starts commands in /, which has a folder of this name.
    mkdirSync('home');
    for (const words of plain) assert.equal(await choose(words), usual, words);
  });

test('every command that takes a node or its key also takes a folder', () => {
  for (const [words, command] of commands)
    if (
      words !== 'init' &&
      command.options.some(({ flags }) => /^--(config|rpc|key <file>)/.test(flags))
    )
      assert.ok(hasOption(command, '--dir'), words);
});

test('the folders of setup and home join come first, and a named node has no default', async () => {
  const home = install('busbar', 'home');
  const community = createFile('busbar-community/node.toml');
  assert.equal(await choose('points transfer'), community);
  assert.equal(await choose('points transfer', '--rpc', 'http://127.0.0.1:1'), undefined);
  await assert.rejects(choose('send'), /say who pays/);
  process.env.BUSBAR_DIR = install('other', 'home');
  assert.equal(await choose('home payout'), home);
  createFile('home/keys/owner.json');
  assert.equal(await choose('home payout'), 'home');
  for (const words of CREATING) assert.equal(await choose(words, '--dir', 'busbar'), 'busbar');
});

test("a package's folder counts only if the user has none", () => {
  const packaged = [join(root, 'absent'), join(root, 'data')];
  assert.equal(findInstalledDir(packaged), join(root, 'busbar'));
  install('data', 'home');
  assert.equal(findInstalledDir(packaged), join(root, 'data'));
  install('busbar', 'community');
  assert.equal(findInstalledDir(packaged), join(root, 'busbar'));
});

test('without a folder, the advice says where the command belongs', async () => {
  await choose('status');
  assert.match(advice, /busbar run$/);
  install('busbar', 'home');
  await choose('console');
  assert.match(advice, /for the community's computer/);
});
