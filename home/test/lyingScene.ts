// Two real home programs beside a sole validator that lies to one of them on request.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import type { TestContext } from 'node:test';
import * as verify from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { buildLying, type LieName } from '../../client/test/audit/lies.js';
import { listApprovals } from '../../client/test/village.js';
import { ProtocolError } from '../../core/src/errors.js';
import { headerHash } from '../../core/src/header.js';
import { FakeView } from '../../node/test/fakeView.js';
import type { Methods } from '../../rpc/src/server/method.js';
import { SETTLEMENTS } from '../../state/src/schema.js';
import { person } from '../../state/test/harness.js';
import { homePaths } from '../src/folder/paths.js';
import { Community } from './community.js';

export const MARKETS = {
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
export type Mechanism = keyof typeof MARKETS;
export const TOP_UP = 50_000_000n;

/** What the node does when a home names a header that its chain does not have. */
export type Manner = 'admits' | 'denies' | 'withholds';

export function describeMarket(mechanism: Mechanism): object {
  const { params, ...more } = MARKETS[mechanism] as { params?: object };
  return { id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.30', ...params }, ...more };
}

/** For a contract, the built-in forecast needs a day of readings. This home knows its surplus. */
function createHome(community: Community, name: string, profile: { uses: number; makes: number }) {
  const dir = community.folder(name, profile);
  if (community.view.chain.markets[0]?.mechanism !== 'bilateral') return dir;
  const wh = Math.round(1000 * (profile.makes - profile.uses));
  const forecast = `export default () => ({ low: ${wh}, likely: ${wh}, high: ${wh} });`;
  writeFileSync(homePaths(dir).forecast, forecast);
  return dir;
}

function feign(
  methods: Methods,
  node: { manner: Manner; isPruned: boolean },
  getView: () => FakeView,
): Methods {
  const path = methods.light_path ?? assert.fail();
  const call: typeof path.call = (context, given) => {
    const asked = given as { fromHeight: bigint; ancestorHeight?: bigint };
    if (node.manner === 'withholds' && asked.ancestorHeight !== undefined)
      throw new ProtocolError('HISTORY_PRUNED', 'not kept');
    const own = node.manner !== 'admits' && getView().headerBytes(asked.fromHeight);
    return path.call(context, own ? { ...given, fromHash: headerHash(own) } : given);
  };
  const update = methods.light_update ?? assert.fail();
  const callUpdate: typeof update.call = (context, given) => {
    const own = node.manner !== 'admits' && getView().headerBytes(given.fromHeight as bigint);
    const feigned = own && { fromHash: headerHash(own), hasWitness: false };
    return update.call(context, { ...given, ...feigned });
  };
  const changes = methods.account_changes ?? assert.fail();
  const list: typeof changes.call = (context, given) => {
    if (node.isPruned) throw new ProtocolError('HISTORY_PRUNED', 'not kept');
    return changes.call(context, given);
  };
  return {
    ...methods,
    light_path: { ...path, call },
    light_update: { ...update, call: callUpdate },
    account_changes: { ...changes, call: list },
  };
}

export async function openScene(t: TestContext, mechanism: Mechanism, layout: string) {
  const node = { manner: 'admits' as Manner, genesis: {}, isPruned: false };
  const wrap = (methods: Methods, genesis: object): Methods => {
    node.genesis = genesis;
    return feign(methods, node, () => community.view);
  };
  const community: Community = await Community.open({
    homes: ['ann', 'bob'],
    rate: 'step',
    change: { markets: [describeMarket(mechanism)], layout },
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
  const dir = createHome(community, 'ann', { uses: 0.1, makes: 0.6 });
  const lines: string[] = [];
  const ann = await community.start(dir, lines);
  const bob = await community.start(createHome(community, 'bob', { uses: 0.3, makes: 0 }), lines);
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
  /** What `busbar verify` finds in a saved file. */
  const repeat = async (file: string) => {
    const args = ['verify', file, '--genesis', homePaths(dir).genesis, '--json'];
    const { code, out, message } = await runCommand([verify], args);
    assert.ok(out, message);
    return { code, ...JSON.parse(out) };
  };
  return { community, view, node, chain, ann, bob, dir, periodMs, repeat, lines };
}
export type Scene = Awaited<ReturnType<typeof openScene>>;

/** Cuts a top-up out of an old block, and signs the later blocks again, or only the first few. */
export async function rewrite(
  { community, view, node, periodMs }: Scene,
  manner: Manner,
  keptBlocks?: number,
) {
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
  for (const { built } of inner(view).stored.slice(0, keptBlocks))
    other.block(
      built.block.head.time,
      built.txs.filter(({ kind }) => kind !== 'issue'),
    );
  Object.assign(view, { test: other.test, stored: inner(other).stored, sets: inner(other).sets });
  // The cached roots are those of the old history.
  Object.assign(view, { roots: new Map() });
  node.manner = manner;
  await community.advanceBy(periodMs);
}
