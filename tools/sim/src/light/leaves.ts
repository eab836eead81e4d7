// Proofs of leaves that are false or broken, and honest ones of presence and absence
// (light-clients 2.2).
import { sha256, ZERO_HASH } from '../../../../core/src/hash.js';
import {
  decodeTreeProof,
  encodeTreeProof,
  treePath,
  type TreeProof,
} from '../../../../core/src/treeProof.js';
import { present } from '../../../../core/src/assert.js';
import { verifyTreeProof } from '../../../../light/src/leaf.js';
import { proveTree } from '../../../../state/src/tree/prove.js';
import { rootOf } from '../../../../state/src/tree/tree.js';
import { type Attempt, flipped, type Leaf, type Scene } from './forgery.js';

type Claim = Omit<Leaf, 'value'> & { readonly value: Uint8Array | undefined };

const holds = ({ tree }: Scene, claim: Claim, proof: Uint8Array): boolean =>
  verifyTreeProof({ root: rootOf(tree), ...claim }, proof);

const proofOf = ({ tree }: Scene, { kind, key }: Omit<Claim, 'value'>): Uint8Array =>
  proveTree(tree, treePath(kind, key));

const leafOf = ({ leaves, chance }: Scene): Leaf => chance.pick(leaves);
/** A key that is not in the state. */
const absentOf = ({ chance }: Scene): Claim => ({
  kind: 1 + chance.below(3),
  key: sha256(Uint8Array.of(chance.below(256), chance.below(256), 7)).slice(0, 20),
  value: undefined,
});
const claimOf = (scene: Scene): Claim => (scene.chance.chance(0.5) ? leafOf : absentOf)(scene);

/** A true claim whose proof was taken apart and put together in another way. */
const rebuilt =
  (change: (proof: TreeProof, scene: Scene) => TreeProof): Attempt =>
  (scene) => {
    const claim = claimOf(scene);
    const proof = present(decodeTreeProof(proofOf(scene, claim)), 'an honest proof decodes');
    return holds(scene, claim, encodeTreeProof(change(proof, scene)));
  };

export const HONEST_LEAVES: Readonly<Record<string, Attempt>> = {
  'leaf that is there': (scene) => {
    const leaf = leafOf(scene);
    return holds(scene, leaf, proofOf(scene, leaf));
  },
  'leaf that is not there': (scene) => {
    const claim = absentOf(scene);
    return holds(scene, claim, proofOf(scene, claim));
  },
};

export const FORGED_LEAVES: Readonly<Record<string, Attempt>> = {
  'another value of a leaf': (scene) => {
    const leaf = leafOf(scene);
    return holds(
      scene,
      { ...leaf, value: flipped(leaf.value, scene.chance) },
      proofOf(scene, leaf),
    );
  },
  'leaf that was hidden': (scene) => {
    const leaf = leafOf(scene);
    const proof = scene.chance.chance(0.5) ? leaf : absentOf(scene);
    return holds(scene, { ...leaf, value: undefined }, proofOf(scene, proof));
  },
  'leaf hidden behind an end that was made up': (scene) => {
    const leaf = leafOf(scene);
    const proof = present(decodeTreeProof(proofOf(scene, leaf)), 'an honest proof decodes');
    const path = treePath(leaf.kind, leaf.key).slice();
    path[31] = (path[31] as number) ^ 1;
    const end = { path: path as typeof ZERO_HASH, valueHash: sha256(leaf.value) };
    return holds(scene, { ...leaf, value: undefined }, encodeTreeProof({ ...proof, end }));
  },
  'leaf that was made up': (scene) => {
    const claim = { ...absentOf(scene), value: leafOf(scene).value };
    const proof = scene.chance.chance(0.5) ? claim : leafOf(scene);
    return holds(scene, claim, proofOf(scene, proof));
  },
  'value under the key of another': (scene) => {
    const [leaf, other] = [leafOf(scene), leafOf(scene)];
    if (leaf === other) return false;
    return holds(scene, { ...leaf, value: other.value }, proofOf(scene, other));
  },
  'leaf under another kind': (scene) => {
    const leaf = leafOf(scene);
    return holds(scene, { ...leaf, kind: leaf.kind + 3 }, proofOf(scene, leaf));
  },
  'bit of a proof': (scene) => {
    const claim = claimOf(scene);
    return holds(scene, claim, flipped(proofOf(scene, claim), scene.chance));
  },
  'sibling left out': rebuilt((proof) => ({ ...proof, siblings: proof.siblings.slice(1) })),
  'sibling too many': rebuilt((proof, { leaves, chance }) => ({
    ...proof,
    siblings: [sha256(chance.pick(leaves).value), ...proof.siblings],
  })),
  'way cut short': rebuilt((proof) => ({
    ...proof,
    depth: proof.depth - 1,
    siblings: proof.siblings.slice(0, -1),
  })),
};
