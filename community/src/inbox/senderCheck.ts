// Decides whether a mail comes from an allowed sender. Anybody can write any From header, so the
// receiving server must vouch for it in its Authentication-Results headers (RFC 8601).
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { findOwnResults, type MailHeaders, type OwnResults } from './providerHeaders.js';

export interface SenderPolicy {
  /** Addresses, or whole domains as @example.org, in lower case. */
  readonly senders: readonly string[];
  /** The name under which the receiving server writes its results, or a domain above it. */
  readonly authServer: string;
  /** No outsider can deliver to the mailbox. */
  readonly isClosed: boolean;
}

export interface MailOrigin extends MailHeaders {
  /** All addresses of all From headers. */
  readonly from: readonly string[];
}

const findDomain = (address: string): string => address.slice(address.lastIndexOf('@') + 1);

/** The properties that name the domain for which each method has passed. */
const PROOFS: Readonly<Record<string, readonly string[]>> = {
  'dmarc=pass': ['header.from'],
  'dkim=pass': ['header.d', 'header.i'],
  'spf=pass': ['smtp.mailfrom'],
};

/** A signature or an envelope proves a sender only if it is of their domain, or one above it. */
function isVouchedFor(sender: string, { results, hasFailed }: OwnResults): boolean {
  if (hasFailed) return false;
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
  const own = findOwnResults(origin, server);
  if (own === undefined)
    return { ...verdict, distrust: explain('errors.inbox.unchecked', { sender, server }) };
  const isGenuine = isVouchedFor(address, own);
  const distrust = isGenuine ? undefined : explain('errors.inbox.unvouched', { sender, server });
  return { ...verdict, distrust };
}
