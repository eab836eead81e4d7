// What the state gives to proposer order, committee draw and header: the set, the centres, credit.
import { present } from '../../core/src/assert.js';
import { equalBytes } from '../../core/src/bytes.js';
import {
  type DrawEntry,
  drawRootOf,
  isEligible,
  type VerificationRecord,
  weightOf,
} from '../../core/src/draw.js';
import type { Hash } from '../../core/src/hash.js';
import { FLAG_FEW_ELIGIBLE, FLAG_SMALL_SET } from '../../core/src/header.js';
import { supports } from '../../core/src/rules.js';
import { beaconListRoot, setListRoot, setRootOf } from '../../core/src/validators.js';
import { oncePerList } from './boundary/lists.js';
import { validatorsAfterNext } from './changes/set.js';
import { greenRaise } from './certificates/share.js';
import type { Chain } from './chain.js';
import { ACCOUNTS, NETWORK, type Network } from './schema.js';
import { isSuspended } from './tx/context.js';
import type { World } from './world.js';

/** The block that the next one stands on. */
export interface DrawnAfter {
  readonly height: bigint;
  readonly timeMs: bigint;
  readonly beacon: Hash;
}

export interface ValidatorView extends VerificationRecord {
  readonly id: Network['validators'][number]['id'];
  readonly publicKey: Network['validators'][number]['publicKey'];
  readonly beaconKey: Uint8Array;
  readonly name: string;
  readonly organisation: string;
  readonly suspended: boolean;
  readonly eligible: boolean;
  readonly greenPpm: number;
}

/** A validator of the state; the stored sets of past heights do not say whose credit it used. */
export type SeatedValidator = ValidatorView & Pick<Network['validators'][number], 'creditOf'>;

export const networkOf = (world: World): Network =>
  present(world.get(NETWORK, ''), 'the network is there from genesis');

/** Validators in set order (ascending id) as a state has them at a time. */
export function validatorsOf(
  world: World,
  chain: Chain,
  timeMs: bigint,
): readonly SeatedValidator[] {
  const creditEnds = supports(chain.version, 'creditEnds');
  const addsRecords = supports(chain.version, 'householdsVerify');
  return networkOf(world).validators.map((v) => {
    const own = present(world.get(ACCOUNTS, v.id), 'a validator is an account');
    const credited = world.get(ACCOUNTS, v.creditOf) ?? own;
    const suspended = isSuspended(own, timeMs);
    const isOver = credited !== own && creditEnds && isSuspended(credited, timeMs);
    const credit = isOver ? 0 : credited.credit;
    const eligible = isEligible({ suspended, credit }, chain.consensus.validatorMinCredit);
    // What a household earns as a verifier counts for its validator (verification 6).
    const home = addsRecords && !equalBytes(v.creditOf, v.id) ? credited : { correct: 0, wrong: 0 };
    const [correct, wrong] = [own.correct + home.correct, own.wrong + home.wrong];
    const greenPpm = greenRaise(world, chain, v.creditOf);
    const { id, publicKey, beaconKey, name, organisation, creditOf } = v;
    return {
      id,
      publicKey,
      beaconKey,
      name,
      organisation,
      creditOf,
      credit,
      correct,
      wrong,
      suspended,
      eligible,
      greenPpm,
    };
  });
}

export interface SetRoots {
  readonly setRoot: Hash;
  readonly nextSetRoot: Hash;
  readonly drawRoot: Hash;
  readonly flags: number;
}

const computeSetRoot = oncePerList(
  (set: Network['validators']): Hash => setRootOf(setListRoot(set), beaconListRoot(set)),
);

/** Header fields of h from the state after h-1, whose time is `timeMs`. */
export function setRootsOf(world: World, chain: Chain, timeMs: bigint): SetRoots {
  const validators = validatorsOf(world, chain, timeMs);
  const eligible = validators.filter((v) => v.eligible).length;
  const few = eligible < 4 ? FLAG_FEW_ELIGIBLE : 0;
  const small = validators.length < 4 ? FLAG_SMALL_SET : 0;
  return {
    setRoot: computeSetRoot(networkOf(world).validators),
    nextSetRoot: computeSetRoot(validatorsAfterNext(world)),
    drawRoot: drawRootOf(entriesOf(validators)),
    flags: few + small,
  };
}

/** Whether a header names these validators, in set order, with this credit and these weights. */
export const isSetOf = (
  head: Pick<SetRoots, 'setRoot' | 'drawRoot'>,
  validators: readonly ValidatorView[],
): boolean =>
  equalBytes(head.setRoot, setRootOf(setListRoot(validators), beaconListRoot(validators))) &&
  equalBytes(head.drawRoot, drawRootOf(entriesOf(validators)));

/** In set order, as the list under `drawRoot` has them. */
export const entriesOf = (validators: readonly ValidatorView[]): readonly DrawEntry[] =>
  validators.map((v) => ({
    id: v.id,
    eligible: v.eligible,
    suspended: v.suspended,
    weight: BigInt(weightOf(v)),
    credit: v.credit,
  }));
