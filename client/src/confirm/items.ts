// Verifies the items that a node has sent against the roots of a proved tally, and decodes them.
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { type Field, tryDecode } from '../../../core/src/codec/codec.js';
import { MAX_TALLY_ITEM_BYTES } from '../../../core/src/countersigningLimits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { listRoot, verifyInclusion } from '../../../core/src/merkle.js';
import { deriveTag, TAG_BYTES, type TallyPart } from '../../../core/src/tally.js';
import type { Tally } from '../../../state/src/confirmation/tables.js';

export interface OwnPart {
  readonly part: TallyPart;
  readonly secret: Hash;
  readonly items: readonly {
    readonly index: number;
    readonly bytes: Uint8Array;
    readonly path: readonly Hash[];
  }[];
}

export type WholeParts = Readonly<Partial<Record<TallyPart, readonly Uint8Array[]>>>;

/** A signed tally holds something that no chain writes. */
export class MalformedTally extends Error {
  override name = 'MalformedTally';
}

/** Data that match no signed root prove nothing against the chain, so this is no alarm. */
export const refuseData = (what: string): never => {
  throw new ProtocolError('RPC_FAULT', `the node did not send ${what} that the chain commits to`);
};

function decodeItem<V>(field: Field<V>, bytes: Uint8Array): V {
  const value = tryDecode(field, bytes.subarray(TAG_BYTES), { maxBytes: MAX_TALLY_ITEM_BYTES });
  if (value === undefined) throw new MalformedTally();
  return value;
}

export class TallyItems {
  readonly #tally: Tally;
  readonly #account: AccountId;
  readonly #own: readonly OwnPart[];
  readonly #whole: WholeParts;

  constructor(
    tally: Tally,
    account: AccountId,
    given: { own: readonly OwnPart[]; whole: WholeParts },
  ) {
    this.#tally = tally;
    this.#account = account;
    this.#own = given.own;
    this.#whole = given.whole;
  }

  has(part: TallyPart): boolean {
    return this.#tally.parts.some((one) => one.part === part);
  }

  readOwn<V>(part: TallyPart, field: Field<V>): V[] {
    const stored = this.#tally.parts.find((one) => one.part === part);
    if (stored === undefined) return [];
    const { secret, items } = this.#own.find((one) => one.part === part) ?? refuseData('the items');
    return items.map(({ index, bytes, path }, i) => {
      const tag = deriveTag({ secret, account: this.#account, index: i });
      const isOwn = equalBytes(tag, bytes.subarray(0, TAG_BYTES));
      if (!isOwn || !verifyInclusion(stored.root, bytes, { index, count: stored.count }, path))
        refuseData('the items');
      return decodeItem(field, bytes);
    });
  }

  readWhole<V>(part: TallyPart, field: Field<V>): V[] {
    const stored = this.#tally.parts.find((one) => one.part === part);
    if (stored === undefined) return [];
    const items = this.#whole[part] ?? [];
    if (items.length !== stored.count || !equalBytes(listRoot(items), stored.root))
      refuseData('the whole tally');
    return items.map((bytes) => decodeItem(field, bytes));
  }

  /** Of a part that `readWhole` has verified. */
  readTag(part: TallyPart, index: number): Uint8Array {
    return present(this.#whole[part]?.[index], 'an item of the part').subarray(0, TAG_BYTES);
  }
}
