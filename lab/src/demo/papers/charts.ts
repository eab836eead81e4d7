// Charts that the stories of several papers share.
import type { Figure, FigureSeries } from '../../results/figure.js';
import { toUnits } from '../show.js';
import type { Summary } from '../summary.js';
import { type Fields, sumField } from './receipts.js';

type Legend = Pick<FigureSeries, 'name' | 'colour'>;

/** Draws the trades of the first period that has any. `sales` are the sellers' events. */
export function plotTrades(
  title: string,
  sales: readonly Fields[],
  kinds: readonly (Legend & { readonly has: (sale: Fields) => boolean })[],
): Figure {
  const first = sales.filter((sale) => sale.getText('period') === sales[0]?.getText('period'));
  return {
    title,
    unit: 'kWh',
    label: (index) => `${first[index]?.home} to ${first[index]?.getText('counterparty')}`,
    hasNames: true,
    isStacked: true,
    series: kinds.map(({ name, colour, has }) => ({
      name,
      colour,
      kind: 'bars',
      values: first.map((sale) => (has(sale) ? toUnits(sale.getAmount('energyWh'), 3) : undefined)),
    })),
  };
}

/** Draws the sums of some fields of `lines` for each home. */
export function plotByHome(
  { homes, currency, priceDecimals }: Summary,
  chart: {
    readonly title: string;
    readonly unit: 'money' | 'kWh';
    readonly lines: readonly Fields[];
  },
  fields: readonly (Legend & { readonly field: string })[],
): Figure {
  const { title, unit, lines } = chart;
  const decimals = unit === 'kWh' ? 3 : priceDecimals + 3;
  const byHome = homes.map(({ name }) => lines.filter(({ home }) => home === name));
  return {
    title,
    unit: unit === 'kWh' ? unit : currency,
    label: (index) => homes[index]?.name ?? '',
    hasNames: true,
    series: fields.map(({ name, colour, field }) => ({
      name,
      colour,
      kind: 'bars',
      values: byHome.map((own) => toUnits(sumField(own, field), decimals)),
    })),
  };
}
