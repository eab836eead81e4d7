// A backup brings back the folder of a node, wherever its files were, and nothing of what it has
// signed; a damaged one brings back nothing.
import assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { person } from '../../state/test/harness.js';
import { restoreBackup } from '../src/backup/restore.js';
import { saveBackup } from '../src/backup/save.js';
import { loadOptions } from '../src/config.js';
import { SCRYPT_N_DEMO, writeKeyFile } from '../../platform/src/keyfile.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-backup-'));
after(() => rmSync(dir, { recursive: true }));

const noState = (): never => assert.fail('the backup has no snapshot');

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name).slice(folder.length + 1))
    .sort();

const at = (name: string): string => join(dir, name);

test('a node whose files are anywhere comes back in one folder', async () => {
  const { seed, key } = person('v1');
  const files: Readonly<Record<string, string>> = {
    'else/where.json': '{"genesis":1}',
    'etc/tokens': '[]',
    'data/invitations.json': '{}',
    'data/upgrades/120.json': '{"height":"120"}',
    'data/upgrades/note.txt': 'not of the node',
    'data/sign-state': 'of old days',
    'data/store/000001.log': 'blocks',
    'node.toml': [
      ...[`dataDir = "${at('data')}"`, `genesis = "else/where.json"`, 'name = "v1"'],
      ...['[keys]', `file = "${at('key')}"`, '[rpc]', 'port = 9111', 'tokens = "etc/tokens"'],
    ].join('\n'),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
  }
  const protection = { password: 'right', n: SCRYPT_N_DEMO };
  writeKeyFile(at('key'), { kind: 'ed25519', secret: seed, publicKey: key }, protection);

  const [file, to] = [at('a.backup'), at('back')];
  const config = at('node.toml');
  await assert.rejects(saveBackup(file, { config, password: 'wrong' }), { code: 'KEY_FILE' });
  await saveBackup(file, { config, password: 'right' });
  assert.deepEqual(await restoreBackup(file, to, noState), {
    password: join(to, 'password'),
    state: undefined,
  });
  assert.deepEqual(filesIn(to), [
    ...['data/invitations.json', 'data/upgrades/120.json', 'genesis.json', 'keys/node.json'],
    ...['node.toml', 'password', 'tokens.json'],
  ]);
  assert.equal(readFileSync(join(to, 'genesis.json'), 'utf8'), files['else/where.json']);
  const options = loadOptions(to);
  assert.equal(options.keys.file, join(to, 'keys', 'node.json'));
  assert.deepEqual([options.dataDir, options.rpc.port], [join(to, 'data'), 9111]);
  await assert.rejects(restoreBackup(file, to, noState), { code: 'CONFIG' });

  const good = readFileSync(file);
  const bad = at('bad');
  const contentOf = (folder: string) =>
    filesIn(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
  for (let i = 10; i < good.length; i += 41) {
    writeFileSync(bad, good.subarray(0, i));
    await assert.rejects(
      restoreBackup(bad, at('none'), noState),
      { code: 'FILE_FORMAT' },
      `byte ${i}`,
    );
    const flipped = good.map((byte, j) => (i === j ? byte ^ 4 : byte));
    writeFileSync(bad, flipped);
    try {
      await restoreBackup(bad, at('none'), noState);
    } catch (error) {
      assert.equal((error as { readonly code?: string }).code, 'FILE_FORMAT', `byte ${i}`);
      continue;
    }
    // Some bits change nothing: zeros are copied from other zeros.
    assert.deepEqual(contentOf(at('none')), contentOf(to), `byte ${i}`);
    rmSync(at('none'), { recursive: true });
  }
  assert.ok(!readdirSync(dir).some((name) => name.startsWith('none')));
});

test('a restored folder has its name once its state is in it', async () => {
  const [config, snapshot] = [at('back/node.toml'), at('back/genesis.json')];
  await saveBackup(at('b.backup'), { config, snapshot });
  const { state } = await restoreBackup(at('b.backup'), at('late'), async (folder, saved) => {
    // Who is killed here can restore again.
    assert.ok(!existsSync(at('late')) && existsSync(join(folder, 'node.toml')));
    return readFileSync(saved, 'utf8');
  });
  assert.equal(state, readFileSync(snapshot, 'utf8'));
  assert.ok(!existsSync(at('late/snapshot')));
});
