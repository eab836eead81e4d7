// The parts of a report that tell of places: the feeder with the flows on its lines, and the graph
// of auctioneers.
import { printMinimal } from '../../../core/src/decimal.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { type FeederSummary, type LineRow, lineRows, type Load, loadOf } from './feederSummary.js';
import { feederFacts, fullestLines, fullness, LINES_TITLE, lineColumns } from './gridWords.js';
import { renderColumns, renderDetails, renderFacts, renderSection } from './reportParts.js';
import { createMoneyFormat, kWh, moneyWords } from './show.js';
import type { Summary } from './summary.js';
import { createTable, type Table, tabulateAuctioneers } from './tables.js';
import { type Branch, treePicture } from './treePicture.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import {
  ALARM,
  type FigureSeries,
  GRID,
  INK,
  lighten,
  NEIGHBOURS,
  renderFigure,
} from '../results/figure.js';
import { formatCount } from '../../../core/src/plural.js';

/** A larger tree is no picture any more. */
const MOST_DRAWN = 120;
const MOST_PLOTS = 3;
const MOST_NAMES = 3;
/** Part of its capacity from which a line is told of. */
const NEARLY_FULL = 0.8;

const homesAt = (names: readonly string[] = []): readonly string[] =>
  names.length === 0
    ? []
    : [names.length > MOST_NAMES ? formatCount(names.length, 'home') : names.join(', ')];

export function feederParts(summary: Summary): string[] {
  const { feeder } = summary;
  if (feeder === undefined) return [];
  const fullest = fullestLines(feeder);
  const plotted = fullest.filter((line, i) => i === 0 || fullness(line) >= NEARLY_FULL);
  const parts = [
    renderFacts(feederFacts(feeder, summary)),
    ...(feeder.lines.length > MOST_DRAWN ? [] : [feederPicture(feeder, summary)]),
    renderColumns(plotted.slice(0, MOST_PLOTS).map((line) => flowPlot(feeder, line))),
    renderDetails(createTable(LINES_TITLE, fullest, lineColumns(feeder, summary))),
    ...(feeder.isReputation ? [renderDetails(roundsTable(feeder, summary))] : []),
  ];
  return [renderSection('Feeder', parts)];
}

function feederPicture(feeder: FeederSummary, writing: Writing): string {
  const { homes, plantsW, findings, lines } = feeder;
  const suspects = findings.findLast(({ fits }) => fits === false)?.suspects ?? [];
  const notesAt = (node: string): readonly string[] => [
    ...homesAt(homes.get(node)),
    ...Object.entries(plantsW)
      .filter(([at]) => at === node)
      .map(([, powerW]) => `solar plant, ${printMinimal(BigInt(powerW), 3)} kW`),
    ...suspects
      .filter(({ meter }) => homes.get(node)?.includes(meter?.home ?? ''))
      .map(({ meter, mistake }) => `meter of ${meter?.home}: ${mistake}?`),
  ];
  const branches = lineRows(feeder).map((line): Branch => {
    const isFull = line.flagged > 0 || fullness(line) >= NEARLY_FULL;
    const fee = line.fee > 0n ? [`fee ${createMoneyFormat(writing).price(line.fee)}`] : [];
    const labels = [
      line.id,
      `${kWh(line.acceptedWh)} of ${kWh(line.capacityWh)}`,
      ...(line.flagged > 0 ? [`${kWh(line.wantedWh)} requested`, ...fee] : []),
    ];
    const pen = { colour: isFull ? ALARM : NEIGHBOURS, width: 2 + 6 * Math.min(1, fullness(line)) };
    return { node: line.to, parent: line.from, notes: notesAt(line.to), labels, ...pen };
  });
  const root = lines.find(({ from }) => !lines.some(({ to }) => to === from))?.from ?? '';
  return treePicture(
    'The feeder: highest accepted flow on each line in one period, and its capacity (kWh)',
    [{ node: root, parent: undefined, notes: notesAt(root) }, ...branches],
    'Thicker lines carry more of their capacity; red lines were congested or nearly full. ' +
      'Flows include contracts and solar plants, but not what homes sell to or buy from the grid.',
  );
}

