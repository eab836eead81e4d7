// pay: the buyers' locks go to the sellers' locked balances, where they stay until the balancing of
// the delivery period (settlement 2, market-call 12). A long step: buyers in ascending id.
import { cost, money } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { compareBytes, keyText } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { rankBytes, sortByRank } from '../../../../core/src/sort.js';
import { locked } from '../../ledger/ledger.js';
import { periodGroup, POSITIONS, type Trade, TRADES } from '../../schema.js';
import { changePeriod } from '../../tx/orders.js';
import { orderKey } from '../../settlement/homes.js';
import { finishPart, settlingOf } from '../../boundary/progress.js';
import { type MarketStep, PART_ACCOUNTS, type StepResult } from '../../boundary/step.js';
import { nextItems, oncePerList } from '../../boundary/lists.js';

export function pay(step: MarketStep): StepResult {
  const progress = settlingOf(step);
  const { after } = progress;
  const buyers = nextItems(
    buyersIn(step.world.entries(TRADES, periodGroup(step.due))),
    ({ buyer }) => after !== undefined && compareBytes(buyer, after) <= 0,
  );
  const part = buyers.slice(0, PART_ACCOUNTS);
  for (const { trades } of part) for (const trade of trades) payTrade(step, trade);
  if (buyers.length > part.length)
    return finishPart(step, part.length, { ...progress, after: part.at(-1)?.buyer });
  changePeriod(step.world, step.due, () => ({ status: 'paid' }));
  return finishPart(step, part.length);
}

/** In ascending id, each with its trades in the order of matching. */
const buyersIn = oncePerList((all: readonly { readonly value: Trade }[]) => {
  const buyers = new Map<string, { buyer: AccountId; trades: Trade[] }>();
  for (const { value } of all) {
    const { buyer } = value;
    const known = buyers.get(keyText(buyer));
    if (known === undefined) buyers.set(keyText(buyer), { buyer, trades: [value] });
    else known.trades.push(value);
  }
  return sortByRank(
    [...buyers.values()],
    ({ buyer }) => rankBytes(buyer),
    (a, b) => compareBytes(a.buyer, b.buyer),
  );
});

function payTrade(step: MarketStep, { seller, buyer, energyWh, price }: Trade): void {
  const amount = cost(energyWh, price);
  step.ledger.post({ type: 'energy', from: locked(buyer), to: locked(seller), amount });
  changeLock(step, buyer, -amount);
  changeLock(step, seller, amount);
}

function changeLock(step: MarketStep, account: AccountId, change: bigint): void {
  const key = orderKey(step, account);
  const position = present(step.world.get(POSITIONS, key), 'a trade has its positions');
  step.world.set(POSITIONS, key, { ...position, lock: money(position.lock + change) });
}
