// Paper 004: the ten generators and ten consumers of its tables 2 and 3 negotiate contracts. Two of
// them default in every period, as in the tables, and lose credit for it.
import { MemoryMeeting } from '../../../../client/src/agent/meeting.js';
import { present } from '../../../../core/src/assert.js';
import { periodMsOf } from '../../network/genesis.js';
import { beginOwners, NEW_PARTNER } from './bilateralOwners.js';
import { tellBilateral } from './bilateralStory.js';
import { createCast, createProfiles, type Declaration, drawFactor } from './knownQuantities.js';
import type { Paper } from './paper.js';

type Row = readonly [name: string, declaredKwh: number, meteredKwh: number, price: number];

/**
 * Tables 2 and 3, by the groups that negotiate with each other. Above 0 a node sells. Two partners
 * agree on the mean of their prices, which is then the price of the tables.
 */
const GROUPS: readonly (readonly Row[])[] = [
  [
    ['1', 100, 100, 0.64],
    ['g', -80, -80, 0.64],
    ['i', -10, -10, 0.64],
    ['j', -10, -10, 0.66],
  ],
  [
    ['2', 100, 90, 0.66],
    ['a', -50, -50, 0.66],
    ['b', -50, -50, 0.66],
  ],
  [
    ['3', 60, 60, 0.65],
    ['c', -70, -70, 0.65],
  ],
  [
    ['4', 60, 60, 0.67],
    ['d', -60, -60, 0.67],
  ],
  [
    ['5', 60, 60, 0.62],
    ['6', 70, 70, 0.64],
    ['e', -130, -100, 0.66],
  ],
  [
    ['7', 40, 40, 0.65],
    [NEW_PARTNER, -70, -70, 0.65],
  ],
  [
    ['8', 30, 30, 0.66],
    ['9', 30, 30, 0.66],
    ['h', -60, -60, 0.66],
  ],
  [['10', 10, 10, 0.65]],
];
/** The third default costs a validator its place in the draw, and the fourth shows the effect. */
const PERIODS = 4;
const MAX_DEVIATION = 0.3;

/** The first period is the paper's; afterwards the seed varies the shortfalls. */
function listDeclarations([name, declaredKwh, meteredKwh, price]: Row, seed: number) {
  return Array.from({ length: PERIODS }, (_, period): Declaration => {
    const factor = period === 0 ? 1 : drawFactor(0.2, seed, name, period);
    return {
      declaredKwh,
      meteredKwh: declaredKwh - Math.round(factor * (declaredKwh - meteredKwh)),
      price,
    };
  });
}

export function createBilateralPaper(seed: number): Paper {
  const rows = GROUPS.flat().sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  const declarations = {
    source: `paper 004, seed ${seed}`,
    startMs: Date.UTC(2026, 5, 21, 12),
    periodMs: periodMsOf('bilateral'),
    homes: new Map(rows.map((row) => [row[0], listDeclarations(row, seed)])),
  };
  const meetings = new Map(
    GROUPS.flatMap((group) => {
      const meeting = new MemoryMeeting();
      return group.map(([name]) => [name, meeting] as const);
    }),
  );
  return {
    id: '004',
    subject: 'negotiated contracts, and credit that decides who verifies',
    // Up to four validators are all in every committee.
    options: {
      market: 'bilateral',
      retail: '0.75',
      feedIn: '0.5',
      validators: 5,
      forecastError: MAX_DEVIATION,
    },
    profiles: createProfiles(declarations),
    // Agents pair the preferred source first, so the shortfall of e falls on 6, as in the tables.
    green: ['5'],
    params: { sources: ['solar'] },
    cast: {
      ...createCast(declarations),
      findMeeting: (home) => present(meetings.get(home), 'a node of the tables'),
    },
    departures: [
      'The tables give the quantities and partners. Credits start at 100.',
      "Validators review; a drawn home's objection only raises the alarm.",
    ],
    begin: beginOwners,
    tell: tellBilateral,
  };
}