function flowPlot({ periods, isReputation }: FeederSummary, line: LineRow): string {
  const loads = periods.map((period) => loadOf(period, line.index));
  const bars = (name: string, colour: string, part: keyof Load): FigureSeries => ({
    ...{ name, colour, kind: 'bars' },
    values: loads.map((load) => Number(load[part]) / 1000),
  });
  const last = isReputation ? 'after curtailment, with' : 'with';
  return renderFigure({
    title: `Flow on ${line.id} against its capacity`,
    unit: 'kWh per period',
    label: (i) => timeOfDay(periods[i]?.startMs ?? 0),
    series: [
      ...(isReputation ? [bars('requested, in congested periods', lighten(GRID), 'wantedWh')] : []),
      bars('accepted by the check', lighten(NEIGHBOURS), 'acceptedWh'),
      bars(`${last} the plants' actual output`, NEIGHBOURS, 'finalWh'),
      {
        name: 'capacity',
        colour: INK,
        kind: 'dashed',
        values: periods.map(() => Number(line.capacityWh) / 1000),
      },
    ],
  });
}

function roundsTable({ periods }: FeederSummary, writing: Writing): Table {
  const { price, currency } = moneyWords(writing.priceDecimals);
  const rows = periods.flatMap(({ startMs, rounds, lines, cuts }) =>
    rounds.map((round, i) => {
      const flagged = lines.flatMap(({ id, flags }) =>
        flags
          .filter(({ biddingRound }) => biddingRound === round.biddingRound)
          .map(({ fee }) => `${id} (${price(BigInt(fee))})`),
      );
      const isCut = i === rounds.length - 1 && cuts.contracts !== '0';
      return [
        ...[i === 0 ? timeOfDay(startMs) : '', round.biddingRound, flagged.join(', ')],
        ...[round.contracts, kWh(BigInt(round.contractWh))],
        ...[round.limited, kWh(BigInt(round.limitedWh))],
        ...(isCut ? [kWh(BigInt(cuts.curtailedWh)), currency(BigInt(cuts.refund))] : ['', '']),
      ];
    }),
  );
  const head = [
    ...['delivery (UTC)', 'round', `congested (fee in ${writing.currency}/kWh)`],
    ...['contracts', 'kWh', 'void', 'kWh', 'curtailed later, kWh', `refund ${writing.currency}`],
  ];
  const columns = head.map((title, i) => ({ title, of: (row: readonly string[]) => row[i] ?? '' }));
  return { title: 'Bidding rounds', rows, columns };
}

export function auctioneerParts(summary: Summary): string[] {
  const { auctioneers: all = [] } = summary;
  if (all.length === 0) return [];
  const branches = all.map(
    ({ node, parent, homes, matchedWh, handedOnWh, bids, agreed, differed }): Branch => ({
      ...{ node, parent, colour: bids > 0 ? NEIGHBOURS : GRID },
      notes: [
        ...homesAt(homes),
        ...(bids > 0 ? [`matched ${kWh(matchedWh)}`] : []),
        ...(agreed + differed > 0 ? [`${agreed} agreed, ${differed} differed`] : []),
      ],
      labels:
        bids > 0
          ? [`\u2190 offers ${kWh(handedOnWh.sell)}`, `\u2190 demand ${kWh(handedOnWh.buy)}`]
          : [],
    }),
  );
  const picture = treePicture(
    'Energy that each auctioneer matched and passed on (kWh)',
    branches,
    'A bid goes first to the next bus on the left, or from the root to its first neighbour; ' +
      'what the root cannot match goes to the grid. Homes publish the results of their bus, and ' +
      'the chain compares them with its own.',
  );
  const drawn = all.length > MOST_DRAWN ? [] : [picture];
  return [renderSection('Auctioneers', [...drawn, renderDetails(tabulateAuctioneers(summary))])];
}
