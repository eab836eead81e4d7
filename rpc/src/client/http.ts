// A client, for Node and for browsers, of whatever methods its type says there are. Refusals of the
// node are thrown as ProtocolError with the node's code.
import { RPC_ANSWER_MS } from '../../../core/src/limits.js';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { type Fault, METHOD_NOT_FOUND } from '../protocol/envelope.js';

/** What a method takes and gives, as JSON. */
export interface Form {
  readonly params: unknown;
  readonly result: unknown;
}

export interface Endpoint {
  /** http://127.0.0.1:PORT */
  readonly url: string;
  readonly token: string;
}

/** One answer of a batch. */
export type Answer<T> =
  { readonly ok: true; readonly result: T } | { readonly ok: false; readonly error: ProtocolError };

/** `T`: the methods of the server by name. */
export interface ClientOf<T extends Readonly<Record<keyof T, Form>>> {
  readonly endpoint: Endpoint;
  call<M extends keyof T>(method: M, params: T[M]['params']): Promise<T[M]['result']>;
  /** A method by a name that is known at run time only. */
  callAny(method: string, params: unknown): Promise<unknown>;
  /** Many calls of one method in one request; answers in the order of the calls. */
  batch<M extends keyof T>(
    method: M,
    params: readonly T[M]['params'][],
  ): Promise<readonly Answer<T[M]['result']>[]>;
}

interface WireAnswer {
  readonly id?: unknown;
  readonly result?: unknown;
  readonly error?: Fault;
}

/** The error an answer stands for. */
export function errorOf({ code, message, data = {} }: Fault): ProtocolError {
  const known = typeof data.code === 'string' && Object.hasOwn(CODES, data.code);
  if (known) return new ProtocolError(data.code as ErrorCode, message, data);
  const about = typeof data.param === 'string' ? `${data.param}: ` : '';
  return new ProtocolError('RPC_FAULT', `${about}${message} (${code})`, {
    ...data,
    ...(code === METHOD_NOT_FOUND && { isUnknownMethod: true }),
  });
}

export const isUnknownMethod = (error: unknown): boolean =>
  error instanceof ProtocolError && error.data.isUnknownMethod === true;

const misfit = (why: string): ProtocolError => new ProtocolError('RPC_FAULT', why);

function outcomeOf(answer: unknown): Answer<unknown> {
  if (typeof answer !== 'object' || answer === null)
    return { ok: false, error: misfit('the response is not JSON-RPC') };
  const { error, result } = answer as WireAnswer;
  if (error !== undefined) return { ok: false, error: errorOf(error) };
  if (result === undefined) return { ok: false, error: misfit('the response has no result') };
  return { ok: true, result };
}

/** How requests are sent; tests bring their own. */
interface Sending {
  readonly fetcher: typeof fetch;
  readonly answerMs: number;
}

async function post(
  endpoint: Endpoint,
  body: unknown,
  { fetcher, answerMs }: Sending,
): Promise<unknown> {
  const silent = (): ProtocolError =>
    new ProtocolError('RPC_UNREACHABLE', `no node answers at ${endpoint.url}`);
  let response: Response;
  try {
    response = await fetcher(endpoint.url, {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        authorization: `Bearer ${endpoint.token}`,
      },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(answerMs),
    });
  } catch {
    throw silent();
  }
  try {
    return await response.json();
  } catch (error) {
    // Else the connection broke, or the rest never came.
    if (!(error instanceof SyntaxError)) throw silent();
    throw misfit(`HTTP ${response.status} without a JSON response`);
  }
}

function inOrder(count: number, answer: unknown): readonly Answer<unknown>[] {
  if (!Array.isArray(answer)) {
    const only = outcomeOf(answer);
    throw only.ok ? misfit('the node sent a single response to a batch of calls') : only.error;
  }
  const byId = new Map(answer.map((one: WireAnswer) => [one.id, one]));
  return Array.from({ length: count }, (_, id) => outcomeOf(byId.get(id)));
}

/** Its promises end: where no answer comes within `answerMs`, with RPC_UNREACHABLE. */
export function clientOf<T extends Readonly<Record<keyof T, Form>>>(
  endpoint: Endpoint,
  fetcher: typeof fetch = fetch,
  answerMs = RPC_ANSWER_MS,
): ClientOf<T> {
  const sending = { fetcher, answerMs };
  const request = (id: number, method: string, params: unknown) => ({
    jsonrpc: '2.0',
    id,
    method,
    params,
  });
  const callAny = async (method: string, params: unknown): Promise<unknown> => {
    const outcome = outcomeOf(await post(endpoint, request(0, method, params), sending));
    if (!outcome.ok) throw outcome.error;
    return outcome.result;
  };
  return {
    endpoint,
    call: (method, params) => callAny(String(method), params) as never,
    callAny,
    async batch(method, params) {
      if (params.length === 0) return [];
      const requests = params.map((one, id) => request(id, String(method), one));
      return inOrder(params.length, await post(endpoint, requests, sending)) as never;
    },
  };
}
