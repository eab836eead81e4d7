// Gets JSON from a device, with a bearer token or a digest password, and with the device's own
// certificate if it has one. `fetch` alone would take a tenth of the memory of a home.
import type { IncomingMessage } from 'node:http';
import { ProtocolError } from '../../../../core/src/errors.js';
import { ExplainedError, explainCode } from '../../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../../messages/src/explanation.js';
import { explainAt } from '../meter.js';
import { secretIn } from '../secret.js';
import type { PollSettings } from '../settings.js';
import { answerChallenge, type Challenge, parseChallenge } from './digest.js';

export type Access = Pick<
  PollSettings,
  'tokenFile' | 'user' | 'passwordFile' | 'certificateFile'
> & {
  /** A bearer token that is in no file. */
  readonly token?: string;
};

interface GetOptions {
  readonly maxBytes?: number;
  /** What an HTTP status means at this server. */
  readonly statuses?: Readonly<Record<number, Explanation>>;
}

const ANSWER_MS = 10_000;
const MAX_ANSWER_BYTES = 1 << 20;

/** Devices take passwords in their address: these are for no log and no mail. */
export function shownUrl(url: string | URL): string {
  const { origin, pathname } = new URL(url);
  return `${origin}${pathname}`;
}

const refuse = (url: URL, why: Explanation): ProtocolError =>
  new ExplainedError('RPC_UNREACHABLE', explainAt(shownUrl(url), why));

async function readJson(
  url: URL,
  response: IncomingMessage,
  limit = MAX_ANSWER_BYTES,
): Promise<unknown> {
  const parts: Buffer[] = [];
  let size = 0;
  try {
    for await (const part of response as AsyncIterable<Buffer>) {
      size += part.length;
      if (size > limit) break;
      parts.push(part);
    }
  } catch {
    throw refuse(url, explain('errors.meter.incompleteResponse'));
  }
  if (size > limit) throw refuse(url, explain('errors.meter.largeResponse', { limit }));
  try {
    return JSON.parse(new TextDecoder().decode(Buffer.concat(parts))) as unknown;
  } catch {
    throw refuse(url, explain('errors.meter.notJson'));
  }
}

/** What a device asks for in its header WWW-Authenticate. */
function findNeed(offer: string, { passwordFile }: Access) {
  if (parseChallenge(offer) !== undefined)
    return passwordFile === undefined ? 'password' : 'otherPassword';
  if (/\bdigest\s/i.test(offer)) return 'otherDigest';
  return /^basic\b/i.test(offer) ? 'basic' : 'token';
}

function explainStatus({ statusCode = 0, headers }: IncomingMessage, access: Access): Explanation {
  if (statusCode !== 401) return explain('errors.meter.httpStatus', { status: statusCode });
  const need = findNeed(headers['www-authenticate'] ?? '', access);
  return explain('errors.meter.unauthorised', { need });
}

async function loadTransport(url: URL, { certificateFile }: Access, dir: string) {
  if (url.protocol === 'http:')
    return { get: (await import('node:http')).get, trust: {}, describe: () => undefined };
  const { explainCertificate, readTrust } = await import('../../alerts/certificate.js');
  const remedy =
    `to pin it, run "openssl s_client -connect ${url.hostname}:${url.port || 443} </dev/null | ` +
    'openssl x509 >meter.pem" and set "certificateFile": "meter.pem"';
  const changed = `it does not match ${certificateFile}. If you know why it has changed, then `;
  return {
    get: (await import('node:https')).get,
    trust: readTrust(dir, certificateFile),
    describe: (error: unknown) =>
      explainCertificate(error, certificateFile === undefined ? remedy : `${changed}${remedy}`),
  };
}

export class JsonClient {
  readonly #access: Access;
  readonly #dir: string;
  /** By origin. A nonce is used again, because a Shelly throttles requests for new ones. */
  readonly #challenges = new Map<string, Challenge>();

  /** Files are named from `dir`. Throws FILE_FORMAT if the settings contradict each other. */
  constructor(access: Access, dir: string, urls: readonly string[]) {
    const { user, passwordFile, tokenFile, certificateFile } = access;
    const fail = (why: string): ProtocolError => new ProtocolError('FILE_FORMAT', why);
    if ((user === undefined) !== (passwordFile === undefined))
      throw fail('a digest password needs both "user" and "passwordFile"');
    if (passwordFile !== undefined && tokenFile !== undefined)
      throw fail('give either "tokenFile" or "passwordFile"');
    if (certificateFile !== undefined && urls.some((url) => new URL(url).protocol !== 'https:'))
      throw fail('"certificateFile" needs addresses with https://');
    this.#access = access;
    this.#dir = dir;
  }

  /** Throws RPC_UNREACHABLE, NOT_FOUND, FILE_FORMAT. */
  async get(address: string, { maxBytes, statuses }: GetOptions = {}): Promise<unknown> {
    const url = new URL(address);
    let response = await this.#request(url);
    const challenge = parseChallenge(response.headers['www-authenticate'] ?? '');
    if (response.statusCode === 401 && challenge && this.#access.passwordFile !== undefined) {
      response.resume();
      this.#challenges.set(url.origin, challenge);
      response = await this.#request(url);
    }
    if (response.statusCode === 200) return readJson(url, response, maxBytes);
    response.resume();
    // A Shelly may answer a nonce that it has forgotten with 429, and never with a new one.
    this.#challenges.delete(url.origin);
    throw refuse(
      url,
      statuses?.[response.statusCode ?? 0] ?? explainStatus(response, this.#access),
    );
  }

  /** A command without a body, for a device that needs no digest password. Throws as `get`. */
  async send(method: 'POST' | 'DELETE', address: string): Promise<unknown> {
    const url = new URL(address);
    const response = await this.#request(url, method);
    if (response.statusCode === 200) return readJson(url, response);
    response.resume();
    throw refuse(url, explainStatus(response, this.#access));
  }

  #authorise(url: URL): string | undefined {
    const { tokenFile, user = '', passwordFile } = this.#access;
    const token =
      tokenFile === undefined ? (this.#access.token ?? '') : secretIn(this.#dir, tokenFile);
    if (token !== '') return `Bearer ${token}`;
    const challenge = this.#challenges.get(url.origin);
    if (challenge === undefined || passwordFile === undefined) return undefined;
    const password = secretIn(this.#dir, passwordFile);
    return answerChallenge(challenge, { user, password }, `${url.pathname}${url.search}`);
  }

  async #request(url: URL, method = 'GET'): Promise<IncomingMessage> {
    const { get, trust, describe } = await loadTransport(url, this.#access, this.#dir);
    const authorization = this.#authorise(url);
    const headers = { accept: 'application/json', ...(authorization && { authorization }) };
    return new Promise((done, fail) => {
      const options = { ...trust, method, headers, signal: AbortSignal.timeout(ANSWER_MS) };
      get(url, options, done).on('error', (error) => {
        const distrust = describe(error);
        const why =
          distrust === undefined
            ? explain('errors.meter.noHttpResponse')
            : explainCode('METER_FAULT', distrust);
        fail(refuse(url, why));
      });
    });
  }
}
