// The file of tokens that the option rpc.tokens names: who may ask the node, and for what.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { SCOPES, type TokenEntry } from '../../../rpc/src/server/access.js';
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
