// `busbar upgrade layout`: proposes to switch the chain to the layout `sheets` (consensus 8.5l).
import { ProtocolError } from '../../../core/src/errors.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { openNode, propose } from './proposal.js';

export async function proposeLayout(layout: string, options: SubmitOptions): Promise<void> {
  if (layout !== 'sheets')
    throw new ProtocolError(
      'USAGE',
      layout === 'tree'
        ? 'a chain can switch only to sheets, and cannot return to tree'
        : 'unknown layout: run busbar upgrade layout sheets',
    );
  const actor = await openNode(options);
  if (!hasKind(actor.parameters, 'layout'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      'the layout sheets needs rules version 6: see busbar upgrade propose --help',
    );
  if (actor.parameters.layout === 'sheets')
    throw new ProtocolError('NOT_SUPPORTED', 'the chain already has the layout sheets');
  const body = { market: '', layout } as const;
  await propose(actor, { kind: 'layout', body, about: { layout } }, options);
}
