// The validators over time (consensus 8.5e). NETWORK has those of the next block, so that who has a
// state needs nothing else to go on; a change waits in COMING until two heights later, and each
// header can name the validators of the next block, too.
import type { ErrorCode } from '../../../core/src/errors.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { MIN_TOLERANT_SET, sortById } from '../../../core/src/validators.js';
import { noteSeats } from '../centres/seats.js';
import type { Chain } from '../chain.js';
import { NETWORK, type ValidatorRecord } from '../schema.js';
import type { ApplyContext, CheckContext } from '../tx/context.js';
import type { World } from '../world.js';
import { heightIn } from './height.js';
import { BEFORE, COMING, TODAY, type Today } from './setTables.js';

type Read = Pick<World, 'get' | 'entries'>;
type Validators = readonly ValidatorRecord[];

/** From the block that changes the validators to the first one that the new ones decide. */
export const NOTICE = 2n;
/** One of so many may fail, or leave in a day. */
const MOST_OF = 3;

const ofNext = (world: Pick<World, 'get'>): Validators =>
  present(world.get(NETWORK, ''), 'the network is there from genesis').validators;

/** Of the height after the next block. */
export const validatorsAfterNext = (world: Read): Validators =>
  world.entries(COMING)[0]?.value.validators ?? ofNext(world);

/** Of the last block: they have signed it. */
export const validatorsBefore = (world: Pick<World, 'get'>): Validators =>
  world.get(BEFORE, '')?.validators ?? ofNext(world);

/** With all changes that were carried out. */
export const newestValidators = (world: Read): Validators =>
  world.entries(COMING).at(-1)?.value.validators ?? ofNext(world);

/** Everybody who validates now or is about to. */
export const allValidators = (world: Read): Validators => [
  ...ofNext(world),
  ...world.entries(COMING).flatMap(({ value }) => value.validators),
];

export const validatorIn = (set: Validators, id: AccountId): ValidatorRecord | undefined =>
  set.find((one) => equalBytes(one.id, id));

/** From the second height after this block on. */
export function replaceValidators(world: World, validators: Validators): void {
  world.set(COMING, heightIn(world) + NOTICE, { validators: sortById(validators) });
}

/** At the end of a block: those who were to come for the next height are its validators. */
export function moveOn(world: World, chain: Chain, height: bigint): void {
  if (world.get(BEFORE, '') !== undefined) world.delete(BEFORE, '');
  const coming = world.get(COMING, height + 1n);
  if (coming === undefined) return;
  const network = present(world.get(NETWORK, ''), 'the network is there from genesis');
  const change = { height: height + 1n, before: network.validators, after: coming.validators };
  noteSeats(world, chain, change);
  world.set(BEFORE, '', { validators: network.validators });
  world.set(NETWORK, '', { ...network, validators: coming.validators });
  world.delete(COMING, height + 1n);
}

function todayOf({ world, timeMs }: Pick<CheckContext, 'world' | 'timeMs'>): Today {
  const day = timeMs / CHAIN_DAY_MS;
  const known = world.get(TODAY, '');
  const validators = newestValidators(world).length;
  return known?.day === day ? known : { day, validators, joined: 0, left: 0 };
}

/**
 * So many may come, or go, in a day (consensus 8.5f): the others are a quorum without them, and
 * light clients that look once a day know enough of those who sign.
 */
export function refuseToday(context: CheckContext, what: 'joined' | 'left'): ErrorCode | undefined {
  const today = todayOf(context);
  return today[what] >= computeDailyLimit(today) ? 'SET_LIMIT' : undefined;
}

const computeDailyLimit = ({ validators }: Today): number =>
  Math.max(1, Math.floor(validators / MOST_OF));

/** For `promote`, which may always fill a small set up to four (consensus 8.5i). */
export function countJoinsLeft(context: CheckContext): number {
  const today = todayOf(context);
  return Math.max(computeDailyLimit(today), MIN_TOLERANT_SET - today.validators) - today.joined;
}

export function countToday(context: ApplyContext, what: 'joined' | 'left'): void {
  const today = todayOf(context);
  context.world.set(TODAY, '', { ...today, [what]: today[what] + 1 });
}
