// Changes that take a quorum of the validators (consensus 8.5): one of them, a centre or an
// applicant proposes, the others vote, and the block with the last vote that was missing carries it
// out. What a kind of change is and does stands in a file of its own beside this one.
import type { ChangeKind } from '../../../core/src/changes.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { decode, encode, type Field } from '../../../core/src/codec/codec.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_OPEN_CHANGES, MAX_TX_BYTES } from '../../../core/src/limits.js';
import { BODIES, type BodyOf } from '../../../core/src/tx.js';
import { quorumOf } from '../../../core/src/validators.js';
import { supports } from '../../../core/src/rules.js';
import { countersigning } from '../confirmation/checkpoints.js';
import { NETWORK } from '../schema.js';
import { type ApplyContext, type CheckContext, isCentre, type TxRule } from '../tx/context.js';
import type { World } from '../world.js';
import { appoint } from './appoint.js';
import { election } from '../election/election.js';
import { feeder } from './feeder.js';
import { handOver } from './handOver.js';
import { heightIn } from './height.js';
import { join } from './join.js';
import { layout } from './layout.js';
import { leave } from './leave.js';
import { lendCredit } from './lendCredit.js';
import { newKey } from './newKey.js';
import { promote } from './promote.js';
import { reinstate } from './reinstate.js';
import { replace } from './replace.js';
import type { ChangeRule } from './rule.js';
import { type Change, CHANGES, endOf } from './tables.js';
import { leastNotice } from './leastNotice.js';
import { closeMarket, terms, withdrawTerms } from './markets.js';
import { upgrade } from './upgrade.js';
import { retry, unwind } from '../parking/votes.js';
import { closeTie, tie, writeOffTie } from '../ties/votes.js';
import { retention } from '../retention/rules.js';

const RULES: { readonly [K in ChangeKind]: ChangeRule<K> } = {
  upgrade,
  join,
  promote,
  leave,
  newKey,
  replace,
  handOver,
  reinstate,
  election,
  appoint,
  feeder,
  layout,
  terms,
  closeMarket,
  retry,
  unwind,
  tie,
  closeTie,
  writeOffTie,
  countersigning,
  lendCredit,
  retention,
  withdrawTerms,
  leastNotice,
};

const ruleOf = (kind: string): ChangeRule<ChangeKind> =>
  RULES[kind as ChangeKind] as unknown as ChangeRule<ChangeKind>;
const bodyField = (kind: string): Field<BodyOf<ChangeKind>> => BODIES[kind as ChangeKind];

/** What was proposed. */
export const bodyOf = ({ kind, body }: Pick<Change, 'kind' | 'body'>): BodyOf<ChangeKind> =>
  decode(bodyField(kind), body, { maxBytes: MAX_TX_BYTES });

const validatorsIn = (world: Pick<World, 'get'>): readonly { readonly id: AccountId }[] =>
  world.get(NETWORK, '')?.validators ?? [];

const isValidator = ({ world }: Pick<CheckContext, 'world'>, id: AccountId): boolean =>
  validatorsIn(world).some((one) => equalBytes(one.id, id));

/** A thousand validators vote within a few blocks: nobody is looked for in a list of them. */
function ofValidators(
  validators: readonly { readonly id: AccountId }[],
  votes: Change['votes'],
): Change['votes'] {
  const ids = new Set(validators.map(({ id }) => keyText(id)));
  return votes.filter(({ validator }) => ids.has(keyText(validator)));
}

/** Votes of the validators of now, and how many it takes. */
export function countVotes(world: Pick<World, 'get'>, { votes }: Pick<Change, 'votes'>) {
  const validators = validatorsIn(world);
  const counted = ofValidators(validators, votes);
  const yes = counted.filter((vote) => vote.yes).length;
  const quorum = quorumOf(validators.length);
  return { yes, no: counted.length - yes, quorum, validators: validators.length };
}

function statusOf(world: World, change: Pick<Change, 'votes'>): Change['status'] {
  const { yes, no, quorum, validators } = countVotes(world, change);
  if (yes >= quorum) return 'accepted';
  return no > validators - quorum ? 'refused' : 'open';
}

