// One home in an auction from its first day to moving out, with a change of settings on the way.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import type { WattHour } from '../../core/src/amount.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { DAY_MS, MINUTE_MS } from '../../core/src/time.js';
import { ORDERS } from '../../state/src/schema.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { homePaths } from '../src/folder/paths.js';
import { changeTerms, readTerms } from '../src/folder/terms.js';
import type { Program } from '../src/run/program.js';
import { askRunning } from '../src/serve/door.js';
import { type Beginning, listFirstSteps } from '../src/setup/firstDay.js';
import type { FirstStep, MoveOut } from '../src/setup/householdMethods.js';
import { Community } from './community.js';
import { connectOwner, type OwnerCall } from './ownerCalls.js';

const log: string[] = [];
let community: Community;
let ann: Program;
let my: OwnerCall;
let dir = '';
let foretold: readonly FirstStep[] = [];
let orderedPeriod = 0n;

before(async () => {
  community = await Community.open({ homes: ['ann'], rate: 'step', nodes: { v1: undefined } });
  dir = community.folder('ann', { uses: 0.1, makes: 0.6 });
  ann = await community.start(dir, log);
  my = connectOwner(ann, dir);
});
after(() => community.close());

const findTime = (steps: readonly FirstStep[], name: FirstStep['step']): number =>
  Number(steps.find(({ step }) => step === name)?.at);

const findOrder = (isRevealed: boolean) =>
  community.view
    .world()
    .entries(ORDERS)
    .find(({ value }) => value.revealed === isRevealed);

test('the first order comes in the period that the first day foretold', async () => {
  foretold = await community.advanceUntil('the first reading', async () => {
    const { steps } = await my('my_first_day', {});
    return steps.find(({ step }) => step === 'reading')?.isDone ? steps : undefined;
  });
  orderedPeriod = (await community.advanceUntil('a sealed bid', () => findOrder(false))).key.period;
  assert.equal(BigInt(findTime(foretold, 'order')) / PERIOD + 1n, orderedPeriod);
});

test('a bid that was sealed before a change of settings is revealed after it', async () => {
  const applied = ann.applySettings({ name: 'Home 2' });
  const status = await askRunning(homePaths(dir), '/status', {});
  await applied;
  assert.equal((status as { name: string }).name, 'Home 2');
  await my('my_move_out_set', { state: 'started' });
  const revealed = await community.advanceUntil('its opening', () => findOrder(true));
  assert.equal(revealed.key.period, orderedPeriod);
  assert.deepEqual(
    log.filter((line) => /forfeit|cannot verify/.test(line)),
    [],
  );
});

const waitFor = (what: string, holds: (state: MoveOut) => boolean): Promise<MoveOut> =>
  community.advanceUntil(what, async () => {
    const state = await my('my_move_out', {}).catch(() => undefined);
    return state !== undefined && holds(state) ? state : undefined;
  });

test('moving out waits for the open order, and can be called off', async () => {
  const { openUntil, isPaused } = await waitFor('the order', () => true);
  assert.deepEqual([Number(openUntil), isPaused], [findTime(foretold, 'settlement'), true]);
  await assert.rejects(my('my_move_out_set', { state: 'finished' }), { code: 'OPEN_CONTRACTS' });
  const order = { side: 'buy', energyWh: '100', price: '200' } as const;
  await assert.rejects(my('my_order' as never, order as never), { code: 'MOVING_OUT' });
  await my('my_move_out_set', { state: 'none' });
  assert.equal(readTerms(dir).paused, false);
  changeTerms(dir, { paused: true });
  await my('my_move_out_set', { state: 'started' });
  await my('my_move_out_set', { state: 'none' });
  assert.equal(readTerms(dir).paused, true, 'a pause from before stays');
});

test('settings with which the home cannot start are taken back', async () => {
  const written = readFileSync(homePaths(dir).settings, 'utf8');
  await assert.rejects(ann.applySettings({ name: '' }), { code: 'FILE_FORMAT' });
  const devices = { generator: { mostKw: 1, costPerKwh: 'much' } };
  await assert.rejects(ann.applySettings({ name: 'Home 3', devices }), { code: 'AMOUNT_GRAMMAR' });
  assert.equal(readFileSync(homePaths(dir).settings, 'utf8'), written);
  assert.equal(ann.status.name, 'Home 2');
});

test('the last step pays out once, and stops the meter at a final reading', async () => {
  const { view } = community;
  await my('my_move_out_set', { state: 'started' });
  await waitFor('the settlement', ({ openUntil, locked }) => openUntil === null && locked === '0');
  const finish = { state: 'finished', payout: { key: 'moving-out', amount: '90000000' } } as const;
  await my('my_move_out_set', finish);
  await my('my_move_out_set', finish);
  const { reading } = await waitFor(
    'the payout',
    ({ available }) => BigInt(available) < 20_000_000n,
  );
  assert.equal((await my('my_payouts', {})).payouts.length, 1);
  assert.deepEqual(await my('my_first_day', {}), { steps: [], isMovedOut: true });
  assert.equal(ann.status.meter.about, 'not connected yet');
  assert.ok(reading);
  const tx = view.test.tx(person('centre'), 'unbindMeter', {
    market: '',
    participant: view.test.id(person('ann')),
    importWh: BigInt(reading.importWh) as WattHour,
    exportWh: BigInt(reading.exportWh) as WattHour,
  });
  view.block(community.nowMs, [tx]);
  const ended = await waitFor("the meter's end", ({ billedUntil }) => billedUntil !== null);
  assert.equal(ended.reading?.exportWh, reading.exportWh);
});

test('the first day of each kind of market, without a meter at 10:05 on 10 March', () => {
  const midnightMs = Date.UTC(2026, 2, 10);
  const [spot] = community.view.chain.markets as [MarketConfig];
  const beginning = {
    nowMs: midnightMs + 605 * MINUTE_MS,
    timeZone: 'UTC',
    hasMeter: false,
    countedMs: undefined,
    hasReading: false,
    boundMs: 0,
    hasMoney: true,
    orderedMs: undefined,
    settledMs: [],
  };
  const list = (mechanism: MarketConfig['mechanism'], change: Partial<Beginning> = {}): string =>
    listFirstSteps({ ...beginning, market: { ...spot, mechanism }, ...change })
      .map(
        ({ step, at }) =>
          `${step}=${at === null ? '-' : new Date(Number(at)).toISOString().slice(5, 16)}`,
      )
      .join(', ');
  const first = 'meter=-, reading=03-10T10:15';
  const bill = 'bill=03-11T00:15';
  assert.equal(
    list('call'),
    `${first}, money=-, order=03-10T10:30, settlement=03-10T11:15, ${bill}`,
  );
  assert.equal(
    list('call', { hasMoney: false }),
    `${first}, money=-, order=-, settlement=-, ${bill}`,
  );
  assert.equal(list('metered'), `${first}, money=-, settlement=03-10T10:30, ${bill}`);
  assert.equal(list('sharing'), `${first}, bill=04-01T00:00`);
  assert.equal(list('call', { countedMs: midnightMs - DAY_MS }), '');
});
