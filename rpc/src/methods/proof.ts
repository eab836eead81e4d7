// proof_get: a leaf of the state tree with its proof, which needs no trust in the node that sends
// it (light-clients 2.2).
import { z } from 'zod';
import { type PastState, proveValue, readValue } from '../../../state/src/sheets/prove.js';
import { bytes, count, integer, stated } from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { provable } from './read.js';

export const leafProof = z.object({
  kind: count('number of the state table'),
  key: bytes('key of the leaf'),
  value: bytes('canonical bytes; null: proven to be absent').nullable(),
  proof: bytes("proof from the leaf to the header's state root"),
});

/** What a proof folds to: the header whose stateRoot it is, and who signed that. */
export const anchor = z.object({
  headerBytes: bytes('the header that contains the state root'),
  certificateBytes: bytes("the header's commit certificate"),
});

export const proveLeaf = (
  state: PastState,
  kind: number,
  key: Uint8Array,
): z.output<typeof leafProof> => {
  const value = readValue(state, kind, key) ?? null;
  return { kind, key, value, proof: proveValue(state, kind, key) };
};

export const proofMethods = {
  proof_get: method({
    scope: 'read',
    household: true,
    summary: 'Returns a proof that a state leaf is present or absent at a recent height.',
    params: z.strictObject({
      kind: count('number of the state table'),
      key: bytes('key of the leaf, as bytes'),
      height: integer('height; default: the newest').optional(),
    }),
    result: stated({ ...leafProof.shape, ...anchor.shape }),
    run(view, { kind, key, height = view.tip().height }) {
      const { headerBytes, certificateBytes, ...state } = provable(view, height);
      const at = { height, status: 'final' as const };
      return { ...proveLeaf(state, kind, key), headerBytes, certificateBytes, at };
    },
    forHomes(answer, sight) {
      if (sight.leaf(answer)) return answer;
      throw refused('this leaf');
    },
    hidden: "Without `operate`, leaves with other households' data are refused.",
  }),
};
