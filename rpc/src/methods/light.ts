// What a light client needs to believe a state without trusting the node that it asks: the headers
// that lead to it (light-clients 3.5), and leaves with their proofs. What it makes of them:
// light/src/follow.ts, light/src/prove.ts.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_LIGHT_HOPS, MAX_LIGHT_LEAVES } from '../../../core/src/limits.js';
import { beaconListRoot } from '../../../core/src/validators.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import { type HeightFacts, planHops, type PlannedHop } from '../../../light/src/plan.js';
import type { ValidatorView } from '../../../state/src/draw.js';
import { bytes, count, flag, hash, integer, list, stated } from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { anchor, leafProof, proveLeaf } from './proof.js';
import { atTip, headerOf, notHere, provable } from './read.js';
import type { NodeView } from './view.js';

const validatorSet = z.object({
  set: list(
    z.object({
      id: bytes('account of a validator', 20),
      publicKey: bytes("the validator's signing key", 32),
    }),
  ).describe('ordered by ascending id'),
  beaconListRoot: hash("root of the list of the validators' beacon keys"),
});

export const lightHop = validatorSet.extend({
  header: bytes('the header'),
  certificate: bytes("signatures of exactly a quorum of the header's validator set"),
  next: validatorSet.describe('validator set of the next height; absent: unchanged').optional(),
});

const start = z.object({
  header: bytes('the header of that height'),
  next: validatorSet.describe('validator set of the next height'),
});

const ancestor = z.object({
  header: bytes('the header at `ancestorHeight`'),
  path: list(hash('a sibling')).describe('from its hash to the `historyRoot` of the target height'),
});

export const lightMethods = {
  light_path: method({
    scope: 'read',
    // A home may also have to prove that the newest header continues the one that it trusted.
    precedesReveal: ({ toHeight, ancestorHeight }) =>
      toHeight === undefined || ancestorHeight !== undefined,
    household: true,
    summary:
      `Returns at most ${MAX_LIGHT_HOPS} headers that take a light client from a trusted ` +
      'header to the newest. If the last is older than `at`, call again from there.',
    params: z.strictObject({
      fromHeight: integer('height of the trusted header; 0: genesis'),
      fromHash: hash('hash of the trusted header; for genesis, the chain id'),
      toHeight: integer('target height; default: the newest').optional(),
      start: flag(
        'include the trusted header itself, for a client that knows only its hash',
      ).optional(),
      ancestorHeight: integer(
        'also prove that the header of this height is in the history of the target height',
      ).optional(),
    }),
    result: stated({
      hops: list(lightHop).describe('headers to verify in order; empty: there is no newer header'),
      start: start.optional(),
      ancestor: ancestor.optional(),
    }),
    async run(view, { fromHeight, fromHash, toHeight, start: wanted, ancestorHeight }) {
      const at = atTip(view);
      const to = toHeight ?? at.height;
      if (to > at.height) return notHere('that height');
      checkShared(view, fromHeight, fromHash);
      const { nextSet, ...found } = await findHops(view, fromHeight, to);
      const hops = found.hops.map(({ head: _, ...hop }) => hop);
      const proved = ancestorHeight !== undefined && {
        ancestor: await proveAncestor(view, ancestorHeight, to),
      };
      if (wanted !== true || fromHeight === 0n) return { hops, ...proved, at };
      const header = headerOf(view, fromHeight).bytes;
      return { hops, start: { header, next: shownSet(nextSet) }, ...proved, at };
    },
    forHomes: 'same',
  }),
  light_leaves: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary: 'Returns state leaves, each proved present or absent under one header.',
    params: z.strictObject({
      leaves: z
        .array(
          z.strictObject({
            kind: count('number of the state table'),
            key: bytes('key of the leaf'),
          }),
        )
        .min(1)
        .max(MAX_LIGHT_LEAVES)
        .describe('the leaves to prove'),
      height: integer('a recent height; default: the newest').optional(),
    }),
    result: stated({
      leaves: list(leafProof).describe('in the order of the request'),
      ...anchor.shape,
    }),
    run(view, { leaves: asked, height = view.tip().height }) {
      const { headerBytes, certificateBytes, ...state } = provable(view, height);
      const leaves = asked.map(({ kind, key }) => proveLeaf(state, kind, key));
      return { leaves, headerBytes, certificateBytes, at: { height, status: 'final' as const } };
    },
    forHomes(answer, sight) {
      if (answer.leaves.every((leaf) => sight.leaf(leaf))) return answer;
      throw refused('one of these leaves');
    },
    hidden: "Without `operate`, leaves with other households' data are refused.",
  }),
};

