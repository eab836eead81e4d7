// Simulated meters behind a real port: they listen on TCP as a converter does, or sit on a serial
// device. What they show is told to them; their bytes are in telegrams.ts.
import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { encodeFrame, FrameFinder } from '../../../home/src/meters/formats/dlt645Frame.js';
import { ACK } from '../../../home/src/meters/iec62056.js';
import { meterFault } from '../../../home/src/meters/meter.js';
import { type LineSettings, openLine, tcpOf } from '../../../home/src/meters/wire/line.js';
import type { BadWire } from './faults.js';
import {
  dlt645Answer,
  IEC_NAME,
  iecReadout,
  isAskedBy,
  p1Telegram,
  type Registers,
  smlFile,
} from './telegrams.js';

export interface SimulatorOptions extends LineSettings {
  readonly kind: SimulatedKind;
  /** Twelve digits each; only DL/T 645 has several on a wire. */
  readonly addresses: readonly [string, ...string[]];
  readonly shows: (address: string) => Registers;
  readonly wire: BadWire;
  /** Between two telegrams of a meter that is not asked. */
  readonly everyMs: number;
}

export interface Simulator {
  /** As a reader has to name it. */
  readonly port: string;
  close(): Promise<void>;
}

type Speaker = (stream: Duplex, options: SimulatorOptions) => void;

const pushing =
  (telegramOf: (address: string, shows: Registers) => Buffer): Speaker =>
  (stream, { addresses: [address], shows, wire, everyMs }) => {
    const timer = setInterval(() => {
      // A wire keeps nothing for who does not listen.
      if (stream.writableLength === 0)
        stream.write(wire.carry(telegramOf(address, shows(address))));
    }, everyMs);
    stream.resume().once('close', () => clearInterval(timer));
  };

const dlt645: Speaker = (stream, { addresses, shows, wire }) => {
  const finder = new FrameFinder({ damaged: 0, strayBytes: 0 });
  stream.on('data', (bytes: Buffer) => {
    for (const question of finder.take(bytes))
      for (const own of addresses.filter((address) => isAskedBy(question, address)))
        stream.write(wire.carry(dlt645Answer(question, own, shows(own)), encodeFrame(question)));
  });
};

const MOST_QUESTION_BYTES = 64;

const iec62056: Speaker = (stream, { addresses: [address], shows, wire }) => {
  let text = '';
  stream.on('data', (bytes: Buffer) => {
    const lines = `${text}${bytes.toString('latin1')}`.split('\r\n');
    text = lines.pop()?.slice(-MOST_QUESTION_BYTES) ?? '';
    for (const line of lines) {
      const question = Buffer.from(`${line}\r\n`, 'latin1');
      const asked = /\/\?([0-9]*)!$/.exec(line)?.[1];
      if (asked === '' || asked?.padStart(address.length, '0') === address)
        stream.write(wire.carry(IEC_NAME, question));
      else if (line.startsWith(ACK))
        stream.write(wire.carry(iecReadout(address, shows(address)), question));
    }
  });
};

const SPEAKERS = { dlt645, p1: pushing(p1Telegram), sml: pushing(smlFile), iec62056 } as const;
export type SimulatedKind = 'dlt645' | 'p1' | 'sml' | 'iec62056';

/** Throws METER_FAULT. */
export async function startSimulator(options: SimulatorOptions): Promise<Simulator> {
  const speak = SPEAKERS[options.kind];
  const tcp = tcpOf(options.port);
  if (tcp === undefined) {
    const { stream, close } = await openLine(options);
    speak(stream, options);
    return { port: options.port, close };
  }
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined).once('close', () => sockets.delete(socket));
    speak(socket, options);
  });
  await new Promise<void>((done, fail) => {
    server.once('error', ({ code }: NodeJS.ErrnoException) =>
      fail(meterFault(`cannot listen on ${options.port} (${code}): choose another port`)),
    );
    server.listen(tcp, done);
  });
  return {
    port: options.port.replace(/[0-9]+$/, `${(server.address() as AddressInfo).port}`),
    close: () =>
      new Promise((done) => {
        server.close(() => done());
        for (const socket of sockets) socket.destroy();
      }),
  };
}
