// A node as the worker asks it. Behind a home there are several: each answer, and each refusal,
// names the one that gave it.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { repeatWhileBusy } from '../../../rpc/src/client/busy.js';
import { type Asked, isFalse } from '../../../rpc/src/client/given.js';
import { type ErrorCode, type ErrorData, ProtocolError } from '../../../core/src/errors.js';
import type { Place } from './messages.js';
import { NO_METHOD } from '../source/wire.js';

interface Reply {
  readonly result?: { readonly toldBy?: unknown };
  readonly error?: {
    readonly code: number;
    readonly message: string;
    readonly data?: ErrorData;
  };
}

const ANSWER_MS = 15_000;

async function post({ url, token }: Place, question: object): Promise<Reply> {
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, ...question }),
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    return (await response.json()) as Reply;
  } catch {
    throw new ProtocolError('RPC_UNREACHABLE', `no response from ${url}`);
  }
}

export function nodeAt(place: Place): Asked {
  const ask = async (method: string, params: object): Promise<unknown> => {
    const { result, error } = await post(place, { method, params });
    const { code, retryAfterMs } = error?.data ?? {};
    const toldBy = error?.data?.toldBy ?? result?.toldBy;
    node.name = typeof toldBy === 'string' ? toldBy : place.name;
    if (error === undefined) return result;
    const named = code ?? (error.code === NO_METHOD ? 'NODE_OUTDATED' : 'RPC_FAULT');
    throw new ProtocolError(
      named as ErrorCode,
      error.message,
      retryAfterMs ? { retryAfterMs } : {},
    );
  };
  const node = {
    name: place.name,
    call: (method: string, params: object) =>
      repeatWhileBusy(() => ask(method, params), { maxMs: ANSWER_MS }),
  };
  return node as { name: string; call: RpcClient['call'] };
}

/**
 * Where nobody is to blame: no answer, one that is not for this reader, none any more, or none yet,
 * as from a node of an earlier release.
 */
const INNOCENT: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'RPC_UNREACHABLE',
  'RPC_LIMIT',
  'RPC_TOKEN',
  'NOT_READY',
  'NOT_ADMITTED',
  'HISTORY_PRUNED',
  'FROM_FUTURE',
  'UNKNOWN_VERSION',
  'NOT_SUPPORTED',
  'NODE_OUTDATED',
  'TRUST_EXPIRED',
]);

/**
 * Why an answer is not proved; undefined: nobody is to blame. Who tells something has to give its
 * proof, so that a refusal or nonsense in its place counts as a false one.
 */
export function blameFor(error: unknown): ErrorCode | undefined {
  if (!(error instanceof ProtocolError)) return 'BAD_PROOF';
  if (INNOCENT.has(error.code)) return undefined;
  // Either of the two may be right: the reader is told so (light-clients 3.3).
  return isFalse(error.code) || error.code === 'CONFLICT' ? error.code : 'BAD_PROOF';
}

/** Several tasks may wait for one answer: what is wrong with it then says who gave it. */
export async function givenBy<T>(node: Asked, answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    const { code, message } =
      error instanceof ProtocolError ? error : new ProtocolError('BAD_PROOF', String(error));
    throw new ProtocolError(code, message, { toldBy: node.name });
  }
}

/** Nobody lies where a part of the page cannot be loaded. */
export const loaded = <T>(part: Promise<T>): Promise<T> =>
  part.catch((error: unknown) => {
    throw new ProtocolError('RPC_UNREACHABLE', String(error));
  });

/** Who gave what was wrong. */
export const giverOf = (error: unknown, node: Asked): string =>
  error instanceof ProtocolError && typeof error.data.toldBy === 'string'
    ? error.data.toldBy
    : node.name;
