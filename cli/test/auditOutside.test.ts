// The audit compares the register with what others hold: the chain's seals and the bank's balance.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importStatement } from '../../community/src/bank/importStatement.js';
import { auditCommunity } from '../../community/src/billing/audit.js';
import { recordRestore } from '../../community/src/invoices/runTable.js';
import { readCommunity } from '../../community/src/register/community.js';
import { createIban } from '../../community/test/bankAccount.js';
import { MockBank } from '../../community/test/mockBank.js';
import type { Hash } from '../../core/src/hash.js';
import { submitTx } from '../../operator/src/signing/submit.js';
import { SealedCommunity } from './sealedCommunity.js';

test("the audit finds a foreign seal, and a balance that is not the bank's", async (t) => {
  const own = await SealedCommunity.start();
  t.after(() => own.base.stop());
  const { register, actor } = own.base;
  const sealOutside = (byte: number) => {
    const body = { market: '', root: new Uint8Array(32).fill(byte) as Hash, count: 1 };
    return submitTx(actor, { kind: 'sealDocuments', body }, { wait: true });
  };
  const assertFinds = async (faults: RegExp, unchecked: RegExp): Promise<void> => {
    const found = await auditCommunity(own.office);
    assert.match(found.faults.join('\n'), faults);
    assert.match(found.unchecked.join('\n'), unchecked);
  };
  await sealOutside(1);
  await assertFinds(/^1 of the chain's 2 seals is not in this register/, /^$/);
  recordRestore(register);
  await own.close('2025-04-03');
  await assertFinds(/^$/, /^1 of the chain's 3 seals was lost in a restore/);
  await sealOutside(2);
  await assertFinds(/^1 of the chain's 4 seals is not/, /^1 of the chain's 4 seals was lost/);

  const bank = new MockBank(readCommunity(register).iban, '2026-01-10');
  const read = (text: string) =>
    importStatement(register, {
      file: own.base.write(text, 'xml'),
      currency: 'EUR',
      homes: new Map(),
    });
  for (const cents of [100n, 200n, 400n]) bank.book({ cents, name: 'Donor', iban: createIban(8) });
  for (const page of bank.writePages(2, { hasIds: false })) read(page);
  // Without ids, in another order and with another account, one entry is booked twice.
  bank.bookings.reverse();
  read(bank.exportStatement(bank.today, { hasIds: false }).replace(createIban(8), createIban(9)));
  await assertFinds(/^the ledger of AT61\d+ differs by 4\.00 from the bank statement/m, /seals/);
});
