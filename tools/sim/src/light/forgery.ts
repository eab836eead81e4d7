// What a forger and an honest node have at hand: one chain, its state and receipts, and chance.
import type { Receipt } from '../../../../core/src/block.js';
import { concatBytes, u32be, utf8ToBytes } from '../../../../core/src/bytes.js';
import { type Hash, sha256 } from '../../../../core/src/hash.js';
import { receiptRootOf } from '../../../../core/src/receipt.js';
import type { BelieveOptions } from '../../../../light/src/believe.js';
import type { CryptoBackend } from '../../../../platform/src/crypto/backend.js';
import {
  EMPTY_TREE,
  rootOf,
  type TreeNode,
  updateOf,
  updateTree,
} from '../../../../state/src/tree/tree.js';
import type { Prng } from '../../../../lab/src/discreteEvents/prng.js';
import { MadeChain, type Member } from './chain.js';

export interface Leaf {
  readonly kind: number;
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

export interface Scene {
  readonly chain: MadeChain;
  readonly options: BelieveOptions;
  /** The same state and receipts under every header. */
  readonly leaves: readonly Leaf[];
  readonly tree: TreeNode;
  readonly receipts: readonly Receipt[];
  /** Keys that the forger made itself. */
  readonly strangers: readonly Member[];
  readonly chance: Prng;
}

/** One attempt; whether the light client believed it. */
export type Attempt = (scene: Scene) => boolean;

const BLOCKS = 120;
const LEAVES = 300;

export interface ScenePlan {
  readonly seed: number;
  readonly validators: number;
  readonly crypto: CryptoBackend;
  readonly chance: Prng;
}

export function makeScene({ seed, validators, crypto, chance }: ScenePlan): Scene {
  const bytesOf = (text: string): Hash => sha256(utf8ToBytes(`${text} ${seed}`));
  const leaves = Array.from({ length: LEAVES }, (_, i) => ({
    kind: 1 + (i % 3),
    key: bytesOf(`key ${i}`).slice(0, 20),
    value: bytesOf(`value ${i}`),
  }));
  const tree = updateTree(EMPTY_TREE, leaves.map(updateOf));
  const receipts = Array.from({ length: 9 }, (_, i) => ({
    id: bytesOf(`transaction ${i}`),
    ...(i === 0 && seed % 2 === 1 && { secret: bytesOf('secret') }),
    code: i % 4 === 3 ? 'DUST' : 'OK',
    lines: Array.from({ length: 1 + ((i * 5) % 7) }, (__, n) => bytesOf(`line ${i} ${n}`)),
  }));
  const roots = { stateRoot: rootOf(tree), receiptRoot: receiptRootOf(receipts) };
  const replaced = Math.floor(validators / 4);
  const shape = { seed, validators, changes: 6, replaced, blocks: BLOCKS };
  const chain = new MadeChain({ ...shape, crypto, rootsOf: () => roots });
  const strangers = Array.from({ length: validators }, (_, i): Member => {
    const key = crypto.keyPair(sha256(concatBytes(bytesOf('stranger'), u32be(i))));
    return { key, publicKey: key.publicKey, id: bytesOf(`id ${i}`).slice(0, 20) as never };
  });
  const verify = crypto.verify.bind(crypto);
  const options = { chainId: chain.chainId, trustingPeriodMs: 1n << 40n, verify };
  return { chain, options, leaves, tree, receipts, strangers, chance };
}

/** The bytes with one bit turned over. */
export function flipped(bytes: Uint8Array, chance: Prng): Uint8Array {
  const out = bytes.slice();
  const at = chance.below(out.length);
  out[at] = (out[at] as number) ^ (1 << chance.below(8));
  return out;
}
