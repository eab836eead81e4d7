// Papers/004 figures 1, A3 and A5: the reward for verifying and the penalty price, by the integer
// formulas that settle defaults (market-bilateral 3).
import { PPM } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  penaltyRatio,
  priceRulesHold,
  rewardCredit,
  TRILLION,
} from '../../../market/src/settle/penalty.js';
import { type Axis, type Result, tableOf } from '../results/result.js';
import { figure, number, numbers, steps } from './figure.js';

const FACTOR = { min: 0, max: 99 };
const CREDIT = { min: 0, max: 100, isWhole: true };
const COUNT = { min: 0, max: 1000, isWhole: true };
const price = number('contract price per kWh', 1, { min: 0, max: 1000 });
const k1 = number('maximum reward credit for verifying', 5, FACTOR);
const k2 = number('weight of the reward credit', 5, FACTOR);
const g = number('constant g, added to the reward credit of every user', 3, FACTOR);

const ppm = (value: number): bigint => BigInt(Math.round(value * Number(PPM)));
const plain = (ratio: bigint): number => Number(ratio) / Number(TRILLION);

type Default = Readonly<Record<'credit' | 'n' | 'price' | 'k1' | 'k2' | 'g', number>>;

/** Throws USAGE for factors that no chain takes. */
function penaltyPrice(of: Default): number {
  const rules = { k1Ppm: ppm(of.k1), k2Ppm: ppm(of.k2), gPpm: ppm(of.g) };
  if (priceRulesHold(rules)) return of.price * plain(penaltyRatio(of.credit, of.n, rules));
  const given = `k2 = ${of.k2}, k1 = ${of.k1}, g = ${of.g}`;
  throw new ProtocolError(
    'USAGE',
    `${given}: k2 x (k1 + g) must be at most 99; set smaller values`,
  );
}

interface Curves {
  readonly name: string;
  readonly title: string;
  readonly x: Axis & { readonly name: string; readonly values: readonly number[] };
  readonly y: Axis;
  /** A curve for each value. */
  readonly by: { readonly name: string; readonly values: readonly number[] };
  readonly of: (x: number, by: number) => number;
}

/** Tables of more rows are in their files alone. */
const MAX_SHOWN = 25;

function curves(note: string, all: readonly Curves[]): Omit<Result, 'title'> {
  return {
    notes: [note],
    tables: all.map(({ name, title, x, by, of }) =>
      tableOf({ name, title, isLong: x.values.length > MAX_SHOWN }, x.values, [
        { name: x.name, title: x.name, of: (value) => value },
        ...by.values.map((one) => ({
          ...{ name: `${by.name}=${one}`, title: `${by.name} = ${one}`, decimals: 4 },
          of: (value: number) => of(value, one),
        })),
      ]),
    ),
    charts: all.map(({ name, title, x, y, by, of }) => ({
      ...{ name, title, x, y },
      series: by.values.map((one) => ({
        ...{ name: `${by.name} = ${one}`, kind: 'marked' as const },
        points: x.values.map((value) => [value, of(value, one)] as const),
      })),
    })),
  };
}

const PRICE = { title: 'penalty price per kWh' };

export const penaltyByFactors = figure(
  {
    id: '004-1',
    title: 'penalty price against the recovery factor k2 and the constant g',
    parameters: {
      credit: numbers('performance credits, one curve each', '92,98', CREDIT),
      n: number('verifications in a row', 10, COUNT),
      upTo: number('largest k2 and g', 10, { min: 2, max: 99, isWhole: true }),
      ...{ k1, k2, g, price },
    },
  },
  (values) =>
    curves(
      'The paper prints no values: it says that the price falls as k2 or g rises.',
      (['k2', 'g'] as const).map((name) => ({
        ...{ name, title: `Penalty price against ${name}`, y: PRICE },
        x: { name, title: name, values: steps(1, values.upTo), isWhole: true },
        by: { name: 'credit', values: values.credit },
        of: (value, credit) => penaltyPrice({ ...values, credit, [name]: value }),
      })),
    ),
);

export const verificationReward = figure(
  {
    id: '004-A3',
    title: 'reward credit against verifications in a row',
    parameters: {
      k1: numbers('values of k1, one curve each', '1,3,5,7', FACTOR),
      upTo: number('largest number of verifications', 20, { ...COUNT, min: 1 }),
    },
  },
  (values) =>
    curves(
      'The paper prints no values: it says that the reward rises and converges to k1, as it ' +
        'does here. A user who has never verified gets no reward, although formula 6 would give ' +
        'a quarter of k1.',
      [
        {
          ...{
            name: 'reward',
            title: 'Reward credit for verifying',
            y: { title: 'reward credit' },
          },
          x: {
            name: 'n',
            title: 'verifications in a row',
            values: steps(0, values.upTo),
            isWhole: true,
          },
          by: { name: 'k1', values: values.k1 },
          of: (n, most) => plain(rewardCredit(n, ppm(most))),
        },
      ],
    ),
);

export const penaltyByCredit = figure(
  {
    id: '004-A5',
    title: 'penalty price against performance credit and verifications',
    parameters: {
      n: numbers('numbers of verifications in a row, one curve each', '0,1,5,10', COUNT),
      from: number('lowest credit', 80, { ...CREDIT, max: 99 }),
      ...{ k1, k2, g, price },
    },
  },
  (values) =>
    curves(
      'The paper prints no values: it says that the price falls with both, ' +
        'and that performance credit counts for more.',
      [
        {
          ...{ name: 'penalty', title: 'Penalty price against performance credit', y: PRICE },
          x: { name: 'credit', title: 'credit', values: steps(values.from, 100), isWhole: true },
          by: { name: 'n', values: values.n },
          of: (credit, n) => penaltyPrice({ ...values, credit, n }),
        },
      ],
    ),
);
