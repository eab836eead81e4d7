// Validators come and go on real nodes while the chain runs (consensus 8.5d): who comes votes
// without a restart, who goes follows on, and a node that was off meanwhile finds its way.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { follow, FAR_FUTURE } from '../../light/src/follow.js';
import { trustedGenesis } from '../../light/src/start.js';
import { asksOf } from '../../rpc/test/methods/asks.js';
import { NETWORK } from '../../state/src/schema.js';
import { person } from '../../state/test/harness.js';
import { encode } from '../../core/src/codec/codec.js';
import type { BodyOf, TxKind } from '../../core/src/tx.js';
import { ProtocolError } from '../../core/src/errors.js';
import { viewOf } from '../src/query/nodeView.js';
import type { NodeParts, OpenLinks } from '../src/parts.js';
import { LAST_ROUND } from '../src/signer/signState.js';
import { FRAMES, pulseMessage, readMessage, statusMessage } from '../src/net/wire.js';
import { Cluster, type ClusterOptions } from './cluster.js';
import { SnapshotReader } from '../src/snapshot/read.js';
import type { TrustedHeader } from '../../light/src/believe.js';
import { findDisbelief } from '../src/snapshot/trust.js';
import { followSetChanges } from '../src/snapshot/setChanges.js';
import { saveSnapshot } from '../src/snapshot/save.js';

const NO_KEY = { beaconKey: new Uint8Array(0), beaconProof: new Uint8Array(0) };

const BOAST = 1n << 40n;

/** Tells of a height that the chain never had. */
function boasting(links: OpenLinks): OpenLinks {
  const changed = (frame: number, bytes: Uint8Array): Uint8Array => {
    const status = frame === FRAMES.status ? readMessage(statusMessage, bytes) : undefined;
    if (status !== undefined) return encode(statusMessage, { ...status, tipHeight: BOAST });
    const pulse = frame === FRAMES.pulse ? readMessage(pulseMessage, bytes) : undefined;
    return pulse ? encode(pulseMessage, { ...pulse, tipHeight: BOAST }) : bytes;
  };
  return {
    ...links,
    send: (peer, frame, bytes) => links.send(peer, frame, changed(frame, bytes)),
    broadcast: (frame, bytes) => links.broadcast(frame, changed(frame, bytes)),
  };
}

class Town {
  readonly cluster: Cluster;

  constructor(t: TestContext, validators: number, liars: ClusterOptions['liars'] = {}, more = {}) {
    this.cluster = new Cluster({ validators, liars, ...more });
    t.after(() => this.cluster.close());
  }

  async send<K extends TxKind>(who: string, kind: K, body: BodyOf<K>): Promise<Uint8Array> {
    const { cluster } = this;
    const tx = cluster.tx(person(who), kind, body);
    const [node] = cluster.nodes.values();
    assert.ok(node);
    const answer = await node.intake.submit(tx.bytes);
    assert.equal(answer.status, 'accepted', `${kind}: ${JSON.stringify(answer.status)}`);
    const isThere = ({ store, executor }: NodeParts): boolean =>
      (store.locationOf(tx.id)?.height ?? 1n << 60n) <= executor.at.parent.height;
    assert.ok(await cluster.until(isThere), `${kind} gets into a block`);
    return tx.id;
  }

  /** Names of the validators of the next block. */
  set(name = 'centre'): readonly string[] {
    const { validators } = this.cluster.world(name).get(NETWORK, '') ?? assert.fail();
    return validators.map((one) => one.name).sort();
  }

  /** All who validate approve at once; resolves when the change is in force on every node. */
  async approve(change: Uint8Array): Promise<void> {
    const { cluster } = this;
    const body = { market: '', change: change as never, yes: true };
    const before = this.set().join();
    const node = cluster.nodes.get('centre') ?? assert.fail();
    for (const name of this.set())
      void node.intake.submit(cluster.tx(person(name), 'approve', body).bytes);
    const names = [...cluster.nodes.keys()];
    assert.ok(await cluster.until(() => names.every((name) => this.set(name).join() !== before)));
  }

