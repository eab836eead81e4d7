// An inbox brings 73,000 files a year for 200 points. Backups and recovery copies store them in
// groups.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS } from '../../launcher/src/setup/ports.js';
import { findManifest } from '../../node/src/backup/manifest.js';
import { restoreBackup } from '../../node/src/backup/restore.js';
import { openCopyFiles } from '../../node/src/registerCopy/files.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { updateClaim } from '../src/backups/claim.js';
import { saveContinuous } from '../src/backups/continuous.js';
import { openRegister } from '../src/office/openRegister.js';
import { createRecoveryCode, readRecoveryCode } from '../src/recovery/code.js';
import { findCopies } from '../src/recovery/findCopies.js';
import { installCopy } from '../src/recovery/install.js';
import { updateCopy } from '../src/recovery/update.js';
import { locateRegister } from '../src/register/database.js';
import { locateSource, sweepSourceFiles } from '../src/register/sources.js';

const root = createTempFolder('groups');
const place = { name: 'Test', country: 'AT', zone: 'UTC', dir: join(root, 'community') };
const { dir, config } = await createCommunity({
  ...place,
  market: 'sharing',
  price: '0.1',
  ports: ANY_PORTS,
});
const register = openRegister(dir);
const code = createRecoveryCode(register);
mkdirSync(locateRegister(dir).sources, { recursive: true });

function addSource(bytes: Uint8Array): string {
  const hash = createHash('sha256').update(bytes).digest();
  const sql = `INSERT INTO sources (hash, salt, name, format, options, importedMs, isStored)
    VALUES (?, x'', 'a.csv', 'csv', '{}', 1, 1)`;
  register.run(sql, hash);
  writeFileSync(locateSource(register, hash), bytes);
  return locateSource(register, hash);
}

function listFiles(from: string): string[] {
  const { sources } = locateRegister(from);
  const hash = (name: string) =>
    createHash('sha256')
      .update(readFileSync(join(sources, name)))
      .digest('hex');
  return readdirSync(sources).map((name) => `${name} ${hash(name)}`);
}

async function checkBackup(name: string): Promise<void> {
  await saveContinuous({ config, register }, { what: 'point' });
  const { repository } = updateClaim(config);
  assert.ok((findManifest(join(repository, 'latest'))?.files.length ?? 99) < 30);
  await restoreBackup(repository, join(root, name), async () => undefined);
  assert.deepEqual(listFiles(join(root, name)), listFiles(dir));
}

async function checkCopy(name: string): Promise<void> {
  const files = openCopyFiles(dir);
  await updateCopy(register, files, {});
  const call = async (method: string, { name: piece = '' }) =>
    method === 'node_registerCopies'
      ? { copies: [{ id: files.own.read().id, holder: '' }] }
      : { piece: readFileSync(join(files.ownPieces.path, piece), 'hex') };
  const keys = readRecoveryCode(code);
  const [copy = assert.fail()] = await findCopies({ call } as unknown as RpcClient, keys);
  assert.ok(copy.pieces.length < 50, `${copy.pieces.length} pieces`);
  mkdirSync(join(root, name));
  await installCopy(join(root, name), { copy, folder: files.ownPieces, keys, erasures: [] });
  assert.deepEqual(listFiles(join(root, name)), listFiles(dir));
}

test('grouped files come back: large, empty, imported twice, and beside a lost one', async () => {
  register.transact(() => {
    rmSync(addSource(randomBytes(9)));
    addSource(new Uint8Array(0));
    addSource(Buffer.alloc(5_000_000, 'a large file'));
    for (let i = 0; i < 1025; i++) addSource(Buffer.from(`file ${i % 600}`));
  });
  assert.equal(listFiles(dir).length, 602);
  await checkBackup('first');
  await checkCopy('first copy');
});

test('a dropped file leaves its group, and a repaired one is stored again', async () => {
  const damaged = locateSource(register, createHash('sha256').update('file 550').digest());
  writeFileSync(damaged, 'damaged');
  register.transact(() => register.run('UPDATE sources SET isStored = 0 WHERE id = 555'));
  await saveContinuous({ config, register }, { what: 'point' });
  await updateCopy(register, openCopyFiles(dir), {});
  writeFileSync(damaged, 'file 550');
  register.transact(() => register.run('UPDATE sources SET isStored = 0 WHERE id = 3'));
  sweepSourceFiles(register);
  assert.equal(listFiles(dir).length, 600);
  await checkBackup('second');
  await checkCopy('second copy');
});
