// The part of `busbar rpc` that calls the console: it sends files, waits, and saves a download.
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { readLocalAccess } from '../../../community/src/access/localAccess.js';
import {
  type ConsoleMethod,
  describeMethods,
  FILE_LINK,
  listPublicRoutes,
} from '../../../community/src/console/discover.js';
import { MAX_UPLOAD_BYTES } from '../../../community/src/console/server/limits.js';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { writeText } from '../../../formats/src/files/write.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { namesOf } from '../../../rpc/src/methods/openrpc.js';
import { callConsole, connectConsole, type Progress } from '../../../sdk/src/console.js';
import type { FileLink } from '../../../sdk/src/consoleMethods.generated.js';
import type { ConnectOptions } from '../../../sdk/src/transport.js';

export const isConsoleToken = (token = ''): boolean => token.startsWith('bbc_');

export const isConsoleMethod = (method: string): boolean =>
  listPublicRoutes().some(([name]) => name === method);

export const listConsoleMethods = () =>
  describeMethods().map(({ name, tags, summary, params, result, 'x-stable': isStable }) => ({
    name,
    scope: tags[0].name,
    summary,
    params: params.map((one) => `${one.name}${one.required ? '' : '?'}`),
    result: namesOf(result.schema.items ?? result.schema),
    isStable,
  }));

export interface ConsoleOptions extends NodeOptions {
  readonly upload?: readonly string[];
  readonly out?: string;
  readonly idempotencyKey?: string;
}

function findConnection(options: NodeOptions): ConnectOptions {
  const { rpc, token } = options;
  if ((rpc ?? token) !== undefined && !isConsoleToken(token))
    throw new ProtocolError(
      'RPC_TOKEN',
      'this is a method of the console: give --token with one from its Settings > API tokens',
    );
  if (rpc !== undefined) return { url: rpc, token };
  const dir = findRegisterDir(options);
  const local = dir === undefined ? undefined : readLocalAccess(dir);
  if (dir === undefined || local === undefined)
    throw new ProtocolError(
      'NOT_FOUND',
      'this is a method of the console, and none was found: give --dir of a running community ' +
        "as the user that runs it, or --rpc with the console's address and --token",
    );
  if (token !== undefined) return { url: local.url, token };
  // The machine's token changes if the node restarts during a call.
  const sendWithToken: typeof fetch = (input, init) => {
    const headers = new Headers(init?.headers);
    headers.set('authorization', `Bearer ${readLocalAccess(dir)?.token}`);
    return fetch(input, { ...init, headers });
  };
  return { ...local, fetch: sendWithToken };
}

/** Returns the parameter that takes the files. Throws USAGE. */
function checkFileOptions(method: ConsoleMethod | undefined, { upload, out }: ConsoleOptions) {
  const refuse = (why: string): never => {
    throw new ProtocolError('USAGE', why);
  };
  if (out !== undefined && method?.result.schema.title !== FILE_LINK)
    refuse('--out: this method returns no file');
  if (out !== undefined && existsSync(out)) refuse(`--out: ${out} exists: name a new file`);
  const param = method?.params.find(({ name }) => /^uploads?$/.test(name))?.name;
  if (upload !== undefined && param === undefined) refuse('--upload: this method takes no file');
  if (param === 'upload' && (upload?.length ?? 0) > 1)
    refuse('--upload: this method takes one file');
  return param;
}

function createProgressPrinter(): (progress: Progress) => void {
  let last = '';
  return ({ state, step, done, total }) => {
    const working = step === undefined ? 'working' : `${step}: ${done} of ${total}`;
    const line = state === 'queued' ? 'waiting for other work of the console' : working;
    if (line !== last) printDiagnostic(line);
    last = line;
  };
}

export async function callConsoleMethod(
  method: string,
  given: object,
  options: ConsoleOptions,
): Promise<unknown> {
  const described = describeMethods().find(({ name }) => name === method);
  const param = checkFileOptions(described, options);
  const connection = findConnection(options);
  const client = await connectConsole(connection);
  const ids: string[] = [];
  for (const file of options.upload ?? [])
    ids.push(await client.upload(basename(file), readBytes(file, MAX_UPLOAD_BYTES)));
  const files = param === 'uploads' ? { uploads: ids } : { upload: ids[0] };
  const params = ids.length === 0 ? given : { ...given, ...files };
  const waiting = { key: options.idempotencyKey, onProgress: createProgressPrinter() };
  const result = await callConsole(connection, { method, params }, waiting);
  if (options.out !== undefined)
    writeText(options.out, await client.download(result as FileLink), { flag: 'wx', mode: 0o600 });
  else if (described?.result.schema.title === FILE_LINK)
    printDiagnostic('the result is a file: add --out FILE to save it');
  return result;
}
