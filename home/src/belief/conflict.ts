// Two signed headers that do not share one history (light-clients 3.3, 3.9): more than a third of
// the validators have done what none may do. Both are kept to be shown, and nothing newer is
// believed.
import { formatSigned, type Signed } from './believed.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { headerHash } from '../../../core/src/header.js';
import {
  type BelieveOptions,
  believeHeader,
  conflictOf,
  type GivenSet,
  type TrustedHeader,
} from '../../../light/src/believe.js';
import { type Hop, lasting } from '../../../light/src/follow.js';
import type { AncestorProof } from '../../../light/src/history.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { formatMoney } from '../../../client/src/audit/sentences.js';
import { FORK_FORM } from '../../../client/src/verify/findingForms.js';
import type { VerifiedHeader } from '../../../client/src/verify/follower.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import type { Holdings, OtherChain } from './otherChain.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import type { Link } from '../../../client/src/nodes.js';
import { askHeader, askWay } from '../../../rpc/src/client/given.js';

export type OtherHeader = Signed & Pick<VerifiedHeader, 'hash' | 'hop'>;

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
): Promise<OtherHeader> {
  const { height } = own.header;
  const known = { header: own.header, hash: headerHash(own.headerBytes) };
  const given = await askHeader(link, height);
  for (const set of await setsOf(link, from)) {
    const belief = believeHeader({ ...given, ...set }, from, now, lasting(from, [set], believe));
    // A liar may call the same header another one.
    if (belief.code !== 'ok' || conflictOf(known, belief) === undefined) continue;
    const { header, certificate } = given;
    const bytes = { headerBytes: header, certificateBytes: certificate };
    return { header: belief.header, hash: belief.hash, ...bytes, hop: { ...given, ...set } };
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

export interface Fork {
  readonly own: Signed;
  readonly other: Signed;
  /** From genesis to `other`. */
  readonly hops: readonly Hop[];
  /** What the history of `other` holds at the height of `own`. */
  readonly ancestor?: AncestorProof | undefined;
  readonly otherChain: OtherChain;
}

/** Saves the file from which `busbar verify` repeats the finding. Throws STORE_WRITE. */
export function saveFork(path: string, { own, other, hops, ancestor, otherChain }: Fork): void {
  const headers = [own, other].map(formatSigned);
  const { chainId, height } = own.header;
  const proof = ancestor && { header: ancestor.header, path: ancestor.path };
  const signed = toJson({ chainId, height, headers, hops, ancestor: proof }) as object;
  writeJsonDurably(path, { form: FORK_FORM, ...signed, otherChain });
}

/** Undefined: there is no file, or a release before 0.9.0 wrote it. */
export const readOtherChain = (path: string): OtherChain | undefined =>
  (readJsonIfThere(path) as Partial<Fork> | undefined)?.otherChain;

/** Says what the other chain changes for the owner, and how to accept it. */
export function describeChoice(other: OtherChain | undefined, writing: Writing): string {
  const { height = 'HEIGHT', hash = 'HASH', before, after } = other ?? {};
  const format = ({ balance }: Holdings): string => formatMoney(BigInt(balance), writing);
  const change =
    before && after
      ? `Your balance was ${format(before)}, locked money included, and is ${format(after)} at ` +
        `block ${height} of the other chain. `
      : '';
  return (
    `${change}The home places no bids until you accept the other chain. Ask your operator ` +
    'whether a backup was restored. To accept it, use ' +
    `the home's page or run busbar home trust ${height} ${hash}`
  );
}

/** What was kept, in words; undefined: nothing. */
export function conflictIn(path: string, writing: Writing): string | undefined {
  const kept = readJsonIfThere(path) as { readonly height?: string } | undefined;
  return (
    kept &&
    `the validators have signed two different blocks at height ${kept.height ?? '?'} or below; ` +
      `the proof is saved in ${path}. Blocks were lost or replaced. ` +
      describeChoice(readOtherChain(path), writing)
  );
}
