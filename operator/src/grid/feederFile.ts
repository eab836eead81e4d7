// Reads the feeder file.
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { MAX_FEEDER_FILE_BYTES, MAX_FEEDER_LINES } from '../../../core/src/limits.js';
import { readText } from '../../../formats/src/files/read.js';
import { readFeeder } from '../../../state/src/genesis/feeder.js';
import { Fields } from '../../../state/src/genesis/fields.js';
import type { FeederLine } from '../../../state/src/markets/reputation/tables.js';

const POWER_DECIMALS = 3;

export const listBuses = (lines: readonly { readonly from: unknown; readonly to: unknown }[]) => [
  ...new Set(lines.flatMap(({ from, to }) => [from, to])),
];

/** Reads the branches, and lets `read` take what else it needs. Throws FILE_FORMAT. */
export function parseFeederFile<T>(
  path: string,
  json: unknown,
  read: (lines: readonly FeederLine[], file: Fields) => T,
): T {
  try {
    const file = new Fields(json, '', ['nodes', 'lines', 'homes', 'plants']);
    const given = file.list('lines', MAX_FEEDER_LINES).map(({ value }) => Object(value));
    if (given.length === 0) file.refuse('lines', 'must have at least one line');
    const feeder = { lines: file.raw('lines'), nodes: file.raw('nodes') ?? listBuses(given) };
    return read(readFeeder(new Fields({ feeder }, '', ['feeder'])), file);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const why = error.message.replace(/^feeder\./, '');
    throw new ProtocolError('FILE_FORMAT', `${path}: ${why}`, { path });
  }
}

/** Reads only the branches of a JSON file. Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT. */
export const readFeederFile = (path: string): readonly FeederLine[] =>
  parseFeederFile(path, parseJson(readText(path, MAX_FEEDER_FILE_BYTES), path), (lines) => lines);

/** As a genesis file has it. */
export const feederJson = (lines: readonly FeederLine[]): object => ({
  nodes: listBuses(lines),
  lines: lines.map(({ capacityW, ...line }) => ({
    ...line,
    capacity: printMinimal(capacityW, POWER_DECIMALS),
  })),
});
