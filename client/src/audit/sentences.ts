// Words the findings of an audit in English, for the log, the alerts and `busbar verify`.
import { MONEY_MORE, printMinimal } from '../../../core/src/decimal.js';
import type { Writing } from '../agent/sentences.js';
import { timeText } from '../events.js';
import { type Difference, type Omission, type Subject, SUBJECTS } from './difference.js';
import type { ValueFormats } from '../notices/wording.js';

export interface Units extends Writing {
  /** Converts chain ms to UTC ms. */
  readonly wallAt: (chainMs: number) => number;
}

const NAMES: Readonly<Record<Subject, string>> = {
  importWh: 'the energy drawn',
  exportWh: 'the energy fed in',
  tradedWh: 'the energy traded',
  shortfallWh: 'the shortfall',
  price: 'a price',
  gridCharge: "the grid's charge",
  gridCredit: "the grid's payment",
  energyMoney: 'the money for trades',
  fees: 'the fee',
  penalty: 'the penalty',
  reward: 'the reward or fine',
  forfeited: 'the forfeited bond',
  totalImportWh: 'the running total of energy drawn',
  totalExportWh: 'the running total of energy fed in',
  totals: 'the running total of the bills',
  balance: 'the balance',
  locked: 'the locked money',
  arrears: 'the sum of the arrears',
  owed: 'what others owe, less the arrears,',
  transferred: 'the money transferred to other accounts',
  paidForEnergy: 'the money paid for energy',
  corrected: 'the money taken by corrections',
  arrearsPaid: 'the money taken for arrears',
  debited: 'the money taken under the name of a credit',
  pooledWh: "this home's energy in the tally",
  sharedWh: "this home's share of the pool",
  bidWh: "this home's bid in the tally",
  poolWh: 'the sum of the pool',
  clearedWh: "the energy of an order's trades",
  clearedMoney: "the money of an order's trades",
  verifiers: 'the number of verifiers that the draw did not select',
  malformed: 'the number of invalid items in the tally',
  terms: 'the number of contracts with forbidden terms',
  checkpoint: 'the number of checkpoints that are not in this history',
  shortNotice: 'the number of changes of terms without the least notice',
};

export const OMISSIONS: Readonly<Record<Omission, string>> = {
  meter: 'the energy is an estimate, or this home did not sign both readings, as after a start',
  order: 'no node has shown who signed the order, or the energy was resold',
  unwound: 'the chain parked or unwound the period',
  events: "the node has dropped the account's history",
  earlier: 'money moved for a period from before the checks began, or whose record has expired',
  share:
    'the node says that a suspension, lack of money, required green energy or the feeder changed ' +
    'the share, or the period has no tally with items',
};

export const formatMoney = (amount: bigint, { currency, priceDecimals }: Writing): string =>
  `${printMinimal(amount, priceDecimals + MONEY_MORE)} ${currency}`;

const formatEnergy = (wh: bigint): string => `${printMinimal(wh, 3)} kWh`;

const formatStart = (startMs: bigint, { wallAt }: Units): string =>
  timeText(wallAt(Number(startMs)));

export const createFormats = (units: Units): ValueFormats => ({
  money: (amount) => formatMoney(BigInt(amount), units),
  price: (price) => `${printMinimal(BigInt(price), units.priceDecimals)} ${units.currency}/kWh`,
  energy: (wh) => formatEnergy(BigInt(wh)),
  time: (ms) => formatStart(BigInt(ms), units),
  text: (text) => text,
});

export function describeDifference(difference: Difference, units: Units): string {
  const { subject, expected, found, isLimit, startMs } = difference;
  const format = {
    energy: formatEnergy,
    count: String,
    money: (amount: bigint): string => formatMoney(amount, units),
    price: (price: bigint): string =>
      `${printMinimal(price, units.priceDecimals)} ${units.currency}/kWh`,
  }[SUBJECTS[subject]];
  const when = startMs === undefined ? '' : ` for the period from ${formatStart(startMs, units)}`;
  if (SUBJECTS[subject] === 'count') return `${NAMES[subject]}${when} is ${found}`;
  const gap = format(found > expected ? found - expected : expected - found);
  const relation = isLimit ? 'against a limit of' : 'instead of';
  const figures = `${format(found)} ${relation} ${format(expected)}`;
  return `${NAMES[subject]}${when} is ${figures}, a difference of ${gap}`;
}
