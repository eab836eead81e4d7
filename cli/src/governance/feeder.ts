// `busbar grid feeder`, which proposes a feeder's branches to the validators (consensus 8.5k).
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { MAX_FEEDER_FILE_BYTES } from '../../../core/src/limits.js';
import { parseFeederFile } from '../../../operator/src/grid/feederFile.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import { readText } from '../../../formats/src/files/read.js';
import { openNode, propose } from './proposal.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';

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
