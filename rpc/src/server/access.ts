// Who may call what: bearer tokens with scopes. Comparison takes the same time whatever is given
// (reliability D27).
import { createHash, timingSafeEqual } from 'node:crypto';
import { accountIn } from '../../../core/src/ids.js';
import { Budget, Share } from './budget.js';
import { MemoryQuota, type QuotaOptions } from './memoryQuota.js';

export const SCOPES = ['read', 'trade', 'operate', 'oversee', 'metrics'] as const;

export type Scope = (typeof SCOPES)[number];

/** `oversee` reads everything and changes nothing; an operator's token may see its overview. */
export const hasScope = (scopes: ReadonlySet<Scope>, scope: Scope): boolean =>
  scopes.has(scope) ||
  (scope === 'metrics' && hasScope(scopes, 'read')) ||
  (scope === 'read' && scopes.has('oversee')) ||
  (scope === 'oversee' && scopes.has('operate'));

export interface TokenEntry {
  readonly token: string;
  readonly scopes: readonly Scope[];
  /** The home it belongs to: participants (bb1...) of whom it sees everything (sight.ts). */
  readonly accounts?: readonly string[];
  /** Never waits for a share of the node's time. No file can set it: see ownTokens.ts of node. */
  readonly isExempt?: boolean;
  /** For the log; by default its position in the list. */
  readonly name?: string;
}

export interface Session {
  readonly scopes: ReadonlySet<Scope>;
  readonly accounts: ReadonlySet<string>;
  /** What all connections of the token may ask for. */
  readonly reads: Budget;
  /** Of its own, so that status and transactions go on where reads of the token wait. */
  readonly vital: Budget;
  /** For the reads that precede a reveal; absent: the session reveals no bids. */
  readonly reveals?: Budget;
}

/** A session as its transports see it. */
export interface ClientSession extends Session {
  readonly memory: MemoryQuota;
}

export type FindSession = (authorization: string | undefined) => ClientSession | undefined;

/** What is odd about tokens, for the operator; named by their place in the file. */
export function doubtsOf(tokens: readonly TokenEntry[]): readonly string[] {
  return tokens.flatMap(({ scopes, accounts = [] }, i) => {
    const unknown = accounts.filter((text) => accountIn(text) === undefined);
    const seesAll = hasScope(new Set(scopes), 'oversee');
    const isOpen = scopes.includes('trade') && !seesAll && accounts.length === 0;
    return [
      ...unknown.map((text) => `token ${i + 1}: ${text} is not an account id`),
      ...(isOpen
        ? [`token ${i + 1} names no account: its holder can see the balances of all homes`]
        : []),
    ];
  });
}

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
const NOTHING = digest('');

/** The session that an Authorization header opens, or undefined. */
export function createAccess(
  tokens: readonly TokenEntry[],
  share = new Share(),
  onLimit?: QuotaOptions['onLimit'],
): FindSession {
  const known = tokens.map((entry, i) => ({
    digest: digest(entry.token),
    session: {
      scopes: new Set(entry.scopes),
      accounts: new Set(entry.accounts ?? []),
      reads: new Budget(share, entry.isExempt),
      vital: new Budget(share, entry.isExempt),
      reveals: new Budget(share, entry.isExempt),
      memory: new MemoryQuota({ client: entry.name ?? `token ${i + 1} of rpc.tokens`, onLimit }),
    },
  }));
  return (authorization) => {
    const given = /^Bearer ([\x21-\x7e]{1,256})$/i.exec(authorization ?? '')?.[1];
    const wanted = given === undefined ? NOTHING : digest(given);
    let session: ClientSession | undefined;
    for (const entry of known) {
      if (timingSafeEqual(entry.digest, wanted) && given !== undefined) session = entry.session;
    }
    return session;
  };
}
