// The report of a run: one HTML file that needs nothing from anywhere. It opens with one sentence,
// a few large figures and one chart; the details follow, with each table closed.
import { sumOf } from '../../../core/src/amount.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import {
  ALARM,
  BATTERY,
  type FigureSeries,
  GRID,
  INK,
  lighten,
  NEIGHBOURS,
  ROOF,
  renderFigure,
} from '../results/figure.js';
import { renderPage } from '../results/html.js';
import { deviceParts } from './deviceReport.js';
import type { Duty } from './duty.js';
import type { EnergySplit } from './energySplit.js';
import { auctioneerParts, feederParts } from './gridReport.js';
import { computeSaving, countWorseOff, sumAll } from './costs.js';
import {
  ALARMS_FOUND,
  describeLead,
  hasAlarms,
  listHeadline,
  sumPrintedCosts,
} from './headline.js';
import { renderStory } from './papers/storyText.js';
import {
  type KeyFigure,
  renderChecks,
  renderColumns,
  renderDetails,
  renderFacts,
  renderOpening,
  renderScope,
  renderSection,
  renderText,
} from './reportParts.js';
import { createMoneyFormat, formatEnergy, toUnits, whole } from './show.js';
import { areBillsKnown, type Check, type Summary } from './summary.js';
import { totalsOf } from './summaryDocument.js';
import {
  createTable,
  tabulateBills,
  tabulateEnergy,
  tabulatePeriods,
  tabulateRun,
  tabulateValidators,
} from './tables.js';

const HOMES_CHECK: Check = { name: "the homes' own checks", ok: false, detail: ALARMS_FOUND };

export function renderReport(summary: Summary): string {
  const { checks, paper } = summary;
  const story = paper && renderStory(paper, checks);
  return renderPage(paper === undefined ? 'Busbar demo' : `Busbar demo: paper ${paper.id}`, [
    renderScope(summary),
    story ??
      renderOpening({
        lead: describeLead(summary),
        checks,
        figures: listKeyFigures(summary),
        chart: plotEnergy(summary),
      }),
    renderDetails(tabulatePeriods(summary)),
    ...(paper
      ? []
      : [
          renderSection('In short', [
            renderFacts(listHeadline(summary)),
            ...renderTieNote(summary),
          ]),
        ]),
    renderSection('Homes', [
      renderColumns([
        ...(areBillsKnown(summary) ? [plotSavings(summary)] : []),
        paper ? plotPrices(summary) : plotSufficiency(summary),
      ]),
      renderDetails(tabulateBills(summary)),
      renderDetails(tabulateEnergy(summary)),
    ]),
    ...(paper
      ? []
      : [
          renderSection('Market', [
            renderColumns([plotPrices(summary), renderAlternatives(summary)]),
          ]),
        ]),
    ...feederParts(summary),
    ...auctioneerParts(summary),
    ...deviceParts(summary),
    renderChain(summary),
    renderChecks(hasAlarms(summary) ? [HOMES_CHECK, ...checks] : checks),
  ]);
}

function listKeyFigures(summary: Summary): readonly KeyFigure[] {
  const { gain, homes } = summary;
  const { split, boundWh } = totalsOf(summary);
  const { market, gridOnly } = sumPrintedCosts(summary);
  const { amount } = createMoneyFormat(summary);
  const boughtWh = split.byContract.boughtWh + split.shared.boughtWh;
  const energy = {
    name: boughtWh > boundWh ? 'From neighbours, resales included' : 'From neighbours',
    value: formatEnergy(boughtWh),
    note: `${formatEnergy(split.grid.boughtWh)} from the grid`,
  };
  if (!areBillsKnown(summary)) return [energy];
  const { percent = 0 } = gain;
  const name = summary.devices.length > 0 ? 'Bills, fuel and wear' : 'Bills';
  return [
    {
      name: sumAll(market) < 0n ? `${name} (below zero: income)` : name,
      value: amount(sumAll(market)),
      note: `instead of ${amount(sumAll(gridOnly))}`,
    },
    {
      name: 'Possible gain reached',
      value: percent > 0 ? `${percent.toFixed(1)} %` : 'None',
      note: 'on the metered energy',
    },
    energy,
    {
      name: 'Homes worse off',
      value: `${countWorseOff(summary.costs)} of ${homes.length}`,
      note: `${summary.suspended} suspended`,
    },
  ];
}

