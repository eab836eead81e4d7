// `busbar genesis` makes each kind of network without an editor: its worked example as it stands in
// the help, every parameter by its name, and what is refused before anything is written.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { Command } from 'commander';
import { toHex } from '../../core/src/bytes.js';
import {
  TRADING_MECHANISMS,
  defaultOf,
  hasParam,
  MARKET_PARAMS,
  type Mechanism,
  OFFSETS,
  type Param,
  PARAM_NAMES,
} from '../../core/src/markets.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { person } from '../../state/test/harness.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { VERSIONS } from '../../core/src/rules.js';
import * as genesis from '../src/commands/genesis.js';
import { runCommand } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'genesis-'));
test.after(() => rmSync(dir, { recursive: true, force: true }));
const run = (...args: readonly string[]) => runCommand([genesis], ['genesis', ...args]);
const key = (name: string): string => toHex(person(name).key);
const read = (file: string) => readGenesis(JSON.parse(readFileSync(file, 'utf8')));
const base = ['--name', 'x', '--currency', 'EUR', '--centre', key('c'), '--grid', key('g')];
const prices = ['--feed-in', '0.08', '--retail', '0.30'];

function helpText(): string {
  const program = new Command();
  genesis.register(program);
  let text = '';
  const command = program.commands[0] as Command;
  command.configureOutput({ writeOut: (part) => (text += part) });
  command.outputHelp();
  return text;
}

test('the worked example of the help makes its network', async () => {
  const text = helpText().replace(/\\\n\s*/g, ' ');
  const lines = [...text.matchAll(/^ {2}\$ busbar genesis (.*)$/gm)].map(([, line = '']) => line);
  assert.ok(lines.length > 4);
  const here = (word: string): string => (word.endsWith('.json') ? join(dir, word) : word);
  const files = new Set(lines.flatMap((line) => line.split(/\s+/)).filter((w) => /json$/.test(w)));
  for (const name of files) {
    if (name === 'g.json') continue;
    const { seed: secret, key: publicKey } = person(name);
    writeKeyFile(here(name), { kind: 'ed25519', secret, publicKey }, 'plain');
  }
  for (const line of lines) {
    const ran = await run(...line.split(/\s+/).map(here));
    assert.equal(ran.code, undefined, `${line}: ${ran.message}`);
  }
  const made = read(here('g.json'));
  assert.deepEqual(
    made.markets.map(({ id, mechanism, params }) => [id, mechanism, params.beside]),
    [
      ['spot', 'uniform', []],
      ['pairs', 'bilateral', ['spot']],
    ],
  );
  assert.equal(made.markets[0]?.offsets[0], 480_000n);
  assert.equal(made.consensus.maxIdleMs, 10_000);
  assert.equal(made.centres.length, 2);
  assert.equal(toHex(made.peers[0]?.publicKey as Uint8Array), toHex(person('centre.json').key));
  assert.deepEqual(made.validators[0]?.creditOf, made.accounts[0]?.publicKey);
  assert.equal(made.feeder[0]?.to, 'east');
});

/** A value as it is typed; those of the default are sound everywhere. */
function typed({ kind, file }: Param, value: unknown): string {
  if (kind === 'edges') return 'a:b,b:c';
  if (kind === 'names') return 'other';
  if (kind === 'tariffs') return '04-01/00:00/0.30/0.08,10-01/06:00/0.30/0.08';
  if (kind === 'flag') return value === true ? 'on' : 'off';
  if (kind === 'ratio') return file === 'coefficientFloor' ? '-1' : decimal(value as bigint, 6);
  if (kind === 'price' || kind === 'energy') return decimal(value as bigint, 3);
  return kind === 'money' ? decimal(value as bigint, 6) : String(value);
}
const decimal = (value: bigint, places: number): string => {
  const digits = value.toString().padStart(places + 1, '0');
  return `${digits.slice(0, -places)}.${digits.slice(-places)}`;
};

function settingsOf(mechanism: Mechanism): readonly string[] {
  const names = PARAM_NAMES.filter((name) => hasParam(mechanism, name));
  const params = names
    .map((name) => [MARKET_PARAMS[name] as Param, defaultOf(mechanism, name)] as const)
    .filter(([param, value]) => value !== undefined && param.isIdle !== true)
    .flatMap(([param, value]) => [
      param.module ? '--module' : '--param',
      `${param.file}=${typed(param, value)}`,
    ]);
  const offsets = OFFSETS[mechanism]
    .filter(({ isIdle }) => isIdle !== true)
    .flatMap((one) => ['--offset', `${one.name}=${one.default}`]);
  return [...params, ...offsets];
}

