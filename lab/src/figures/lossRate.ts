// Papers/000 figure 3: what a prosumer loses where its meter is off what it traded, by the
// settlement of the call market (market-call 15 to 20).
import { parseDecimal, printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { settleDocument } from '../../../market/src/file/settle.js';
import type { PaperAccount, SettleReport } from '../../../market/src/file/settlePrint.js';
import { shipped } from '../../../operator/src/installation.js';
import { tableOf } from '../results/result.js';
import { figure, number, steps, text } from './figure.js';
import { objectIn, withParams } from './paperFile.js';

interface Printed {
  readonly user: string;
  readonly deviation_kwh: string;
  readonly loss_rate_pct: string;
}

/** Table 4 has the ends of it. */
const PRINTED_PERCENT = 5;
const STEPS_A_SIDE = 30;
const MAX_USERS = 20;

export const lossRate = figure(
  {
    id: '000-3',
    title: 'economic loss rate against deviation',
    parameters: {
      file: text('a period for `market settle`; default: that of the paper'),
      users: text('accounts whose meter readings deviate, one at a time', 'CPS,A'),
      range: number('largest deviation, percent of what was traded', 30, { min: 1, max: 100 }),
      rewardFactor: text('b of formula 7'),
      greenFactor: text('G of formula 7'),
      retail: text('what the grid charges per kWh'),
      feedIn: text('what the grid pays per kWh'),
    },
  },
  ({ file, users: listed = '', range, ...params }) => {
    const document = withParams(file ?? shipped('examples/call/table3.json'), params);
    const users = [...new Set(listed.split(',').map((user) => user.trim()))];
    if (users.length > MAX_USERS)
      throw new ProtocolError('USAGE', `--set users: at most ${MAX_USERS}`);
    const rows = users.flatMap((user) =>
      steps(-range, range, range / STEPS_A_SIDE).map((percent) => offBy(document, user, percent)),
    );
    const printed = file === undefined ? printedRows(document) : [];
    const points = (of: readonly Row[], user: string) =>
      of.filter(({ id }) => id === user).map((row) => [row.percent, Number(row.lossRate)] as const);
    const marks = printed.map(({ percent, paper }) => [percent, paper] as const);
    return {
      notes: [
        'The loss rate is the cost of balancing with the grid, minus the reward, divided by ' +
          'the traded amount.',
        ...(printed.length > 0 ? [MISPRINT] : []),
      ],
      tables: [
        tableOf({ name: 'printed', title: 'Comparison with table 4 of the paper' }, printed, [
          ...COLUMNS,
          { name: 'printedPercent', title: 'printed %', decimals: 3, of: ({ paper }) => paper },
        ]),
        tableOf({ name: 'loss-rate', title: 'Every deviation', isLong: true }, rows, COLUMNS),
      ],
      charts: [
        {
          ...{ name: 'loss-rate', title: 'Economic loss rate of prosumers' },
          ...{ x: { title: 'deviation, % of what was traded' }, y: { title: 'loss rate %' } },
          series: [
            ...users.map((name) => ({ name, kind: 'line' as const, points: points(rows, name) })),
            ...(marks.length > 0
              ? [{ name: 'printed', kind: 'points' as const, points: marks }]
              : []),
          ],
        },
      ],
    };
  },
);

const MISPRINT =
  'Printed values are for the parameters of the paper. The paper computes CPS with 138 kWh, ' +
  "although that user's trades add up to 154; with 138, Busbar's settlement gives the paper's " +
  'figures (docs/reference/misprints.md).';

type Row = PaperAccount & { readonly percent: number };

const column = (name: string, title: string, of: (row: Row) => string | number) => ({
  ...{ name, title, decimals: 3 },
  of: (row: Row) => Number(of(row)),
});
const COLUMNS = [
  { name: 'user', title: 'user', of: ({ id }: Row) => id },
  { ...column('deviationPercent', 'deviation %', ({ percent }) => percent), decimals: 0 },
  column('deviationKwh', 'kWh', ({ deviation }) => deviation),
  column('balanceLoss', 'balancing loss', ({ balanceLoss }) => balanceLoss),
  column('reward', 'reward', ({ reward }) => reward),
  column('lossRatePercent', 'loss rate %', ({ lossRate: rate }) => rate),
];

function printedRows(document: object) {
  const { table4_printed: rows } = objectIn(shipped('test/vectors/call/call.json'));
  return (rows as readonly Printed[]).map(({ user, deviation_kwh: kWh, loss_rate_pct: rate }) => ({
    ...offBy(document, user, Math.sign(Number(kWh)) * PRINTED_PERCENT),
    paper: Number(rate),
  }));
}

function settled(document: object, user: string): PaperAccount {
  const { accounts } = settleDocument(document, 'paper') as SettleReport;
  const account = accounts.find(({ id }) => id === user);
  if (account?.lossRate !== undefined) return account as PaperAccount;
  const why = 'expected an account of the file, in a market with payment "contract"';
  throw new ProtocolError('USAGE', `--set users: ${user}: ${why}`);
}

function offBy(document: object, user: string, percent: number): Row {
  const tradedWh = parseDecimal(settled(document, user).traded, { field: 'traded', decimals: 3 });
  const metered = printMinimal(BigInt(Math.round(Number(tradedWh) * (1 + percent / 100))), 3);
  const { accounts: given } = document as { readonly accounts: readonly { id: string }[] };
  const accounts = given.map((one) => (one.id === user ? { ...one, metered } : one));
  return { ...settled({ ...document, accounts }, user), percent };
}
