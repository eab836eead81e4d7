// The help: grouped by audience, short, and complete.
import assert from 'node:assert/strict';
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { Command } from 'commander';
import { ALL_GROUPS, MAIN_GROUPS, TOPICS } from '../src/help/groups.js';
import { isConsoleMethod } from '../src/console/callMethod.js';
import { OVERLAPS } from '../src/help/overlaps.js';
import { HELP_PAGES } from '../src/help/programHelp.js';
import { REDIRECTS } from '../src/help/redirects.js';
import { isSharedOption } from '../src/help/sharedOptions.js';
import { SUMMARIES } from '../src/help/summaries.js';
import { withSubmit } from '../src/options/signing.js';
import type { CommandModule } from './run.js';
import { adviseOnWord, findUnknownWord } from '../src/help/unknownWord.js';
import { METHODS } from '../../rpc/src/methods/table.js';

const FOLDER = join(import.meta.dirname, '..', 'src', 'commands');
const program = new Command('busbar');
for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.js')))
  ((await import(join(FOLDER, file))) as Partial<CommandModule>).register?.(program);
const NAMES = program.commands.map((command) => command.name()).sort();
const GUESTS = NAMES.filter((name) => !existsSync(join(FOLDER, `${name}.js`)));

function runBusbar(args: readonly string[], env: object = {}): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, ['bin/busbar.js', ...args], {
    encoding: 'utf8',
    env: { ...process.env, BUSBAR_DIR: undefined, ...env },
  });
}

function readHelp(...args: readonly string[]): string {
  const { status, stdout, stderr } = runBusbar(args);
  assert.equal(status, 0, stderr);
  return stdout;
}

const findListedCommands = (help: string): readonly string[] =>
  [...help.matchAll(/^ {2}([a-z][a-z-]*) {2}/gm)].map(([, name = '']) => name);

test('every command is in exactly one group, and "help all" lists it', () => {
  assert.deepEqual(ALL_GROUPS.flatMap(({ commands }) => commands).sort(), NAMES);
  assert.deepEqual([...findListedCommands(readHelp('help', 'all'))].sort(), NAMES);
});

test('every command has its summary in the table, and nowhere else', () => {
  assert.deepEqual([...SUMMARIES.keys()].sort(), NAMES);
  for (const command of program.commands) assert.equal(command.description(), '', command.name());
});

test('a command that shares the file of another is loaded with its options', () => {
  assert.ok(GUESTS.length > 0);
  for (const name of GUESTS) assert.match(readHelp('help', name), /^ {2}--(rpc,|dir) /m, name);
});

test('the version and the lists of commands load no command', () => {
  const listLoaded = (...args: readonly string[]): ReadonlySet<string> => {
    const { status, stderr } = spawnSync(process.execPath, ['dist/cli/src/main.js', ...args], {
      encoding: 'utf8',
      env: { ...process.env, NODE_DEBUG: 'esm' },
      maxBuffer: 1 << 26,
    });
    assert.equal(status, 0);
    return new Set(stderr.match(/(?<=cli\/src\/commands\/)\w+/g));
  };
  for (const args of [['--version'], ['--help'], ['help'], ['help', 'all']])
    assert.deepEqual(listLoaded(...args), new Set(), args.join(' '));
  assert.deepEqual(listLoaded('help', 'keys'), new Set(['keys']));
});

test('no topic or redirected word hides a command', () => {
  const words = [...HELP_PAGES.keys(), ...REDIRECTS.keys(), ...NAMES, 'help'];
  assert.equal(new Set(words).size, words.length);
});

test('the main help fits 40 lines of 80 columns and points to every topic', () => {
  const help = readHelp('--help');
  const lines = help.trimEnd().split('\n');
  assert.ok(lines.length <= 40, `${lines.length} lines`);
  for (const line of lines) assert.ok(line.length <= 80, line);
  assert.deepEqual(
    lines.filter((line) => /^\S.*:$/.test(line)),
    ['Get started:', 'Your home:', 'Your community:', 'Your node:', 'Programs:', 'More commands:'],
  );
  assert.deepEqual(
    findListedCommands(help),
    MAIN_GROUPS.flatMap(({ commands }) => commands),
  );
  for (const name of HELP_PAGES.keys()) assert.ok(help.includes(`busbar help ${name} `), name);
  assert.equal(readHelp('help'), help);
});

test('a topic lists its commands', () => {
  for (const { name, commands } of TOPICS)
    assert.deepEqual(findListedCommands(readHelp('help', name)), commands);
});

test('a command shows its examples and own options first, and only names shared options', () => {
  const help = readHelp('order', 'submit', '--help');
  assert.match(help, /^Usage: busbar order submit .*\nExamples?:\n.*\nOptions:\n.*\nShared opt/s);
  assert.match(help, /^ {2}--rpc, --token, --dir, --config, --node, --key, --password-file,/m);
  assert.doesNotMatch(help, /--rpc <url>/);
  assert.equal(help.match(/^Example/gm)?.length, 1);
  assert.equal(readHelp('help', 'order', 'submit'), help);
  assert.equal(readHelp('help', 'order'), readHelp('order', '--help'));
});

test('an option with a meaning of its own is described even if a shared one has its name', () => {
  assert.match(readHelp('home', 'status', '--help'), /^ {2}--dir <dir> .*\(default: "home"\)/m);
});

test('"help options" describes the ten shared options as commands declare them', () => {
  const help = readHelp('help', 'options');
  assert.equal(help.match(/^ {2}-/gm)?.length, 10);
  for (const option of withSubmit(new Command()).options) {
    assert.ok(isSharedOption(option), option.flags);
    assert.equal(option.defaultValue, undefined);
    assert.ok(help.includes(`  ${option.flags} `), option.flags);
    assert.ok(help.includes(option.envVar ?? ''), option.flags);
  }
});