/** Also returns the set after `from`, and each hop's decoded header. */
export async function findHops(view: NodeView, from: bigint, to: bigint) {
  const tip = view.tip().height;
  // Whom the client trusts of long ago is its matter: it counts their signatures itself.
  const isKept = view.headerBytes(from + 1n) !== undefined || from === tip;
  const nextSet = await setAt(view, isKept ? from + 1n : tip + 1n);
  const planned = await wayFrom(view, { height: from, nextSet }, to);
  return { nextSet, hops: await Promise.all(planned.map((one) => hopOf(view, one))) };
}

/** light-clients 1.4. Throws NOT_FOUND, HISTORY_PRUNED. */
async function proveAncestor(view: NodeView, height: bigint, under: bigint) {
  if (height === 0n || height >= under) return notHere('an ancestor of that height');
  const header = headerOf(view, height).bytes;
  return { header, path: await view.historyPath(height, under - 1n) };
}

/** A client that trusts another header of that height has to hear it, not to be led on from it. */
export function checkShared(view: NodeView, height: bigint, hashThere: Uint8Array): void {
  if (height > view.tip().height) return notHere('that height');
  if (height > 0n && view.headerBytes(height) === undefined) return;
  const own = height === 0n ? view.chain.chainId : headerOf(view, height).hash;
  if (equalBytes(own, hashThere)) return;
  throw new ProtocolError('CONFLICT', 'this node has a different header at that height', {
    height: height.toString(),
  });
}

/** What a node has stored of past sets may begin late; mostly the set is that of today. */
async function setAt(view: NodeView, height: bigint): Promise<readonly ValidatorView[]> {
  const tip = view.tip().height;
  const isToday = (): boolean => {
    const [own, newest] = [headerOf(view, height).head, headerOf(view, tip).head];
    return equalBytes(own.setRoot, newest.nextSetRoot);
  };
  const set = await view.validators(height > tip || isToday() ? tip + 1n : height);
  return present(set, 'the set of a height up to the next one is known');
}

async function factsOf(view: NodeView, height: bigint): Promise<HeightFacts> {
  const bytesThere = view.certificateBytes(height) ?? notHere('the certificate of that height');
  const certificate = present(decodeCertificate(bytesThere), 'a stored certificate decodes');
  const set = await setAt(view, height);
  return { set, nextSet: await setAt(view, height + 1n), certificate };
}

async function wayFrom(
  view: NodeView,
  from: { readonly height: bigint; readonly nextSet: readonly ValidatorView[] },
  to: bigint,
): Promise<readonly PlannedHop[]> {
  const plan = planHops(from, to);
  let step = plan.next();
  while (step.done !== true) step = plan.next(await factsOf(view, step.value));
  return step.value;
}

async function hopOf(view: NodeView, { height, certificate }: PlannedHop) {
  const own = await setAt(view, height);
  const after = await setAt(view, height + 1n);
  const { head, bytes: header } = headerOf(view, height);
  // By the roots: they change with the keys of the beacon, too.
  const next = equalBytes(head.setRoot, head.nextSetRoot) ? {} : { next: shownSet(after) };
  return { head, header, certificate, ...shownSet(own), ...next };
}

const shownSet = (set: readonly ValidatorView[]) => ({
  set: set.map(({ id, publicKey }) => ({ id, publicKey })),
  beaconListRoot: beaconListRoot(set),
});
