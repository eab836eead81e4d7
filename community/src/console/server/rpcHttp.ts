// The HTTP side of the console's JSON-RPC: headers, other origins and downloads.
import type { IncomingHttpHeaders } from 'node:http';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { ProtocolError } from '../../../../core/src/errors.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import { faultText } from '../../../../rpc/src/protocol/envelope.js';
import {
  classifyHttpError,
  describeCaller,
  findStatus,
  type HttpError,
  type ServerOptions,
} from './app.js';
import type { Calls } from './calls.js';
import type { Grants } from './grants.js';
import { MAX_IDEMPOTENCY_KEY_CHARS } from './limits.js';
import type { ClientMemory } from './memory.js';
import { answerRpc, formatError } from './rpc.js';

interface RpcParts extends ServerOptions {
  readonly grants: Grants;
  readonly calls: Calls;
  readonly memory: ClientMemory;
}

const DOWNLOAD = '/api/download/:id';
/** What a token can reach. */
const PATHS = ['/rpc', '/api/upload', DOWNLOAD];

/** The IETF draft quotes the key, and Stripe does not. Throws USAGE. */
function readKey(headers: IncomingHttpHeaders): string | undefined {
  const key = headers['idempotency-key']?.toString().replace(/^"(.*)"$/, '$1');
  if (key === undefined) return undefined;
  if (/^[ -~]+$/.test(key) && key.length <= MAX_IDEMPOTENCY_KEY_CHARS) return key;
  const form = `1 to ${MAX_IDEMPOTENCY_KEY_CHARS} printable ASCII characters`;
  throw new ProtocolError('USAGE', `the Idempotency-Key must have ${form}`);
}

/** `Prefer: wait=SECONDS` of RFC 7240. */
function readWaitMs({ prefer = '' }: IncomingHttpHeaders): number | undefined {
  const seconds = /(?:^|,)\s*wait\s*=\s*"?(\d+)/i.exec(prefer.toString())?.[1];
  return seconds === undefined ? undefined : Math.min(Number(seconds) * 1000, HOUR_MS);
}

/** Lets pages of these origins use a token. Without the headers, a browser sends them none. */
export function allowOrigins(app: FastifyInstance, origins: readonly string[]): void {
  if (origins.length === 0) return;
  app.addHook('onRequest', async ({ headers: { origin = '' }, routeOptions }, reply) => {
    if (!origins.includes(origin) || !PATHS.includes(routeOptions.url ?? '')) return;
    reply.headers({
      'access-control-allow-origin': origin,
      'access-control-allow-headers': 'authorization, content-type, idempotency-key, prefer',
      'access-control-expose-headers': 'idempotent-replayed',
      vary: 'origin',
    });
  });
  for (const path of PATHS) app.options(path, (_, reply) => reply.code(204).send());
}

export function addRpc(app: FastifyInstance, { grants, calls, memory, log }: RpcParts): void {
  const onRequest = async (request: FastifyRequest, reply: FastifyReply): Promise<void> => {
    const { name } = grants.admit(describeCaller(request));
    if (/^application\/json\b/i.test(request.headers['content-type'] ?? ''))
      return memory.admit(`the token ${name}`, reply);
    const error = new ProtocolError('USAGE', 'content-type must be application/json');
    throw Object.assign(error, { statusCode: 415 });
  };
  const errorHandler = (error: HttpError, _: FastifyRequest, reply: FastifyReply): void => {
    const why = formatError(classifyHttpError(error), log);
    const status = error.statusCode ?? findStatus(String(why.data?.code));
    void reply.code(status).type('application/json').send(faultText(null, why));
  };
  app.post('/rpc', { onRequest, errorHandler }, async (request, reply) => {
    const caller = describeCaller(request);
    const text = await memory.respond(reply, (claim) =>
      answerRpc(String(request.body), {
        calls,
        claim,
        log,
        requireGrant: () => grants.require(caller),
        key: readKey(request.headers),
        waitMs: readWaitMs(request.headers),
        onReplay: () => void reply.header('idempotent-replayed', 'true'),
      }),
    );
    if (text === undefined) return reply.code(204).send();
    return reply.type('application/json').send(`${text}\n`);
  });
  app.get<{ Params: { id: string } }>(DOWNLOAD, async (request, reply) => {
    const grant = grants.admit(describeCaller(request));
    const { link, file } = await calls.downloads.open(request.params.id, grant);
    reply.headers({ 'content-disposition': 'attachment', 'content-length': link.size });
    return reply.type(link.type).send(file.createReadStream());
  });
}