test('wrong usage has the style of every other error, and says where to read on', () => {
  const cases = [
    ['nonsense --json', /unknown command 'nonsense'\nFor a list .* busbar help all\n$/],
    ['help topup', /unknown command 'topup'.*busbar home topup +show how to pay/s],
    ['points', undefined],
    ['home balance', /unknown command 'home balance'.*busbar balance .*help home\n$/s],
    ['send M1', /missing required argument 'amount'\n.* busbar help send\n$/],
    ['home status --jsno', /unknown option '--jsno'\n.* busbar help home status\n$/],
  ] as const;
  for (const [line, pattern] of cases) {
    const { status, stdout, stderr } = runBusbar(line.split(' '));
    assert.deepEqual([status, stdout], [2, ''], line);
    assert.match(stderr, pattern ? /^busbar: USAGE: / : /^Usage: busbar points/);
    if (pattern) assert.match(stderr, pattern);
  }
});

test('an unknown word leads to what it means, and to no distant spelling', () => {
  const expected = {
    join: 'run',
    bill: 'statement',
    invoice: 'console',
    health: 'doctor',
    tariff: 'market prices',
    prices: 'market prices',
    peers: 'rpc node_peers',
    bid: 'order submit',
    sell: 'order submit',
    buy: 'order submit',
    explorer: 'console',
    transfer: 'send',
    topup: 'home topup',
    payout: 'home payout',
    logs: 'home log',
    validators: 'validator list',
    credit: 'points issue',
    journal: 'account journal',
    ordre: 'order',
    Blocks: 'block',
    billing: 'help billing',
    'home stauts': 'home status',
    'points credit': 'points issue',
    'help account send': 'send',
    'home alerts webhok': 'home alerts webhook',
    stop: undefined,
    'home stop': undefined,
    spin: undefined,
    constructor: undefined,
  };
  for (const [typed, command] of Object.entries(expected)) {
    const unknown = findUnknownWord(program, typed.split(' ')) ?? assert.fail(typed);
    const advice = adviseOnWord(program, unknown).join('\n');
    assert.equal(/^ {2}busbar (.+?) {2}/m.exec(advice)?.[1], command, typed);
  }
});

test('version is another name for --version', () => {
  assert.equal(readHelp('version'), readHelp('--version'));
});

test('an older Node.js than the package needs is refused by name', () => {
  const preload = "Object.defineProperty(process.versions,'node',{value:'24.21.0'})";
  const env = { NODE_OPTIONS: `--import=data:text/javascript,${preload}` };
  const { status, stdout, stderr } = runBusbar(['--version'], env);
  assert.deepEqual([status, stdout], [1, '']);
  assert.match(stderr, /^busbar: CONFIG: this is Node\.js 24\.21\.0, but Busbar needs 26 or later/);
});

test('on Windows, a command that fails names WSL', () => {
  const preload = "Object.defineProperty(process,'platform',{value:'win32'})";
  const env = { NODE_OPTIONS: `--import=data:text/javascript,${preload}` };
  assert.match(runBusbar(['--no-such-option'], env).stderr, /run Busbar in WSL\.\n$/);
});

test('of commands that overlap, the main help lists one, and the others lead to it', () => {
  const listed = findListedCommands(readHelp('--help'));
  for (const { lead, others } of OVERLAPS) {
    assert.ok(listed.includes(lead.split(' ')[0] ?? ''), lead);
    for (const other of Object.keys(others)) {
      assert.ok(!listed.includes(other), other);
      const help = readHelp('help', ...other.split(' ')).replaceAll(/\s+/g, ' ');
      assert.ok(help.includes(`use "busbar ${lead}"`), other);
    }
  }
});

test('every suggested command line exists', () => {
  const overlapping = OVERLAPS.flatMap(({ lead, others }) => [lead, ...Object.keys(others)]);
  for (const line of [...[...REDIRECTS.values()].flat().map(([one]) => one), ...overlapping]) {
    let command: Command | undefined = program;
    for (const word of line.split(' '))
      if (word.startsWith('--')) assert.ok(command?.options.some(({ long }) => long === word));
      else if (command?.name() === 'rpc')
        assert.ok(Object.hasOwn(METHODS, word) || isConsoleMethod(word), word);
      else command = command?.commands.find((child) => child.name() === word);
    assert.ok(command, line);
  }
});

test('start finds node.toml by --dir or BUSBAR_DIR, and --config overrides both', (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-help-'));
  t.after(() => rmSync(dir, { recursive: true }));
  assert.equal(runBusbar(['start']).status, 2);
  assert.match(runBusbar(['start', '--dir', dir]).stderr, /NOT_FOUND: .*node\.toml does not exist/);
  // The error for a malformed file shows which file was read.
  for (const name of ['node.toml', 'other.toml']) writeFileSync(join(dir, name), '=');
  assert.match(runBusbar(['start', '--dir', dir]).stderr, /CONFIG: .*node\.toml/);
  assert.match(runBusbar(['start'], { BUSBAR_DIR: dir }).stderr, /CONFIG: .*node\.toml/);
  const both = runBusbar(['start', '--dir', dir, '--config', join(dir, 'other.toml')]);
  assert.match(both.stderr, /CONFIG: .*other\.toml/);
});

test('a period that is not a number is explained with a whole number', () => {
  const { status, stderr } = runBusbar(['parked', 'retry', '--period', 'abc']);
  assert.equal(status, 1);
  assert.match(stderr, /AMOUNT_GRAMMAR: period: expected a whole number, such as 12\n/);
});
