// Nodes that say something else than they should, or less, by what they send with.
import type { ChainMs } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { decode, encode } from '../../core/src/codec/codec.js';
import { sign } from '../../core/src/ed25519.js';
import type { Hash } from '../../core/src/hash.js';
import { decodeHeader, encodeHeader, headerHash } from '../../core/src/header.js';
import { NIL, proposalBytes, voteBytes, type VoteStep } from '../../core/src/vote.js';
import { createPrng } from '../../lab/src/discreteEvents/prng.js';
import { SECOND_SEED } from '../../test/seed.js';
import type { OpenLinks } from '../src/parts.js';
import { FRAMES, proposalMessage, voteMessage } from '../src/net/wire.js';

export interface Liar {
  readonly chainId: Hash;
  readonly seed: Uint8Array;
}

const LIMITS = { maxBytes: 100_000 };

/** The same proposal for another block: its time differs. */
function otherProposal({ chainId, seed }: Liar, bytes: Uint8Array): Uint8Array {
  const wire = decode(proposalMessage, bytes, LIMITS);
  const head = present(decodeHeader(wire.header), 'it has just made this header');
  const header = encodeHeader({ ...head, time: (head.time + 1n) as ChainMs });
  const said = proposalBytes(chainId, { ...wire, blockHash: headerHash(header) });
  return encode(proposalMessage, { ...{ ...wire, header }, signature: sign(seed, said) });
}

/** Shows the second half of its peers another block. */
export const twoBlocks =
  (liar: Liar) =>
  (links: OpenLinks): OpenLinks => ({
    ...links,
    broadcast(frame, bytes) {
      if (frame !== FRAMES.proposal) return links.broadcast(frame, bytes);
      const other = otherProposal(liar, bytes);
      const peers = links.connected();
      peers.forEach((peer, i) => links.send(peer, frame, i < peers.length / 2 ? bytes : other));
      return peers.length;
    },
  });

/** One vote of three gets lost on its way to a peer. */
export function losesVotes(links: OpenLinks): OpenLinks {
  const prng = createPrng(SECOND_SEED);
  return {
    ...links,
    broadcast(frame, bytes) {
      if (frame !== FRAMES.vote) return links.broadcast(frame, bytes);
      const reached = links.connected().filter(() => prng.chance(2 / 3));
      for (const peer of reached) links.send(peer, frame, bytes);
      return reached.length;
    },
  };
}

/** Votes, and then for nothing. */
export const twoVotes =
  ({ chainId, seed }: Liar) =>
  (links: OpenLinks): OpenLinks => ({
    ...links,
    broadcast(frame, bytes) {
      const sent = links.broadcast(frame, bytes);
      if (frame !== FRAMES.vote) return sent;
      const vote = decode(voteMessage, bytes, LIMITS);
      const nil = { ...vote, step: vote.step as VoteStep, blockHash: NIL };
      const signature = sign(seed, voteBytes(chainId, nil));
      return links.broadcast(frame, encode(voteMessage, { ...nil, signature }));
    },
  });
