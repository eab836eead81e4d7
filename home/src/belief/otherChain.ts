// What a home finds out about a chain that does not continue the one that it has verified: the
// evidence, the block that its owner may accept, and what the account holds there.
import {
  computeWorth,
  type Figures,
  type FiguresQuery,
  readFigures,
} from '../../../client/src/audit/figures.js';
import { fetchChanges } from '../../../client/src/audit/journal.js';
import type { Link } from '../../../client/src/nodes.js';
import {
  createProvider,
  followHeaders,
  HeaderStore,
  type TrustPolicy,
  type VerifiedHeader,
} from '../../../client/src/verify/follower.js';
import { proven } from '../../../client/src/verify/proven.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import { follow, type Hop, lasting } from '../../../light/src/follow.js';
import { askLeaves, askWay } from '../../../rpc/src/client/given.js';
import type { Chain } from '../../../state/src/chain.js';

/** In base units and Wh, as decimal text. */
export interface Holdings {
  readonly balance: string;
  readonly importWh: string;
  readonly exportWh: string;
}

export interface OtherChain {
  /** Its newest block when the home looked. */
  readonly height: string;
  readonly hash: string;
  readonly before?: Holdings | undefined;
  readonly after?: Holdings | undefined;
}

export interface Inquiry {
  readonly link: Link;
  readonly genesis: TrustedHeader;
  readonly policy: TrustPolicy;
}

/** The alarm must not depend on the help of the node that caused it. */
export const ignoreRefusal = (error: unknown): undefined => {
  if (error instanceof ProtocolError) return undefined;
  throw error;
};

/** Hops from genesis to a header. While the validators are the same, its own hop is enough. */
export async function fetchWayTo(
  { link, genesis, policy }: Inquiry,
  {
    hop,
    hash,
    header,
  }: Pick<VerifiedHeader, 'hash' | 'header'> & { readonly hop: Hop | undefined },
): Promise<readonly Hop[]> {
  const { hops = [] } = (await askWay(link, genesis, header.height).catch(ignoreRefusal)) ?? {};
  const way = follow(genesis, hops, policy.now(), lasting(genesis, hops, policy));
  return (way.code === 'ok' && equalBytes(way.trusted.hash, hash)) || hop === undefined
    ? hops
    : [hop];
}

/** The newest header of the node's own chain. */
export const fetchOtherTip = ({ link, genesis, policy }: Inquiry) =>
  followHeaders({ provider: createProvider(link), store: new HeaderStore(genesis), policy }).catch(
    ignoreRefusal,
  );

export interface Owner extends Pick<FiguresQuery, 'account'> {
  readonly chain: Chain;
  /** What the home has verified last. */
  readonly sums: Figures | undefined;
}

const formatSums = (sums: Owner['sums']): Holdings | undefined =>
  sums && {
    balance: `${computeWorth(sums)}`,
    importWh: `${sums.totalImportWh}`,
    exportWh: `${sums.totalExportWh}`,
  };

export async function describeOtherChain(
  link: Link,
  { header, hash }: Pick<VerifiedHeader, 'hash' | 'header'>,
  owner: Owner | undefined,
): Promise<OtherChain> {
  const block = { height: `${header.height}`, hash: toHex(hash) };
  if (owner === undefined) return block;
  const { account, chain, sums } = owner;
  const found = await fetchChanges(link, printAccount(account), header.height).catch(ignoreRefusal);
  const owed = typeof found === 'object' ? found : { claims: [] };
  const after = await proven(
    (leaves) => readFigures(leaves, { ...owed, account }),
    { chain, header },
    (keys, height) => askLeaves(link, height, keys),
  ).catch(ignoreRefusal);
  return { ...block, before: formatSums(sums), after: formatSums(after) };
}
