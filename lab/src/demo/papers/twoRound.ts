// Paper 001: the eight users of its table 1 trade in a double auction of two rounds.
import { MemoryKeep } from '../../../../client/src/agent/keep.js';
import { DEFAULT_TERMS, parseTerms } from '../../../../client/src/agent/terms.js';
import type { PeriodIndex, WattHour } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { findPaperMarket } from '../../../../operator/src/genesis/papers.js';
import { MARKET_ID, periodMsOf } from '../../network/genesis.js';
import { GRID, NEIGHBOURS, ROOF } from '../../results/figure.js';
import { Homes } from '../homes.js';
import { introductions } from '../introduce.js';
import { openWallet, submitByHand } from './byHand.js';
import { plotByHome, plotTrades } from './charts.js';
import {
  createCast,
  createProfiles,
  type Declaration,
  type Declarations,
  drawFactor,
} from './knownQuantities.js';
import type { Evidence, Paper, Stage, Telling } from './paper.js';
import { type Fields, sumValue } from './receipts.js';
import type { Scene } from './story.js';
import { createWords } from './words.js';

/** Table 1: the user, its kWh (above 0 it sells), its quote and its reserve price. */
const TABLE_1 = [
  ['S1', 220, 0.41, '0.34'],
  ['S2', 540, 0.45, '0.41'],
  ['S3', 435, 0.5, '0.45'],
  ['S4', 300, 0.45, '0.40'],
  ['B1', -400, 0.53, '0.58'],
  ['B2', -480, 0.51, '0.56'],
  ['B3', -830, 0.49, '0.55'],
  ['B4', -500, 0.46, '0.53'],
] as const;
const TARIFFS = { retail: '0.59', feedIn: '0.31' };
const PRICE_DECIMALS = 3;
const MAX_DEVIATION = 0.05;
const PERIODS = 2;
const SPAN = { startMs: Date.UTC(2026, 5, 21, 9), periodMs: periodMsOf('two-round') };

/** An auction has no market orders, so two further users trade in a continuous order book. */
const BOOK = {
  id: 'book',
  mechanism: 'continuous',
  periodMs: SPAN.periodMs,
  offsets: { open: -86_400_000, gate: -300_000 },
  params: TARIFFS,
};
const GUEST_KWH = 100;
const trade = (kWh: number): Declaration => ({ declaredKwh: kWh, meteredKwh: kWh, price: 0.47 });
const GUESTS: Declarations = {
  ...SPAN,
  source: 'two further users',
  homes: new Map([
    ['S5', Array(PERIODS).fill(trade(GUEST_KWH))],
    ['B5', Array(PERIODS).fill(trade(-GUEST_KWH))],
  ]),
};

/** The first period is the paper's; afterwards the seed varies the energies, and meters deviate. */
function listDeclarations([name, kWh, price]: (typeof TABLE_1)[number], seed: number) {
  return Array.from({ length: PERIODS }, (_, period): Declaration => {
    if (period === 0) return { declaredKwh: kWh, meteredKwh: kWh, price };
    const declaredKwh = Math.round(kWh * drawFactor(0.1, seed, name, 'declared', period));
    const factor =
      name === 'S1' ? 1 - MAX_DEVIATION : drawFactor(MAX_DEVIATION, seed, name, period);
    return { declaredKwh, meteredKwh: declaredKwh * factor, price };
  });
}

/** The agent of S5 places a limit order for each period, and the owner of B5 takes it. */
function beginGuests(stage: Stage): () => void {
  const { network, community } = stage;
  const { clock, outbox } = community;
  const { genesis } = network;
  const wallets = network.homes.slice(TABLE_1.length).map((keys) => openWallet(stage, keys));
  const buyer = present(wallets[1], 'B5 has keys');
  for (const parcel of introductions(wallets, genesis, clock.now())) outbox.add(parcel);
  const guests = new Homes({
    ...createCast(GUESTS),
    genesis: { ...genesis, accounts: genesis.accounts.slice(TABLE_1.length) },
    market: present(
      genesis.markets.find(({ id }) => id === BOOK.id),
      'the order book',
    ),
    profiles: createProfiles(GUESTS),
    wallets,
    keepOf: () => new MemoryKeep(),
    taste: { seed: 0, error: 0 },
    termsOf: (home) => ({ ...DEFAULT_TERMS, paused: home === buyer.name }),
    send(parcel) {
      outbox.add(parcel);
      if (parcel.kind !== 'order' || parcel.about === undefined) return;
      const period = BigInt(parcel.about.startMs / SPAN.periodMs) as PeriodIndex;
      const energyWh = BigInt(1000 * GUEST_KWH) as WattHour;
      const body = {
        market: BOOK.id,
        period,
        side: 'buy' as const,
        energyWh,
        price: undefined,
        type: '',
      };
      submitByHand(stage, buyer, { kind: 'marketOrder', body, after: parcel.id });
    },
  });
  return () => guests.turn(clock.now());
}

const isOfAuction = (line: Fields): boolean => line.getText('market') === MARKET_ID;
const isOfRound = (round: number) => (sale: Fields) =>
  sale.getText('biddingRound') === String(round);

