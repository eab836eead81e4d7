// Requests of the console and of a member's page to their server (community/src/console).
import { signal } from '@preact/signals';
import type {
  ParamsOf,
  ResultOf,
  RouteName,
} from '../../../../community/src/console/routeTable.js';
import type { Explanation } from '../../../../messages/src/explanation.js';
import { readTaggedJson, writeTaggedJson } from '../../../../rpc/src/protocol/taggedJson.js';
import { saveFile } from '../../source/save.js';

export type { ParamsOf, ResultOf, RouteName };

export class Failure extends Error {
  readonly code: string;
  /** The server's explanation, or a text in the reader's language. A member's page gets none. */
  readonly why: Explanation | string | undefined;

  constructor(code: string, why?: Explanation | string) {
    super(code);
    this.code = code;
    this.why = why;
  }
}

async function readFailure(response: Response | undefined): Promise<Failure> {
  try {
    const body = readTaggedJson((await response?.text()) ?? '');
    const { code, explanation } = body as { code?: string; explanation?: Explanation };
    return new Failure(code ?? 'RPC_UNREACHABLE', explanation);
  } catch {
    // There was no response, or it was a proxy's error page.
    return new Failure('RPC_UNREACHABLE');
  }
}

export interface Progress {
  readonly step: string;
  readonly done: number;
  readonly total: number;
}

/** Each page sets these before its first request. */
export const connection = {
  /** Relative to the page, so that it works below any path of a proxy. */
  base: 'api/',
  /** The operator's session or the member's link. */
  token: signal(''),
  /** Asks for the password again, and says whether the server took it. */
  confirmPassword: async (): Promise<boolean> => false,
  /** Answers in the browser, for a page without the console's server. Throws Failure. */
  answer: undefined as ((name: RouteName, params: unknown) => Promise<unknown>) | undefined,
};

async function post(name: string, body: BodyInit, type: string, more = {}): Promise<Response> {
  const authorization = `Bearer ${connection.token.value}`;
  const headers = { authorization, 'content-type': type, ...more };
  const request = { method: 'POST', headers, body };
  const response = await fetch(connection.base + name, request).catch(() => undefined);
  if (response?.ok) return response;
  const failure = await readFailure(response);
  if (failure.code === 'RPC_TOKEN') connection.token.value = '';
  throw failure;
}

const postJson = (name: string, params: unknown, headers = {}): Promise<Response> =>
  post(name, writeTaggedJson(params), 'application/json', headers);

/** For the requests of the server itself, such as signing in. */
export const callServer = async <Result>(name: string, params: unknown = {}): Promise<Result> =>
  readTaggedJson(await (await postJson(name, params)).text()) as Result;

const STILL_RUNNING = 202;
type OnProgress = (progress: Progress) => void;

/** Asks for the password where the server wants it, and waits for the end of long work. */
async function request(name: string, params: unknown, onProgress?: OnProgress): Promise<Response> {
  let response = await postJson(name, params).catch(async (failure: Failure) => {
    if (failure.code !== 'PASSWORD_NEEDED' || !(await connection.confirmPassword())) throw failure;
    return postJson(name, params);
  });
  while (response.status === STILL_RUNNING) {
    const { job, progress } = (await response.json()) as { job: string; progress?: Progress };
    if (progress !== undefined) onProgress?.(progress);
    response = await postJson('job', { job });
  }
  return response;
}

/** Throws Failure. */
export async function call<Name extends RouteName>(
  name: Name,
  params: ParamsOf<Name>,
  onProgress?: OnProgress,
): Promise<ResultOf<Name>> {
  if (connection.answer) return (await connection.answer(name, params)) as ResultOf<Name>;
  return readTaggedJson(await (await request(name, params, onProgress)).text()) as ResultOf<Name>;
}

/** Repeats a query without keeping the session from expiring. Throws Failure. */
export async function callInBackground<Name extends RouteName>(
  name: Name,
  params: ParamsOf<Name>,
): Promise<ResultOf<Name>> {
  const headers = { 'busbar-background': '1' };
  let response = await postJson(name, params, headers);
  while (response.status === STILL_RUNNING)
    response = await postJson('job', { job: (await response.json()).job }, headers);
  return readTaggedJson(await response.text()) as ResultOf<Name>;
}

/** The file that a route returns as a `Download`. Throws Failure. */
export async function fetchFile<Name extends RouteName>(
  name: Name,
  params: ParamsOf<Name>,
  onProgress?: OnProgress,
): Promise<File> {
  const response = await request(name, params, onProgress);
  const fileName = decodeURIComponent(response.headers.get('x-file-name') ?? name);
  const type = response.headers.get('content-type') ?? '';
  return new File([await response.blob()], fileName, { type });
}

/** Saves that file. Throws Failure. */
export async function download<Name extends RouteName>(
  name: Name,
  params: ParamsOf<Name>,
  onProgress?: OnProgress,
): Promise<void> {
  const file = await fetchFile(name, params, onProgress);
  saveFile(file.name, file.type, file);
}

/** Throws Failure. */
export const sendFile = (name: string, file: File): Promise<Response> =>
  post(name, file, 'application/octet-stream');

/** Returns the id that a route passes to `findUpload`. Throws Failure. */
export async function uploadFile(file: File): Promise<string> {
  const name = `upload?${new URLSearchParams({ name: file.name })}`;
  const response = await sendFile(name, file);
  return ((await response.json()) as { id: string }).id;
}
