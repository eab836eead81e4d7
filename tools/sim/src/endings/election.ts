// Scenarios in which an elected validator proposes first, and then stops or lies (consensus 3.9).
// The simulator's checkers fail every run in which two nodes finalise different blocks.
import type { ChainMs, WattHour } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { equalBytes, toHex } from '../../../../core/src/bytes.js';
import { MISSED_TURNS } from '../../../../core/src/limits.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import { keyOfPerson } from '../town/people.js';
import { Town } from '../town/town.js';
import { type Ending, expect } from './ending.js';
import { goesOn } from './goesOn.js';

const PERIOD_MS = 900_000;
/** By validator: its home's import. Validator 2 wins, and validator 0 is next in line. */
const IMPORTS_WH = [2000n, 3000n, 1000n, 4000n];
const [WINNER, SECOND] = [2, 0];
const [FIRST_HOME, FIRST_METER] = [2000, 3000];

/** A town that has counted its homes' imports, and whose first term is still running. */
function createTown(seed: number, liars: readonly number[] = []): Town {
  const households = IMPORTS_WH.map((_, node) => FIRST_HOME + node);
  const accounts = households.map((home, node) => ({
    publicKey: toHex(keyOfPerson(home)),
    balance: '100',
    pMaxImport: '17',
    pMaxExport: '17',
    meter: {
      number: String(node).padStart(12, '0'),
      market: 'spot',
      publicKey: toHex(keyOfPerson(FIRST_METER + node)),
    },
  }));
  const params = { feedIn: '0.08', retail: '0.30' };
  const trade = { accounts, markets: [{ id: 'spot', mechanism: 'metered', params }] };
  const consensus = { electionHours: 1, electionMinKwh: 1, maxIdleMs: 120_000 };
  const town = new Town({ seed, validators: 4, consensus, trade, households, liars });
  town.pass(PERIOD_MS);
  town.blocks(1);
  for (const [node, wh] of IMPORTS_WH.entries()) {
    const registers = { importWh: wh as WattHour, exportWh: 0n as WattHour, sequence: 1n };
    town.do(FIRST_METER + node, 'reading', { endMs: BigInt(PERIOD_MS) as ChainMs, ...registers });
  }
  return town;
}

const isFirst = (town: Town, node: number): boolean =>
  equalBytes(present(town.next.proposers[0], 'a height has a proposer'), town.keyOf(node));

const waitForTurn = (town: Town, node: number): number =>
  town.until(`validator ${node} proposes first`, () => isFirst(town, node), HOUR_MS);

function expectLeads(town: Town, node: number): string {
  const how = goesOn(town);
  expect(equalBytes(town.newest.proposer, town.keyOf(node)), `validator ${node} does not propose`);
  return how;
}

const deadWinner: Ending = {
  name: 'the elected validator stops',
  rules: 'consensus 3.9',
  promise: 'four heights take a second round; the next in line leads until the winner is back',
  play(seed) {
    const town = createTown(seed);
    waitForTurn(town, WINNER);
    town.blocks(1);
    const from = town.chain.length;
    town.stop(WINNER);
    waitForTurn(town, SECOND);
    const slow = town.chain.slice(from).filter(({ header }) => header.round > 0).length;
    expect(slow === MISSED_TURNS, `${slow} heights were slow`);
    expectLeads(town, SECOND);
    town.start(present(town.nodes[WINNER], 'a validator'));
    waitForTurn(town, WINNER);
    return `${slow} heights were slow; once it was back, ${expectLeads(town, WINNER)}`;
  },
};

const lyingWinner: Ending = {
  name: 'the elected validator shows some one block, and others another one',
  rules: 'consensus 3.9, 6.2',
  promise: 'it loses the right without a vote, and the next in line leads',
  play(seed) {
    const town = createTown(seed, [WINNER]);
    waitForTurn(town, SECOND);
    return `it was out by block ${town.chain.length}; ${expectLeads(town, SECOND)}`;
  },
};

export const ELECTION_SCENARIOS: readonly Ending[] = [deadWinner, lyingWinner];
