// How bank files name their sender and payees, and what a bank reports about those names.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { isInSepa } from '../../formats/src/bank/iban.js';
import { toSepaName } from '../../formats/src/bank/sepaText.js';
import { listBatches, loadBankFile } from '../src/bank/batches.js';
import { importStatement } from '../src/bank/importStatement.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { completeDrafts } from '../src/invoices/issue.js';
import { readCommunity, writeCommunity } from '../src/register/community.js';
import { BankAccount, listTexts } from './bankAccount.js';
import { createDocument } from './printables.js';
import { NO_VALIDATOR, validatePain } from './validatePain.js';

const SPANISH = { iban: 'ES9121000418450200051332', creditorId: 'ES2300147690558N' };
const SERBIAN = { iban: 'RS35260005601001611379', address: 'Улица 1\n11000 Београд\nSerbia' };

const findSenderId = (xml: string): string | undefined =>
  /<OrgId><Othr><Id>([^<]*)<.Id><.Othr><.OrgId><.Id><.InitgPty>/.exec(xml)?.[1];

test('Greek and Cyrillic are transliterated, and other scripts are not', () => {
  const spellings = {
    'Κοινότητα ΗΛΙΟΥ Ευρώπη Ναύπλιο αγγείο': 'Koinotita ILIOU Evropi Nafplio angeio',
    'Общност Търново ХАСКОВО София синьо': 'Obshtnost Tarnovo HASKOVO Sofia sinyo',
    'Süd Љубовија': 'Sued Ljubovija',
    成员: 'None',
  };
  for (const [name, latin] of Object.entries(spellings))
    assert.equal(toSepaName(name, 'None'), latin);
});

test('a Spanish file identifies its sender, and a setting overrides that', (t) => {
  const bank = new BankAccount(t);
  let n = 0;
  const listSenderIds = (): (string | undefined)[] => {
    bank.bill(++n, 100n);
    bank.bill(++n, -100n);
    const [debits, payouts] = [createDebitFile(bank.register), createPayoutFile(bank.register)];
    if (!NO_VALIDATOR && n === 4) {
      validatePain('pain.008.001.08', debits.xml);
      validatePain('pain.001.001.09', payouts.xml);
    }
    return [debits.xml, payouts.xml].map(findSenderId);
  };
  assert.deepEqual(listSenderIds(), [undefined, undefined]);
  writeCommunity(bank.register, SPANISH);
  assert.deepEqual(listSenderIds(), [SPANISH.creditorId, '47690558N001']);
  writeCommunity(bank.register, { debitSenderId: 'D1', payoutSenderId: 'P1' });
  assert.deepEqual(listSenderIds(), ['D1', 'P1']);
});

test('the holder reaches new files and invoices, and a file of 0.8.0 stays as it was', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  assert.deepEqual(
    ['AL', 'MD', 'ME', 'MK', 'RS', 'BA'].filter((id) => !isInSepa(id)),
    ['BA'],
  );
  writeCommunity(register, { ...SPANISH, holder: 'Ήλιος' });
  const { member } = bank.bill(1, 100n, { name: 'Члан 1', ...SERBIAN });
  const { id, xml } = createDebitFile(register);
  assert.deepEqual(listTexts(xml, 'Nm'), ['Ilios', 'Ilios', 'Chlan 1']);
  assert.match(xml, /Ulitsa.*Beograd/);
  const issuing = { register, community: readCommunity(register), run: 1, day: 1, currency: 'EUR' };
  const [invoice] = completeDrafts(issuing, { member, isCorrection: false }, [createDocument({})]);
  assert.equal(invoice?.community.holder, 'Ήλιος');

  register.run(`UPDATE bank_batches SET community = json_remove(community, '$.senderId')`);
  register.run(`UPDATE bank_orders SET details = replace(details, 'Ulitsa', 'Улица')`);
  assert.doesNotMatch(loadBankFile(register, id).xml, /Ulitsa|OrgId/);
});

test('a status report lists the payouts whose name does not match, and frees none', (t) => {
  const bank = new BankAccount(t);
  const { register, homes } = bank;
  const transactions = ['RCVC', 'RVNM', 'RVMC'].map((status, i) => {
    const { number } = bank.bill(i + 1, -100n, { name: `Payee ${i + 1}` });
    const remark = status === 'RVMC' ? '<StsRsnInf><AddtlInf>Payee 3a</AddtlInf></StsRsnInf>' : '';
    return `<TxInfAndSts><OrgnlEndToEndId>${number}.1</OrgnlEndToEndId>
      <TxSts>${status}</TxSts>${remark}</TxInfAndSts>`;
  });
  createPayoutFile(register);
  const writeReport = (details: string): string =>
    `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10"><CstmrPmtStsRpt>
     <OrgnlGrpInfAndSts><GrpSts>RVCM</GrpSts></OrgnlGrpInfAndSts>
     <OrgnlPmtInfAndSts>${details}</OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>`;
  const file = join(register.dir, 'report.xml');
  writeFileSync(file, writeReport(transactions.join('')));
  assert.deepEqual(importStatement(register, { file, currency: 'EUR', homes }).mismatches, [
    { name: 'Payee 2', endToEndId: '1-0002.1', remark: '' },
    { name: 'Payee 3', endToEndId: '1-0003.1', remark: 'Payee 3a' },
  ]);
  assert.deepEqual(bank.readFile(writeReport('')), { payeeMismatch: 1 });
  assert.equal(listBatches(register)[0]?.pending, 3);
});