  /** A node that the centre admits follows the chain, and then asks to validate. */
  async join(name: string, isRunning = true): Promise<void> {
    const { cluster } = this;
    await this.send('centre', 'admit', {
      ...{ market: '', publicKey: person(name).key, role: 'full', organisation: name },
      ...{ pMaxImportW: 0n, pMaxExportW: 0n, green: false, node: '' },
      ...{ expiresMs: 0n as never, commitment: undefined },
    });
    if (isRunning) await cluster.start(name);
    assert.ok(await cluster.reach(cluster.height('centre')));
    const names = { name, organisation: name, creditOf: undefined, consent: undefined };
    await this.approve(await this.send(name, 'join', { market: '', ...names, ...NO_KEY }));
  }

  async leave(name: string): Promise<void> {
    const validator = this.cluster.idOf(person(name));
    const body = { market: '', validator, reason: 'moves away', allowSmall: true };
    await this.approve(await this.send(name, 'leave', body));
  }
}

test('who comes votes without a restart, who goes follows on', async (t) => {
  let getsBlocks = false;
  const request = () => Promise.reject(new ProtocolError('PEER_REFUSED', 'no answer'));
  const town = new Town(t, 4, { v6: (links) => (getsBlocks ? links : { ...links, request }) });
  const { cluster } = town;
  await cluster.startAll();
  assert.ok(await cluster.reach(2n));
  await town.join('v5');
  await town.leave('v1');
  assert.deepEqual(town.set(), ['v2', 'v3', 'v4', 'v5']);
  const signedBy = (name: string) => cluster.nodes.get(name)?.signer.last?.height ?? 0n;
  const last = signedBy('v1');
  assert.ok(await cluster.reach(cluster.height('centre') + 4n));
  assert.equal(signedBy('v1'), last, 'it signs nothing');
  assert.ok(signedBy('v5') > last);

  // Of one that comes with an empty folder nobody knows what it has signed: the folder may be lost.
  cluster.skip(86_400_000n / 60n);
  assert.ok(await cluster.reach(cluster.height('centre') + 2n));
  await town.join('v6', false);
  await cluster.stop('v2');
  // Its first process ends before it has a block that says that it validates.
  const first = await cluster.start('v6');
  const hasHeard = () =>
    first.signer.last !== undefined && first.standing.toldHeight() >= cluster.height('centre');
  assert.ok(await cluster.until(hasHeard));
  await cluster.stop('v6');
  // Read only now: a block that v2 voted for may have become final after it stopped.
  const tip = cluster.height('centre');
  getsBlocks = true;
  await cluster.start('v6');
  assert.ok(await cluster.reach(tip));
  // Nor does one that begins with that block, whatever the process before had time to note.
  await cluster.stop('v6');
  const { signer } = await cluster.start('v6');
  const signed = () => signer.recent.filter(({ round }) => round !== LAST_ROUND);
  await new Promise((resolve) => setTimeout(resolve, 1500));
  assert.deepEqual([signed(), cluster.height('centre')], [[], tip]);
  await cluster.start('v2');
  assert.ok(await cluster.until(() => signed().length > 0));
  assert.ok(signed().every(({ height }) => height >= tip + 3n));

  for (const name of town.set()) {
    const account = cluster.idOf(person(name));
    await town.send('centre', 'suspend', { market: '', account, reason: 'all at once' });
  }
  assert.ok(await cluster.reach(cluster.height('centre') + 2n), 'consensus 1.5');
  assert.deepEqual(cluster.refusals, []);
});

