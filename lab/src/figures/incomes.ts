// Papers/001 figure 4: what each user gets or pays with the auction, and with the grid alone.
import { clearDocument } from '../../../market/src/file/clear.js';
import { shipped } from '../../../operator/src/installation.js';
import { tableOf } from '../results/result.js';
import { figure, text } from './figure.js';
import { objectIn, withParams } from './paperFile.js';

interface Vectors {
  readonly claims_printed: Readonly<Record<string, string>>;
}

const OUTSIDE =
  'the market accepts only prices from feedIn to retail. To use other orders, set file.';

export const incomes = figure(
  {
    id: '001-4',
    title: 'income and expense with the auction and with the grid alone',
    parameters: {
      file: text('orders for `market clear`; default: table 1 of the paper'),
      beta: text("size of an agent's price step towards the other side"),
      maxSteps: text('how many times an agent adjusts its quote'),
      retail: text('what the grid charges per kWh'),
      feedIn: text('what the grid pays per kWh'),
    },
  },
  ({ file, maxSteps, ...params }) => {
    const document = withParams(file ?? shipped('examples/two-round/table1.json'), {
      ...{ ...params, maxSteps: maxSteps === undefined ? undefined : Number(maxSteps) },
    });
    const { accounts, summary, rejected } = clearDocument(document);
    const { input } = objectIn(shipped('test/vectors/two-round/two-round.json'));
    const claim = (name: string): number | null =>
      file === undefined ? Number((input as Vectors).claims_printed[name]) : null;
    const sides = [
      ['buyers pay', summary.buyersPay, summary.gridOnlyBuyersPay, 'buyers_total_spend'],
      ['sellers get', summary.sellersGet, summary.gridOnlySellersGet, 'sellers_total_income'],
    ].map(([side = '', total, gridOnly, name]) => ({
      ...{ side, total: Number(total), gridOnly: Number(gridOnly) },
      printed: claim(`${name}_change_pct`),
    }));
    const users = accounts.map(({ id, side, total, gridOnly }) => ({
      ...{ side: side === undefined ? id : `${id} ${side}` },
      ...{ total: Number(total), gridOnly: Number(gridOnly) },
    }));
    const bars = (name: string, of: 'total' | 'gridOnly') => ({
      ...{ name, kind: 'bars' as const },
      points: users.map((user) => [user.side, user[of]] as const),
    });
    return {
      notes: [
        'The paper gives only the two changes, for its own parameters.',
        ...(rejected.length === 0
          ? []
          : [`${rejected.length} orders are left out (${rejected[0]?.code}): ${OUTSIDE}`]),
      ],
      tables: [
        tableOf({ name: 'printed', title: 'Totals' }, sides, [
          ...columnsOf('side'),
          { name: 'printedPercent', title: 'printed %', of: ({ printed }) => printed },
        ]),
        tableOf({ name: 'incomes', title: 'Each user' }, users, columnsOf('user')),
      ],
      charts: [
        {
          ...{ name: 'incomes', title: 'What sellers get and buyers pay' },
          ...{ x: { title: '' }, y: { title: 'money' } },
          series: [bars('with the auction', 'total'), bars('with the grid alone', 'gridOnly')],
        },
      ],
    };
  },
);

interface Row {
  readonly side: string;
  readonly total: number;
  readonly gridOnly: number;
}

const columnsOf = (first: string) => [
  { name: first, title: first, of: ({ side }: Row) => side },
  { name: 'total', title: 'with the auction', decimals: 2, of: ({ total }: Row) => total },
  { name: 'gridOnly', title: 'grid alone', decimals: 2, of: ({ gridOnly }: Row) => gridOnly },
  {
    ...{ name: 'changePercent', title: 'change %', decimals: 1 },
    of: ({ total, gridOnly }: Row) => (gridOnly === 0 ? null : 100 * (total / gridOnly - 1)),
  },
];
