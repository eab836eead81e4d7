// The feeder and the auctioneers of a run as tables for people, and as parts of its JSON document.
import { findingText } from '../../../community/src/meterChecks/feeder.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import type { Column } from '../../../platform/src/print.js';
import type { Auctioneer } from './auctioneers.js';
import {
  congestionOf,
  type FeederPeriod,
  type FeederSummary,
  type LineRow,
  lineRows,
} from './feederSummary.js';
import { createMoneyFormat, kWh, kWhMinimal, moneyWords } from './show.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import { formatCount } from '../../../core/src/plural.js';

const figure = <T>(title: string, of: (row: T) => string): Column<T> => ({
  title,
  of,
  right: true,
});

/** Of a large feeder. */
const MOST_LINES = 20;

export const fullness = ({ capacityWh, wantedWh, acceptedWh, finalWh }: LineRow): number =>
  Math.max(...[wantedWh, acceptedWh, finalWh].map(Number)) / Math.max(1, Number(capacityWh));

export const fullestLines = (feeder: FeederSummary): readonly LineRow[] =>
  [...lineRows(feeder)].sort((a, b) => fullness(b) - fullness(a)).slice(0, MOST_LINES);

export const LINES_TITLE = 'Lines, the fullest first (highest kWh in any period of the run)';

export function lineColumns({ isReputation }: FeederSummary, writing: Writing): Column<LineRow>[] {
  const { price } = moneyWords(writing.priceDecimals);
  return [
    { title: 'line', of: (line) => line.id },
    { title: 'from', of: (line) => line.from },
    { title: 'to', of: (line) => line.to },
    figure('capacity', (line) => kWh(line.capacityWh)),
    figure('accepted', (line) => kWh(line.acceptedWh)),
    figure('in the end', (line) => kWh(line.finalWh)),
    ...(isReputation
      ? [
          figure<LineRow>('periods congested', ({ flagged }) => (flagged > 0 ? `${flagged}` : '')),
          figure<LineRow>('wanted', ({ flagged, wantedWh }) => (flagged > 0 ? kWh(wantedWh) : '')),
          figure<LineRow>(`fee ${writing.currency}/kWh`, ({ fee }) => (fee > 0n ? price(fee) : '')),
        ]
      : []),
  ];
}

/** Says whether the homes' meters agree with that of the feeder. */
export function describeMeters({ findings, periods }: FeederSummary): string {
  const wrong = findings.filter(({ fits }) => fits === false);
  const last = wrong.at(-1);
  const fitting = findings.filter(({ fits }) => fits === true).length;
  return last
    ? `in ${wrong.length} of ${formatCount(findings.length, 'period')}, last until ` +
        `${timeOfDay(Number(last.endMs))} UTC, ${findingText(last)}`
    : `agree with the feeder's meter in ${fitting} of ${formatCount(periods.length, 'period')}`;
}

/** What was done about full lines, and what the meter of the feeder found. */
export function feederFacts(feeder: FeederSummary, writing: Writing): [string, string][] {
  const { limited, limitedWh, fees, ...cuts } = congestionOf(feeder.periods);
  const { amount } = createMoneyFormat(writing);
  const { isReputation } = feeder;
  const meters = describeMeters(feeder);
  const lost = `${kWh(limitedWh)} kWh, LINE_LIMIT`;
  if (!isReputation)
    return [
      ['limited by a line', `${formatCount(limited, 'bid')}; unmatched energy ${lost}`],
      ['meters', meters],
    ];
  return [
    ['void', `${formatCount(limited, 'pair')} in all bidding rounds together (${lost})`],
    ['congestion fees', `${amount(fees)} on the contracts that remain valid`],
    [
      'curtailed',
      `${kWh(cuts.curtailedWh)} kWh of ${formatCount(cuts.cutContracts, 'signed contract')}; ` +
        `${amount(cuts.refund)} was refunded to the buyers`,
    ],
    ['meters', meters],
  ];
}

/** Decimal strings in kWh and currency. */
export function feederDocument(feeder: FeederSummary, decimals: number): object {
  const { price, moneyMinimal } = moneyWords(decimals);
  const sums = (periods: readonly FeederPeriod[]) => {
    const of = congestionOf(periods);
    return {
      ...{ limited: of.limited, limitedEnergy: kWhMinimal(of.limitedWh) },
      ...{ fees: moneyMinimal(of.fees), curtailedContracts: of.cutContracts },
      ...{ curtailed: kWhMinimal(of.curtailedWh), refund: moneyMinimal(of.refund) },
    };
  };
  return {
    ...sums(feeder.periods),
    homes: Object.fromEntries(feeder.homes),
    lines: lineRows(feeder).map(({ id, from, to, flagged, ...line }) => ({
      ...{ id, from, to, capacity: kWhMinimal(line.capacityWh), periodsFlagged: flagged },
      wanted: flagged > 0 ? kWhMinimal(line.wantedWh) : null,
      ...{ accepted: kWhMinimal(line.acceptedWh), final: kWhMinimal(line.finalWh) },
      fee: price(line.fee),
    })),
    periods: feeder.periods.map((one) => ({
      ...{ period: one.period, ...sums([one]) },
      flagged: one.lines.filter(({ flags }) => flags.length > 0).map(({ id }) => id),
      rounds: one.rounds.map((round) => ({
        ...{ round: Number(round.biddingRound), contracts: Number(round.contracts) },
        ...{ energy: kWhMinimal(BigInt(round.contractWh)), limited: Number(round.limited) },
        limitedEnergy: kWhMinimal(BigInt(round.limitedWh)),
      })),
    })),
    meters: feeder.findings.map(({ endMs, fits, unaccountedWh, suspects }) => ({
      ...{ end: new Date(Number(endMs)).toISOString(), fits: fits ?? null },
      unaccounted: kWhMinimal(BigInt(unaccountedWh)),
      suspects: suspects.map(({ meter, mistake }) => ({ home: meter?.home ?? null, mistake })),
    })),
  };
}

export const AUCTIONEERS_TITLE = 'Auctioneers (kWh), and the results that their homes published';

export const AUCTIONEER_COLUMNS: readonly Column<Auctioneer>[] = [
  { title: 'node', of: (one) => one.node },
  figure('homes', (one) => String(one.homes.length)),
  figure('bids held', (one) => String(one.bids)),
  figure('matched', (one) => kWh(one.matchedWh)),
  { title: 'passes bids to', of: (one) => one.parent ?? 'the grid' },
  figure('offers', (one) => kWh(one.handedOnWh.sell)),
  figure('demand', (one) => kWh(one.handedOnWh.buy)),
  figure('results agreed', (one) => String(one.agreed)),
  figure('differed', (one) => String(one.differed)),
];

export const auctioneerDocument = (one: Auctioneer): object => ({
  ...{ node: one.node, parent: one.parent ?? null, homes: one.homes },
  ...{ bids: one.bids, trades: one.trades, matched: kWhMinimal(one.matchedWh) },
  handedOn: { sell: kWhMinimal(one.handedOnWh.sell), buy: kWhMinimal(one.handedOnWh.buy) },
  results: { agreed: one.agreed, differed: one.differed },
});
