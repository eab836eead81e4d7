// What the console's server and a neighbour's voting page share: limits, parsers, error responses
// and static pages. Tokens travel in a header and never in a cookie, so another site cannot act
// with them.
import { createReadStream, rm } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';
import { ProtocolError } from '../../../../core/src/errors.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { VERIFIER_FILE } from '../../../../operator/src/installation.js';
import { readTaggedJson, writeTaggedJson } from '../../../../rpc/src/protocol/taggedJson.js';
import { Page } from '../../../../rpc/src/server/page.js';
import * as limits from './limits.js';
import type { Failure, LogEntry } from './messages.js';
import { describeFailure } from './perform.js';
import type { Answer, Caller } from './requests.js';

export interface ServerOptions {
  readonly log: (entry: LogEntry) => void;
  /** The clock, in ms since 1970. */
  readonly now?: () => number;
}

const LOOPBACK = /^(::ffff:)?127\.|^::1$/;
const STATUS_BY_CODE: Readonly<Record<string, number>> = {
  RPC_TOKEN: 401,
  NOT_ALLOWED: 403,
  PASSWORD_NEEDED: 403,
  NOT_FOUND: 404,
  TOO_LARGE: 413,
  RPC_LIMIT: 429,
  OWN_FAULT: 500,
};

export const findStatus = (code: string): number => STATUS_BY_CODE[code] ?? 400;

export function describeCaller({ headers, socket }: FastifyRequest): Caller {
  const peer = socket.remoteAddress ?? '';
  const isLocal = LOOPBACK.test(peer);
  // A proxy appends the address that it saw; the earlier entries are the client's own claim.
  const forwarded = String(headers['x-forwarded-for'] ?? '')
    .split(',')
    .at(-1)
    ?.trim();
  const protocol = headers['x-forwarded-proto'];
  return {
    token: /^Bearer (\S{1,100})$/i.exec(headers.authorization ?? '')?.[1] ?? '',
    address: ((isLocal && forwarded) || peer).slice(0, 64),
    isBackground: 'busbar-background' in headers,
    isProtected: protocol === undefined ? isLocal : protocol === 'https',
    isDirect: (isLocal || peer === socket.localAddress) && !forwarded && protocol === undefined,
  };
}

export function logBug(log: ServerOptions['log'], { code, stack }: Failure): void {
  if (stack !== undefined)
    log({ level: 'error', fields: { code, error: stack }, message: 'the console hit a bug' });
}

export function createSender(log: ServerOptions['log']) {
  return (reply: FastifyReply, answer: Answer): FastifyReply => {
    if (answer.kind === 'json') return reply.type('application/json').send(answer.text);
    if (answer.kind === 'running')
      return reply.code(202).send({ job: answer.job.id, progress: answer.job.progress });
    if (answer.kind === 'file' || answer.kind === 'stream') {
      const { name, type } = answer;
      const fileName = encodeURIComponent(Buffer.from(name).toString());
      reply.headers({ 'content-disposition': 'attachment', 'x-file-name': fileName });
      if (answer.kind === 'stream') {
        const stream = createReadStream(answer.path).on('close', () => rm(answer.path, () => {}));
        return reply.type(type).send(stream);
      }
      const { bytes } = answer;
      return reply.type(type).send(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
    }
    const { code, message, explanation } = answer;
    logBug(log, answer);
    // Without a valid token, a page shows its own text.
    const details = code === 'RPC_TOKEN' ? {} : { explanation };
    const body = writeTaggedJson({ code, message, ...details });
    return reply.code(findStatus(code)).type('application/json').send(body);
  };
}

export function readParams(body: unknown): unknown {
  try {
    return readTaggedJson(String(body));
  } catch {
    throw new ProtocolError('USAGE', 'the request is not JSON');
  }
}

export type HttpError = Error & { readonly statusCode?: number };

/** Gives the HTTP library's refusals of a request their codes. */
export function classifyHttpError(error: HttpError): Error {
  if (error.statusCode === 413)
    return new ExplainedError('TOO_LARGE', explain('errors.console.requestTooLarge'));
  return (error.statusCode ?? 500) < 500 ? new ProtocolError('USAGE', error.message) : error;
}

export function createApp(log: ServerOptions['log']): FastifyInstance {
  const app = fastify({
    logger: false,
    bodyLimit: limits.MAX_REQUEST_BYTES,
    forceCloseConnections: true,
    requestTimeout: limits.REQUEST_TIMEOUT_MS,
    http: { headersTimeout: limits.HEADERS_TIMEOUT_MS },
  });
  app.server.maxConnections = limits.MAX_CONNECTIONS;
  app.addHook('onRequest', async (_, reply) => {
    reply.headers({ 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' });
  });
  const send = createSender(log);
  app.removeAllContentTypeParsers();
  app.addContentTypeParser('application/json', { parseAs: 'string' }, (_, body, done) =>
    done(null, body),
  );
  app.setErrorHandler((error: HttpError, _, reply) =>
    send(reply, describeFailure(classifyHttpError(error))),
  );
  app.setNotFoundHandler((_, reply) =>
    send(reply, { kind: 'failure', code: 'NOT_FOUND', message: 'there is no such page' }),
  );
  return app;
}

/** Serves a bundled page below `prefix`. */
export function addPage(app: FastifyInstance, prefix: string, name: 'console' | 'member'): void {
  const page = new Page([], fileURLToPath(new URL(`../${name}/`, import.meta.resolve('#web'))));
  for (const path of ['/', '/:file'])
    app.get(prefix + path, async ({ url, headers }, reply) => {
      const file = await page.at(url.slice(prefix.length), headers['accept-encoding']);
      if (file === undefined) return reply.callNotFound();
      return reply.code(file.status).headers(file.headers).send(file.body);
    });
  if (prefix !== '') app.get(prefix, (_, reply) => reply.redirect(`${prefix.slice(1)}/`));
}

/** The verifier is a download, because a page that the operator serves could change every time. */
export function addVerifier(app: FastifyInstance): void {
  const name = basename(VERIFIER_FILE);
  app.get(`/${name}`, (_, reply) =>
    reply
      .type('text/html; charset=utf-8')
      .header('content-disposition', `attachment; filename="${name}"`)
      .send(createReadStream(VERIFIER_FILE)),
  );
}

/** Returns the server's address. Throws CONFIG, naming the `option` of node.toml. */
export function listen(
  app: FastifyInstance,
  { host, port }: { readonly host: string | undefined; readonly port: number | undefined },
  option: string,
): Promise<string> {
  return app.listen({ host, port }).catch(({ code }: NodeJS.ErrnoException) => {
    const why = `cannot listen on ${host}:${port} (${code}): choose another in node.toml`;
    throw new ProtocolError('CONFIG', `${option}: ${why}`);
  });
}
