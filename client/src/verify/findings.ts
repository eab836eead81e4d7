// Repeats a home's finding from its file and the genesis file alone (light-clients 5.4).
import { z } from 'zod';
import { findAnnulment } from '../../../core/src/annulment.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { type BelievedHeader, believeHeader } from '../../../light/src/believe.js';
import { FAR_FUTURE, type Hop, NEVER, type SignedHeader } from '../../../light/src/follow.js';
import { verifyDescent } from '../../../light/src/history.js';
import { bytes, hash, list } from '../../../rpc/src/methods/forms.js';
import { leafProof } from '../../../rpc/src/methods/proof.js';
import type { Difference } from '../audit/difference.js';
import { readTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { type ReleasedInput, repeatReleasedStep } from '../audit/released.js';
import { runStep, type StepInput } from '../audit/step.js';
import { type CheckInput, runCheck } from '../confirm/check.js';
import { evidence, type KnownChain, lastHeader } from './evidence.js';
import { AUDIT_FORM, FORK_FORM, TALLY_FORM } from './findingForms.js';
import { proven } from './proven.js';

const signedHeader = z.object({ header: bytes('a header'), certificate: bytes('its certificate') });
const way = evidence.pick({ chainId: true, hops: true }).shape;

export const finding = z.discriminatedUnion('form', [
  z.object({
    form: z.literal(FORK_FORM),
    ...way,
    headers: z.tuple([signedHeader], signedHeader),
    ancestor: z.object({ header: bytes('a header'), path: list(hash('a sibling')) }).optional(),
  }),
  z.object({
    form: z.literal([AUDIT_FORM, TALLY_FORM]),
    ...way,
    leaves: list(leafProof),
    input: z.string(),
  }),
]);
type Finding = z.output<typeof finding>;
type Fork = Extract<Finding, { form: typeof FORK_FORM }>;

export type Repeated = { readonly signed: SignedHeader } & (
  | {
      readonly kind: 'fork' | 'shorter';
      readonly own: BelievedHeader;
      readonly isConfirmed: boolean;
    }
  | { readonly kind: 'bill'; readonly account: string; readonly differences: readonly Difference[] }
);

/** The other chain's way from genesis names every validator set that can have signed it. */
function verifyOwnHeader({ hops, headers: [own] }: Fork, known: KnownChain): BelievedHeader {
  const options = { chainId: known.chain.chainId, trustingPeriodMs: NEVER };
  const sets = (hops as unknown as readonly Hop[]).flatMap((hop) => [hop, hop.next ?? hop]);
  for (const signers of sets)
    for (const { set: nextSet } of [{ set: known.genesis.nextSet }, ...sets]) {
      const from = { ...known.genesis, nextSet };
      const verified = believeHeader({ ...signers, ...own }, from, FAR_FUTURE, options);
      if (verified.code === 'ok') return verified;
    }
  throw new ProtocolError('BAD_HEADER', "the home's own header is not signed by the validators");
}

function repeatFork(given: Fork, signed: SignedHeader, known: KnownChain): Repeated {
  const own = verifyOwnHeader(given, known);
  const [height, other] = [own.header.height, signed.header];
  if (other.height < height) {
    // Only a block that a repair has annulled may be dated after its successors.
    const isAnnulled = findAnnulment(known.chain, other.height) !== undefined;
    return {
      kind: 'shorter',
      signed,
      own,
      isConfirmed: other.time >= own.header.time && !isAnnulled,
    };
  }
  const proof = given.ancestor && {
    ...given.ancestor,
    path: given.ancestor.path as readonly Hash[],
  };
  const isConfirmed =
    other.height === height
      ? !equalBytes(signed.hash, own.hash)
      : proof !== undefined && verifyDescent({ height, hash: own.hash }, other, proof) === 'forked';
  return { kind: 'fork', signed, own, isConfirmed };
}

/** Throws the code of a header or proof that fails, and FILE_FORMAT. */
export async function repeatFinding(given: Finding, known: KnownChain): Promise<Repeated> {
  const { chain } = known;
  if (!equalBytes(given.chainId, chain.chainId))
    throw new ProtocolError(
      'WRONG_CHAIN',
      "this finding is of another chain than the genesis file: use the home's genesis file",
    );
  const signed = lastHeader(given, known);
  if (given.form === FORK_FORM) return repeatFork(given, signed, known);
  const { header } = signed;
  try {
    const input = readTaggedJson(given.input) as StepInput & CheckInput;
    const report = await proven(
      (leaves) =>
        given.form === TALLY_FORM
          ? runCheck(leaves, header, input)
          : 'commitments' in input
            ? runStep(leaves, header.height, input)?.report
            : { differences: repeatReleasedStep(leaves, input as ReleasedInput) },
      { chain, header },
      async () => given.leaves,
    );
    return { kind: 'bill', signed, account: input.account, differences: report?.differences ?? [] };
  } catch (error) {
    if (error instanceof ProtocolError) throw error;
    throw new ProtocolError('FILE_FORMAT', "input: the home's notes in this file are damaged");
  }
}
