// The wire to a meter as bytes in and out: a serial device, or a converter that is reached by TCP.
// What the bytes mean is not known here.
import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import type { ProtocolError } from '../../../../core/src/errors.js';
import { meterFault } from '../meter.js';
import type { WiredSettings } from '../settings.js';

export type LineSettings = Pick<WiredSettings, 'port' | 'baud' | 'bits'>;

export interface Line {
  readonly stream: Duplex;
  /** Resolves when the next one can open it. */
  close(): Promise<void>;
}

export const CONNECT_MS = 5000;
const PARITIES = { N: 'none', E: 'even', O: 'odd' } as const;

/** undefined: it is a serial device. */
export function tcpOf(port: string): { readonly host: string; readonly port: number } | undefined {
  if (!port.startsWith('tcp://')) return undefined;
  const url = new URL(port);
  return { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port) };
}

/** For people; a converter has its speed in its own settings. */
export const speedOf = ({ port, baud, bits }: LineSettings): string =>
  tcpOf(port) === undefined ? `${baud} baud, ${bits}` : 'the speed set in the converter';

export const serialOptionsOf = ({ baud, bits }: LineSettings) => ({
  baudRate: baud,
  dataBits: Number(bits[0]) as 7 | 8,
  parity: PARITIES[bits[1] as keyof typeof PARITIES],
  stopBits: Number(bits[2]) as 1 | 2,
});

/** What the system says, and what a person can do about it. */
const ADVICE: readonly (readonly [said: RegExp, advice: string])[] = [
  [
    /No such file|File not found/i,
    'does not exist: plug the cable in, and look for the device in /dev/serial/by-id',
  ],
  [
    /denied/i,
    'is not accessible to this user: add the user to the group dialout, and log in again',
  ],
  [/lock|busy/i, 'is in use: stop the other program that reads this meter'],
  [
    /ECONNREFUSED/,
    'refused the connection: check the port number, and whether another program is connected',
  ],
];

export function notOpened(port: string, cause: unknown): ProtocolError {
  const { code = '', message } = cause as NodeJS.ErrnoException;
  const known = ADVICE.find(([said]) => said.test(`${code} ${message}`));
  const advice =
    known?.[1] ?? `cannot be reached (${code || message}): check the name and the cable`;
  return meterFault(`${port} ${advice}`);
}

/** Throws METER_FAULT. */
export async function openLine(settings: LineSettings): Promise<Line> {
  const tcp = tcpOf(settings.port);
  try {
    return await (tcp === undefined ? openSerial(settings) : openTcp(tcp));
  } catch (cause) {
    throw notOpened(settings.port, cause);
  }
}

function openTcp(address: { readonly host: string; readonly port: number }): Promise<Line> {
  return new Promise((done, fail) => {
    const stream = connect({ ...address, noDelay: true });
    const late = setTimeout(() => stream.destroy(meterFault('no answer')), CONNECT_MS);
    const close = async (): Promise<void> => void stream.destroy();
    // Later errors end in `close`, which readers wait for.
    stream.on('error', fail).once('close', () => clearTimeout(late));
    stream.once('connect', () => {
      clearTimeout(late);
      done({ stream, close });
    });
  });
}

async function openSerial(settings: LineSettings): Promise<Line> {
  const { SerialPort } = await import('serialport');
  return new Promise((done, fail) => {
    const stream = new SerialPort({ path: settings.port, ...serialOptionsOf(settings) });
    let closing: Promise<void> | undefined;
    const close = (): Promise<void> => {
      closing ??= new Promise((closed) => stream.close(() => closed()));
      return closing;
    };
    stream.on('error', fail).once('open', () => done({ stream, close }));
  });
}
