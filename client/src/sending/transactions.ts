// `busbar/transactions`: builds, signs and encodes transactions, for programs outside this
// repository. Kinds and bodies: docs/reference/transactions.md; the bytes:
// docs/developers/transaction-bytes.md.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { publicKeyOf, sign } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import {
  type AccountId,
  accountIdOf,
  parseAccount,
  type PublicKey,
  printAccount as printAccountId,
} from '../../../core/src/ids.js';
import { type SealedBid, sealBody } from '../../../core/src/seal.js';
import { type BodyOf, buildTx, type TxDraft, type TxKind } from '../../../core/src/tx.js';
import type { Plain } from './plain.js';

export type { AccountId, Plain, TxKind };
export { parseAccount, toHex };

/** The address (bb1...) of an account's 20 bytes. */
export const printAccount = (account: Uint8Array): string => printAccountId(account as AccountId);

/** Bytes of lower-case hex; throws ProtocolError where the text is anything else. */
export function bytesOf(hex: string): Uint8Array {
  const bytes = fromHex(hex);
  if (bytes === undefined) throw new ProtocolError('FILE_FORMAT', 'expected lower-case hex digits');
  return bytes;
}

/** Who signs: the bytes to sign in, 64 bytes of Ed25519 out. */
export interface Signer {
  readonly publicKey: Uint8Array;
  sign(message: Uint8Array): Uint8Array;
}

/** A signer that holds its 32-byte seed in memory. */
export const signerOf = (seed: Uint8Array): Signer => ({
  publicKey: publicKeyOf(seed),
  sign: (message) => sign(seed, message),
});

/** Account of a first key: it stays when the key is replaced. */
export const accountOf = (chainId: Uint8Array, firstKey: Uint8Array): AccountId =>
  accountIdOf(chainId as Hash, firstKey as PublicKey);

export interface Draft<K extends TxKind> {
  /** 32 bytes, in `chain_parameters`. */
  readonly chainId: Uint8Array;
  readonly kind: K;
  readonly body: Plain<BodyOf<K>>;
  /** Chain ms. */
  readonly validFrom: bigint;
  /** Chain ms, at most `maxTxWindowMs` later. */
  readonly validUntil: bigint;
  /** Account of the signer's key unless given. */
  readonly sender?: Uint8Array;
  /** 8 bytes; random unless given. The same salt makes the same transaction. */
  readonly salt?: Uint8Array;
}

export interface SignedTx {
  readonly id: Uint8Array;
  /** What `tx_submit` takes, in hex. */
  readonly bytes: Uint8Array;
}

export function signTx<K extends TxKind>(draft: Draft<K>, signer: Signer): SignedTx {
  const { chainId, sender = accountOf(chainId, signer.publicKey), ...rest } = draft;
  const { salt = crypto.getRandomValues(new Uint8Array(8)) } = draft;
  const full = { ...rest, sender, salt } as unknown as TxDraft<K>;
  const { id, bytes } = buildTx(chainId as Hash, full, (message) => signer.sign(message));
  return { id, bytes };
}

/**
 * Body of `sealBid` for a bid, which stays secret until it is revealed: `revealBid` takes the same
 * values and the nonce (16 random bytes). The market's mechanism is in `market_list`. If the market
 * has `bondByBid`, say so in `terms`: the bond then follows the bid instead of the connection.
 */
export const sealedBid = (
  mechanism: string,
  bid: Plain<SealedBid>,
  terms?: { readonly bondByBid?: boolean },
): Plain<BodyOf<'sealBid'>> => sealBody(mechanism as never, bid as unknown as SealedBid, terms);
