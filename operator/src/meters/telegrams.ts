// What a simulated meter puts on the wire, by its kind: the bytes that a real one sends.
import { blockCheck, crcArc, crcX25 } from '../../../home/src/meters/formats/checksums.js';
import {
  ANY_ADDRESS,
  bytesOfDigits,
  digitsOf,
  ENERGY_BYTES,
  EXPORT_ID,
  encodeFrame,
  FROM_METER,
  type Frame,
  IMPORT_ID,
  NO_SUCH_DATA,
  READ,
  REFUSED,
  STEP_WH,
} from '../../../home/src/meters/formats/dlt645Frame.js';
import { SML_END, SML_START } from '../../../home/src/meters/formats/smlFile.js';
import { ETX, STX } from '../../../home/src/meters/iec62056.js';

export interface Registers {
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

export const isAskedBy = ({ address, control }: Frame, own: string): boolean =>
  control === READ && (address === own || address === ANY_ADDRESS);

export function dlt645Answer(question: Frame, address: string, shows: Registers): Buffer {
  const id = digitsOf(question.data);
  if (id !== IMPORT_ID && id !== EXPORT_ID)
    return encodeFrame({
      ...{ address, control: FROM_METER | REFUSED | READ },
      data: Buffer.of(NO_SUCH_DATA),
    });
  const steps = (id === IMPORT_ID ? shows.importWh : shows.exportWh) / STEP_WH;
  const digits = `${steps}`.padStart(2 * ENERGY_BYTES, '0').slice(-2 * ENERGY_BYTES);
  const data = Buffer.concat([question.data, bytesOfDigits(digits)]);
  return encodeFrame({ address, control: FROM_METER | READ, data });
}

const kWhField = (wh: bigint): string =>
  `(${`${wh / 1000n}`.padStart(6, '0')}.${`${wh % 1000n}`.padStart(3, '0')}*kWh)`;
const linesOf = (lines: readonly string[]): string => lines.map((line) => `${line}\r\n`).join('');

/** DSMR 5, with two tariffs and no sum. */
export function p1Telegram(address: string, { importWh, exportWh }: Registers): Buffer {
  const tariffs = [importWh, exportWh].flatMap((wh, i) => [
    `1-0:${i + 1}.8.1${kWhField(wh / 2n)}`,
    `1-0:${i + 1}.8.2${kWhField(wh - wh / 2n)}`,
  ]);
  const number = `0-0:96.1.1(${Buffer.from(address).toString('hex')})`;
  const text = `${linesOf(['/BUS5\\2SIMULATED', '', '1-3:0.2.8(50)', number, ...tariffs])}!`;
  const crc = crcArc(Buffer.from(text)).toString(16).toUpperCase().padStart(4, '0');
  return Buffer.from(`${text}${crc}\r\n`);
}

/** Mode C, up to 9600 baud. */
export const IEC_NAME = Buffer.from('/BUS5SIMULATED\r\n');

export function iecReadout(address: string, { importWh, exportWh }: Registers): Buffer {
  const lines = [`0.0.0(${address})`, `1.8.0${kWhField(importWh)}`, `2.8.0${kWhField(exportWh)}`];
  const block = Buffer.from(`${linesOf([...lines, '!'])}${ETX}`);
  return Buffer.concat([Buffer.from(STX), block, Buffer.of(blockCheck(block))]);
}

const withCrc = (bytes: Buffer, before = ''): Buffer => {
  const crc = crcX25(bytes);
  return Buffer.concat([bytes, Buffer.from(before, 'hex'), Buffer.of(crc & 0xff, crc >> 8)]);
};

/** Three messages: open, a list with both registers in tenths of a Wh, close. */
export function smlFile(address: string, { importWh, exportWh }: Registers): Buffer {
  const server = `07${address}`;
  const entries = [importWh, exportWh].map(
    (wh, i) =>
      `77 0701000${i + 1}0800ff 01 01 621e 52ff 59${(wh * 10n).toString(16).padStart(16, '0')} 01`,
  );
  const messages = [
    `630101 76 01 01 0201 ${server} 01 01`,
    `630701 77 01 ${server} 01 01 72 ${entries.join('')} 01 01`,
    '630201 71 01',
  ].flatMap((body, i) => {
    const checked = Buffer.from(`76 020${i} 6200 6200 72 ${body}`.replaceAll(' ', ''), 'hex');
    return [withCrc(checked, '63'), Buffer.of(0)];
  });
  const content = Buffer.concat(messages);
  const filling = -content.length & 3;
  return withCrc(
    Buffer.concat([SML_START, content, Buffer.alloc(filling), SML_END, Buffer.of(filling)]),
  );
}