function renderTieNote(summary: Summary): readonly string[] {
  if (!areBillsKnown(summary) || summary.savedByTies === 0n) return [];
  const alone = createMoneyFormat(summary).amount(totalsOf(summary).bill + summary.savedByTies);
  return [
    renderText(
      `The bills include trade with another region, without which they would come to ${alone}. ` +
        'The energies on this page leave that trade out.',
    ),
  ];
}

const labelPeriods =
  ({ periods }: Summary) =>
  (index: number): string =>
    timeOfDay(periods[index]?.startMs ?? 0);

function plotEnergy(summary: Summary): string {
  const createBars = (name: string, colour: string, of: (split: EnergySplit) => bigint) => {
    const energies = summary.periods.map(({ split }) => of(split));
    const totalWh = sumOf(energies);
    const series: FigureSeries = {
      name,
      colour,
      kind: 'bars',
      total: formatEnergy(totalWh),
      values: energies.map((wh) => toUnits(wh, 3)),
    };
    return totalWh === 0n ? [] : [series];
  };
  return renderFigure({
    title: 'Where the homes bought their energy',
    unit: 'kWh per period',
    label: labelPeriods(summary),
    isStacked: true,
    series: [
      ...createBars('Neighbours, by contract', NEIGHBOURS, (one) => one.byContract.boughtWh),
      ...createBars('Neighbours, shared', lighten(NEIGHBOURS), (one) => one.shared.boughtWh),
      ...createBars('Grid', GRID, (one) => one.grid.boughtWh),
    ],
  });
}

function plotPrices(summary: Summary): string {
  const { periods, priceDecimals, currency, retail, feedIn } = summary;
  const createTariff = (name: string, colour: string, price: bigint): FigureSeries => ({
    name,
    colour,
    kind: 'dashed',
    total: createMoneyFormat(summary).price(price),
    values: periods.map(() => toUnits(price, priceDecimals)),
  });
  const values = periods.map(({ price }) =>
    price === undefined ? undefined : toUnits(price, priceDecimals),
  );
  return renderFigure({
    title: 'Mean price between neighbours',
    unit: `${currency}/kWh`,
    label: labelPeriods(summary),
    series: [
      { name: 'Neighbours', colour: NEIGHBOURS, kind: 'line', values },
      createTariff('The grid charges', INK, retail),
      createTariff('The grid pays', GRID, feedIn),
    ],
  });
}

/** docs/markets/README.md, "Without a market". */
const WHY_TRADE =
  'Why trade? Not to raise the total saving: sharing by meter readings, as the metered market ' +
  'does, needs no forecast and already achieves all of the possible gain. Its price divides that ' +
  'gain between exporters and importers; the coefficients here are billed at the feed-in price, ' +
  'which gives it all to importers. Bids add choice: buyers who offer more and sellers who ask ' +
  'less come first, and the price of a contract is known before delivery.';

function renderAlternatives(summary: Summary): string {
  const { bill, gridOnly, shared } = totalsOf(summary);
  const { amount } = createMoneyFormat(summary);
  const describeKey = (key: 'static' | 'dynamic'): string =>
    `${amount(shared[key])}, with ${formatEnergy(summary.sharedWh[key])} shared`;
  const facts = renderFacts([
    ['This market', areBillsKnown(summary) ? amount(bill) : 'not known'],
    ['Dynamic coefficients', describeKey('dynamic')],
    ['Static coefficients', describeKey('static')],
    ['The same energy with the grid alone', amount(gridOnly)],
  ]);
  const why = renderText(WHY_TRADE, 'text small quiet');
  return `<div><h3>The bills with and without a market</h3>${facts}${why}</div>`;
}

