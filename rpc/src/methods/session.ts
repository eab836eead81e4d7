// session_get: what the caller may do, so that a page shows nothing that would be refused.
import { z } from 'zod';
import type { Scope } from '../server/access.js';
import { accountText, list } from './forms.js';
import { method } from './method.js';

const SCOPES: readonly Scope[] = ['read', 'trade', 'operate', 'oversee'];

export const sessionMethods = {
  session_get: method({
    scope: 'read',
    household: true,
    summary: "Returns what the caller's token may do.",
    params: z.strictObject({}),
    result: z.object({
      scopes: list(z.enum(SCOPES)),
      accounts: list(accountText('an account')).describe(
        "the token's own accounts; empty: it names no household",
      ),
    }),
    isVital: true,
    run: (_, __, { session }) => ({
      scopes: SCOPES.filter((scope) => session.scopes.has(scope)),
      accounts: [...session.accounts],
    }),
    forHomes: 'same',
  }),
};
