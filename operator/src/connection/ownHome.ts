// Where the home of a household answers, by its folder: the running program passes questions on and
// checks what can be proven, so its owner needs no node, no token and no key file.
import { existsSync } from 'node:fs';
import { createClient, type RpcClient } from '../../../rpc/src/client/typedClient.js';
import { present } from '../../../core/src/assert.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { readSettings } from '../../../home/src/folder/settings.js';
import type { MyMethods } from '../../../home/src/methodTypes.js';
import { askRunning } from '../../../home/src/serve/door.js';
import { METHOD_NOT_FOUND, REFUSED } from '../../../rpc/src/protocol/envelope.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { describeStart } from '../startAdvice.js';

/** Networks hold key files, too, and one may be called home.json. */
export const isHome = (dir: string): boolean =>
  existsSync(homePaths(dir).settings) && existsSync(homePaths(dir).ownerKey);

interface Answer {
  readonly error?: { readonly code?: unknown; readonly message?: unknown };
  readonly result?: { readonly proved?: unknown; readonly toldBy?: unknown };
}

/** Whose word the answers for a command were, by its options. */
const told = new WeakMap<object, Set<string | undefined>>();

/** A home that is starting refuses in its own words, those of a door. */
function inJsonRpc(answer: unknown, dir: string): unknown {
  const refuse = (code: string, message: string) => ({
    error: { code: REFUSED, message, data: { code } },
  });
  if (answer === undefined)
    return refuse(
      'NOT_READY',
      `the home program in ${dir} is not running: start it with ` +
        describeStart(dir, `busbar home start --dir ${dir}`),
    );
  const { code, message } = (answer as Answer | null)?.error ?? {};
  if (code === METHOD_NOT_FOUND)
    return refuse(
      'RPC_TOKEN',
      'a home program cannot answer this request: the operator must send it to a node',
    );
  return typeof code === 'string' ? refuse(code, String(message)) : answer;
}

/** A client of the home in `dir`, for the command with these options. */
export function clientOfHome(dir: string, options: object): RpcClient {
  const by = new Set<string | undefined>();
  told.set(options, by);
  const fetcher = async (_: unknown, sent?: RequestInit): Promise<Response> => {
    const asked = JSON.parse(String(sent?.body)) as { readonly method?: string };
    const answer = inJsonRpc(await askRunning(homePaths(dir), '/', asked), dir);
    // How amounts are written is asked before everything else.
    const answers = asked.method === 'chain_parameters' ? [] : ([answer].flat() as Answer[]);
    for (const { result } of answers)
      if (result !== undefined) by.add(result.proved === true ? undefined : String(result.toldBy));
    return Response.json(answer);
  };
  return createClient({ url: 'http://127.0.0.1', token: '' }, fetcher as typeof fetch);
}

/** What the home in `dir` itself says or does. Throws what it refuses. */
export async function askOwnHome<M extends keyof MyMethods>(
  dir: string,
  method: M,
  params: MyMethods[M]['params'],
): Promise<MyMethods[M]['result']> {
  readSettings(dir);
  const asked = { jsonrpc: '2.0', id: 1, method, params };
  const { result, error } = inJsonRpc(await askRunning(homePaths(dir), '/', asked), dir) as {
    readonly result?: MyMethods[M]['result'];
    readonly error?: { readonly message: string; readonly data?: { readonly code?: ErrorCode } };
  };
  if (error !== undefined) throw new ProtocolError(error.data?.code ?? 'RPC_FAULT', error.message);
  return present(result, 'an answer is a result or an error');
}

/** For a command that reports by itself what is proved. */
export function omitWhoTold(options: object): void {
  told.delete(options);
}

/** Says at the end of a command whose word its answer is. */
export function sayWhoTold(options: { readonly json?: boolean; readonly proof?: boolean }): void {
  const by = told.get(options);
  // Who asks for proofs is told of them by the command itself.
  if (by === undefined || by.size === 0 || options.json === true || options.proof === true) return;
  const nodes = [...by].filter((name) => name !== undefined);
  printDiagnostic(
    nodes.length === 0
      ? 'verified: your home program checked the proofs of this result'
      : `not verified: this result was reported by ${nodes.join(', ')} without a proof`,
  );
}