test('letters of names are written composed, whatever a keyboard sends', async () => {
  const file = join(dir, 'letters.json');
  const named = ['--name', 'Nu\u0308rnberg', ...base.slice(2), ...prices];
  assert.equal((await run('new', file, ...named)).code, undefined);
  assert.equal(JSON.parse(readFileSync(file, 'utf8')).name, 'N\u00fcrnberg');
});

test('every parameter, module and offset of every mechanism can be given', async () => {
  for (const mechanism of TRADING_MECHANISMS) {
    const file = join(dir, `${mechanism}.json`);
    const beside = ['--mechanism', 'uniform', '--market', 'other', '--price-decimals', '3'];
    assert.equal((await run('new', file, ...base, ...prices, ...beside)).code, undefined);
    await run('add-line', file, '--id', 'l', '--from', 'a', '--to', 'b', '--capacity', '9');
    const given = ['--id', 'm', '--mechanism', mechanism, ...settingsOf(mechanism)];
    const ran = await run('add-market', file, ...prices, ...given);
    assert.equal(ran.code, undefined, `${mechanism}: ${ran.message}`);
    await run(
      'add-validator',
      file,
      '--name',
      'v',
      '--organisation',
      'o',
      '--public-key',
      key('v'),
    );
    const market = read(file).markets[1];
    for (const name of PARAM_NAMES) {
      const { kind } = MARKET_PARAMS[name] as Param;
      const usual = defaultOf(mechanism, name);
      if (usual === undefined || ['edges', 'names', 'tariffs'].includes(kind)) continue;
      assert.deepEqual(market?.params[name], usual, `${mechanism} ${name}`);
    }
  }
});

test('what is wrong is refused by its option, and nothing is written', async () => {
  const file = join(dir, 'none.json');
  const refuses = async (word: string, ...args: readonly string[]): Promise<void> => {
    const ran = await run('new', file, ...base, ...prices, ...args);
    assert.equal(ran.code, 'USAGE', `${args.join(' ')}: ${ran.code ?? 'taken'}`);
    assert.ok(ran.message.includes(word), ran.message);
    assert.throws(() => readFileSync(file));
  };
  await refuses('--mechanism', '--mechanism', 'barter');
  await refuses('unknown name fee', '--param', 'fee=1');
  await refuses('NAME=VALUE', '--param', 'minOrder');
  await refuses('given twice', '--param', 'minOrder=1', '--param', 'minOrder=2');
  await refuses('on or off', '--module', 'reward=maybe');
  await refuses('unknown name close', '--mechanism', 'uniform', '--offset', 'close=1');
  await refuses('maxIdleMs', '--consensus', 'maxIdleMs=soon');
  for (const address of [
    'here',
    '/ip4/300.1.1.1/tcp/9000',
    '/dns4/a b/tcp/9',
    '/ip4/1.2.3.4/tcp/0',
  ])
    await refuses('expected an address like', '--centre-address', address);
  await refuses('--standby', '--standby-address', '/dns4/a.example/tcp/9000');
});

test('a file of an older version takes validators, and a market of that version', async () => {
  const keyFile = join(dir, 'old-validator.json');
  const { seed: secret, key: publicKey } = person('old validator');
  writeKeyFile(keyFile, { kind: 'ed25519', secret, publicKey }, 'plain');
  for (const format of VERSIONS) {
    const file = join(dir, `rules-${format}.json`);
    const people = { centres: [{ publicKey: key('c') }], grid: { publicKey: key('g') } };
    writeFileSync(file, JSON.stringify({ format, name: 'x', time: 0, ...people }));
    assert.equal((await run('add-market', file, '--id', 'spot', ...prices)).message, '');
    const names = ['--name', 'v1', '--organisation', 'o1'];
    const added = await run('add-validator', file, ...names, '--public-key', keyFile);
    assert.equal(added.code, undefined, added.message);
    const made = read(file);
    assert.deepEqual([made.format, made.markets[0]?.params.anonymous], [format, format >= 6]);
  }
});

test('no option chooses older rules or the layout tree', async () => {
  const file = join(dir, 'sheets.json');
  for (const option of ['--rules=9', '--layout=tree'])
    assert.match((await run('new', file, ...base, ...prices, option)).message, /unknown option/);
  await run('new', file, ...base, ...prices);
  const validator = ['--name', 'v1', '--organisation', 'o1', '--public-key'];
  await run('add-validator', file, ...validator, toHex(person('v1').key));
  assert.match((await run('check', file)).out, /^layout +sheets$/m);
});
