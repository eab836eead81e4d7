// What was sent for a period in one of its phases, read from the blocks: the state forgets orders
// with their clearing.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { decodeBlock } from '../../../core/src/block.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { decodeTx, type Tx } from '../../../core/src/tx.js';
import type { PhaseName } from '../../../state/src/boundary/schedule.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import { newestBefore } from './lines.js';
import type { NodeView } from './view.js';

/** Transactions that one answer decodes: some 50 ms. */
const MAX_TXS = 10_000;

/** In the order of the chain; undefined: the blocks are gone, or hold too much to look through. */
export function txsOfPhase(
  view: NodeView,
  market: MarketConfig,
  { period, name }: { readonly period: PeriodIndex; readonly name: PhaseName },
): readonly Tx[] | undefined {
  const { startMs, endMs } = present(windowOf(market, period, name), 'it has this phase');
  const found: Tx[] = [];
  let read = 0;
  const last = newestBefore(view, endMs);
  for (let height = newestBefore(view, startMs) + 1n; height <= last; height++) {
    const bytes = view.blockBytes(height);
    if (bytes === undefined) return undefined;
    const { txs } = present(decodeBlock(bytes), 'a stored block decodes');
    read += txs.length;
    if (read > MAX_TXS) return undefined;
    for (const wire of txs) {
      const tx = present(decodeTx(view.chain.chainId, wire), 'a transaction of a block');
      if (tx.body.market === market.id && 'period' in tx.body && tx.body.period === period)
        found.push(tx);
    }
  }
  return found;
}
