// Words the findings of an audit in English, for the log, the alerts and `busbar verify`.
import { MONEY_MORE, printMinimal } from '../../../core/src/decimal.js';
import type { Writing } from '../agent/sentences.js';
import { timeText } from '../events.js';
import {
  type Difference,
  type Notice,
  type Omission,
  type Subject,
  SUBJECTS,
} from './difference.js';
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
  order: 'another program or an aggregator placed the order, or the energy was resold',
  unwound: 'the chain parked or unwound the period',
  events: "the node is older than this program, or has dropped the account's history",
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

const LOSSES = {
  redeem: 'was paid out by the trading centre',
  transfer: 'was transferred to another account',
  handling: 'was charged as the handling fee of a contract',
  forfeit: 'was forfeited for a sealed bid',
  unexplained: 'is missing from the balance, and could not be checked: ask your operator',
};

const describeAmount = (amount: bigint, units: Units): string =>
  amount < 0n ? `charged ${formatMoney(-amount, units)}` : `credited ${formatMoney(amount, units)}`;

/** All corrected periods make one sentence, because a late reading can correct a whole day. */
export function describeNotices(notices: readonly Notice[], units: Units): string[] {
  const corrected = notices.filter((one) => one.kind === 'corrected');
  const sum = corrected.reduce((all, { amount }) => all + amount, 0n);
  const [first] = corrected;
  const periods = corrected.length === 1 ? 'the period' : `${corrected.length} periods`;
  const when = first && `${periods} from ${formatStart(first.startMs, units)}`;
  const lines = when ? [`a correction of ${when} ${describeAmount(sum, units)}`] : [];
  for (const notice of notices) {
    if (notice.kind === 'corrected') continue;
    if (notice.kind === 'overruled')
      lines.push(
        `an estimate or a correction bills ${formatEnergy(notice.billedWh)} for the period from ` +
          `${formatStart(notice.startMs, units)}, where this home read ` +
          formatEnergy(notice.ownWh),
      );
    else if (notice.kind === 'gap')
      lines.push(
        `the correction of a long gap in the readings ${describeAmount(notice.amount, units)}`,
      );
    else if (notice.kind === 'expired')
      lines.push(
        'records expired while this home was away, so the bills from ' +
          `${formatStart(notice.sinceMs, units)} to ${formatStart(notice.untilMs, units)} ` +
          `could not be checked: they ${describeAmount(notice.amount, units)}`,
      );
    else if (notice.kind === 'withheld')
      lines.push(
        `no node shows the blocks since ${formatStart(notice.sinceMs, units)}, although they ` +
          'have not expired, so what they booked could not be checked: they ' +
          `${describeAmount(notice.amount, units)}. Ask your operator why`,
      );
    else if (notice.kind === 'reopened')
      lines.push(
        `no node has the blocks since ${formatStart(notice.sinceMs, units)} any more, so what ` +
          `they booked could not be checked: they ${describeAmount(notice.amount, units)}`,
      );
    else lines.push(`${formatMoney(-notice.amount, units)} ${LOSSES[notice.kind]}`);
  }
  return lines;
}
