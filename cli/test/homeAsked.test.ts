// The commands of everybody, asked of a running home by its folder, and its bill.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Community } from '../../home/test/community.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { makeFolder } from '../../home/src/folder/durable.js';
import { Notebook } from '../../home/src/folder/notebook.js';
import { homePaths } from '../../home/src/folder/paths.js';
import { Bill } from '../../client/src/trading/bill.js';
import * as account from '../src/commands/account.js';
import * as home from '../src/commands/home.js';
import * as order from '../src/commands/order.js';
import * as points from '../src/commands/points.js';
import * as rpc from '../src/commands/rpc.js';
import { runCommand } from './run.js';

const run = (...args: string[]) => runCommand([account, home, order, points, rpc], args);

test('a household asks its home: no key, no token, and whose word it is', async (t) => {
  const nodes = { v1: undefined };
  const community = await Community.open({ homes: ['ann'], rate: 'step', nodes });
  t.after(() => community.close());
  const dir = community.folder('ann', { uses: 0.1, makes: 0.6 });
  const absent = await run('account', 'show', '--dir', dir);
  assert.equal(absent.code, 'NOT_READY');
  assert.match(absent.message, /busbar home start/);
  const ann = await community.start(dir);
  await community.advanceUntil('something is known', () => ann.status.money ?? undefined);
  const shown = await run('account', 'show', '--dir', dir);
  assert.equal(shown.code, undefined, shown.message);
  assert.ok(shown.out.startsWith(ann.account));
  assert.match(shown.said, /^verified/);
  const journal = await run('account', 'journal', '--dir', dir);
  assert.deepEqual(
    [journal.code, journal.said],
    [undefined, 'not verified: this result was reported by v1 without a proof\n'],
  );
  const own = await run('rpc', 'my_home', '--dir', dir);
  assert.deepEqual([own.code, own.said, JSON.parse(own.out).account], [undefined, '', ann.account]);
  const audit = await run('points', 'audit', '--dir', dir);
  assert.deepEqual([audit.code, /operator/.test(audit.message)], ['RPC_TOKEN', true]);
  const orders = await run('order', 'list', '--dir', dir, '--json');
  assert.deepEqual([orders.code, orders.said], [undefined, '']);
  assert.equal((JSON.parse(orders.out) as { proved: boolean }).proved, true);
});

test('home bill: what neighbours and grid had of a day, up to what is settled', async (t) => {
  const community = await Community.open({
    homes: ['ann'],
    rate: 'step',
    nodes: { v1: undefined },
  });
  t.after(() => community.close());
  const dir = community.folder('ann', { uses: 0, makes: 0 });
  // The command takes a day in the zone of the machine.
  const day = new Date(2024, 9, 4).getTime();
  makeFolder(homePaths(dir).state);
  const keep = new Notebook(homePaths(dir).kept);
  const [bill, past] = [new Bill(keep), new MeterPast(keep)];
  const line = { soldWh: 300n, boughtWh: 0n, money: 50_000_000n, gridOnly: -20_000_000n };
  const HOUR = 3_600_000;
  for (const hour of [-1, 0, 1, 24]) bill.take(0n, { ...line, startMs: day + hour * HOUR });
  for (const hour of [0, 1, 2, 3]) {
    const read = BigInt(hour) * 1000n;
    past.add({ endMs: day + hour * HOUR, importWh: read / 2n, exportWh: read });
  }
  const at = ['home', 'bill', '--dir', dir, '--day'];
  const found = JSON.parse((await run(...at, '2024-10-04', '--json')).out) as object;
  assert.deepEqual(found, {
    ...{ day: '2024-10-04', currency: 'CNY', neighbours: { sold: '0.6', bought: '0' } },
    ...{ grid: { sold: '1.4', bought: '1' }, money: '100.00', gridOnly: '-40.00', saved: '140.00' },
    substituted: { periods: 0, money: '0.00' },
    corrected: { periods: 0, cameBack: '0.00' },
  });
  assert.match((await run(...at, '2024-10-04')).out, /together +you get 100\.00 CNY\n/);
  const counted = { ...line, importWh: 700n, exportWh: 300n };
  bill.take(0n, { ...counted, startMs: day + 48 * HOUR, money: -2_000_000n, isGuess: true });
  bill.take(0n, { ...counted, startMs: day + 49 * HOUR, cameBack: 1_500_000n });
  const { out } = await run(...at, '2024-10-06');
  assert.match(out, /grid +sold 0 kWh, bought 1.4 kWh\n/);
  assert.match(
    out,
    /estimated +1 period has .* until it arrives, you pay 2.00 CNY for that time\n/,
  );
  assert.match(out, /corrected +1 period was corrected, so you get 1.50 CNY more/);
  // A seller is 1 kWh short: neighbours cover 0.7 kWh of that, and the grid the rest.
  const short = { importWh: 0n, exportWh: 1000n, soldWh: 2000n, boughtWh: 700n };
  bill.take(0n, { ...line, ...short, startMs: day + 72 * HOUR });
  assert.match((await run(...at, '2024-10-07')).out, /grid +sold 0 kWh, bought 0.3 kWh\n/);
  bill.take(0n, { ...line, startMs: day + 96 * HOUR, money: -4000n });
  assert.match((await run(...at, '2024-10-08')).out, /together +you pay 0\.00 CNY\n/);
  assert.match((await run(...at, '2099-10-01')).out, /no period of this day has been settled/);
  // This bill drops the first hour of the day, whose rest must not pass for the whole.
  bill.take(0n, { ...line, startMs: day + 40 * 24 * HOUR + HOUR });
  for (const old of ['2024-10-03', '2024-10-04'])
    assert.match((await run(...at, old)).out, /this day has expired.* --month 2024-10\n/);
  assert.equal(JSON.parse((await run(...at, '2024-10-04', '--json')).out).expired, true);
  assert.match((await run(...at, '2024-10-06')).out, /Bill for 2024-10-06/);
  for (const wrong of ['2024-02-30', 'today', '2024-1-1'])
    assert.equal((await run(...at, wrong)).code, 'USAGE');
});
