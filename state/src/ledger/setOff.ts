// Sets off debts that form a cycle (settlement 3.2a). A depth-first search follows the debts of
// each debtor, oldest first, and reduces every cycle it meets by its smallest debt. The search runs
// in memory: each debt is read once and written at most once, whatever the amounts are.
import { least, type Money, subMoney } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import type { ValueOf } from '../../../core/src/codec/codec.js';
import type { AccountId } from '../../../core/src/ids.js';
import { ARREARS, arrearGroup, BALANCES } from '../schema.js';
import type { KeyOf } from '../table.js';
import { available, type Ledger } from './ledger.js';

interface Debt {
  readonly key: KeyOf<typeof ARREARS>;
  readonly value: ValueOf<typeof ARREARS.value>;
  /** The amount that the set-offs so far have left. */
  rest: Money;
}

interface Debtor {
  readonly account: AccountId;
  readonly debts: readonly Debt[];
  /** Index of the first debt that may still be part of a cycle. */
  next: number;
  /** Index in the search path, while the debtor is on it. */
  depth: number | undefined;
  /** No cycle can be reached from this debtor any more. */
  isFinished: boolean;
}

/**
 * Sets off every cycle that can be reached from `accounts`. Returns the accounts that their
 * payments can reach, ordered so that every debtor comes before its creditors.
 */
export function setOffCycles(ledger: Ledger, accounts: readonly AccountId[]): readonly AccountId[] {
  const debtors = new Map<string, Debtor>();
  const findDebtor = (account: AccountId): Debtor => {
    const debtor = debtors.get(keyText(account)) ?? readDebtor(ledger, account);
    debtors.set(keyText(account), debtor);
    return debtor;
  };
  const finished = accounts.flatMap((account) => search(findDebtor(account), findDebtor));
  bookSetOffs(
    ledger,
    [...debtors.values()].flatMap(({ debts }) => debts),
  );
  return finished.reverse();
}

function readDebtor(ledger: Ledger, account: AccountId): Debtor {
  const owes = ledger.balance(account).arrears > 0n;
  const entries = owes ? ledger.world.entries(ARREARS, arrearGroup(account)) : [];
  const debts = entries.map(({ key, value }): Debt => ({ key, value, rest: value.amount }));
  return { account, debts, next: 0, depth: undefined, isFinished: false };
}

/** Returns the accounts that this search finishes, creditors before their debtors. */
function search(root: Debtor, findDebtor: (account: AccountId) => Debtor): readonly AccountId[] {
  if (root.isFinished) return [];
  const finished: AccountId[] = [];
  const path: Debtor[] = [root];
  root.depth = 0;
  for (let debtor = path.at(-1); debtor !== undefined; debtor = path.at(-1)) {
    const debt = debtor.debts[debtor.next];
    if (debt === undefined) {
      debtor.isFinished = true;
      finished.push(debtor.account);
      shortenPath(path, path.length - 1);
      continue;
    }
    const creditor = findDebtor(debt.value.creditor);
    if (debt.rest === 0n || creditor.isFinished) debtor.next++;
    else if (creditor.depth !== undefined) cancelCycle(path, creditor.depth);
    else creditor.depth = path.push(creditor) - 1;
  }
  return finished;
}

/** Reduces the cycle at the end of the path, and goes back to the first debt that this clears. */
function cancelCycle(path: Debtor[], start: number): void {
  const cycle = path.slice(start).map(({ debts, next }) => present(debts[next], 'a followed debt'));
  const amount = cycle.map(({ rest }) => rest).reduce((a, b) => least(a, b));
  for (const debt of cycle) debt.rest = subMoney(debt.rest, amount);
  shortenPath(path, start + cycle.findIndex(({ rest }) => rest === 0n) + 1);
}

function shortenPath(path: Debtor[], length: number): void {
  for (const debtor of path.splice(length)) debtor.depth = undefined;
}

function bookSetOffs(ledger: Ledger, debts: readonly Debt[]): void {
  const { world } = ledger;
  const reduced = debts.filter(({ value, rest }) => rest < value.amount);
  const entries = reduced.map(({ key, value, rest }) => {
    const amount = subMoney(value.amount, rest);
    if (rest === 0n) world.delete(ARREARS, key);
    else world.set(ARREARS, key, { ...value, amount: rest });
    const balance = ledger.balance(value.debtor);
    world.set(BALANCES, value.debtor, { ...balance, arrears: balance.arrears - amount });
    const [from, to] = [available(value.debtor), available(value.creditor)];
    return { type: 'arrears-paid' as const, from, to, amount };
  });
  ledger.postSetOff(entries);
}
