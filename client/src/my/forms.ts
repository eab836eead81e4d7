// What the home's tables of methods share.
import { z } from 'zod';
import { integer, named } from '../../../rpc/src/methods/forms.js';
import type { Scope } from '../../../rpc/src/server/access.js';
import type { Encoded } from '../../../rpc/src/protocol/encode.js';
import { OUTCOMES } from '../agent/bid.js';
import type { AgentEvent } from '../agent/events.js';

/** An event of the agent (agent/events.ts), as JSON. */
export type MyNews = Encoded<AgentEvent> & { readonly id: string };

export const news = named(
  'id, atMs, startMs, market, and further fields that depend on `what`: bid, quiet, traded, ' +
    'untraded, shared, limits, right, void, forfeited, lostOpening, auction, auctionDiffers, ' +
    'refused, ownFile, tieOffer, tieTraded, programOrder, programCancel, programTransfer, notSent',
) as unknown as z.ZodType<MyNews, MyNews>;

export const outcome = z.enum(OUTCOMES);
export const forfeited = integer('money that a forfeited bid lost').optional();

export interface MyMethodOf<P extends z.ZodObject, R extends z.ZodType> {
  readonly scope: Scope;
  readonly summary: string;
  readonly params: P;
  readonly result: R;
}

export const method = <P extends z.ZodObject, R extends z.ZodType>(
  definition: MyMethodOf<P, R>,
): MyMethodOf<P, R> => definition;

export const requestKey = z
  .string()
  .min(1)
  .max(100)
  .describe('any unique text; a repeated call with this key returns the first result');
