// Proves to a PDF's reader that its chain holds the blocks that published earlier seals
// (bills/src/document/history.ts).
import type { Ancestors } from '../../../bills/src/document/history.js';
import { toHex } from '../../../core/src/bytes.js';
import { isPruned } from '../../../core/src/errors.js';
import { decodeHeader } from '../../../core/src/header.js';
import type { BlockId } from '../../../light/src/history.js';
import { fetchHistoryProof } from '../../../rpc/src/client/given.js';
import type { Reader } from '../kinds/kind.js';
import { Cache } from '../register/cache.js';

type Client = Reader['client'];

/** A node that began from a snapshot lacks its oldest headers; they count as the earliest. */
async function fetchBlockTime(client: Client, height: bigint): Promise<bigint> {
  try {
    return BigInt((await client.call('chain_header', { height: String(height) })).time);
  } catch (error) {
    if (isPruned(error)) return -1n;
    throw error;
  }
}

/** The height of the first block that is not older than `timeMs`. */
async function searchHeight(client: Client, timeMs: bigint, tip: bigint): Promise<bigint> {
  let [low, high] = [1n, tip];
  while (low < high) {
    const middle = (low + high) / 2n;
    if ((await fetchBlockTime(client, middle)) < timeMs) low = middle + 1n;
    else high = middle;
  }
  return low;
}

const MAX_CACHED_HEIGHTS = 1000;
/** By chain time. A search takes some twenty requests, and every PDF needs the same blocks. */
const heights = new Cache<Promise<bigint>>(MAX_CACHED_HEIGHTS);

/** Undefined if the block of that time is `tip` itself, or the node cannot prove it. */
export async function fetchAncestor(
  { register, client }: Reader,
  timeMs: bigint,
  tip: BlockId,
): Promise<Ancestors[number] | undefined> {
  const search = (): Promise<bigint> => searchHeight(client, timeMs, tip.height);
  const height = await heights.share(register, { key: Number(timeMs) }, search);
  if (height >= tip.height) return undefined;
  const link = { call: client.call.bind(client), name: 'the node' };
  const proof = await fetchHistoryProof(link, height, tip);
  if (proof === undefined || decodeHeader(proof.header)?.time !== timeMs) return undefined;
  return { header: toHex(proof.header), path: proof.path.map((hash) => toHex(hash)) };
}
