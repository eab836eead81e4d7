// Who the validators of a past height were, with the credit and the record that they had then. The
// state forgets that with the next change, so each change is kept, and read back for the heights
// that follow. What an older version stored has none of it: the header of the height decides
// whether an answer is right, and otherwise the refusal names the first height that has one.
import { label } from '../../../core/src/codec/text.js';
import { concatBytes, keyText, u64be } from '../../../core/src/bytes.js';
import { bin, bool, encode, list, record, tryDecode, u32 } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { account, publicKey } from '../../../core/src/fields.js';
import { decodeHeader } from '../../../core/src/header.js';
import { MAX_VALIDATORS } from '../../../core/src/limits.js';
import { isSetOf, type ValidatorView, validatorsOf } from '../../../state/src/draw.js';
import type { StateAt } from '../../../state/src/transition.js';
import { World } from '../../../state/src/world.js';
import { INDEX } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';
import type { BlockStore } from '../store/store.js';

const FIELDS = {
  id: account,
  publicKey,
  beaconKey: bin({ maxLength: 48 }),
  name: label(64),
  organisation: label(64),
  credit: u32,
  correct: u32,
  wrong: u32,
  suspended: bool,
  eligible: bool,
};
const validatorsField = list(record('validator of a height', FIELDS), MAX_VALIDATORS);
/** Where green energy raises weights (consensus 4.3a); others keep the form of earlier releases. */
const greenField = list(
  record('validator of a height', { ...FIELDS, greenPpm: u32 }),
  MAX_VALIDATORS,
);
const LIMITS = { maxBytes: MAX_VALIDATORS * 512 };

export const encodeSet = (validators: readonly ValidatorView[]): Uint8Array =>
  validators.some(({ greenPpm }) => greenPpm > 0)
    ? encode(greenField, validators)
    : encode(validatorsField, validators);

export const decodeSet = (bytes: Uint8Array): readonly ValidatorView[] | undefined =>
  tryDecode(greenField, bytes, LIMITS) ??
  tryDecode(validatorsField, bytes, LIMITS)?.map((one) => ({ ...one, greenPpm: 0 }));

const PREFIX = Uint8Array.of(INDEX.validators);
const keyOf = (height: bigint): Uint8Array => concatBytes(PREFIX, u64be(height));

export const createSetEntry = (height: bigint, value: Uint8Array): KvWrite => ({
  key: keyOf(height),
  value,
});

export class PastSets {
  readonly #store: BlockStore;
  /** What was written last, as text; the first block of a process writes it again. */
  #last: string | undefined;

  constructor(store: BlockStore) {
    this.#store = store;
  }

  /** For the block after a state: the validators that decide it, unless they are as before. */
  writesAfter({ base, chain, parent }: StateAt): readonly KvWrite[] {
    const validators = validatorsOf(new World(base), chain, parent.timeMs);
    const value = encodeSet(validators);
    const text = keyText(value);
    if (text === this.#last) return [];
    this.#last = text;
    return [createSetEntry(parent.height + 1n, value)];
  }

  /** Of a stored block. Throws HISTORY_PRUNED with the next height of which they are known. */
  async of(height: bigint): Promise<readonly ValidatorView[]> {
    // Before the wait, so that an archived header is unpacked in slices.
    const bytes = this.#store.header(height);
    const below = { prefix: PREFIX, after: keyOf(height + 1n), limit: 1, reverse: true };
    const [found] = (await this.#store.scanIndex(below)).items;
    const validators = found && decodeSet(found.value);
    const head = bytes && decodeHeader(bytes);
    if (validators && head && isSetOf(head, validators)) return validators;
    const above = { prefix: PREFIX, after: keyOf(height), limit: 1 };
    const [next] = (await this.#store.scanIndex(above)).items;
    const from = next?.height ?? (this.#store.tip()?.height ?? 0n) + 1n;
    throw new ProtocolError(
      'HISTORY_PRUNED',
      `this node keeps validator sets only from height ${from} on`,
      {
        height: String(height),
        from: String(from),
      },
    );
  }
}
