// Two headers of one height, both signed by a quorum (light-clients 3.3): more than a third of the
// validators have done what none may do. Both are kept to be shown, and nothing newer is believed.
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { headerHash } from '../../../core/src/header.js';
import {
  type BelieveOptions,
  believeHeader,
  conflictOf,
  type GivenSet,
  type TrustedHeader,
} from '../../../light/src/believe.js';
import { lasting, type SignedHeader } from '../../../light/src/follow.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import type { Link } from '../../../client/src/nodes.js';
import { askHeader, askWay } from '../../../rpc/src/client/given.js';

type Signed = Pick<SignedHeader, 'header' | 'headerBytes' | 'certificateBytes'>;

export interface Contradicted {
  /** Genesis or a checkpoint. */
  readonly from: TrustedHeader;
  readonly own: Signed;
  /** Chain ms. */
  readonly now: bigint;
}

/** The header that a node has in place of an own one; throws BAD_HEADER where it does not hold. */
export async function contradictionOf(
  link: Link,
  { from, own, now }: Contradicted,
  believe: BelieveOptions,
): Promise<Signed> {
  const { height } = own.header;
  const known = { header: own.header, hash: headerHash(own.headerBytes) };
  const given = await askHeader(link, height);
  for (const set of await setsOf(link, from)) {
    const belief = believeHeader({ ...given, ...set }, from, now, lasting(from, [set], believe));
    // A liar may call the same header another one.
    if (belief.code !== 'ok' || conflictOf(known, belief) === undefined) continue;
    const { header, certificate } = given;
    return { header: belief.header, headerBytes: header, certificateBytes: certificate };
  }
  throw new ProtocolError(
    'BAD_HEADER',
    `the node reported a conflict at height ${height} but sent no conflicting header signed by ` +
      'the validators',
  );
}

/** The sets that the node names on its own way: one of them signed. */
async function setsOf(link: Link, from: TrustedHeader): Promise<readonly GivenSet[]> {
  // One that has not even the beginning in common shows nothing.
  const { hops } = await askWay(link, from).catch(() => ({ hops: [] }));
  return hops.flatMap(({ set, beaconListRoot, next }) => [
    { set, beaconListRoot },
    ...(next === undefined ? [] : [next]),
  ]);
}

const textOf = (height: string, path: string): string =>
  `the validators have signed two different blocks at height ${height}; both are saved in ` +
  `${path}. This happens after a restore that lost blocks. The home accepts no newer blocks: ` +
  'ask your operator which block is valid, then run busbar home trust HEIGHT HASH';

/** Gives the words for it. Throws STORE_WRITE. */
export function keepConflict(path: string, signed: readonly [Signed, Signed]): string {
  const height = String(signed[0].header.height);
  const headers = signed.map(({ headerBytes, certificateBytes }) => ({
    header: toHex(headerBytes),
    certificate: toHex(certificateBytes),
  }));
  writeJsonDurably(path, { height, headers });
  return textOf(height, path);
}

/** What was kept, in words; undefined: nothing. */
export function conflictIn(path: string): string | undefined {
  const kept = readJsonIfThere(path) as { readonly height?: string } | undefined;
  return kept && textOf(kept.height ?? '?', path);
}
