// The report of a run: one HTML file that needs nothing from anywhere, with plots as inline SVG.
import { deviceParts } from './deviceReport.js';
import type { Duty } from './duty.js';
import { dutyColumns } from './dutyWords.js';
import { CHANNEL_TITLES, CHANNELS } from './energySplit.js';
import { ENERGY_COLUMNS, ENERGY_TITLE } from './energyTable.js';
import { auctioneerParts, feederParts } from './gridReport.js';
import { listHeadline } from './headline.js';
import { totalsOf } from './printSummary.js';
import { dayTime, kWh, moneyWords, whole } from './show.js';
import { areBillsKnown, type HomeLine, type PeriodLine, type Summary } from './summary.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import { BLUE, GREEN, GREY, ORANGE, renderFigure } from '../results/figure.js';
import { renderPage, renderTable, escapeHtml } from '../results/html.js';

const KWH = 1000;

export function reportOf(summary: Summary): string {
  const title = `Busbar demo: ${summary.homes.length} homes, ${summary.source}`;
  const body = [
    facts(summary),
    '<h2>Energy</h2>',
    energyPlot(summary),
    pricePlot(summary),
    ...feederParts(summary.feeder, summary.priceDecimals),
    ...auctioneerParts(summary.auctioneers),
    '<h2>Homes</h2>',
    billsPlot(summary),
    sufficiencyPlot(summary),
    homesTable(summary),
    `<h2>${ENERGY_TITLE}</h2>`,
    renderTable(
      ENERGY_COLUMNS.map(({ title }) => title),
      summary.homes.map((home) => ENERGY_COLUMNS.map(({ of }) => of(home))),
    ),
    ...deviceParts(summary),
    ...(summary.duties.length > 0
      ? ['<h2>Validators</h2>', creditPlot(summary), dutiesTable(summary)]
      : []),
    '<h2>Chain</h2>',
    finalityPlot(summary),
    checksTable(summary),
  ];
  return renderPage(title, body);
}

/** docs/markets/README.md, "Without a market". */
const WHY_TRADE =
  'Why trade? Not to raise the total saving: sharing by meter readings, as the metered market ' +
  'does, needs no forecast and already achieves all of the possible gain. Its price divides that ' +
  'gain between exporters and importers; the coefficients here are billed at the feed-in price, ' +
  'which gives it all to importers. Bids add choice: buyers who offer more and sellers who ask ' +
  'less come first, and the price of a contract is known before delivery.';

const named = (periods: readonly PeriodLine[]): string =>
  periods.map(({ period, startMs }) => `${period} (${dayTime(startMs)})`).join(', ');

function facts(summary: Summary): string {
  const totals = totalsOf(summary);
  const { bill, shared } = totals;
  const isKnown = areBillsKnown(summary);
  const { sharedWh } = summary;
  const { currency } = moneyWords(summary.priceDecimals);
  const { p50, p99 } = summary.finalityMs;
  const alone = bill + summary.savedByTies;
  const lines = [
    ...listHeadline(summary).map(([name, text]) => `${name}: ${text}`),
    `The homes' own roofs can cover ${summary.alone} % of their consumption without sharing, ` +
      `and ${summary.community} % with sharing. The rest has to come from the grid.`,
    ...(isKnown && alone !== bill
      ? [
          'The bills include trade with another region, without which they would come to ' +
            `${currency(alone)}. The energies on this page are those traded between neighbours.`,
        ]
      : []),
    `Without a market, shared by coefficients: static ${currency(shared.static)} ` +
      `(${kWh(sharedWh.static)} kWh), dynamic ${currency(shared.dynamic)} ` +
      `(${kWh(sharedWh.dynamic)} kWh).`,
    WHY_TRADE,
    `${summary.blocks} blocks and ${summary.txs} transactions in ` +
      `${summary.wallSeconds.toFixed(0)} s at rate ${summary.rate}; final after ${whole(p50)} ms ` +
      `(p50), ${whole(p99)} ms (p99).`,
    totals.voids.length === 0 ? 'No void period.' : `Void periods: ${named(totals.voids)}.`,
    ...(totals.withoutBids.length === 0
      ? []
      : [
          'Periods without bids, because this machine was too busy: ' +
            `${named(totals.withoutBids)}. They have no contracts.`,
        ]),
  ];
  return `<ul>${lines.map((line) => `<li>${escapeHtml(line)}</li>`).join('')}</ul>`;
}

