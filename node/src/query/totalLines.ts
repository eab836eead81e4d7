// Where the total lines of homes stand (settlement 9), by home and period: the bill of any span is
// the difference of two of them, and a year has 35,000. Of one period the newest line counts, with
// the corrections that came before the next period was settled.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { decodeReceipts, type Receipt } from '../../../core/src/block.js';
import { concatBytes, u32be, u64be, utf8ToBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readLine } from '../../../core/src/line.js';
import { isLineOf, showLine } from '../../../rpc/src/methods/show.js';
import type { TotalLineAt } from '../../../rpc/src/methods/view.js';
import type { TotalsKey } from '../../../state/src/totals/tables.js';
import { INDEX } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';
import type { BlockStore } from '../store/store.js';

const ANYBODY = new Uint8Array(0);

const prefixOf = ({ account, market }: TotalsKey): Uint8Array =>
  concatBytes(
    Uint8Array.of(INDEX.totals),
    account,
    Uint8Array.of(market.length),
    utf8ToBytes(market),
  );

type Place = Omit<TotalLineAt, 'isClosed'>;

function placeIn(value: Uint8Array): Place {
  const view = new DataView(value.buffer, value.byteOffset, 16);
  return { height: view.getBigUint64(0), receipt: view.getUint32(8), line: view.getUint32(12) };
}

type Store = Pick<BlockStore, 'scanIndex' | 'tip' | 'receipts'>;

export class TotalLines {
  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store;
  }

  /** For the batch of a block. */
  notesOf(height: bigint, receipts: readonly Receipt[]): readonly KvWrite[] {
    return receipts.flatMap(({ lines }, receipt) =>
      lines.flatMap((bytes, line) => {
        if (!isLineOf(bytes, 'total', ANYBODY)) return [];
        const { account, fields } = present(readLine(bytes), 'a line of our own');
        const of = { account, market: String(fields.market) };
        const key = concatBytes(prefixOf(of), u64be(fields.period as bigint));
        return [{ key, value: concatBytes(u64be(height), u32be(receipt), u32be(line)) }];
      }),
    );
  }

  /** `lines`: how many the state says that the home has. Throws HISTORY_PRUNED. */
  async newest(
    { period, ...of }: TotalsKey & { readonly period: PeriodIndex },
    lines = 0n,
  ): Promise<TotalLineAt | undefined> {
    const prefix = prefixOf(of);
    const next = concatBytes(prefix, u64be(period + 1n));
    const { items } = await this.#store.scanIndex({ prefix, after: next, limit: 1, reverse: true });
    const [found] = items;
    const after = concatBytes(prefix, u64be(period));
    const [later] = (await this.#store.scanIndex({ prefix, after, limit: 1 })).items;
    if (found !== undefined) return { ...placeIn(found.value), isClosed: later !== undefined };
    if ((this.#store.tip()?.base ?? 0n) > 1n) this.#checkFirst(later?.value, lines);
    return undefined;
  }

  /** A store that begins in the middle of the chain lacks the lines of before. */
  #checkFirst(first: Uint8Array | undefined, lines: bigint): void {
    const before = first === undefined ? lines : this.#numberAt(placeIn(first)) - 1n;
    if (before > 0n)
      throw new ProtocolError(
        'HISTORY_PRUNED',
        "this node's history starts after that time: query a node that has all blocks",
      );
  }

  #numberAt({ height, receipt, line }: Place): bigint {
    const receipts = decodeReceipts(this.#store.receipts(height) ?? ANYBODY);
    const bytes = present(receipts?.[receipt]?.lines[line], 'the index names a line that is there');
    return showLine(bytes).fields.number as bigint;
  }
}
