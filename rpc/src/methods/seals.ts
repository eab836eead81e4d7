// chain_seals: the seals of issued documents (settlement 13.1).
import { z } from 'zod';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { SEALS } from '../../../state/src/seals/tables.js';
import { count, cursor, bytes, integer, list, paged } from './forms.js';
import { method } from './method.js';
import { leavesAt } from './read.js';

export const sealMethods = {
  chain_seals: method({
    scope: 'read',
    summary: 'Lists the seals of issued documents, oldest first.',
    params: z.strictObject({ cursor: cursor.optional() }),
    result: paged({
      seals: list(
        z.object({
          number: count('seals are numbered from 1'),
          root: bytes('Merkle root of the salted hashes of its documents'),
          count: count('how many documents it holds'),
          sealedMs: integer('time of its block, chain ms'),
        }),
      ),
    }),
    run(view, { cursor: from = '0' }) {
      const all = view
        .world()
        .entries(SEALS)
        .map(({ key, value }) => ({ root: key.root, ...value }))
        .sort((a, b) => a.number - b.number);
      const end = Number.parseInt(from, 10) + RPC_PAGE;
      return {
        seals: all.slice(end - RPC_PAGE, end),
        ...(end < all.length && { cursor: String(end) }),
        at: leavesAt(view).at,
      };
    },
    forHomes: 'same',
  }),
};
