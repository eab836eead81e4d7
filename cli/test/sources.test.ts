// `account source`, `account green` and the templates of `contract propose` (energy-sources 6).
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { pairsGenesis } from '../../state/test/bilateral.js';
import * as account from '../src/commands/account.js';
import * as contract from '../src/commands/contract.js';
import { Desk } from './desk.js';

test('energy-sources 6: a template has a source, and its price follows the tariffs', async (t) => {
  const tariffs = [
    { season: '01-01', from: '00:00', retail: '0.3', feedIn: '0.1' },
    { season: '01-01', from: '02:00', retail: '0.6', feedIn: '0.1' },
    { season: '01-01', from: '02:30', retail: '0.6', feedIn: '0.105' },
  ];
  const genesis = pairsGenesis({ homes: ['ann', 'bob'], params: { tariffs, tick: '0.01' } });
  const keys = ['ann', 'bob', 'centre'];
  const desk = await Desk.open(t, { genesis, modules: [account, contract], keys });
  const { node } = desk;
  const propose = (template: string, ...more: readonly string[]): readonly string[] => [
    ...['contract', 'propose', '--market', 'pairs', '--side', 'sell', '--with', node.idOf('ann')],
    ...['--out', node.file('deal.json'), '--template', template, '--period', '6', ...more],
  ];
  const solar = 'examples/templates/solar-share.json';
  const findPrice = async (...line: Parameters<typeof propose>): Promise<unknown> =>
    (await desk.does('bob', ...propose(...line))).price;

  assert.equal(await desk.refused('bob', ...propose(solar)), 'WRONG_SOURCE');
  await desk.does('centre', 'account', 'source', node.idOf('bob'), 'solar');
  assert.match(await desk.prints('bob', 'account', 'show'), /^source +solar$/m);
  assert.equal(await findPrice(solar, '--count', '2'), '200');
  assert.equal(await findPrice(solar, '--period', '8'), '250');
  assert.equal(await findPrice(solar, '--price', '0.11'), '110');
  assert.equal(await desk.refused('bob', ...propose(solar, '--count', '3')), 'USAGE');
  assert.equal(await desk.refused('bob', ...propose('missing')), 'NOT_FOUND');

  const own = node.file('own.json');
  writeFileSync(own, JSON.stringify({ source: 'green', price: { fixed: '0.15' } }));
  assert.equal(await findPrice(own, '--energy', '2'), '150');
  // Rounded down, this price would lie below the feed-in price, and the chain would refuse it.
  writeFileSync(own, JSON.stringify({ energy: '1', price: { between: '0' } }));
  assert.equal(await findPrice(own, '--period', '10'), '110');
  for (const [price, code] of [
    [{ between: '1.5' }, 'AMOUNT_RANGE'],
    [{ cap: '0.2' }, 'FILE_FORMAT'],
  ] as const) {
    writeFileSync(own, JSON.stringify({ price, energy: '1' }));
    assert.equal(await desk.refused('bob', ...propose(own)), code);
  }

  await desk.does('ann', 'account', 'green', 'only');
  await desk.does('centre', 'account', 'source', node.idOf('bob'), 'other');
  assert.equal(
    await desk.refused('ann', 'contract', 'submit', node.file('deal.json')),
    'WRONG_SOURCE',
  );
});

test('energy-sources 7: both parties sign the source, and the seller is held to it', async (t) => {
  const genesis = pairsGenesis({ homes: ['ann', 'bob'], validators: 1 });
  const keys = ['ann', 'bob', 'centre', 'v0'];
  const desk = await Desk.open(t, { genesis, modules: [account, contract], keys });
  const { node } = desk;
  const [deal, forged] = [node.file('deal.json'), node.file('forged.json')];
  const setSource = (source: string): Promise<unknown> =>
    desk.does('centre', 'account', 'source', node.idOf('bob'), source);
  await setSource('wind');
  await desk.does(
    'bob',
    ...['contract', 'propose', '--market', 'pairs', '--side', 'sell', '--with', node.idOf('ann')],
    ...['--period', '6', '--energy', '1', '--price', '0.6', '--source', 'wind', '--out', deal],
  );
  const terms = JSON.parse(readFileSync(deal, 'utf8'));
  for (const source of ['green', undefined]) {
    writeFileSync(forged, JSON.stringify({ ...terms, source }));
    assert.equal(await desk.refused('ann', 'contract', 'submit', forged), 'BAD_SIGNATURE');
  }
  await setSource('solar');
  assert.equal(await desk.refused('ann', 'contract', 'submit', deal), 'WRONG_SOURCE');
  await setSource('wind');
  const id = String((await desk.does('ann', 'contract', 'submit', deal)).id);
  const shown = await node.run(['contract', 'show', id, '--dir', node.dir]);
  assert.match(shown.out, /source\n.* wind\n/);
});
