// Finds out which kind of meter is on a serial device or behind a converter. It listens before it
// sends anything, and then sends only the requests by which each kind reads its registers.
import { setTimeout as pause } from 'node:timers/promises';
import { type Format, recogniseFormat } from '../../../home/src/meters/formats/recognise.js';
import { type Meter, meterFault } from '../../../home/src/meters/meter.js';
import { openMeter } from '../../../home/src/meters/open.js';
import { type MeterSettings, meterForm } from '../../../home/src/meters/settings.js';
import { type LineSettings, openLine, tcpOf } from '../../../home/src/meters/wire/line.js';
import { shipped } from '../installation.js';
import { withoutMissing } from './flags.js';

export interface WireSearch {
  /** What the user knows narrows the search. */
  readonly given: Partial<LineSettings> & { readonly port: string; readonly address?: string };
  /** At each speed; twice as long if data arrives. */
  readonly listenMs: number;
  readonly onProgress: (text: string) => void;
}

export interface FoundWire {
  /** The fields for home.json. */
  readonly written: { readonly kind: string; readonly [field: string]: unknown };
  readonly isEncrypted?: boolean | undefined;
}

type Speed = Pick<LineSettings, 'baud' | 'bits'>;
type Question = Speed & { readonly kind: string; readonly rtuOverTcp?: boolean };

/** DSMR 4 and most DLMS meters send every ten seconds. */
export const LISTEN_MS = 15_000;
const MAX_HEARD_BYTES = 16_384;
/** Closing returns before the system, or a converter, has released the port. */
const RELEASE_MS = 500;
const LOOK_MS = 50;

/** 8N1 also receives 7E1, whose characters are as long. */
const SPEEDS: readonly Speed[] = [
  { baud: 115_200, bits: '8N1' },
  { baud: 9600, bits: '8N1' },
  { baud: 2400, bits: '8E1' },
  { baud: 2400, bits: '8N1' },
  { baud: 1200, bits: '7E1' },
];

const QUESTIONS: readonly Question[] = [
  { kind: 'dlt645', baud: 2400, bits: '8E1' },
  { kind: 'dlt698', baud: 9600, bits: '8E1' },
  { kind: 'iec62056', baud: 300, bits: '7E1' },
  { kind: 'dlt645', baud: 1200, bits: '8E1' },
  { kind: 'dlt645', baud: 9600, bits: '8E1' },
  { kind: 'dlt698', baud: 2400, bits: '8E1' },
  { kind: 'modbus', baud: 9600, bits: '8N1' },
  { kind: 'modbus', baud: 2400, bits: '8N1', rtuOverTcp: true },
];

/** Applies what the user gave, and drops the steps that this makes equal. */
function narrow<T extends Speed>(steps: readonly T[], { given }: WireSearch): readonly T[] {
  const isTcp = tcpOf(given.port) !== undefined;
  const fixed = isTcp ? { baud: 9600, bits: '8N1' } : { baud: given.baud, bits: given.bits };
  const narrowed = steps.map((step) => ({
    ...step,
    ...withoutMissing(fixed),
    ...(!isTcp && { rtuOverTcp: undefined }),
  }));
  return [...new Map(narrowed.map((step) => [JSON.stringify(step), step])).values()];
}

const describeSpeed = (port: string, { baud, bits }: Speed): string =>
  tcpOf(port) === undefined ? `${port} at ${baud} baud, ${bits}` : port;

/** Leaves out the speed of a converter, and what is the kind's default. */
function writeFields(kind: string, port: string, { baud, bits }: Speed): FoundWire['written'] {
  if (tcpOf(port) !== undefined) return { kind, port };
  const map = kind === 'modbus' ? { map: '.' } : {};
  const usual = meterForm.parse({ kind, port, ...map }) as Speed;
  return {
    kind,
    port,
    ...(baud !== usual.baud && { baud }),
    ...(bits !== usual.bits && { bits }),
  };
}

