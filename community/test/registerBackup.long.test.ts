// The register's database in a continuous backup, while other connections write and checkpoint.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { Chunks } from '../../node/src/backup/chunks.js';
import { readFiles, type StoredFile } from '../../node/src/backup/manifest.js';
import { writeWhole } from '../../node/src/backup/pack.js';
import { createRandom } from '../../state/test/whole/random.js';
import { backUpCommunity, listBackups } from '../src/backups/backUp.js';
import { updateClaim } from '../src/backups/claim.js';
import { storeDatabase } from '../src/backups/database.js';
import { useRegister } from '../src/office/openRegister.js';
import { checkRegister } from '../src/register/checksums.js';
import { locateRegister, Register } from '../src/register/database.js';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { ANY_PORTS } from '../../launcher/src/setup/ports.js';

const root = mkdtempSync(join(tmpdir(), 'busbar-register-backup-'));
after(() => rmSync(root, { recursive: true }));

function createDir() {
  const dir = mkdtempSync(join(root, 'folder-'));
  mkdirSync(locateRegister(dir).folder);
  return dir;
}

const open = (dir: string) => new Register(locateRegister(dir).database, Date.now);

test('SQLite has the fix of the WAL-reset bug', () => {
  const row = open(createDir()).get<{ version: string }>('SELECT sqlite_version() AS version');
  assert.ok((row?.version ?? '').localeCompare('3.51.3', 'en', { numeric: true }) >= 0);
});

test('each save restores to a state of its own time, whatever happens meanwhile', async () => {
  const [dir, repository, random] = [createDir(), createDir(), createRandom(58)];
  const [reader, writer] = [open(dir), open(dir)];
  writer.exec(`PRAGMA busy_timeout = 0; PRAGMA synchronous = OFF;
    CREATE TABLE slots (id INTEGER PRIMARY KEY, writes INTEGER, data BLOB)`);
  const sql = `INSERT INTO slots VALUES (?, 1, zeroblob(?))
    ON CONFLICT DO UPDATE SET writes = writes + 1, data = excluded.data`;
  let writes = 0;
  function disturb() {
    if (random.chance(0.6)) {
      writer.run(sql, random.below(12), random.below(30_000));
      writes++;
    }
    if (random.chance(0.2))
      writer.exec(`PRAGMA wal_checkpoint(${random.pick(['PASSIVE', 'PASSIVE', 'TRUNCATE'])})`);
    if (random.chance(0.02)) writer.exec('VACUUM');
  }
  const onChunk = () => void (random.chance(0.3) && disturb());
  const chunks = new Chunks(repository, { spareBytes: Infinity, onChunk });
  let [earlier, short]: [readonly StoredFile[], number] = [[], 0];
  for (let round = 0; round < 120; round++) {
    for (let i = random.below(5); i > 0; i--) disturb();
    const least = writes;
    const { files, isLogOnly } = storeDatabase(reader, { chunks, earlier, check: disturb });
    [earlier, short] = [files, short + Number(isLogOnly)];
    const to = createDir();
    await readFiles({ repository }, files, ({ name }, content) =>
      writeWhole(join(to, name), content),
    );
    const restored = open(to);
    checkRegister(restored.dir);
    const { sum = 0 } = restored.get<{ sum: number }>('SELECT sum(writes) AS sum FROM slots') ?? {};
    assert.ok(least <= sum && sum <= writes, `round ${round}: ${sum} of ${least} to ${writes}`);
    restored.close();
  }
  assert.ok(short > 30, `${short} saves read only the log`);
  const takeOver = `new (require('@photostructure/sqlite').DatabaseSync)(process.argv[1])
    .exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE')`;
  const other = spawnSync(process.execPath, ['-e', takeOver, locateRegister(dir).database]);
  assert.match(String(other.stderr), /database is locked/, 'this process has kept its locks');
});

test('a damaged register does not replace the backup', async () => {
  const answers = { name: 'Test', country: 'AT', zone: 'UTC', market: 'sharing', price: '0.1' };
  const { dir, config } = await createCommunity({
    ...answers,
    dir: join(root, 'community'),
    ports: ANY_PORTS,
  });
  const page = await useRegister(dir, async (register) => {
    await backUpCommunity({ config, register });
    const sql = "SELECT rootpage FROM sqlite_schema WHERE name = 'bank_orders'";
    return register.get<{ rootpage: number }>(sql)?.rootpage ?? 0;
  });
  const latest = join(updateClaim(config).repository, 'latest');
  const before = readFileSync(latest);
  const place = [`of=${locateRegister(dir).database}`, 'bs=4096', `seek=${page - 1}`, 'count=1'];
  execFileSync('dd', ['if=/dev/zero', 'conv=notrunc', ...place], { stdio: 'ignore' });
  const backUp = async (register: Register) => {
    await assert.rejects(backUpCommunity({ config, register }), { code: 'BACKUP_FAILING' });
    assert.equal(listBackups({ config, register }).continuous?.problem?.kind, 'registerDamaged');
  };
  await useRegister(dir, backUp, { skipsUpkeep: true });
  assert.deepEqual(readFileSync(latest), before);
});
