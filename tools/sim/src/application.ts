// What is under the consensus of a simulated node. Most runs have a toy: a block is a list of
// transaction ids, and invalid exactly if its maker marked it so. Everything else that a node
// checks of a block is checked here too. The state machine itself takes its place in town/books.ts.
import { encodeWire } from '../../../core/src/codec/codec.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { Evidence } from '../../../core/src/conduct.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { proposerOf } from '../../../consensus/src/proposer.js';
import type { Act, ChainEntry, ToyBlock } from './messages.js';
import { isOwnValue, type Standing } from './standing.js';

export interface BlockFields {
  readonly height: bigint;
  readonly round: number;
  readonly timeMs: bigint;
  readonly proposer: PublicKey;
  readonly parentHash: Hash;
  readonly ids: readonly Hash[];
  readonly isBad: boolean;
  readonly version: number;
  readonly acts?: readonly Act[];
  readonly heraldValue?: Uint8Array;
}

export function makeBlock(fields: BlockFields): ToyBlock {
  const { height, round, timeMs, proposer, parentHash, ids, isBad, version } = fields;
  const { acts = [], heraldValue = new Uint8Array(0) } = fields;
  const content = [height, round, timeMs, proposer, parentHash, [...ids], isBad, version];
  const done = acts.map(({ kind, node }) => [kind, node]);
  const bytes = encodeWire(['block', ...content, done, heraldValue]);
  return {
    header: { hash: sha256(bytes), height, round, timeMs, proposer, parentHash },
    ids,
    isBad,
    version,
    acts,
    heraldValue,
  };
}

interface Parent {
  readonly hash: Hash;
  readonly timeMs: bigint;
}

/** The full check of a block on its parent (consensus 3.2), as far as the toy has anything. */
export function isBlockValid(block: ToyBlock, parent: Parent, standing: Standing): boolean {
  const { header } = block;
  return (
    !block.isBad &&
    equalBytes(header.parentHash, parent.hash) &&
    header.timeMs > parent.timeMs &&
    equalBytes(header.proposer, proposerOf(standing.proposers, header.round)) &&
    block.acts.every((act) => standing.allows(act)) &&
    isOwnValue(block.heraldValue, standing)
  );
}

/** Of one node, over all its lives. */
export interface Application {
  build(fields: BlockFields): ToyBlock;
  /** The full check; `standing` is of the block's height. */
  isValid(block: ToyBlock, parent: Parent, standing: Standing): boolean;
  /** A block that follows the last one has become final. */
  append(entry: ChainEntry): void;
  /** Whether a transaction could stand in the next block. */
  takes(id: Hash): boolean;
  /** Is told who has proposed two blocks, where the state judges that (consensus 6.2). */
  readonly witness?: (evidence: Evidence) => void;
  /** Whether executing the block hits a bug of this node's program (consensus 5b.8). */
  readonly hitsBug?: (block: ToyBlock) => boolean;
  /** Whether a valid block parks a step that succeeds on this node (consensus 5b.3a). */
  readonly parksNeedlessly?: (block: ToyBlock) => boolean;
}

export const TOY: Application = {
  build: makeBlock,
  isValid: isBlockValid,
  append() {},
  takes: () => true,
};
