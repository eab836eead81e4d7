// The tokens with which the console's threads call the node in their own process (decision 0018).
// They are drawn at each start and stay in memory. The address of a request proves nothing, because
// proxies and the launcher connect over loopback too.
import { randomBytes } from 'node:crypto';
import type { TokenEntry } from '../../../rpc/src/server/access.js';

export interface OwnTokens {
  /** For what an operator does in the console, and for its upkeep. The node never limits it. */
  readonly operator: string;
  /** For members' pages and programs, which together get one client's share. */
  readonly guests: string;
}

const drawToken = (): string => randomBytes(32).toString('hex');

export const drawOwnTokens = (): OwnTokens => ({ operator: drawToken(), guests: drawToken() });

export function listOwnTokens({ operator, guests }: OwnTokens): readonly TokenEntry[] {
  const scopes = ['read', 'trade', 'operate'] as const;
  return [
    { token: operator, scopes, isExempt: true, name: "the console's token for operators" },
    { token: guests, scopes, name: "the console's token for members and scripts" },
  ];
}