function energyPlot({ periods }: Summary): string {
  return renderFigure({
    title: 'Energy traded between neighbours, and the physical maximum',
    unit: 'kWh per period',
    label: (i) => timeOfDay(periods[i]?.startMs ?? 0),
    series: [
      ...(['byContract', 'shared'] as const).map((channel) => ({
        name: CHANNEL_TITLES[channel],
        colour: channel === 'shared' ? GREY : GREEN,
        kind: 'bars' as const,
        values: periods.map(({ split }) => Number(split[channel].boughtWh) / KWH),
      })),
      {
        name: 'surplus',
        colour: ORANGE,
        kind: 'line',
        values: periods.map((p) => Number(p.surplusWh) / KWH),
      },
      {
        name: 'deficit',
        colour: BLUE,
        kind: 'line',
        values: periods.map((p) => Number(p.deficitWh) / KWH),
      },
    ],
  });
}

function pricePlot({ periods, priceDecimals }: Summary): string {
  return renderFigure({
    title: 'Mean price of the trades',
    unit: 'currency per kWh',
    label: (i) => timeOfDay(periods[i]?.startMs ?? 0),
    series: [
      {
        name: 'price',
        colour: BLUE,
        kind: 'points',
        values: periods.map((p) =>
          p.price === undefined ? undefined : Number(p.price) / 10 ** priceDecimals,
        ),
      },
    ],
  });
}

/** Of the 23 hours when clocks go forward. */
const DAY_MS = 23 * 3_600_000;
const spacingOf = ([first, second]: readonly PeriodLine[]): number | undefined =>
  first && second && second.startMs - first.startMs;
const spanWords = (periods: readonly PeriodLine[]): string =>
  `${periods.length} period${periods.length === 1 ? '' : 's'} from ` +
  timeOfDay(periods[0]?.startMs ?? 0);

function billsPlot(summary: Summary): string {
  const { homes, periods, priceDecimals } = summary;
  const isDay = periods.length * (spacingOf(periods) ?? 0) >= DAY_MS;
  const of = (value: (home: HomeLine) => bigint): readonly number[] =>
    homes.map((home) => Number(value(home)) / 10 ** (priceDecimals + 3));
  return renderFigure({
    title: `Bill of ${isDay ? 'the day' : spanWords(periods)}; below zero the home is paid`,
    unit: 'currency',
    label: (i) => homes[i]?.name ?? '',
    series: [
      { name: 'with the grid alone', colour: GREY, kind: 'bars', values: of((h) => h.gridOnly) },
      {
        name: 'static coefficients',
        colour: ORANGE,
        kind: 'bars',
        values: of((h) => h.shared.static),
      },
      {
        name: 'dynamic coefficients',
        colour: BLUE,
        kind: 'bars',
        values: of((h) => h.shared.dynamic),
      },
      ...(areBillsKnown(summary)
        ? [
            {
              name: 'in the market',
              colour: GREEN,
              kind: 'bars',
              values: of((h) => h.bill),
            } as const,
          ]
        : []),
    ],
  });
}

function sufficiencyPlot({ homes, community }: Summary): string {
  return renderFigure({
    title: 'Load covered without the grid',
    unit: 'percent',
    label: (i) => homes[i]?.name ?? '',
    series: [
      {
        name: 'each home alone',
        colour: BLUE,
        kind: 'bars',
        values: homes.map((h) => h.selfSufficiency),
      },
      {
        name: 'the whole community',
        colour: GREEN,
        kind: 'line',
        values: homes.map(() => community),
      },
    ],
  });
}

