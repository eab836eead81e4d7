// The nodes of a home in a browser: it asks them over JSON-RPC, as the page does. Before anything
// that it signed leaves, what it has to remember of that is written down.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { fromHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeTx } from '../../../core/src/tx.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { Nodes } from '../../../client/src/nodes.js';
import type { Place } from '../belief/messages.js';
import { nodeAt } from '../belief/node.js';
import type { BrowserKeep } from './kept.js';

const SIGNED: ReadonlySet<string> = new Set(['tx_submit', 'listing_sign']);

interface HomeOf {
  readonly keep: Pick<BrowserKeep, 'written'>;
  readonly events: HomeEvents;
  readonly chainId: Hash;
}

/** It follows from a sealed bid, which is written down: a full disk must not cost its deposit. */
const isOpening = (chainId: Hash, params: unknown): boolean => {
  const bytes = fromHex(String((params as { readonly bytes?: unknown }).bytes));
  return bytes !== undefined && decodeTx(chainId, bytes)?.kind === 'revealBid';
};

function linkTo(place: Place, { keep, chainId }: HomeOf) {
  const callAny = async (method: string, params: unknown): Promise<unknown> => {
    if (SIGNED.has(method) && !isOpening(chainId, params)) await keep.written();
    return nodeAt(place).call(method as 'tx_submit', params as never);
  };
  const { name, url } = place;
  return {
    name,
    node: { name, publicKey: '', address: url },
    callAny,
    call: callAny as RpcClient['call'],
    // It looks at the chain when something is due.
    follow: () => () => undefined,
  };
}

export const nodesAt = (places: readonly Place[], of: HomeOf): Nodes =>
  new Nodes({
    links: places.map((place) => linkTo(place, of)),
    now: () => performance.now(),
    events: of.events,
  });
