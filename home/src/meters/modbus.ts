// A meter that speaks Modbus, over RS-485 or TCP: it is asked for the registers that a mapping file
// names.
import { resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import library from 'modbus-serial';
import { type Place, readModbusMap, WORDS, whAt } from './formats/modbusMap.js';
import { type Meter, type MeterContext, meterFault, type WireCounts } from './meter.js';
import type { ModbusSettings } from './settings.js';
import { insist, openAsked, silenceOf, type Talk } from './wire/asked.js';
import { CONNECT_MS, notOpened, serialOptionsOf, tcpOf } from './wire/line.js';

const Client = library.default;
type Client = InstanceType<typeof Client>;
const LOOK =
  'check the address or swap the wires A and B; behind a TCP converter, try "rtuOverTcp"';

/** Throws METER_FAULT. */
async function connected(settings: ModbusSettings): Promise<Client> {
  const client = new Client();
  // The question that is under way ends by its own time.
  client.on('error', () => undefined);
  const tcp = tcpOf(settings.port);
  client.setTimeout(CONNECT_MS);
  try {
    if (tcp === undefined)
      await client.connectRTUBuffered(settings.port, serialOptionsOf(settings));
    else if (settings.rtuOverTcp) await client.connectTelnet(tcp.host, { port: tcp.port });
    else await client.connectTCP(tcp.host, { port: tcp.port });
  } catch (cause) {
    client.destroy(() => undefined);
    throw notOpened(settings.port, cause);
  }
  client.setID(settings.address);
  client.setTimeout(settings.waitMs);
  return client;
}

export function openModbus(settings: ModbusSettings, context: MeterContext): Meter {
  const { port, address } = settings;
  const map = readModbusMap(resolve(context.dir, settings.map));
  const begin = async (counts: WireCounts): Promise<Talk> => {
    let client = await connected(settings);
    // The library never ends a question that is under way when its socket is closed.
    let onClose: () => void = () => undefined;
    const closed = new Promise<{ readonly data?: undefined }>((done) => {
      onClose = () => done({});
    });
    const wrong = ({ table, address: at }: Place, what: string) =>
      meterFault(
        `${port}: ${table} register ${at} ${what}: compare ${settings.map} with the meter's manual`,
      );
    const askOnce = async (place: Place): Promise<readonly number[] | undefined> => {
      const read = place.table === 'input' ? 'readInputRegisters' : 'readHoldingRegisters';
      try {
        const { data } = await Promise.race([
          client[read](place.address, WORDS[place.type]),
          closed,
        ]);
        if (data === undefined) return undefined;
        // The library believes the count of bytes that an answer states.
        const isWhole = data.length === WORDS[place.type];
        counts[isWhole ? 'good' : 'damaged']++;
        return isWhole ? data : undefined;
      } catch (error) {
        const { modbusCode, errno, message } = error as Error & Record<string, unknown>;
        if (modbusCode !== undefined) throw wrong(place, `cannot be read (${message})`);
        // Silence and a closed port have an errno; a wrong CRC, length or sender has none.
        if (errno === undefined) counts.damaged++;
        return undefined;
      }
    };
    const wordsAt = async (place: Place): Promise<readonly number[]> => {
      const before = counts.unanswered;
      const words = await insist(() => askOnce(place), counts, silenceOf(settings, LOOK));
      if (counts.unanswered === before || hasNumberedAnswers(settings)) return words;
      // That may have been the late answer to the first asking. The one to the second would then
      // pass for the next register, and so on: import for export, read after read.
      const isClosed = await Promise.race([pause(settings.waitMs, false), closed.then(() => true)]);
      if (isClosed) return words;
      await hangUp(client, settings);
      client = await connected(settings);
      return words;
    };
    const sum = async (places: readonly Place[] | undefined): Promise<bigint | undefined> => {
      let total: bigint | undefined;
      for (const place of places ?? []) {
        const wh = whAt(place, await wordsAt(place));
        if (wh === undefined) throw wrong(place, 'does not contain a valid energy value');
        total = (total ?? 0n) + wh;
      }
      return total;
    };
    return {
      read: async () => ({ importWh: await sum(map.import), exportWh: await sum(map.export) }),
      close: () => hangUp(client, settings).then(onClose),
    };
  };
  const about = (): string => `Modbus, address ${address}, at ${port}`;
  return openAsked(settings, context, { about, begin });
}

/** On the serial wire an answer does not say which register it tells. */
const hasNumberedAnswers = ({ port, rtuOverTcp }: ModbusSettings): boolean =>
  tcpOf(port) !== undefined && !rtuOverTcp;

/** Closing a socket would wait for the other side, which may be gone. */
const hangUp = (client: Client, { port }: ModbusSettings): Promise<void> =>
  new Promise((done) => client[tcpOf(port) === undefined ? 'close' : 'destroy'](() => done()));
