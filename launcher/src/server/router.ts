// Decides for each request whether the launcher answers it, refuses it or passes it to the role.
import type { RequestListener } from 'node:http';
import { fileURLToPath } from 'node:url';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { Page } from '../../../rpc/src/server/page.js';
import { type Caller, describeCaller, describeIngressCaller, isKnownHost } from './caller.js';
import { findPublishedHost } from './folders.js';
import type { Exchange } from './forward.js';
import { sendRefusalPage, wantsPage } from './refusal.js';
import { answer, findBrowser, type Parts } from './requests.js';
import {
  allowFrame,
  describeProblem,
  redirect,
  sendJson,
  sendProblem,
  sendText,
} from './respond.js';

export interface RouterParts extends Parts {
  readonly readCertificate: () => string;
  /** Where other devices reach the launcher: an origin, `unknown` in a container, or `none`. */
  readonly describeAddress: () => string;
  /** Where a proxy on this machine reaches the launcher: an origin, or `unknown` in a container. */
  readonly describeUpstream: () => string;
  readonly logRefusal: (why: Explanation) => void;
  /** Learns by which name the owner reaches this machine, which a container cannot know. */
  readonly onSignedIn: (caller: Caller) => void;
}

const page = new Page([], fileURLToPath(new URL('../start/', import.meta.resolve('#web'))));

async function sendPage({ request, response, caller }: Exchange, path: string): Promise<void> {
  const file = await page.at(path, request.headers['accept-encoding']?.toString());
  if (file === undefined) throw new ProtocolError('NOT_FOUND', 'there is no such page');
  response.writeHead(file.status, allowFrame(file.headers, caller)).end(file.body);
}

/** Returns for whom the request's host name is meant. Throws NOT_ALLOWED. */
function checkHost({ isIngress, hostName }: Caller, parts: RouterParts): 'own' | 'public' {
  if (isIngress || isKnownHost(hostName, parts.allowedHosts)) return 'own';
  if (hostName === findPublishedHost(parts.launcher.folders)) return 'public';
  const why = explain('errors.launcher.unknownHost', { name: hostName });
  throw new ExplainedError('NOT_ALLOWED', why);
}

const PROXY_HEADERS = ['x-forwarded-proto', 'x-forwarded-for', 'x-real-ip', 'forwarded', 'via'];

/** Returns whether the request may go on. Throws NOT_ALLOWED. */
function checkEncryption({ request, response, caller }: Exchange): boolean {
  if (caller.isIngress || caller.isProtected) return true;
  const { headers } = request;
  // A redirect would lead to the address that the browser has already opened.
  if (headers['x-forwarded-proto'] !== 'http' && PROXY_HEADERS.some((name) => name in headers))
    throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.proxyNeedsTls'));
  const url = `https://${caller.host}${request.url}`;
  // A program that followed a redirect would go on sending its token in the clear first.
  if (request.method !== 'GET' || request.headers.authorization !== undefined)
    throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.needsTls', { url }));
  redirect(response, url);
  return false;
}

/** The public address leads to the console's server, and to nothing of the launcher's own. */
function servePublic(exchange: Exchange, path: string, { runner }: RouterParts): Promise<void> {
  if (/^\/start(\/|$)/.test(path))
    throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.notPublished'));
  if (runner.running === undefined)
    throw new ExplainedError('NOT_READY', explain('errors.launcher.unavailable'));
  return runner.running.serve(exchange, false);
}

async function route(exchange: Exchange, parts: RouterParts): Promise<void> {
  const { request, response, caller } = exchange;
  const { runner } = parts;
  const [path = ''] = (request.url ?? '').split('?');
  if (!path.startsWith('/')) throw new ProtocolError('USAGE', 'expected a path');
  runner.refresh();
  const isReading = request.method === 'GET' || request.method === 'HEAD';
  if (isReading && path === '/health')
    return sendJson(response, { status: runner.status }, runner.status === 'failed' ? 503 : 200);
  const audience = checkHost(caller, parts);
  if (!checkEncryption(exchange)) return;
  // The role's sign-in pages then lead to /start/, instead of naming a command, and the
  // console can show addresses that work for other devices and for a proxy.
  if (path === '/api/ping') {
    response.setHeader('busbar-launcher', audience === 'own' ? parts.describeAddress() : 'none');
    response.setHeader('busbar-upstream', parts.describeUpstream());
  }
  if (audience === 'public') return servePublic(exchange, path, parts);
  const isSignedIn = findBrowser(parts.browsers, caller) !== undefined;
  if (isSignedIn) parts.onSignedIn(caller);
  const name = /^\/start\/api\/(\w+)$/.exec(path)?.[1];
  if (request.method === 'POST' && name !== undefined)
    return sendJson(response, (await answer(name, exchange, parts)) ?? {});
  if (isReading && path === '/start') return redirect(response, 'start/');
  if (isReading && path.startsWith('/start/')) return sendPage(exchange, path.slice(6));
  if (isReading && path === '/certificate.pem')
    return sendText(response, 'application/x-pem-file', parts.readCertificate());
  if (isReading && path === '/' && parts.launcher.findRole() === 'neighbour')
    return redirect(response, 'start/');
  if (runner.running !== undefined) return runner.running.serve(exchange, isSignedIn);
  if (!isReading || !/^\/(\w+\/)?$/.test(path))
    throw new ExplainedError('NOT_READY', explain('errors.launcher.notRunning'));
  redirect(response, path === '/' ? 'start/' : '../start/');
}

async function refuse(exchange: Exchange, error: unknown, parts: RouterParts): Promise<void> {
  const { request, response } = exchange;
  const problem = describeProblem(error, parts.launcher.log);
  parts.logRefusal(problem.explanation);
  if (wantsPage(request) && !response.headersSent) await sendRefusalPage(exchange, problem);
  else sendProblem(response, problem);
}

export const createListener =
  (parts: RouterParts, isIngress: boolean): RequestListener =>
  (request, response) => {
    const caller = isIngress ? describeIngressCaller(request) : describeCaller(request);
    const exchange = { request, response, caller };
    route(exchange, parts)
      .catch((error: unknown) => refuse(exchange, error, parts))
      .catch(() => response.destroy());
  };
