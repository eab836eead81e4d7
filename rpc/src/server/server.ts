// The HTTP and WebSocket server of a node: POST /, /ws, /metrics, /health, /ready, and the page for
// browsers. Loopback unless the operator says otherwise; every answer that tells something of the
// chain wants a token. What methods there are is not decided here, nor how a request is read
// (dispatch.ts).
import websocket from '@fastify/websocket';
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  RPC_MAX_BODY_BYTES,
  RPC_MAX_CONNECTIONS,
  RPC_SENDING_MS,
} from '../../../core/src/limits.js';
import {
  type ClientSession,
  createAccess,
  type FindSession,
  hasScope,
  type Session,
  type TokenEntry,
} from './access.js';
import { Budget, Share, type Timing } from './budget.js';
import { createConnection } from './connection.js';
import { UNREAD_PATIENCE_MS } from './drain.js';
import { createDispatch, type Dispatch, type DispatchOptions } from './dispatch.js';
import { type Fault, faultText, refusal } from '../protocol/envelope.js';
import {
  calledName,
  createCorsHeaders,
  type GuardOptions,
  hasBody,
  isForeign,
  isJson,
  LOCAL_HOSTS,
  refuseOrigin,
} from './guard.js';
import { admitHttp } from './httpAdmission.js';
import { type Claim, MEMORY_USED_UP, type QuotaOptions } from './memoryQuota.js';
import type { Methods } from './method.js';
import { Page } from './page.js';
import type { NodePort } from './ports.js';

export interface RpcOptions {
  readonly methods: Methods;
  readonly port: NodePort;
  readonly tokens: readonly TokenEntry[];
  /** Address to listen on; beyond loopback only with `exposed`. */
  readonly address?: string;
  /** TCP port; 0: any free one. */
  readonly tcpPort?: number;
  readonly exposed?: boolean;
  /** Further names by which the server may be called. */
  readonly hosts?: readonly string[];
  /** Other servers of the same kind: their pages may ask this one, and its page may ask them. */
  readonly origins?: readonly string[];
  /** Origins of further pages that may call it, but that its own page does not query. */
  readonly callers?: readonly string[];
  readonly onBug?: DispatchOptions['onBug'];
  readonly onCall?: DispatchOptions['onCall'];
  readonly onRequest?: DispatchOptions['onRequest'];
  readonly onLimit?: QuotaOptions['onLimit'];
  /** Of a client that does not read what was sent, ms; tests make it short. */
  readonly patienceMs?: number;
  /** Between questions to a WebSocket whether its client is there, ms; likewise. */
  readonly pingMs?: number;
  /** For a request to arrive, ms; likewise. */
  readonly sendingMs?: number;
  /** By which clients get their shares of the event loop; tests bring their own. */
  readonly timing?: Timing;
}

export interface RpcServer {
  /** For tests: requests without a socket. */
  readonly app: FastifyInstance;
  /** Starts to listen; gives the URL. */
  listen(): Promise<string>;
  close(): Promise<void>;
}

interface Shared {
  readonly options: RpcOptions;
  readonly guard: GuardOptions;
  readonly dispatch: Dispatch;
  readonly findSession: FindSession;
  /** One budget for all who come without a token. */
  readonly strangers: Budget;
  readonly page: Page;
  readonly claims: WeakMap<FastifyRequest, Claim>;
}

const LOOPBACK = /^(127\.|::1$|localhost$)/;

/** Throws CONFIG where it is beyond loopback and nobody said so. */
function addressOf({ address: given = '127.0.0.1', exposed }: RpcOptions): string {
  // IPv6 as in a URL.
  const address = given.replace(/^\[(.+)\]$/, '$1');
  if (LOOPBACK.test(address) || exposed === true) return address;
  throw new ProtocolError(
    'CONFIG',
    `rpc.host: ${address} is reachable from the network; set rpc.exposed to allow that`,
    { option: 'rpc.host' },
  );
}

