// The register's settings: what is stored, and what happens if it has the wrong type.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changeSettings, isPasswordNeeded, readSetting } from '../src/register/settingTable.js';
import { BankAccount } from './bankAccount.js';

const STORE = "INSERT OR REPLACE INTO meta VALUES ('schedule', ?)";

test('a stored value of another type is refused by its name, and never taken for true', (t) => {
  const { register } = new BankAccount(t);
  register.run(STORE, '{"delaysErasure":"false"}');
  assert.throws(() => readSetting(register, 'delaysErasure'), {
    code: 'FILE_FORMAT',
    message: /schedule\.delaysErasure.*restore a backup/,
  });
});

test('a change keeps the form of release 0.9.0, and the switches of a later release', (t) => {
  const { register } = new BankAccount(t);
  register.run(STORE, '{"later":true,"firstDay":5}');
  changeSettings(register, { billsByMember: true, firstDay: undefined });
  assert.deepEqual(
    register.all(
      "SELECT value FROM meta WHERE name IN ('netsDocuments', 'schedule') ORDER BY name",
    ),
    [{ value: 'true' }, { value: '{"later":true,"billsByMember":true}' }],
  );
  changeSettings(register, { netsDocuments: false });
  changeSettings(register, { billsByMember: true });
  assert.equal(readSetting(register, 'netsDocuments'), false);
});

test('netting needs the password, and so does turning off a safeguard', () => {
  assert.ok(isPasswordNeeded({ netsDocuments: true }));
  assert.ok(isPasswordNeeded({ months: 3, delaysErasure: false }));
  assert.ok(!isPasswordNeeded({ months: 3, delaysErasure: true, asksWhenUnsure: false }));
});
