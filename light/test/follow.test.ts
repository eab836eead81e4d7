// Hops (light-clients 3.5): a node plans few of them, a client follows them from genesis or a
// checkpoint, and stops where one is wrong. Contradictions are kept (3.3), old news told (3.6).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MAX_LIGHT_HOPS } from '../../core/src/limits.js';
import { decodeCertificate } from '../../core/src/vote.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { MadeChain } from '../../tools/sim/src/light/chain.js';
import type { TrustedHeader } from '../src/believe.js';
import {
  findConflict,
  follow,
  type Hop,
  isStale,
  keepsValidators,
  lasting,
} from '../src/follow.js';
import { planHops } from '../src/plan.js';
import { trustedCheckpoint, trustedGenesis } from '../src/start.js';

const crypto = openCrypto(() => undefined);
const SIXTEEN = { validators: 16, replaced: 5, crypto };
const chain = new MadeChain({ ...SIXTEEN, seed: 7, blocks: 2000, changes: 10 });
const options = {
  chainId: chain.chainId,
  trustingPeriodMs: 1n << 40n,
  verify: crypto.verify.bind(crypto),
};
const now = chain.at(2000).head.time;

interface Planned {
  readonly hops: readonly Hop[];
  readonly asked: number;
}

function plan(of: MadeChain, from: TrustedHeader, to: number): Planned {
  const planning = planHops(from, BigInt(to));
  let asked = 0;
  for (let step = planning.next(); ; asked++) {
    if (step.done === true) return { hops: step.value.map((hop) => of.hopOf(hop)), asked };
    step = planning.next(of.factsOf(step.value));
  }
}

test('light-clients 3.5: ten changes of the set are a few hops, planned by few questions', () => {
  const { hops, asked } = plan(chain, chain.start, 2000);
  assert.ok(hops.length >= 4 && hops.length <= 10, `${hops.length} hops`);
  assert.ok(asked <= 12 * hops.length, `${asked} questions`);
  const way = follow(chain.start, hops, now, options);
  assert.ok(way.code === 'ok');
  assert.equal(way.trusted.height, 2000n);
  assert.deepEqual(way.believed.at(-1)?.hash, chain.at(2000).hash);
  for (const { certificate } of hops)
    assert.equal(decodeCertificate(certificate)?.signatures.length, 11, 'a quorum, and no more');
});

test('light-clients 3.5: an unchanged set is one hop, however far', () => {
  const from = chain.trustedAt(10);
  const { hops, asked } = plan(chain, from, 150);
  assert.deepEqual([hops.length, asked], [1, 1]);
  assert.equal(follow(from, hops, now, options).code, 'ok');
  assert.deepEqual(plan(chain, from, 10).hops, []);
  assert.deepEqual(follow(from, [], now, options), { code: 'ok', trusted: from, believed: [] });
});

test('light-clients 3.5: a way of too many hops is given in parts', () => {
  const restless = new MadeChain({ ...SIXTEEN, replaced: 16, seed: 8, blocks: 80, changes: 79 });
  const own = { ...options, chainId: restless.chainId };
  let trusted = restless.start;
  const lengths: number[] = [];
  while (trusted.height < 80n) {
    const { hops } = plan(restless, trusted, 80);
    const way = follow(trusted, hops, now, own);
    assert.ok(way.code === 'ok');
    lengths.push(hops.length);
    ({ trusted } = way);
  }
  assert.deepEqual(lengths, [MAX_LIGHT_HOPS, MAX_LIGHT_HOPS, 80 - 2 * MAX_LIGHT_HOPS]);
});

test('light-clients 3.4: the refused hop is named, and nothing before it counts', () => {
  const { hops } = plan(chain, chain.start, 2000);
  const [first, second, ...rest] = hops as [Hop, Hop, ...Hop[]];
  const lied = { ...second, header: first.header };
  const codes = (given: readonly Hop[]) => follow(chain.start, given, now, options);
  assert.deepEqual(codes([first, lied, ...rest]), { code: 'NOT_NEWER', hop: 1 });
  assert.deepEqual(codes([first, ...rest]), { code: 'TOO_LITTLE_OVERLAP', hop: 1 });
  const next = { set: chain.setOf(1), beaconListRoot: first.beaconListRoot };
  assert.deepEqual(codes([first, { ...second, next }]), { code: 'SET_MISMATCH', hop: 1 });
});

