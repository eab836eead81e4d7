// A method as the server knows it: who may call it, what it takes and gives, and the call itself.
// What there is to call is not known here: the server is handed a table (rpc/src/methods/table.ts).
import type { z } from 'zod';
import type { Scope, Session } from './access.js';
import type { Claim } from './memoryQuota.js';
import type { Topic } from '../protocol/events.js';

export interface Filter {
  readonly topic: Topic;
  /** A market or an account; undefined: all of the topic. */
  readonly about: string | undefined;
}

export interface EventCursor {
  readonly height: bigint;
  readonly index: number;
}

/** The connection of a caller that can be told things later. */
export interface Subscriber {
  /** Id of the subscription, and the cursor from which it goes on. */
  subscribe(
    filters: readonly Filter[],
    from: EventCursor | undefined,
  ): { readonly subscription: string; readonly cursor: string };
  /** Whether there was one of that id. */
  unsubscribe(subscription: string): boolean;
}

/** Who calls. */
export interface CallContext {
  readonly session: Session;
  /** undefined over plain HTTP. */
  readonly subscriber: Subscriber | undefined;
  /** What the call is charged to; absent: the session's `reads`. */
  readonly budget?: Session['reads'];
  /** Counts the response's memory; absent for a caller within the process. */
  readonly claim?: Claim | undefined;
  /** Sends bytes with the response, without hex. False: the connection cannot, or has some. */
  readonly attach?: (bytes: Uint8Array) => boolean;
}

type Named = Readonly<Record<string, unknown>>;

export interface Method {
  readonly scope: Scope;
  readonly params: z.ZodObject;
  /** Cheap, and needed most when a node is busy: does not wait for reads of the same token. */
  readonly isVital?: boolean | undefined;
  /** Whether a bidder makes this call before it reveals. The parameters are not checked yet. */
  readonly precedesReveal?: ((params: Named) => boolean) | undefined;
  /** A check by hand in place of the schema, where speed matters; undefined: ask the schema. */
  readonly quick?: ((params: Named) => Named | undefined) | undefined;
  /** JSON of the result by hand, likewise; undefined: encode it. */
  readonly print?: ((result: never) => string | undefined) | undefined;
  call(context: CallContext, params: Named): unknown;
}

export type Methods = Readonly<Record<string, Method>>;
