// Whose turn it is among the centres (consensus 3.8): one that should have proposed first and did
// not, several heights in a row, proposes last until it is back. Its place in the list stays its
// own. What follows for the order of proposers: consensus/proposer.ts.
import { equalBytes } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { MISSED_TURNS } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import type { Chain } from '../chain.js';
import { NETWORK, type Network } from '../schema.js';
import type { World } from '../world.js';
import { MISSED, type StandIn, STOOD_IN } from './tables.js';

type Centre = Network['centres'][number];

/** Why others stand in for a centre, or undefined. */
export function standInOf(world: Pick<World, 'get'>, key: PublicKey): StandIn | undefined {
  const found = world.get(STOOD_IN, key);
  return found?.cause === 'none' ? undefined : found;
}

export interface Centres {
  /** In their order: these propose first. */
  readonly present: readonly Centre[];
  /** These propose last. */
  readonly away: readonly Centre[];
}

export function centresOf(world: Pick<World, 'get'>): Centres {
  const centres = world.get(NETWORK, '')?.centres ?? [];
  const isAway = ({ publicKey }: Centre): boolean => standInOf(world, publicKey) !== undefined;
  return { present: centres.filter((one) => !isAway(one)), away: centres.filter(isAway) };
}

/** Takes a centre out of its turn. */
export function putLast(
  world: World,
  centre: PublicKey,
  why: Pick<StandIn, 'height'> & { readonly cause: 'silent' | 'evidence' },
): void {
  const returnedMs = world.get(STOOD_IN, centre)?.returnedMs ?? (0n as StandIn['returnedMs']);
  world.set(STOOD_IN, centre, { ...why, returnedMs });
}

interface Turn {
  readonly proposer: PublicKey;
  readonly height: bigint;
  /** The elected validator, which had its turn before the centres (consensus 3.9). */
  readonly bookkeeper?: PublicKey | undefined;
}

/** Called once a block, before anything changes the order by which it was proposed. */
export function noteTurn(world: World, chain: Chain, { proposer, height, bookkeeper }: Turn): void {
  if (!supports(chain.version, 'replacesCentres')) return;
  const first = bookkeeper ?? centresOf(world).present[0]?.publicKey;
  const missed = world.get(MISSED, '');
  const isMissed = first !== undefined && !equalBytes(first, proposer);
  const before = isMissed && missed && equalBytes(missed.centre, first) ? missed.heights : 0;
  if (isMissed && before + 1 < MISSED_TURNS)
    return world.set(MISSED, '', { centre: first, heights: before + 1 });
  if (missed !== undefined) world.delete(MISSED, '');
  if (isMissed) putLast(world, first, { cause: 'silent', height });
}
