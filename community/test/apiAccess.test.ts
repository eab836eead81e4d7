// What the register keeps of tokens and idempotency keys, over time, a migration and a restore.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { DAY_MS } from '../../core/src/time.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import * as calls from '../src/access/apiCalls.js';
import * as tokens from '../src/access/apiTokens.js';
import { listAuditEntries } from '../src/access/auditLog.js';
import { recordRestore } from '../src/invoices/runTable.js';
import { eraseMember } from '../src/office/erase.js';
import { migrate, openRegister } from '../src/office/openRegister.js';
import { addMember, listMembers } from '../src/register/members.js';
import { dropChecksums } from '../src/register/checksums.js';

const root = createTempFolder('api');
const TOKEN = { name: 'script', operator: 'operator 1', scopes: ['read'] } as const;

function open(name: string) {
  const clock = { ms: Date.now() };
  mkdirSync(join(root, name));
  const register = openRegister(join(root, name), { create: true, now: () => clock.ms });
  after(() => register.close());
  const begin = (keyHash: string) => calls.beginCall(register, { keyHash, fingerprint: 'call' });
  const end = (key: string) => calls.endCall(register, key, { status: 'done', reply: 'Member 1' });
  return { register, clock, begin, end };
}

test('a register of release 0.7.0 keeps its audit log and takes tokens', () => {
  const { register } = open('migration');
  dropChecksums(register);
  register.exec(`ALTER TABLE audit_log DROP COLUMN token; DROP TABLE api_tokens;
    DROP TABLE api_calls; ALTER TABLE operators DROP COLUMN role;
    ALTER TABLE sign_up_codes DROP COLUMN role; ALTER TABLE sign_up_codes DROP COLUMN inviter;
    UPDATE migrations SET count = 1 WHERE name = 'console';
    INSERT INTO audit_log VALUES (NULL, ${register.now()}, 'operator 1', 'signUp', '', 'done')`);
  migrate(register);
  const [entry] = listAuditEntries(register);
  assert.deepEqual([entry?.operator, entry?.token], ['operator 1', '']);
  assert.equal(tokens.findApiToken(register, tokens.addApiToken(register, TOKEN))?.name, 'script');
});

test('a token is stored as a hash, and ends with its days or with a restore', () => {
  const { register, clock } = open('tokens');
  const brief = tokens.addApiToken(register, { ...TOKEN, days: 30 });
  const lasting = tokens.addApiToken(register, { ...TOKEN, name: 'lasting' });
  assert.ok(!JSON.stringify(register.all('SELECT * FROM api_tokens')).includes(brief.slice(4)));
  for (const name of ['script', tokens.LOCAL_TOKEN_NAME])
    assert.throws(() => tokens.addApiToken(register, { ...TOKEN, name }), { code: 'NAME_TAKEN' });
  const listValid = () => [brief, lasting].map((one) => tokens.findApiToken(register, one)?.name);
  clock.ms += 30 * DAY_MS - 1;
  assert.deepEqual(listValid(), ['script', 'lasting']);
  clock.ms++;
  assert.deepEqual(listValid(), [undefined, 'lasting']);
  recordRestore(register);
  assert.deepEqual(listValid(), [undefined, undefined]);
});

test('a restore keeps the keys of the actions that the backup holds', () => {
  const { register, begin, end } = open('restore');
  begin('key');
  end('key');
  recordRestore(register);
  assert.equal(calls.findCall(register, 'key')?.reply, 'Member 1');
});

test('a reply is deleted after a day, and its key after thirty', () => {
  const { register, clock, begin, end } = open('expiry');
  begin('key');
  end('key');
  const readAfter = (ms: number) => {
    clock.ms += ms;
    calls.pruneCalls(register);
    return register.all('SELECT status, reply FROM api_calls');
  };
  assert.deepEqual(readAfter(DAY_MS - 1), [{ status: 'done', reply: 'Member 1' }]);
  assert.deepEqual(readAfter(1), [{ status: 'done', reply: undefined }]);
  assert.equal(readAfter(29 * DAY_MS - 1).length, 1);
  assert.deepEqual(readAfter(1), []);
});

test('an erasure deletes the replies, also of calls that are under way, and keeps the keys', () => {
  const { register, begin, end } = open('erasure');
  register.transact(() => addMember(register, { name: 'Member 1' }));
  begin('before');
  end('before');
  begin('during');
  eraseMember(register, listMembers(register)[0] ?? assert.fail(), true);
  end('during');
  const kept = { status: 'done', reply: undefined };
  assert.deepEqual(register.all('SELECT status, reply FROM api_calls'), [kept, kept]);
});
