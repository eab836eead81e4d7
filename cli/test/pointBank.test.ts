// `busbar points topups`, `payouts`: bank statements as banks export them, and nothing twice.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { PAYOUT_MEMO } from '../../home/src/money/payout.js';
import { printReference, referenceOf } from '../../bills/src/payment/reference.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as account from '../src/commands/account.js';
import * as points from '../src/commands/points.js';
import { Desk } from './desk.js';

interface Row {
  readonly state: string;
  readonly amount: string;
}

const HEAD = [
  '"Kontoauszug";"DE89 3704 0044 0532 0130 00"',
  '',
  '"Buchungstag";"Valuta";"Zahlungspflichtiger";"Verwendungszweck";"Betrag (€)";"Info"',
];

test('a statement is issued once, by whatever exports it comes', async (t) => {
  const desk = await Desk.open(t, {
    genesis: testGenesis(['ann', 'bob'], { money: { currency: 'EUR', priceDecimals: 3 } }),
    modules: [account, points],
    keys: ['ann', 'centre'],
  });
  const { node } = desk;
  const of = (who: string): string => printReference(referenceOf(node.view.test.id(person(who))));
  const line = (day: string, text: string, amount: string, info = 'gebucht'): string =>
    `"${day}";"${day}";"Name";"${text}";"${amount}";"${info}"`;
  const monday = [
    line('21.12.2025', `Strom ${of('ann')}`, '1.050,00'),
    line('21.12.2025', `${of('bob')} danke`, '20,5'),
    line('21.12.2025', 'Miete', '700,00'),
    line('21.12.2025', of('ann'), '-30,00'),
  ];
  const tuesday = [
    line('22.12.25', of('bob').toLowerCase(), '20,50'),
    line('22.12.25', `${of('bob')} noch einmal`, '20,50'),
    line('22.12.25', of('ann'), '5,00', 'Umsatz vorgemerkt'),
  ];
  const file = node.file('statement.csv');
  const take = async (lines: readonly string[], ...more: string[]): Promise<string[]> => {
    writeFileSync(file, [...HEAD, ...lines].join('\r\n'));
    const { payments } = await desk.does('centre', 'points', 'topups', file, '--yes', ...more);
    return (payments as Row[]).map(({ state, amount }) => `${state} ${Number(amount) / 1e6}`);
  };
  const before = Number((await node.json('account', 'show', node.idOf('bob'))).available);

  const planned = ['to be issued 1050', 'to be issued 20.5', 'no reference 700'];
  assert.deepEqual(await take(monday, '--dry-run'), planned);
  assert.deepEqual(await take(monday), ['issued 1050', 'issued 20.5', 'no reference 700']);
  assert.deepEqual(await take([...monday, ...tuesday].reverse()), [
    ...['issued 20.5', 'issued 20.5', 'no reference 700'],
    ...['issued before 20.5', 'issued before 1050'],
  ]);
  await take([...tuesday, ...monday]);
  const after = Number((await node.json('account', 'show', node.idOf('bob'))).available);
  assert.equal(after - before, 3 * 20_500_000);
  assert.equal(
    await desk.refused('ann', 'points', 'topups', file, '--yes'),
    undefined,
    'nothing is left',
  );
});

test('a payout is listed once, with its home, and its points are redeemed', async (t) => {
  const desk = await Desk.open(t, {
    genesis: testGenesis(['ann', 'bob']),
    modules: [account, points],
    keys: ['ann', 'bob', 'centre'],
  });
  const { node } = desk;
  const centre = node.idOf('centre');
  await desk.does('ann', 'points', 'transfer', centre, '12.5', '--memo', 'payout');
  await desk.does('bob', 'points', 'transfer', centre, '3', '--memo', 'a present');
  assert.equal(toHex(PAYOUT_MEMO), Buffer.from('payout').toString('hex'));
  const list = async (...more: string[]): Promise<string[]> => {
    const { payouts } = await desk.does('centre', 'points', 'payouts', ...more);
    return (payouts as (Row & { account: string })[]).map((one) =>
      [one.account === node.idOf('ann') ? 'ann' : one.account, one.amount, one.state].join(' '),
    );
  };
  assert.deepEqual(await list('--dry-run'), ['ann 12.5 open']);
  const [out, statement] = [node.file('payouts.csv'), node.file('statement.csv')];
  const [own, anns, bobs] = ['DE89370400440532013000', 'GB33BUKB20201555555555', ''];
  const rows = [anns, bobs].map((iban, i) => [
    '2025-12-21',
    own,
    iban,
    referenceOf(node.view.test.id(person(i === 0 ? 'ann' : 'bob'))),
    9,
  ]);
  writeFileSync(statement, `Date,Own,Payer,Text,Amount\n${rows.join('\n')}\n`);
  assert.deepEqual(await list('--out', out, '--statement', statement, '--yes'), [
    'ann 12.5 redeemed',
  ]);
  const [, iban, amount] = readFileSync(out, 'utf8').split('\n')[1]?.split(',') ?? [];
  assert.deepEqual([iban, amount], [anns, '12.5']);
  assert.deepEqual(await list(), []);
  assert.deepEqual(await list('--dry-run'), ['ann 12.5 redeemed before']);
  assert.equal((await node.json('account', 'show', centre)).available, '3000000');
});
