// Decides whether a mail comes from an allowed sender. Anybody can write any From header, so the
// receiving server must vouch for it in its Authentication-Results header (RFC 8601).
import { type Explanation, explain } from '../../../messages/src/explanation.js';

export interface SenderPolicy {
  /** Addresses, or whole domains as @example.org, in lower case. */
  readonly senders: readonly string[];
  /** The name under which the receiving server writes its results. */
  readonly authServer: string;
  /** No outsider can deliver to the mailbox. */
  readonly isClosed: boolean;
}

export interface MailOrigin {
  /** All addresses of all From headers. */
  readonly from: readonly string[];
  /** The topmost Authentication-Results header. The sender may have written the lower ones. */
  readonly results: string | undefined;
}

/**
 * Splits a header at semicolons and then into words, without its comments. A server quotes what a
 * sender has chosen, so nothing inside a comment or a quoted string separates anything.
 */
function splitResults(header: string): string[][] {
  const parts = [''];
  let [depth, isQuoted] = [0, false];
  for (const [char] of header.toLowerCase().matchAll(/\\?./gs)) {
    let text = '';
    if (char === '"') isQuoted = !isQuoted;
    else if (isQuoted && depth > 0) {
      // Servers repeat the envelope's address in a comment, where its brackets would end that.
      // Such a header keeps only the server's name.
      if (char !== '(' && char !== ')') continue;
      parts.length = 1;
      break;
    } else if (isQuoted) text = char.replace(/[\s=]/, '_');
    else if (char === '(') depth++;
    else if (depth > 0) [depth, text] = [depth - Number(char === ')'), ' '];
    else if (char === ';') parts.push('');
    else text = char;
    parts[parts.length - 1] += text;
  }
  return parts.map((part) => part.replace(/\s+/g, ' ').replace(/ ?= ?/g, '=').trim().split(' '));
}

/** The server that has written the header; empty without one. OpenDMARC adds `/JOBID`. */
export const readAuthServer = ({ results = '' }: MailOrigin): string =>
  splitResults(results)[0]?.[0]?.split('/')[0] ?? '';

const findDomain = (address: string): string => address.slice(address.lastIndexOf('@') + 1);

/** The properties that name the domain for which each method has passed. */
const PROOFS: Readonly<Record<string, readonly string[]>> = {
  'dmarc=pass': ['header.from'],
  'dkim=pass': ['header.d', 'header.i'],
  'spf=pass': ['smtp.mailfrom'],
};

/** A signature or an envelope proves a sender only if it is of their domain, or one above it. */
function isVouchedFor(sender: string, header: string): boolean {
  const results = splitResults(header).slice(1);
  if (results.some(([result]) => result === 'dmarc=fail')) return false;
  return results.some(([result = '', ...properties]) =>
    properties.some((property) => {
      const [name = '', ...value] = property.split('=');
      const domain = findDomain(value.join('='));
      const isProof = Object.hasOwn(PROOFS, result) && PROOFS[result]?.includes(name);
      return isProof && domain.includes('.') && `.${findDomain(sender)}`.endsWith(`.${domain}`);
    }),
  );
}

export interface Verdict {
  readonly sender: string;
  /** Undefined if the mail may be imported. */
  readonly distrust: Explanation | undefined;
  readonly isStranger: boolean;
}

const MAX_NAME_CHARS = 254;

export function judgeSender(origin: MailOrigin, policy: SenderPolicy): Verdict {
  const address = origin.from.join(', ').toLowerCase();
  const sender = address.slice(0, MAX_NAME_CHARS) || '?';
  const names = origin.from.length === 1 ? [address, `@${findDomain(address)}`] : [];
  if (!address.includes('@') || !names.some((name) => policy.senders.includes(name)))
    return { sender, distrust: explain('errors.inbox.stranger', { sender }), isStranger: true };
  const verdict = { sender, isStranger: false };
  if (policy.isClosed) return { ...verdict, distrust: undefined };
  const server = policy.authServer;
  if (readAuthServer(origin) !== server)
    return { ...verdict, distrust: explain('errors.inbox.unchecked', { sender, server }) };
  const isGenuine = isVouchedFor(address, origin.results ?? '');
  const distrust = isGenuine ? undefined : explain('errors.inbox.unvouched', { sender, server });
  return { ...verdict, distrust };
}
