// The chain as a personal page verifies it: from the genesis file that the link names to the newest
// header, and from there back to any older one (light-clients 1.4, 3.5).
import { toHex } from '../../../../core/src/bytes.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import type { Hash } from '../../../../core/src/hash.js';
import { FAR_FUTURE, NEVER, type SignedHeader } from '../../../../light/src/follow.js';
import { verifyDescent } from '../../../../light/src/history.js';
import { followHeaders, HeaderStore } from '../../../../client/src/verify/follower.js';
import type { KnownGenesis } from '../../../../bills/src/statement/check.js';
import { bytesOf, hopsOf } from '../../../../bills/src/statement/form.js';
import { knownGenesis } from '../../../../bills/src/statement/known.js';
import { readGenesis } from '../../../../state/src/genesis/genesis.js';
import type { ParamsOf, ResultOf, RouteName } from '../../console/kit/api.js';
import type { KnownHeader } from './memory.js';

export type Call = <Name extends RouteName>(
  name: Name,
  params: ParamsOf<Name>,
) => Promise<ResultOf<Name>>;

/**
 * Members come once a month, so no trusting period would hold across a change of validators. The
 * history proof takes its place: whoever signs, the remembered header must be among the ancestors.
 * Without a period the page needs no clock either.
 */
export async function fetchGenesis(call: Call): Promise<KnownGenesis> {
  const { text } = await call('member_genesis', {});
  const known = knownGenesis(readGenesis(JSON.parse(text)), FAR_FUTURE);
  return { ...known, trustingPeriodMs: Number(NEVER) };
}

/** Undefined before the first block. Throws the codes of light-clients 3.4. */
export function fetchTip(call: Call, known: KnownGenesis): Promise<SignedHeader | undefined> {
  return followHeaders({
    // The console sends the whole way from genesis in one response, and claims no newer height.
    // The page remembers too little of a header to follow from it, so it calls `compareHistory`.
    provider: {
      fetchHops: async () => ({ hops: hopsOf((await call('member_headers', {})).hops), tip: 0n }),
      fetchHistory: async () => undefined,
    },
    store: new HeaderStore(known.genesis),
    policy: {
      chainId: known.chainId,
      trustingPeriodMs: BigInt(known.trustingPeriodMs),
      now: () => known.now,
      createError: ({ code }) => new ProtocolError(code, 'a header failed verification'),
    },
  });
}

export const describeHeader = (tip: SignedHeader): KnownHeader => ({
  height: String(tip.header.height),
  hash: toHex(tip.hash),
  header: toHex(tip.headerBytes),
  certificate: toHex(tip.certificateBytes),
});

export type Relation = 'contained' | 'shorter' | 'altered';

/** How the chain that ends in `tip` stands to an older header. */
export async function compareHistory(
  call: Call,
  tip: SignedHeader | undefined,
  older: Pick<KnownHeader, 'height' | 'hash'>,
): Promise<Relation> {
  const height = BigInt(older.height);
  if (tip === undefined || tip.header.height < height) return 'shorter';
  const under = tip.header.height;
  if (under === height) return toHex(tip.hash) === older.hash ? 'contained' : 'altered';
  const { header, path } = await call('member_ancestor', { height, under });
  const descent = verifyDescent({ height, hash: bytesOf<Hash>(older.hash, 'hash') }, tip.header, {
    header: bytesOf(header, 'header'),
    path: path.map((hex) => bytesOf<Hash>(hex, 'path')),
  });
  return descent === 'continued' ? 'contained' : 'altered';
}
