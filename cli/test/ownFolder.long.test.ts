// A node in a folder that a person put together: relative paths, an editor's byte order mark in
// each file, the password in a file; and its operator, who names its options in place of a token.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';
import { loadOptions } from '../../node/src/config.js';
import { writeKeyFile } from '../../platform/src/keyfile.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { addressOf } from '../../operator/src/connection/client.js';
import { centreKeyIn } from '../../operator/src/connection/ownNode.js';
import { reservePorts } from '../../operator/src/connection/tcpPorts.js';
import { until } from '../../test/support/until.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-own-'));
let node: ChildProcess | undefined;
after(async () => {
  const ended = new Promise((done) => node?.once('exit', done) ?? done(undefined));
  node?.kill();
  await ended;
  rmSync(dir, { recursive: true });
});

const MARK = '\ufeff';
const config = join(dir, 'node.toml');
const write = (name: string, text: string): void =>
  writeFileSync(join(dir, name), `${MARK}${text}`, { mode: 0o600 });

const status = (): Promise<string | undefined> =>
  new Promise((done) => {
    execFile(process.execPath, [PROGRAM, 'status', '--config', config], (_, out) =>
      done(out || undefined),
    );
  });

test('it starts from anywhere, and its operator asks it by its options', async () => {
  const [p2p, rpc] = await reservePorts(2);
  const { seed: secret, key: publicKey } = person('centre');
  const protection = { password: 'a long one', n: 2 ** 12 };
  writeKeyFile(join(dir, 'key.json'), { kind: 'ed25519', secret, publicKey }, protection);
  write('key.json', readFileSync(join(dir, 'key.json'), 'utf8'));
  write('secret.txt', 'a long one\n');
  write('genesis.json', JSON.stringify(testGenesis(['ann'])));
  const home = { token: 'that-of-one-household', scopes: ['read'], accounts: ['bb1q'] };
  const tokens = [home, { token: 'that-of-the-operator', scopes: ['read', 'trade', 'operate'] }];
  write('tokens.json', JSON.stringify(tokens));
  const lines = ['name = "c"', 'dataDir = "data"', 'genesis = "genesis.json"', 'verifyWorkers = 0'];
  lines.push(`listen = "/ip4/127.0.0.1/tcp/${p2p}"`, '[keys]', 'file = "key.json"');
  write('node.toml', [...lines, '[rpc]', `port = ${rpc}`, 'tokens = "tokens.json"'].join('\n'));
  const password = ['--password-file', join(dir, 'secret.txt')];
  node = spawn(process.execPath, [PROGRAM, 'start', '--config', config, ...password]);
  const said = await until('it answers', status);
  assert.match(said, /^c\b|centre/m);
  assert.equal(addressOf({ config }).token, 'that-of-the-operator');
  assert.equal(addressOf({ config, token: 'mine' }).token, 'mine');
  assert.deepEqual(addressOf({ dir }), addressOf({ config }));
});

test('paths that were found from where the node is started still are', () => {
  const others = join(dir, 'others.toml');
  writeFileSync(others, 'name = "x"\ndataDir = "cli"\ngenesis = "none.json"\n');
  assert.equal(loadOptions(dir).name, 'c', 'a folder: its node.toml');
  const options = loadOptions(others);
  assert.equal(options.dataDir, 'cli');
  assert.equal(options.genesis, join(dir, 'none.json'));
});

test('a folder of `init` that is copied or moved is a folder of its own', () => {
  const [first, second] = [join(dir, 'first'), join(dir, 'second')];
  const made = spawnSync(process.execPath, [PROGRAM, 'init', first, '--name', 'v', '--plain']);
  assert.equal(made.status, 0, String(made.stderr));
  cpSync(first, second, { recursive: true });
  const { dataDir, genesis, keys, rpc } = loadOptions(join(second, 'node.toml'));
  for (const path of [dataDir, genesis, keys.file, rpc.tokens])
    assert.ok(path?.startsWith(second), path);
});

test('what a centre signs takes its key from the folder of its node', () => {
  const folder = join(dir, 'net', 'centre');
  const asked = ['init', folder, '--name', 'c', '--role', 'centre', '--plain'];
  assert.equal(spawnSync(process.execPath, [PROGRAM, ...asked]).status, 0);
  const { file } = loadOptions(join(folder, 'node.toml')).keys;
  assert.ok(file?.startsWith(folder));
  assert.equal(centreKeyIn({ dir: folder }), file);
  assert.equal(centreKeyIn({ config: join(folder, 'node.toml') }), file);
  assert.equal(
    centreKeyIn({ dir: join(dir, 'net') }),
    file,
    'a network has a folder for each node',
  );
  assert.equal(centreKeyIn({ dir: join(dir, 'first') }), undefined, 'of a validator');
});

test('where its options say too little, that is said', () => {
  const free = join(dir, 'free.toml');
  writeFileSync(free, 'name = "x"\ndataDir = "data"\n[rpc]\nport = 0\n');
  assert.throws(() => addressOf({ config: free }), /rpc\.port is 0/);
  writeFileSync(free, 'name = "x"\ndataDir = "data"\n[rpc]\nhost = "::"\n');
  assert.throws(() => addressOf({ config: free }), /no token with the scope operate/);
  assert.equal(addressOf({ config: free, token: 't' }).url, 'http://[::1]:9100');
});
