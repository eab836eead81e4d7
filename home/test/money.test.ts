// References of payments, and the warning before the money runs out.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { type AccountId, ACCOUNT_ID_BYTES } from '../../core/src/ids.js';
import { assertProperty } from '../../test/property.js';
import { type Balance, balanceWarning } from '../src/money/lasts.js';
import { printReference, referenceOf, referencesIn } from '../../bills/src/payment/reference.js';
import { ibanIn } from '../../bills/src/payment/transfer.js';

const anyAccount = fc
  .uint8Array({ minLength: ACCOUNT_ID_BYTES, maxLength: ACCOUNT_ID_BYTES })
  .map((bytes) => bytes as AccountId);

test('a reference is found in what banks make of it, not with a digit or letter wrong', () => {
  return assertProperty(
    fc.property(anyAccount, fc.nat(17), fc.nat(30), (account, at, by) => {
      const reference = referenceOf(account);
      assert.equal(reference.length, 20);
      const printed = printReference(reference);
      for (const text of [`SVWZ+${printed} danke`, `Topup ${printed.toLowerCase()}`])
        assert.deepEqual(referencesIn(text), [reference]);
      assert.deepEqual(referencesIn(`${reference.slice(0, 7)}\n${reference.slice(7)}`), [
        reference,
      ]);
      // A digit for a letter is found 96 times in 97, as the standard has it.
      const wrong = [...reference];
      const old = wrong[at + 2] ?? '';
      const alike = /[0-9]/.test(old) ? '0123456789' : 'ABCDEFGHJKMNPQRSTVWXYZ';
      const step = 1 + (by % (alike.length - 1));
      wrong[at + 2] = alike.charAt((alike.indexOf(old) + step) % alike.length);
      assert.deepEqual(referencesIn(wrong.join('')), []);
    }),
  );
});

test('account numbers of banks: an example of the standard, and a slip of the pen', () => {
  assert.equal(ibanIn('de89 3704 0044 0532 0130 00'), 'DE89370400440532013000');
  assert.equal(ibanIn('DE89 3704 0044 0532 0130 01'), undefined);
});

const DAY_MS = 86_400_000;
const EURO = 100_000_000n;

/** A home that has lived for some days and spends so much on each. */
const facts = (days: number, perDay: bigint, more: Partial<Balance> = {}): Balance => ({
  ...{ available: 10n * EURO, locked: 0n, arrears: 0n, nowMs: 100 * DAY_MS },
  ...{ currency: 'EUR', moneyDecimals: 8 },
  settled: (fromMs) => (fromMs >= (100 - days) * DAY_MS ? -perDay : 0n),
  ...more,
});

test('the warning tells for how many days the money lasts', () => {
  assert.equal(balanceWarning(facts(7, EURO), false).isOn, false);
  assert.equal(balanceWarning(facts(7, -EURO), false).isOn, false, 'who earns needs no money');
  const low = balanceWarning(facts(7, 2n * EURO), false);
  assert.match(
    low.text,
    /^the account has 10\.00 EUR left, enough for 5 days: .*busbar home topup/,
  );
  assert.equal(low.isOn, true);
  assert.equal(balanceWarning(facts(1, 2n * EURO), false).isOn, true, 'after a first day');
  const risen = facts(7, 2n * EURO, { available: 15n * EURO });
  assert.equal(balanceWarning(risen, false).isOn, false);
  assert.equal(balanceWarning(risen, true).isOn, true);
  assert.match(balanceWarning(facts(0, 0n, { available: 0n }), false).text, /empty/);
  assert.match(balanceWarning(facts(0, 0n, { arrears: EURO }), false).text, /owes 1\.00 EUR/);
});
