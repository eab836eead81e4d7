// A bank's export may spread one text over several columns, and have amounts that are not booked.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { referenceOf } from '../../bills/src/payment/reference.js';
import type { AccountId } from '../../core/src/ids.js';
import type { MappingDraft } from '../../formats/src/bank/mapping.js';
import { listEntries } from '../src/bank/entries.js';
import { previewFile } from '../src/bank/previewFile.js';
import { BankAccount } from './bankAccount.js';

const cut = (text: string, at: number): string => `${text.slice(0, at)};${text.slice(at)}`;

function preview({ register, homes }: BankAccount, text: string, mapping?: MappingDraft) {
  const file = join(register.dir, 'statement');
  writeFileSync(file, text);
  return previewFile(register, { file, mapping, currency: 'EUR', homes });
}

for (const titles of ['VWZ1;VWZ2', 'Verwendungszweck;Verwendungszweck 2', 'Text-1;Text-2', 'Zweck'])
  test(`a reference is found wherever the columns ${titles} cut it`, (t) => {
    const books = new BankAccount(t);
    const rows = Array.from({ length: 9 }, (_, i) => {
      const { reference } = books.bill(i + 1, 100n, { mandate: '' });
      return `0${i + 1}.06.2025;Somebody;1,00;Strom ${cut(reference, i + 1)}`;
    });
    const file = [`Buchungstag;Name;Betrag;${titles}`, ...rows].join('\n');
    assert.deepEqual(books.readFile(file, {}), { booked: 9 });
    assert.deepEqual(books.readFile(file), { known: 9 });
  });

test("a top-up's reference is found over three columns, and other cells stay apart", (t) => {
  const books = new BankAccount(t);
  const reference = referenceOf(new Uint8Array(20).fill(7) as AccountId);
  books.homes = new Map([[reference, 'home']]);
  const cells = cut(cut(reference, 12), 5);
  const file = `Buchungstag;Name;VWZ1;VWZ2;VWZ3;Notiz;Betrag\n02.05.2025;Berg;${cells};Mai;5,00`;
  const { result } = preview(books, file);
  assert.equal(result?.payments[0]?.text, `Berg / ${cells.replaceAll(';', ' ')} / Mai`);
  assert.equal(result?.counts.topups, 1);
});

for (const hasBalances of [false, true])
  test(`an export stored with its cells apart books nothing again (${hasBalances})`, (t) => {
    const books = new BankAccount(t);
    const { reference, number } = books.bill(1, 100n, { mandate: '' });
    const texts = [cut(reference, 3), 'a;b', 'a;b', 'b /;/ a', 'a;', ';a'];
    const rows = texts.map((text, i) => `02.06.2025;${text};1,00;${hasBalances ? `${i},50` : ''}`);
    const write = (titles: string): string =>
      [`Buchungstag;${titles};Betrag;Saldo`, ...rows].join('\n');
    // Under these titles the rows get the texts that release 0.10.0 stored for numbered columns.
    assert.deepEqual(books.readFile(write('Zweck;Notiz'), {}), { unmatched: 6 });
    const stored = listEntries(books.register, 'true');
    assert.ok(stored[0]?.text.startsWith(cut(reference, 3).replace(';', ' / ')));
    assert.deepEqual(books.readFile(write('VWZ1;VWZ2'), {}), { known: 6 });
    assert.deepEqual(listEntries(books.register, 'true'), stored);
    assert.deepEqual(books.listOpen(number), [100n]);
  });

test('a later export with fewer columns repeats a row stored with its cells apart', (t) => {
  const books = new BankAccount(t);
  books.readFile('Buchungstag;Ort;Zweck;Notiz;Betrag\n02.06.2025;Graz;Stro;m Mai;1,00', {});
  const later = 'Buchungstag;VWZ1;VWZ2;Betrag\n02.06.2025;Stro;m Mai;1,00';
  assert.deepEqual(books.readFile(later, {}), { known: 1 });
});

test('the preview names each column of amounts that is not booked', (t) => {
  const books = new BankAccount(t);
  const rows = Array.from({ length: 30 }, (_, i) => {
    const fees = i === 29 ? '0,35;2' : '0,00;';
    return `02.05.2025;02.05.2025;${1000 + i};Payer ${i};${i + 1},00;${fees};0,00`;
  });
  const file = ['Buchungstag;Valuta;Beleg;Name;Betrag;Entgelt;Fee;Zins', ...rows].join('\n');
  const { table } = preview(books, file);
  assert.deepEqual(table?.unreadAmounts, ['Entgelt', 'Fee']);
  const columns = table?.mapping.columns.with(5, 'fee').with(6, 'ignore');
  assert.deepEqual(preview(books, file, { columns }).table?.unreadAmounts, ['Fee']);
  const bare = preview(books, '02.05.2025;-3,00;0,35', { columns: ['date', 'amount'] });
  assert.deepEqual(bare.table?.unreadAmounts, ['#3']);
});
