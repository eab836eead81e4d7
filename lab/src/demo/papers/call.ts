// Paper 000: the six users of its table 1 bid in a sealed auction, green energy first.
import { present } from '../../../../core/src/assert.js';
import { formatCount } from '../../../../core/src/plural.js';
import { periodMsOf } from '../../network/genesis.js';
import { GRID, lighten, NEIGHBOURS } from '../../results/figure.js';
import { plotByHome, plotTrades } from './charts.js';
import { createCast, createProfiles, type Declaration, drawFactor } from './knownQuantities.js';
import type { Evidence, Paper, Telling } from './paper.js';
import { type Fields, sumField } from './receipts.js';
import type { Scene } from './story.js';
import { WiredMeters } from './wiredMeters.js';
import { createWords } from './words.js';

/** Table 1: the user, its kWh (above 0 it sells) and its price. */
const TABLE_1 = [
  ['ESS', 56, '0.437'],
  ['PV', 52, '0.434'],
  ['CPS', 154, '0.438'],
  ['A', -125, '0.623'],
  ['B', -121, '0.515'],
  ['EV', -29, '0.44'],
] as const;
const GREEN = ['ESS', 'PV', 'A'];
/** Table 4: these two deviate from their declarations by 5 %. */
const DEVIATIONS: Readonly<Record<string, number>> = { CPS: 0.95, A: 1.05 };
const MAX_DEVIATION = 0.05;
/** In table 1 the green sellers are also the cheapest, so CPS undercuts them afterwards. */
const LOWER_ASK = 0.41;
const PERIODS = 3;

/** The first period is the paper's; the seed varies the others. */
function listDeclarations([name, kWh, quote]: (typeof TABLE_1)[number], seed: number) {
  const price = Number(quote);
  return Array.from({ length: PERIODS }, (_, period): Declaration => {
    if (period === 0) return { declaredKwh: kWh, meteredKwh: kWh * (DEVIATIONS[name] ?? 1), price };
    const declaredKwh = Math.round(kWh * drawFactor(0.2, seed, name, 'declared', period));
    const meteredKwh = declaredKwh * drawFactor(MAX_DEVIATION, seed, name, 'metered', period);
    return { declaredKwh, meteredKwh, price: name === 'CPS' ? LOWER_ASK : price };
  });
}

const isGreenQueue = (trade: Fields): boolean => trade.getText('biddingRound') === '1';

function tellGreen({ receipts, sales, summary }: Evidence): Scene {
  const { energy, price } = createWords(summary);
  const asks = receipts
    .listTransactions('revealBid')
    .filter((bid) => bid.getText('side') === 'sell');
  const passedOver = sales.flatMap((trade) => {
    const same = asks.filter((ask) => ask.getText('period') === trade.getText('period'));
    const own = same.find(({ home }) => home === trade.home);
    const cheaper = same.find(
      (ask) => !GREEN.includes(ask.home) && own && ask.getAmount('price') < own.getAmount('price'),
    );
    return isGreenQueue(trade) && own && cheaper ? [{ trade, own, cheaper }] : [];
  });
  return {
    name: 'Green',
    shown: { greenTradesBeforeCheaper: passedOver.length },
    describe() {
      const { trade, own, cheaper } = present(passedOver[0], 'a green trade came first');
      return (
        `Later ${cheaper.home} asked ${price(cheaper.getAmount('price'))} and ${own.home} ` +
        `${price(own.getAmount('price'))}, yet ${trade.getText('counterparty')} first bought ` +
        `${energy(trade.getAmount('energyWh'))} of green energy from ${own.home}.`
      );
    },
  };
}

function tellBids({ receipts, sales, summary }: Evidence): Scene {
  const reveals = receipts.listTransactions('revealBid');
  return {
    name: 'Bids',
    shown: {
      bidsSealed: receipts.listTransactions('sealBid').length,
      bidsRevealed: reveals.length,
      trades: sales.length,
    },
    describe() {
      const first = sales.filter(({ source }) => source === sales[0]?.source);
      return (
        `Storage ESS, PV, generator CPS and three loads revealed ${reveals.length} sealed bids. ` +
        `Those of table 1 matched: ${createWords(summary).trades(first)}.`
      );
    },
  };
}

const findDeviationWh = (line: Fields): bigint =>
  line.getAmount('importWh') + line.getAmount('exportWh') - line.getAmount('declaredWh');

