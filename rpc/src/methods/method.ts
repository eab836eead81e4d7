// One answer: who may ask, the question, the words, the result, and the function that reads it from
// a node. Its type, rpc.discover and the reference page follow from the schemas.
import { z } from 'zod';
import type { CallContext, Method } from '../server/method.js';
import type { Sight } from './sight.js';
import type { NodeView } from './view.js';

export interface Caller extends CallContext {
  /** For a result that `forHomes` cannot look into. Absent: the caller sees everything. */
  readonly sight?: Sight | undefined;
}

export interface MethodOf<P extends z.ZodObject, R extends z.ZodType>
  extends Pick<Method, 'scope' | 'isVital' | 'precedesReveal' | 'quick' | 'print'> {
  /** A home may ask this over its link to a node, where its key is its token. */
  readonly household?: true;
  readonly summary: string;
  readonly params: P;
  /** Of the whole answer: bigint and bytes for code, decimal strings and hex for clients. */
  readonly result: R;
  run(view: NodeView, params: z.output<P>, caller: Caller): z.output<R> | Promise<z.output<R>>;
  /**
   * The answer for a token without the scope `operate` (hide.ts); 'same': it tells of no home more
   * than the market publishes.
   */
  readonly forHomes: 'same' | ((answer: z.output<R>, sight: Sight, params: z.output<P>) => unknown);
  /** Refuses such a token before the method runs, where even `NOT_FOUND` would tell something. */
  screen?(sight: Sight, params: z.output<P>): void;
  /** What `forHomes` leaves out, in words. */
  readonly hidden?: string;
}

/** A method where it does not matter which. */
export type AnyMethod = MethodOf<z.ZodObject, z.ZodType>;

export const method = <P extends z.ZodObject, R extends z.ZodType>(
  definition: MethodOf<P, R>,
): MethodOf<P, R> => definition;
