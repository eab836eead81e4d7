// What all nodes of a run have in common: keys, timing, and what follows from the final blocks. The
// checkers read the same from here.
import { u32be } from '../../../core/src/bytes.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { Timing } from '../../../consensus/src/input.js';
import { type Application, TOY } from './application.js';
import { keyOfNode, type Statement } from './keys.js';
import type { Layout } from './layout.js';
import { createStandings, type Standings } from './standing.js';

export interface World extends Standings {
  readonly layout: Layout;
  /** Processes: validators, centres, then twins. */
  readonly nodes: number;
  readonly chainId: Hash;
  readonly genesis: { readonly hash: Hash; readonly timeMs: bigint };
  readonly timing: Timing;
  /** Whose key a process has: its own number, but for twins. */
  ownerOf(node: number): number;
  keyOf(node: number): PublicKey;
  /** Changes of the set that the validators have approved, and no block has yet. */
  readonly wishes: number[];
  /** With the final blocks. */
  readonly application: Application;
  /** For a node. */
  newApplication(node: number): Application;
  /** The bytes of a signature, where the chain looks at them. */
  readonly seal?: (statement: Statement) => Uint8Array;
}

export function createWorld(seed: number, layout: Layout, timing: Timing): World {
  const chainId = sha256(u32be(seed));
  const owners = layout.validators + layout.centres;
  const ownerOf = (node: number): number => layout.twins[node - owners] ?? node;
  const standings = createStandings(chainId, layout);
  const wishes: number[] = [];
  return {
    ...standings,
    extend(entry) {
      standings.extend(entry);
      for (const { kind, node } of entry.block.acts)
        if (kind === 'member' && wishes.includes(node)) wishes.splice(wishes.indexOf(node), 1);
    },
    layout,
    nodes: owners + layout.twins.length,
    ownerOf,
    chainId,
    genesis: { hash: sha256(chainId), timeMs: 0n },
    timing,
    keyOf: (node) => keyOfNode(ownerOf(node)),
    wishes,
    application: TOY,
    newApplication: () => TOY,
  };
}
