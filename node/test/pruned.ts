// Makes what `[retentionDays]` of releases up to 0.10.0 left in a pruned store.
import { present } from '../../core/src/assert.js';
import { decodeReceipts } from '../../core/src/block.js';
import { isLineOf } from '../../core/src/receipt.js';
import { repack } from '../src/store/archive.js';
import { seal } from '../src/store/envelope.js';
import { keyIn, SPACE } from '../src/store/keys.js';
import type { Kv } from '../src/store/kv.js';
import { endOf, OpenBundles } from '../src/store/openBundles.js';
import type { BlockStore } from '../src/store/store.js';

const NOTHING = new Uint8Array(0);

export const hasBills = (receipts: Uint8Array | undefined): boolean =>
  (receipts && decodeReceipts(receipts))?.some(({ lines }) =>
    lines.some((line) => isLineOf(line, 'total', NOTHING) || isLineOf(line, 'settlement', NOTHING)),
  ) === true;

/** Leaves only the receipts with bills below `end`, where a bundle ends. Open the store anew. */
export async function dropEvents(kv: Kv, end: bigint): Promise<void> {
  for (let first = 1n; first < end;) {
    const found = present(new OpenBundles(kv).find(first), 'the height is in the archive');
    first = endOf(found);
    const bundle = await repack(found, (receipts) => (hasBills(receipts) ? receipts : undefined));
    await kv.write([bundle, seal(keyIn(SPACE.eventsFrom), first, NOTHING)], false);
  }
}

/** Drops all receipts of the bundles whose blocks are pruned. */
export async function dropBills(store: BlockStore): Promise<void> {
  for (;;) {
    const first = store.retention.findFirst('bills') || (store.tip()?.base ?? 1n);
    const end = store.archive.findBundleEnd(first);
    if (end === undefined || end > (store.firstBlock() ?? 0n)) return;
    await store.retention.drop(first, end);
  }
}
