// Validators that are connected to one hub only (consensus 3a.5).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { person } from '../../state/test/harness.js';
import { whyView } from '../src/health/whyView.js';
import { FRAMES, readMessage, voteMessage } from '../src/net/wire.js';
import type { OpenLinks } from '../src/parts.js';
import { joinNames } from '../src/health/standing.js';
import { Cluster, keepBusy } from './cluster.js';

const HUB = 'v1';
const SPOKES = ['centre', 'v2', 'v3', 'v4'];

/** Without statuses and pulses no node resends another's votes, so only forwarding is left. */
class Watcher {
  isQuiet = false;
  /** Votes that were sent to a single peer since the statuses stopped. */
  readonly sent: { readonly to: string; readonly bytes: Uint8Array }[] = [];

  readonly wrap = (links: OpenLinks): OpenLinks => ({
    ...links,
    broadcast: (frame, bytes) =>
      this.isQuiet && (frame === FRAMES.status || frame === FRAMES.pulse)
        ? 0
        : links.broadcast(frame, bytes),
    send: (peer, frame, bytes) => {
      if (this.isQuiet && frame === FRAMES.status) return true;
      if (this.isQuiet && frame === FRAMES.vote) this.sent.push({ to: toHex(peer), bytes });
      return links.send(peer, frame, bytes);
    },
  });

  listFrom(height: bigint): readonly string[] {
    return this.sent
      .filter(({ bytes }) => (readMessage(voteMessage, bytes)?.height ?? 0n) >= height)
      .map(({ to, bytes }) => `${to} ${toHex(bytes)}`);
  }
}

async function startCluster(watcher: Watcher, isStar: boolean): Promise<Cluster> {
  const liars = Object.fromEntries([HUB, ...SPOKES].map((name) => [name, watcher.wrap]));
  const dialOut = isStar ? SPOKES : [];
  const cluster = new Cluster({ validators: 4, liars, dialOut, consensus: { beaconEvery: 2 } });
  for (const name of dialOut) cluster.isolate(name, SPOKES);
  for (const name of [HUB, ...SPOKES]) await cluster.start(name);
  return cluster;
}

test('consensus 3a.5: a star goes on without one validator, and misses only it', async (t) => {
  const watcher = new Watcher();
  const cluster = await startCluster(watcher, true);
  t.after(keepBusy(cluster));
  t.after(() => cluster.close());
  const listMissing = (name: string): readonly string[] =>
    whyView(cluster.nodes.get(name) ?? assert.fail(), { degraded: [], roles: [] })
      .causes.filter(({ code }) => code === 'missing')
      .map(({ detail }) => detail);
  assert.ok(await cluster.reach(3n));
  assert.ok(await cluster.until(({ standing }) => standing.absent().length === 0));

  await cluster.stop('v4');
  const listAbsent = () => joinNames(cluster.nodes.get('v2')?.standing.absent() ?? []);
  assert.ok(await cluster.until(() => listAbsent() === 'v4'));
  assert.match(listMissing('v2').join(), /missing: v4/);
  assert.ok(await cluster.reach(cluster.height(HUB) + 2n));
  watcher.isQuiet = true;
  const from = cluster.height(HUB) + 2n;
  const forged = { step: 1, height: from, round: 0, blockHash: new Uint8Array(32) };
  for (const validatorIndex of [0, 1, 2, 3]) {
    const bytes = encode(voteMessage, { ...forged, validatorIndex, signature: new Uint8Array(64) });
    cluster.nodes.get('v2')?.links.broadcast(FRAMES.vote, bytes);
  }
  const hasPassed = (height: bigint) => () => cluster.height(HUB) >= height;
  assert.ok(await cluster.until(hasPassed(from + 8n)));
  const forwarded = watcher.listFrom(from);
  assert.ok(forwarded.length > 0);
  assert.equal(new Set(forwarded).size, forwarded.length, 'each vote goes to each peer once');
  assert.ok(
    !forwarded.some((line) => line.endsWith('00'.repeat(64))),
    'a forgery is not forwarded',
  );
  const centre = toHex(person('centre').key);
  assert.ok(forwarded.some((line) => line.startsWith(centre)));

  // The validator catches up, and is needed for the rounds that replace the proposer.
  watcher.isQuiet = false;
  await cluster.start('v4');
  await cluster.stop('centre');
  await cluster.stop('v3');
  assert.ok(await cluster.reach(cluster.height(HUB) + 2n));
});

test('consensus 3a.5: an idle validator that missed forwarded votes gets them', async (t) => {
  const [hub, voters, late] = ['standby', ['v1', 'v2'], 'v3'];
  const spokes = [...voters, late];
  let isLosing = false;
  const loseFrames = (links: OpenLinks): OpenLinks => ({
    ...links,
    send: (peer, frame, bytes) =>
      (isLosing && toHex(peer) === toHex(person(late).key)) || links.send(peer, frame, bytes),
  });
  const options = { liars: { [hub]: loseFrames }, dialOut: spokes, maxIdleMs: 600_000 };
  const cluster = new Cluster({ validators: 4, rate: 1, ...options });
  t.after(() => cluster.close());
  for (const name of spokes) cluster.isolate(name, spokes);
  for (const name of [hub, ...spokes]) await cluster.start(name);
  const readStep = (name: string) => cluster.nodes.get(name)?.machine.snapshot().step;
  assert.ok(await cluster.reach(2n), 'the validators register their beacon keys');
  assert.ok(
    await cluster.until(
      ({ machine, mempool }) => machine.snapshot().step === 'idle' && mempool.size === 0,
    ),
  );

  // The first proposer is away, so nothing but the two voters' messages tells of the height.
  isLosing = true;
  const height = cluster.height(hub) + 1n;
  for (const name of voters)
    cluster.nodes.get(name)?.loop.push({ kind: 'reason', why: 'boundary', ids: [] });
  assert.ok(
    await cluster.until(() => [hub, ...voters].every((one) => readStep(one) === 'prevote')),
  );
  isLosing = false;
  assert.ok(await cluster.reach(height));
});

test('consensus 3a.5: a full mesh forwards nothing', async (t) => {
  const watcher = new Watcher();
  const cluster = await startCluster(watcher, false);
  t.after(keepBusy(cluster));
  t.after(() => cluster.close());
  assert.ok(await cluster.reach(2n));
  watcher.isQuiet = true;
  const from = cluster.height(HUB) + 3n;
  assert.ok(await cluster.until(() => SPOKES.some((name) => cluster.height(name) >= from + 3n)));
  assert.deepEqual(watcher.listFrom(from), []);
});
