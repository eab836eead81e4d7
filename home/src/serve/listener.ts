// How a door of the home answers a request, whoever may come through it: files of the page for
// browsers, everything else as a post of JSON. Which hosts, origins and tokens it takes, each door
// says (door.ts, ../phones/door.ts).
import type {
  IncomingHttpHeaders,
  IncomingMessage,
  RequestListener,
  Server,
  ServerResponse,
} from 'node:http';
import { createCorsHeaders } from '../../../rpc/src/server/guard.js';
import { admitHttp, expectReading } from '../../../rpc/src/server/httpAdmission.js';
import {
  type Claim,
  MEMORY_USED_UP,
  type MemoryQuota,
} from '../../../rpc/src/server/memoryQuota.js';
import { Page, type PageFile } from '../../../rpc/src/server/page.js';

export interface Asked {
  /** Path of the URL. */
  readonly path: string;
  readonly text: string;
  /** Of a signed post. */
  readonly signature: string | undefined;
  /** It came from a paired phone, which may not set the home up. */
  readonly isPhone?: boolean;
  /** Id of the token, if one of the member's programs sent it. */
  readonly program?: string | undefined;
  /** Counts the memory of a JSON-RPC response. */
  readonly claim?: Claim | undefined;
}

export type RpcCaller = Pick<Asked, 'isPhone' | 'program' | 'claim'>;

export interface Answered {
  readonly status: number;
  /** JSON; undefined: none. */
  readonly text: string | Buffer | undefined;
}

export type Answer = (asked: Asked) => Promise<Answered>;

export interface Door {
  readonly answer: Answer;
  /** Why nobody who calls like this gets anything, or undefined. */
  readonly refuse: (headers: IncomingHttpHeaders) => Answered | undefined;
  /** Why this token, or none (''), does not do for a post to this path, or undefined. */
  readonly refuseToken: (
    token: string,
    path: string,
    headers: IncomingHttpHeaders,
  ) => Answered | undefined;
  /** Returns the id of a token that belongs to one of the member's programs. */
  readonly identify?: (token: string) => string | undefined;
  /** Returns the quota for the JSON-RPC of a token that was not refused. */
  readonly selectQuota: (token: string) => MemoryQuota;
  /** Whether the pages of this other origin may post. */
  readonly allowsOrigin?: (origin: string) => boolean;
}

const MAX_BODY_BYTES = 1024 * 1024;
const MAX_CONNECTIONS = 96;
const SENDING_MS = 10_000;

/** Every door of the home gives the same files. */
const page = new Page();

/** Clients of JSON-RPC look for the code in `data`. */
export const refusal = (status: number, code: string, message: string, data = {}): Answered => ({
  status,
  text: JSON.stringify({ error: { code, message, data: { ...data, code } } }),
});

/** undefined where it is too long. */
export async function textOf(message: IncomingMessage): Promise<string | undefined> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of message as AsyncIterable<Buffer>) {
    size += part.length;
    if (size > MAX_BODY_BYTES) return undefined;
    parts.push(part);
  }
  return new TextDecoder().decode(Buffer.concat(parts));
}

const isReading = ({ method }: IncomingMessage): boolean => method === 'GET' || method === 'HEAD';

const readToken = ({ authorization = '' }: IncomingHttpHeaders): string =>
  /^Bearer (\S{1,256})$/i.exec(authorization)?.[1] ?? '';

function findCorsOrigin(request: IncomingMessage, door: Door): string | undefined {
  const { origin } = request.headers;
  if (origin === undefined || isReading(request)) return undefined;
  return door.allowsOrigin?.(origin) === true ? origin : undefined;
}

function refusalOf({ headers, method, url = '/' }: IncomingMessage, door: Door) {
  const refused = door.refuseToken(readToken(headers), url, headers);
  if (refused !== undefined) return refused;
  return method === 'POST' ? undefined : refusal(405, 'USAGE', 'expected a POST request');
}

async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  door: Door,
): Promise<Answered | PageFile> {
  const { headers, url = '/' } = request;
  const foreign = door.refuse(headers);
  if (foreign !== undefined) return foreign;
  if (isReading(request)) {
    const file = await page.at(url, headers['accept-encoding']?.toString());
    return (
      file ?? refusal(404, 'NOT_FOUND', 'the web UI is at /; all other paths expect a POST request')
    );
  }
  // A preflight request carries no token.
  if (request.method === 'OPTIONS' && findCorsOrigin(request, door) !== undefined)
    return { status: 204, text: undefined };
  const refused = refusalOf(request, door);
  if (refused !== undefined) return refused;
  // Before the body is read: a token that is revoked meanwhile must not pass for the member's.
  const program = door.identify?.(readToken(headers));
  const quota = url === '/' ? door.selectQuota(readToken(headers)) : undefined;
  const exchange = { request, response, maxConnections: MAX_CONNECTIONS };
  const claim = quota && (await admitHttp(quota, exchange));
  if (quota !== undefined && claim === undefined)
    return refusal(429, 'RPC_LIMIT', MEMORY_USED_UP, quota.describeLimit());
  const text = await textOf(request);
  if (text === undefined)
    return refusal(413, 'RPC_LIMIT', `the request body may have at most ${MAX_BODY_BYTES} bytes`);
  const signature = headers['x-signature'];
  const asked: Asked = {
    path: url,
    program,
    claim,
    text,
    signature: typeof signature === 'string' ? signature : undefined,
  };
  if (claim === undefined) return door.answer(asked);
  claim.shrinkRequest(text.length);
  return claim.during(() => door.answer(asked)).finally(() => expectReading(response));
}

function send(response: ServerResponse, answered: Answered | PageFile): void {
  const json = { 'content-type': 'application/json', 'cache-control': 'no-store' };
  response.writeHead(answered.status, 'body' in answered ? answered.headers : json);
  response.end('body' in answered ? answered.body : answered.text);
}

/** For the options of a server: who sends slowly does not hold a connection for long. */
export const PATIENCE = { requestTimeout: SENDING_MS } as const;

export const listenerOf =
  (door: Door): RequestListener =>
  (incoming, response) => {
    const origin = findCorsOrigin(incoming, door);
    if (origin !== undefined) response.setHeaders(new Headers(createCorsHeaders(origin)));
    serve(incoming, response, door).then(
      (answered) => send(response, answered),
      // The caller broke off: nobody is there to be told.
      () => response.destroy(),
    );
  };

export function limited<S extends Server>(server: S): S {
  server.maxConnections = MAX_CONNECTIONS;
  return server;
}

/** Resolves once it listens; the code of the system where it cannot. */
export const listening = (server: Server, where: object): Promise<string | undefined> =>
  new Promise((done) => {
    const fail = (error: NodeJS.ErrnoException): void => done(error.code ?? error.message);
    server.once('error', fail);
    server.listen(where, () => {
      server.off('error', fail);
      done(undefined);
    });
  });

const MAX_PORT = 65_535;
/** Ports after the wanted one that are tried: another home of this machine may have it. */
const NEXT_PORTS = 8;

/** The wanted port, one of the next, or any; undefined: the system gives none. */
export async function portFor(
  server: Server,
  host: string,
  wanted: number,
): Promise<number | undefined> {
  const next = Array.from({ length: NEXT_PORTS + 1 }, (_, i) => wanted + i);
  const ports = wanted === 0 ? [0] : [...next.filter((port) => port <= MAX_PORT), 0];
  for (const port of ports) {
    if ((await listening(server, { host, port })) !== undefined) continue;
    const address = server.address();
    return typeof address === 'object' ? address?.port : undefined;
  }
  return undefined;
}
