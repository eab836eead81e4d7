// Real home programs beside a sole validator that changes one thing and signs everything again. The
// seed chooses the lie for each market and layout. client/test/audit has far more histories.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { finding, repeatFinding } from '../../client/src/verify/findings.js';
import { homeChainOf } from '../../client/src/agent/homeChain.js';
import { buildLying, LIES, type LieName } from '../../client/test/audit/lies.js';
import { listApprovals } from '../../client/test/village.js';
import { headerHash } from '../../core/src/header.js';
import { ProtocolError } from '../../core/src/errors.js';
import { FakeView } from '../../node/test/fakeView.js';
import type { Methods } from '../../rpc/src/server/method.js';
import { SETTLEMENTS } from '../../state/src/schema.js';
import { person } from '../../state/test/harness.js';
import { SECOND_SEED } from '../../test/seed.js';
import { readOtherChain } from '../src/belief/conflict.js';
import { homePaths } from '../src/folder/paths.js';
import { dismissAlarm, readAlarm } from '../src/run/auditing.js';
import { Community } from './community.js';

const MARKETS = {
  metered: {},
  call: { offsets: { close: 300_000, clear: 600_000, pay: 780_000 } },
  uniform: {},
  'two-round': {},
  continuous: {},
  neighbourhood: {
    periodMs: 900_000,
    offsets: { reveal: 300_000, clear: 600_000 },
  },
  reputation: {
    periodMs: 1_800_000,
    params: { rounds: 1 },
    offsets: { commit: 0, reveal: 400_000, choose: 800_000, match: 1_000_000, every: 1_400_000 },
  },
  bilateral: {},
};
type Mechanism = keyof typeof MARKETS;
const TOP_UP = 50_000_000n;

/** What the node does when a home names a header that its chain does not have. */
type Manner = 'admits' | 'denies' | 'withholds';

async function open(t: TestContext, mechanism: Mechanism, layout: string) {
  const { params, ...more } = MARKETS[mechanism] as { params?: object };
  const market = {
    id: 'spot',
    mechanism,
    params: { feedIn: '0.08', retail: '0.30', ...params },
    ...more,
  };
  const node = { manner: 'admits' as Manner, genesis: {} };
  const wrap = (methods: Methods, genesis: object): Methods => {
    const path = methods.light_path ?? assert.fail();
    node.genesis = genesis;
    const call: typeof path.call = (context, given) => {
      const asked = given as { fromHeight: bigint; ancestorHeight?: bigint };
      if (node.manner === 'withholds' && asked.ancestorHeight !== undefined)
        throw new ProtocolError('HISTORY_PRUNED', 'not kept');
      const own = node.manner !== 'admits' && community.view.headerBytes(asked.fromHeight);
      return path.call(context, own ? { ...given, fromHash: headerHash(own) } : given);
    };
    return { ...methods, light_path: { ...path, call } };
  };
  const community = await Community.open({
    homes: ['ann', 'bob'],
    rate: 'step',
    change: { markets: [market], layout },
    nodes: { v1: wrap },
  });
  t.after(() => community.close());
  const { view } = community;
  const chain = { lie: undefined as LieName | undefined, toldMs: undefined as bigint | undefined };
  const target = { victim: view.test.id(person('ann')), grid: view.chain.system.grid, amount: 7n };
  const buildHonestly = view.block.bind(view);
  view.block = (timeMs, txs = []) => {
    const build = () => buildHonestly(timeMs, [...txs, ...listApprovals(view)]);
    if (chain.lie === undefined || chain.toldMs !== undefined) return build();
    const { built, isTold } = buildLying(chain.lie, target, build);
    if (isTold) chain.toldMs = timeMs;
    return built;
  };
  const dir = community.folder('ann', { uses: 0.1, makes: 0.6 });
  const lines: string[] = [];
  const ann = await community.start(dir, lines);
  const bob = await community.start(community.folder('bob', { uses: 0.3, makes: 0 }), lines);
  const periodMs = Number(view.chain.markets[0]?.periodMs);
  const hasSold = () =>
    view
      .world()
      .entries(SETTLEMENTS)
      .some(({ value }) => value.side === 'sell' && value.tradedWh > 0n && value.exportWh > 0n);
  await community.advanceUntil(() => `a trade\n${lines.join('\n')}`, hasSold, periodMs);
  await community.advanceBy(periodMs);
  for (const { status } of [ann, bob]) {
    assert.deepEqual(status.attention, []);
    assert.notEqual(status.audit?.balanceAt, null);
    assert.ok(!status.audit?.notChecked.some((why) => /another program/.test(why)));
  }
  const repeat = (file: string) => {
    const { first: genesis, chain: start } = homeChainOf(view.genesis);
    const given = finding.parse(JSON.parse(readFileSync(file, 'utf8')));
    return repeatFinding(given, { chain: start, genesis, now: community.nowMs });
  };
  return { community, view, node, chain, ann, bob, dir, periodMs, repeat, lines };
}
type Scene = Awaited<ReturnType<typeof open>>;

