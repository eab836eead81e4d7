// The newest header that a home in a browser believes: what the validators signed, whichever node
// brings it (light-clients 3).
import { ProtocolError } from '../../../core/src/errors.js';
import type { Nodes } from '../../../client/src/nodes.js';
import type { Believed, Headers } from '../belief/headers.js';

export interface Newest {
  /** Or one that is at most so old, wall ms. Throws NOT_READY, RPC_UNREACHABLE. */
  newest(maxAgeMs?: number): Promise<Believed>;
}

export function newestOf(headers: Headers, nodes: Pick<Nodes, 'ask'>): Newest {
  let last: { readonly found: Believed; readonly atMs: number } | undefined;
  return {
    async newest(maxAgeMs = 0) {
      const atMs = performance.now();
      if (last !== undefined && atMs - last.atMs <= maxAgeMs) return last.found;
      const found = await nodes.ask(async (link) => {
        await headers.look(link);
        if (headers.isStale)
          throw new ProtocolError('NOT_READY', `${link.name} has had no new block for too long`);
        return headers.at(link, headers.newest.height);
      });
      last = { found, atMs };
      return found;
    },
  };
}
