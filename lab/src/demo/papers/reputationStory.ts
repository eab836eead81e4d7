// The story of paper 002, read from the chain and from the boards that the homes' agents saw.
import type { PeriodNews, QuoteNews } from '../../../../client/src/agent/news.js';
import { largest, PPM } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { formatCount } from '../../../../core/src/plural.js';
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import { ALARM, type Figure, GRID } from '../../results/figure.js';
import { congestionOf } from '../feederSummary.js';
import type { Evidence, Telling } from './paper.js';
import { sumField } from './receipts.js';
import type { Scene } from './story.js';
import { createWords } from './words.js';

export const UNRELIABLE = 'D2';

/** What a board let one home do (market-reputation 1.6). */
interface Choice {
  readonly home: string;
  readonly period: bigint;
  /** The quotes on the other side. */
  readonly others: number;
  /** Those of them whose prices meet the home's. */
  readonly possible: number;
  readonly range: number;
}

function listChoices({ period, sellers = [], buyers = [] }: PeriodNews, { receipts }: Evidence) {
  const describe = (own: QuoteNews, others: readonly QuoteNews[], sign: bigint): Choice => ({
    home: receipts.findName(own.account),
    period,
    others: others.length,
    possible: others.filter(({ price }) => sign * (price - own.price) >= 0n).length,
    range: own.range,
  });
  return [
    ...sellers.map((seller) => describe(seller, buyers, 1n)),
    ...buyers.map((buyer) => describe(buyer, sellers, -1n)),
  ];
}

/** With as many quotes on the other side, only a lower rank gives a home a smaller range. */
export function listNarrowed(own: readonly Choice[]): readonly (Choice & { before: number })[] {
  return own.flatMap((choice) => {
    const first = own.find(({ others }) => others === choice.others) ?? choice;
    const before = Math.min(first.range, choice.possible);
    return choice.range < before ? [{ ...choice, before }] : [];
  });
}

const toPercent = (ppm: bigint): number => Math.round((100 * Number(ppm)) / Number(PPM));

function tellReputationScene(evidence: Evidence): Scene {
  const { receipts, seen, summary } = evidence;
  const choices = seen
    .filter(({ phase }) => phase === 'choose')
    .flatMap((board) => listChoices(board, evidence));
  const narrowed = listNarrowed(choices.filter(({ home }) => home === UNRELIABLE));
  const contracts = receipts.listEvents('deal').filter(({ home }) => home === UNRELIABLE);
  const bad = receipts
    .listTransactions('rate')
    .filter((rating) => rating.home !== UNRELIABLE && rating.getText('good') === 'false')
    .filter((rating) =>
      contracts.some((one) => one.getText('contract') === rating.getText('contract')),
    );
  const describe = (): string => {
    const { period, range, possible, before } = present(narrowed[0], 'a narrowed choice');
    return (
      `${UNRELIABLE} delivered too little and got ${formatCount(bad.length, 'bad rating')}. For ` +
      `${timeOfDay(Number(period) * summary.periodMs)}, its lower rank let it trade ` +
      `with ${range} ` +
      `of ${possible} possible partners, instead of ${before}.`
    );
  };
  const choicesChangedByReputation = new Set(narrowed.map(({ period }) => period)).size;
  return {
    name: 'Ranking',
    shown: { badRatings: bad.length, choicesChangedByReputation },
    describe,
  };
}

function tellCongestion({ receipts, summary }: Evidence): Scene {
  const periods = summary.feeder?.periods ?? [];
  const flags = periods.flatMap(({ period, lines }) =>
    lines.flatMap((line) => line.flags.map((flag) => ({ period, ...flag }))),
  );
  const priced = flags.filter(({ fee }) => fee !== '0');
  const answers = receipts
    .listTransactions('choose')
    .filter((choice) =>
      priced.some(
        ({ period, biddingRound }) =>
          choice.getText('period') === period && choice.getText('biddingRound') === biddingRound,
      ),
    );
  const { limited, cutContracts, curtailedWh } = congestionOf(periods);
  const describe = (): string => {
    const { energy, price } = createWords(summary);
    const fee = price(priced.map((flag) => BigInt(flag.fee)).reduce(largest, 0n));
    return (
      `(1) The thin line was flagged in ${formatCount(priced.length, 'round')}, with ` +
      `fees of up to ` +
      `${fee} ${summary.currency}/kWh. (2) Buyers chose other sellers or less energy ` +
      `${formatCount(answers.length, 'time')}. (3) The capacity check rejected ` +
      `${formatCount(limited, 'pair')}. (4) The grid operator curtailed ${energy(curtailedWh)}.`
    );
  };
  const shown = {
    congestionFeesSet: priced.length,
    choicesUnderCongestion: answers.length,
    pairsRejected: limited,
    contractsCurtailed: cutContracts,
  };
  return { name: 'Line', shown, describe };
}

function tellPoints({ receipts, summary }: Evidence): Scene {
  const grants = receipts.listEvents('grant').filter((grant) => grant.getAmount('paid') > 0n);
  const certificates = receipts.listEvents('certificate');
  return {
    name: 'Points',
    shown: { pointGrants: grants.length, certificatesIssued: certificates.length },
    describe: () =>
      `Clean energy earned points worth ${createWords(summary).money(sumField(grants, 'paid'))}, ` +
      `and its buyers got ${formatCount(certificates.length, 'certificate')} of 1,000 kWh.`,
  };
}

function plotReputation({ receipts, summary }: Evidence): Figure {
  const standings = receipts.listEvents('standing');
  const names = summary.homes.map(({ name }) => name);
  const listLast = (isUnreliable: boolean): readonly (number | undefined)[] =>
    names.map((name) => {
      const last = standings.findLast(({ home }) => home === name);
      return last && (name === UNRELIABLE) === isUnreliable
        ? toPercent(last.getAmount('reputation'))
        : undefined;
    });
  return {
    title: 'Reputation at the end, from ratings and deals',
    unit: '%',
    label: (index) => names[index] ?? '',
    hasNames: true,
    isStacked: true,
    series: [
      { name: 'Delivers too little', colour: ALARM, kind: 'bars', values: listLast(true) },
      { name: 'The others', colour: GRID, kind: 'bars', values: listLast(false) },
    ],
  };
}

export const tellReputation = (evidence: Evidence): Telling => ({
  scenes: [tellReputationScene(evidence), tellCongestion(evidence), tellPoints(evidence)],
  charts: [plotReputation(evidence)],
  // This provider is never curtailed, and delivers all that it sells.
  followed: evidence.receipts
    .listEvents('deal')
    .find((deal) => deal.home === 'D1' && deal.getText('state') === 'SETTLED'),
});
