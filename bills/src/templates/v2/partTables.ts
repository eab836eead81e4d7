// The chart and two tables of a statement with shared energy, in template 2: the breakdown of the
// amount, and the rows. Both show "by contract", "shared" and "grid".
import { NO_EXCESS } from '../../../../core/src/excess.js';
import { NOTHING_SHARED } from '../../../../core/src/shared.js';
import { renderChart, type View as FirstView } from '../v1/statement.js';
import { rowWritten } from '../../statement/dates.js';
import { escaped, figure, filled } from '../../statement/markup.js';
import { priceOf, rounded, written } from '../../statement/numbers.js';
import {
  computeResoldKwh,
  findSharedRow,
  limitToMeter,
  negate,
  printShared,
  type PartSide,
  type Parts,
  SIDES,
  STAGES,
  type Stage,
  splitFigures,
  splitRow,
} from '../../statement/parts.js';
import { settledRows } from '../../statement/table.js';
import type { StatementWords } from './statementWords.js';

export interface View extends FirstView {
  readonly partWords: StatementWords['parts'];
}

const MONEY_DECIMALS = 2;
const PRICE_DECIMALS = 3;

const isZero = (text: string): boolean => !/[1-9]/.test(text);

const renderRow = (cells: readonly string[], kind = ''): string =>
  `<tr class="${kind}">${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`;
const renderTitles = (titles: readonly string[]): string =>
  `<tr>${titles.map((title) => `<th>${escaped(title)}</th>`).join('')}</tr>`;
const renderMoney = ({ language }: View, name: string, text: string): string =>
  figure(name, written(text, MONEY_DECIMALS, language));

type PartLabels = Readonly<Record<PartSide, Readonly<Record<Stage, string>>>>;

function renderPartRows(view: View, parts: Parts, labels: PartLabels): readonly string[] {
  const { language } = view;
  return SIDES.flatMap((side) =>
    STAGES.flatMap((stage) => {
      const { kwh, money } = parts[side][stage];
      if (isZero(kwh) && isZero(money)) return [];
      const name = `${side}.${stage}`;
      const price = priceOf(money, kwh, PRICE_DECIMALS);
      return renderRow([
        escaped(labels[side][stage]),
        `${figure(`${name}.energy`, written(kwh, 1, language))} kWh`,
        price ? figure(`${name}.price`, written(price, PRICE_DECIMALS, language)) : '',
        renderMoney(view, name, side === 'bought' ? negate(money) : money),
      ]);
    }),
  );
}

function renderExplanation(
  { statement, language, partWords }: View,
  { bought, sold }: Parts,
): string {
  const { explanation, resold } = partWords;
  const kwh = rounded(computeResoldKwh(statement), 1);
  const energy = `${figure('resold', written(kwh, 1, language))} kWh`;
  const more = isZero(kwh) ? '' : ` ${filled(resold, { energy })}`;
  // A market without residual sharing has these parts too, once a household has an excess.
  const hasShared = !isZero(bought.shared.kwh) || !isZero(sold.shared.kwh);
  return `<p class="quiet">${hasShared ? escaped(explanation) : ''}${more}</p>`;
}

/** The bars show metered energy. Without prices, the grid's part is what neighbours leave of it. */
export function renderSplitChart(view: View): string {
  const { statement } = view;
  const rows = statement.rows.map((row) => limitToMeter(row, findSharedRow(statement, row)));
  return renderChart({ ...view, statement: { ...statement, rows, markets: [] } });
}

/** Template 1's breakdown cannot print amounts that corrections have made negative. */
export function renderSignedBreakdown(view: View): string {
  const { statement, words } = view;
  const decimals = Number(statement.community.moneyDecimals);
  const nothing = printShared({ ...NOTHING_SHARED, ...NO_EXCESS }, decimals);
  return renderSplitBreakdown(view, splitFigures(statement, statement.sum, nothing), {
    bought: { contract: words.boughtNeighbours, shared: '', grid: words.boughtGrid },
    sold: { contract: words.soldNeighbours, shared: '', grid: words.soldGrid },
  });
}

export function renderSplitBreakdown(
  view: View,
  parts: Parts,
  labels: PartLabels = view.partWords,
): string {
  const { statement, words } = view;
  const { sum, community } = statement;
  const renderAmount = (label: string, [name, text]: readonly [string, string], kind = '') =>
    renderRow([escaped(label), '', '', renderMoney(view, name, text)], kind);
  const others = [
    ['rewards', sum.rewards],
    ['fees', negate(sum.fees)],
    ['penalties', negate(sum.penalties)],
  ] as const;
  const titles = ['', words.energy, words.price, `${words.amount} (${community.currency})`];
  return [
    `<h2>${escaped(words.amountIs)}</h2><table><thead>${renderTitles(titles)}</thead><tbody>`,
    ...renderPartRows(view, parts, labels),
    ...others
      .filter(([, text]) => !isZero(rounded(text, MONEY_DECIMALS)))
      .map((one) => renderAmount(words[one[0]], one)),
    renderAmount(words.sum, ['total.sum', sum.total], 'sum'),
    renderAmount(words.gridOnly, ['gridOnly.sum', sum.gridOnly], 'after'),
    renderAmount(words.saved, ['saved.sum', sum.saved], 'after'),
    `</tbody></table>${renderExplanation(view, parts)}`,
  ].join('');
}

export function renderSplitRows(view: View): string {
  const { statement, words, language } = view;
  const length = statement.rows[0]?.of.length;
  const isHours = length === '2026-12-01T00:00'.length;
  const heading = isHours ? words.hours : length === '2026-12'.length ? words.months : words.days;
  const rows = settledRows(statement.rows).map((row) => {
    const parts = splitRow(statement, row);
    const energies = SIDES.flatMap((side) =>
      STAGES.map((stage) => {
        const kwh = parts?.[side][stage].kwh ?? '';
        const name = `${row.of}.${side}.${stage}`;
        return isZero(kwh) ? '' : figure(name, written(kwh, isHours ? 2 : 1, language));
      }),
    );
    return renderRow([
      escaped(rowWritten(language, row.of)),
      ...energies,
      renderMoney(view, `${row.of}.total`, row.total),
      renderMoney(view, `${row.of}.gridOnly`, row.gridOnly),
    ]);
  });
  const sides = SIDES.map(
    (side) => `<th colspan="3" style="text-align:center">${escaped(words[side])} (kWh)</th>`,
  );
  const stages = STAGES.map((stage) => view.partWords.stages[stage]);
  const amount = `${words.amount} (${statement.community.currency})`;
  return (
    `<section><h2>${escaped(heading)}</h2><table class="rows times"><thead>` +
    `<tr><th></th>${sides.join('')}<th colspan="2"></th></tr>` +
    `${renderTitles([words.time, ...stages, ...stages, amount, words.gridOnly])}</thead>` +
    `<tbody>${rows.join('')}</tbody></table></section>`
  );
}
