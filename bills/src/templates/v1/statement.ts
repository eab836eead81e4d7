// Template 1 of a statement. It is released and never changes; later templates reuse its sections.
import { dayWritten, rowWritten, spanWritten, timeWritten } from '../../statement/dates.js';
import type { FigureTexts } from '../../statement/figures.js';
import type { Neighbour, Seal, Statement, Tariff, TieRow } from '../../statement/form.js';
import { embedded, escaped, figure, filled, typed } from '../../statement/markup.js';
import { digitsOf, priceOf, rounded, sumOfTexts, written } from '../../statement/numbers.js';
import { settledRows } from '../../statement/table.js';
import { type Language, renderHeader, renderPage } from './page.js';
import { type Bar, plot } from './plot.js';
import { TIE_WORDS, type TieWords, WORDS, type Words } from './statementWords.js';
import { STYLE } from './style.js';

export interface View {
  readonly statement: Statement;
  readonly language: Language;
  readonly words: Words;
  readonly tieWords: TieWords;
}

const MONEY = 2;
const PRICE = 3;

export function renderStatement(statement: Statement, language: Language, seal?: Seal): string {
  const words = WORDS[language];
  const view: View = { statement, language, words, tieWords: TIE_WORDS[language] };
  const time = spanWritten(language, statement.span.from, statement.span.to);
  return renderPage({ language, title: `${words.title}, ${time}`, style: STYLE }, [
    renderHeader(statement.community.name, words.title),
    renderHousehold(view),
    renderAmount(view, time),
    renderChart(view),
    renderBreakdown(view),
    renderNeighbours(view) + renderTies(view),
    renderRows(view),
    renderSeal(view, seal),
    embedded(statement),
  ]);
}

const shortId = (account: string): string => `${account.slice(0, 10)}\u2026${account.slice(-4)}`;

export function renderHousehold({ statement, words }: View): string {
  const { name, account } = statement;
  const own = name === '' ? '' : `${typed(name)} `;
  return (
    `<div class="whom"><p>${escaped(words.home)}: ${own}` +
    `<span class="quiet">${escaped(shortId(account))}</span></p></div>`
  );
}

const money = ({ language }: View, text: string): string => written(text, MONEY, language);
const unsigned = (text: string): string => text.replace('-', '');
const isZero = (text: string): boolean => !/[1-9]/.test(text);

export function renderAmount(view: View, time: string): string {
  const { statement, words, language } = view;
  const { sum, community, settledUntil, span } = statement;
  const due = rounded(sum.total, MONEY);
  const saved = rounded(sum.saved, MONEY);
  const word = isZero(due) ? words.even : due.startsWith('-') ? words.pay : words.get;
  const means = isZero(saved) ? words.same : saved.startsWith('-') ? words.worse : words.better;
  const shown = figure('saved', money(view, unsigned(saved)));
  const isOpen = settledUntil.slice(0, 10) <= span.to;
  const until = isOpen
    ? ` ${filled(words.soFar, { time: escaped(timeWritten(language, settledUntil)) })}`
    : '';
  return (
    `<h1>${escaped(time)}</h1><p class="word">${escaped(word)}</p>` +
    `<p class="amount">${figure('total', money(view, unsigned(due)))}` +
    `<small>${escaped(community.currency)}</small></p><p class="means">` +
    `${filled(means, { amount: `${shown} ${escaped(community.currency)}` })}</p>` +
    `<p class="quiet">${energies(view)} ${isZero(due) ? '' : booked(view, due)}${until}</p>`
  );
}

function energies({ statement: { sum, netting }, words, language }: View): string {
  const said = (is: string, word: string, [all, near]: readonly [string, string]): string =>
    filled(word, {
      all: figure(`${is}.all`, written(all, 1, language)),
      near: figure(`${is}.near`, written(near, 1, language)),
    });
  const used = said('used', words.usedAll, [sum.importKwh, sum.boughtKwh]);
  const sold = said('sold', words.soldAll, [sum.exportKwh, sum.soldKwh]);
  const note = netting === 'off' ? ` ${escaped(words.ownShare)}` : '';
  return isZero(sum.exportKwh) ? used : `${used} ${sold}${note}`;
}

/** Nobody has to be paid: money moves when a period is settled. */
const booked = ({ statement: { community }, words }: View, due: string): string =>
  filled(due.startsWith('-') ? words.charged : words.credited, {
    community: typed(community.name),
  });

/** kWh with the grid: by its money where there was one price, else what neighbours leave over. */
function withGrid(
  { statement }: View,
  of: FigureTexts,
): { readonly in: string; readonly out: string } {
  const [tariff, other] = statement.markets;
  const decimals = Number(statement.community.moneyDecimals);
  const energy = (amount: string, price: keyof Tariff, [all, near]: readonly [string, string]) => {
    const perKwh =
      other === undefined && tariff && tariff[price] !== ''
        ? digitsOf(rounded(tariff[price], decimals - 3))
        : 0n;
    const rest = digitsOf(all) - digitsOf(near);
    const wh = perKwh > 0n ? digitsOf(amount) / perKwh : rest > 0n ? rest : 0n;
    return rounded(`${wh}`, 0) === '0'
      ? '0.000'
      : `${wh / 1000n}.${`${wh % 1000n}`.padStart(3, '0')}`;
  };
  return {
    in: energy(of.gridCharge, 'retail', [of.importKwh, of.boughtKwh]),
    out: energy(of.gridCredit, 'feedIn', [of.exportKwh, of.soldKwh]),
  };
}

