// The register's settings: what is stored, and what happens if it has the wrong type.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changeSettings, readSetting } from '../src/register/settingTable.js';
import { BankAccount } from './bankAccount.js';

const STORE = "INSERT OR REPLACE INTO meta VALUES ('schedule', ?)";

test('a stored value of another type is refused by its name', (t) => {
  const { register } = new BankAccount(t);
  register.run(STORE, '{"months":"3"}');
  assert.throws(() => readSetting(register, 'months'), {
    code: 'FILE_FORMAT',
    message: /schedule\.months.*restore a backup/,
  });
});

test('a change keeps the stored form, and the settings of a later release', (t) => {
  const { register } = new BankAccount(t);
  register.run(STORE, '{"later":true,"firstDay":5}');
  changeSettings(register, { months: 3, netsDocuments: false, firstDay: undefined });
  assert.deepEqual(
    register.all(
      "SELECT value FROM meta WHERE name IN ('netsDocuments', 'schedule') ORDER BY name",
    ),
    [{ value: 'false' }, { value: '{"later":true,"months":3}' }],
  );
});
