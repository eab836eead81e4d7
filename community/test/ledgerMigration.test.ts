// A register of release 0.7.0 gets a ledger with the same open items.
// test/released/keepRegister.ts recorded it.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { DatabaseSync } from '@photostructure/sqlite';
import { unpackArchive } from '../../test/released/stored.js';
import { listBookings } from '../src/bank/bookings.js';
import { undoEntry } from '../src/bank/decisions.js';
import { bookByHand, undoByHand } from '../src/bank/manual.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { createPayoutFile, planFile } from '../src/bank/sepa.js';
import { readBalance, readOpenCents } from '../src/ledger/balances.js';
import { checkLedger } from '../src/ledger/check.js';
import { openRegister } from '../src/office/openRegister.js';

/** `sql` adds to what the release stored. */
function openReleased(t: TestContext, sql = '') {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-ledger-'));
  unpackArchive('a219cf1', 'registers/payments', dir);
  const database = new DatabaseSync(join(dir, 'register', 'register.db'));
  database.exec(sql);
  database.close();
  const recorded = JSON.parse(readFileSync(join(dir, 'recorded.json'), 'utf8'));
  const register = openRegister(dir, { now: () => recorded.nowMs });
  t.after(() => {
    register.close();
    rmSync(dir, { recursive: true, force: true });
  });
  return { register, recorded };
}

test('the open items and the bank account are those of the release', (t) => {
  const { register, recorded } = openReleased(t);
  const items = listOpenItems(register).map(({ number, member, cents, state }) => ({
    number,
    member,
    cents: String(cents),
    state,
  }));
  assert.deepEqual(items, recorded.items);
  assert.deepEqual(checkLedger(register), []);
  const expected = {
    'bank:1': BigInt(recorded.bankCents),
    bankCharges: 300n + 150n,
    cash: 100n - 440n,
    writeOffs: 2000n,
    other: 777n,
    opening: 0n,
    unassigned: -444n,
    // One debit was returned and one confirmed before their collection.
    transit: 4000n + 700n,
    // Top-ups less payouts, of members and of the tie.
    'pointsDue:1': -7500n + 110n + 440n,
    'pointsDue:0': -1200n + 330n + 660n,
  };
  for (const [account, cents] of Object.entries(expected))
    assert.equal(readBalance(register, account as keyof typeof expected), cents, account);
});

test('what the release booked can be undone', (t) => {
  const { register, recorded } = openReleased(t);
  for (const { id, state } of listBookings(register, ''))
    if (typeof id === 'string') undoByHand(register, id);
    else if (state === 'booked' || state === 'returned' || state === 'ignored')
      undoEntry(register, id);
  const numbers = ['1-0001', '1-0002', '1-0003', '1-0006', '1-0008', '1-0009', '1-0010', '1-0011'];
  assert.deepEqual(
    numbers.map((number) => readOpenCents(register, number)),
    [1000n, 2000n, 3000n, 6000n, 800n, 900n, 1000n, -1100n],
  );
  for (const account of ['bankCharges', 'cash', 'writeOffs', 'other'] as const)
    assert.equal(readBalance(register, account), 0n, account);
  assert.equal(readBalance(register, 'bank:1'), BigInt(recorded.bankCents));
  assert.deepEqual(checkLedger(register), []);
});

test('a credit note of the release is not paid out to a member whose debt was written off', (t) => {
  const { register } = openReleased(
    t,
    `UPDATE payments SET cents = 3000 WHERE source GLOB 'writeOff *';
     UPDATE bank_entries SET returnCode = 'AM04' WHERE returnCode = 'AC04';
     INSERT INTO documents SELECT NULL, '2-0003', run, 3, day, 'RF3', dueDay, grossCents, dueCents,
       json_set(data, '$.number', '2-0003', '$.side', 'charges'), sentMs
     FROM documents WHERE number = '1-0010-C'`,
  );
  assert.equal(readOpenCents(register, '2-0003'), -400n);
  const { leftOut } = planFile(register, 'payout');
  assert.equal(leftOut.find(({ number }) => number === '2-0003')?.hindrance, 'netted');
  assert.throws(() => bookByHand(register, { number: '2-0003', kind: 'cash' }), {
    code: 'CONFLICT',
  });
  assert.doesNotMatch(createPayoutFile(register).xml, /2-0003/);
  assert.deepEqual(
    [readOpenCents(register, '2-0003'), readBalance(register, 'writeOffs')],
    [0n, 2600n],
  );
});
