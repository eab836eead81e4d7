// What the community owns and owes at both ends of a span. The change of the sum is the span's
// result (docs/operators/reports.md).
import { sumOf } from '../../../core/src/amount.js';
import { formatDay } from '../../../market/src/sharing/dates.js';
import { type AccountKind, type ResultAccount, splitAccount } from '../ledger/accounts.js';
import { listLedgerEntries } from '../ledger/entries.js';
import { type Balance, listBalances, type ReportSpan } from '../ledger/report.js';
import type { Register } from '../register/database.js';

const POSITIONS = [
  ...(['bank', 'transit', 'cash', 'receivable'] as const),
  ...(['payable', 'points', 'vat', 'unassigned'] as const),
];
type Position = (typeof POSITIONS)[number];
type AssetKind = Exclude<AccountKind, ResultAccount | 'opening' | 'member'>;

/** A new account does not compile until it is either part of the result or listed here. */
const POSITION_OF_ACCOUNT: Readonly<Record<AssetKind | 'receivable' | 'payable', Position>> = {
  bank: 'bank',
  transit: 'transit',
  cash: 'cash',
  receivable: 'receivable',
  payable: 'payable',
  points: 'points',
  pointsDue: 'points',
  vat: 'vat',
  inputVat: 'vat',
  vatSettled: 'vat',
  unassigned: 'unassigned',
};

export interface AssetRow {
  readonly position: Position;
  /** What the community owes is negative. */
  readonly openingCents: bigint;
  readonly closingCents: bigint;
}

export interface Assets {
  /** The day before the span. The opening amounts are those of its end. */
  readonly openingDate: string;
  readonly rows: readonly AssetRow[];
  /** The sum of the rows. With `broughtInCents` and the result, it gives `closingCents`. */
  readonly openingCents: bigint;
  /** Opening balances that are dated in the span, such as that of the first bank statement. */
  readonly broughtInCents: bigint;
  readonly closingCents: bigint;
}

function sumPosition(balances: readonly Balance[], position: Position): bigint {
  const own = balances.filter(
    ({ account }) =>
      POSITION_OF_ACCOUNT[splitAccount(account as never).kind as AssetKind] === position,
  );
  return sumOf(own.map(({ cents }) => cents));
}

const findOpenings = (balances: readonly Balance[]): bigint =>
  balances.find(({ account }) => account === 'opening')?.cents ?? 0n;

/** The result of the years that retention has replaced, if they end in the span. */
function sumExpiredResult(register: Register, { firstDay, lastDay }: ReportSpan): bigint {
  const where = "source = 'retention' AND day - 1 BETWEEN ? AND ?";
  const lines = listLedgerEntries(register, where, firstDay, lastDay).flatMap((one) => one.lines);
  const kinds = ['member', 'opening', ...Object.keys(POSITION_OF_ACCOUNT)];
  const own = lines.filter(({ account }) => !kinds.includes(splitAccount(account).kind));
  return -sumOf(own.map(({ cents }) => cents));
}

export function readAssets(register: Register, span: ReportSpan): Assets {
  const { firstDay, lastDay, by } = span;
  const [before, after] = [
    listBalances(register, firstDay - 1, by),
    listBalances(register, lastDay, by),
  ];
  const rows = POSITIONS.map((position) => ({
    position,
    openingCents: sumPosition(before, position),
    closingCents: sumPosition(after, position),
  })).filter((row) => row.position === 'bank' || row.openingCents || row.closingCents);
  return {
    openingDate: formatDay(firstDay - 1),
    rows,
    openingCents: sumOf(rows.map((row) => row.openingCents)),
    broughtInCents: findOpenings(before) - findOpenings(after) + sumExpiredResult(register, span),
    closingCents: sumOf(rows.map((row) => row.closingCents)),
  };
}
