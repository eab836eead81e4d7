// The `tie_` methods, and what the other community's relay can do and see with a household's token
// (ties 4.3, interfaces "Ties").
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { printAccount } from '../../../core/src/ids.js';
import { MAX_TIE_FLOW_PERIODS } from '../../../core/src/limits.js';
import type { Tx } from '../../../core/src/tx.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { TIE_LOCKS, TIE_SALES } from '../../../state/src/ties/tables.js';
import { PERIOD, person, QUICK, testGenesis } from '../../../state/test/harness.js';
import { connect, HOMES, Region, TIE } from '../../../state/test/ties/regions.js';
import { served } from '../../src/methods/serve.js';
import { fixture } from '../server/fixture.js';
import { asksOf } from './asks.js';
import { callsOf, eventsOf } from './calls.js';

/** A region whose blocks a node serves. */
class ServedRegion extends Region {
  readonly view: FakeView;

  constructor(name: string) {
    const view = new FakeView(testGenesis(HOMES, { name }), { signing: QUICK });
    super(view.test);
    this.view = view;
  }

  override try(timeMs: bigint, ...txs: Tx[]): string[] {
    const afterMs = this.chain.at.parent.timeMs + 1n;
    const { block, refused } = this.view.block(timeMs > afterMs ? timeMs : afterMs, txs);
    this.blocks.push(block);
    return refused.map(({ code }) => code);
  }

  printAccount(name: string): string {
    return printAccount(this.chain.id(person(name)));
  }
}

const AT = { market: 'spot', tie: TIE };
const period = 1n;

/** In the village one home sells 2 kWh, and the other buys 0.5 kWh and has 0.3 kWh locked. */
function trade(seller: string, buyer: string) {
  const [village, town] = [new ServedRegion('village'), new ServedRegion('town')];
  connect(village, town, { importW: 8000n });
  const offer = (region: Region, home: string, side: 'sell' | 'buy') => {
    const made = region.offer(home, side, { period, energyWh: 3000n, price: 100n });
    region.send(10n, made.tx);
    return made;
  };
  const [sell, buy] = [offer(village, seller, 'sell'), offer(village, buyer, 'buy')];
  const [townSell, townBuy] = [offer(town, 'anna', 'sell'), offer(town, 'ben', 'buy')];
  town.send(20n, town.lock(townBuy, sell, 2000n));
  village.send(20n, village.accept(present(town.list(TIE_LOCKS)[0], 'a lock')));
  village.send(30n, village.lock(buy, townSell, 500n));
  const bought = present(village.list(TIE_LOCKS)[0], 'a lock');
  town.send(40n, town.accept(bought));
  village.send(50n, village.decide('tieCommit', bought), village.lock(buy, townSell, 300n));
  village.send(60n);
  return { village, town, sell, buy };
}

