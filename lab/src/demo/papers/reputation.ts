// Paper 002: the three users and three providers of its table 2 trade over a feeder with a thin
// line. One provider delivers less than it sells, and its reputation limits its choice.
import type { PeriodIndex } from '../../../../core/src/amount.js';
import { assert } from '../../../../core/src/assert.js';
import { MINUTE_MS } from '../../../../core/src/time.js';
import { MARKET_ID, periodMsOf } from '../../network/genesis.js';
import { edgesOf, type Layout } from '../../network/layout.js';
import { createCast, createProfiles, type Declaration, drawFactor } from './knownQuantities.js';
import type { Paper, Stage } from './paper.js';
import { tellReputation, UNRELIABLE } from './reputationStory.js';

/** Table 2, whose prices are read as fen. The paper gives no energies; above 0 a node sells. */
const TABLE_2 = [
  ['D2', 1200, 0.9],
  ['U2', -1500, 1],
  ['D3', 800, 0.97],
  ['U3', -800, 0.95],
  ['U1', -800, 0.97],
  ['D1', 1200, 1],
] as const;
/** The part of its offer that the unreliable provider delivers. */
const DELIVERED = 0.5;
/** A rating takes three periods to reach the board, and not every board offers a choice. */
const PERIODS = 6;
const START_MS = Date.UTC(2026, 5, 21, 10);

/** Two providers and a solar plant that does not trade are behind the thin line. */
const LINES = [
  { id: 'main', from: 'substation', to: 'town', capacityW: 10_000_000n },
  { id: 'thin-line', from: 'town', to: 'hill', capacityW: 1_500_000n },
];
const LAYOUT: Layout = {
  lines: LINES,
  edges: edgesOf(LINES),
  places: TABLE_2.map(([name]) => (name === 'D2' || name === 'D3' ? 'hill' : 'town')),
  plantsW: { hill: 500_000 },
};

function listDeclarations([name, kWh, price]: (typeof TABLE_2)[number], seed: number) {
  return Array.from({ length: PERIODS }, (_, period): Declaration => {
    const declaredKwh = Math.round(kWh * (period === 0 ? 1 : drawFactor(0.1, seed, name, period)));
    return { declaredKwh, meteredKwh: declaredKwh * (name === UNRELIABLE ? DELIVERED : 1), price };
  });
}

/** The owners order the first period at the prices of table 2. Later their agents set them. */
function placeFirstOrders({ community }: Stage): void {
  const { homes, clock } = community;
  const place = { market: MARKET_ID, period: homes.periods[0] as PeriodIndex };
  for (const [i, [, kWh, price]] of TABLE_2.entries()) {
    const side = kWh > 0 ? 'sell' : 'buy';
    const bid = {
      side,
      energyWh: BigInt(1000 * Math.abs(kWh)),
      price: BigInt(Math.round(1000 * price)),
    } as const;
    const refusal = homes.all[i]?.agent.wish(place, { bid }, { nowMs: clock.now(), leadMs: 0 });
    assert(refusal === undefined, 'the market takes the orders of table 2');
  }
}

export function createReputationPaper(seed: number): Paper {
  const declarations = {
    source: `paper 002, seed ${seed}`,
    startMs: START_MS,
    periodMs: periodMsOf('reputation'),
    homes: new Map(TABLE_2.map((row) => [row[0], listDeclarations(row, seed)])),
  };
  return {
    id: '002',
    subject: 'reputation decides the choice of partners, on a congested line',
    options: { market: 'reputation', retail: '1.2', feedIn: '0.7', forecastError: 1 - DELIVERED },
    params: { cUp: '0.1', ratingMs: 10 * MINUTE_MS, grants: { cleanKwh: '0.005' } },
    layout: LAYOUT,
    profiles: createProfiles(declarations),
    green: ['D1', 'D2', 'D3'],
    cast: { wrapForecast: createCast(declarations).wrapForecast },
    departures: [
      'The known quantities, feeder, fees and points are ours.',
      'Formula 5 uses the rank, as table 3 does, not the reputation itself.',
    ],
    begin(stage) {
      placeFirstOrders(stage);
      return () => undefined;
    },
    tell: tellReputation,
  };
}
