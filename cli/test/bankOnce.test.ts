// `busbar points topups` and `payouts` on a chain: a payment is issued once in any spelling, also
// if release 0.6.0 issued it, and a payout list can be handed to a bank.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import Papa from 'papaparse';
import { toHex, utf8ToBytes } from '../../core/src/bytes.js';
import { parseAccount } from '../../core/src/ids.js';
import { referenceOf } from '../../bills/src/payment/reference.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { openRegister } from '../../community/src/office/openRegister.js';
import { parseDay } from '../../formats/src/bank/date.js';
import { identifyPayments } from '../../community/src/bank/identity.js';
import { formatKey } from '../../community/src/bank/submitChanges.js';
import * as account from '../src/commands/account.js';
import * as points from '../src/commands/points.js';
import { Desk } from './desk.js';

interface Report {
  readonly payments: readonly { readonly state: string }[];
  readonly skipped: readonly { readonly state: string }[];
}

async function openBank(t: TestContext) {
  const modules = [account, points];
  const desk = await Desk.open(t, {
    genesis: testGenesis(['ann']),
    modules,
    keys: ['ann', 'centre'],
  });
  const { node } = desk;
  const ann = node.idOf('ann');
  const file = node.file('statement.csv');
  /** "@" stands for the home's reference. */
  const write = (rows: readonly string[], head = 'Date;Text;Amount'): void =>
    writeFileSync(file, [head, ...rows].join('\n').replaceAll('@', referenceOf(parseAccount(ann))));
  const topUp = async (rows: readonly string[], ...more: string[]): Promise<readonly string[]> => {
    write(rows);
    return run('--yes', ...more);
  };
  const run = async (...more: string[]): Promise<readonly string[]> => {
    const signed = ['--dir', node.dir, '--key', node.file('centre.json'), '--json'];
    const { code, out } = await node.run(['points', 'topups', file, ...signed, ...more]);
    if (out === '') return [String(code)];
    const { payments, skipped } = JSON.parse(out) as Report;
    return [...payments, ...skipped].map(({ state }) => state).concat(code ?? []);
  };
  const readBalance = async (): Promise<bigint> =>
    BigInt(String((await node.json('account', 'show', ann)).available));
  return { desk, node, ann, file, write, run, topUp, readBalance };
}

const BEFORE = 'issued before';

test('a payment is issued once in any spelling, and two equal payments both count', async (t) => {
  const { topUp, readBalance } = await openBank(t);
  const start = await readBalance();
  assert.deepEqual(await topUp(['2025-12-10;@;70.00']), ['issued']);
  assert.deepEqual(await topUp(['10/12/2025;@;70']), ['not understood', 'FILE_FORMAT']);
  assert.deepEqual(await topUp(['10/12/2025;@;70'], '--date-order', 'dmy'), [BEFORE]);
  assert.deepEqual(await topUp(['10.12.25;@;70,0', '10 Dec 2025;@;70']), [BEFORE, 'issued']);
  assert.deepEqual(await topUp(['12/10/2025;@;70', '12/10/2025;@;70', '12/13/2025;@;-70']), [
    ...[BEFORE, BEFORE, 'outgoing'],
  ]);
  assert.equal((await readBalance()) - start, 140_000_000n);
});

test('payments that 0.6.0 issued are recognised in any spelling', async (t) => {
  const { desk, ann, topUp } = await openBank(t);
  // The date in the file, its order, the reference that 0.6.0 made of it, and the day.
  const released = [
    ['10.12.2025', 'dmy', 'bank 2025-12-10 1', '2025-12-10'],
    ['9/12/2025', 'dmy', 'bank 09/12/2025 1', '2025-12-09'],
    ['08-12-25', 'dmy', 'bank 08/12/2025 1', '2025-12-08'],
    ['12/7/2025', 'mdy', 'bank 12/07/2025 1', '2025-12-07'],
    ['12.24.2025', 'mdy', 'bank 2025-24-12 1', '2025-12-24'],
    ['25/12/06', 'ymd', 'bank 25/12/2006 1', '2025-12-06'],
  ] as const;
  for (const [cell, order, reference, day] of released) {
    const hex = toHex(utf8ToBytes(reference));
    await desk.does('centre', 'points', 'issue', ann, '30', '--reference', hex, '--wait');
    assert.deepEqual(await topUp([`${cell};@;30.00`], '--date-order', order), [BEFORE], cell);
    const twice = await topUp([`${day};@;30`, `${day};@;30`], '--allow-similar');
    assert.deepEqual(twice, [BEFORE, 'issued'], cell);
  }
  // This is also the proper reference of another day.
  const dotted = toHex(utf8ToBytes('bank 2025-03-11 1'));
  await desk.does('centre', 'points', 'issue', ann, '7', '--reference', dotted, '--wait');
  assert.deepEqual(await topUp(['11.03.2025;@;7'], '--date-order', 'mdy'), [BEFORE]);
  // "09/12/2025" is either of these days, but not both.
  const both = ['2025-12-09;@;30', '2025-09-12;@;30'];
  assert.deepEqual(await topUp(both, '--allow-similar'), [BEFORE, 'issued']);
  assert.deepEqual(await topUp(both.reverse()), [BEFORE, BEFORE]);
});