const BINS = 30;

function finalityPlot({ latenciesMs }: Summary): string {
  const most = Math.max(1, ...latenciesMs);
  const bins = Array.from({ length: BINS }, () => 0);
  for (const ms of latenciesMs) {
    const bin = Math.min(BINS - 1, Math.floor((ms / most) * BINS));
    bins[bin] = (bins[bin] ?? 0) + 1;
  }
  return renderFigure({
    title: 'Real time from submitting a transaction to seeing it in a final block',
    unit: 'transactions by ms',
    label: (i) => whole((i * most) / BINS),
    series: [{ name: 'transactions', colour: BLUE, kind: 'bars', values: bins }],
  });
}

function homesTable(summary: Summary): string {
  const { homes, priceDecimals } = summary;
  const isKnown = areBillsKnown(summary);
  const { currency } = moneyWords(priceDecimals);
  return renderTable(
    ['home', 'PV', 'import kWh', 'export kWh', 'grid only', 'static', 'dynamic', 'bill', 'reward'],
    homes.map((h) => [
      h.name,
      h.hasPv ? 'yes' : '',
      kWh(h.importWh),
      kWh(h.exportWh),
      currency(h.gridOnly),
      currency(h.shared.static),
      currency(h.shared.dynamic),
      isKnown ? currency(h.bill) : '?',
      currency(h.reward),
    ]),
  );
}

const LINES = [BLUE, ORANGE, GREEN, GREY];

/** Of the homes whose credit fell lowest, as many as can be told apart. */
function creditPlot({ duties, periods }: Summary): string {
  const lowest = [...duties].sort((a, b) => lowestOf(a) - lowestOf(b)).slice(0, LINES.length);
  return renderFigure({
    title: 'Credit of the homes behind the validators',
    unit: 'of 100',
    label: (i) => timeOfDay(periods[i]?.startMs ?? 0),
    series: lowest.map(({ home, credits }, i) => ({
      ...{ name: home, colour: LINES[i] ?? GREY, kind: 'line', values: credits },
    })),
  });
}

const lowestOf = ({ credits, credit }: Duty): number =>
  Math.min(credit, ...credits.filter((one) => one !== undefined));

const dutiesTable = ({ duties }: Summary): string =>
  renderTable(
    dutyColumns(duties).map(({ title }) => title),
    duties.map((duty) => dutyColumns(duties).map(({ of }) => of(duty))),
  );

export function renderChecks(checks: Summary['checks']): string {
  const rows = checks.map(
    ({ name, ok, detail }) =>
      `<tr><td class="${ok ? 'ok' : 'bad'}">${ok ? 'ok' : 'FAILED'}</td>` +
      `<td>${escapeHtml(name)}</td><td><code>${escapeHtml(detail)}</code></td></tr>`,
  );
  return `<div class="wide"><table>${rows.join('')}</table></div>`;
}

function checksTable({ checks, roots, periods, priceDecimals }: Summary): string {
  const { price } = moneyWords(priceDecimals);
  const nodes = roots.map((root) => [root.name, String(root.height), root.stateRoot]);
  const detail = periods.map((p) => [
    String(p.period),
    dayTime(p.startMs),
    kWh(p.boundWh),
    ...CHANNELS.map((channel) => kWh(p.split[channel].boughtWh)),
    p.price === undefined ? '' : price(p.price),
    p.isVoid ? 'void' : p.isWithoutBids ? 'no bids' : '',
  ]);
  const bought = CHANNELS.map((channel) => `${CHANNEL_TITLES[channel]} kWh`);
  const head = ['period', 'delivery from (UTC)', 'bound kWh', ...bought, 'price', ''];
  return (
    `${renderChecks(checks)}<h2>State roots</h2>` +
    `${renderTable(['node', 'height', 'state root'], nodes)}` +
    `<h2>Periods</h2>${renderTable(head, detail)}`
  );
}