function tellSettlement({ receipts, summary }: Evidence): readonly Scene[] {
  const { energy, money } = createWords(summary);
  const lines = receipts.listEvents('settlement');
  const balanced = lines.filter(
    (line) =>
      line.getText('tradedWh') === line.getText('declaredWh') &&
      findDeviationWh(line) !== 0n &&
      line.getAmount('gridCharge') + line.getAmount('gridCredit') > 0n,
  );
  const rewarded = lines.filter((line) => line.getAmount('reward') > 0n);
  const describeBalancing = (): string => {
    const line = balanced.find(({ home }) => home === 'CPS') ?? present(balanced[0], 'a deviation');
    const deviationWh = findDeviationWh(line);
    const [charge, credit] = [line.getAmount('gridCharge'), line.getAmount('gridCredit')];
    return (
      `The grid balanced ${formatCount(balanced.length, 'deviation')}. ${line.home} metered ` +
      `${energy(deviationWh)} ${deviationWh < 0n ? 'less' : 'more'} than it had traded, and ` +
      `${charge > 0n ? `paid ${money(charge)}` : `got ${money(credit)}`} for that.`
    );
  };
  return [
    {
      name: 'Balancing',
      shown: { deviationsBalanced: balanced.length },
      describe: describeBalancing,
    },
    {
      name: 'Rewards',
      shown: { rewardsPaid: rewarded.length },
      describe: () =>
        `Accurate declarations earned ${formatCount(rewarded.length, 'reward')}, ` +
        `${money(sumField(rewarded, 'reward'))} in all.`,
    },
  ];
}

function tellMeters({ receipts }: Evidence, { read }: WiredMeters): Scene {
  const onChain = receipts.listEvents('reading');
  const reported = read.filter(({ home, registers }) =>
    onChain.some(
      (line) =>
        line.home === home &&
        line.getAmount('endMs') === BigInt(registers.endMs) &&
        line.getAmount('importWh') === registers.importWh &&
        line.getAmount('exportWh') === registers.exportWh,
    ),
  );
  return {
    name: 'Meters',
    shown: { dlt645Readings: reported.length },
    describe: () => `${reported.length} readings went from simulated DL/T 645 meters to the chain.`,
  };
}

function tell(evidence: Evidence, meters: WiredMeters): Telling {
  const { receipts, sales, summary } = evidence;
  const lines = receipts.listEvents('settlement');
  return {
    scenes: [
      tellBids(evidence),
      tellGreen(evidence),
      ...tellSettlement(evidence),
      tellMeters(evidence, meters),
    ],
    charts: [
      plotTrades('The first auction, in the order of matching', sales, [
        { name: 'Green queue', colour: NEIGHBOURS, has: isGreenQueue },
        { name: 'Other queue', colour: GRID, has: (trade) => !isGreenQueue(trade) },
      ]),
      plotByHome(summary, { title: 'Rewards and payments for balancing', unit: 'money', lines }, [
        { name: 'Rewards', colour: NEIGHBOURS, field: 'reward' },
        { name: 'Paid to the grid', colour: GRID, field: 'gridCharge' },
        { name: 'Paid by the grid', colour: lighten(GRID), field: 'gridCredit' },
      ]),
    ],
  };
}

export function createCallPaper(seed: number): Paper {
  const declarations = {
    source: `paper 000, seed ${seed}`,
    startMs: Date.UTC(2026, 5, 21, 9, 15),
    periodMs: periodMsOf('call'),
    homes: new Map(TABLE_1.map((row) => [row[0], listDeclarations(row, seed)])),
  };
  const meters = new WiredMeters();
  return {
    id: '000',
    subject: 'sealed bids for the next quarter hour, with green energy first',
    options: { market: 'call', retail: '0.7', feedIn: '0.3', forecastError: MAX_DEVIATION },
    profiles: createProfiles(declarations),
    green: GREEN,
    cast: {
      ...createCast(declarations),
      carryRegisters: (home, registers) => meters.show(home, registers),
    },
    departures: [
      'The paper assumes known quantities, so these homes do not forecast.',
      'Seals are salted SHA-256: an unsalted SHA-1 of a price can be guessed.',
    ],
    begin:
      ({ community }) =>
      () =>
        meters.readAll(community.clock.now()),
    tell: (evidence) => tell(evidence, meters),
  };
}
