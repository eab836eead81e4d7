// Set-off in the naive model (settlement 3.2a). The model covers two accounts that owe each other.
// The result of longer cycles depends on the order of the search; setOff.gate.test.ts covers those.
import { min, type Purse } from './modelMarket.js';

type Purses = ReadonlyMap<string, Purse>;

/** Whether a cycle of debts has at least `minLength` accounts. */
export function hasCycle(purses: Purses, minLength: number): boolean {
  const returns = (path: readonly string[]): boolean =>
    [...new Set(purses.get(path.at(-1) ?? '')?.debts.map(({ to }) => to))].some((to) =>
      path.includes(to) ? to === path[0] && path.length >= minLength : returns([...path, to]),
    );
  return [...purses.keys()].some((name) => returns([name]));
}

/** Sets off mutual debts, the oldest first. Returns false, and does nothing, for longer cycles. */
export function setOffPairs(purses: Purses): boolean {
  if (hasCycle(purses, 3)) return false;
  for (const [name, { debts }] of purses)
    for (const debt of debts)
      for (const counter of purses.get(debt.to)?.debts ?? []) {
        const amount = counter.to === name ? min(debt.amount, counter.amount) : 0n;
        debt.amount -= amount;
        counter.amount -= amount;
      }
  for (const { debts } of purses.values())
    debts.splice(0, debts.length, ...debts.filter(({ amount }) => amount > 0n));
  return true;
}
