// A meter that is asked: devices and programs that show their registers as JSON over HTTP
// (vzlogger, Tasmota, evcc, many inverters). home.json says where in it the
// numbers stand.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { findValue, listLeaves } from './formats/jsonPath.js';
import { JsonClient, shownUrl } from './http/client.js';
import {
  explainAt,
  type Meter,
  type MeterContext,
  parseRegister,
  reportError,
  sumRegistersWh,
} from './meter.js';
import { listRegisters, type PollSettings, type ShownRegister } from './settings.js';

const MAX_LISTED_FIELDS = 12;
const MAX_LISTED_CHARS = 80;

/** For a page, where `busbar meter try` is out of reach. */
function listNumberFields(json: unknown): string {
  const isNumber = (value: unknown): boolean => /^\d+(\.\d+)?$/.test(String(value));
  const numbers = listLeaves(json).filter(
    ({ path, value }) => path.length <= MAX_LISTED_CHARS && isNumber(value),
  );
  return (
    numbers
      .slice(0, MAX_LISTED_FIELDS)
      .map(({ path }) => path)
      .join(', ') || '–'
  );
}

function readRegister(json: unknown, { path, unit, url }: ShownRegister): bigint {
  const value = findValue(json, path);
  if (value !== undefined)
    return parseRegister(value, unit, explain('errors.meter.field', { url: shownUrl(url), path }));
  throw new ExplainedError(
    'FILE_FORMAT',
    explainAt(
      shownUrl(url),
      explain('errors.meter.noPath', { path, fields: listNumberFields(json) }),
    ),
  );
}

export function openPolled(settings: PollSettings, context: MeterContext): Meter {
  const [imports, exports] = [listRegisters(settings.import), listRegisters(settings.export)];
  const urls = [...new Set([...imports, ...exports].map(({ url }) => url))];
  const client = new JsonClient(settings, context.dir, urls);
  const ask = async (): Promise<void> => {
    const answers = new Map<string, unknown>();
    let atMs: number | undefined;
    for (const url of urls) {
      answers.set(url, await client.get(url));
      atMs ??= context.now();
    }
    const sumWh = (parts: readonly ShownRegister[]): bigint =>
      sumRegistersWh(parts.map((part) => readRegister(answers.get(part.url), part)));
    context.take({
      atMs: atMs ?? context.now(),
      importWh: sumWh(imports),
      exportWh: sumWh(exports),
    });
  };
  return {
    about: `polled at ${shownUrl(urls[0] ?? '')}`,
    ...startPolling(ask, settings.everySeconds, context),
  };
}

/** Calls `ask` now and then regularly, but never while it is still running. */
export function startPolling(
  ask: () => Promise<void>,
  everySeconds: number,
  context: MeterContext,
): Pick<Meter, 'readAgain' | 'close'> {
  let isAsking = false;
  const turn = (): void => {
    if (isAsking) return;
    isAsking = true;
    ask()
      .catch((error: unknown) => reportError(context, error))
      .finally(() => {
        isAsking = false;
      });
  };
  const timer = setInterval(turn, everySeconds * 1000);
  turn();
  return {
    readAgain: turn,
    close: () => clearInterval(timer),
  };
}
