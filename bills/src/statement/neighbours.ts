// The part of a statement that names neighbours. Who they were nothing proves but every single
// trade; what is proved is their sum. The last row has what none of them has, and makes it whole.
import { divHalfAway } from '../../../core/src/amount.js';
import { parseDecimal, printFixed } from '../../../core/src/decimal.js';
import { accountIn } from '../../../core/src/ids.js';
import type { SharedAmounts } from '../../../core/src/shared.js';
import { decimalsOf, FIGURES, type FigureName, type Sum } from './figures.js';
import type { Fault, Neighbour, Told } from './form.js';

/** Sums with one neighbour, as `account_neighbours` has them. */
export interface Dealt {
  readonly account: string;
  readonly soldWh: bigint;
  readonly soldFor: bigint;
  readonly soldMoney: bigint;
  readonly boughtWh: bigint;
  readonly boughtFor: bigint;
  readonly boughtMoney: bigint;
  /** The part of these sums that went through residual sharing. */
  readonly shared: Omit<SharedAmounts, 'fees'>;
}

const COLUMNS = ['boughtKwh', 'boughtMoney', 'soldKwh', 'soldMoney'] as const;
type Column = (typeof COLUMNS)[number];
type Amounts = Readonly<Record<Column, bigint>>;

/** Of what was agreed, the part that was paid: so much was delivered. */
const delivered = (energyWh: bigint, paid: bigint, worth: bigint): bigint =>
  worth === 0n ? 0n : divHalfAway(energyWh * paid, worth);

/** Shared energy is always delivered in full, and has another price than the contracts. */
function sumDelivered(dealt: Dealt, side: 'bought' | 'sold'): bigint {
  const [sharedWh, sharedMoney] = [dealt.shared[`${side}Wh`], dealt.shared[`${side}Money`]];
  const [paid, worth] = [dealt[`${side}Money`] - sharedMoney, dealt[`${side}For`] - sharedMoney];
  return sharedWh + delivered(dealt[`${side}Wh`] - sharedWh, paid, worth);
}

const amountsOf = (dealt: Dealt): Amounts => ({
  boughtKwh: sumDelivered(dealt, 'bought'),
  boughtMoney: dealt.boughtMoney,
  soldKwh: sumDelivered(dealt, 'sold'),
  soldMoney: dealt.soldMoney,
});

const columns = <T>(of: (column: Column) => T): Readonly<Record<Column, T>> =>
  Object.fromEntries(COLUMNS.map((column) => [column, of(column)])) as Record<Column, T>;

const isNothing = (amounts: Amounts): boolean => COLUMNS.every((column) => amounts[column] === 0n);

export interface NamedNeighbours {
  readonly dealt: readonly Dealt[];
  /** Names that they chose, by account. */
  readonly names: ReadonlyMap<string, string>;
  readonly moneyDecimals: number;
}

/** Those with whom most money moved first. */
export function neighbourRows(
  sum: Sum,
  { dealt, names, moneyDecimals }: NamedNeighbours,
): readonly Neighbour[] {
  const weight = ({ boughtMoney, soldMoney }: Amounts): bigint => boughtMoney + soldMoney;
  const all = dealt
    .map((one) => ({ account: one.account, amounts: amountsOf(one) }))
    .filter(({ amounts }) => !isNothing(amounts))
    .sort((a, b) => (weight(b.amounts) > weight(a.amounts) ? 1 : -1));
  const rest = columns(
    (column) => FIGURES[column].of(sum) - all.reduce((so, one) => so + one.amounts[column], 0n),
  );
  const rows = isNothing(rest) ? all : [...all, { account: '', amounts: rest }];
  return rows.map(({ account, amounts }) => ({
    ...{ account, name: names.get(account) ?? '' },
    ...columns((column) => printFixed(amounts[column], decimalsOf(column, moneyDecimals))),
  }));
}

/** Where the rows, with those of ties, do not add up to what is proved. */
export function neighbourFaults({ neighbours, ties = [], sum, community }: Told): readonly Fault[] {
  if (neighbours.length === 0) return [];
  const mistyped = neighbours.flatMap(({ account }, place): readonly Fault[] =>
    account === '' || accountIn(account) !== undefined
      ? []
      : [{ field: `neighbours.${place}.account`, says: account, proved: 'no account id' }],
  );
  const sums = COLUMNS.flatMap((column: FigureName & Column): readonly Fault[] => {
    const field = `neighbours.${column}`;
    const decimals = decimalsOf(column, Number(community.moneyDecimals));
    const says = [...neighbours, ...ties].reduce(
      (so, row) => so + parseDecimal(row[column], { field, decimals, signed: true }),
      0n,
    );
    const text = printFixed(says, decimals);
    return text === sum[column] ? [] : [{ field, says: text, proved: sum[column] }];
  });
  return [...mistyped, ...sums];
}