test('the tie_ methods return terms, offers, open contracts, flows and positions', () => {
  const { village, town, sell, buy } = trade('anna', 'ben');
  const asks = asksOf(village.view);
  const tie = present(asks.tie_list({}).ties[0], 'a tie');
  assert.deepEqual(
    [tie.status, tie.balance, tie.lockedMoney, tie.exportedWh, tie.importedWh, tie.peerChain],
    ['open', -150_000n, 30_000n, 2000n, 500n, town.end.chainId],
  );
  assert.deepEqual(tie.trusted?.hash, town.blocks.at(-1)?.hash);
  const { offers } = asks.tie_offers({ ...AT, period });
  assert.deepEqual(
    new Map(offers.map(({ key, restWh }) => [toHex(key), restWh])),
    new Map([
      [toHex(sell.quote.key), 1000n],
      [toHex(buy.quote.key), 2200n],
    ]),
  );
  const after = offers[0]?.key;
  assert.deepEqual(asks.tie_offers({ ...AT, period, after }).offers, offers.slice(1));
  for (const [side, table, amount] of [
    ['buy', TIE_LOCKS, 30_000n],
    ['sell', TIE_SALES, 200_000n],
  ] as const) {
    const { id } = present(village.list(table)[0], 'a contract');
    const { contracts } = asks.tie_contracts({ ...AT, side });
    assert.deepEqual(
      contracts.map((one) => [one.id, one.amount, one.deadlineMs]),
      [[id, amount, PERIOD]],
    );
    assert.deepEqual(asks.tie_contracts({ ...AT, side, after: id }).contracts, []);
  }
  const { at: _, ...flows } = asks.tie_flows({ ...AT, fromPeriod: 0n, periods: 5 });
  assert.deepEqual(flows, {
    maxExportWh: 5000n,
    maxImportWh: 2000n,
    flows: [{ period, exportWh: 2000n, importWh: 500n, pendingWh: 300n }],
  });
  const findPosition = (name: string) =>
    asks.tie_position({ market: 'spot', period, account: village.chain.id(person(name)) }).position;
  const position = { side: 'buy', energyWh: 500n, amount: 50_000n, fees: 5000n, pendingWh: 300n };
  assert.deepEqual(
    [findPosition('ben'), findPosition('relay')],
    [{ ...position, grid: null }, null],
  );
  assert.throws(() => asks.tie_offers({ ...AT, tie: 'hill', period }), { code: 'UNKNOWN_TIE' });
  const tooMany = { ...AT, fromPeriod: 0n, periods: MAX_TIE_FLOW_PERIODS + 1 };
  assert.throws(() => asks.tie_flows(tooMany), { code: 'PARAM_RANGE' });
});

test('account_trades has the firm contracts over a tie, and not one that is only locked', () => {
  const { village } = trade('anna', 'ben');
  const listTrades = (name: string) =>
    asksOf(village.view)
      .account_trades({ account: village.chain.id(person(name)) })
      .trades.map((one) => [one.kind, one.side, one.counterparty, one.energyWh, one.price]);
  assert.deepEqual(listTrades('anna'), [['tie', 'sell', null, 2000n, 100n]]);
  assert.deepEqual(listTrades('ben'), [['tie', 'buy', null, 500n, 100n]]);
});

test("settlement 1.1, 1.3: a tie's account has a name and a journal, and is counted", async () => {
  const { village } = trade('anna', 'ben');
  const asks = asksOf(village.view);
  const { account } = village;
  const { roles, status, available } = asks.account_get({ account });
  assert.deepEqual([roles, status, available], [[`tie:spot:${TIE}`], 'system', -150_000n]);
  const { entries } = await asks.account_journal({ account } as never);
  assert.deepEqual(
    entries.map((entry) => entry.available),
    [50_000n, -200_000n],
  );
  const { issued, redeemed, accounts } = asks.chain_supply({});
  assert.equal(accounts, issued - redeemed);
});

test('consensus 8.5m: validators read all terms of a tie, and its checkpoint', () => {
  const { village, town } = trade('anna', 'ben');
  const checkpoint = present(town.blocks[0], 'a block');
  const { changes } = asksOf(village.view).chain_changes({});
  assert.deepEqual(
    changes.map(({ about }) => about),
    [
      `the market spot trades over the tie valley with the market spot of the chain ` +
        `${toHex(town.end.chainId)}: exports up to 20 kW, imports up to 8 kW, fee 0.01 CNY/kWh, ` +
        `limit 5 CNY; the tie trusts that chain's header at height 1 with the hash ` +
        `${toHex(checkpoint.hash)} and 1 validator`,
    ],
  );
});

const serve = (region: ServedRegion) =>
  fixture({
    ...served(region.view),
    tokens: [
      { token: 'relay', scopes: ['read', 'trade'], accounts: [region.printAccount('relay')] },
      { token: 'operator', scopes: ['read', 'trade', 'operate'] },
    ],
  });

