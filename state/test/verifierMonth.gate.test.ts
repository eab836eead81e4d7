// A month of verification among 20 households (verification 2, 6). To keep it cheap, the chain's
// draw, ballot rule and judgement run on trades and registers that the test writes, without blocks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { keyText, u64be } from '../../core/src/bytes.js';
import { weightOf } from '../../core/src/draw.js';
import { sha256, ZERO_HASH } from '../../core/src/hash.js';
import type { TxOf } from '../../core/src/tx.js';
import { judgeDelivery, sealVerdict, VERDICTS } from '../../core/src/verification.js';
import type { MarketStep } from '../src/boundary/step.js';
import { Ledger } from '../src/ledger/ledger.js';
import { ACCOUNTS, PERIODS, REGISTERS, TRADES } from '../src/schema.js';
import type { ApplyContext } from '../src/tx/context.js';
import { openPeriod } from '../src/tx/orders.js';
import { drawHouseholds } from '../src/verification/drawHouseholds.js';
import { NEW_VERIFIER, VERIFIER_DUTIES, VERIFIERS } from '../src/verification/dutyTables.js';
import { attest, judgeBallots } from '../src/verification/households.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from './harness.js';

const MONTH_PERIODS = 30 * 96;
const NAMES = Array.from({ length: 20 }, (_, i) => `home ${i}`);
/** The first home guesses; the next nine have less credit than the rest. */
const GUESSER = 0;
const LOW_CREDIT = 60;

const consensus = { validatorMinCredit: LOW_CREDIT };
const chain = new TestChain(testGenesis(NAMES, { consensus }), QUICK);
const ids = NAMES.map((name) => chain.id(person(name)));
const meters = NAMES.map((name) => chain.id(person(`${name} meter`)));
const findId = (place: number) => present(ids[place % ids.length], 'a home');
const findAccount = (world: MarketStep['world'], place: number) =>
  present(world.get(ACCOUNTS, findId(place)), 'an account');

/** Five trades of 100 Wh between changing pairs; every other period, half of each is delivered. */
function openStep(period: PeriodIndex): MarketStep {
  const world = chain.world();
  const market = present(chain.at.chain.markets[0], 'a market');
  const key = { market: market.id, period };
  const endMs = ((period + 1n) * PERIOD) as ChainMs;
  for (const [i, meter] of meters.entries())
    for (const at of [endMs - PERIOD, endMs]) {
      const wh = BigInt(i + (at < endMs ? 0 : period % 2n === 0n ? 100 : 50)) as WattHour;
      const registers = { importWh: wh, exportWh: wh, sequence: 1n, spread: false };
      world.set(REGISTERS, { meter, endMs: at as ChainMs }, registers);
    }
  const terms = { energyWh: 100n as WattHour, price: 200n as Price, biddingRound: 1, green: false };
  for (let i = 0; i < 5; i++) {
    const [seller, buyer] = [findId(Number(period) + i), findId(Number(period) + i + 10)];
    world.set(TRADES, { index: BigInt(i), ...key }, { seller, buyer, ...terms });
  }
  world.set(PERIODS, key, { ...openPeriod(world, market, key), trades: 5 });
  const timeMs = (endMs + 300_000n) as ChainMs;
  const ledger = new Ledger(world, chain.at.chain, { id: ZERO_HASH, ...key });
  const due = { step: 'markReading', biddingRound: 1, part: 0, timeMs, ...key } as const;
  return { world, chain: chain.at.chain, ledger, market, due, timeMs };
}

/** Returns the places of the households that were drawn. */
function verifyPeriod(step: MarketStep): readonly number[] {
  const { world, due } = step;
  drawHouseholds(step, sha256(u64be(due.period)));
  const drawn = world.entries(VERIFIER_DUTIES).map(({ key, value: { salt, checks } }) => {
    const place = ids.findIndex((id) => keyText(id) === keyText(key.account));
    const voter = { chainId: step.chain.chainId, salt, ...key };
    const seals = checks.map((check, i) => {
      const guess = present(VERDICTS[(salt[i] ?? 0) % 2], 'a verdict');
      return sealVerdict(voter, check, place === GUESSER ? guess : judgeDelivery(check));
    });
    const context = step as unknown as ApplyContext;
    const tx = { sender: key.account, body: { seals, ...key } } as unknown as TxOf<'attest'>;
    const writes = attest(context, tx);
    if (typeof writes === 'string') assert.fail(writes);
    writes(context);
    return place;
  });
  judgeBallots(step);
  // Only the records outlive the period.
  const next = chain.world();
  for (const place of drawn) next.set(ACCOUNTS, findId(place), findAccount(world, place));
  next.takeOver();
  return drawn;
}

test('over a month the draws follow the weights, and a home that guesses sinks', (t) => {
  const start = chain.world();
  for (const [place, id] of ids.entries()) {
    const credit = place > GUESSER && place < 10 ? LOW_CREDIT : 100;
    start.set(ACCOUNTS, id, { ...findAccount(start, place), credit });
    start.set(VERIFIERS, id, { ...NEW_VERIFIER, isWilling: true });
  }
  start.takeOver();
  const tallies = ids.map(() => ({ drawn: 0, expected: 0 }));
  for (let period = 1; period <= MONTH_PERIODS; period++) {
    const step = openStep(BigInt(period) as PeriodIndex);
    const weights = ids.map((_, place) => weightOf(findAccount(step.world, place)));
    const total = weights.reduce((sum, weight) => sum + weight);
    const drawn = verifyPeriod(step);
    assert.equal(drawn.length, 4);
    for (const [place, tally] of tallies.entries()) {
      tally.drawn += drawn.includes(place) ? 1 : 0;
      tally.expected += (drawn.length * (weights[place] ?? 0)) / total;
    }
  }
  t.diagnostic(tallies.map(({ drawn, expected }) => `${drawn}/${Math.round(expected)}`).join(' '));
  // Three standard deviations, and 10 % because nobody is drawn twice in a period.
  for (const { drawn, expected } of tallies)
    assert.ok(Math.abs(drawn - expected) < 3 * Math.sqrt(expected) + expected / 10);
  const counts = tallies.map(({ drawn }) => drawn);
  const [guesser = 0, ...low] = counts.slice(0, 10);
  const leastOfFullCredit = Math.min(...counts.slice(10));
  assert.ok(Math.max(...low) < leastOfFullCredit);
  assert.ok(guesser < leastOfFullCredit / 3, 'with the same credit, it is drawn far less often');
});
