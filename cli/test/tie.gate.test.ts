// `busbar tie` and the relay against test chains behind real servers, whose time the test moves.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { consentBytes } from '../../core/src/changes.js';
import { encodeHeader, headerHash } from '../../core/src/header.js';
import { TIE_OVERDUE_MS } from '../../core/src/limits.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { encodeCertificate, PRECOMMIT, packCertificate, voteBytes } from '../../core/src/vote.js';
import { submitTx } from '../../operator/src/signing/submit.js';
import { openClient } from '../../operator/src/connection/client.js';
import { listTroubledTies } from '../../community/src/console/tieOverview.js';
import { listTieFindings } from '../../operator/src/doctor/running.js';
import { type RelayEvent, startRelay } from '../../operator/src/ties/relay.js';
import { actAs, createSigner, sendOffer, type TestOffer } from '../../operator/test/tieOffers.js';
import { HOUR, PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { until } from '../../test/support/until.js';
import * as admit from '../src/commands/admit.js';
import * as tie from '../src/commands/tie.js';
import { HOME_TOKEN, TestNode } from './testNode.js';

const TERMS = ['--export', '20', '--import', '20', '--fee', '0.01', '--limit', '50'];
const SPOT = { id: 'spot', mechanism: 'call', params: { feedIn: '0.08', retail: '0.30' } };

interface Genesis {
  readonly accounts: { balance: string; meter: { market: string } }[];
}

function createGenesis(name: string, change: object = {}): Genesis {
  const genesis = testGenesis(['anna', 'ben', 'poor'], { name, ...change }) as Genesis;
  Object.assign(genesis.accounts[2] ?? {}, { balance: '0' });
  return genesis;
}

async function startNode(t: TestContext, genesis: object): Promise<TestNode> {
  const node = await TestNode.start({ genesis, modules: [tie, admit], keys: ['v1', 'centre'] });
  t.after(() => node.stop());
  const relay = ['--role', 'full', '--public-key', toHex(person('relay').key)];
  await node.json('admit', ...relay, '--key', node.file('centre.json'));
  return node;
}

const listProposeArgs = (own: TestNode, peer: TestNode): string[] => [
  ...['tie', 'propose', 'valley', ...TERMS],
  ...['--peer-dir', peer.dir, '--key', own.file('v1.json')],
];

async function connect(t: TestContext, change: object = {}) {
  const village = await startNode(t, createGenesis('village', change));
  const town = await startNode(t, createGenesis('town', change));
  await village.json(...listProposeArgs(village, town));
  await town.json(...listProposeArgs(town, village));
  return { village, town };
}

/** With a household's token. */
function runRelay(t: TestContext, ends: readonly [TestNode, TestNode], peerMarket = 'spot') {
  const events: RelayEvent[] = [];
  const createEnd = ({ dir }: TestNode, market: string) => ({
    client: openClient({ dir, token: HOME_TOKEN }),
    signer: createSigner('relay'),
    market,
  });
  const relay = startRelay({
    tie: 'valley',
    ends: [createEnd(ends[0], 'spot'), createEnd(ends[1], peerMarket)],
    report: (event) => events.push(event),
  });
  t.after(() => relay.stop());
  const count = (kind: string): number =>
    events.reduce(
      (sum, one) => sum + (one.what === 'sent' && one.kind === kind ? one.count : 0),
      0,
    );
  const awaitEvent = (isThere: () => boolean) => until(() => JSON.stringify(events), isThere);
  return {
    count,
    stop: relay.stop,
    awaitSent: (kind: string, times = 1) => awaitEvent(() => count(kind) >= times),
    awaitFault: (code: string) =>
      awaitEvent(() => events.some((one) => one.what === 'fault' && one.code === code)),
  };
}

async function offer(node: TestNode, home: string, terms: Partial<TestOffer>): Promise<void> {
  const usual = { tie: 'valley', market: 'spot', period: 1n, energyWh: 1000n };
  const actor = await actAs(openClient({ dir: node.dir }), home);
  await sendOffer(actor, { ...usual, side: 'sell', price: 100n, ...terms });
}

async function listBalances(...nodes: readonly TestNode[]) {
  const lists = [];
  for (const node of nodes) lists.push(await openClient({ dir: node.dir }).call('tie_list', {}));
  return lists.flatMap(({ ties }) => ties.map(({ balance }) => balance));
}

/** What the console's overview and the doctor say of a node's ties. */
async function listTroubles({ dir }: TestNode): Promise<readonly string[]> {
  const client = openClient({ dir });
  const troubled = await listTroubledTies({ client, register: { readMeta() {} } } as never);
  const findings = listTieFindings(await client.call('tie_list', {}));
  return [
    ...troubled.map(({ status, overdueLocks }) => `${status}, ${overdueLocks} overdue`),
    ...findings.map(({ what }) => what),
  ];
}

test('the relay finishes contracts, and passes over a buyer who cannot pay', async (t) => {
  const { village, town } = await connect(t);
  await offer(village, 'anna', {});
  await offer(town, 'poor', { side: 'buy', price: 280n });
  await offer(town, 'ben', { side: 'buy', price: 200n, energyWh: 3000n });
  const relay = runRelay(t, [village, town]);
  await relay.awaitSent('tieCommit');
  await relay.awaitFault('INSUFFICIENT_FUNDS');
  assert.deepEqual(await listBalances(village, town), ['-150000', '150000']);
  // The seller cannot add collateral, so the lock is refunded after the deadline.
  await offer(village, 'poor', {});
  await relay.awaitSent('tieLock', 2);
  for (const node of [village, town]) node.view.block(PERIOD);
  await relay.awaitSent('tieRefund');
  await relay.awaitSent('tieReceipt');
  assert.deepEqual(['tieLock', 'tieAccept', 'tieHeader'].map(relay.count), [2, 1, 0]);
  for (const node of [village, town]) node.view.block(26n * HOUR);
  await relay.awaitSent('tieHeader', 2);
  await relay.stop();
  const square = ['tie', 'square', 'valley', '--key', town.file('centre.json'), '--day'];
  assert.equal(await town.refused(...square, '2025-06-30', '--paid', '0.16'), 'INSUFFICIENT_FUNDS');
  assert.equal(await town.refused(...square, '2025-06-30'), 'USAGE');
  for (const day of ['30.6.2025', '9999-01-01'])
    assert.equal(await town.refused(...square, day, '--paid', '0.05'), 'USAGE');
  assert.equal(await town.refused(...square, '2025-06-30', '--received', '0.05'), 'AMOUNT_RANGE');
  for (const side of ['--paid', '--received']) {
    const booking = [...square, '2025-06-30', side, '0.05', '--force'];
    await town.json(...booking);
    assert.equal(await town.refused(...booking), 'CONFLICT');
  }
  assert.deepEqual(await listBalances(town), ['150000']);
});

test('a tie opens between chains without their beginnings, and outlasts a pause', async (t) => {
  const village = await startNode(t, createGenesis('village'));
  const town = await startNode(t, createGenesis('town'));
  const expireAll = (timeMs: bigint): void => {
    for (const { view } of [village, town]) view.firstEvents = view.block(timeMs).block.head.height;
  };
  expireAll(HOUR);
  await village.json(...listProposeArgs(village, town));
  await town.json(...listProposeArgs(town, village));
  const laterMs = 60n * 24n * HOUR;
  expireAll(laterMs);
  const period = laterMs / PERIOD + 1n;
  await offer(village, 'anna', { period });
  await offer(town, 'ben', { period, side: 'buy', price: 200n });
  await runRelay(t, [village, town]).awaitSent('tieCommit');
});

test('a header goes ahead of a proof if both would exceed maxTxBytes', async (t) => {
  const { village, town } = await connect(t, { consensus: { maxTxBytes: 1200 } });
  await offer(village, 'anna', {});
  await offer(town, 'ben', { side: 'buy', price: 200n });
  const relay = runRelay(t, [village, town]);
  await relay.awaitSent('tieCommit');
  await relay.awaitSent('tieHeader');
});

test('ties 3.1: the relay carries the headers in which the validators change', async (t) => {
  const { village, town } = await connect(t);
  const { view } = town;
  const signBytes = view.test.signBytes.bind(view.test);
  let validator = person('v1');
  view.test.signBytes = (_, bytes) => signBytes(validator, bytes);
  const v1 = await actAs(openClient({ dir: town.dir }), 'v1');
  const { publicKey, sign } = createSigner('v2');
  const consent = sign(consentBytes(v1.chainId, 'newKey', v1.account));
  const none = new Uint8Array();
  const body = { market: '', publicKey, beaconKey: none, beaconProof: none, consent };
  await submitTx(v1, { kind: 'newKey', body }, {});
  while (validator === person('v1')) {
    const [next] = (await view.validators(view.tip().height + 1n)) ?? [];
    if (toHex(next?.publicKey ?? publicKey) === toHex(publicKey)) validator = person('v2');
    view.block(view.tip().timeMs + 10n);
  }
  await offer(village, 'anna', {});
  await offer(town, 'ben', { side: 'buy', price: 200n });
  const relay = runRelay(t, [village, town]);
  await relay.awaitSent('tieCommit');
  await relay.awaitSent('tieHeader');
});

test('ties 3.3: the relay freezes an end whose other chain has two histories', async (t) => {
  const { village } = await connect(t);
  const fork = await TestNode.start({ genesis: createGenesis('town'), modules: [], keys: [] });
  t.after(() => fork.stop());
  fork.view.block(5n);
  const run = (...args: string[]) => village.run([...args, '--dir', fork.dir]);
  const key = ['--role', 'full', '--public-key', toHex(person('relay').key)];
  await run('admit', ...key, '--key', village.file('centre.json'));
  await run(...listProposeArgs(village, village));
  const relay = runRelay(t, [village, fork]);
  await relay.awaitFault('TIE_FROZEN');
  await relay.stop();
  assert.deepEqual(await listTroubles(village), [
    'frozen, 0 overdue',
    'the tie valley is frozen: the other chain signed two histories',
  ]);
  assert.equal(await village.refused(...listProposeArgs(village, fork)), 'TIE_FROZEN');
  const renewed = await village.json(...listProposeArgs(village, fork), '--new-checkpoint');
  assert.equal(renewed.checkpointHash, toHex(fork.view.tip().hash));
});

test('ties 3.4: the relay pauses an end whose other chain follows newer rules', async (t) => {
  const { village, town } = await connect(t);
  const { view } = town;
  const { head } = view.block(1000n).block;
  const version = NEWEST_VERSION + 1;
  const header = encodeHeader({ ...head, version });
  const vote = {
    step: PRECOMMIT,
    height: head.height,
    round: 0,
    blockHash: headerHash(header),
  } as const;
  const signature = createSigner('v1').sign(voteBytes(head.chainId, vote));
  const certificate = encodeCertificate(packCertificate(vote, 1, [{ index: 0, signature }]));
  const [older, chain] = [view.headerBytes.bind(view), { ...view.chain, version }];
  view.headerBytes = (height) => (height === head.height ? header : older(height));
  view.certificateBytes = () => certificate;
  view.stateOf = () => undefined;
  Object.defineProperty(view, 'chain', { value: chain });
  await runRelay(t, [village, town]).awaitFault('TIE_PAUSED');
  assert.deepEqual(await listTroubles(village), [
    'paused, 0 overdue',
    'the tie valley is paused: the other chain has newer rules',
  ]);
});

test('the console reports a lock that is undecided ten minutes after its deadline', async (t) => {
  const { village, town } = await connect(t);
  await offer(village, 'poor', {});
  await offer(town, 'ben', { side: 'buy', price: 200n });
  const relay = runRelay(t, [village, town]);
  await relay.awaitSent('tieLock');
  await relay.stop();
  town.view.block(PERIOD);
  assert.deepEqual(await listTroubles(town), []);
  town.view.block(PERIOD + BigInt(TIE_OVERDUE_MS));
  assert.deepEqual(await listTroubles(town), ['open, 1 overdue']);
});

test('ties 1.3: one command ties two markets of one chain, and one closes both ends', async (t) => {
  const hill = { ...SPOT, id: 'hill', params: { feedIn: '0.08', retail: '0.35' } };
  const genesis = createGenesis('both', { markets: [hill, SPOT] });
  Object.assign(genesis.accounts[1]?.meter ?? {}, { market: 'hill' });
  const node = await startNode(t, genesis);
  const key = ['--key', node.file('v1.json')];
  const propose = ['tie', 'propose', 'valley', ...TERMS, ...key, '--market', 'spot'];
  assert.equal(await node.refused(...propose), 'USAGE');
  const { said } = await node.run([...propose, '--peer-market', 'hill', '--dir', node.dir]);
  assert.match(said, /tariffs of both\/hill are up to 0.05 CNY per kWh above those of both\/spot/);
  await offer(node, 'anna', {});
  await offer(node, 'ben', { market: 'hill', side: 'buy', price: 200n });
  const relay = runRelay(t, [node, node], 'hill');
  await relay.awaitSent('tieCommit');
  await relay.stop();
  assert.deepEqual((await listBalances(node)).sort(), ['-150000', '150000']);
  await node.json('tie', 'close', 'valley', ...key);
  assert.equal(await node.refused('tie', 'close', 'valley', ...key), 'TIE_CLOSED');
});

test('ties 1.2, 2.2: a proposal names what does not fit', async (t) => {
  const village = await startNode(t, createGenesis('village'));
  for (const [change, expected] of [
    [{ money: { currency: 'EUR', priceDecimals: 4 } }, /currency \(CNY and EUR\), price decimals/],
    [{ markets: [{ ...SPOT, periodMs: 1_800_000 }] }, /period length/],
    [{ clock: { wallStartMs: 0, chainStartMs: 0, rate: 2 } }, /clock rate/],
    [{ clock: { wallStartMs: 60_000, chainStartMs: 0, rate: 1 } }, /clock origin/],
    [{ markets: [{ ...SPOT, mechanism: 'metered' }] }, /town\/spot is a metered market/],
    [{ format: 5 }, /rules version 5/],
  ] as const) {
    const genesis = createGenesis('town', change);
    const town = await TestNode.start({ genesis, modules: [], keys: [] });
    t.after(() => town.stop());
    const { message } = await village.run([
      ...listProposeArgs(village, town),
      '--dir',
      village.dir,
    ]);
    assert.match(message, expected);
  }
});
