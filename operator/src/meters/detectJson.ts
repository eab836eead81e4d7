// Finds the registers at a web address or on an MQTT server, or lists what could be them.
import { setTimeout as pause } from 'node:timers/promises';
import { JsonClient, shownUrl } from '../../../home/src/meters/http/client.js';
import { meterFault } from '../../../home/src/meters/meter.js';
import type { MqttSettings, PollSettings } from '../../../home/src/meters/settings.js';
import { type Candidate, isLikeEnergy, listNumbers, proposeRegisters } from './candidates.js';

export interface FoundRegisters {
  readonly fields: { readonly import: object; readonly export: object };
  /** What was assumed, for people. */
  readonly note: string | undefined;
}

export interface TopicSearch {
  /** With the wildcards of MQTT. */
  readonly filter: string;
  /** The search goes on in steps of this length until something looks like a register. */
  readonly listenMs: number;
  readonly maxMs: number;
  readonly onProgress: (text: string) => void;
}

export const MAX_LISTED_CANDIDATES = 40;
/** A busy server has tens of thousands of numbers. */
const MAX_KEPT_NUMBERS = 10_000;

function describeCandidate({ topic, path, value, unit }: Candidate): string {
  return `  ${JSON.stringify({ topic, path: path || undefined, unit })}  shows ${value}`;
}

interface Source {
  readonly name: string;
  /** The fields that all its registers share. */
  readonly place: object;
  readonly onProgress: (text: string) => void;
}

function reportCandidates(numbers: readonly Candidate[], { name, onProgress }: Source): never {
  if (numbers.length === 0) throw meterFault(`${name} has no numbers: check the address`);
  const ranked = [...numbers.filter(isLikeEnergy), ...numbers.filter((one) => !isLikeEnergy(one))];
  const candidates = ranked.slice(0, MAX_LISTED_CANDIDATES);
  onProgress(
    `Numbers at ${name} (${candidates.length} of ${numbers.length}), the likeliest first:`,
  );
  for (const candidate of candidates) onProgress(describeCandidate(candidate));
  throw meterFault(
    `${name}: the names do not say which numbers are the two registers. Find them by the ` +
      'meter\'s display, put them into "import" and "export" of a settings file, and test that',
  );
}

/** Throws METER_FAULT. */
function choose(numbers: readonly Candidate[], source: Source): FoundRegisters {
  const proposal = proposeRegisters(numbers) ?? reportCandidates(numbers, source);
  const { assumedUnit } = proposal;
  const write = (parts: readonly Candidate[]): object => {
    const written = parts.map(({ topic, path, unit = assumedUnit }) => ({
      ...source.place,
      ...(topic !== undefined && { topic }),
      ...(path !== '' && { path }),
      unit,
    }));
    return written.length === 1 ? { ...written[0] } : written;
  };
  const isAssumed = [...proposal.import, ...proposal.export].some(({ unit }) => !unit);
  const note =
    `The source states no unit, so ${assumedUnit} is assumed: change "unit" if the values are ` +
    'wrong by a factor of 1000.';
  return {
    fields: { import: write(proposal.import), export: write(proposal.export) },
    note: isAssumed ? note : undefined,
  };
}

/** Throws METER_FAULT, and what `JsonClient` throws. */
export async function detectPaths(
  url: string,
  settings: PollSettings,
  onProgress: Source['onProgress'],
): Promise<FoundRegisters> {
  const json = await new JsonClient(settings, '.', [url]).get(url);
  return choose(listNumbers(json), { name: shownUrl(url), place: { url }, onProgress });
}

/** Throws METER_FAULT, NOT_FOUND, FILE_FORMAT. */
export async function detectTopics(
  settings: MqttSettings,
  { filter, listenMs, maxMs, onProgress }: TopicSearch,
): Promise<FoundRegisters> {
  const { stayConnected } = await import('../../../home/src/alerts/mqttClient.js');
  const { parseMessage, readServer } = await import('../../../home/src/meters/mqtt.js');
  const numbers = new Map<string, Candidate>();
  const hear = (topic: string, bytes: Buffer): void => {
    for (const one of listNumbers(parseMessage(bytes.toString('utf8')), topic))
      if (numbers.size < MAX_KEPT_NUMBERS || isLikeEnergy(one))
        numbers.set(`${topic}\0${one.path}`, one);
  };
  let client: { close(): void } | undefined;
  try {
    // Later troubles, such as an oversized message of another device, do not end the search.
    await new Promise<void>((onReady, fail) => {
      const onTrouble = (why: string): void => fail(meterFault(why));
      const server = readServer(settings, '.');
      client = stayConnected({ ...server, topics: [filter], hear, onReady, onTrouble });
    });
    for (let ms = 0; ms < maxMs; ms += listenMs) {
      onProgress(`Listening to ${filter} at ${settings.server} (${ms / 1000} s so far) ...`);
      await pause(Math.min(listenMs, maxMs - ms));
      if ([...numbers.values()].some(isLikeEnergy)) break;
    }
  } finally {
    client?.close();
  }
  if (numbers.size > 0)
    return choose([...numbers.values()], { name: settings.server, place: {}, onProgress });
  throw meterFault(
    `${settings.server}: no message with a number came on ${filter}: check the sender, and that ` +
      'this user may read its topics',
  );
}
