// Proofs in a file, to be checked by anybody who has the genesis file, without a node and long
// after (light-clients 4.4): headers that lead from genesis to one, and what stands under that one.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { MAX_LIGHT_HOPS } from '../../../core/src/limits.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import { type ProvenEvent, verifyEventProof } from '../../../light/src/event.js';
import { follow, type Hop, lasting, type SignedHeader } from '../../../light/src/follow.js';
import { type LeafKey, verifyTreeProof } from '../../../light/src/leaf.js';
import type { GivenLeaf } from '../../../light/src/prove.js';
import type { Chain } from '../../../state/src/chain.js';
import { bytes, hash, list, text } from '../../../rpc/src/methods/forms.js';
import { EVIDENCE_FORM } from '../../../rpc/src/methods/leaves/provable.js';
import { lightHop } from '../../../rpc/src/methods/light.js';
import { leafProof } from '../../../rpc/src/methods/proof.js';
import { leafQuestion, proven } from './proven.js';
import { METHODS } from '../../../rpc/src/methods/table.js';

export { EVIDENCE_FORM };

export const evidence = z.strictObject({
  form: z.literal(EVIDENCE_FORM),
  chainId: hash('chain id'),
  hops: z.array(lightHop).min(1).max(MAX_LIGHT_HOPS).describe('as `light_path` returns them'),
  question: z
    .strictObject({ method: text('JSON-RPC method'), params: z.record(z.string(), z.json()) })
    .describe('the request that the leaves answer')
    .optional(),
  leaves: list(leafProof).optional(),
  events: list(bytes('as `event_proof` returns them')).optional(),
});
export type Evidence = z.output<typeof evidence>;

/** What its reader knows without any node: all of it is in the genesis file. */
export interface KnownChain {
  readonly chain: Chain;
  readonly genesis: TrustedHeader;
  /** Chain ms. */
  readonly now: bigint;
}

/**
 * The last header of the way. Keys of validators that have left could be in anybody's hands after
 * the trusting period: as long as none has left, genesis is trusted without an end.
 */
export function lastHeader(
  { hops: given }: Pick<Evidence, 'hops'>,
  { chain, genesis, now }: KnownChain,
): SignedHeader {
  // Their sizes are in the schema; nothing else is taken for granted of them.
  const hops = given as unknown as readonly Hop[];
  const { chainId, consensus } = chain;
  const options = { chainId, trustingPeriodMs: BigInt(consensus.trustingPeriodMs) };
  const way = follow(genesis, hops, now, lasting(genesis, hops, options));
  if (way.code === 'TRUST_EXPIRED')
    throw new ProtocolError(
      way.code,
      'validators have left the set since genesis, too long ago to trust it: start from a ' +
        'newer header',
    );
  if (way.code !== 'ok') {
    const which = `header ${way.hop + 1} of ${hops.length}`;
    throw new ProtocolError(way.code, `${which} failed verification`);
  }
  return present(way.believed.at(-1), 'a way has a header');
}

export interface ShownLeaf extends LeafKey {
  readonly value: Uint8Array | null;
}

export interface Shown {
  readonly signed: SignedHeader;
  /** To the question, but for `at`. */
  readonly answer: object | undefined;
  readonly leaves: readonly ShownLeaf[];
  readonly events: readonly ProvenEvent[];
}

/** What the evidence shows. Throws the code of the first thing that does not hold. */
export async function checkEvidence(given: Evidence, known: KnownChain): Promise<Shown> {
  const { chain } = known;
  if (toHex(given.chainId) !== toHex(chain.chainId))
    throw new ProtocolError(
      'WRONG_CHAIN',
      'this proof is for a different chain than the genesis file: use the genesis file of ' +
        'the chain that made the proof',
    );
  const signed = lastHeader(given, known);
  const { header } = signed;
  const { leaves = [], events = [], question } = given;
  for (const { kind, key, value, proof } of leaves) {
    const claim = { root: header.stateRoot as Hash, kind, key, value: value ?? undefined };
    if (!verifyTreeProof(claim, proof))
      throw new ProtocolError(
        'BAD_PROOF',
        `the proof of leaf ${kind}/${toHex(key)} does not match the state root`,
      );
  }
  const found = events.map((proof, place) => {
    const event = verifyEventProof(header, proof);
    if (event.code === 'ok') return event;
    throw new ProtocolError(event.code, `event ${place + 1} of ${events.length}`);
  });
  const answer = question && (await answerOf(question, { leaves, signed, chain }));
  return { signed, answer, leaves, events: found };
}

interface Answered {
  readonly leaves: readonly GivenLeaf[];
  readonly signed: SignedHeader;
  readonly chain: Chain;
}

async function answerOf(
  { method, params }: NonNullable<Evidence['question']>,
  { leaves, signed, chain }: Answered,
): Promise<object> {
  const asked = METHODS[method]?.params.safeParse(params);
  const question = asked?.success ? leafQuestion(chain, method, asked.data) : undefined;
  if (question === undefined)
    throw new ProtocolError(
      'FILE_FORMAT',
      `the method ${method} cannot be answered from state leaves`,
    );
  return proven(question, { chain, header: signed.header }, async () => leaves);
}
