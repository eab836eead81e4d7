// Every command that there is, by the files of commands/, with a line that a person could type:
// what it wants has a sound value by its name. Tests that walk here have each new command at once.
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Command } from 'commander';
import { toHex } from '../../core/src/bytes.js';
import { parseAccount } from '../../core/src/ids.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { writeSettings } from '../../home/src/folder/settings.js';
import { referenceOf } from '../../bills/src/payment/reference.js';
import { person } from '../../state/test/harness.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import type { CommandModule } from './run.js';
import { TestNode } from './testNode.js';

const FOLDER = join(import.meta.dirname, '..', 'src', 'commands');
const loaded = await Promise.all(
  readdirSync(FOLDER)
    .filter((name) => name.endsWith('.js'))
    .map((name) => import(join(FOLDER, name)) as Promise<Partial<CommandModule>>),
);
/** Some hold subcommands of another. */
const modules = loaded.filter((one): one is CommandModule => one.register !== undefined);
/** They end the process. */
const ENDS: ReadonlySet<string> = new Set(['run', 'setup', 'start']);

/** A port of this test's own, on which nothing listens. */
const CLOSED = await reservePort();

export const ID = '00'.repeat(32);
export const KEY = toHex(person('new').key);
export const node = await TestNode.start({
  // `upgrade layout` needs a chain that does not have sheets yet.
  genesis: repGenesis(['ann', 'bob'], { layout: 'tree' }),
  modules,
  keys: ['ann', 'bob', 'grid', 'centre'],
});
node.view.block(1000n);
test.after(() => node.stop());
const ann = node.idOf('ann');
export const genesis = node.file('genesis.json');
writeFileSync(genesis, '{}');

/** The folder of a household that has joined. */
const HOME = node.file('household');
const home = homePaths(HOME);
for (const dir of [HOME, home.keys, home.state]) mkdirSync(dir);
copyFileSync(node.file('ann.json'), home.ownerKey);
const homeNode = { name: 'v1', publicKey: KEY, address: `/ip4/127.0.0.1/tcp/${CLOSED}` };
const chainId = toHex(node.view.chain.chainId);
writeSettings(HOME, { format: 1, name: 'Oak', chainId, nodes: [homeNode] });
writeFileSync(home.genesis, JSON.stringify(repGenesis(['ann', 'bob'], { layout: 'tree' })));
const approvals = node.file('upgrade.json');
writeFileSync(
  approvals,
  JSON.stringify({ form: 'busbar-upgrade/1', chainId, version: 9, height: '9000', approvals: [] }),
);
const statement = node.file('statement.csv');
writeFileSync(statement, `date,amount,text\n2025-12-22,1,${referenceOf(parseAccount(ann))}\n`);

/** A sound value by the name of an argument or a mandatory option. */
const SOUND: Readonly<Record<string, string>> = {
  shell: 'bash',
  old: 'v1',
  new: 'v2',
  interval: 'on',
  day: '2025-06-30',
  machine: 'v1',
  household: ann,
  ...{ source: 'wind', preference: 'only' },
  ...{ height: '1', hash: ID, config: genesis },
  ...{ account: ann, amount: '1', contract: ID, contracts: ID, listing: ID, id: ID, offer: ID },
  ...{ meter: ann, method: 'node_status', params: '{}', dir: node.file('new'), file: genesis },
  ...{ market: 'spot', period: '1', side: 'sell', with: node.idOf('bob'), energy: '1' },
  ...{ price: '0.1', out: node.file('deal.json'), reason: 'why', end: '3600000', import: '1' },
  ...{ export: '1', line: 'L1', net: '1', first: '9', name: 'n', organisation: 'o', centre: KEY },
  ...{
    grid: KEY,
    currency: 'EUR',
    'feed-in': '0.08',
    retail: '0.3',
    'public-key': KEY,
    'max-import': '1',
  },
  ...{ from: 'grid', to: 'east', capacity: '100', address: '/dns4/n.example/tcp/9000' },
  ...{
    path: join('examples', 'data', 'lindenhof.csv'),
    'max-export': '1',
    serial: '0',
    ...{ number: '0'.repeat(12), 'old-import': '0', 'old-export': '0' },
    terms: '100 EUR by transfer',
    ...{ until: '3600000', fee: '0.02', limit: '100' },
    parquet: node.file('parquet'),
    url: `http://127.0.0.1:${CLOSED}`,
    ...{ member: 'M1', changes: 'group=a', paths: genesis },
  },
};
const FILES: Readonly<Record<string, string>> = {
  'genesis new': node.file('none.json'),
  'grid feeder': join('examples', 'feeder', 'hill.json'),
  'keys new': node.file('none.json'),
  'keys show': node.file('ann.json'),
  'market clear': join('examples', 'guide', 'reputation.json'),
  'points topups': statement,
  'meter compare': join('examples', 'books', 'company.csv'),
  'market compare': join('examples', 'guide', 'reputation.json'),
  'upgrade sign': approvals,
  'validator key': node.file('bob.json'),
};
/** Of single commands, by the name and the command. */
const OWN: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  file: FILES,
  old: { 'validator replace': 'v1' },
  new: { 'validator replace': 'machine-2' },
  term: { 'validator elect': 'quarter' },
  'min-kwh': { 'validator elect': '100' },
  files: { 'upgrade install': approvals },
  id: { 'genesis add-market': 'beside', 'genesis add-line': 'to-east' },
  // Nothing is sent there.
  server: {
    'home alerts mail': `smtp://127.0.0.1:${CLOSED}`,
    'home alerts mqtt': `mqtt://127.0.0.1:${CLOSED}`,
  },
  from: { 'home alerts mail': 'ann@a.example' },
  to: { 'home alerts mail': 'ann@a.example' },
  kind: { 'meter simulate': 'dlt645' },
  way: { 'home alerts off': 'mail' },
  role: { appoint: 'regulator' },
  layout: { 'upgrade layout': 'sheets' },
  day: { 'tie square': '2025-06-30', 'clock confirm': new Date().toISOString().slice(0, 10) },
};
function sound(name: string, command: string): string {
  const value = OWN[name]?.[command] ?? SOUND[name];
  return value ?? assert.fail(`no sound value of ${name}`);
}

