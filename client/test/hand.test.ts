// What owners sign by hand: a contract between two, and no money that a bid still needs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Submitted } from '../src/agent/outbox.js';
import { Hand } from '../src/my/hand.js';
import { PERIOD_MS, Village } from './village.js';

const PARAMS = { feedIn: '0.08', retail: '0.30' };

function handOf(village: Village, name: string): Hand {
  const market = village.view.genesis.markets[0];
  return new Hand({
    wallet: village.walletOf(name),
    clock: { rate: 1, now: () => village.nowMs, wallAt: (ms) => ms },
    markets: village.view.genesis.markets,
    maxTxWindowMs: village.view.genesis.consensus.maxTxWindowMs,
    agent: () => village.agentOf(name),
    market: () => market,
    handIn: async ({ bytes }) => (await village.client.call('tx_submit', { bytes })) as Submitted,
    tellAll: async (message) => void (await message(village.client)),
  });
}

test('market-bilateral L2: two owners agree by hand, one signs and the other lists', async () => {
  const pairs = { id: 'spot', mechanism: 'bilateral', params: PARAMS };
  const idle = { forecast: () => undefined };
  const village = new Village(
    [pairs],
    [
      { name: 'ann', netWh: 0, change: idle },
      { name: 'bob', netWh: 0, change: idle },
    ],
  );
  await village.step(1000);
  const [ann, bob] = [handOf(village, 'ann'), handOf(village, 'bob')];
  const [seller, buyer] = ['ann', 'bob'].map((name) => village.walletOf(name).id);
  const parties = { seller: seller as Uint8Array as never, buyer: buyer as Uint8Array as never };
  const terms = { market: 'spot', period: 5n, energyWh: 800n, price: 150n, ...parties };
  await ann.agree(terms);
  await assert.rejects(async () => ann.agree({ ...terms, energyWh: 90_000n }), {
    code: 'QUANTITY_LIMIT',
  });
  await assert.rejects(async () => ann.agree({ ...terms, period: 1n }), { code: 'WRONG_PHASE' });
  const asked = { market: 'spot', period: '5', account: village.accountOf('bob') };
  const { signatures } = await village.client.call('listing_signed', asked);
  const [{ signature, ...agreed }] = signatures as [(typeof signatures)[0]];
  const note = { count: '1', replaces: null, noteHash: '00'.repeat(32) };
  const { id } = await bob.send({ kind: 'list', body: { ...agreed, ...note, signature } });
  await village.step(60_000);
  const { listings } = await village.client.call('account_contracts', {
    account: village.accountOf('ann'),
  });
  assert.deepEqual(
    listings.map((one) => [one.id, one.energyWh, one.price]),
    [[id, '800', '150']],
  );
});

test('settlement 2.2: money that a sealed bid needs is not given away', async () => {
  const dear = { strategy: () => ({ side: 'buy' as const, energyWh: 4000, price: 0.3 }) };
  const village = new Village(
    [{ id: 'spot', mechanism: 'call', params: PARAMS }],
    [
      { name: 'ann', netWh: -4000, change: dear },
      { name: 'bob', netWh: 0 },
    ],
  );
  for (let nowMs = 1000; nowMs < PERIOD_MS / 10; nowMs += 30_000) await village.step(nowMs);
  const ann = handOf(village, 'ann');
  const available = village.agentOf('ann').account?.available ?? 0n;
  const to = village.accountOf('bob');
  const pay = (amount: bigint) =>
    ann.send({ kind: 'transfer', body: { market: '', to, amount: String(amount), memo: '' } });
  assert.ok(village.sent.some(({ kind }) => kind === 'seal'));
  await assert.rejects(async () => pay(available), /needs this money when it is revealed/);
  await pay(available / 2n);
});