export async function createRpcServer(options: RpcOptions): Promise<RpcServer> {
  const host = addressOf(options);
  const { onBug, onCall, onRequest } = options;
  const share = new Share(options.timing);
  const shared: Shared = {
    options,
    guard: {
      hosts: [...LOCAL_HOSTS, ...(options.hosts ?? []).map(calledName)],
      origins: [...(options.origins ?? []), ...(options.callers ?? [])],
    },
    dispatch: createDispatch({
      methods: options.methods,
      ...(onBug && { onBug }),
      ...(onCall && { onCall }),
      ...(onRequest && { onRequest }),
    }),
    findSession: createAccess(options.tokens, share, options.onLimit),
    strangers: new Budget(share),
    page: new Page(options.origins),
    claims: new WeakMap(),
  };
  const { sendingMs = RPC_SENDING_MS } = options;
  const app = fastify({
    logger: false,
    bodyLimit: RPC_MAX_BODY_BYTES,
    requestTimeout: sendingMs,
    keepAliveTimeout: 60_000,
    // Who is late is looked for at intervals: by default every 30 s.
    http: { headersTimeout: sendingMs, connectionsCheckingInterval: sendingMs / 5 },
    forceCloseConnections: true,
  });
  app.server.maxConnections = RPC_MAX_CONNECTIONS;
  addGuards(app, shared);
  await app.register(websocket, {
    options: { maxPayload: RPC_MAX_BODY_BYTES, perMessageDeflate: false },
  });
  addRoutes(app, shared);
  return {
    app,
    listen: () => app.listen({ host, port: options.tcpPort ?? 0 }),
    close: () => app.close(),
  };
}

const NOT_HERE = 'use POST / or a WebSocket at /ws; the web UI is at /';

function refuse(reply: FastifyReply, status: number, why: string) {
  const code = status === 401 ? 'RPC_TOKEN' : 'RPC_LIMIT';
  return reply
    .code(status)
    .type('application/json')
    .send(faultText(null, refusal(code, why)));
}

const refuseBusy = (reply: FastifyReply, why: Fault): FastifyReply =>
  reply.code(429).type('application/json').send(faultText(null, why));

/** Whether a connection sends a request before it has the answer to the last: nobody is to. */
function createPipelineCheck(): (request: FastifyRequest, reply: FastifyReply) => boolean {
  const asking = new WeakSet<object>();
  return ({ raw: { socket } }, { raw }) => {
    if (asking.has(socket)) return true;
    asking.add(socket);
    raw.once('close', () => asking.delete(socket));
    return false;
  };
}

function addGuards(app: FastifyInstance, shared: Shared): void {
  const { guard, strangers } = shared;
  const isPipelined = createPipelineCheck();
  app.addHook('onRequest', async (request, reply) => {
    if (isPipelined(request, reply)) {
      // What waits for its turn is bounded by the number of connections.
      request.raw.socket.destroy();
      return refuse(reply, 400, 'only one request at a time is allowed on a connection');
    }
    reply.header('cache-control', 'no-store');
    const why = refuseOrigin(request.headers, guard);
    if (why === undefined && isForeign(request.headers, guard))
      reply.headers(createCorsHeaders(request.headers.origin ?? ''));
    const session = sessionOf(shared, request);
    if (session !== undefined && hasBody(request.method, request.headers)) {
      const claim = await admitHttp(session.memory, {
        request: request.raw,
        response: reply.raw,
        maxConnections: RPC_MAX_CONNECTIONS,
      });
      const limit = session.memory.describeLimit();
      if (claim === undefined)
        return refuseBusy(reply, refusal('RPC_LIMIT', MEMORY_USED_UP, limit));
      shared.claims.set(request, claim);
    }
    const isTurn = await (session?.vital ?? strangers).arrive();
    // Strangers get their small answer all the same: one of them may ask for /health.
    if (!isTurn && session !== undefined) return refuseBusy(reply, session.vital.refusal());
    return why === undefined ? refuseUnread(request, reply, session) : refuse(reply, 403, why);
  });
  // From here on it is the client that takes its time; to make an answer may take longer.
  const patienceMs = shared.options.patienceMs ?? UNREAD_PATIENCE_MS;
  app.addHook('onSend', ({ raw: { socket } }, _, payload, done) => {
    // Requests without a socket (inject) have no timeout either.
    if ('setTimeout' in socket) socket.setTimeout(patienceMs);
    done(null, payload);
  });
  app.removeAllContentTypeParsers();
  app.addContentTypeParser('application/json', { parseAs: 'string' }, (_, body, done) =>
    done(null, body),
  );
  app.setErrorHandler((error: { statusCode?: number; message: string }, _, reply) =>
    refuse(reply, error.statusCode ?? 500, error.statusCode ? error.message : 'internal error'),
  );
  app.setNotFoundHandler((_, reply) => refuse(reply, 404, NOT_HERE));
}

