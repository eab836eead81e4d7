// The meters of paper 000 as devices: they answer by DL/T 645 on one shared line, a TCP port on
// this machine, and each home reads its own with the reader of `busbar home`.
import type { Registers } from '../../../../client/src/agent/past.js';
import { present } from '../../../../core/src/assert.js';
import { openDlt645 } from '../../../../home/src/meters/dlt645.js';
import { meterFault } from '../../../../home/src/meters/meter.js';
import { type Dlt645Settings, meterForm } from '../../../../home/src/meters/settings.js';
import { BadWire } from '../../../../operator/src/meters/faults.js';
import { startSimulator } from '../../../../operator/src/meters/simulator.js';
import type { Home } from '../homes.js';

const ADDRESS_DIGITS = 12;
/** The clock waits for a busy machine, so only a fault reaches this limit. */
const WAIT_MS = 60_000;

const formatAddress = (index: number): string => String(index + 1).padStart(ADDRESS_DIGITS, '0');

const createSettings = (port: string, address: string): Dlt645Settings =>
  meterForm.parse({ kind: 'dlt645', port, address, waitMs: WAIT_MS }) as Dlt645Settings;

/** Throws METER_FAULT. */
function readMeter(settings: Dlt645Settings, endMs: number): Promise<Registers> {
  return new Promise((resolve, reject) => {
    const meter = openDlt645(settings, {
      now: () => endMs,
      chainAt: () => endMs,
      dir: '',
      began: { atMs: endMs, importWh: 0n, exportWh: 0n },
      everyMs: 0,
      take({ importWh, exportWh }) {
        meter.close();
        resolve({ endMs, importWh, exportWh });
      },
      trouble(why) {
        meter.close();
        reject(meterFault(why));
      },
    });
  });
}

export class WiredMeters {
  /** What the homes have read from the line. */
  readonly read: { readonly home: string; readonly registers: Registers }[] = [];
  readonly #due: { readonly home: Home; readonly registers: Registers }[] = [];

  /** A meter shows new registers, which its home has yet to read. */
  show(home: Home, registers: Registers): void {
    this.#due.push({ home, registers });
  }

  async readAll(nowMs: number): Promise<void> {
    const due = this.#due.splice(0);
    if (due.length === 0) return;
    const [first = '', ...others] = due.map((_, index) => formatAddress(index));
    const line = await startSimulator({
      ...createSettings('tcp://127.0.0.1:0', first),
      addresses: [first, ...others],
      shows: (address) => present(due[Number(address) - 1], 'a meter of the line').registers,
      wire: new BadWire({ percent: 0, faults: [], seed: 0 }),
      everyMs: 0,
    });
    try {
      for (const [index, { home, registers: shown }] of due.entries()) {
        const settings = createSettings(line.port, formatAddress(index));
        const registers = await readMeter(settings, shown.endMs);
        this.read.push({ home: home.profile.name, registers });
        home.agent.count(registers, nowMs);
      }
    } finally {
      await line.close();
    }
  }
}
