// The hash in a sealed bid follows from the transaction that reveals the bid. The archive stores
// the exclusive or of the two, which is zero for an honest bid and exact for any other.
import { keyText } from '../../../../core/src/bytes.js';
import { encodeWire } from '../../../../core/src/codec/codec.js';
import type { Hash } from '../../../../core/src/hash.js';
import { sealedBidHash } from '../../../../core/src/seal.js';
import { decodeTx, type TxOf } from '../../../../core/src/tx.js';

type Bid = TxOf<'sealBid'> | TxOf<'revealBid'>;

const KIND_BYTES = { sealBid: encodeWire('sealBid'), revealBid: encodeWire('revealBid') };
/** Before the market in a transaction: its list's head, kind, sender, times, salt, body's head. */
const MARKET_AT = 1 + KIND_BYTES.sealBid.length + 22 + 18 + 10 + 1;

const nameBid = ({ sender, body }: Bid): string =>
  `${keyText(sender)}${body.period}/${body.biddingRound}/${body.market}`;

const isOfKind = (kind: Bid['kind'], bytes: Uint8Array): boolean =>
  KIND_BYTES[kind].every((byte, i) => bytes[1 + i] === byte);

/** Whether `toggle` may change a transaction. */
export const isSealed = (bytes: Uint8Array): boolean => isOfKind('sealBid', bytes);

export class Seals {
  readonly #chainId: Hash;
  readonly #reveals = new Map<string, TxOf<'revealBid'>>();

  constructor(chainId: Hash) {
    this.#chainId = chainId;
  }

  /** Call it for all transactions of the bundle, in order, before the first `toggle`. */
  note(bytes: Uint8Array): void {
    const tx = this.#decode('revealBid', bytes);
    if (tx !== undefined) this.#reveals.set(nameBid(tx), tx);
  }

  /** Turns a transaction into its stored form, and the stored form back. */
  toggle(bytes: Uint8Array): Uint8Array {
    const seal = this.#decode('sealBid', bytes);
    const reveal = seal && this.#reveals.get(nameBid(seal));
    if (seal === undefined || reveal === undefined) return bytes;
    const hash = sealedBidHash({ chainId: this.#chainId, account: reveal.sender, ...reveal.body });
    const { market, period, biddingRound } = seal.body;
    // The head of this list is one byte, and that of the hash two.
    const at = MARKET_AT + encodeWire([market, period, biddingRound]).length + 1;
    const out = Buffer.from(bytes);
    for (let i = 0; i < hash.length; i++)
      out[at + i] = (out[at + i] as number) ^ (hash[i] as number);
    return out;
  }

  #decode<K extends Bid['kind']>(kind: K, bytes: Uint8Array): TxOf<K> | undefined {
    if (!isOfKind(kind, bytes)) return undefined;
    return decodeTx(this.#chainId, bytes) as TxOf<K> | undefined;
  }
}
