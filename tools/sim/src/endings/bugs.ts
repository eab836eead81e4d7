// Scenarios in which some nodes have a bug in a settlement step and others do not (consensus 5b).
// The simulator's checkers fail every run in which two nodes finalise different blocks.
import type { ChainMs, PeriodIndex, WattHour } from '../../../../core/src/amount.js';
import { assert } from '../../../../core/src/assert.js';
import { toHex } from '../../../../core/src/bytes.js';
import { PRECOMMIT } from '../../../../core/src/vote.js';
import type { OnWrite } from '../../../../state/src/containment/supervisor.js';
import { PARKED } from '../../../../state/src/parking/tables.js';
import { BALANCES, CLOSED } from '../../../../state/src/schema.js';
import { keyOfPerson } from '../town/people.js';
import { Town } from '../town/town.js';
import { type Ending, expect } from './ending.js';

const [HOME, METER] = [2000, 2001];
const PERIOD_MS = 60_000;
const SETTLE_MS = 90_000;
const PERIOD = { market: 'spot', period: 0n as PeriodIndex };
/** 100.00 less 100 Wh at 0.30, in base units. */
const BALANCE_AFTER_BILL = 99_970_000n;
const VALIDATORS = [0, 1, 2, 3];

/** Fails in the part that books the grid's bills, after earlier parts have written. */
const failSettlement: OnWrite = (unit, { table }) =>
  assert(unit.kind !== 'step' || table !== 'balance', 'a bug in the settlement');

/** A town shortly before it settles its first period. The first centre always has the bug. */
function createTown(seed: number, buggy: readonly number[]): Town {
  const meter = { number: '000000000001', publicKey: toHex(keyOfPerson(METER)), market: 'spot' };
  const connection = { pMaxImport: '17', pMaxExport: '17' };
  const params = { feedIn: '0.08', retail: '0.30', readingDeadlineMs: SETTLE_MS - PERIOD_MS };
  const trade = {
    accounts: [{ publicKey: toHex(keyOfPerson(HOME)), balance: '100', ...connection, meter }],
    markets: [{ id: 'spot', mechanism: 'metered', periodMs: PERIOD_MS, params }],
  };
  const town = new Town({ seed, validators: 4, consensus: { maxIdleMs: 2000 }, trade });
  town.install([...buggy, ...town.centres.slice(0, 1)], failSettlement);
  town.pass(PERIOD_MS + 4000);
  const registers = { importWh: 100n as WattHour, exportWh: 0n as WattHour };
  town.do(METER, 'reading', { endMs: BigInt(PERIOD_MS) as ChainMs, ...registers, sequence: 1n });
  return town;
}

const isParked = (town: Town): boolean => town.state.get(PARKED, PERIOD) !== undefined;
const isSettled = (town: Town): boolean => town.state.get(CLOSED, PERIOD) !== undefined;
const countEvents = (town: Town, name: string): number => town.cluster.coverage.get(name);

function updateAll(town: Town): void {
  town.install(
    town.nodes.map(({ index }) => index),
    undefined,
  );
}

/** Updates every node, retries the period if it is parked, and checks the bill. */
function recover(town: Town): void {
  updateAll(town);
  town.until('the period is decided', () => isParked(town) || isSettled(town));
  if (isParked(town)) {
    const range = { market: 'spot', firstPeriod: PERIOD.period, lastPeriod: PERIOD.period };
    const change = town.do(0, 'retry', range);
    for (const validator of [1, 2]) town.do(validator, 'approve', { change, yes: true });
  }
  town.until('the period is settled', () => isSettled(town));
  town.blocks(3);
  const balance = town.state.get(BALANCES, town.idOf(HOME))?.available;
  expect(balance === BALANCE_AFTER_BILL, `the home has ${balance} after its bill`);
}

const oneOfFour: Ending = {
  name: 'one of four validators has a bug',
  rules: 'consensus 5b.3, 5b.8',
  promise: 'the step is executed; the nodes with the bug stop, and sync after their update',
  play(seed) {
    const town = createTown(seed, [0]);
    town.until('the period is settled', () => isSettled(town) || isParked(town));
    town.pass(10_000);
    // Validators outside the committee may prevote before they have executed the block.
    const outcome = isParked(town) ? 'parked' : 'executed';
    const stops = countEvents(town, 'ownFault');
    expect(isParked(town) || stops > 0, 'a node with the bug followed the settlement');
    recover(town);
    return `the step was ${outcome}; nodes with the bug stopped ${stops} times`;
  },
};

const twoOfFour: Ending = {
  name: 'two of four validators have a bug',
  rules: 'consensus 5b.3',
  promise: 'the chain waits, and goes on when a third validator is updated',
  play(seed) {
    const town = createTown(seed, [0, 1]);
    town.pass(SETTLE_MS);
    expect(!isParked(town) && !isSettled(town), 'a block with the step became final');
    expect(town.newest.timeMs < SETTLE_MS, 'a block after the step became final');
    const objections = countEvents(town, 'refused STEP_SUCCEEDS');
    expect(objections > 0, 'no validator objected to the parked step');
    town.install([1], undefined);
    town.until('the period is settled', () => isSettled(town));
    recover(town);
    return `the chain waited, with ${objections} objections`;
  },
};

const threeOfFour: Ending = {
  name: 'three of four validators have a bug',
  rules: 'consensus 5b.3, 5b.6',
  promise: 'the period is parked on every node, also one that syncs; a retry settles it',
  play(seed) {
    const town = createTown(seed, [0, 1, 2]);
    const [, standby = 0] = town.centres;
    town.stop(standby);
    town.until('the period is parked', () => isParked(town));
    town.blocks(5);
    town.cluster.silent.delete(standby);
    town.install([standby], undefined);
    town.blocks(3);
    expect(countEvents(town, 'ownFault') === 0, 'a node stopped');
    recover(town);
    return 'parked, synced by a node without the bug, retried';
  },
};

const updateWhileLocked: Ending = {
  name: 'all are updated while locked on a parked step',
  rules: 'consensus 5b.3a',
  promise: 'the locked block becomes final although the step now succeeds',
  play(seed) {
    const town = createTown(seed, VALIDATORS);
    const isLocked = (node: number): boolean =>
      town.nodes[node]?.lock()?.height === town.next.height;
    town.until('the step is due', () => town.cluster.queue.now() >= SETTLE_MS - 1, SETTLE_MS);
    town.cluster.network.faults.keeps = (_to, _from, message) =>
      message.type === 'vote' &&
      message.vote.step === PRECOMMIT &&
      message.vote.height === town.next.height &&
      town.cluster.queue.now() >= SETTLE_MS;
    town.until('all are locked', () => VALIDATORS.every(isLocked));
    updateAll(town);
    town.crashAll();
    town.until('the period is decided', () => isParked(town) || isSettled(town));
    expect(isParked(town), 'another block than the locked one became final');
    recover(town);
    return 'parked, then retried';
  },
};

export const BUG_SCENARIOS: readonly Ending[] = [
  oneOfFour,
  twoOfFour,
  threeOfFour,
  updateWhileLocked,
];
