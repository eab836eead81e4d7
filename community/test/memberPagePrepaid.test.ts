// The personal page of a member of a prepaid market, and the hours with power to spare.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { DAY_MS } from '../../core/src/time.js';
import { FakeView } from '../../node/test/fakeView.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { clientOf, DAY } from '../../rpc/test/methods/statements.js';
import { CleanRun, cleanGenesis } from '../../state/test/clean.js';
import { PERIOD } from '../../state/test/harness.js';
import type { Call } from '../../web/src/member/check/chain.js';
import { checkBooks } from '../../web/src/member/check/check.js';
import {
  describeInvoice,
  type InvoiceFacts,
  NO_MEMORY,
} from '../../web/src/member/check/memory.js';
import { releaseHeld } from '../src/invoices/held.js';
import { closePrepaidRun } from '../src/prepaid/run.js';
import { writeTerms } from '../src/prepaid/terms.js';
import type { MemberContext } from '../src/register/office.js';
import { memberRoutes } from '../src/console/routes/member.js';
import { MemberSignal } from '../src/memberPage/signal.js';
import { findSpareHours } from '../src/memberData/spareHours.js';
import { addMember } from '../src/register/members.js';
import { openRegister } from '../src/office/openRegister.js';

async function checkSignal(context: Pick<MemberContext, 'register' | 'client' | 'member'>) {
  const { register, member } = context;
  const signal = new MemberSignal(context, () => ({}));
  const grid = await signal.listRates(member, 'grid');
  // Neighbours have traded only in the first hours of the day.
  const noon = 48;
  assert.deepEqual(
    [grid[noon]?.start, grid[noon]?.value.toFixed(2)],
    ['1970-01-03T12:00:00Z', '0.30'],
  );
  assert.ok(((await signal.listRates(member, 'feedin'))[0]?.value ?? 0) > 0.09);
  writeTerms(register, { vatPercent: '20', creditVatPercent: '25' });
  for (const [vat, price] of [
    ['private', 0.08],
    ['liable', 0.1],
  ] as const)
    assert.equal((await signal.listRates({ ...member, vat }, 'feedin'))[noon]?.value, price);
  await assert.rejects(signal.listRates({ ...member, account: '' }, 'grid'), { code: 'NOT_READY' });
}

test('a prepaid member sees their energy, balance and prices, and a sealed invoice', async (t) => {
  const genesis = cleanGenesis();
  const view = Object.assign(new FakeView(genesis), { genesisText: () => JSON.stringify(genesis) });
  const run = new CleanRun({}, view);
  for (const period of [1n, 4n, 98n]) {
    // One block can take the steps of only a few periods.
    while (run.nowMs < (period - 3n) * PERIOD) run.block(run.nowMs + 2n * PERIOD);
    // The price signal needs the community's totals, which those of two homes would not give.
    run.trade(period, [
      { seller: 'sun', buyer: 'shade', wh: 1000n },
      { seller: 'roof', buyer: 'coal', wh: 1000n },
    ]);
    run.deliver(period, {
      sun: [7n, 1250n],
      shade: [1500n, 0n],
      roof: [7n, 1250n],
      coal: [1500n, 0n],
    });
  }
  run.now();
  const dir = mkdtempSync(join(tmpdir(), 'busbar-prepaid-'));
  const register = openRegister(dir, { create: true, now: () => 2 * DAY_MS });
  t.after(() => {
    register.close();
    rmSync(dir, { recursive: true });
  });
  const member = addMember(register, { name: 'Member 1', account: printAccount(run.id('shade')) });
  for (const [i, home] of ['sun', 'roof', 'coal'].entries())
    addMember(register, { name: `Member ${i + 2}`, account: printAccount(run.id(home)) });
  const context = { register, client: clientOf(view) as RpcClient, member };
  const call = (async (name: keyof typeof memberRoutes, params: never) =>
    memberRoutes[name].run(context as never, params)) as Call;

  const day = await call('member_energy', { from: DAY, to: DAY });
  const shared = { importWh: 2000, exportWh: 0 };
  assert.deepEqual(day.total, { importWh: 3000, exportWh: 0, shared });
  const year = await call('member_energy', { from: DAY, to: '1970-12-31' });
  assert.deepEqual([year.buckets.length, year.total?.importWh], [1, 4500]);
  assert.deepEqual(await call('member_spare', {}), { hint: undefined });

  await closePrepaidRun(context, { to: DAY, allowNoAddress: true });
  assert.deepEqual((await call('member_home', {})).invoices, [], 'it waits for a backup');
  register.transact(() => releaseHeld(register));
  const { balance, prices, meters, invoices } = await call('member_home', {});
  const { available } = await context.client.call('account_get', { account: member.account });
  assert.equal(String(balance?.units), available);
  assert.match(balance?.reference ?? '', /^RF\d\d /);
  assert.equal(meters[0]?.lastDay, '1970-01-02');
  const retail = prices[0]?.prices.find(({ kind }) => kind === 'restBuy')?.bands[0]?.base;
  assert.equal(Number(retail) / 10 ** (prices[0]?.decimals ?? 0), 0.3);

  await checkSignal(context);

  const listSeals = async (shown: InvoiceFacts[]): Promise<string[]> => {
    const visit = { chain: toHex(view.chain.chainId), member: member.id, memory: NO_MEMORY };
    const report = await checkBooks(call, {
      ...visit,
      invoices: shown,
      isSharing: false,
      nowMs: 0,
    });
    return Object.values(report.seals);
  };
  const facts = invoices.map(describeInvoice);
  assert.deepEqual([facts[0]?.prepaidCents, await listSeals(facts)], ['70', ['proved']]);
  const dearer = facts.map((one) => ({ ...one, prepaidCents: '71' }));
  assert.deepEqual(await listSeals(dearer), ['broken']);
});

test('the hint is the longest run of hours with power to spare on most of seven days', () => {
  const [sunny, dull] = [new Set([7, 11, 12, 13, 14]), new Set([12])];
  const findHours = (...days: Set<number>[]) => Object.values(findSpareHours(days, 0) ?? {});
  assert.deepEqual(findHours(sunny, sunny, sunny, sunny, dull, dull, dull), [11, 15, DAY]);
  assert.deepEqual(findHours(sunny, sunny, sunny, dull, dull, dull, dull), [12, 13, DAY]);
  assert.deepEqual(findHours(sunny, sunny, sunny), []);
});
