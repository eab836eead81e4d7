// Passes a request on to the role's own server on this machine, as a stream in both directions.
import {
  type IncomingHttpHeaders,
  type IncomingMessage,
  request as send,
  type ServerResponse,
} from 'node:http';
import { pipeline } from 'node:stream/promises';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Caller } from './caller.js';
import { allowFrame } from './respond.js';

export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly caller: Caller;
}

/** Those of one connection, and what a client must not claim about itself. */
const NOT_PASSED = [
  /^(connection|keep-alive|upgrade|te|trailer|expect|cookie|forwarded)$/,
  /^(proxy|x-forwarded|x-remote)-/,
];

const selectHeaders = (headers: IncomingHttpHeaders): IncomingHttpHeaders =>
  Object.fromEntries(
    Object.entries(headers).filter(([name]) => !NOT_PASSED.some((form) => form.test(name))),
  );

/**
 * Resolves with the role's response. `token` replaces the caller's. A foreign origin is passed on
 * unchanged, for the role to judge. Throws NOT_READY.
 */
export function askRole(
  { request, response, caller }: Exchange,
  origin: string,
  token?: string,
): Promise<IncomingMessage> {
  const headers = {
    ...selectHeaders(request.headers),
    host: new URL(origin).host,
    // Otherwise a server that refuses an upload hangs up before its reason can be read.
    connection: 'keep-alive',
    'x-forwarded-for': caller.address,
    'x-forwarded-proto': caller.isProtected ? 'https' : 'http',
    ...(request.headers.origin !== undefined && !caller.isForeign && { origin }),
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  };
  return new Promise((resolve, reject) => {
    const options = { method: request.method, path: request.url, headers, agent: false };
    const sent = send(origin, options, resolve);
    sent.on('error', () =>
      reject(new ExplainedError('NOT_READY', explain('errors.launcher.notRunning'))),
    );
    response.once('close', () => {
      request.unpipe(sent).resume();
      sent.destroy();
    });
    request.pipe(sent);
  });
}

export async function relay(
  { response, caller }: Exchange,
  answer: IncomingMessage,
): Promise<void> {
  const { 'transfer-encoding': _, ...headers } = selectHeaders(answer.headers);
  response.writeHead(answer.statusCode ?? 502, allowFrame(headers, caller));
  // If either side breaks off, the pipeline closes the other.
  await pipeline(answer, response).catch(() => undefined);
}
