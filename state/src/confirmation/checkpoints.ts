// Notes a checkpoint as a block begins, and fixes each day's roster with it (confirmation 1, 2, 7).
import { type ChainMs, NO_MONEY } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { encode, encodeWire } from '../../../core/src/codec/codec.js';
import { drawTickets, type Roster, type RosterEntry } from '../../../core/src/countersigning.js';
import {
  MAX_ROSTER,
  MIN_JUDGED_BLOCKS,
  MIN_ROSTER,
} from '../../../core/src/countersigningLimits.js';
import { isEligible, weightOf } from '../../../core/src/draw.js';
import { sha256 } from '../../../core/src/hash.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import { supports } from '../../../core/src/rules.js';
import { CHAIN_DAY_MS, MINUTE_MS } from '../../../core/src/time.js';
import type { Chain } from '../chain.js';
import type { ChangeRule } from '../changes/rule.js';
import { type Account, ACCOUNTS, METERS } from '../schema.js';
import { findLayout } from '../sheets/layout.js';
import { isSuspended, isUnbound } from '../tx/context.js';
import { VERIFIERS } from '../verification/dutyTables.js';
import { keepRecord } from '../verification/households.js';
import type { World } from '../world.js';
import {
  type Checkpoint,
  COUNTERSIGNATURES,
  COUNTERSIGNING,
  type Countersigning,
  ROSTERS,
  type RosterId,
} from './tables.js';

const NEVER_SIGNED: Countersigning = {
  minutes: 0,
  tallies: 0n,
  itemisedAfterMs: undefined,
  checkpoint: undefined,
  roster: undefined,
};

/** Whether the rules keep a household off the roster because its meter has ended. */
export function hasMovedOut(
  world: Pick<World, 'get'>,
  chain: Chain,
  { partner }: Account,
): boolean {
  if (partner === undefined || !supports(chain.version, 'dropsLeavers')) return false;
  const meter = world.get(METERS, partner);
  return meter !== undefined && isUnbound(meter);
}

function listCandidates(world: World, chain: Chain, timeMs: bigint): readonly RosterEntry[] {
  const all = world.entries(VERIFIERS).flatMap(({ key: account, value }) => {
    const owner = present(world.get(ACCOUNTS, account), 'a volunteer has its account');
    const standing = { credit: owner.credit, suspended: isSuspended(owner, timeMs) };
    if (!value.isWilling || !isEligible(standing, chain.consensus.validatorMinCredit)) return [];
    if (hasMovedOut(world, chain, owner)) return [];
    return [{ account, publicKey: owner.publicKey, weight: weightOf(owner) }];
  });
  if (all.length <= MAX_ROSTER) return all;
  const seed = sha256(encodeWire(['roster', chain.chainId, timeMs / CHAIN_DAY_MS]));
  return drawTickets(all, seed, MAX_ROSTER).map((i) => present(all[i], 'a drawn candidate'));
}

/** A day with few blocks was an outage, in which nobody could sign. */
function judgeAbsent(world: World, roster: Roster, { height }: Checkpoint): void {
  if (height - roster.height < MIN_JUDGED_BLOCKS) return;
  for (const { account } of roster.candidates)
    if ((world.get(COUNTERSIGNATURES, account)?.checkpoint.height ?? 0n) < roster.height)
      keepRecord({ world }, account, { outcome: 'missed', earned: NO_MONEY });
}

function renewRoster(
  { world, chain }: { readonly world: World; readonly chain: Chain },
  { roster: id, checkpoint: before }: Countersigning,
  checkpoint: Checkpoint,
): RosterId | undefined {
  const { height, timeMs } = checkpoint;
  const old = id && world.get(ROSTERS, id.number);
  const isSameDay = old !== undefined && old.timeMs / CHAIN_DAY_MS === timeMs / CHAIN_DAY_MS;
  if (isSameDay && old.candidates.length >= MIN_ROSTER) return id;
  // Without an earlier checkpoint, households have just begun to countersign again.
  if (old && before && !isSameDay) judgeAbsent(world, old, checkpoint);
  const roster = { height, timeMs, candidates: listCandidates(world, chain, timeMs) };
  if (isSameDay && roster.candidates.length <= old.candidates.length) return id;
  const number = id === undefined ? 0n : id.number + 1n;
  world.set(ROSTERS, number, roster);
  return { number, hash: sha256(encode(ROSTERS.value, roster)) };
}

export function noteCheckpoint(
  world: World,
  chain: Chain,
  { height, hash, timeMs }: Omit<Checkpoint, 'tallies'>,
): void {
  const old = world.get(COUNTERSIGNING, '');
  let next = old ?? { ...NEVER_SIGNED, minutes: chain.consensus.checkpointMinutes };
  if (next.minutes === 0) return;
  // Tags are derived from the secret of the sheets.
  if (next.itemisedAfterMs === undefined && findLayout(world) === 'sheets')
    next = { ...next, itemisedAfterMs: height === 0n ? (0n as ChainMs) : timeMs };
  const spanMs = BigInt(next.minutes * MINUTE_MS);
  const isDue = next.checkpoint === undefined || next.checkpoint.timeMs / spanMs < timeMs / spanMs;
  if (isDue && height > 0n) {
    const checkpoint = { height, hash, timeMs, tallies: next.tallies };
    next = { ...next, checkpoint, roster: renewRoster({ world, chain }, next, checkpoint) };
  }
  if (next !== old) world.set(COUNTERSIGNING, '', next);
}

export const countersigning: ChangeRule<'countersigning'> = {
  check(_, { market, minutes }) {
    if (market !== '') return 'BAD_ENCODING';
    return minutes > CONSENSUS_RANGES.checkpointMinutes.max ? 'PARAM_RANGE' : undefined;
  },
  carryOut({ world }, { minutes }) {
    const old = world.get(COUNTERSIGNING, '') ?? NEVER_SIGNED;
    const ended = minutes === 0 && { itemisedAfterMs: undefined, checkpoint: undefined };
    world.set(COUNTERSIGNING, '', { ...old, minutes, ...ended });
  },
};
