// Predicts how many journal lines it takes to pay arrears in rounds, as versions before 6 do
// (settlement 3.2a). It follows the same payments in memory and writes nothing.
import { least } from '../../../core/src/amount.js';
import { compareBytes, keyText } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { ARREARS, arrearGroup } from '../schema.js';
import type { Ledger } from './ledger.js';

/** A payment has a line for the debtor and one for the creditor. */
const LINES_PER_PAYMENT = 2;

interface Payer {
  readonly account: AccountId;
  cash: bigint;
  /** Oldest last. */
  readonly debts: { readonly creditor: AccountId; rest: bigint }[];
}

/** Counts the lines, and stops counting soon after they pass `maxLines`. */
export function countRoundLines(
  ledger: Ledger,
  gainers: readonly AccountId[],
  maxLines: number,
): number {
  const payers = new Map<string, Payer>();
  const findPayer = (account: AccountId): Payer => {
    const payer = payers.get(keyText(account)) ?? readPayer(ledger, account);
    payers.set(keyText(account), payer);
    return payer;
  };
  let lines = 0;
  let round = gainers.map(findPayer);
  while (round.length > 0 && lines <= maxLines) {
    const creditors = new Set<Payer>();
    for (const payer of round) {
      for (let debt = payer.debts.at(-1); debt && payer.cash > 0n; debt = payer.debts.at(-1)) {
        const paid = least(debt.rest, payer.cash);
        const creditor = findPayer(debt.creditor);
        payer.cash -= paid;
        creditor.cash += paid;
        debt.rest -= paid;
        if (debt.rest === 0n) payer.debts.pop();
        creditors.add(creditor);
        lines += LINES_PER_PAYMENT;
      }
    }
    round = [...creditors].sort((a, b) => compareBytes(a.account, b.account));
  }
  return lines;
}

function readPayer(ledger: Ledger, account: AccountId): Payer {
  const owes = ledger.balance(account).arrears > 0n;
  const entries = owes ? ledger.world.entries(ARREARS, arrearGroup(account)) : [];
  const debts = entries.map(({ value }) => ({ creditor: value.creditor, rest: value.amount }));
  return { account, cash: ledger.spendable(account), debts: debts.reverse() };
}