test("a household's token gets all that a relay needs", async (t) => {
  const { village, town, buy } = trade('anna', 'ben');
  const node = await serve(village);
  t.after(() => node.server.close());
  const createLeaf = (table: typeof TIE_LOCKS, holder: typeof TIE_LOCKS) => {
    const contract = present(village.list(holder)[0], 'a contract').id;
    const key = toHex(table.keyBytes({ tie: village.account, contract }));
    return { kind: `${table.kind}`, key };
  };
  const tables = [TIE_LOCKS, TIE_SALES];
  const leaves = tables.flatMap((table) => tables.map((holder) => createLeaf(table, holder)));
  const sell = town.offer('anna', 'sell', { period, energyWh: 100n, price: 100n });
  const lock = village.lock(buy, sell, 100n);
  for (const [method, params] of [
    ['chain_parameters', {}],
    ['chain_header', { height: '1', raw: true }],
    ['light_path', { fromHeight: '0', fromHash: toHex(village.end.chainId) }],
    ['light_leaves', { leaves }],
    ['tie_list', {}],
    ['tie_offers', { ...AT, period: '1' }],
    ['tie_contracts', { ...AT, side: 'buy' }],
    ['tie_flows', { ...AT, fromPeriod: '1', periods: '1' }],
    ['tx_submit', { bytes: toHex(lock.bytes) }],
    ['tx_get', { id: toHex(lock.id) }],
  ] as const) {
    const answer = await node.ask(method, params, 'relay');
    assert.ok(answer.result, `${method}: ${answer.error?.message}`);
    assert.deepEqual(answer, await node.ask(method, params, 'operator'), method);
  }
  assert.ok((await node.ask('node_status', {}, 'relay')).result);
  assert.equal(village.view.block(70n).txs.length, 1);
});

/** Every answer and refusal that a token gets, by method, with hashes reduced to what they name. */
async function listAnswers(trading: ReturnType<typeof trade>, token: string, leaves: object[]) {
  const { village, sell, buy } = trading;
  const { view } = village;
  const homes = HOMES.map((name) => village.chain.id(person(name)));
  const names = [...homes, sell.quote.key, buy.quote.key].map(toHex);
  const dropHashes = (text: string): string =>
    text.replace(/[0-9a-f]{64,}/g, (hex) => names.filter((name) => hex.includes(name)).join());
  const usual = callsOf(view, '000000000001');
  const events = usual.tx_get.flatMap((tx) =>
    homes.flatMap((id) =>
      ['tie', 'entry'].map((kind) => ({ ...tx, kind, account: printAccount(id) })),
    ),
  );
  const calls = {
    ...usual,
    'rpc.discover': [],
    event_proof: [...usual.event_proof, ...events],
    proof_get: leaves,
    light_leaves: [],
  };
  const node = await serve(village);
  const answers = new Map<string, string>();
  try {
    for (const [method, all] of Object.entries(calls)) {
      const asked = [];
      for (const params of all) asked.push(await node.ask(method, params, token));
      answers.set(method, dropHashes(JSON.stringify(asked)));
    }
    const url = await node.server.listen();
    const text = await eventsOf(url, token, `${view.tip().height}:0`);
    return answers.set('events', dropHashes(text.replace(/"subscription":"\w+"/g, '')));
  } finally {
    await node.server.close();
  }
}

test('ties 4.3: a relay cannot tell which household is behind which one-time key', async () => {
  const [one, other] = [trade('anna', 'ben'), trade('ben', 'anna')];
  const leaves = [one, other].flatMap(({ village }) => callsOf(village.view, '').proof_get);
  const listDifferences = async (token: string): Promise<readonly string[]> => {
    const first = await listAnswers(one, token, leaves);
    const second = await listAnswers(other, token, leaves);
    return [...first.keys()].filter((method) => first.get(method) !== second.get(method));
  };
  assert.deepEqual(await listDifferences('relay'), []);
  // What the operator sees shows that the comparison would find a link.
  const seen = await listDifferences('operator');
  for (const route of ['chain_block', 'events', 'event_proof', 'proof_get', 'tie_position'])
    assert.ok(seen.includes(route), `${route} is not among ${seen.join(', ')}`);
});
