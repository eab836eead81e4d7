// Fetches other households' newest countersignatures, and verifies that each is of the home's own
// history (confirmation 9). A signature is verified once.
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { RosterEntry } from '../../../core/src/countersigning.js';
import { decodeHeader } from '../../../core/src/header.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { type AncestorProof, verifyDescent } from '../../../light/src/history.js';
import { readCountersignature } from '../../../bills/src/statement/countersigned.js';
import { fetchHistoryProof } from '../../../rpc/src/client/given.js';
import { COUNTERSIGNATURES } from '../../../state/src/confirmation/tables.js';
import type { StateReader } from './reading.js';

export type Signer = Pick<RosterEntry, 'account' | 'publicKey'>;

export interface Signature {
  /** Of the signed checkpoint, in chain ms. */
  readonly timeMs: bigint;
  /** It covers the tallies from `since` to below `until`. */
  readonly since: bigint;
  readonly until: bigint;
}

export class Signatures {
  readonly #verify: VerifySignature;
  /** By public key. */
  readonly #verified = new Map<string, Signature & { readonly tx: Uint8Array }>();

  constructor(verify: VerifySignature) {
    this.#verify = verify;
  }

  /** The newest one that `fetch` has verified. */
  find({ publicKey }: Signer): Signature | undefined {
    return this.#verified.get(keyText(publicKey));
  }

  dropWhere(isVoid: (signature: Signature) => boolean): void {
    for (const [key, signature] of this.#verified)
      if (isVoid(signature)) this.#verified.delete(key);
  }

  async fetch(reader: StateReader, signers: readonly Signer[]): Promise<void> {
    const { header, trusted } = reader.block;
    const leaves = await reader.prove(({ read }) =>
      signers.map(({ account }) => read(COUNTERSIGNATURES, account)),
    );
    const proofs = new Map<bigint, AncestorProof>();
    for (const [i, { publicKey }] of signers.entries()) {
      const [tx, old] = [leaves[i]?.tx, this.#verified.get(keyText(publicKey))];
      if (tx === undefined || (old && equalBytes(old.tx, tx))) continue;
      const body = readCountersignature(header.chainId, { publicKey, tx }, this.#verify);
      if (body === undefined || body.height >= header.height) continue;
      const { height, since, until } = body;
      const proof = proofs.get(height) ?? (await fetchHistoryProof(reader.node, height, trusted));
      // A node that began from a snapshot may lack an old checkpoint.
      if (proof === undefined) continue;
      proofs.set(height, proof);
      const timeMs = decodeHeader(proof.header)?.time;
      if (timeMs !== undefined && verifyDescent(body, header, proof) === 'continued')
        this.#verified.set(keyText(publicKey), { timeMs, since, until, tx });
    }
  }
}
