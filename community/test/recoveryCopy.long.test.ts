// The register's recovery copy between a centre and a neighbour, with real registers and files.
import assert from 'node:assert/strict';
import {
  cpSync,
  mkdirSync,
  promises,
  readdirSync,
  readFileSync,
  writeFileSync,
  copyFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { COPY_RESERVE_BYTES, MAX_FORMER_COPIES } from '../../core/src/limits.js';
import { formatRecoveryCode, parseRecoveryCode } from '../../core/src/recoveryCode.js';
import { openCopyFiles, PieceFolder } from '../../node/src/registerCopy/files.js';
import { CopyHolder } from '../../node/src/registerCopy/holder.js';
import { RegisterCopyService } from '../../node/src/registerCopy/service.js';
import { hashContent } from '../../platform/src/fileGroup.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { beginCall, endCall } from '../src/access/apiCalls.js';
import { addApiToken, listApiTokens } from '../src/access/apiTokens.js';
import { listOperators } from '../src/access/operators.js';
import { readMailSettings, writeMailSettings } from '../src/register/mailSettings.js';
import { eraseMember } from '../src/office/erase.js';
import { openRegister, useRegister } from '../src/office/openRegister.js';
import { createRecoveryCode, readRecoveryCode, removeRecoveryCode } from '../src/recovery/code.js';
import { LOCAL_TABLES, readSchema } from '../src/recovery/contents.js';
import { fetchPieces, findCopies, openPiece } from '../src/recovery/findCopies.js';
import { installCopy } from '../src/recovery/install.js';
import { updateCopy } from '../src/recovery/update.js';
import { locateRegister, type Register } from '../src/register/database.js';
import { addMember, listMembers } from '../src/register/members.js';
import { locateSource, storeSourceFile } from '../src/register/sources.js';
import { CHECKSUMS, checkRows, dropChecksums } from '../src/register/checksums.js';

const [CENTRE, NEIGHBOUR] = ['c'.repeat(64), 'd'.repeat(64)];
const MAIL = { host: 'mail.example', port: 587, user: 'office', from: 'office@example.org' };
const log = { debug() {}, info() {}, warn() {}, error() {} };
const root = createTempFolder('recovery');
let folders = 0;

function createFolder(): string {
  const dir = join(root, String(++folders));
  mkdirSync(dir);
  return dir;
}

function createService(dataDir: string, self: string, centre = CENTRE): RegisterCopyService {
  const service = new RegisterCopyService({
    dataDir,
    self,
    log,
    hasRegister: true,
    isWilling: true,
  });
  service.start(() => centre);
  after(() => service.stop());
  return service;
}

/** With `backup`, a centre that is restored from that folder. */
function createCentre(backup?: string) {
  const dir = createFolder();
  if (backup !== undefined) cpSync(backup, dir, { recursive: true });
  const register = openRegister(dir, { create: true });
  after(() => register.close());
  const files = openCopyFiles(dir);
  return {
    register,
    files,
    service: createService(dir, CENTRE),
    add: (name: string) => register.transact(() => addMember(register, { name })),
    publish: () => updateCopy(register, files, {}),
    backUp(): string {
      const folder = createFolder();
      register.emptyLog();
      mkdirSync(join(folder, 'register'));
      register.run('VACUUM INTO ?', join(folder, 'register', 'register.db'));
      return folder;
    },
  };
}
type Centre = ReturnType<typeof createCentre>;

function createNeighbour(isWilling = true, dir = createFolder()) {
  const files = openCopyFiles(dir);
  const holder = new CopyHolder(files, { isWilling });
  /** Returns the bytes that it received. */
  const fetch = async (centre: Centre, maxAnswers = Number.POSITIVE_INFINITY): Promise<number> => {
    let [bytes, answers] = [0, 0];
    const ask = async (request: Uint8Array): Promise<Uint8Array> => {
      assert.ok(++answers <= maxAnswers, 'the link is cut');
      const answer = await centre.service.answer(NEIGHBOUR, request);
      bytes += answer.length;
      return answer;
    };
    await centre.publish();
    await holder.maintain();
    await holder.update(ask);
    await holder.update(ask);
    return bytes;
  };
  const call = async (method: string, { name = '' }: { name?: string }) => {
    const copies = files.held.read().map(({ id }) => ({ id, holder: NEIGHBOUR }));
    if (method === 'node_registerCopies') return { copies };
    return { piece: toHex((await files.heldPieces.find(name)) ?? assert.fail(name)) };
  };
  const client = { call } as unknown as RpcClient;
  const open = (code: string) => findCopies(client, readRecoveryCode(code));
  /** Installs the newest copy in `into`. */
  const recover = async (code: string, into = createFolder(), erasures: readonly string[] = []) => {
    const [copy = assert.fail()] = await open(code);
    const folder = new PieceFolder(createFolder());
    await fetchPieces(client, copy, { folder });
    await installCopy(into, { copy, folder, keys: readRecoveryCode(code), erasures });
    return into;
  };
  /** All that the code can read on the neighbour's disk. */
  const readAll = async (code: string): Promise<string> => {
    const pieces = [...(await files.heldPieces.list())].map((name) =>
      openPiece(readFileSync(join(files.heldPieces.path, name)), readRecoveryCode(code)),
    );
    return pieces.join();
  };
  return { dir, files, fetch, open, recover, readAll };
}

const listNames = (dir: string): Promise<string[]> =>
  useRegister(dir, (register) => listMembers(register).map(({ name }) => name));

function addDeliveries(register: Register, count: number): void {
  const sql = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
    INSERT INTO deliveries SELECT 90000 + i / 100, 'P' || i, 'consumption', 'metered', 1,
      9007199254740993, randomblob(i % 400) FROM n`;
  register.transact(() => register.run(sql, count));
}

test('a recovery code survives case, spacing and lookalikes, and no typing mistake', () => {
  const secret = fromHex('00ff7f3ce739ce0123456789abcdef00') as Uint8Array;
  const code = formatRecoveryCode(secret);
  assert.match(code, /^(\w{4}-){7}\w{4}$/);
  const sloppy = code.replaceAll('-', ' \n').replaceAll('0', 'O').replaceAll('L', '1');
  assert.deepEqual(parseRecoveryCode(sloppy.toLowerCase()), secret);
  for (const [i, char] of [...code].entries()) {
    const typed = `${code.slice(0, i)}${char === 'Q' ? 'P' : 'Q'}${code.slice(i + 1)}`;
    assert.throws(() => readRecoveryCode(typed), { code: 'USAGE' });
  }
});

test('the code brings back every row and file, and the copy has no password', async () => {
  const [centre, neighbour] = [createCentre(), createNeighbour()];
  const { register } = centre;
  const code = createRecoveryCode(register);
  centre.add('Ünal "<b>" 王\n[1]');
  eraseMember(register, centre.add('Gone'));
  addDeliveries(register, 700);
  const source = Buffer.alloc(2_500_000, 'a source file');
  const hash = Buffer.from(hashContent(source), 'hex');
  const secured = { security: 'tls', allowSelfSigned: false } as const;
  writeMailSettings(register, { ...MAIL, ...secured, password: 'mail secret' });
  register.transact(() => {
    register.run(
      "INSERT INTO sources VALUES (1, ?, x'', 'a.csv', 'csv', '{}', 1, 1, NULL, NULL, NULL)",
      hash,
    );
    storeSourceFile(register, hash, source);
    register.run("INSERT INTO operators VALUES ('operator 7', x'01', x'02', 'treasurer')");
  });
  await neighbour.fetch(centre);
  assert.match(await neighbour.readAll(code), /office@example.org/);
  assert.doesNotMatch(await neighbour.readAll(code), /mail secret|operator 7/);
  for (const name of await neighbour.files.heldPieces.list())
    assert.ok(!readFileSync(join(neighbour.files.heldPieces.path, name)).includes('example.org'));

  const tables = readSchema(register).flatMap(({ type, name }) =>
    type === 'table' && ![...LOCAL_TABLES, 'meta', CHECKSUMS].includes(name) ? [name] : [],
  );
  const listColumns = (name: string): string =>
    register.get('SELECT 1 FROM pragma_table_list(?) WHERE wr', name) ? '*' : '_rowid_, *';
  const readRows = (from: Register) =>
    [...tables, 'sqlite_sequence'].map((name) =>
      from.all(`SELECT ${listColumns(name)} FROM ${name}`),
    );
  const listSql = (from: Register) => new Set(readSchema(from).map(({ sql }) => sql));
  await useRegister(await neighbour.recover(code), (recovered) => {
    assert.deepEqual(readRows(recovered), readRows(register));
    assert.deepEqual(listSql(recovered), listSql(register));
    checkRows(recovered);
    assert.ok(readFileSync(locateSource(recovered, hash)).equals(source));
    assert.deepEqual(readMailSettings(recovered), { ...MAIL, ...secured, password: '' });
    assert.deepEqual(listOperators(recovered), []);
  });
  // An encrypted backup has the file of passwords.
  const backup = centre.backUp();
  copyFileSync(locateRegister(register.dir).passwords, locateRegister(backup).passwords);
  await useRegister(await neighbour.recover(code, backup), (restored) => {
    assert.deepEqual(readRows(restored), readRows(register));
    assert.equal(readMailSettings(restored).password, 'mail secret');
    assert.deepEqual(listOperators(restored), ['operator 7']);
  });
});

test('tokens and stored replies stay out of the copy, and a recovery ends them', async () => {
  const [centre, neighbour] = [createCentre(), createNeighbour()];
  const { register } = centre;
  const code = createRecoveryCode(register);
  centre.add('Ann');
  await centre.publish();
  const pieces = readdirSync(centre.files.ownPieces.path);
  addApiToken(register, { name: 'script', operator: 'operator 7', scopes: ['read'] });
  beginCall(register, { keyHash: 'key', fingerprint: 'call' });
  endCall(register, 'key', { status: 'done', reply: 'Ann' });
  await centre.publish();
  assert.deepEqual(readdirSync(centre.files.ownPieces.path), pieces);
  await neighbour.fetch(centre);
  await useRegister(await neighbour.recover(code, centre.backUp()), (restored) =>
    assert.deepEqual([listApiTokens(restored), restored.all('SELECT * FROM api_calls')], [[], []]),
  );
});

test('a copy of an older schema is migrated, and operators keep their roles', async () => {
  const [centre, neighbour] = [createCentre(), createNeighbour()];
  const { register } = centre;
  const code = createRecoveryCode(register);
  centre.add('Ann');
  register.run("INSERT INTO operators VALUES ('operator 7', x'01', x'02', 'auditor')");
  const backup = centre.backUp();
  dropChecksums(register);
  register.exec(`ALTER TABLE operators DROP COLUMN role; ALTER TABLE sign_up_codes DROP COLUMN role;
    ALTER TABLE sign_up_codes DROP COLUMN inviter; ALTER TABLE audit_log DROP COLUMN token;
    DROP TABLE api_tokens; DROP TABLE api_calls;
    UPDATE migrations SET count = 1 WHERE name = 'console'`);
  await neighbour.fetch(centre);
  assert.deepEqual(await listNames(await neighbour.recover(code)), ['Ann']);
  await useRegister(await neighbour.recover(code, backup), (restored) =>
    assert.deepEqual(restored.all('SELECT name, role FROM operators'), [
      { name: 'operator 7', role: 'auditor' },
    ]),
  );

  register.exec("UPDATE migrations SET count = 99 WHERE name = 'console'");
  centre.add('Ben');
  await neighbour.fetch(centre);
  await assert.rejects(neighbour.recover(code, backup), { code: 'FILE_FORMAT' });
  assert.deepEqual(await listNames(backup), ['Ann'], 'a copy of a later release changes nothing');
});

test('a small change sends little, and a cut or damaged transfer is completed', async () => {
  const [centre, neighbour] = [createCentre(), createNeighbour()];
  const code = createRecoveryCode(centre.register);
  addDeliveries(centre.register, 5000);
  const whole = await neighbour.fetch(centre);
  centre.add('First');
  await assert.rejects(neighbour.fetch(centre, 3), /the link is cut/);
  assert.deepEqual(await listNames(await neighbour.recover(code)), []);
  await neighbour.fetch(centre);
  centre.add('Second');
  assert.ok((await neighbour.fetch(centre)) < whole / 100);
  assert.ok((await neighbour.fetch(centre)) < 100, 'without a change, only offers travel');

  const [{ pieces } = assert.fail()] = await neighbour.open(code);
  writeFileSync(join(neighbour.files.heldPieces.path, pieces[1] ?? ''), 'damaged');
  await createNeighbour(true, neighbour.dir).fetch(centre);
  assert.deepEqual(await listNames(await neighbour.recover(code)), ['First', 'Second']);
  assert.equal((await neighbour.files.heldPieces.list()).size, pieces.length + 1);
});

test('joining 5.4: restored centres do not displace a newer copy; an erasure ends it', async () => {
  const [centre, neighbour] = [createCentre(), createNeighbour()];
  const code = createRecoveryCode(centre.register);
  const early = centre.add('Early Member');
  const backup = centre.backUp();
  centre.add('Late Member');
  await neighbour.fetch(centre);
  for (let restores = 0; restores <= MAX_FORMER_COPIES; restores++)
    await neighbour.fetch(createCentre(backup));
  assert.equal((await neighbour.open(code)).length, MAX_FORMER_COPIES + 1);
  assert.deepEqual(await listNames(await neighbour.recover(code)), ['Early Member', 'Late Member']);

  // The neighbour is off during this restore, the erasure, and a later change.
  const restored = createCentre(backup);
  eraseMember(restored.register, early);
  await restored.publish();
  const informed = createNeighbour();
  await informed.fetch(restored);
  const [{ erasures } = assert.fail()] = await informed.open(code);
  const recovered = await neighbour.recover(code, createFolder(), erasures);
  assert.deepEqual(await listNames(recovered), ['Late Member']);
  restored.add('Third Member');
  assert.match(await neighbour.readAll(code), /Early Member/);
  await neighbour.fetch(restored);
  assert.match(await neighbour.readAll(code), /Third Member/);
  assert.doesNotMatch(await neighbour.readAll(code), /Early Member/);
});

test('a new code replaces the old one, and without a code nothing is left', async () => {
  const [centre, neighbour] = [createCentre(), createNeighbour()];
  const old = createRecoveryCode(centre.register);
  await neighbour.fetch(centre);
  const code = createRecoveryCode(centre.register);
  await neighbour.fetch(centre);
  await assert.rejects(neighbour.open(old), { code: 'NOT_ALLOWED' });
  assert.equal((await neighbour.open(code)).length, 1);
  removeRecoveryCode(centre.register);
  await neighbour.fetch(centre);
  await assert.rejects(neighbour.open(code), { code: 'NOT_FOUND' });
  assert.equal((await neighbour.files.heldPieces.list()).size, 1, 'the empty manifest');
});

test('a neighbour can decline, spares its disk, and has only one centre', async (t) => {
  const [centre, neighbour] = [createCentre(), createNeighbour()];
  createRecoveryCode(centre.register);
  const readState = () => centre.files.holders.read()[NEIGHBOUR]?.state;
  await neighbour.fetch(centre);
  await createNeighbour(false, neighbour.dir).fetch(centre);
  assert.deepEqual([readState(), (await neighbour.files.heldPieces.list()).size], ['declined', 0]);

  const former = { ...centre, service: createService(centre.files.dataDir, CENTRE, NEIGHBOUR) };
  await assert.rejects(createNeighbour().fetch(former), { code: 'NOT_ALLOWED' });

  const small = createNeighbour();
  await small.fetch(centre);
  const before = small.files.held.read();
  let freeBytes = COPY_RESERVE_BYTES;
  const { statfs } = promises;
  t.mock.method(promises, 'statfs', (dir: string) =>
    dir === small.dir ? { bavail: freeBytes, bsize: 1 } : statfs(dir),
  );
  syncBuiltinESMExports();
  centre.add('Member');
  await small.fetch(centre);
  assert.deepEqual([readState(), small.files.held.read()], ['noRoom', before]);
  freeBytes = 0;
  await small.fetch(centre);
  assert.equal((await small.files.heldPieces.list()).size, 0);
});

test('a copy is dated before a change that arrives while it is being made', async (t) => {
  const { register, files, publish } = createCentre();
  createRecoveryCode(register);
  let nowMs = 1000;
  t.mock.method(register, 'now', () => nowMs);
  const copying = publish();
  nowMs = 2000;
  await copying;
  assert.equal((await files.ownPieces.findManifest(files.own.read().id))?.madeMs, 1000n);
});

test('a neighbour asks again only when the centre announces a new copy', async (t) => {
  // Polls follow the mocked timers, and the pause between two requests never ends.
  t.mock.timers.enable({ apis: ['setTimeout'] });
  t.mock.method(performance, 'now', () => 0);
  const [centre, dir] = [createCentre(), createFolder()];
  const neighbour = createService(dir, NEIGHBOUR);
  const peer = { address: '', connectedSinceMs: 0, direction: 'inbound' } as const;
  const listPeers = t.mock.fn(() => [{ key: CENTRE, ...peer }]);
  const ask = t.mock.fn((_: string, bytes: Uint8Array) => centre.service.answer(NEIGHBOUR, bytes));
  neighbour.attach({ listPeers, ask });
  centre.service.attach({
    listPeers: () => [{ key: NEIGHBOUR, ...peer }],
    ask: (_, bytes) => neighbour.answer(CENTRE, bytes),
  });
  const pollTenTimes = async (): Promise<number> => {
    for (listPeers.mock.resetCalls(); listPeers.mock.callCount() < 10; t.mock.timers.tick(2000))
      await new Promise(setImmediate);
    return ask.mock.callCount();
  };
  createRecoveryCode(centre.register);
  for (const name of ['First', 'Second']) {
    centre.add(name);
    await centre.publish();
    const requests = await pollTenTimes();
    assert.deepEqual(openCopyFiles(dir).held.read(), [{ id: centre.files.own.read().id }]);
    assert.equal(await pollTenTimes(), requests);
  }
});
