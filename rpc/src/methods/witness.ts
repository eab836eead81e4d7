// What light.ts gives in several calls, for a client that follows the same keys from header to
// header: one binary message with one shared proof (light-clients 4.8).
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { decode, encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { HOME_MAX_TEXT_BYTES } from '../../../core/src/limits.js';
import { MAX_WITNESS_KEYS } from '../../../core/src/linkLimits.js';
import { findRoute, type PastState, readRoute } from '../../../state/src/sheets/prove.js';
import { type Witness, witnessField, writeWitness } from '../../../state/src/sheets/witness.js';
import { bytes, flag, hash, integer, stated } from './forms.js';
import { refused } from './hide.js';
import { checkShared, findHops } from './light.js';
import { type Caller, method } from './method.js';
import { atTip, headerOf, provable } from './read.js';
import type { NodeView } from './view.js';
import { keysField, type Update, updateField } from './witnessForm.js';

const keys = bytes(`the canonical list of at most ${MAX_WITNESS_KEYS} kinds and keys`);

const describeResult = (what: string) =>
  stated({ bytes: bytes(`${what}; on a home's link it follows the response`).optional() });

/** Most leaves are visible by their key alone, and no value takes that away. */
const NO_VALUE = new Uint8Array(0);

/** Returns undefined if the caller may not see one of the leaves. */
function prove(
  { sight }: Caller,
  asked: Uint8Array,
  state: PastState,
  earlier?: PastState,
): Witness | undefined {
  const leaves = decode(keysField, asked, { maxBytes: HOME_MAX_TEXT_BYTES }).map((leaf) => ({
    ...leaf,
    route: findRoute(leaf.kind, leaf.key),
  }));
  const isHidden = ({ kind, key, route }: (typeof leaves)[number]): boolean =>
    sight?.leaf({ kind, key, value: NO_VALUE }) === false &&
    !sight.leaf({ kind, key, value: readRoute(state, route) ?? null });
  if (leaves.some(isHidden)) return undefined;
  const routes = leaves.map(({ route }) => route);
  return writeWitness(state, routes, earlier);
}

const attach = (caller: Caller, message: Uint8Array): { bytes?: Uint8Array } =>
  caller.attach?.(message) ? {} : { bytes: message };

/** A node that began from a snapshot may lack it; the client then asks `light_path`. */
async function findHistory(view: NodeView, from: bigint, to: bigint): Promise<Update['history']> {
  try {
    return await view.historyPath(from, to - 1n);
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'HISTORY_PRUNED') return undefined;
    throw error;
  }
}

export const witnessMethods = {
  light_update: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary:
      'Returns in one message the headers of `light_path`, the proof that they continue the ' +
      'trusted header, and the witness of some keys under the newest (light-clients 4.8).',
    params: z.strictObject({
      fromHeight: integer('height of the trusted header; 0: genesis'),
      fromHash: hash('hash of the trusted header; for genesis, the chain id'),
      keys,
      hasWitness: flag(
        'the caller has the hop of the trusted header and the witness of all these keys under ' +
          'it, so what is unchanged is left out',
      ),
    }),
    result: describeResult('the update'),
    async run(view, { fromHeight, fromHash, keys: asked, hasWitness }, caller) {
      const at = atTip(view);
      checkShared(view, fromHeight, fromHash);
      const isNewer = at.height > fromHeight;
      const earlier = hasWitness ? view.stateOf(fromHeight) : undefined;
      // Before any wait, while this state is the newest.
      const witness = isNewer
        ? prove(caller, asked, provable(view, at.height), earlier)
        : undefined;
      const knownRoot = earlier && headerOf(view, fromHeight).head.setRoot;
      const { hops } = await findHops(view, fromHeight, at.height);
      const isReached = hops.at(-1)?.head.height === at.height;
      const update: Update = {
        hops: hops.map(({ header, certificate, next, head, ...validators }) => {
          const isKnown = knownRoot !== undefined && equalBytes(knownRoot, head.setRoot);
          return { header, certificate, next, validators: isKnown ? undefined : validators };
        }),
        history:
          isReached && hasWitness && fromHeight > 0n
            ? await findHistory(view, fromHeight, at.height)
            : undefined,
        witness: isReached ? witness : undefined,
      };
      return { ...attach(caller, encode(updateField, update)), at };
    },
    forHomes: (answer) => answer,
    hidden: "Without `operate`, the witness is omitted if a leaf has other households' data.",
  }),
  light_witness: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary: 'Returns what `light_leaves` proves as one shared proof (light-clients 4.8).',
    params: z.strictObject({ keys, height: integer('a recent height') }),
    result: describeResult('the witness'),
    run(view, { keys: asked, height }, caller) {
      const witness = prove(caller, asked, provable(view, height));
      if (witness === undefined) throw refused('one of these leaves');
      const at = { height, status: 'final' as const };
      return { ...attach(caller, encode(witnessField, witness)), at };
    },
    forHomes: (answer) => answer,
    hidden: "Without `operate`, leaves with other households' data are refused.",
  }),
};