function tellRounds({ receipts, sales, summary }: Evidence): readonly Scene[] {
  const { trades, price } = createWords(summary);
  const auctioned = sales.filter(isOfAuction);
  const [first, second] = [auctioned.filter(isOfRound(1)), auctioned.filter(isOfRound(2))];
  const findQuote = (home: string, sale: Fields): string => {
    const order = receipts
      .listTransactions('order')
      .find((one) => one.home === home && one.getText('period') === sale.getText('period'));
    return price(present(order, 'a trade has its orders').getAmount('price'));
  };
  const describeSecond = (): string => {
    const sale = present(second[0], 'a trade of round 2');
    const buyer = sale.getText('counterparty');
    return (
      `${sale.home} asked ${findQuote(sale.home, sale)} and ${buyer} bid ` +
      `${findQuote(buyer, sale)}. ` +
      `Their agents adjusted both quotes within the reserve prices: ${trades([sale])}.`
    );
  };
  return [
    {
      name: 'Round 1',
      shown: { tradesInRound1: first.length },
      describe: () =>
        'The orders of table 1 matched by price, then time: ' +
        `${trades(first.filter(({ source }) => source === first[0]?.source))}.`,
    },
    {
      name: 'Round 2',
      shown: {
        pricesAdjusted: receipts.listTransactions('adjust').length,
        tradesInRound2: second.length,
      },
      describe: describeSecond,
    },
  ];
}

function tellMarketOrder({ receipts, sales, summary }: Evidence): Scene {
  const orders = new Set(receipts.listTransactions('marketOrder').map(({ source }) => source));
  const filled = sales.filter(({ source }) => orders.has(source));
  return {
    name: 'At market',
    shown: { marketOrdersFilled: filled.length },
    describe: () =>
      `An order without a price took a waiting one at once: ` +
      `${createWords(summary).trades(filled.slice(0, 1))}.`,
  };
}

function tellDeviation({ receipts, sales, summary }: Evidence): Scene {
  const { energy, money } = createWords(summary);
  const settled = receipts.listEvents('settlement').flatMap((line) => {
    const own = sales.filter(
      (sale) => sale.home === line.home && sale.getText('period') === line.getText('period'),
    );
    const [agreed, paid] = [sumValue(own), line.getAmount('energyMoney')];
    const isShort = own.length > 0 && line.getAmount('shortfallWh') > 0n && paid < agreed;
    return isShort ? [{ line, agreed, paid }] : [];
  });
  return {
    name: 'Deviation',
    shown: { deviationsSettled: settled.length },
    describe() {
      const { line, agreed, paid } = present(settled[0], 'a shortfall');
      return (
        `Later ${line.home} sold ${energy(line.getAmount('tradedWh'))} and lacked ` +
        `${energy(line.getAmount('shortfallWh'))}. Only delivered energy was paid: ` +
        `${money(paid)} of ${money(agreed)}.`
      );
    },
  };
}

function tell(evidence: Evidence): Telling {
  const { receipts, sales, summary } = evidence;
  const auctioned = sales.filter(isOfAuction);
  const lines = receipts.listEvents('settlement');
  return {
    followed: auctioned.find(isOfRound(2)),
    scenes: [...tellRounds(evidence), tellMarketOrder(evidence), tellDeviation(evidence)],
    charts: [
      plotTrades('The first auction, in the order of matching', auctioned, [
        { name: 'Round 1', colour: NEIGHBOURS, has: isOfRound(1) },
        { name: 'Round 2, after adjusted quotes', colour: ROOF, has: isOfRound(2) },
      ]),
      plotByHome(summary, { title: 'What each user ordered and traded', unit: 'kWh', lines }, [
        { name: 'Ordered', colour: GRID, field: 'declaredWh' },
        { name: 'Traded', colour: NEIGHBOURS, field: 'tradedWh' },
      ]),
    ],
  };
}

export function createTwoRoundPaper(seed: number): Paper {
  const declarations = {
    ...SPAN,
    source: `paper 001, seed ${seed}`,
    homes: new Map(TABLE_1.map((row) => [row[0], listDeclarations(row, seed)])),
  };
  const reserves = new Map<string, object>(
    TABLE_1.map(([name, kWh, , reserve]) => [
      name,
      { [kWh > 0 ? 'sellFrom' : 'buyUpTo']: reserve },
    ]),
  );
  return {
    id: '001',
    subject: 'a double auction whose agents adjust prices for a second round',
    options: { ...TARIFFS, market: 'two-round', forecastError: MAX_DEVIATION },
    modules: findPaperMarket('001').modules,
    profiles: createProfiles(declarations),
    green: [],
    cast: {
      ...createCast(declarations),
      termsOf: (home) => parseTerms(reserves.get(home), PRICE_DECIMALS),
    },
    guests: { profiles: createProfiles(GUESTS), market: BOOK },
    departures: [
      'The paper assumes known quantities, so these homes do not forecast.',
      'Formula 2 is applied twice, because once does not give table 2.',
      'The paper only defines market orders: S5 and B5 use a second market.',
    ],
    begin: beginGuests,
    tell,
  };
}