async function listen(line: LineSettings, ms: number) {
  const { stream, close } = await openLine(line);
  let heard = Buffer.alloc(0);
  let timer: NodeJS.Timeout | undefined;
  const format = await new Promise<Format | undefined>((done) => {
    // Some formats are recognised only by two telegrams.
    timer = setTimeout(() => {
      timer = setTimeout(done, heard.length > 0 ? ms : 0, undefined);
    }, ms);
    stream.once('close', () => done(undefined));
    stream.on('data', (bytes: Buffer) => {
      heard = Buffer.concat([heard.subarray(-MAX_HEARD_BYTES), bytes]);
      const found = recogniseFormat(heard);
      if (found !== undefined) done(found);
    });
  });
  clearTimeout(timer);
  await close();
  await pause(RELEASE_MS);
  return { format, hasData: heard.length > 0 };
}

/** One intact response is enough: three readouts at 300 baud would take minutes. */
async function isAnswering(settings: MeterSettings): Promise<boolean> {
  let hasEnded = false;
  const end = (): void => {
    hasEnded = true;
  };
  const meter: Meter = await openMeter(settings, {
    dir: '.',
    now: Date.now,
    chainAt: (wallMs: number) => wallMs,
    everyMs: LOOK_MS,
    began: { atMs: 0, importWh: 0n, exportWh: 0n },
    take: end,
    trouble: end,
  });
  while (!hasEnded && meter.counts?.good === 0) await pause(LOOK_MS);
  meter.close();
  return (meter.counts?.good ?? 0) > 0;
}

async function ask(question: Question, { given }: WireSearch): Promise<FoundWire | undefined> {
  const { kind, rtuOverTcp } = question;
  const { port, address } = given;
  const written = {
    ...writeFields(kind, port, question),
    ...withoutMissing({ address: kind === 'modbus' && address ? Number(address) : address }),
    ...(rtuOverTcp && { rtuOverTcp }),
  };
  const settings = meterForm.safeParse({ ...written, ...(kind === 'modbus' && { map: '.' }) }).data;
  // The address may fit only some kinds.
  if (settings === undefined) return undefined;
  if (settings.kind !== 'modbus') return (await isAnswering(settings)) ? { written } : undefined;
  const { findShippedMap } = await import('../../../home/src/meters/modbus.js');
  const map = await findShippedMap(settings, shipped('examples/meters')).catch(() => null);
  if (map === null) return undefined;
  if (map !== undefined) return { written: { ...written, map } };
  throw meterFault(
    `${port}: a Modbus device responds, but no shipped mapping file fits it. Write one from its ` +
      `manual, and add it as "map" to ${JSON.stringify(written)}`,
  );
}

/** Throws METER_FAULT. */
export async function detectWire(search: WireSearch): Promise<FoundWire> {
  const { given, listenMs, onProgress } = search;
  const { port } = given;
  let hasData = false;
  for (const speed of narrow(SPEEDS, search)) {
    onProgress(`Listening to ${describeSpeed(port, speed)} ...`);
    const heard = await listen({ port, baud: speed.baud, bits: speed.bits }, listenMs);
    hasData ||= heard.hasData;
    if (heard.format === undefined) continue;
    const { kind, hasParityBit, isEncrypted } = heard.format;
    if (hasParityBit && tcpOf(port) !== undefined)
      throw meterFault(`${port}: this meter sends P1 telegrams: set the converter's bits to 7E1`);
    const bits = hasParityBit || kind === 'tic' ? '7E1' : speed.bits;
    return { written: writeFields(kind, port, { baud: speed.baud, bits }), isEncrypted };
  }
  for (const question of narrow(QUESTIONS, search)) {
    const way = question.rtuOverTcp ? ' (serial frames)' : '';
    onProgress(`Asking ${describeSpeed(port, question)} as ${question.kind}${way} ...`);
    const found = await ask(question, search);
    await pause(RELEASE_MS);
    if (found !== undefined) return found;
  }
  throw meterFault(
    hasData
      ? `${port}: data arrives, but in no known format: give --baud and --bits from the meter's ` +
          'manual, or set them in the converter. A P1 port needs an inverting cable'
      : `${port}: no meter sends or responds: check the cable, swap the wires A and B, give ` +
          '--address, or ask the DSO to enable the port',
  );
}
