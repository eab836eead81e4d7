// The part of a settlement that moves labels and pays grants (settlement 5.8): the trades of a
// period by their index, in parts; the blocks that wait for their grant with the first of them.
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { deliverClean, deliverCleanShare, grantBlocks } from '../certificates/clean.js';
import { payArrears } from '../ledger/arrears.js';
import { SHARES } from '../markets/metered/tables.js';
import { DELIVERIES, periodGroup, type Settling, type TradeKey, TRADES } from '../schema.js';
import { finishPart } from '../boundary/progress.js';
import { type MarketStep, PART_ACCOUNTS, type StepResult } from '../boundary/step.js';
import { nextItems } from '../boundary/lists.js';
import { isPassedOn } from './passedOn.js';

/** One part; after the last one the settlement goes on at barrier `then`. */
export function moveClean(step: MarketStep, progress: Settling, then: number): StepResult {
  const { world, ledger, due } = step;
  const { period } = due;
  const from = progress.trade;
  if (from === 0n) grantBlocks(step, period);
  const group = periodGroup(due);
  const isDone = ({ key }: { readonly key: TradeKey }): boolean => key.index < from;
  const trades = nextItems(world.entries(TRADES, group), isDone);
  const rest = [...trades, ...nextItems(world.entries(SHARES, group), isDone)];
  const part = rest.slice(0, PART_ACCOUNTS);
  part.forEach(({ key, value }, i) => {
    const { seller, buyer } = value;
    if ('cleanWh' in value && value.cleanWh !== undefined) {
      deliverCleanShare(step, { seller, buyer, period, wh: value.cleanWh });
      return;
    }
    // A home's share of its own export moves no label and earns no grant (market-metered 12).
    if (equalBytes(seller, buyer)) return;
    // What was shared is what the meters counted; of a trade less may have been delivered.
    const wh = i < trades.length ? world.get(DELIVERIES, key)?.deliveredWh : value.energyWh;
    if (i < trades.length || !isPassedOn(step, value))
      deliverClean(step, { seller, buyer, period, wh: wh ?? 0n });
  });
  // All bills of the period are booked: what is granted pays arrears at once (settlement 3.2).
  payArrears(ledger);
  const next =
    rest.length <= part.length
      ? { barrier: then }
      : { trade: present(part.at(-1), 'a part has trades').key.index + 1n };
  return finishPart(step, part.length, { ...progress, ...next });
}
