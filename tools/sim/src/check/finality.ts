// Invariants I1 to I3 and I19: one final block per height, under a valid certificate, executed
// valid, on its parent, later than it, and never lost by a node that reported it.
import { equalBytes } from '../../../../core/src/bytes.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { PublicKey } from '../../../../core/src/ids.js';
import { PRECOMMIT, PREVOTE, signersOf, type Certificate } from '../../../../core/src/vote.js';
import type { Coverage } from '../coverage.js';
import type { Ring } from '../keys.js';
import type { ChainEntry, ToyBlock } from '../messages.js';
import { Violation } from '../watch.js';
import type { World } from '../world.js';
import { hashName } from './ledger.js';

export interface FinalityCheck {
  appended(node: number, entry: ChainEntry): void;
  confirmed(node: number, certificate: Certificate): void;
  /** An honest node, or a liar, has made a block. */
  built(hash: Hash): void;
  /** Final blocks so far, in order. */
  readonly chain: readonly ToyBlock[];
}

export interface FinalityNeeds {
  readonly world: World;
  readonly ring: Ring;
  readonly coverage: Coverage;
  /** Nodes that may do anything. */
  readonly byzantine: ReadonlySet<number>;
  /** Highest chain time that a proposal may have passed with; chain ms. */
  readonly latestTime: () => bigint;
}

export function createFinalityCheck(needs: FinalityNeeds): FinalityCheck {
  const { world, ring } = needs;
  const chain: ToyBlock[] = [];
  const built = new Set<string>();
  const isHonest = (key: PublicKey): boolean =>
    Array.from({ length: world.nodes }, (_, node) => node).some(
      (node) => !needs.byzantine.has(node) && equalBytes(world.keyOf(node), key),
    );

  const checkCertificate = ({ block, certificate: c }: ChainEntry): void => {
    const { set, quorum } = world.at(block.header.height);
    const signers = signersOf(c, set.length)?.length ?? 0;
    const good =
      c.step === PRECOMMIT &&
      c.height === block.header.height &&
      equalBytes(c.blockHash, block.header.hash) &&
      signers >= quorum &&
      ring.isCertificate(c);
    if (!good) throw new Violation('certificate', `of height ${block.header.height}`);
  };

  const extend = (entry: ChainEntry): void => {
    const { block } = entry;
    const { height } = block.header;
    const parent = chain.at(-1)?.header ?? world.genesis;
    if (!world.application.isValid(block, parent, world.at(height)))
      throw new Violation('validity', `final block ${height} is invalid`);
    if (!built.has(hashName(block.header.hash)) && isHonest(block.header.proposer))
      throw new Violation('authorship', `final block ${height} is not by whom it names`);
    if (block.version < (chain.at(-1)?.version ?? 1))
      throw new Violation('rules', `final block ${height} goes back to older rules`);
    // After clocks were set back a chain goes on in steps of 1 ms (consensus 5.3).
    const { timeMs } = block.header;
    if (timeMs > needs.latestTime() && timeMs > parent.timeMs + 1n)
      throw new Violation('time', `final block ${height} is ahead of every honest clock`);
    for (const { kind } of block.acts) needs.coverage.count(`act ${kind}`);
    if (block.heraldValue.length > 0) needs.coverage.count('heraldHeard');
    chain.push(block);
    world.extend(entry);
  };

  return {
    chain,
    built: (hash) => void built.add(hashName(hash)),
    appended(node, entry) {
      const { height, hash } = entry.block.header;
      const at = Number(height) - 1;
      if (at > chain.length) throw new Violation('contiguity', `node ${node} skipped to ${height}`);
      checkCertificate(entry);
      if (at === chain.length) return extend(entry);
      const first = (chain[at] as ToyBlock).header.hash;
      if (!equalBytes(first, hash))
        throw new Violation('agreement', `height ${height}: ${hashName(first)}, ${hashName(hash)}`);
    },
    confirmed(node, c) {
      const { set, committee } = world.at(c.height);
      const { members, quorum } = committee(c.round);
      const signers = signersOf(c, set.length) ?? [];
      const good = c.step === PREVOTE && signers.length >= quorum && ring.isCertificate(c);
      if (!good || !signers.every((i) => members.has(i)))
        throw new Violation('committee certificate', `node ${node}: ${c.height}/${c.round}`);
    },
  };
}
