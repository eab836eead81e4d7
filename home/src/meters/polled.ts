// A meter that is asked: devices and programs that show their registers as JSON over HTTP
// (vzlogger, Home Assistant, Tasmota, evcc, many inverters). home.json says where in it the
// numbers stand.
import type { IncomingMessage } from 'node:http';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Meter, type MeterContext, registerWh } from './meter.js';
import { secretIn } from './secret.js';
import type { PollSettings, ShownRegister } from './settings.js';

const ANSWER_MS = 10_000;
const MAX_ANSWER_BYTES = 1 << 20;

/** Devices take passwords in their address: these are for no log and no mail. */
function shownUrl(url: string): string {
  const { origin, pathname } = new URL(url);
  return `${origin}${pathname}`;
}

const refuse = (url: string, why: string): ProtocolError =>
  new ProtocolError('RPC_UNREACHABLE', `${shownUrl(url)}: ${why}`);

async function textOf(url: string, response: IncomingMessage): Promise<string> {
  if (response.statusCode !== 200) {
    response.resume();
    throw refuse(url, `responded with HTTP status ${response.statusCode ?? 0}`);
  }
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of response as AsyncIterable<Buffer>) {
    size += part.length;
    if (size > MAX_ANSWER_BYTES) throw refuse(url, 'the response is too large for a meter value');
    parts.push(part);
  }
  return new TextDecoder().decode(Buffer.concat(parts));
}

/** `fetch` alone would take a tenth of the memory of a home. */
async function getJson(url: string, token: string | undefined): Promise<unknown> {
  const { get } = url.startsWith('https:') ? await import('node:https') : await import('node:http');
  const headers = {
    accept: 'application/json',
    ...(token && { authorization: `Bearer ${token}` }),
  };
  const response = await new Promise<IncomingMessage>((done, fail) => {
    const signal = AbortSignal.timeout(ANSWER_MS);
    get(url, { headers, signal }, done).once('error', () => fail(refuse(url, 'does not respond')));
  });
  const text = await textOf(url, response).catch((error: unknown) => {
    throw error instanceof ProtocolError
      ? error
      : refuse(url, 'closed the connection before the response was complete');
  });
  try {
    return JSON.parse(text) as unknown;
  } catch {
    throw refuse(url, 'did not respond with JSON');
  }
}

/** The value at a path of names and places; undefined where there is none. */
export function valueAt(json: unknown, path: string): unknown {
  let value = json;
  for (const name of path === '' ? [] : path.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, name))
      return undefined;
    value = (value as Readonly<Record<string, unknown>>)[name];
  }
  return value;
}

const read = (json: unknown, { path, unit, url }: ShownRegister): bigint =>
  registerWh(valueAt(json, path), unit, `${shownUrl(url)}, at "${path}"`);

export function openPolled(settings: PollSettings, context: MeterContext): Meter {
  const { import: forward, export: reverse, everySeconds, tokenFile } = settings;
  let isAsking = false;
  const ask = async (): Promise<void> => {
    const token = tokenFile === undefined ? undefined : secretIn(context.dir, tokenFile);
    const answers = new Map<string, unknown>();
    let atMs: number | undefined;
    for (const { url } of [forward, reverse].filter((one) => one !== undefined)) {
      if (!answers.has(url)) answers.set(url, await getJson(url, token));
      atMs ??= context.now();
    }
    const wh = (shown: ShownRegister | undefined): bigint =>
      shown === undefined ? 0n : read(answers.get(shown.url), shown);
    context.take({ atMs: atMs ?? context.now(), importWh: wh(forward), exportWh: wh(reverse) });
  };
  const turn = (): void => {
    if (isAsking) return;
    isAsking = true;
    ask()
      .catch((error: unknown) => context.trouble((error as Error).message))
      .finally(() => {
        isAsking = false;
      });
  };
  const timer = setInterval(turn, everySeconds * 1000);
  turn();
  const { url = '' } = forward ?? reverse ?? {};
  return {
    about: `polled at ${shownUrl(url)}`,
    readAgain: turn,
    close: () => clearInterval(timer),
  };
}
