// The election of the validator that proposes first (consensus 3.9): a term begins with the genesis
// file or a vote, and the block after its end ranks the candidates and begins the next one.
import type { ChainMs } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import { CHAIN_HOUR_MS } from '../../../core/src/time.js';
import { electionOf } from '../../../market/src/reputation/election.js';
import { offencesOf } from '../centres/evidence.js';
import type { Chain } from '../chain.js';
import type { ChangeRule } from '../changes/rule.js';
import { networkOf, validatorsOf } from '../draw.js';
import { ACCOUNTS } from '../schema.js';
import type { World } from '../world.js';
import { createActivityCheck } from './activity.js';
import { findBar } from './bookkeeper.js';
import { computeTermEnergy, readTotals, WH_PER_KWH } from './counts.js';
import { ELECTION, type Election, type ElectionCandidate, TERM_COUNTS } from './tables.js';

interface At {
  readonly world: World;
  readonly chain: Chain;
  readonly timeMs: bigint;
}

/** Notes where the households of the present validators stand, and forgets all others. */
function beginTerm({ world, chain }: At, next: Election): void {
  world.set(ELECTION, '', next);
  const running = (next.hours === 0 ? [] : networkOf(world).validators).filter(
    ({ creditOf }) => world.get(ACCOUNTS, creditOf)?.role === 'prosumer',
  );
  const kept = new Set(running.map(({ creditOf }) => keyText(creditOf)));
  for (const { key } of world.entries(TERM_COUNTS))
    if (!kept.has(keyText(key))) world.delete(TERM_COUNTS, key);
  for (const { id, creditOf } of running) {
    const offences = offencesOf(world, id).count;
    world.set(TERM_COUNTS, creditOf, { offences, ...readTotals(world, chain, creditOf) });
  }
}

function rankCandidates({ world, chain, timeMs }: At, minKwh: number): ElectionCandidate[] {
  const isActive = createActivityCheck(world, chain, timeMs);
  const all = validatorsOf(world, chain, timeMs).flatMap((validator) => {
    const household = validator.creditOf;
    const start = world.get(TERM_COUNTS, household);
    if (start === undefined) return [];
    const bar =
      findBar(world, validator, start.offences) ?? (isActive(household) ? undefined : 'inactive');
    const energy = computeTermEnergy(readTotals(world, chain, household), start);
    const offences = offencesOf(world, validator.id).count;
    return [{ household, offences, bar, energy, credit: validator.credit }] as const;
  });
  // All households have one grid and so one emission factor, which cannot change their order.
  const candidates = all.map(({ energy, bar, credit }) => ({
    emissionG: energy.uncoveredWh,
    meteredWh: energy.meteredWh,
    votes: 0,
    reputation: BigInt(credit),
    normal: bar === undefined,
  }));
  const order = electionOf(candidates, all.length, BigInt(minKwh) * WH_PER_KWH);
  const ranked = new Set(order.flatMap((index) => all[index] ?? []));
  return [...ranked, ...all.filter((one) => !ranked.has(one))].map((one) => ({
    household: one.household,
    candidacy: ranked.has(one) ? 'ranked' : (one.bar ?? 'tooLittleEnergy'),
    offences: one.offences,
  }));
}

const addTerms = (fromMs: bigint, hours: number, terms = 1n): ChainMs =>
  (fromMs + terms * BigInt(hours) * CHAIN_HOUR_MS) as ChainMs;

/** Called as a block begins, with the time of the block before it. */
export function holdElection(world: World, chain: Chain, timeMs: bigint): void {
  const at = { world, chain, timeMs };
  const running = world.get(ELECTION, '');
  if (running === undefined) {
    const { electionHours: hours, electionMinKwh: minKwh } = chain.consensus;
    if (hours > 0) beginTerm(at, { hours, minKwh, endMs: addTerms(timeMs, hours), candidates: [] });
    return;
  }
  const { hours, minKwh } = running;
  if (hours === 0 || timeMs < running.endMs) return;
  // After an outage of several terms there is one election.
  const terms = (timeMs - running.endMs) / addTerms(0n, hours) + 1n;
  const endMs = addTerms(running.endMs, hours, terms);
  beginTerm(at, { hours, minKwh, endMs, candidates: rankCandidates(at, minKwh) });
}

/** The validators begin, change or end the elections. The last result holds until the next one. */
export const election: ChangeRule<'election'> = {
  check(_, { market, hours, minKwh }) {
    if (market !== '') return 'BAD_ENCODING';
    const { electionHours, electionMinKwh } = CONSENSUS_RANGES;
    const fits = hours <= electionHours.max && minKwh >= 1 && minKwh <= electionMinKwh.max;
    return fits ? undefined : 'PARAM_RANGE';
  },
  carryOut(context, { hours, minKwh }) {
    const candidates = hours === 0 ? [] : (context.world.get(ELECTION, '')?.candidates ?? []);
    beginTerm(context, { hours, minKwh, endMs: addTerms(context.timeMs, hours), candidates });
  },
};