for (const hasRegister of [false, true]) {
  const openCentre = async (t: TestContext) => {
    const bank = await openBank(t);
    if (hasRegister) openRegister(bank.node.dir, { create: true }).close();
    return bank;
  };

  test(`an unknown layout needs consent (register: ${hasRegister})`, async (t) => {
    const { write, run, readBalance } = await openCentre(t);
    const start = await readBalance();
    write(['10.12.2025;@;70']);
    assert.deepEqual(await run('--date-order', 'dmy'), ['CHECK_FAILED']);
    assert.deepEqual(await run('--dry-run'), ['to be issued']);
    assert.deepEqual([await run(), await readBalance()], [['CHECK_FAILED'], start]);
    assert.deepEqual(await run('--mapping', '{"columns":["date","text","amount"]}'), ['issued']);
    assert.deepEqual(await run(), [hasRegister ? BEFORE : 'CHECK_FAILED']);
  });

  test(`a payment that is read otherwise waits (register: ${hasRegister})`, async (t) => {
    const { desk, ann, topUp, readBalance } = await openCentre(t);
    // An earlier release has read other columns, and has stored nothing in the register.
    for (const [day, amount] of [
      ['2025-08-01', '11'],
      ['2025-09-01', '12'],
      ['2025-10-01', '13'],
    ] as const) {
      const hex = toHex(utf8ToBytes(`bank ${day} 1`));
      await desk.does('centre', 'points', 'issue', ann, amount, '--reference', hex, '--wait');
    }
    const start = await readBalance();
    const held = ['similar', 'CONFLICT'];
    assert.deepEqual(await topUp(['2025-08-04;@;11']), held);
    assert.deepEqual(await topUp(['2025-09-01;@;12.50']), held);
    const wide = ['2025-10-20;@;13', '2025-09-30;rent;-1'];
    assert.deepEqual(await topUp(wide), ['similar', 'outgoing', 'CONFLICT']);
    assert.deepEqual(await topUp(['2025-12-01;@;14']), ['issued']);
    assert.deepEqual(await topUp(['2025-12-03;@;14']), held);
    assert.deepEqual(await topUp(['2025-12-03;@;14'], '--allow-similar'), ['issued']);
    assert.deepEqual(await topUp(['2025-12-03;@;14'], '--allow-similar'), [BEFORE]);
    assert.equal((await readBalance()) - start, 28_000_000n);
  });
}

test('a payment with a reference that is not issued fails the command', async (t) => {
  const { node, write, run, topUp } = await openBank(t);
  const stranger = referenceOf(parseAccount(node.idOf('nobody')));
  const grid = referenceOf(parseAccount(node.idOf('centre')));
  assert.deepEqual(await topUp([`2025-12-10;${stranger};5`]), ['no such home', 'CONFLICT']);
  assert.deepEqual(await topUp([`2025-12-10;@ ${grid};5`]), ['held', 'CONFLICT']);
  assert.deepEqual(await topUp(['2025-12-10;@;5 USD']), ['other currency', 'FILE_FORMAT']);
  write(['2025-12-10;@;5;Gutschrift storniert'], 'Date;Text;Amount;Info');
  assert.deepEqual(await run('--yes'), ['held', 'CONFLICT']);
  write(['2025-12-10;2025-12-11;@;5;6'], 'Date;Booked;Text;Amount;Net');
  const columns = ['--yes', '--date-column', 'booked', '--amount-column', 'Net'];
  assert.deepEqual(await run(...columns), ['issued']);
  assert.deepEqual(await topUp(['2025-12-11;@;6']), [BEFORE]);
});

test('an issue of 0.6.0 does not stand for a payment that was made after it', () => {
  const issue = { kind: 'issue', account: 'home', amount: 5n } as const;
  const key = formatKey({ ...issue, reference: toHex(utf8ToBytes('bank 06/05/2025 1')) });
  const history = { times: new Map([[key, BigInt(parseDay('2025-05-31'))]]), toChainTime: BigInt };
  const find = (day: string): string | undefined =>
    identifyPayments([{ ...issue, day, dateCell: day }], history)[0]?.issuedAs;
  assert.equal(find('2025-05-06'), 'bank 06/05/2025 1');
  assert.equal(find('2025-06-05'), undefined);
});

