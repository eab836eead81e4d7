// Validators verify deliveries (market-bilateral V4, V5): a committee that is drawn after a period
// was settled says what each contract of it came to. Who is right is drawn more often and pays less
// for a default; who is wrong or silent is drawn less often. This is the rule of version 5: in
// later periods households verify (households.ts).
import type { ChainMs } from '../../../core/src/amount.js';
import { supports } from '../../../core/src/rules.js';
import { present } from '../../../core/src/assert.js';
import { concatBytes, equalBytes, u64be, utf8ToBytes } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { orderByDraw } from '../../../core/src/draw.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { baseCommittee } from '../../../core/src/select.js';
import { done, type Due, type MarketStep, type StepResult } from '../boundary/step.js';
import type { Chain } from '../chain.js';
import { networkOf, validatorsOf } from '../draw.js';
import { payArrears } from '../ledger/arrears.js';
import { recordVote } from '../markets/bilateral/record.js';
import { grant } from '../points/grants.js';
import { DELIVERIES, OLD_SETTLEMENTS, type PeriodKey, periodGroup } from '../schema.js';
import type { TxRule } from '../tx/context.js';
import { findPeriodVersion } from '../versions/versions.js';
import type { World } from '../world.js';
import { BALLOT_DEADLINES } from './dutyTables.js';
import { judgeBallots } from './households.js';
import { VERIFYING } from './tables.js';

/** Time to answer, in periods: a node may restart, and demo chains run fast. */
const ANSWER_PERIODS = 4n;
/** `reviewed` of round 1 ends the review of listings, before delivery. */
export const AFTER_DELIVERY = 2;

const RESULT = utf8ToBytes('dpoa-result');
const SEED = utf8ToBytes('dpoa-deliveries');

/** What the contracts of a period came to, all of them. */
function resultOf(world: World, key: PeriodKey): Hash {
  const all = world.entries(DELIVERIES, periodGroup(key));
  return sha256(concatBytes(...all.map(({ value }) => encode(DELIVERIES.value, value))));
}

/** A ballot says it together with its sender: none can be copied from another. */
const answerOf = (result: Hash, validator: AccountId): Hash =>
  sha256(concatBytes(RESULT, result, validator));

/** The last part of the settlement is done: there is something to verify where credit counts. */
export function beginVerifying(step: MarketStep): void {
  const { world, chain, market, due } = step;
  const timeMs = step.retriedMs ?? step.timeMs;
  const { period } = due;
  const key = { market: market.id, period };
  const { credit, payment } = market.params;
  const version = findPeriodVersion(chain, market, period);
  if (!supports(version, 'verify') || supports(version, 'householdsVerify')) return;
  if (!credit || payment !== 'delivered') return;
  if (world.entries(DELIVERIES, periodGroup(key)).length === 0) return;
  const endMs = (timeMs + ANSWER_PERIODS * market.periodMs) as ChainMs;
  world.set(VERIFYING, key, { result: resultOf(world, key), committee: [], ballots: [], endMs });
}

/** Before the steps of a block: committees for what its parent has settled. */
export function drawVerifiers(
  world: World,
  chain: Chain,
  { beacon, timeMs }: { readonly beacon: Hash; readonly timeMs: bigint },
): void {
  for (const { key, value } of world.entries(VERIFYING)) {
    if (value.committee.length > 0) continue;
    const place = concatBytes(utf8ToBytes(key.market), u64be(key.period));
    const seed = sha256(concatBytes(SEED, beacon, place));
    const validators = validatorsOf(world, chain, timeMs);
    const { committeeRatioPpm, validatorMinCredit: minCredit } = chain.consensus;
    const count = baseCommittee(validators.length, committeeRatioPpm);
    const committee = orderByDraw(validators, { seed, minCredit, count }).map(
      (one) => present(validators[one], 'a place of the set').id,
    );
    world.set(VERIFYING, key, { ...value, committee });
  }
}

export const verify: TxRule<'verify'> = ({ world, timeMs }, { body, sender }) => {
  const key = { market: body.market, period: body.period };
  const open = world.get(VERIFYING, key);
  if (open === undefined) return 'NOT_FOUND';
  if (timeMs >= open.endMs) return 'WRONG_PHASE';
  if (!open.committee.some((id) => equalBytes(id, sender))) return 'NOT_ALLOWED';
  if (open.ballots.some(({ validator }) => equalBytes(validator, sender))) return 'ALREADY_VOTED';
  return () => {
    const right = equalBytes(body.result, answerOf(open.result, sender));
    const ballots = [...open.ballots, { validator: sender, right }];
    world.set(VERIFYING, key, { ...open, ballots });
  };
};

/** When the answers of a period are counted. */
export const verificationsDue = (world: World): readonly Due[] =>
  [...world.entries(VERIFYING), ...world.entries(BALLOT_DEADLINES)].map(({ key, value }) => ({
    ...{ ...key, step: 'reviewed', biddingRound: AFTER_DELIVERY },
    ...{ timeMs: value.endMs, part: 0 },
  }));

/** Who said nothing is judged where the chain did not stand still, and they still validate. */
export function countVerified(step: MarketStep): StepResult {
  const { world, market, due, timeMs } = step;
  const key = { market: due.market, period: due.period };
  if (world.get(BALLOT_DEADLINES, key) !== undefined) return judgeBallots(step);
  const { committee, ballots } = present(world.get(VERIFYING, key), 'it is due');
  const stoodStill = timeMs >= due.timeMs + market.periodMs;
  const { validators } = networkOf(world);
  for (const id of committee) {
    const hasAnswered = ballots.some(({ validator }) => equalBytes(validator, id));
    const isHere = !stoodStill && validators.some((one) => equalBytes(one.id, id));
    if (!hasAnswered && !isHere) continue;
    const isRight = ballots.some((one) => one.right && equalBytes(one.validator, id));
    recordVote(world, id, isRight);
    if (isRight)
      grant(step, { account: id, cause: 'verification', market, period: due.period, count: 1n });
  }
  payArrears(step.ledger);
  world.delete(VERIFYING, key);
  return done(committee.length);
}

/** What a validator has to answer now, from its own state. */
export function unanswered(
  world: World,
  { id, timeMs }: { readonly id: AccountId; readonly timeMs: bigint },
): readonly (PeriodKey & { readonly result: Hash; readonly endMs: ChainMs })[] {
  return world.entries(VERIFYING).flatMap(({ key, value }) => {
    const { committee, ballots, endMs } = value;
    const isAsked = committee.some((one) => equalBytes(one, id)) && timeMs < endMs;
    if (!isAsked || ballots.some(({ validator }) => equalBytes(validator, id))) return [];
    // A correction came since: what was settled first is asked for.
    const isCorrected = world.entries(OLD_SETTLEMENTS, periodGroup(key)).length > 0;
    const result = isCorrected ? value.result : resultOf(world, key);
    return [{ ...key, endMs, result: answerOf(result, id) }];
  });
}
