// Reads the figures of an account that the home's books have to agree with.
import { sumOf } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, parseAccount } from '../../../core/src/ids.js';
import { MAX_LISTED_CLAIMS } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { isGreenSource } from '../../../core/src/sources.js';
import { type Amounts, netOf } from '../../../core/src/totals.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { ACCOUNTS, ARREARS, BALANCES } from '../../../state/src/schema.js';
import { SOURCES } from '../../../state/src/sources/tables.js';
import { TOTALS } from '../../../state/src/totals/tables.js';

export interface Figures {
  /** Available and locked money. */
  readonly cash: bigint;
  readonly locked: bigint;
  /** What others owe to the household, and what it owes. */
  readonly claims: bigint;
  readonly arrears: bigint;
  /** The running totals of all markets. Income is positive. */
  readonly totals: bigint;
  readonly totalImportWh: bigint;
  readonly totalExportWh: bigint;
}

export const computeWorth = ({ cash, claims, arrears }: Figures): bigint => cash + claims - arrears;

export interface FiguresQuery {
  readonly account: AccountId;
  /** The debts that others owe to the account, as a node lists them. */
  readonly claims: readonly { readonly debtor: string; readonly number: bigint }[];
  /** The sum of those that it has not listed. It counts only after a full list of true ones. */
  readonly moreOwed?: bigint | undefined;
}

/** The operator vouches for the source. Rewards and fines of green energy have a factor. */
export function readIsGreen({ read, chain }: Leaves, account: AccountId): boolean {
  const history = supports(chain.version, 'source') ? read(SOURCES, account) : undefined;
  if (history === undefined) return read(ACCOUNTS, account)?.green === true;
  return isGreenSource(history.changes.at(-1)?.value ?? history.before);
}

export function readFigures({ read, chain }: Leaves, query: FiguresQuery): Figures {
  const { account, claims, moreOwed = 0n } = query;
  const { available = 0n, locked = 0n, arrears = 0n } = read(BALANCES, account) ?? {};
  const owed = claims.map(({ debtor, number }) => {
    const debt = read(ARREARS, { debtor: parseAccount(debtor), number });
    return debt !== undefined && equalBytes(debt.creditor, account) ? debt.amount : 0n;
  });
  const isFull = owed.filter((amount) => amount > 0n).length >= MAX_LISTED_CLAIMS;
  const records = supports(chain.version, 'keepsTotals')
    ? chain.markets.flatMap(({ id }) => read(TOTALS, { market: id, account }) ?? [])
    : [];
  const sum = (pick: (amounts: Amounts) => bigint): bigint =>
    sumOf(records.map(({ added, back }) => pick(added) - pick(back)));
  return {
    cash: available + locked,
    locked,
    claims: sumOf(owed) + (isFull ? moreOwed : 0n),
    arrears,
    totals: sum(netOf),
    totalImportWh: sum((one) => one.importWh),
    totalExportWh: sum((one) => one.exportWh),
  };
}