/** Labels under a month of bars: one of five days, so that they have room. */
const labelOf = (of: string, place: number, count: number): string => {
  if (of.length === 16) return place % 3 === 0 ? of.slice(11, 16) : '';
  if (of.length === 7) return count > 14 && place % 3 !== 0 ? '' : of.slice(5);
  const day = Number(of.slice(8));
  return count <= 10 || day === 1 || day % 5 === 0 ? String(day) : '';
};

export function renderChart(view: View): string {
  const { statement, words, language } = view;
  const bars = statement.rows.map((row, i, all): Bar => {
    const grid = withGrid(view, row);
    return {
      label: labelOf(row.of, i, all.length),
      ...{ bought: Number(row.boughtKwh), boughtGrid: Number(grid.in) },
      ...{ sold: Number(row.soldKwh), soldGrid: Number(grid.out) },
    };
  });
  const axis = (kwh: number): string =>
    written(kwh.toFixed(2), kwh > 0 && kwh < 1 ? 2 : 0, language);
  return (
    `<figure><figcaption><span>${escaped(words.plotted)}</span><span>` +
    `<i style="--of:#21795a">${escaped(words.traded)}</i>` +
    `<i style="--of:#a9b4be">${escaped(words.ofGrid)}</i></span></figcaption>` +
    `${plot(bars, axis, words.plotted)}</figure>`
  );
}

const row = (cells: readonly string[], kind = ''): string =>
  `<tr class="${kind}">${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`;
/** The rows follow. */
const head = (titles: readonly string[]): string =>
  `<thead><tr>${titles.map((title) => `<th>${escaped(title)}</th>`).join('')}</tr></thead><tbody>`;

export function renderBreakdown(view: View): string {
  const { statement, words, language } = view;
  const { sum, community } = statement;
  const grid = withGrid(view, sum);
  const minus = (text: string): string => (isZero(text) ? text : `-${text}`);
  const traded = (
    is: string,
    word: string,
    [kwh, paid, sign]: readonly [string, string, string],
  ) => {
    if (isZero(kwh) && isZero(paid)) return '';
    const price = priceOf(paid, kwh, PRICE);
    return row([
      escaped(word),
      `${figure(`${is}.energy`, written(kwh, 1, language))} kWh`,
      price === undefined ? '' : figure(`${is}.price`, written(price, PRICE, language)),
      figure(is, money(view, sign === '-' ? minus(paid) : paid)),
    ]);
  };
  const other = (is: 'rewards' | 'fees' | 'penalties', text: string): string =>
    isZero(rounded(text, MONEY))
      ? ''
      : row([escaped(words[is]), '', '', figure(is, money(view, text))]);
  const after = (is: 'gridOnly' | 'saved'): string =>
    row([escaped(words[is]), '', '', figure(`${is}.sum`, money(view, sum[is]))], 'after');
  return [
    `<h2>${escaped(words.amountIs)}</h2><table>`,
    head(['', words.energy, words.price, `${words.amount} (${community.currency})`]),
    traded('boughtMoney', words.boughtNeighbours, [sum.boughtKwh, sum.boughtMoney, '-']),
    traded('gridCharge', words.boughtGrid, [grid.in, sum.gridCharge, '-']),
    traded('soldMoney', words.soldNeighbours, [sum.soldKwh, sum.soldMoney, '+']),
    traded('gridCredit', words.soldGrid, [grid.out, sum.gridCredit, '+']),
    ...[other('rewards', sum.rewards), other('fees', minus(sum.fees))],
    other('penalties', minus(sum.penalties)),
    row([escaped(words.sum), '', '', figure('total.sum', money(view, sum.total))], 'sum'),
    ...[after('gridOnly'), after('saved'), '</tbody></table>'],
  ].join('');
}

/** As many as stand on the first page; the file has all. */
const MOST_NEIGHBOURS = 5;

function withOthers(all: readonly Neighbour[]): readonly Neighbour[] {
  if (all.length <= MOST_NEIGHBOURS) return all;
  const rest = all.slice(MOST_NEIGHBOURS - 1);
  const sum = (is: 'boughtKwh' | 'boughtMoney' | 'soldKwh' | 'soldMoney'): string =>
    sumOfTexts(rest.map((one) => one[is]));
  const others = { boughtKwh: sum('boughtKwh'), boughtMoney: sum('boughtMoney') };
  const sold = { soldKwh: sum('soldKwh'), soldMoney: sum('soldMoney') };
  return [...all.slice(0, MOST_NEIGHBOURS - 1), { account: '', name: '', ...others, ...sold }];
}

