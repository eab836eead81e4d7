// The client of these answers: methods, parameters and results are those of the table, as JSON.
import type { z } from 'zod';
import { type ClientOf, clientOf, type Endpoint } from './http.js';
import type { Encoded } from '../protocol/encode.js';
import type { MethodTable } from '../methods/table.js';

export type { Answer, Endpoint } from './http.js';

export type MethodName = keyof MethodTable;
export type ParamsOf<M extends MethodName> = z.input<MethodTable[M]['params']>;
export type ResultOf<M extends MethodName> = Encoded<z.output<MethodTable[M]['result']>>;
type Forms = { readonly [M in MethodName]: { params: ParamsOf<M>; result: ResultOf<M> } };

export interface RpcClient extends ClientOf<Forms> {}

/** Its promises end: where no answer comes within `answerMs`, with RPC_UNREACHABLE. */
export const createClient: (
  endpoint: Endpoint,
  fetcher?: typeof fetch,
  answerMs?: number,
) => RpcClient = clientOf<Forms>;