test('a node whose first new block makes it a validator has lost no sign-state', async (t) => {
  const town = new Town(t, 1, {}, { rate: 1, maxIdleMs: 600_000 });
  const { cluster } = town;
  await cluster.startAll();
  await town.send('centre', 'admit', {
    ...{ market: '', publicKey: person('v2').key, role: 'full', organisation: 'v2' },
    ...{ pMaxImportW: 0n, pMaxExportW: 0n, green: false, node: '' },
    ...{ expiresMs: 0n as never, commitment: undefined },
  });
  const names = { name: 'v2', organisation: 'v2', creditOf: undefined, consent: undefined };
  const change = await town.send('v2', 'join', { market: '', ...names, ...NO_KEY });
  const { signer } = await cluster.start('v2');
  assert.ok(await cluster.reach(cluster.height('centre')));
  await town.send('v1', 'approve', { market: '', change: change as never, yes: true });
  // A restart takes a blank sign-state of a validator for a lost one.
  assert.equal(signer.isBlank, false);
});

test('a peer that tells a height that nobody has keeps no validator from its vote', async (t) => {
  const town = new Town(t, 4, { v4: boasting });
  const { cluster } = town;
  await cluster.startAll();
  assert.ok(await cluster.reach(2n));
  await town.join('v5');
  const votes = () =>
    cluster.nodes.get('v5')?.signer.recent.some(({ round }) => round !== LAST_ROUND) === true;
  assert.ok(await cluster.until(votes), 'who comes votes');
  // Who has lost its folder does so, too.
  await cluster.stop('v5');
  rmSync(join(cluster.dir, 'v5'), { recursive: true });
  await cluster.start('v5');
  assert.ok(await cluster.until(votes), 'who has lost its folder votes');
  assert.deepEqual(cluster.refusals, []);
});

test('a node that was off while all validators changed goes on, a new one too', async (t) => {
  const town = new Town(t, 1);
  const { cluster } = town;
  await cluster.startAll();
  assert.ok(await cluster.reach(2n));
  await cluster.stop('standby');
  await town.join('v2');
  await town.leave('v1');
  assert.deepEqual(town.set(), ['v2']);
  await cluster.stop('v1');
  await cluster.start('standby');
  rmSync(join(cluster.dir, 'v1'), { recursive: true });
  await cluster.start('v1');
  assert.ok(await cluster.reach(cluster.height('centre') + 2n));
  assert.deepEqual(cluster.refusals, []);

  // So does a home that trusts genesis alone.
  const { chainId, time } = cluster.genesis;
  const genesis = trustedGenesis({ chainId, time, validators: [person('v1').key] });
  const options = { name: '', roles: [], version: '0', addressOf: () => '' };
  const view = viewOf(cluster.nodes.get('standby') ?? assert.fail(), options);
  const { hops, at } = await asksOf(view).light_path({ fromHeight: 0n, fromHash: chainId });
  const believe = { chainId, trustingPeriodMs: 86_400_000n };
  const way = follow(genesis, hops as never, view.chainNowMs(), believe);
  assert.deepEqual(way.code === 'ok' && way.trusted.height, at.height);
});

test('consensus 8.2j: a snapshot is believed long after all validators have changed', async (t) => {
  const town = new Town(t, 1);
  const { cluster } = town;
  await cluster.startAll();
  await town.join('v2');
  await town.leave('v1');
  assert.ok(await cluster.reach(cluster.height('centre') + 2n));
  const { sync, store, options } = cluster.nodes.get('centre') ?? assert.fail();
  const { genesis, dataDir } = options;
  const { height: to } = await saveSnapshot(store, `${dataDir}/file`);
  const reader = new SnapshotReader(`${dataDir}/file`);
  t.after(() => reader.close());
  const { head, block } = reader.base(() => undefined);
  const judge = (from: TrustedHeader) =>
    findDisbelief({ ...head, block }, { chain: genesis, from, now: FAR_FUTURE });
  const [{ chainId }, links] = [
    genesis,
    { request: (_: unknown, bytes: Uint8Array) => sync.serve(bytes) },
  ];
  for (const [name, code] of [
    ['v1', undefined],
    ['stranger', 'TRUST_EXPIRED'],
  ] as const) {
    const from = trustedGenesis({ chainId, time: 1n, validators: [person(name).key] });
    assert.equal(judge(from), 'TRUST_EXPIRED');
    assert.equal(
      judge(await followSetChanges(links, person('centre').key, { chainId, from, to })),
      code,
    );
  }
});