export function renderNeighbours(view: View): string {
  const { statement, words, language } = view;
  const { neighbours: all, community } = statement;
  if (all.length === 0) return '';
  const others = statement.netting === 'off' ? words.othersAndOwn : words.others;
  const nameOf = ({ account, name }: Neighbour): string =>
    account === '' ? escaped(others) : name === '' ? escaped(shortId(account)) : typed(name);
  const shown = (one: Neighbour, place: number): string => {
    const cell = (is: keyof Neighbour, decimals: number): string =>
      isZero(one[is])
        ? ''
        : figure(`neighbours.${place}.${is}`, written(one[is], decimals, language));
    const bought = [cell('boughtKwh', 1), cell('boughtMoney', MONEY)];
    return row([nameOf(one), ...bought, cell('soldKwh', 1), cell('soldMoney', MONEY)]);
  };
  const { currency } = community;
  const titles = [
    ...[`${words.bought} (kWh)`, `${words.paid} (${currency})`],
    ...[`${words.sold} (kWh)`, `${words.got} (${currency})`],
  ];
  return (
    `<section><h2>${escaped(words.neighbours)}</h2><table class="rows">` +
    `${head(['', ...titles])}${withOthers(all).map(shown).join('')}</tbody></table></section>`
  );
}

/** Empty without ties, so that such pages stay as earlier releases wrote them. */
export function renderTies(view: View): string {
  const { statement, words, tieWords: own, language } = view;
  const { ties, community } = statement;
  if (ties === undefined) return '';
  const shown = ties.map((one, place) => {
    const cell = (is: Exclude<keyof TieRow, 'market' | 'tie'>, decimals: number): string =>
      isZero(one[is]) ? '' : figure(`ties.${place}.${is}`, written(one[is], decimals, language));
    const bought = [cell('boughtKwh', 1), cell('boughtMoney', MONEY), cell('fees', MONEY)];
    return row([typed(one.tie), ...bought, cell('soldKwh', 1), cell('soldMoney', MONEY)]);
  });
  const { currency } = community;
  const titles = [
    ...[own.tie, `${words.bought} (kWh)`, `${words.paid} (${currency})`],
    ...[`${words.fees} (${currency})`, `${words.sold} (kWh)`, `${words.got} (${currency})`],
  ];
  return (
    `<section><h2>${escaped(own.title)}</h2><table class="rows">${head(titles)}${shown.join('')}` +
    `</tbody></table><p class="quiet">${escaped(own.included)}</p></section>`
  );
}

export function renderRows(view: View): string {
  const { statement, words, language } = view;
  const { rows: all, community } = statement;
  const [first] = all;
  const isHours = first?.of.length === 16;
  const heading = isHours ? words.hours : first?.of.length === 7 ? words.months : words.days;
  const decimals = isHours ? 2 : 1;
  const shown = settledRows(all).map((one) => {
    const grid = withGrid(view, one);
    const kwh = (is: string, text: string): string =>
      isZero(text) ? '' : figure(`${one.of}.${is}`, written(text, decimals, language));
    return row([
      escaped(rowWritten(language, one.of)),
      ...[kwh('boughtKwh', one.boughtKwh), kwh('boughtGrid', grid.in)],
      ...[kwh('soldKwh', one.soldKwh), kwh('soldGrid', grid.out)],
      figure(`${one.of}.total`, money(view, one.total)),
      figure(`${one.of}.gridOnly`, money(view, one.gridOnly)),
    ]);
  });
  const titles = [words.fromNeighbours, words.fromGrid, words.toNeighbours, words.toGrid];
  return (
    `<section><h2>${escaped(heading)}</h2><table class="rows times">` +
    head([
      words.time,
      ...titles.map((title) => `${title} (kWh)`),
      `${words.amount} (${community.currency})`,
      words.gridOnly,
    ]) +
    `${shown.join('')}</tbody></table></section>`
  );
}

const blockOf = (words: Words, { height, hash }: Seal): string =>
  filled(words.block, { height: String(height), hash: `<code>${hash}</code>` });

export function renderSeal({ statement, words, language }: View, seal: Seal | undefined): string {
  const { community, span } = statement;
  const name = typed(community.name);
  const time =
    seal &&
    dayWritten(language, new Date(Number(seal.timeMs + BigInt(community.aheadMs))).toISOString());
  const says =
    seal === undefined
      ? filled(words.unsigned, { community: name })
      : filled(words.signed, {
          ...{ community: name, signers: String(seal.signers), time: escaped(time ?? '') },
        });
  const check =
    seal === undefined ? '' : filled(words.check, { command: '<code>busbar verify</code>' });
  const facts = [
    filled(words.zone, { zone: escaped(span.zone) }),
    ...(seal === undefined ? [] : [blockOf(words, seal)]),
  ];
  return (
    `<section class="who"><h2>${escaped(words.whoSays)}</h2><p>${says}</p><p>${check}</p>` +
    `<p class="quiet">${facts.join(' \u00b7 ')}</p></section>`
  );
}
