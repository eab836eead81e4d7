// The explorer follows a trade from bid to payment in each paper's mechanism. The homes' agents
// trade on a chain in this process, and the trail is compared with what they bid and were paid.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Village, type Villager } from '../../client/test/village.js';
import { hasParam, type Mechanism } from '../../core/src/markets.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import { describeAccount } from '../src/explorer/accounts.js';
import { describeBlock } from '../src/explorer/blocks.js';
import { describeTrail } from '../src/explorer/trail.js';
import { describeTransaction } from '../src/explorer/transactions.js';

const HOMES: readonly Villager[] = [
  { name: 'sun', netWh: 700 },
  { name: 'mill', netWh: -430 },
  { name: 'flat', netWh: -170 },
];
const STEPS_PER_PERIOD = 90;
const BIDS = ['revealBid', 'order', 'list'];

async function runVillage(mechanism: Mechanism): Promise<Village> {
  // The default auction gives up its least valuable trade.
  const rule = hasParam(mechanism, 'rule') && { rule: 'average' };
  const markets = [{ id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.30', ...rule } }];
  const genesis = { ...repGenesis(HOMES.map(({ name }) => name)), markets };
  const village = new Village({ genesis }, HOMES);
  const periodMs = Number(village.view.chain.markets[0]?.periodMs);
  const periods = hasTrait(mechanism, 'negotiatesContracts') ? 6 : 4;
  for (let step = 0; step <= periods * STEPS_PER_PERIOD; step++)
    if (step % 5 === 0 || (step < STEPS_PER_PERIOD && hasTrait(mechanism, 'sealsBids')))
      await village.step(1000 + Math.floor((step * periodMs) / STEPS_PER_PERIOD));
  return village;
}

for (const mechanism of ['call', 'two-round', 'reputation', 'neighbourhood', 'bilateral'] as const)
  test(`${mechanism}: a trade is followed from its bids to its payment`, async () => {
    const village = await runVillage(mechanism);
    const source = { client: village.client };
    const [sun = '', mill = '', flat = ''] = HOMES.map(({ name }) => village.accountOf(name));
    const { entries } = await village.client.call('account_journal', { account: mill });
    const payment = entries.findLast(({ type }) => type === 'energy') ?? assert.fail('no payment');
    const asked = { market: 'spot', period: String(payment.period) };
    const paid = -BigInt(payment.available) - BigInt(payment.locked);

    const trail = await describeTrail(source, { ...asked, account: sun });
    const [trade = assert.fail('no trade')] = trail.trades;
    assert.deepEqual(
      [trade.seller.account, trade.buyer.account, trade.energyWh],
      [sun, mill, 430n],
    );
    assert.deepEqual([trail.paid, trade.amount], [paid, paid]);
    assert.deepEqual(
      trail.others.trades.map(({ buyer }) => buyer.account),
      [flat],
    );
    assert.ok(
      !JSON.stringify(trail.steps, (_, one) => (typeof one === 'bigint' ? '' : one)).includes(flat),
    );

    const { steps } = trail;
    const bids = steps.flatMap(({ transaction: tx }) => (tx && BIDS.includes(tx.kind) ? tx : []));
    const energies = bids.map(({ fields }) => fields.energyWh).sort();
    assert.deepEqual(energies, mechanism === 'bilateral' ? ['430'] : ['430', '700']);
    const prices = bids.map(({ fields }) => Number(fields.price));
    assert.ok(Math.min(...prices) <= trade.price && trade.price <= Math.max(...prices));
    const match = steps.findIndex(({ events }) => events.some(({ fields }) => fields.energyWh));
    const pay = steps.findIndex(({ events }) =>
      events.some(({ fields }) => fields.type === 'energy'),
    );
    assert.ok(steps.findIndex(({ id }) => id === bids.at(-1)?.id) < match && match < pay);
    assert.equal(steps[pay]?.height, BigInt(payment.height));

    const { id, height } = steps[match] ?? assert.fail();
    const matched = await describeTransaction(source, { id, height: String(height) });
    const block = await describeBlock(source, { height: String(height) });
    const { trades } = await describeAccount(source, { account: mill });
    for (const shown of [matched.trades, block.trades, trades]) {
      const same = shown.filter((one) => one.period === asked.period && one.buyer.account === mill);
      assert.deepEqual(
        same.map(({ amount }) => amount),
        [paid],
      );
    }
    const sumWh = (wanted: string) =>
      matched.quotes?.reduce((sum, one) => (one.side === wanted ? sum + one.energyWh : sum), 0n);
    if (mechanism === 'bilateral') assert.equal(matched.quotes, null);
    else assert.deepEqual([sumWh('sell'), sumWh('buy')], [700n, 600n]);

    const client = village.clientOf('flat');
    const refusal = { code: 'RPC_TOKEN' };
    await assert.rejects(describeTrail({ client }, { ...asked, account: mill }), refusal);
    for (const others of [asked, { ...asked, account: mill }])
      await assert.rejects(client.call('market_transactions', others), refusal);
    const own = await client.call('market_transactions', { ...asked, account: flat });
    assert.ok(own.transactions.some(({ body }) => body.energyWh === '170'));
    assert.ok(!JSON.stringify(own).includes(mill));
    const from = String(BigInt(own.transactions.at(-1)?.time ?? 0) + 1n);
    const later = await client.call('market_transactions', { ...asked, account: flat, from });
    assert.deepEqual(later.transactions, []);
  });
