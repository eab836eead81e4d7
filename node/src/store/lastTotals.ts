// Keeps the proofs of a household's last running totals before a pause, when their block expires.
// Its next statement begins with them, however long the pause is (retention 4).
import { concatBytes, u32be, u64be } from '../../../core/src/bytes.js';
import {
  decode,
  encode,
  list,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { present } from '../../../core/src/assert.js';
import {
  type BlockEventProof,
  decodeEventProof,
  encodeEventProof,
} from '../../../core/src/eventProof.js';
import { market } from '../../../core/src/fields.js';
import { readSealed, seal } from './envelope.js';
import { keyIn, SPACE, createHashedKey } from './keys.js';
import type { Kv, KvWrite, WriteInTurn } from './kv.js';

const MOST = 2 ** 20;
/** `lines`: the `total` event, and then the events that give its parts. */
const placeField = record('last totals', {
  market,
  period: u64,
  height: u64,
  receipt: u32,
  lines: list(u32, MOST),
});
const placesField = list(placeField, MOST);
export type LastPlace = ValueOf<typeof placeField>;

const createProofKey = (height: bigint, receipt: number, line: number): Uint8Array =>
  keyIn(SPACE.lastProof, concatBytes(u64be(height), u32be(receipt), u32be(line)));

const listDeletions = ({ height, receipt, lines }: LastPlace): KvWrite[] =>
  lines.map((line) => ({ key: createProofKey(height, receipt, line) }));

export class LastTotals {
  readonly #kv: Kv;
  readonly #write: WriteInTurn;

  constructor(kv: Kv, write: WriteInTurn) {
    this.#kv = kv;
    this.#write = write;
  }

  /** At most one for each market. */
  list(account: Uint8Array): readonly LastPlace[] {
    const found = readSealed(this.#kv, createHashedKey(SPACE.lastTotals, account));
    return found ? decode(placesField, found.payload, { maxBytes: MOST }) : [];
  }

  readProof(height: bigint, receipt: number, line: number): BlockEventProof | undefined {
    const found = readSealed(this.#kv, createProofKey(height, receipt, line));
    if (found === undefined) return undefined;
    const {
      historyCount: _count,
      historyPath: _path,
      ...inBlock
    } = present(decodeEventProof(found.payload), 'a stored proof decodes');
    return inBlock;
  }

  /** Replaces what a household has in one market. Without `next`, it deletes that. */
  async replace(
    account: Uint8Array,
    marketId: string,
    next?: { readonly place: LastPlace; readonly proofs: readonly BlockEventProof[] },
  ): Promise<void> {
    const all = this.list(account);
    const writes = all.filter((one) => one.market === marketId).flatMap(listDeletions);
    const places = all.filter((one) => one.market !== marketId).concat(next?.place ?? []);
    const { height = 0n } = next?.place ?? {};
    for (const proof of next?.proofs ?? []) {
      const bytes = encodeEventProof(proof, { historyCount: 0n, historyPath: [] });
      writes.push(seal(createProofKey(height, proof.receiptIndex, proof.lineIndex), height, bytes));
    }
    if (writes.length === 0) return;
    const key = createHashedKey(SPACE.lastTotals, account);
    writes.push(places.length > 0 ? seal(key, height, encode(placesField, places)) : { key });
    await this.#write(writes, { sync: true });
  }
}
