// npm run bench -- light [--blocks 35000] [--changes 30] [--keys 100000]: what it costs a
// home that was away for a week to know its balance again: bytes from a node, and CPU without any
// library that was compiled. 16 validators, of which 5 are replaced at each change.
import { parseArgs } from 'node:util';
import { present } from '../../core/src/assert.js';
import { u32be } from '../../core/src/bytes.js';
import { type Hash, sha256 } from '../../core/src/hash.js';
import { treePath } from '../../core/src/treeProof.js';
import { evidence, EVIDENCE_FORM } from '../../client/src/verify/evidence.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { follow, type Hop } from '../../light/src/follow.js';
import { verifyTreeProof } from '../../light/src/leaf.js';
import { planHops } from '../../light/src/plan.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { MadeChain } from '../sim/src/light/chain.js';
import { BALANCES } from '../../state/src/schema.js';
import { proveTree } from '../../state/src/tree/prove.js';
import { EMPTY_TREE, rootOf, updateTree } from '../../state/src/tree/tree.js';

const MOST_CPU_MS = 2000;
const MOST_BYTES = 100_000;
/** Where the home was last. */
const AWAY_FROM = 1;

const { values } = parseArgs({
  options: {
    blocks: { type: 'string', default: '35000' },
    changes: { type: 'string', default: '30' },
    keys: { type: 'string', default: '100000' },
    seed: { type: 'string', default: '1' },
  },
});
const [blocks, changes, keys, seed] = [values.blocks, values.changes, values.keys, values.seed].map(
  Number,
) as [number, number, number, number];

const keyOf = (i: number): Uint8Array => sha256(u32be(i)).slice(0, 20);
const value = sha256(u32be(7));
const tree = updateTree(
  EMPTY_TREE,
  Array.from({ length: keys }, (_, i) => ({
    path: treePath(BALANCES.kind, keyOf(i)),
    value: { bytes: value, hash: sha256(value) },
  })),
);
const stateRoot = rootOf(tree);
const chain = new MadeChain({
  ...{ seed, blocks: blocks + AWAY_FROM, changes, validators: 16, replaced: 5 },
  rootsOf: () => ({ stateRoot }),
  crypto: openCrypto(() => undefined),
});

/** The node: text as it goes over the line. */
function answers(): { readonly path: string; readonly leaf: string } {
  const planning = planHops(chain.trustedAt(AWAY_FROM), BigInt(blocks + AWAY_FROM));
  let step = planning.next();
  while (step.done !== true) step = planning.next(chain.factsOf(step.value));
  const hops = step.value.map((hop) => {
    const { next, ...made } = chain.hopOf(hop);
    const shown = ({ set, beaconListRoot }: Pick<Hop, 'set' | 'beaconListRoot'>) => ({
      set: set.map(({ id, publicKey }) => ({ id, publicKey })),
      beaconListRoot,
    });
    return { ...made, ...shown(made), ...(next && { next: shown(next) }) };
  });
  const { chainId } = chain;
  const path = JSON.stringify(toJson({ form: EVIDENCE_FORM, chainId, hops }));
  const key = keyOf(0);
  const proof = proveTree(tree, treePath(BALANCES.kind, key));
  return { path, leaf: JSON.stringify(toJson({ kind: BALANCES.kind, key, value, proof })) };
}

const { path, leaf } = answers();
const from = chain.trustedAt(AWAY_FROM);
const now = chain.at(blocks + AWAY_FROM).head.time;
const started = process.cpuUsage();
const hops = evidence.parse(JSON.parse(path)).hops as unknown as readonly Hop[];
const way = follow(from, hops, now, { chainId: chain.chainId, trustingPeriodMs: 1n << 60n });
const root = way.code === 'ok' ? present(way.believed.at(-1), 'a hop').header.stateRoot : undefined;
const given = JSON.parse(leaf) as { readonly key: string; readonly value: string; proof: string };
const bytes = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'));
const claim = { root: root as Hash, kind: BALANCES.kind, key: bytes(given.key) };
const isProven =
  root !== undefined &&
  verifyTreeProof({ ...claim, value: bytes(given.value) }, bytes(given.proof));
const { user, system } = process.cpuUsage(started);

const cpuMs = (user + system) / 1000;
const size = path.length + leaf.length;
console.log(`${blocks} blocks, ${changes} changes of the validators: ${hops.length} headers`);
console.log(`${size} bytes (at most ${MOST_BYTES}), of them ${leaf.length} for the balance`);
console.log(`${cpuMs.toFixed(0)} ms of CPU (at most ${MOST_CPU_MS})`);
console.log(isProven ? 'the balance is proven' : 'NOT PROVEN');
process.exitCode = isProven && cpuMs <= MOST_CPU_MS && size <= MOST_BYTES ? 0 : 1;