async function checkWrongBill(
  { community, chain, ann, bob, dir, periodMs, repeat }: Scene,
  lie: LieName,
) {
  chain.lie = lie;
  await community.advanceUntil('the lie', () => chain.toldMs, periodMs / 3);
  // A trade is billed two or three periods after it is made.
  await community.advanceBy((lie === 'trade' ? 4 : 1) * periodMs);
  assert.match(ann.status.attention.join(), /^a bill is wrong: .* instead of .*busbar verify/);
  assert.deepEqual(bob.status.attention, []);
  const alarm = readAlarm(homePaths(dir).alarm);
  const repeated = await repeat(alarm?.file ?? '');
  assert.ok(repeated.kind === 'bill');
  assert.deepEqual(repeated.differences[0], alarm?.differences[0]);
  dismissAlarm(homePaths(dir).alarm);
  await community.advanceBy(periodMs);
  assert.deepEqual(ann.status.attention, []);
}

/** Cuts a top-up out of an old block, and signs the later blocks again. */
async function rewrite({ community, view, node, periodMs }: Scene, manner: Manner) {
  const topUp = {
    market: '',
    account: view.test.id(person('ann')),
    amount: TOP_UP,
    reference: new Uint8Array(8),
  };
  view.block(community.nowMs, [view.test.tx(person('centre'), 'issue', topUp as never)]);
  await community.advanceBy(periodMs);
  const other = new FakeView(node.genesis);
  const inner = (one: FakeView) =>
    one as unknown as { stored: { built: ReturnType<FakeView['block']> }[]; sets: unknown };
  for (const { built } of inner(view).stored)
    other.block(
      built.block.head.time,
      built.txs.filter(({ kind }) => kind !== 'issue'),
    );
  Object.assign(view, { test: other.test, stored: inner(other).stored, sets: inner(other).sets });
  node.manner = manner;
  await community.advanceBy(periodMs);
}

async function checkRewrite(scene: Scene, manner: Manner) {
  const { ann, dir, repeat } = scene;
  await rewrite(scene, manner);
  const { conflict } = homePaths(dir);
  assert.match(
    ann.status.attention.join(),
    /signed two different blocks.*Your balance was 1[45]\d\./,
  );
  const repeated = await repeat(conflict);
  assert.ok(repeated.kind === 'fork' && repeated.isConfirmed);
  const { before, after } = readOtherChain(conflict) ?? assert.fail();
  assert.ok(BigInt(before?.balance ?? 0) - BigInt(after?.balance ?? 0) > (TOP_UP * 9n) / 10n);
}

const KINDS = [...(Object.keys(LIES) as LieName[]), 'admits', 'denies'] as const;
const CASES = Object.keys(MARKETS).flatMap((name) =>
  ['tree', 'sheets'].map((layout) => [name as Mechanism, layout] as const),
);

for (const [index, [mechanism, layout]] of CASES.entries()) {
  const drawn = KINDS[(SECOND_SEED + index) % KINDS.length] ?? 'price';
  // Nobody trades by contract in `metered`.
  const lie = drawn === 'trade' && mechanism === 'metered' ? 'price' : drawn;
  test(`light-clients 5.1: ${mechanism} on ${layout}, lie "${lie}"`, async (t) => {
    const scene = await open(t, mechanism, layout);
    if (lie === 'admits' || lie === 'denies') await checkRewrite(scene, lie);
    else await checkWrongBill(scene, lie);
  });
}

test('light-clients 3.9: a withheld proof is a warning, until it shows the fork', async (t) => {
  const scene = await open(t, 'metered', 'tree');
  await rewrite(scene, 'withholds');
  assert.match(
    scene.ann.status.attention.join(),
    /no node has proved that the chain still contains/,
  );
  scene.node.manner = 'denies';
  await scene.community.advanceBy(scene.periodMs);
  assert.match(scene.ann.status.attention.join(), /signed two different blocks/);
});
