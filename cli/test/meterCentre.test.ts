// What the centre does with meters, by its commands, and what answers say of it.
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { asksOf } from '../../rpc/test/methods/asks.js';
import { RPC_PAGE } from '../../core/src/limits.js';
import { fromHex } from '../../core/src/bytes.js';
import { FakeView } from '../../node/test/fakeView.js';
import { PERIOD, testGenesis } from '../../state/test/harness.js';
import * as account from '../src/commands/account.js';
import * as admit from '../src/commands/admit.js';
import * as meter from '../src/commands/meter.js';
import { Desk } from './desk.js';

const KEYS = ['centre', 'ann', 'ann meter', 'new', 'new meter'];
const open = (t: TestContext, more: object = {}): Promise<Desk> =>
  Desk.open(t, {
    genesis: testGenesis(['ann'], more),
    modules: [account, admit, meter],
    keys: KEYS,
  });

const listed = (desk: Desk, who: string) =>
  asksOf(desk.node.view)
    .meter_list({})
    .meters.find(({ participant }) => participant === desk.node.idOf(who));

async function bindNew(desk: Desk): Promise<readonly string[]> {
  const { file, idOf } = desk.node;
  await desk.does('centre', 'admit', '--key-of', file('new.json'), '--max-import', '11');
  const named = ['--number', '000000000042', '--key-of', file('new meter.json')];
  return ['meter', 'bind', idOf('new'), ...named, '--market', 'spot', '--import', '7.5'];
}

test('meter bind and describe say who vouches; readings signed at home are marked', async (t) => {
  const desk = await open(t);
  const { view, idOf } = desk.node;
  const bind = await bindNew(desk);
  assert.equal(await desk.refused('centre', ...bind, '--resolution', '1001'), 'USAGE');
  assert.equal(await desk.refused('centre', ...bind, '--rolls-over', '5'), 'USAGE');
  assert.equal(await desk.refused('centre', ...bind, '--key-holder', 'me'), 'usage');
  assert.equal(listed(desk, 'new'), undefined);
  await desk.does('centre', ...bind, '--key-holder', 'operator');
  const own = listed(desk, 'new');
  assert.deepEqual(
    [own?.number, own?.keyHolder, own?.resolutionWh, own?.wrapWh, own?.importWh, own?.pMaxImportW],
    ['000000000042', 'operator', 10n, 10n ** 9n, 7500n, 11_000n],
  );

  assert.equal(listed(desk, 'ann')?.keyHolder, 'unknown');
  const describe = ['meter', 'describe', idOf('ann')];
  assert.equal(await desk.refused('centre', ...describe), 'USAGE');
  assert.equal(await desk.refused('ann', ...describe, '--key-holder', 'home'), 'NOT_ALLOWED');
  await desk.does('centre', ...describe, '--key-holder', 'home', '--resolution', '100');
  const reads = async (count: bigint): Promise<void> => {
    view.block(count * PERIOD + 1n);
    await desk.does('ann meter', 'meter', 'read', '--import', `${count}`, '--export', '0');
  };
  await reads(1n);
  assert.match(await desk.shows('meter', 'show', idOf('ann')), /00:15:00.* the home/);
  assert.match(await desk.shows('account', 'show', idOf('ann')), /by the home, in steps of 100 Wh/);
  await desk.does('centre', ...describe, '--key-holder', 'operator');
  await reads(2n);
  const { readings } = asksOf(view).meter_readings({ meter: idOf('ann') });
  assert.deepEqual(
    readings.map(({ keyHolder }) => keyHolder),
    ['unknown', 'unknown', 'operator'],
  );
  assert.equal(listed(desk, 'ann')?.resolutionWh, 100n);
});

test('a chain of older rules binds meters as before, and refuses the rest by name', async (t) => {
  const desk = await open(t, { format: 4 });
  const bind = await bindNew(desk);
  assert.equal(await desk.refused('centre', ...bind, '--key-holder', 'home'), 'NOT_SUPPORTED');
  assert.equal(listed(desk, 'new'), undefined);
  await desk.does('centre', ...bind);
  assert.equal(listed(desk, 'new')?.keyHolder, 'unknown');
});

test('meter replace: a time with its offset, and a refusal that says why', async (t) => {
  const desk = await open(t);
  const { view, idOf, file, dir } = desk.node;
  view.block(PERIOD + 1n);
  await desk.does('ann meter', 'meter', 'read', '--import', '2.4', '--export', '0');
  view.block(PERIOD + 500_000n);
  const replace = (at: string, last: string) => [
    ...['meter', 'replace', idOf('ann'), '--at', at, '--old-import', last, '--old-export', '0'],
    ...['--number', '000000000077', '--import', '0,2', '--export', '0'],
  ];
  for (const at of ['1970-01-01T01:20', '1970-02-30T01:20Z', '1970-01-01T00:20+01:00', 'now'])
    assert.equal(await desk.refused('centre', ...replace(at, '2.5')), 'USAGE', at);
  const as = ['--key', file('centre.json'), '--dir', dir];
  const early = await desk.node.run([...replace('1970-01-01T00:10Z', '2.5'), ...as]);
  assert.equal(early.code, 'READING_ORDER');
  assert.match(early.message, /showed 2.4 kWh of import and 0 kWh of export at 1970-01-01T00:15/);
  await desk.does('centre', ...replace('1970-01-01T01:20+01:00', '2.5'));
  view.block(2n * PERIOD + 1n);
  await desk.does('ann meter', 'meter', 'read', '--import', '0.5', '--export', '0');
  const shown = await desk.shows('meter', 'show', '000000000077');
  assert.match(shown, /exceed the meter's display by 2.3 kWh of import and 0 kWh of export/);
  assert.match(shown, /00:30:00.000Z +2.8 /);
  assert.equal(listed(desk, 'ann')?.replacedMs, 1_200_000n);
});

test('meter_list comes in pages', () => {
  const homes = Array.from({ length: RPC_PAGE + 1 }, (_, i) => `home ${i}`);
  const asks = asksOf(new FakeView(testGenesis(homes)));
  const first = asks.meter_list({});
  const rest = asks.meter_list({ cursor: fromHex(first.cursor ?? '') });
  assert.equal(rest.cursor, undefined);
  const numbers = [...first.meters, ...rest.meters].map(({ number }) => number);
  assert.deepEqual([numbers.length, new Set(numbers).size], [homes.length, homes.length]);
});
