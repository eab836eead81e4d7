// Who adds to the beacon (consensus 4.5b), and whether what a block carries is of that validator.
import { heraldBytes, type VerifyBeacon } from '../../../core/src/beaconKey.js';
import { heraldIn } from '../../../core/src/draw.js';
import { supports } from '../../../core/src/rules.js';
import type { Chain } from '../chain.js';
import { type DrawnAfter, validatorsOf } from '../draw.js';
import { World } from '../world.js';
import { HERALD, type Herald } from './tables.js';

interface Place {
  readonly chain: Chain;
  readonly parent: DrawnAfter;
}

/** Whether somebody may add to the beacon at a height. */
export const hasHerald = (
  { version, consensus }: Pick<Chain, 'version' | 'consensus'>,
  height: bigint,
): boolean => supports(version, 'hasHeralds') && height % BigInt(consensus.beaconEvery) === 0n;

/** The herald of the height after a state, if it has one. */
export function heraldAfter(world: World, { chain, parent }: Place): Herald | undefined {
  const height = parent.height + 1n;
  const { validatorMinCredit: minCredit } = chain.consensus;
  if (!hasHerald(chain, height)) return undefined;
  const validators = validatorsOf(world, chain, parent.timeMs);
  const { beacon } = parent;
  const isUsable = (place: number): boolean => validators[place]?.beaconKey.length !== 0;
  const place = heraldIn(validators, { beacon, height, minCredit, isUsable });
  const found = place === undefined ? undefined : validators[place];
  return found && { height, id: found.id, beaconKey: found.beaconKey, beacon };
}

/** Notes it for the block after this one, which may carry its value. */
export function noteHerald(world: World, place: Place): void {
  const herald = heraldAfter(world, place);
  if (herald !== undefined) world.set(HERALD, '', herald);
}

/** Whether this is v of the height of a herald (consensus 4.5c). */
export const isValueOf = (
  { height, beaconKey, beacon }: Herald,
  value: Uint8Array,
  { chainId, verify }: { readonly chainId: Chain['chainId']; readonly verify: VerifyBeacon },
): boolean => verify(beaconKey, heraldBytes(chainId, height, beacon), value);

/** Whether the block after a state may carry this: nothing, or v of the height before. */
export function mayCarry(
  { base, chain, parent }: Place & { readonly base: ConstructorParameters<typeof World>[0] },
  value: Uint8Array,
  verify: VerifyBeacon,
): boolean {
  if (value.length === 0) return true;
  const herald = new World(base).get(HERALD, '');
  if (herald?.height !== parent.height) return false;
  return isValueOf(herald, value, { chainId: chain.chainId, verify });
}
