// Real home programs beside a sole validator that changes one thing and signs everything again. The
// seed chooses the lie for each market and layout. client/test/audit has far more histories.
// The gate runs: /call on sheets, lie/
// The gate runs: /metered on tree, lie/
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import * as home from '../../cli/src/commands/home.js';
import { buildStatement } from '../../bills/src/statement/build.js';
import { clientOfHome } from '../../operator/src/connection/ownHome.js';
import * as statement from '../../cli/src/commands/statement.js';
import * as verify from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { LIES, type LieName } from '../../client/test/audit/lies.js';
import type { Built } from '../../state/src/transition.js';
import { SECOND_SEED } from '../../test/seed.js';
import { readOtherChain } from '../src/belief/conflict.js';
import { homePaths } from '../src/folder/paths.js';
import { readAlarm } from '../src/run/auditing.js';
import { bookPoints } from './balanceScene.js';
import {
  MARKETS,
  type Manner,
  type Mechanism,
  openScene,
  rewrite,
  type Scene,
  TOP_UP,
} from './lyingScene.js';

async function checkWrongBill(
  { community, chain, ann, bob, dir, periodMs, repeat }: Scene,
  lie: LieName,
  mechanism: Mechanism,
) {
  chain.lie = lie;
  await community.advanceUntil('the lie', () => chain.toldMs, periodMs / 3);
  // A trade is billed two or three periods after it is made.
  await community.advanceBy((lie === 'trade' ? 4 : 1) * periodMs);
  assert.match(ann.status.attention.join(), /^a bill is wrong: .* a difference of .*busbar verify/);
  // In `call`, the buyer has paid the true price of the altered contract.
  if (lie === 'trade' && mechanism === 'call') assert.match(`${bob.status.attention}`, /is wrong/);
  else assert.deepEqual(bob.status.attention, []);
  const alarm = readAlarm(homePaths(dir).alarm);
  const repeated = await repeat(alarm?.file ?? '');
  assert.deepEqual([repeated.code, repeated.finding], ['CHECK_FAILED', 'bill']);
  assert.equal(repeated.differences[0].found, String(alarm?.differences[0]?.found));
  const agreedAt = ann.status.audit?.balanceAt;
  await community.advanceBy(periodMs);
  assert.equal(ann.status.audit?.balanceAt, agreedAt, 'nothing agrees while the alarm stands');
  assert.match((await runCommand([home], ['home', 'dismiss', '--dir', dir])).out, /is dismissed/);
  await community.advanceBy(periodMs);
  assert.deepEqual(ann.status.attention, []);
  assert.notEqual(ann.status.audit?.balanceAt, agreedAt);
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
  assert.deepEqual([repeated.code, repeated.finding], ['CONFLICT', 'fork']);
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
    const scene = await openScene(t, mechanism, layout);
    if (lie === 'admits' || lie === 'denies') await checkRewrite(scene, lie);
    else await checkWrongBill(scene, lie, mechanism);
  });
}

test('light-clients 3.9: a withheld proof is a warning, until it shows the fork', async (t) => {
  const scene = await openScene(t, 'metered', 'tree');
  await rewrite(scene, 'withholds');
  assert.match(
    scene.ann.status.attention.join(),
    /no node has proved that the chain still contains/,
  );
  scene.node.manner = 'denies';
  await scene.community.advanceBy(scene.periodMs);
  assert.match(scene.ann.status.attention.join(), /signed two different blocks/);
  assert.equal((await scene.repeat(homePaths(scene.dir).conflict)).code, 'CONFLICT');
});

test('light-clients 3.7: lost blocks are an alarm, with a file that repeats it', async (t) => {
  const scene = await openScene(t, 'metered', 'tree');
  await rewrite(scene, 'admits', 2);
  assert.match(scene.ann.status.attention.join(), /shorter than this home remembers.*balance was/);
  const { code, finding } = await scene.repeat(homePaths(scene.dir).shorter);
  assert.deepEqual([code, finding], ['CONFLICT', 'shorter']);
});

test('light-clients 5.3: a node that hides a lie as pruned history causes a warning', async (t) => {
  const { community, node, chain, ann, periodMs } = await openScene(t, 'metered', 'tree');
  [chain.lie, node.isPruned] = ['balance', true];
  await community.advanceUntil('the lie', () => chain.toldMs, periodMs / 3);
  await community.advanceBy(periodMs);
  node.isPruned = false;
  await community.advanceBy(2 * periodMs);
  assert.match(ann.status.attention.join(), /No node shows the proofs of what was booked/);
});

test('light-clients 5.5: busbar verify refuses a statement at wrong grid prices', async (t) => {
  const { community, chain, ann, dir, periodMs } = await openScene(t, 'metered', 'tree');
  const file = join(community.dir, 'statement.json');
  const day = new Date(Number(community.nowMs)).toISOString().slice(0, 10);
  const check = async () => {
    // An event is proved under a later block.
    community.view.block(community.nowMs);
    const wish = { account: ann.account, span: { from: day, to: day, zone: 'UTC' } };
    const built = await buildStatement(clientOfHome(dir, {}), { ...wish, withNeighbours: false });
    writeFileSync(file, JSON.stringify(built));
    return runCommand([verify], ['verify', file, '--genesis', homePaths(dir).genesis]);
  };
  assert.match((await check()).out, /recomputed the most that the grid may charge/);
  chain.lie = 'price';
  await community.advanceUntil('the lie', () => chain.toldMs, periodMs / 3);
  await community.advanceBy(periodMs);
  const { code, out } = await check();
  assert.equal(code, 'BAD_PROOF');
  assert.match(out, /gridCredit: the file says .* at least .* at the grid prices of market spot/);
});

test('light-clients 4.7: busbar statement says when a payout has no proof yet', async (t) => {
  const { community, dir } = await openScene(t, 'metered', 'tree');
  const day = new Date(Number(community.nowMs)).toISOString().slice(0, 10);
  const args = ['statement', '--dir', dir, '--month', day.slice(0, 7), '--zone', 'UTC'];
  bookPoints(community, 'redeem', 5n);
  const early = await runCommand([statement], args);
  assert.match(early.out, /not listed +the newest booking/, early.message);
  community.view.block(community.nowMs + 1n);
  const { out } = await runCommand([statement], args);
  assert.match(out, /Payout by the operator +.5\.00/);
  assert.doesNotMatch(out, /not listed/);
});

test('a home that has lost the chain seals no bid that it could not reveal', async (t) => {
  const scene = await openScene(t, 'call', 'tree');
  const { community, view, periodMs } = scene;
  const countSeals = () => {
    const blocks = (view as unknown as { stored: { built: Built }[] }).stored;
    return blocks.flatMap(({ built }) => built.txs).filter(({ kind }) => kind === 'sealBid').length;
  };
  await rewrite(scene, 'denies');
  const before = countSeals();
  assert.ok(before > 0);
  await community.advanceBy(3 * periodMs);
  assert.equal(countSeals(), before);
});