/** Those of former validators go: there is room for one of each. */
function withVote(world: World, change: Change, vote: Change['votes'][number]): Change {
  const others = change.votes.filter(({ validator }) => !equalBytes(validator, vote.validator));
  return { ...change, votes: [...ofValidators(validatorsIn(world), others), vote] };
}

/** Keeps a change as it is after a vote, and carries it out if that was the last one missing. */
function keep(context: ApplyContext, id: Hash, change: Change): void {
  const { world } = context;
  const status = statusOf(world, change);
  const height = status === 'open' ? 0n : heightIn(world);
  world.set(CHANGES, { id, proposedMs: change.proposedMs }, { ...change, status, height });
  if (status === 'accepted') ruleOf(change.kind).carryOut(context, bodyOf(change), change.proposer);
}

/** The rule of the transaction that proposes a kind of change. */
export function proposing<K extends ChangeKind>(kind: K): TxRule<K> {
  const rule = RULES[kind] as unknown as ChangeRule<K>;
  return (context, tx) => {
    const { world, timeMs } = context;
    const { id, sender } = tx;
    const body = tx.body as BodyOf<K>;
    const votes = isValidator(context, sender);
    if (!isCentre(context) && !votes && rule.mayPropose?.(context, body, sender) !== true)
      return 'NOT_ALLOWED';
    const own = world
      .entries(CHANGES)
      .filter(({ value }) => value.status === 'open' && equalBytes(value.proposer, sender))
      // A parked `expire` leaves lapsed proposals in the state; they must not block its retry.
      .filter(
        ({ value }) => timeMs < endOf(value) || !supports(context.chain.version, 'parksSteps'),
      );
    if (own.length >= MAX_OPEN_CHANGES) return 'QUOTA';
    const refusal = rule.check(context, body, sender) ?? rule.checkProposal?.(context, tx);
    if (refusal !== undefined) return refusal;
    return (at) => {
      const change: Change = {
        kind,
        body: encode(bodyField(kind), body as BodyOf<ChangeKind>),
        proposer: sender,
        proposedMs: timeMs,
        votes: [],
        status: 'open',
        height: 0n,
      };
      const yes = { validator: sender, yes: true };
      keep(at, id, votes ? withVote(world, change, yes) : change);
    };
  };
}

const changeOf = (world: World, id: Hash): Change | undefined =>
  world.get(CHANGES, { id, proposedMs: 0n as Change['proposedMs'] });

export const approve: TxRule<'approve'> = (context, { body, sender }) => {
  const { world, timeMs } = context;
  if (!isValidator(context, sender)) return 'NOT_ALLOWED';
  const change = changeOf(world, body.change);
  if (change === undefined) return 'UNKNOWN_CHANGE';
  if (change.status !== 'open' || timeMs >= endOf(change)) return 'CHANGE_ENDED';
  const next = withVote(world, change, { validator: sender, yes: body.yes });
  const refusal =
    statusOf(world, next) === 'accepted'
      ? ruleOf(change.kind).check(context, bodyOf(change), change.proposer)
      : undefined;
  return refusal ?? ((at) => keep(at, body.change, next));
};

/** Ends an open proposal at its proposer's request, whatever the votes so far (consensus 8.5h). */
export const withdrawProposal: TxRule<'withdrawProposal'> = (context, { body, sender }) => {
  const { world, timeMs } = context;
  const change = changeOf(world, body.change);
  if (change === undefined) return 'UNKNOWN_CHANGE';
  if (!equalBytes(change.proposer, sender)) return 'NOT_ALLOWED';
  if (change.status !== 'open' || timeMs >= endOf(change)) return 'CHANGE_ENDED';
  return () => {
    const key = { id: body.change, proposedMs: change.proposedMs };
    world.set(CHANGES, key, { ...change, status: 'withdrawn', height: heightIn(world) });
  };
};

/** Changes whose time is over, grouped by quarter hours up to `group`. */
export function* endedChanges(world: World, group: bigint): Iterable<() => void> {
  for (const old of world.oldGroups(CHANGES, group))
    for (const { key } of world.entries(CHANGES, old.toString()))
      yield () => world.delete(CHANGES, key);
}