const webAddress = node.file('address.txt');
writeFileSync(webAddress, `http://127.0.0.1:${CLOSED}/\n`);
/** What else a command wants before it looks at an option. */
const BESIDE: Readonly<Record<string, readonly string[]>> = {
  admit: ['--public-key', KEY],
  appoint: ['--public-key', KEY],
  'admit participant': ['--role', 'meter', '--number', '0'.repeat(12), '--public-key', KEY],
  'admit number': ['--role', 'meter', '--participant', ann, '--public-key', KEY],
  'admit import': ['--role', 'meter', '--participant', ann, '--number', '0'.repeat(12)],
  'admit export': ['--role', 'meter', '--participant', ann, '--number', '0'.repeat(12)],
  'sim grid': ['--periods', '2', '--out', node.file('grid')],
  'sim grid periods': ['--out', node.file('grid')],
  'sim grid out': [],
  // Without a figure it only lists them.
  'figures out': ['004-1'],
  // Without days it only shows the notice.
  'market notice': ['30'],
  'market notice days': [],
  'meter bind': ['--public-key', KEY],
  'meter describe': ['--key-holder', 'home'],
  'flex k': ['--g', '1'],
  'flex usual': ['--g', '1'],
  'flex emin': ['--g', '1', '--k', '1'],
  'flex emax': ['--g', '1', '--k', '1'],
  'keys new': ['--plain'],
  'genesis new': ['--feed-in', '0.08', '--retail', '0.3'],
  'genesis add-market': ['--feed-in', '0.08', '--retail', '0.3'],
  init: ['--plain'],
  'retention propose': ['--yes'],
  verifier: ['--out', node.file('verifier.html')],
  'home alerts webhook': ['--address-file', webAddress],
  offer: ['--market', 'spot', '--side', 'sell', '--energy', '1', '--first', '9'],
  // Names of columns are looked for in a statement alone.
  'points payouts': ['--statement', statement, '--yes'],
  'points topups': ['--yes'],
  'validator apply': ['--name', 'oak'],
  'demo season': ['--data', join('cli', 'test')],
  'sim network': ['--validators', '4', '--heights', '2', '--out', node.file('sized')],
};
export interface Leaf {
  readonly path: readonly string[];
  readonly command: Command;
}

function leavesOf(command: Command, path: readonly string[]): readonly Leaf[] {
  const below = command.commands.flatMap((child) => leavesOf(child, [...path, child.name()]));
  // Who only gathers others has no options.
  return command.options.length > 0 || below.length === 0 ? [{ path, command }, ...below] : below;
}
const program = new Command();
for (const { register } of modules) register(program);

/** Every command that comes to an end by itself. */
export const leaves = leavesOf(program, []).filter(({ path }) => !ENDS.has(path[0] ?? ''));

/** With a text for one of its arguments or options. */
export function lineOf({ path, command }: Leaf, name: string, text: string): readonly string[] {
  const words = path.join(' ');
  const args = command.registeredArguments
    .filter((argument) => argument.required || argument.name() === name)
    .map((argument) => (argument.name() === name ? text : sound(argument.name(), words)));
  const long = (option: string): string => option.replace(/^--/, '');
  const takes = command.options.filter((option) => option.required || option.optional);
  const has = (option: string): boolean => takes.some((one) => long(one.long ?? '') === option);
  const given = takes
    .filter((option) => option.mandatory || long(option.long ?? '') === name)
    .flatMap(({ long: of = '' }) => [of, long(of) === name ? text : sound(long(of), words)]);
  const own = BESIDE[`${words} ${name}`] ?? BESIDE[words] ?? [];
  const beside = own.includes(`--${name}`) ? [] : own;
  // In energy sharing, --key names an allocation key instead of a key file.
  const signs = takes.some(({ flags }) => flags === '--key <file>');
  const key = signs && name !== 'key' ? ['--key', node.file('ann.json')] : [];
  const household = path[0] === 'home' ? HOME : node.file('net');
  const dir = has('rpc') ? node.dir : household;
  const at = has('dir') && name !== 'dir' && name !== 'rpc' ? ['--dir', dir] : [];
  return [...path, ...args, ...given, ...beside, ...key, ...at];
}
