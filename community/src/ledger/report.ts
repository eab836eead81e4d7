// Sums of the ledger over a span of days, for reports.
import { sumOf } from '../../../core/src/amount.js';
import type { VatCategory } from '../../../bills/src/document/model.js';
import type { Register } from '../register/database.js';
import {
  type Account,
  CATEGORIES,
  type Category,
  findAccountHolder,
  splitAccount,
} from './accounts.js';
import { type Basis, selectCountedBy, selectCountedDay } from './countedDay.js';
import { selectUndeductedVat, selectVatTransfers } from './inputVat.js';

export interface VatSum {
  /** `charges` has the VAT that the community owes, and `credits` its input VAT. */
  readonly side: 'charges' | 'credits';
  readonly category: VatCategory;
  readonly ratePpm: bigint;
  readonly netCents: bigint;
  readonly vatCents: bigint;
}

/** Net amounts. Income and expenses are both positive; `otherCents` is positive for income. */
export interface LedgerSummary {
  readonly salesCents: bigint;
  readonly feesCents: bigint;
  /** With `undeductedVatCents`. */
  readonly purchasesCents: bigint;
  /** The VAT on purchases of days for which the community deducts none. */
  readonly undeductedVatCents: bigint;
  readonly writeOffCents: bigint;
  readonly bankChargesCents: bigint;
  readonly otherCents: bigint;
  /** The parts of `otherCents` that are not 0. */
  readonly categories: readonly { readonly category: Category | 'other'; readonly cents: bigint }[];
  readonly vat: readonly VatSum[];
}

export interface ReportSpan {
  readonly firstDay: number;
  readonly lastDay: number;
  readonly by: Basis;
}

export const formatTax = (category: VatCategory, ratePpm: bigint): string =>
  `${category} ${ratePpm}`;

export function parseTax(tax: string): Pick<VatSum, 'category' | 'ratePpm'> {
  const [category, rate = '0'] = tax.split(' ');
  return { category: category as VatCategory, ratePpm: BigInt(rate) };
}

interface Sum {
  readonly account: Account;
  readonly tax: string | undefined;
  readonly cents: number;
}

export const isVatAccount = (account: Account): boolean => /^(vat|inputVat):/.test(account);

function listVatSums(sums: readonly Sum[]): VatSum[] {
  const byKey = new Map<string, VatSum>();
  for (const { account, tax, cents } of sums) {
    if (tax === undefined) continue;
    const isBought = account === 'purchases' || splitAccount(account).kind === 'inputVat';
    const side = isBought ? 'credits' : 'charges';
    const key = `${side} ${tax}`;
    const sum = byKey.get(key) ?? { side, ...parseTax(tax), netCents: 0n, vatCents: 0n };
    const field = isVatAccount(account) ? 'vatCents' : 'netCents';
    byKey.set(key, { ...sum, [field]: sum[field] + BigInt(isBought ? cents : -cents) });
  }
  return [...byKey.keys()].sort().flatMap((key) => byKey.get(key) ?? []);
}

export function summariseLedger(register: Register, span: ReportSpan): LedgerSummary {
  const isInSpan = `${selectCountedDay(span.by)} BETWEEN ? AND ?`;
  const sums = register.all<Sum>(
    `SELECT account, tax, sum(cents) AS cents
     FROM ledger_lines INDEXED BY ledger_lines_of_result CROSS JOIN ledger_entries ON entry = id
     WHERE item IS NULL AND account != 'unassigned' AND account NOT GLOB 'bank:*'
       AND ${isInSpan} AND kind != 'carryForward'
     GROUP BY account, tax`,
    ...[span.firstDay, span.lastDay],
  );
  const add = (account: Account): bigint =>
    sumOf(sums.filter((sum) => sum.account === account).map(({ cents }) => BigInt(cents)));
  const undeducted = register.get<{ cents?: number }>(
    `SELECT sum(cents) AS cents FROM (${selectUndeductedVat(register)} AND ${isInSpan})`,
    ...[span.firstDay, span.lastDay],
  );
  const undeductedVatCents = BigInt(undeducted?.cents ?? 0);
  const categories = [...CATEGORIES, 'other' as const]
    .map((category) => ({ category, cents: -add(category) }))
    .filter(({ cents }) => cents !== 0n);
  return {
    salesCents: -add('sales'),
    feesCents: -add('fees'),
    purchasesCents: add('purchases') + undeductedVatCents,
    undeductedVatCents,
    writeOffCents: add('writeOffs'),
    bankChargesCents: add('bankCharges'),
    otherCents: sumOf(categories.map(({ cents }) => cents)),
    categories,
    vat: listVatSums(sums),
  };
}

export interface Balance {
  /** The members' accounts are summed: those who owe, and those who are owed. */
  readonly account: Account | 'receivable' | 'payable';
  /** A debit is positive. All balances sum to 0. */
  readonly cents: bigint;
}

/** At the end of `lastDay`, without accounts that stand at 0. */
export function listBalances(
  register: Register,
  lastDay: number,
  by: Basis = 'booking',
): Balance[] {
  const rows = register.all<Sum>(
    `SELECT account, sum(cents) AS cents FROM (
       SELECT account, sum(cents) AS cents FROM ledger_lines
       WHERE ${selectCountedBy(by, '?1')} GROUP BY account
       UNION ALL SELECT account, cents FROM (${selectVatTransfers(register)})
         CROSS JOIN ledger_entries ON id = entry WHERE ${selectCountedDay(by)} <= ?1
     ) GROUP BY account HAVING sum(cents) != 0`,
    lastDay,
  );
  const sums = new Map<Balance['account'], bigint>();
  for (const { account, cents } of rows) {
    const ofMember = cents > 0 ? 'receivable' : 'payable';
    const key = findAccountHolder(account) === undefined ? account : ofMember;
    sums.set(key, (sums.get(key) ?? 0n) + BigInt(cents));
  }
  return [...sums].map(([account, cents]) => ({ account, cents }));
}
