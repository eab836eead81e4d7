// Makes JSON-RPC calls for every connection of the SDK. It adds to the client of `busbar/client`
// an abort signal, and tells a slow server (TIMEOUT) from an absent one (RPC_UNREACHABLE).
import { RPC_ANSWER_MS } from '../../core/src/limits.js';
import { clientOf } from '../../rpc/src/client/http.js';
import { hasCode, ProtocolError } from './errors.js';

export interface ConnectOptions {
  /** May be undefined, so that an environment variable needs no check; that throws USAGE. */
  readonly url: string | undefined;
  readonly token: string | undefined;
  /** Replaces the global `fetch`, for a proxy or a certificate. */
  readonly fetch?: typeof fetch | undefined;
  /** How long one request may take; default: 60 seconds. */
  readonly timeoutMs?: number | undefined;
  /** For `connectNode`: how long a call waits for a busy node before RPC_LIMIT; default: 0. */
  readonly maxBusyMs?: number | undefined;
}

export interface CallOptions {
  /** Stops the waiting, and throws the signal's reason. It takes back nothing that was sent. */
  readonly signal?: AbortSignal | undefined;
}

export type Call = (method: string, params: unknown, options?: CallOptions) => Promise<unknown>;

export function resolveUrl(given: string | undefined, path: string): string {
  const url = /^https?:\/\//.test(given ?? '') ? parseUrl(given ?? '') : undefined;
  if (url === undefined)
    throw new ProtocolError('USAGE', 'url: expected an address such as http://127.0.0.1:9500');
  url.hash = '';
  if (path !== '' && !url.pathname.endsWith(path))
    url.pathname = url.pathname.replace(/\/*$/, path);
  return url.href;
}

function parseUrl(text: string): URL | undefined {
  try {
    const url = new URL(text);
    return url.username === '' && url.password === '' ? url : undefined;
  } catch {
    return undefined;
  }
}

/** Node.js names the system's or OpenSSL's error; a browser says nothing. */
function findCause(error: unknown): string | undefined {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error && 'code' in cause ? String(cause.code) : undefined;
}

function createUnreachable(url: string, cause: string | undefined): ProtocolError {
  const message = /CERT|SIGNATURE/.test(cause ?? '')
    ? `the certificate of ${url} is not trusted (${cause}): save it, and name the file in ` +
      'NODE_EXTRA_CA_CERTS'
    : `nothing responds at ${url}: check the address, and that Busbar is running`;
  return new ProtocolError('RPC_UNREACHABLE', message, { url, ...(cause && { cause }) });
}

/** A longer timer would fire at once. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/** A proxy answers with these while the program behind it is down. */
export const GATEWAY_STATUSES: readonly number[] = [502, 503, 504];

/** `path` is appended to the URL unless that ends with it. Throws USAGE. */
export function createCall(options: ConnectOptions, path = ''): Call {
  const url = resolveUrl(options.url, path);
  const token = options.token?.trim() ?? '';
  if (!/^[!-~]+$/.test(token))
    throw new ProtocolError('USAGE', 'token: expected the token that was made for this program');
  const { fetch: send = fetch, timeoutMs = RPC_ANSWER_MS } = options;
  if (!(timeoutMs >= 1 && timeoutMs <= MAX_TIMER_MS))
    throw new ProtocolError('USAGE', `timeoutMs: expected a number from 1 to ${MAX_TIMER_MS}`);
  return async (method, params, { signal } = {}) => {
    signal?.throwIfAborted();
    const request = new AbortController();
    const abort = (): void => request.abort();
    const timer = setTimeout(abort, timeoutMs);
    signal?.addEventListener('abort', abort);
    let cause: string | undefined;
    let status = 0;
    const fetcher: typeof fetch = async (input, init) => {
      try {
        const response = await send(input, { ...init, signal: request.signal });
        status = response.status;
        return response;
      } catch (error) {
        cause = findCause(error);
        throw error;
      }
    };
    try {
      return await clientOf({ url, token }, fetcher).callAny(method, params);
    } catch (error) {
      signal?.throwIfAborted();
      if (hasCode(error, 'RPC_FAULT') && GATEWAY_STATUSES.includes(status))
        throw createUnreachable(url, `HTTP ${status}`);
      if (!hasCode(error, 'RPC_UNREACHABLE')) throw error;
      if (!request.signal.aborted) throw createUnreachable(url, cause);
      const message = `${url} did not respond to ${method} within ${timeoutMs} ms`;
      throw new ProtocolError('TIMEOUT', message, { url, timeoutMs });
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener('abort', abort);
    }
  };
}