/** Refuses by the head of a request what it can: nothing of its body is kept. */
function refuseUnread(
  { method, headers, is404 }: FastifyRequest,
  reply: FastifyReply,
  session: Session | undefined,
): FastifyReply | undefined {
  if (is404) return refuse(reply, 404, NOT_HERE);
  if (!hasBody(method, headers)) return undefined;
  if (!isJson(headers['content-type']))
    return refuse(reply, 415, 'content-type must be application/json');
  if (session === undefined) return refuse(reply, 401, 'the token is missing or unknown');
  if (Number(headers['content-length'] ?? 0) <= RPC_MAX_BODY_BYTES) return undefined;
  // The rest is not worth waiting for.
  reply.header('connection', 'close');
  return refuse(reply, 413, `the request is larger than ${RPC_MAX_BODY_BYTES} bytes`);
}

function addRoutes(app: FastifyInstance, shared: Shared): void {
  const { port, onBug, patienceMs, pingMs } = shared.options;
  app.get('/health', async () => ({ status: 'up' }));
  app.get('/ready', async (_, reply) => {
    const why = port.unready();
    return why === undefined
      ? { status: 'ready' }
      : reply.code(503).send({ status: 'not ready', why });
  });
  app.get('/metrics', async (request, reply) => {
    const session = sessionOf(shared, request);
    if (session === undefined || !hasScope(session.scopes, 'metrics'))
      return refuse(reply, 401, 'no token');
    const stopwatch = session.vital.startStopwatch();
    const text = await port.metrics();
    session.vital.spend(...stopwatch());
    return reply.type('text/plain; version=0.0.4; charset=utf-8').send(text);
  });
  for (const path of ['/', '/:file'])
    app.get(path, async ({ url, headers }, reply) => {
      const file = await shared.page.at(url, headers['accept-encoding']);
      if (file === undefined) return refuse(reply, 404, NOT_HERE);
      return reply.code(file.status).headers(file.headers).send(file.body);
    });
  app.options('/', (_, reply) => reply.code(204).send());
  app.post('/', (request, reply) => answerPost(shared, request, reply));
  app.get(
    '/ws',
    {
      websocket: true,
      preValidation: async (request, reply) =>
        sessionOf(shared, request) === undefined ? refuse(reply, 401, 'no token') : undefined,
    },
    (socket, request) => {
      const session = sessionOf(shared, request) as ClientSession;
      const { dispatch } = shared;
      createConnection(socket, { port, session, dispatch, onBug, patienceMs, pingMs });
    },
  );
}

const sessionOf = (shared: Shared, request: FastifyRequest): ClientSession | undefined =>
  shared.findSession(request.headers.authorization);

async function answerPost(shared: Shared, request: FastifyRequest, reply: FastifyReply) {
  const session = sessionOf(shared, request) as Session;
  const text = typeof request.body === 'string' ? request.body : '';
  const claim = shared.claims.get(request) as Claim;
  claim.shrinkRequest(text.length);
  const answer = await claim.during(() =>
    shared.dispatch(text, { session, subscriber: undefined, claim }),
  );
  if (answer === undefined) return reply.code(204).send();
  return reply.type('application/json; charset=utf-8').send(answer);
}
