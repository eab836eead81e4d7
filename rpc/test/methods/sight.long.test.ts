// What a household's token sees of its neighbours: every method and subscription is asked for all
// that a chain holds, and the answers are searched for what was planted there (decision 0021).
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import { equalBytes, toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { decodeHeader } from '../../../core/src/header.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { contractIdOf } from '../../../core/src/listing.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { served } from '../../src/methods/serve.js';
import { TRADES } from '../../../state/src/schema.js';
import { CleanRun, cleanGenesis } from '../../../state/test/clean.js';
import { person } from '../../../state/test/harness.js';
import { transferOf } from '../../../state/test/trade.js';
import { doubtsOf } from '../../src/server/access.js';
import type { MethodName } from '../../src/client/typedClient.js';
import { leafProof } from '../../src/methods/proof.js';
import { type FetchLeaves, leafQuestion, proven } from '../../../client/src/verify/proven.js';
import { METHODS } from '../../src/methods/table.js';
import { Sight } from '../../src/methods/sight.js';
import { assertFits } from './fits.js';
import { type Fixture, fixture } from '../server/fixture.js';
import { asksOf } from './asks.js';
import { callsOf, eventsOf } from './calls.js';
import { LABELS, ORIGINS } from '../../../state/src/certificates/tables.js';
import { READING_BATCHES } from '../../../state/src/boundary/tables.js';
import { SHEET_SEED } from '../../../state/src/sheets/tables.js';
import { decodeBlock } from '../../../core/src/block.js';
import { decodeTx } from '../../../core/src/tx.js';
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';

const OPTIONS = {
  modules: { points: true },
  params: { grants: { cleanKwh: '0.5' } },
  grants: '100',
};
/** Of homes beside `coal`, which asks: what was counted, and printed on two meters. */
const METER = { load: 999_765n, sun: 999_900n, number: '987654321098', bound: '876543210987' };
const HOME = {
  place: 'Birch Lane 7',
  family: 'Plantagenet',
  charge: 765n * 300n,
  gift: 7_654_321n,
  delivered: 1777n,
};

/** How a planted thing may look in an answer: text, or canonical bytes in hex. */
function looksOf(planted: string | bigint): readonly string[] {
  if (typeof planted === 'string') return [planted, toHex(utf8ToBytes(planted))];
  return [`"${planted}"`, `"-${planted}"`, planted.toString(16).padStart(16, '0')];
}
const foundIn = (text: string, planted: Readonly<Record<string, string | bigint>>): string[] =>
  Object.keys(planted).filter((name) =>
    looksOf(planted[name] ?? '').some((look) => text.includes(look)),
  );

function plantedChain(): { view: FakeView; run: CleanRun } {
  const genesis = cleanGenesis(OPTIONS) as { accounts: { meter: object }[] };
  const [sun, ...others] = genesis.accounts;
  const planted = { ...sun, node: HOME.place, meter: { ...sun?.meter, number: METER.number } };
  const view = new FakeView({ ...genesis, accounts: [planted, ...others] });
  const run = new CleanRun(OPTIONS, view);
  const { test: chain } = view;
  const [centre, newcomer] = [person('centre'), person('new')];
  run.now(
    chain.tx(centre, 'admit', {
      ...{ market: '', publicKey: newcomer.key, role: 'prosumer', green: false, node: '' },
      ...{ organisation: HOME.family, pMaxImportW: 1000n, pMaxExportW: 0n },
      ...{ expiresMs: 0n as ChainMs, commitment: undefined },
    }),
  );
  run.now(
    chain.tx(centre, 'bindMeter', {
      ...{ market: '', participant: chain.id(newcomer), number: METER.bound },
      ...{ meterKey: person('new meter').key, importWh: 0n as WattHour, exportWh: 0n as WattHour },
    }),
  );
  run.trade(1n, [
    { seller: 'sun', buyer: 'shade', wh: 999_000n },
    { seller: 'roof', buyer: 'coal', wh: 4000n },
  ]);
  const [roof, coal] = [[0n, 4000n] as const, [4111n, 0n] as const];
  run.deliver(1n, { sun: [0n, METER.sun], roof, shade: [METER.load, 0n], coal });
  run.trade(4n, [{ seller: 'roof', buyer: 'shade', wh: 2000n }]);
  run.deliver(4n, { roof: [0n, HOME.delivered], shade: [2000n, 0n] });
  run.now(transferOf(chain, { from: person('shade'), to: run.id('sun'), amount: HOME.gift }));
  return { view, run };
}

const opened: Fixture[] = [];
after(async () => {
  for (const { server } of opened) await server.close();
});

async function started() {
  const { view, run } = plantedChain();
  const coal = printAccount(run.id('coal'));
  const node = await fixture({
    ...served(view),
    tokens: [
      { token: 'home', scopes: ['read', 'trade'], accounts: [coal] },
      { token: 'program', scopes: ['read', 'trade'] },
      { token: 'operator', scopes: ['read', 'trade', 'operate'] },
    ],
  });
  opened.push(node);
  const calls = callsOf(view, METER.number);
  const url = await node.server.listen();
  /** Everything that a token can get, by method. */
  const walk = async (token: string): Promise<ReadonlyMap<string, string>> => {
    const texts = new Map<string, string>();
    for (const [method, params] of Object.entries(calls)) {
      const answers = [];
      for (const one of params) {
        const { result } = await node.ask(method, one, token);
        if (result !== undefined) assertFits(method, result, one);
        // What was asked for comes back: it is no news.
        const asked = Object.keys(one);
        if (result !== undefined)
          answers.push(...Object.entries(result).filter(([name]) => !asked.includes(name)));
      }
      texts.set(method, JSON.stringify(answers));
    }
    texts.set('events_subscribe', await eventsOf(url, token, `${view.tip().height}:0`));
    return texts;
  };
  return { node, run, view, calls, walk, coal };
}

const leaks = (
  texts: ReadonlyMap<string, string>,
  planted: Readonly<Record<string, string | bigint>>,
): readonly string[] =>
  [...texts].flatMap(([method, text]) => foundIn(text, planted).map((name) => `${method} ${name}`));

/** What would let a household compute the salts of events (light-clients 4.2a). */
function listSecrets(view: FakeView, own?: string): Record<string, string> {
  const all: Uint8Array[] = [present(view.world().get(SHEET_SEED, ''), 'a secret').secret];
  for (let height = 1n; height <= view.tip().height; height++) {
    const [first] = view.receiptsOf(height) ?? [];
    if (first !== undefined) all.push(present(first.secret, 'events are salted'));
    const block = present(decodeBlock(present(view.blockBytes(height), 'bytes')), 'a block');
    // A household knows the signatures that it has made.
    const isOthers = (tx: Uint8Array): boolean =>
      printAccount(present(decodeTx(view.chain.chainId, tx), 'a transaction').sender) !== own;
    all.push(...block.txs.filter(isOthers).map((tx) => tx.subarray(-SIGNATURE_BYTES)));
  }
  return Object.fromEntries(all.map((bytes, index) => [`secret ${index}`, toHex(bytes)]));
}

test('a household sees nothing of its neighbours in any answer or event', async () => {
  const { calls, walk, view, coal } = await started();
  assert.deepEqual(Object.keys(calls).sort(), Object.keys(METHODS).sort(), 'say how to call it');
  const all = leaks(await walk('operator'), { ...METER, ...HOME });
  // What the operator sees shows that the walk would find it.
  for (const known of [
    ...['chain_block load', 'chain_block bound', 'chain_block family', 'chain_block gift'],
    ...['account_get sun', 'account_get number', 'account_get place', 'account_journal gift'],
    ...['market_settlement load', 'market_settlement charge', 'meter_readings load'],
    ...['proof_get load', 'proof_get place', 'tx_get load', 'tx_get gift', 'events_subscribe load'],
    ...['certificate_list number', 'contract_get delivered', 'account_contracts delivered'],
  ])
    assert.ok(all.includes(known), `${known} of ${all.join(', ')}`);
  const secrets = listSecrets(view);
  const unknown = listSecrets(view, coal);
  assert.deepEqual(leaks(await walk('home'), { ...METER, ...HOME, ...unknown }), []);
  assert.deepEqual(leaks(await walk('program'), { ...METER, ...secrets }), []);
});

test('a leaf about many households is not given to each household that it names', async () => {
  const own = (await started()).run.id('coal');
  const sight = new Sight(new Set([printAccount(own)]), { meterOf: () => undefined });
  const key = new Uint8Array(8);
  // The last kind has the same path in the state tree as the one before it.
  for (const kind of [LABELS.kind, ORIGINS.kind, READING_BATCHES.kind, READING_BATCHES.kind + 256])
    assert.equal(sight.leaf({ kind, key, value: own }), false, `kind ${kind}`);
  assert.ok(sight.leaf({ kind: LABELS.kind, key: own, value: null }));
});

test('a household proves its own contracts with what was delivered, and no others', async () => {
  const { node, run, view } = await started();
  const { chain } = view;
  const header = present(decodeHeader(view.stateOf(view.tip().height)!.headerBytes), 'a header');
  const coal = run.id('coal');
  const fetchLeaves: FetchLeaves = async (keys, height) => {
    const leaves = keys.map(({ kind, key }) => ({ kind: String(kind), key: toHex(key) }));
    const asked = { leaves, height: String(height) };
    const { result, error } = await node.ask('light_leaves', asked, 'home');
    if (error !== undefined) throw new ProtocolError('RPC_TOKEN', 'refused');
    return z.array(leafProof).parse(result?.leaves);
  };
  const seen = { own: 0, others: 0 };
  for (const { key, value } of view.world().entries(TRADES)) {
    const id = contractIdOf(chain.chainId, key);
    const question = present(leafQuestion(chain, 'contract_get', { id }), 'leaves answer it');
    const found = proven(question, { chain, header }, fetchLeaves);
    if ([value.seller, value.buyer].every((party) => !equalBytes(party, coal))) {
      await assert.rejects(found, /refused/);
      seen.others++;
      continue;
    }
    const { at: _, ...told } = asksOf(view).contract_get({ id });
    assert.deepEqual(await found, told);
    seen.own++;
  }
  assert.ok(seen.own > 0 && seen.others > 0, JSON.stringify(seen));
});

test('what was delivered of a signed contract is for its parties', () => {
  const [own, one, other] = [1, 2, 3].map((byte) => {
    return printAccount(new Uint8Array(20).fill(byte) as AccountId);
  }) as [string, string, string];
  const sight = new Sight(new Set([own]), { meterOf: () => undefined });
  const signed = (seller: string) => ({ seller, buyer: other, energyWh: 5n, deliveredWh: 4n });
  const contracts = [signed(own), signed(one)] as never;
  const seen = [signed(own), { seller: one, buyer: other, energyWh: 5n }];
  const shown = (method: MethodName, answer: object): unknown => {
    const forHomes = METHODS[method]?.forHomes;
    return typeof forHomes === 'function' ? forHomes(answer, sight, {}) : answer;
  };
  const listed = { contracts: [], signed: contracts };
  assert.deepEqual(shown('account_contracts', listed), { ...listed, signed: seen });
  const period = shown('market_period', { reputation: { contracts } });
  assert.deepEqual(period, { reputation: { contracts: seen } });
  const found = shown('contract_get', { contract: null, signed: signed(one) });
  assert.deepEqual(found, { contract: null, signed: seen[1] });
});

test('tokens that are odd are named to the operator, and never printed', () => {
  const token = 'a-token-that-is-secret';
  const account = printAccount(new Uint8Array(20) as AccountId);
  const doubts = doubtsOf([
    { token, scopes: ['read', 'trade', 'operate'] },
    { token, scopes: ['read'] },
    { token, scopes: ['read', 'trade'], accounts: [account] },
    { token, scopes: ['read', 'trade'], accounts: [account.slice(0, -1), account] },
    { token, scopes: ['trade'] },
  ]);
  assert.deepEqual(doubts, [
    `token 4: ${account.slice(0, -1)} is not an account id`,
    'token 5 names no account: its holder can see the balances of all homes',
  ]);
});

test('a household sees all of its own, with proofs; a program sees money as before', async () => {
  const { node, coal, run } = await started();
  const own = (await node.ask('account_get', { account: coal, proof: true }, 'home')).result;
  const all = (await node.ask('account_get', { account: coal, proof: true }, 'operator')).result;
  assert.deepEqual(own, all);
  const at = { market: 'spot', period: '1' };
  const { lines } = (await node.ask('market_settlement', at, 'home')).result as {
    lines: { account: string; importWh: string }[];
  };
  assert.deepEqual(
    lines.map((line) => [line.account, line.importWh]),
    [[coal, '4111']],
  );
  for (const meter of [coal, '000000000003'])
    assert.ok((await node.ask('meter_readings', { meter }, 'home')).result);
  assert.ok((await node.ask('account_journal', { account: coal }, 'home')).result);
  const shade = printAccount(run.id('shade'));
  const seen = (await node.ask('account_get', { account: shade }, 'program')).result;
  assert.equal(typeof seen?.available, 'string');
  assert.deepEqual(Object.keys(seen?.meter as object).includes('importWh'), false);
  const refused = await node.ask('account_journal', { account: shade }, 'home');
  assert.deepEqual(refused.error?.data, { scope: 'operate', code: 'RPC_TOKEN' });
  assert.ok((await node.ask('account_trades', { account: coal }, 'home')).result);
  const trades = await node.ask('account_trades', { account: shade }, 'home');
  assert.deepEqual(trades.error?.data, refused.error?.data);
});
