// Heralds on real nodes (consensus 4.5): validators register their keys by themselves, and from
// then on blocks carry values that nobody could know before.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { beaconKeyOf, claimOf, verifyBeacon } from '../../core/src/beaconKey.js';
import { type Block, decodeBlock } from '../../core/src/block.js';
import { toHex } from '../../core/src/bytes.js';
import { decode } from '../../core/src/codec/codec.js';
import type { PublicKey } from '../../core/src/ids.js';
import { networkOf } from '../../state/src/draw.js';
import { type Person, person, QUICK, TestChain, testGenesis } from '../../state/test/harness.js';
import { Heralds } from '../src/beacon/heralds.js';
import { SignatureMemory } from '../src/engine/signatures.js';
import { beaconMessage, type BeaconWire } from '../src/net/wire.js';
import { Cluster, keepBusy } from './cluster.js';

const EVERY = 2;
const VALIDATORS = ['v1', 'v2', 'v3', 'v4'].map(person);

/** Heralds of nodes that follow one chain, and what they have sent. */
class Street {
  readonly chain = new TestChain(
    testGenesis([], {
      consensus: { beaconEvery: EVERY },
      validators: VALIDATORS.map((who, i) => {
        const { beaconKey, beaconProof } = claimOf(who.key, beaconKeyOf(who.seed));
        const beacon = { beaconKey: toHex(beaconKey), beaconProof: toHex(beaconProof) };
        return {
          ...{ name: `v${i}`, organisation: `v${i}` },
          publicKey: toHex(who.key),
          ...beacon,
        };
      }),
    }),
    QUICK,
  );
  readonly sent: BeaconWire[] = [];
  readonly #later: (() => void)[] = [];
  nowMs = 0;

  node(who?: Person): Heralds {
    const { chain } = this;
    const send = (_peer: PublicKey, _frame: number, bytes: Uint8Array): boolean =>
      this.sent.push(decode(beaconMessage, bytes, { maxBytes: 1000 })) > 0;
    return new Heralds({
      executor: {
        get at() {
          return chain.at;
        },
        world: () => chain.world(),
      },
      links: { connected: () => [person('peer').key], send },
      timers: { after: (_ms, action) => (this.#later.push(action), () => undefined) },
      clock: { monotonicMs: () => this.nowMs },
      ...(who && { beaconKey: beaconKeyOf(who.seed) }),
      beacons: new SignatureMemory<Uint8Array>(verifyBeacon),
    });
  }

  run(): void {
    for (const action of this.#later.splice(0)) action();
  }
}

test('consensus 4.5b: the herald tells its value, and others take no other one', () => {
  const street = new Street();
  const { chain, sent } = street;
  chain.block(1000n);
  const nodes = VALIDATORS.map((who) => street.node(who));
  for (const node of nodes) node.opened();
  street.run();
  assert.equal(sent.length, 1, 'one herald');
  const told = sent[0] as BeaconWire;
  assert.equal(told.height, BigInt(EVERY));

  const other = street.node();
  const [liar, honest] = VALIDATORS.map(({ key }) => key) as [PublicKey, PublicKey];
  other.take(liar, { ...told, value: new Uint8Array(96) });
  other.take(honest, told);
  chain.block(2000n);
  other.final();
  assert.deepEqual(other.next, told.value);
  assert.equal(sent.length, 2, 'passed on once');
  const { driftMs } = chain.at.chain.consensus;
  const nothing = { beaconProof: new Uint8Array(0) };
  assert.deepEqual(
    [other.isLeftOutBy(nothing, driftMs - 1), other.isLeftOutBy(nothing, driftMs)],
    [false, true],
  );
  assert.equal(other.isLeftOutBy({ beaconProof: told.value }, driftMs), false);

  const built = chain.block(3000n, [], { heraldValue: other.next });
  assert.deepEqual(built.block.head.beaconProof, told.value);
  other.final();
  assert.equal(other.next, undefined);
});

test('validators get beacon keys by themselves, and are heralds with them', async () => {
  const cluster = new Cluster({
    validators: 4,
    consensus: { beaconEvery: EVERY, beaconDelay: 3 },
  });
  const rest = keepBusy(cluster);
  try {
    await cluster.startAll();
    const haveKeys = (): boolean =>
      networkOf(cluster.world('v1')).validators.every(({ beaconKey }) => beaconKey.length > 0);
    assert.ok(await cluster.until(haveKeys));
    const from = cluster.height('v1');
    // A node that was away takes the values over with the blocks.
    await cluster.stop('v4');
    // The stopped validator can be drawn several times in a row, and then contributes nothing.
    const listCarriers = (): Block[] =>
      Array.from({ length: Number(cluster.height('v1') - from) }, (_, i): Block => {
        const bytes = cluster.nodes.get('v1')?.store.block(from + BigInt(i + 1));
        return decodeBlock(bytes ?? new Uint8Array(0)) as Block;
      }).filter(({ head }) => head.height > from + 2n && head.beaconProof.length > 0);
    assert.ok(await cluster.until(() => listCarriers().length > 0), 'no block carries a value');
    for (const { head } of listCarriers()) assert.equal((head.height - 1n) % BigInt(EVERY), 0n);
    const reached = cluster.height('v1');
    await cluster.start('v4');
    assert.ok(await cluster.reach(reached));
  } finally {
    rest();
    await cluster.close();
  }
});
