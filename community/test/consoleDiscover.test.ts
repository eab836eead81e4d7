// The OpenRPC document of the console. The tour of test/books checks real results against it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { INTEGER_TEXT, type Schema } from '../../rpc/src/methods/openrpc.js';
import { METHODS } from '../../rpc/src/methods/table.js';
import { describeMethods } from '../src/console/discover.js';
import { ROUTES } from '../src/console/routeTable.js';
import { assertPublishedResult } from './publishedSchemas.js';

const methods = describeMethods();

test("every operator's route is a method, except those that grant access or need a person", () => {
  const names = new Set(methods.map(({ name }) => name));
  const missing = Object.entries(ROUTES)
    .filter(([name, { access }]) => (access === 'operator') !== names.has(name))
    .map(([name]) => name);
  assert.deepEqual(missing.sort(), [
    'approval_give',
    'backups_disks',
    'backups_download',
    'backups_setEncryption',
    'backups_setFolder',
    'inbox_download',
    'neighbours_testAddress',
    'recovery_newCode',
    'recovery_turnOff',
    'settings_invite',
    'settings_removeOperator',
    'settings_setPublicUrl',
    'settings_withdrawInvitations',
    'tokens_create',
    'tokens_list',
    'tokens_revoke',
  ]);
});

test('no method has the name of one of the node, because busbar rpc tells them apart by it', () => {
  assert.deepEqual(
    methods.map(({ name }) => name).filter((name) => name in METHODS),
    [],
  );
});

test('every method has a summary of one sentence, and a schema of its result', () => {
  for (const { name, summary, result } of methods) {
    assert.match(summary, /^[A-Z][^.]+\.$/, name);
    assert.notDeepEqual(result.schema, {}, name);
  }
});

const AMOUNT =
  /cents|amount|money|percent|^(buy|sell|prices|charged|credited|fees)$|[ie][mx]port$/i;
const UNIT = /\b(cents|currency|percent|kWh?)\b/;

function listUnexplained(name: string, schema: Schema): string[] {
  const { properties, items, pattern, description = '' } = schema;
  const fields = properties ?? items?.properties;
  if (fields !== undefined)
    return Object.entries(fields).flatMap(([key, field]) => listUnexplained(key, field));
  const isAmount =
    (AMOUNT.test(name) && schema.type !== 'boolean') ||
    (items ?? { pattern }).pattern === INTEGER_TEXT.pattern;
  return isAmount && !UNIT.test(description) ? [name] : [];
}

test('every parameter that is an amount names its unit', () => {
  const unexplained = methods.flatMap(({ name, params }) =>
    params
      .flatMap((one) => listUnexplained(one.name, { ...one.schema, description: one.description }))
      .map((param) => `${name}(${param})`),
  );
  assert.deepEqual(unexplained, []);
});

test('a schema refuses an amount as a number, a missing field and an unknown one', () => {
  assertPublishedResult('bank_requests', { count: 1, cents: '1250' });
  for (const wrong of [{ count: 1, cents: 1250 }, { count: 1 }, { count: 1, cents: '1', iban: '' }])
    assert.throws(() => assertPublishedResult('bank_requests', wrong), /differs from its schema/);
});
