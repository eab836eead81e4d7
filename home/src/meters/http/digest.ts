// HTTP digest authentication (RFC 7616) for GET requests. The npm packages for it either lack
// SHA-256, reject challenges with `charset`, or bring their own `fetch` and hash functions.
import { createHash, randomBytes } from 'node:crypto';

export interface Challenge {
  readonly fields: ReadonlyMap<string, string>;
  /** The name of its algorithm in `node:crypto`. */
  readonly hash: string;
  /** Requests made with this nonce. Shelly refuses a count that does not begin at 1. */
  count: number;
}

export interface Login {
  readonly user: string;
  readonly password: string;
}

/** The strongest first. */
const HASHES = { 'SHA-256': 'sha256', MD5: 'md5' };
/** A scheme, or a parameter with a quoted or bare value. */
const TOKEN = /([\w-]+)(?:\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s,]*)))?/g;

function listDigestFields(header: string): readonly ReadonlyMap<string, string>[] {
  const digests: Map<string, string>[] = [];
  let fields = new Map<string, string>();
  for (const [, name = '', quoted, bare] of header.matchAll(TOKEN)) {
    const value = quoted?.replace(/\\(.)/g, '$1') ?? bare;
    if (value !== undefined) fields.set(name.toLowerCase(), value);
    else {
      fields = new Map();
      if (name.toLowerCase() === 'digest') digests.push(fields);
    }
  }
  return digests;
}

/** Returns the strongest challenge of a WWW-Authenticate header that can be answered. */
export function parseChallenge(header: string): Challenge | undefined {
  const usable = listDigestFields(header).filter(
    (one) => one.has('nonce') && /(^|,)\s*auth\s*(,|$)/.test(one.get('qop') ?? ''),
  );
  for (const [name, hash] of Object.entries(HASHES)) {
    const fields = usable.find((one) => (one.get('algorithm') ?? 'MD5').toUpperCase() === name);
    if (fields !== undefined) return { fields, hash, count: 0 };
  }
  return undefined;
}

const quote = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;
/** Node.js holds headers as one character for each byte. */
const toHeaderText = (text: string): string => Buffer.from(text).toString('latin1');

/** Returns the Authorization header for the next request, and counts that request. */
export function answerChallenge(challenge: Challenge, login: Login, uri: string): string {
  const { fields, hash } = challenge;
  const digest = (...parts: readonly string[]): string =>
    createHash(hash).update(parts.join(':'), 'latin1').digest('hex');
  const [realm = '', nonce = ''] = [fields.get('realm'), fields.get('nonce')];
  const [algorithm, opaque] = [fields.get('algorithm'), fields.get('opaque')];
  const user = toHeaderText(login.user);
  const count = (++challenge.count).toString(16).padStart(8, '0');
  const cnonce = randomBytes(16).toString('hex');
  const secret = digest(user, realm, toHeaderText(login.password));
  const response = digest(secret, nonce, count, cnonce, 'auth', digest('GET', uri));
  return [
    `Digest username=${quote(user)}, realm=${quote(realm)}, nonce=${quote(nonce)}`,
    `uri=${quote(uri)}, qop=auth, nc=${count}, cnonce="${cnonce}", response="${response}"`,
    ...(algorithm === undefined ? [] : [`algorithm=${algorithm}`]),
    ...(opaque === undefined ? [] : [`opaque=${quote(opaque)}`]),
  ].join(', ');
}