function plotSavings({ homes, costs, priceDecimals, currency }: Summary): string {
  const savings = costs.map((home) => toUnits(computeSaving(home), priceDecimals + 3));
  const createBars = (name: string, colour: string, sign: number): readonly FigureSeries[] => {
    const values = savings.map((saved) => (Math.sign(saved) === sign ? saved : undefined));
    return values.some((one) => one !== undefined) ? [{ name, colour, kind: 'bars', values }] : [];
  };
  return renderFigure({
    title: 'Each home against the grid alone',
    unit: currency,
    label: (index) => homes[index]?.name ?? '',
    hasNames: true,
    isStacked: true,
    series: [...createBars('Better off', NEIGHBOURS, 1), ...createBars('Worse off', ALARM, -1)],
  });
}

function plotSufficiency({ homes, alone, community }: Summary): string {
  return renderFigure({
    title: 'Consumption that the roofs can cover',
    unit: '%',
    label: (index) => homes[index]?.name ?? '',
    hasNames: true,
    series: [
      {
        name: 'Each home alone',
        total: `${alone} %`,
        colour: ROOF,
        kind: 'bars',
        values: homes.map((home) => home.selfSufficiency),
      },
      {
        name: 'As a community',
        total: `${community} %`,
        colour: NEIGHBOURS,
        kind: 'line',
        values: homes.map(() => community),
      },
    ],
  });
}

function renderChain(summary: Summary): string {
  const roots = createTable('State roots', summary.roots, [
    { title: 'node', of: ({ name }) => name },
    { title: 'height', of: ({ height }) => String(height) },
    { title: 'state root', of: ({ stateRoot }) => stateRoot },
  ]);
  const hasChanged = summary.duties.some(({ credits }) => new Set(credits).size > 1);
  return renderSection('Chain', [
    renderColumns([plotFinality(summary), ...(hasChanged ? [plotCredit(summary)] : [])]),
    ...[tabulateRun(summary), tabulateValidators(summary), roots].map(renderDetails),
  ]);
}

const BINS = 30;

function plotFinality({ latenciesMs }: Summary): string {
  const mostMs = latenciesMs.reduce((most, ms) => Math.max(most, ms), 1);
  const counts = Array.from({ length: BINS }, () => 0);
  for (const ms of latenciesMs) {
    const bin = Math.min(BINS - 1, Math.floor((ms / mostMs) * BINS));
    counts[bin] = (counts[bin] ?? 0) + 1;
  }
  return renderFigure({
    title: 'Real time from submitting a transaction to its final block',
    unit: 'transactions',
    label: (index) => `${whole((index * mostMs) / BINS)} ms`,
    series: [{ name: 'Transactions', colour: GRID, kind: 'bars', values: counts }],
  });
}

const CREDIT_COLOURS = [INK, BATTERY, ROOF, GRID];

const findLowestCredit = ({ credits, credit }: Duty): number =>
  Math.min(credit, ...credits.filter((one) => one !== undefined));

/** Shows the homes whose credit fell lowest, as many as can be told apart. */
function plotCredit(summary: Summary): string {
  const lowest = summary.duties
    .toSorted((a, b) => findLowestCredit(a) - findLowestCredit(b))
    .slice(0, CREDIT_COLOURS.length);
  return renderFigure({
    title: 'Credit of the homes behind the validators',
    unit: 'points of 100',
    label: labelPeriods(summary),
    series: lowest.map(({ home, credits }, index) => ({
      name: home,
      colour: CREDIT_COLOURS[index] ?? GRID,
      kind: 'line',
      values: credits,
    })),
  });
}
