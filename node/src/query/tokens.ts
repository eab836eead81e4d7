// The file of tokens that the option rpc.tokens names: who may ask the node, and for what.
import { randomBytes } from 'node:crypto';
import { chownSync, statSync } from 'node:fs';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { SCOPES, type TokenEntry } from '../../../rpc/src/server/access.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';

const tokensForm = z.array(
  z.strictObject({
    token: z.string().min(16).max(256),
    scopes: z.array(z.enum(SCOPES)),
    accounts: z.array(z.string()).optional(),
  }),
);

const refuseTokens = (path: string, why: string): ProtocolError =>
  new ProtocolError('CONFIG', `rpc.tokens: ${path}: ${why}`, { option: 'rpc.tokens' });

/** Tokens of JSON-RPC with their scopes; without a file nobody gets in. Throws CONFIG. */
export function readTokens(path: string | undefined): readonly TokenEntry[] {
  if (path === undefined) return [];
  let json: unknown;
  try {
    json = parseJson(readTextFile(path), path, 'CONFIG');
  } catch (cause) {
    const { message } = cause as Error;
    throw cause instanceof ProtocolError && cause.code === 'CONFIG'
      ? new ProtocolError('CONFIG', `rpc.tokens: ${message}`, { option: 'rpc.tokens' })
      : refuseTokens(path, message);
  }
  const parsed = tokensForm.safeParse(json);
  if (parsed.success)
    return parsed.data.map(({ accounts, ...entry }) => (accounts ? { ...entry, accounts } : entry));
  const [issue] = parsed.error.issues;
  throw refuseTokens(path, `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'invalid value'}`);
}

const drawEntry = (...scopes: TokenEntry['scopes']): TokenEntry => ({
  token: randomBytes(24).toString('hex'),
  scopes,
});

/** The text of a new node's file: the operator's token, and one for the metrics. */
export const createTokensText = (): string =>
  JSON.stringify([drawEntry('read', 'trade', 'operate'), drawEntry('metrics')]);

/** Adds a token that opens only /metrics if the file has none. Throws CONFIG, STORE_WRITE. */
export function provideMetricsToken(path: string): { token: string; isNew: boolean } {
  const entries = readTokens(path);
  const found = entries.find(({ scopes }) => scopes.join() === 'metrics');
  if (found !== undefined) return { token: found.token, isNew: false };
  const [added, { uid, gid }] = [drawEntry('metrics'), statSync(path)];
  replaceFile(path, `${JSON.stringify([...entries, added], null, 2)}\n`);
  // A file that root has replaced must stay readable for the node's user.
  if (process.getuid?.() === 0) chownSync(path, uid, gid);
  return { token: added.token, isNew: true };
}
