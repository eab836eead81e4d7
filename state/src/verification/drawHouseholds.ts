// Half way to the reading deadline, the chain draws the households that verify a period and gives
// each of them up to three deliveries to check (verification 2, 4).
import { NO_MONEY } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { encodeWire } from '../../../core/src/codec/codec.js';
import { isEligible, weightOf } from '../../../core/src/draw.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import {
  MAX_CHECKS_PER_VERIFIER,
  MAX_VERIFIERS_PER_CONTRACT,
  MAX_VERIFIERS_PER_PERIOD,
} from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { baseCommittee, drawByWeight } from '../../../core/src/select.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { periodTimes } from '../boundary/timing.js';
import { isCountersigned } from '../confirmation/tallies.js';
import { ACCOUNTS, hasSubstance, PERIODS, REGISTERS } from '../schema.js';
import { type Home, homesOf } from '../settlement/homes.js';
import { isSuspended } from '../tx/context.js';
import { findPeriodVersion } from '../versions/versions.js';
import { BALLOT_DEADLINES, VERIFIER_DUTIES, VERIFIERS } from './dutyTables.js';
import { isPartyTo, type Measured, measureDeliveries } from './measure.js';

interface Candidate {
  readonly account: AccountId;
  readonly weight: number;
}

interface Assignment {
  readonly account: AccountId;
  readonly checks: Measured['check'][];
}

function listCandidates(step: MarketStep, homes: readonly Home[]): readonly Candidate[] {
  const { world, chain, timeMs } = step;
  return homes.flatMap(({ account }): readonly Candidate[] => {
    const verifier = world.get(VERIFIERS, account);
    if (verifier?.isWilling !== true) return [];
    const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
    const standing = { credit: owner.credit, suspended: isSuspended(owner, timeMs) };
    if (!isEligible(standing, chain.consensus.validatorMinCredit)) return [];
    // After an outage many periods are drawn at once, and a household holds one duty at a time.
    const isBusy = verifier.latest !== undefined && timeMs < verifier.latest.endMs;
    return [{ account, weight: isBusy ? 0 : weightOf(owner) }];
  });
}

function drawAccounts(
  { chain }: MarketStep,
  candidates: readonly Candidate[],
  seed: Hash,
): readonly AccountId[] {
  const share = baseCommittee(candidates.length, chain.consensus.committeeRatioPpm, 1);
  const weights = candidates.map(({ weight }) => weight);
  return drawByWeight(weights, seed, Math.min(share, MAX_VERIFIERS_PER_PERIOD)).map(
    (place) => present(candidates[place], 'a drawn candidate').account,
  );
}

/** Takes deliveries in random order; each goes to the verifiers that have the fewest so far. */
function assignChecks(
  accounts: readonly AccountId[],
  deliveries: readonly Measured[],
  seed: Hash,
): readonly Assignment[] {
  const assignments = accounts.map((account): Assignment => ({ account, checks: [] }));
  const evenly = deliveries.map(() => 1);
  for (const place of drawByWeight(evenly, seed, accounts.length * MAX_CHECKS_PER_VERIFIER)) {
    const delivery = present(deliveries[place], 'a drawn delivery');
    const free = assignments
      .filter(({ checks }) => checks.length < MAX_CHECKS_PER_VERIFIER)
      .filter(({ account }) => !isPartyTo(delivery, account))
      .sort((a, b) => a.checks.length - b.checks.length);
    for (const { checks } of free.slice(0, MAX_VERIFIERS_PER_CONTRACT)) checks.push(delivery.check);
  }
  return assignments.filter(({ checks }) => checks.length > 0);
}

/** A value that only whoever may read every meter can compute. */
function hashRegisters({ world, market, due }: MarketStep): Hash {
  const { deliveryEnd } = periodTimes(market, due.period);
  const registers = world.entries(REGISTERS, deliveryEnd.toString());
  return sha256(encodeWire(registers.flatMap(({ value }) => [value.importWh, value.exportWh])));
}

/** Part of the step `markReading`; returns its work. */
export function drawHouseholds(step: MarketStep, beacon: Hash): number {
  const { world, chain, market, due } = step;
  const key = periodKey(step);
  if (!supports(findPeriodVersion(chain, market, due.period), 'householdsVerify')) return 0;
  if (isCountersigned(world)) return 0;
  const record = world.get(PERIODS, key);
  // A retried step runs after its deadline, when nobody could vote any more.
  if (record === undefined || !hasSubstance(record) || step.retriedMs !== undefined) return 0;
  if (world.entries(VERIFIERS).length === 0) return 0;
  const homes = homesOf(step);
  const deliveries = measureDeliveries(step, homes);
  const work = homes.length + deliveries.length;
  if (deliveries.length === 0) return work;
  const computeSeed = (tag: string): Hash =>
    sha256(encodeWire([tag, beacon, market.id, due.period]));
  const accounts = drawAccounts(step, listCandidates(step, homes), computeSeed('verifiers'));
  const assignments = assignChecks(accounts, deliveries, computeSeed('verified-deliveries'));
  if (assignments.length === 0) return work;
  const secret = hashRegisters(step);
  const endMs = record.settleAtMs;
  world.set(BALLOT_DEADLINES, key, { endMs });
  for (const { account, checks } of assignments) {
    world.set(
      VERIFIER_DUTIES,
      { ...key, account },
      {
        checks: checks.map((check) => ({ vote: undefined, ...check })),
        salt: sha256(encodeWire(['ballot-salt', beacon, secret, account])),
        seals: [],
        outcome: 'open',
        earned: NO_MONEY,
      },
    );
    const verifier = present(world.get(VERIFIERS, account), 'a drawn household has volunteered');
    world.set(VERIFIERS, account, { ...verifier, latest: { endMs, ...key } });
  }
  return work;
}
