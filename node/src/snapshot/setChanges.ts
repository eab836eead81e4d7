// Follows the changes of the validators up to a snapshot (consensus 8.2j). As in block sync, a
// quorum of each set must have signed the header that names the next one, however long ago.
import { FAR_FUTURE, NEVER, follow } from '../../../light/src/follow.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { GivenHeader, TrustedHeader } from '../../../light/src/believe.js';
import type { Hash } from '../../../core/src/hash.js';
import type { Links } from '../ports.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { type Validator, beaconListRoot, sameSet } from '../../../core/src/validators.js';
import { decodeSet } from '../engine/pastSets.js';
import { fetchRecords } from '../history/records.js';
import { trustedGenesis } from '../../../light/src/start.js';

export const listFirstValidators = ({ chainId, time, validators }: Genesis): readonly Validator[] =>
  trustedGenesis({ chainId, time, validators: validators.map(({ publicKey }) => publicKey) })
    .nextSet;

interface Way {
  readonly chainId: Hash;
  readonly from: TrustedHeader;
  readonly to: bigint;
}

/** Returns the newest header below `to` that the peer proves to have changed the set, or `from`. */
export async function followSetChanges(
  links: Pick<Links, 'request'>,
  peer: PublicKey,
  { chainId, from, to }: Way,
): Promise<TrustedHeader> {
  const fetchHeader = async (height: bigint): Promise<GivenHeader | undefined> => {
    const [one] =
      (await fetchRecords(links, peer, { from: height, count: 1, sinceMs: NEVER })) ?? [];
    const set = (one?.validators && decodeSet(one.validators)) ?? [];
    return one && { set, beaconListRoot: beaconListRoot(set), ...one };
  };
  const newest = await fetchHeader(to);
  let trusted = from;
  while (newest && !sameSet(newest.set, trusted.nextSet)) {
    let [low, high, next] = [trusted.height + 1n, to, newest];
    while (high - low > 1n) {
      const middle = (low + high) / 2n;
      const found = await fetchHeader(middle);
      if (found === undefined) return trusted;
      // A peer may lack the sets of a chain's first heights, which are older than any change.
      if (found.set.length === 0 || sameSet(found.set, trusted.nextSet)) low = middle;
      else [high, next] = [middle, found];
    }
    const last = await fetchHeader(low);
    if (last === undefined || !sameSet(last.set, trusted.nextSet)) break;
    const way = follow(trusted, [{ next, ...last }], FAR_FUTURE, {
      chainId,
      trustingPeriodMs: NEVER,
    });
    if (way.code !== 'ok') break;
    trusted = way.trusted;
  }
  return trusted;
}
