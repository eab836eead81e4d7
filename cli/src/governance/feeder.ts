// `busbar grid feeder`, which proposes a feeder's branches to the validators (consensus 8.5k,
// 8.5s).
import { ProtocolError } from '../../../core/src/errors.js';
import { findFirstVersion, supports } from '../../../core/src/rules.js';
import { publishedBy } from '../../../operator/src/grid/feeder.js';
import { readFeederFile } from '../../../operator/src/grid/feederFile.js';
import { looksAtLines } from '../../../state/src/markets/reputation/network.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import { openNode, propose } from './proposal.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';

export async function proposeFeeder(path: string, options: SubmitOptions): Promise<void> {
  const lines = readFeederFile(path);
  const actor = await openNode(options);
  if (!hasKind(actor.parameters, 'feeder'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      'a running chain needs rules version 6 to get a feeder: see busbar upgrade --help',
    );
  const user = actor.parameters.markets.map(configOf).find(looksAtLines);
  if (user !== undefined && (await publishedBy(actor, user.id)).lines.length > 0)
    throw new ProtocolError(
      'NOT_SUPPORTED',
      `the feeder cannot change, because market ${user.id} depends on it`,
    );
  if (user !== undefined && !supports(Number(actor.parameters.version), 'addsFirstFeeder'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      `market ${user.id} runs without a feeder, and needs rules version ` +
        `${findFirstVersion('addsFirstFeeder')} to get one: see busbar upgrade --help`,
    );
  const about = { branches: String(lines.length) };
  await propose(actor, { kind: 'feeder', body: { market: '', lines }, about }, options);
}
