// Registers by their OBIS codes, as P1, SML and IEC 62056-21 name them: 1.8.T is import and 2.8.T
// export, in tariff T; tariff 0 is the sum of all.
import { registerWh } from '../meter.js';
import type { Told } from '../wire/witness.js';

export const IMPORT = 1;
export const EXPORT = 2;

export interface ObisRegister {
  /** IMPORT or EXPORT. */
  readonly direction: number;
  readonly tariff: number;
  readonly wh: bigint;
}

/** Dutch and Belgian meters tell no sum. */
export function toldBy(registers: readonly ObisRegister[]): Told {
  const total = (direction: number): bigint | undefined => {
    const own = registers.filter((one) => one.direction === direction);
    const byTariff = new Map(own.reverse().map(({ tariff, wh }) => [tariff, wh]));
    if (byTariff.size === 0) return undefined;
    return byTariff.get(0) ?? [...byTariff.values()].reduce((sum, wh) => sum + wh);
  };
  return { importWh: total(IMPORT), exportWh: total(EXPORT) };
}

/** Another ending than *255 or *00 marks what the register showed in an earlier month. */
const LINE = /^(?:1-[01]:)?0?([12])\.0?8\.0?([0-9])(\*255|\*00)?\((.*)$/gm;
const VALUE = /^([0-9]{1,12}(?:\.[0-9]{1,18})?)(?:[* ](k?)Wh)?\)/i;

/** Of lines as `1-0:1.8.1(001581.123*kWh)`, or the first whose value has another form. */
export function parseObisLines(text: string): Told | { readonly unreadable: string } {
  const lines = [...text.matchAll(LINE)];
  // Pafal marks its current values with *00; meters that have unmarked ones mean a month by it.
  const unmarked = new Set(lines.filter((line) => line[3] !== '*00').map((line) => line[1]));
  const registers: ObisRegister[] = [];
  for (const [line, direction, tariff, ending, rest = ''] of lines) {
    if (ending === '*00' && unmarked.has(direction)) continue;
    const [, value, kilo] = VALUE.exec(rest) ?? [];
    if (value === undefined) return { unreadable: line };
    // Meters that name no unit show kWh, as on their display.
    const wh = registerWh(value, kilo === '' ? 'Wh' : 'kWh', 'register');
    registers.push({ direction: Number(direction), tariff: Number(tariff), wh });
  }
  return toldBy(registers);
}

/** undefined: a register's value has an unknown form. */
export function toldInText(text: string): Told | undefined {
  const parsed = parseObisLines(text);
  return 'unreadable' in parsed ? undefined : parsed;
}