test('a node that lacks the blocks since a payment issues nothing', async (t) => {
  const { node, topUp } = await openBank(t);
  assert.deepEqual(await topUp(['2025-12-10;@;70']), ['issued']);
  const { view } = node;
  const lastLost = view.tip().height;
  view.block(view.tip().timeMs + 10n);
  const [blockBytes, receiptsOf] = [view.blockBytes.bind(view), view.receiptsOf.bind(view)];
  view.blockBytes = (height) => (height > lastLost ? blockBytes(height) : undefined);
  view.receiptsOf = (height) => (height > lastLost ? receiptsOf(height) : undefined);
  assert.deepEqual(await topUp(['2025-12-10;@;70']), ['HISTORY_PRUNED']);
});

test('the payout list has the holder as text, and references that issue nothing', async (t) => {
  const { desk, node, file, write, topUp } = await openBank(t);
  for (const _ of [1, 2])
    await desk.does('ann', 'points', 'transfer', node.idOf('centre'), '4', '--memo', 'payout');
  const [own, payer] = ['DE89370400440532013000', 'GB33BUKB20201555555555'];
  const row = `2025-12-10;@;9;${own};${payer};"=1+1, ""Ö""\n-2"`;
  write([row], 'Date;Text;Amount;Account;Counterparty;Name');
  const out = node.file('payouts.csv');
  await desk.does('centre', 'points', 'payouts', '--statement', file, '--yes', '--out', out);
  const { data } = Papa.parse<string[]>(readFileSync(out, 'utf8').trim());
  const expected = [`'=1+1, "Ö" -2`, payer, '4'];
  assert.deepEqual(
    data.map((cells) => cells.slice(0, 3)),
    [['name', 'iban', 'amount'], expected, expected],
  );
  const references = data.slice(1).map((cells) => cells[3]);
  assert.notEqual(references[0], references[1]);
  const returned = references.map((reference) => `2025-12-11;${reference};4`);
  assert.deepEqual(await topUp(returned), ['returned payout', 'returned payout']);
});

test("without a payer in the statement the list has the member's name and no IBAN", async (t) => {
  const { desk, node, file, write } = await openBank(t);
  const { key } = person('ann');
  const joined = { number: 1, name: 'Ann Oak', publicKey: key, expiresMs: 1n, plan: {} };
  node.view.homes = {
    nodes: () => [],
    invite: () => [],
    withdraw: () => false,
    list: () => [{ ...joined, state: 'joined', request: null, home: key }],
  };
  await desk.does('ann', 'points', 'transfer', node.idOf('centre'), '4', '--memo', 'payout');
  write(['2025-12-10;@;9;DE89370400440532013000'], 'Date;Text;Amount;IBAN');
  const out = node.file('payouts.csv');
  const shown = await desk.prints(
    'centre',
    'points',
    'payouts',
    '--statement',
    file,
    '--yes',
    '--out',
    out,
  );
  assert.match(readFileSync(out, 'utf8'), /\n"Ann Oak",,4,PAYOUT /);
  assert.match(shown, /ask the home for its IBAN/);
});

test("a payout's IBAN is never guessed, the community's own, or one of several", async (t) => {
  const { desk, node, file, write } = await openBank(t);
  await desk.does('ann', 'points', 'transfer', node.idOf('centre'), '4', '--memo', 'payout');
  const [own, payer, second] = [
    'DE89370400440532013000',
    'GB33BUKB20201555555555',
    'NL91ABNA0417164300',
  ];
  const line = ['points', 'payouts', '--statement', file];
  const find = async (title: string, ibans: readonly string[], ...more: string[]) => {
    const rows = ibans.map((iban) => `2025-12-10;@;5;${iban}`);
    write([...rows, `2025-12-11;rent;-5;${second}`], `Date;Text;Amount;${title}`);
    const { payouts } = await desk.does('centre', ...line, '--dry-run', ...more);
    return (payouts as { iban: string }[])[0]?.iban;
  };
  assert.equal(await find('Payer IBAN', [payer, payer]), payer);
  assert.equal(await find('Payer IBAN', [payer, second]), '');
  assert.equal(await find('Payer IBAN', [own], '--own-iban', own), '');
  for (const title of ['IBAN Kontoinhaber', 'IBAN', 'Tili'])
    assert.equal(await find(title, [own]), '');
  assert.equal(await find('Tili', [payer], '--iban-column', 'Tili'), payer);
  assert.equal(await desk.refused('centre', ...line), 'CHECK_FAILED');
  const { payouts } = await desk.does('centre', 'points', 'payouts');
  assert.equal((payouts as unknown[]).length, 1, 'the refusal has redeemed nothing');
});
