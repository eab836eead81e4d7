// The feeder file, and `busbar grid feeder`, which proposes its branches to the validators
// (consensus 8.5k).
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { MAX_FEEDER_FILE_BYTES, MAX_FEEDER_LINES } from '../../../core/src/limits.js';
import { readFeeder } from '../../../state/src/genesis/feeder.js';
import { Fields } from '../../../state/src/genesis/fields.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import type { FeederLine } from '../../../state/src/markets/reputation/tables.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { hasKind } from '../connection/rulesOfChain.js';
import { readText } from '../../../formats/src/files/read.js';
import { openNode, propose } from '../governance/proposal.js';
import type { SubmitOptions } from '../signing/submit.js';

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

export async function proposeFeeder(path: string, options: SubmitOptions): Promise<void> {
  const json = parseJson(readText(path, MAX_FEEDER_FILE_BYTES), path);
  const lines = parseFeederFile(path, json, (found) => found);
  const actor = await openNode(options);
  if (!hasKind(actor.parameters, 'feeder'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      'a running chain needs rules version 6 to get a feeder: see busbar upgrade --help',
    );
  const user = actor.parameters.markets.map(configOf).find(looksAtLines);
  if (user !== undefined)
    throw new ProtocolError(
      'NOT_SUPPORTED',
      `the feeder cannot change, because market ${user.id} depends on it`,
    );
  const about = { branches: String(lines.length) };
  await propose(actor, { kind: 'feeder', body: { market: '', lines }, about }, options);
}