test('light-clients 4.4: a genesis file without a time is trusted after changes, too', () => {
  const short = { ...options, trustingPeriodMs: 1n };
  const code = (from: TrustedHeader): string => {
    const { hops } = plan(chain, from, 2000);
    return follow(from, hops, now, lasting(from, hops, short)).code;
  };
  assert.equal(code({ ...chain.start, time: 0n }), 'ok');
  assert.equal(code({ ...chain.start, time: 1n }), 'TRUST_EXPIRED');
});

test('light-clients 4.4: trust lasts when others join a sole validator, and only then', () => {
  const all = chain.setOf(1);
  const [one, four, five] = [all.slice(0, 1), all.slice(0, 4), all.slice(0, 5)];
  const from = { ...chain.start, nextSet: one };
  const next = { set: four, beaconListRoot: new Uint8Array(32) };
  assert.ok(keepsValidators(from, [{ set: four }]));
  assert.ok(keepsValidators(from, [{ set: one, next }, { set: four }]));
  assert.ok(!keepsValidators(from, [{ set: all.slice(1, 5) }]));
  assert.ok(!keepsValidators(from, [{ set: one, next }, { set: five }]));
  assert.ok(!keepsValidators({ ...from, nextSet: four }, [{ set: five }]));
});

test('light-clients 3.1: a client begins with genesis or with a checkpoint', () => {
  const validators = [...chain.setOf(1)].reverse().map(({ publicKey }) => publicKey);
  const genesis = trustedGenesis({ chainId: chain.chainId, time: 0n, validators });
  assert.equal(follow(genesis, plan(chain, genesis, 1).hops, now, options).code, 'ok');
  const { hash, bytes } = chain.at(500);
  const checkpoint = { chainId: chain.chainId, height: 500n, hash };
  const { set, beaconListRoot } = chain.hopOf({ height: 501n, nextSet: [], certificate: bytes });
  const start = trustedCheckpoint(checkpoint, bytes, { set, beaconListRoot });
  assert.ok(!('code' in start));
  assert.equal(follow(start, plan(chain, start, 2000).hops, now, options).code, 'ok');
  const wrong = [
    trustedCheckpoint(checkpoint, chain.at(501).bytes, { set, beaconListRoot }),
    trustedCheckpoint({ ...checkpoint, height: 499n }, bytes, { set, beaconListRoot }),
    trustedCheckpoint({ ...checkpoint, chainId: hash }, bytes, { set, beaconListRoot }),
    trustedCheckpoint(checkpoint, bytes, { set: set.slice(1), beaconListRoot }),
  ];
  assert.deepEqual(
    wrong.map((start_) => 'code' in start_ && start_.code),
    ['BAD_HEADER', 'BAD_HEADER', 'WRONG_CHAIN', 'SET_MISMATCH'],
  );
});

test('light-clients 3.3: two believed ways that differ are kept as a conflict', () => {
  // The same validators sign another chain of the same id.
  const stateRoot = chain.at(1).hash;
  const rootsOf = (height: number) => (height === 100 ? { stateRoot } : {});
  const other = new MadeChain({ ...SIXTEEN, seed: 7, blocks: 2000, changes: 10, rootsOf });
  const ways = [chain, other].map((of) =>
    follow(of.start, plan(of, of.start, 150).hops, now, options),
  );
  const [a, b] = ways;
  assert.ok(a?.code === 'ok' && b?.code === 'ok');
  const conflict = findConflict(a.believed, b.believed);
  assert.deepEqual([conflict?.code, conflict?.height], ['CONFLICT', 150n]);
  assert.notDeepEqual(conflict?.headers[0].headerBytes, conflict?.headers[1].headerBytes);
  assert.equal(findConflict(a.believed, a.believed), undefined);
});

test('light-clients 3.6: without news for three idle times nobody can know', () => {
  const pace = { maxIdleMs: 15_000, rate: 4 };
  assert.equal(isStale(1000n, 181_000n, pace), false);
  assert.equal(isStale(1000n, 181_001n, pace), true);
});
