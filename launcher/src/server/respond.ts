// The launcher's own responses, in the forms that the console's and the home's pages read.
import type { ServerResponse } from 'node:http';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import type { Problem } from './api.js';
import type { Caller } from './caller.js';

const STATUS_BY_CODE: Readonly<Record<string, number>> = {
  RPC_TOKEN: 401,
  PHONE_UNKNOWN: 401,
  NOT_ALLOWED: 403,
  NOT_FOUND: 404,
  TOO_LARGE: 413,
  RPC_LIMIT: 429,
  OWN_FAULT: 500,
  NOT_READY: 503,
};

export const findStatus = (code: string): number => STATUS_BY_CODE[code] ?? 400;

const OWN_HEADERS = { 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' };

export function sendText(response: ServerResponse, type: string, text: string, status = 200): void {
  response.writeHead(status, { ...OWN_HEADERS, 'content-type': type }).end(text);
}

export const sendJson = (response: ServerResponse, value: unknown, status = 200): void =>
  sendText(response, 'application/json', writeTaggedJson(value), status);

export function redirect(response: ServerResponse, location: string): void {
  response.writeHead(307, { ...OWN_HEADERS, location }).end();
}

/** Writes the stack of a bug to the log. */
export function describeProblem(error: unknown, log: (text: string) => void): Problem {
  if (error instanceof ProtocolError)
    return { code: error.code, message: error.message, explanation: explainError(error) };
  const { code, stack = String(error) } = (error ?? {}) as NodeJS.ErrnoException;
  const isFull = code === 'ENOSPC' || code === 'EDQUOT';
  if (!isFull) log(`Busbar has hit a bug; please report it: ${stack}`);
  const known = isFull
    ? new ExplainedError('STORE_WRITE', explain('errors.console.diskFull'))
    : new ExplainedError('OWN_FAULT', explain('errors.console.bug'));
  return describeProblem(known, log);
}

/** `error` is for clients of JSON-RPC. */
export function sendProblem(response: ServerResponse, problem: Problem, data: object = {}): void {
  const { code, message } = problem;
  const error = { code, message, data: { code, ...data } };
  if (response.headersSent) response.destroy();
  else sendJson(response, { ...problem, error }, findStatus(code));
}

/** Home Assistant shows the page in a frame of its own origin. */
export function allowFrame<Headers extends Readonly<Record<string, unknown>>>(
  headers: Headers,
  { isIngress }: Caller,
): Headers {
  const policy = headers['content-security-policy'];
  if (!isIngress || typeof policy !== 'string') return headers;
  const framed = policy.replace("frame-ancestors 'none'", "frame-ancestors 'self'");
  return { ...headers, 'content-security-policy': framed };
}
